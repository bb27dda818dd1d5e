//! Text to scenario. Every error says where, what was found and what was expected.

mod expectation;

use super::blocks::{BlockScanner, Blocks};
use super::bounds::{STEP_ACTIONS_MAX, STEPS_MAX, TEXT_BYTES_MAX};
use super::header::{HeaderPlaces, finish, header};
use super::line_reader::{Line, Lines, Parsed, language_of, node, rule, words};
use super::program::{self, Program};
use super::{MessageVerb, Pace, Scenario, Selector, Step, TextError, unknown_participant};
use crate::model::action::{ACTION_FORMS, ActionForm, ActionKind, Input, Inputs, OUTCOMES_MAX};
use crate::model::ids::EndpointSet;
use crate::model::operation::Operation;
use crate::protocol::Descriptor;
use crate::protocols;
use crate::world::bounds::{CLOCK_MS_MAX, RATE_PERMILLE_MAX, SPAN_MS_MAX};
use crate::world::{Config, kind_of_name};
use expectation::expectation;
use stdx::{Phrase, phrase, text_file};

const HEADERS: &str = "title, about, nodes, clients, seed, pace, open-at, budget, network, link, site, \
                       rtt, waiting, workload, start-clock, set, without or disk";
const STEPS: &str = "note, expect, run, at, step, settle, wait, deliver, drop, duplicate, delay, \
                     timeout, crash, restart, pause, resume, lose-disk, hold-disk, sync-disk, cut, \
                     heal, partition, fail, recover, clock, corrupt, forge, rule, invoke, retry, give-up, \
                     command, action, choose or loop";

/// Reads a scenario.
///
/// # Errors
/// The first thing that is wrong: line, column, and what was expected.
pub fn parse(text: &str) -> Result<Scenario, TextError> {
    parse_with_lines(text).map(|(scenario, _)| scenario)
}

/// Reads a scenario, and tells for each step the line it stands on.
///
/// # Errors
/// As [`parse`].
pub fn parse_with_lines(text: &str) -> Result<(Scenario, Vec<u32>), TextError> {
    parse_of(text, registered_protocol)
}

/// As [`parse_with_lines`], for a scenario that names this native protocol.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn parse_native(
    text: &str,
    definition: crate::protocol::Definition,
) -> Parsed<(Scenario, Vec<u32>)> {
    parse_of(text, |line, program| {
        let id = definition.descriptor().id;
        if line.word(&format!("the name of the protocol: {id}"))? != id {
            return line.no_such("protocol", &[id]);
        }
        line.end()?;
        match program {
            Some(program) => {
                Err(program
                    .at_keyword(format!("{id} is defined in Rust; expected no `program` line")))
            }
            None => Ok(Scenario::defined(definition)),
        }
    })
}

/// Reads a scenario; `protocol` reads the rest of its first line.
fn parse_of(
    text: &str,
    protocol: impl FnOnce(&mut Line<'_>, Option<Program>) -> Parsed<Scenario>,
) -> Parsed<(Scenario, Vec<u32>)> {
    let at_start = |message: Phrase| TextError { line: 1, column: 1, message };
    if text.len() > TEXT_BYTES_MAX {
        return Err(at_start(phrase!("a scenario has at most {0} bytes", TEXT_BYTES_MAX)));
    }
    let text = text_file::plain(text);
    let (text, program) = program::split(&text);
    let mut lines = Lines::of(text);
    let mut scenario = loop {
        let Some(mut line) = lines.next() else {
            return Err(at_start(
                "expected `protocol` and its name, such as `protocol raft`".into(),
            ));
        };
        if !line.is_empty() {
            let keyword = line.word("`protocol`")?;
            if keyword != "protocol" {
                return line.error(phrase!(
                    "the first line must be `protocol NAME`, found “{0}”",
                    keyword
                ));
            }
            break protocol(&mut line, program)?;
        }
    };
    let descriptor = scenario.descriptor();
    declare_by_settings(text, &mut scenario);
    super::sites::read(text, &mut scenario)?;
    let sites = scenario.config.sites.clone();
    let mut places = HeaderPlaces::default();
    let mut step_lines = Vec::new();
    let mut blocks = BlockScanner::default();
    for mut line in lines.map(|line| line.with_sites(&sites)) {
        if line.is_empty() {
            continue;
        }
        if blocks.classify(&line).is_some() {
            if scenario.blocks.is_empty() {
                scenario.blocks = Blocks::of_text(text);
            }
            continue;
        }
        let keyword = line.word("a keyword")?;
        let is_header = scenario.steps.is_empty();
        if is_header && header(&mut line, keyword, &mut scenario, descriptor, &mut places)? {
            line.end()?;
            continue;
        }
        let before = scenario.steps.len();
        if !step(&mut line, keyword, &mut scenario.steps, descriptor, &scenario.config)? {
            return line.error(match (is_header, is_header_word(keyword)) {
                (true, _) => {
                    phrase!(
                        "“{0}” is no keyword; expected {1}, or a step: {2}",
                        keyword,
                        Phrase::choices(&HEADERS),
                        Phrase::choices(&STEPS)
                    )
                }
                (false, true) => phrase!("`{0}` must come before the first step", keyword),
                (false, false) => {
                    phrase!("“{0}” is no step; expected {1}", keyword, Phrase::choices(&STEPS))
                }
            });
        }
        line.end()?;
        check_added(&line, &scenario, &scenario.steps[before..], scenario.steps.len())?;
        step_lines.resize(scenario.steps.len(), line.number_of_line());
        for step in &scenario.steps[before..] {
            if let Some(name) = unknown_participant(&scenario.config, step) {
                let (nodes, clients) = (scenario.config.nodes, scenario.config.clients);
                return line.error(phrase!(
                    "there is no {0}: {1|node|nodes}, {2|client|clients}",
                    name,
                    nodes,
                    clients
                ));
            }
        }
    }
    finish(&scenario, places)?;
    Ok((scenario, step_lines))
}

/// Applies the `set` lines first, so that a user-defined design gets the cluster that it declares for those
/// settings. Other header lines can then override that cluster. Invalid `set` lines are skipped here, and
/// reported when the header is parsed.
fn declare_by_settings(text: &str, scenario: &mut Scenario) {
    let (descriptor, is_design) = (scenario.descriptor(), scenario.config.is_design());
    for mut line in super::sites::lines_of(text, "set").take_while(|_| is_design) {
        if let Some(index) = line.word("").ok().and_then(|name| descriptor.setting(name))
            && let Some(Ok(value)) =
                line.peek().map(|it| descriptor.settings[usize::from(index)].parse(it))
        {
            scenario.config.change_setting(index.into(), value);
        }
    }
}

/// Checks that the steps `added` by this line are allowed. `count` is the scenario's number of steps
/// including them.
fn check_added(line: &Line<'_>, scenario: &Scenario, added: &[Step], count: usize) -> Parsed<()> {
    if count > STEPS_MAX {
        return line.error(phrase!("a scenario has at most {0} steps", STEPS_MAX));
    }
    let by_time = [Step::Run(0), Step::At(0)].map(|step| std::mem::discriminant(&step));
    if scenario.pace == Pace::AtRandom
        && added.iter().any(|step| by_time.contains(&std::mem::discriminant(step)))
    {
        return line.error("at random no time passes; expected `step` and a number of actions");
    }
    Ok(())
}

fn registered_protocol(line: &mut Line<'_>, program: Option<Program>) -> Parsed<Scenario> {
    let names: Vec<&str> = protocols::REGISTRY.iter().map(protocols::Entry::id).collect();
    let name =
        line.word_for(&phrase!("the name of a protocol: {0}", Phrase::data(&names.join(", "))))?;
    let Some((protocol, entry)) = protocols::find(name) else {
        return line.no_such("protocol", &names);
    };
    if let Err(missing) = entry.ready() {
        return line.error(missing.to_string());
    }
    let definition = program::definition(line, &entry, program)?;
    line.end()?;
    Ok(Scenario::of(protocol, definition))
}

/// Parses one line of steps, resolving the names in it against `scenario`.
///
/// # Errors
/// As [`parse`].
pub fn parse_steps(scenario: &Scenario, text: &str) -> Parsed<Vec<Step>> {
    let sites = &scenario.config.sites;
    let (mut line, mut steps) = (Line::new(1, text).with_sites(sites), Vec::new());
    let keyword = line.word("a step")?;
    if !step(&mut line, keyword, &mut steps, scenario.descriptor(), &scenario.config)? {
        return line.error(phrase!(
            "“{0}” is no step; expected {1}",
            keyword,
            Phrase::choices(&STEPS)
        ));
    }
    line.end()?;
    match steps.iter().find_map(|step| unknown_participant(&scenario.config, step)) {
        Some(name) => {
            let (nodes, clients) = (scenario.config.nodes, scenario.config.clients);
            line.error(phrase!(
                "there is no {0}: {1|node|nodes}, {2|client|clients}",
                name,
                nodes,
                clients
            ))
        }
        None => Ok(steps),
    }
}

/// As [`parse_steps`], for a line that is to follow the scenario's last step.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn parse_next_steps(scenario: &Scenario, text: &str) -> Parsed<Vec<Step>> {
    let steps = parse_steps(scenario, text)?;
    check_added(&Line::new(1, text), scenario, &steps, scenario.steps.len() + steps.len())?;
    Ok(steps)
}

pub(crate) fn is_header_word(word: &str) -> bool {
    let plain = word.strip_suffix(".zh").unwrap_or(word);
    plain == "protocol" || HEADERS.split([',', ' ']).any(|header| header == plain && plain != "or")
}

/// Parses a step line, which may expand to several steps. Returns false if the keyword is not that of a step.
fn step(
    line: &mut Line<'_>,
    keyword: &str,
    steps: &mut Vec<Step>,
    descriptor: &Descriptor,
    config: &Config,
) -> Parsed<bool> {
    if let Some((_, language)) = language_of(keyword, "note") {
        steps.push(Step::Note(language, words(line)?));
        return Ok(true);
    }
    let span = u64::from(SPAN_MS_MAX);
    let step = match keyword {
        "expect" => Step::Expect(expectation(line, descriptor, config)?),
        "run" => Step::Run(line.number("milliseconds", 1, span)? as u32),
        "at" => {
            steps.push(Step::At(line.number("a time in milliseconds", 0, CLOCK_MS_MAX)?));
            // `at 412 crash n1` is short for two lines.
            return match line.peek() {
                None => Ok(true),
                Some("at") => line.error_here("expected one time a line"),
                Some(keyword) => {
                    line.word("a step")?;
                    self::step(line, keyword, steps, descriptor, config)
                }
            };
        }
        "step" => {
            Step::Steps(line.number("a number of actions", 1, STEP_ACTIONS_MAX.into())? as u32)
        }
        "settle" => Step::Settle,
        "wait" => Step::Wait(line.number("milliseconds", 1, CLOCK_MS_MAX)? as u32),
        "deliver" => Step::Message(MessageVerb::Deliver, selector(line, descriptor, config)?),
        "drop" => Step::Message(MessageVerb::Drop, selector(line, descriptor, config)?),
        "duplicate" => Step::Message(MessageVerb::Duplicate, selector(line, descriptor, config)?),
        "delay" => {
            let selector = selector(line, descriptor, config)?;
            if !line.accept("by") {
                return line.error_here("expected `by` and milliseconds");
            }
            let by_ms = line.number("milliseconds", 1, span)? as u32;
            Step::Message(MessageVerb::Delay(by_ms), selector)
        }
        "forge" => return act(line, "lie", steps, descriptor, config),
        _ => return act(line, keyword, steps, descriptor, config),
    };
    steps.push(step);
    Ok(true)
}

/// Parses a step that is an action. Returns false if the keyword is not that of an action.
fn act(
    line: &mut Line<'_>,
    keyword: &str,
    steps: &mut Vec<Step>,
    descriptor: &Descriptor,
    config: &Config,
) -> Parsed<bool> {
    let kind = match keyword {
        "cut" | "heal" => {
            if keyword == "heal" && line.peek().is_none() {
                steps.push(Step::Act(ActionKind::HealAll));
                return Ok(true);
            }
            let (left, right, both) = line.sides()?;
            let one_way = |from, to| match keyword {
                "cut" => Step::Act(ActionKind::Cut { from, to }),
                _ => Step::Act(ActionKind::Heal { from, to }),
            };
            steps.push(one_way(Box::new(left), Box::new(right)));
            if both {
                steps.push(one_way(Box::new(right), Box::new(left)));
            }
            return Ok(true);
        }
        "partition" => return partition(line, steps, config).map(|()| true),
        "fail" | "recover" => loop {
            let action =
                if keyword == "fail" { ActionKind::FailSite } else { ActionKind::RecoverSite };
            steps.push(Step::Act(action(line.site()? as u8)));
            if line.peek().is_none() {
                return Ok(true);
            }
        },
        "clock" => {
            let node = line.node()?;
            match line.word("`rate` or `ahead`")? {
                "rate" => {
                    let what = "milliseconds per 1000 true ones";
                    let rate_permille = line.number(what, 0, RATE_PERMILLE_MAX.into())? as u32;
                    ActionKind::SetClockRate { node, rate_permille }
                }
                "ahead" => {
                    let ahead_ms = line.number("milliseconds", 1, SPAN_MS_MAX.into())? as u32;
                    ActionKind::JumpClock { node, ahead_ms }
                }
                _ => return line.unexpected("rate or ahead"),
            }
        }
        "rule" => {
            let rule = rule(line, descriptor)?;
            let on = match line.word("on or off")? {
                "on" => true,
                "off" => false,
                _ => return line.unexpected("on or off"),
            };
            if line.accept("for") {
                let at = |node| Step::Act(ActionKind::SetRuleAt { node, rule, on });
                steps.extend(line.nodes()?.iter().map(at));
                return Ok(true);
            }
            ActionKind::SetRule { rule, on }
        }
        "invoke" => invocation(line, descriptor)?,
        "command" | "action" => command(line, keyword, descriptor, config)?,
        "choose" => choice(line)?,
        "loop" => ActionKind::Loop,
        _ => {
            let begins = |form: &&ActionForm| form.line.split(' ').next() == Some(keyword);
            let form = ACTION_FORMS.iter().find(begins);
            let Some(form) = form.filter(|form| !form.inputs.is_empty()) else {
                return Ok(false);
            };
            if form.inputs == [Input::node] {
                let at = |node| Step::Act(form.action(Inputs { node, ..Inputs::default() }));
                steps.extend(line.nodes()?.iter().map(at));
                return Ok(true);
            }
            form.action(inputs(line, descriptor, form)?)
        }
    };
    steps.push(Step::Act(kind));
    Ok(true)
}

/// Parses the groups of a partition, such as `n1 n2 | n3 A`. Each group is cut off from the rest, except the
/// last of several: unnamed nodes, and unnamed clients that have a site, stay with that one.
fn partition(line: &mut Line<'_>, steps: &mut Vec<Step>, config: &Config) -> Parsed<()> {
    let mut groups = vec![line.members()?];
    while line.accept("|") {
        groups.push(line.members()?);
    }
    let last =
        if groups.len() > 1 { groups.pop().unwrap_or_default() } else { EndpointSet::default() };
    let unlocated = last.without(last.nodes().into()).without(config.sites.members());
    for side in groups {
        steps.push(Step::Act(ActionKind::Partition(Box::new(side))));
        // A partition of nodes alone does not apply to clients without a site.
        if !side.has_clients() && !unlocated.is_empty() {
            for (from, to) in [(side, unlocated), (unlocated, side)] {
                steps.push(Step::Act(ActionKind::Cut { from: Box::new(from), to: Box::new(to) }));
            }
        }
    }
    Ok(())
}

/// Parses the arguments of an action whose line simply lists them in order.
fn inputs(line: &mut Line<'_>, descriptor: &Descriptor, form: &ActionForm) -> Parsed<Inputs> {
    let mut inputs = Inputs::default();
    for input in form.inputs {
        match input {
            Input::node => inputs.node = line.node()?,
            Input::argument => inputs.argument = line.node()?,
            Input::claim => inputs.claim = words(line)?.into(),
            Input::client => inputs.client = line.client()?,
            Input::timer => {
                let names: Vec<&str> = descriptor.timers.iter().map(|timer| timer.name).collect();
                let names = names.join(" or ");
                let timer = descriptor.timer(line.word(&names)?);
                inputs.timer = timer.map_or_else(|| line.unexpected(&names), Ok)?;
            }
            _ => unreachable!("the lines with other inputs have arms of their own"),
        }
    }
    Ok(inputs)
}

/// Parses the rest of a `choose` line.
fn choice(line: &mut Line<'_>) -> Parsed<ActionKind> {
    let node = line.node()?;
    let outcome = line.number("the index of an option", 0, (OUTCOMES_MAX - 1).into())? as u16;
    match line.accept("at") {
        false => Ok(ActionKind::Choose { node, outcome }),
        true if line.word("start")? == "start" => Ok(ActionKind::ChooseAtStart { node, outcome }),
        true => line.unexpected("start"),
    }
}

/// Parses the rest of a `command` or `action` line.
fn command(
    line: &mut Line<'_>,
    keyword: &str,
    descriptor: &Descriptor,
    config: &Config,
) -> Parsed<ActionKind> {
    let node = line.node()?;
    let fits = |place: &u8| config.is_action(*place) == (keyword == "action");
    let places = (0..descriptor.commands.len() as u8).filter(fits);
    let names: Vec<&str> =
        places.map(|place| descriptor.commands[usize::from(place)].name).collect();
    if names.is_empty() {
        return line.error(format!("{} has no {keyword}s", descriptor.title));
    }
    let names = names.join(" or ");
    match descriptor
        .command(line.word(&names)?)
        .filter(fits)
        .map(|it| config.command(node, it, node))
    {
        Some(ActionKind::Command { command, .. }) => {
            Ok(ActionKind::Command { node, command, argument: line.node()? })
        }
        Some(action) => Ok(action),
        None => line.unexpected(&names),
    }
}

/// Parses a client's request, such as `A put x 5 to n1`. The node is optional.
fn invocation(line: &mut Line<'_>, descriptor: &Descriptor) -> Parsed<ActionKind> {
    let client = line.client()?;
    let mut words = line.rest();
    let to = match words.as_slice() {
        [.., "to", last] => node(last),
        _ => None,
    };
    if to.is_some() {
        words.truncate(words.len() - 2);
    }
    match Operation::parse(&words) {
        Ok(operation) if !descriptor.operations.contains(&operation.kind()) => {
            let names: Vec<&str> = descriptor.operations.iter().map(|kind| kind.name).collect();
            line.error(phrase!(
                "{0} supports no {1}; expected one of: {2}",
                descriptor.title,
                operation.kind().name,
                Phrase::choices(&names.join(", "))
            ))
        }
        Ok(operation) => Ok(ActionKind::Invoke { client, node: to, operation }),
        Err(expected) => line.error(phrase!(
            "expected {0}, found “{1}”",
            Phrase::choices(&expected),
            words.join(" ")
        )),
    }
}

#[inline(never)]
fn selector(line: &mut Line<'_>, descriptor: &Descriptor, config: &Config) -> Parsed<Selector> {
    let (from, to) = line.link()?;
    let kind = match line.peek() {
        Some(word) if word != "by" && !word.starts_with('#') => {
            line.word("a kind of message")?;
            Some(kind(line, descriptor, config.present_name(word))?)
        }
        _ => None,
    };
    let mut selector = Selector { from, to, kind, nth: 0 };
    if let Some(number) = line.peek().and_then(|word| word.strip_prefix('#')) {
        line.word("which message")?;
        match number.parse::<u32>() {
            Ok(count) if count >= 1 && selector.is_single() => selector.nth = count - 1,
            Ok(_) if !selector.is_single() => {
                return line.error("which of several needs a sender, a receiver and a kind");
            }
            _ => return line.error("expected which of several messages, such as #2"),
        }
    }
    Ok(selector)
}

fn kind(line: &Line<'_>, descriptor: &Descriptor, word: &str) -> Parsed<u8> {
    if word == "*" {
        return line.error("leave the kind out to mean any");
    }
    match kind_of_name(descriptor, word) {
        Some(kind) => Ok(kind),
        None => {
            let own = descriptor.messages.iter().map(|message| message.name);
            let names: Vec<&str> = own.chain(["Request", "Reply"]).collect();
            line.no_such("message", &names)
        }
    }
}
