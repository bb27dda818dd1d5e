//! Parses a scenario's header: the lines before the first step, which configure the initial world.

use super::bounds::{ACTIONS_MAX, LINKS_MAX};
use super::line_reader::{Line, Parsed, language_of, rule, words};
use super::{Pace, Scenario, TextError, default_network};
use crate::model::budget::{self, Budget, BudgetedEvent};
use crate::model::ids::{CLIENTS_MAX, Endpoint, NodeId, RuleSet};
use crate::protocol::Descriptor;
use crate::world::bounds::{RATE_PERMILLE_MAX, SPAN_MS_MAX};
use crate::world::{
    ClockConditions, Config, LinkConditions, SetupError, WorkloadConditions, workload,
};
use stdx::{Phrase, Say, phrase};

/// Parses a header line. Returns false if the keyword is not a header keyword.
pub(super) fn header<'a>(
    line: &mut Line<'a>,
    keyword: &str,
    scenario: &mut Scenario,
    descriptor: &Descriptor,
    places: &mut HeaderPlaces,
) -> Parsed<bool> {
    let entry = scenario.entry();
    let config = &mut scenario.config;
    if let Some((_, language)) = language_of(keyword, "title") {
        scenario.title.insert(language, words(line)?);
        return Ok(true);
    }
    if let Some((_, language)) = language_of(keyword, "about") {
        scenario.about.insert(language, words(line)?);
        return Ok(true);
    }
    match keyword {
        "nodes" => {
            let (low, high) = descriptor.nodes_range;
            places.sizes = Some(line.place_here());
            if low > 1
                && line.peek() == Some("1")
                && let Some(reason) = entry.refuses(1, &config.settings)
            {
                return line.error_here(reason);
            }
            config.nodes = line.number("a number of nodes", low.into(), high.into())? as u16;
        }
        "clients" => {
            config.clients = line.number("a number of clients", 0, CLIENTS_MAX.into())? as u8;
        }
        "seed" => config.seed = line.number("a seed", 0, u64::MAX)?,
        "pace" => {
            const WORDS: &str = "by-time, manual or at-random";
            let word = line.word(WORDS)?;
            match Pace::ALL.into_iter().find(|pace| pace.keyword() == word || pace.word() == word) {
                Some(pace) => scenario.pace = pace,
                None => return line.unexpected(WORDS),
            }
        }
        "open-at" => scenario.open_at = line.number("a number of actions", 0, ACTIONS_MAX)?,
        "budget" => scenario.budget = Some(budget(line)?),
        "network" => config.network = conditions(line, default_network(config))?,
        "link" => link(line, config, places)?,
        // `sites::read` has read these lines.
        "site" | "rtt" => drop(line.rest()),
        "waiting" => {
            let client = &mut config.client;
            each_part(line, "`retry` or `give-up` and milliseconds", &mut |line, word| {
                let ms = match word {
                    "retry" => &mut client.retry_ms,
                    "give-up" => &mut client.patience_ms,
                    _ => return Ok(false),
                };
                *ms = line.number("milliseconds", 1, SPAN_MS_MAX.into())? as u32;
                Ok(true)
            })?;
        }
        "workload" => {
            let names: Vec<&str> =
                workload::carried(descriptor).map(|workload| workload.id).collect();
            let name = line.word("the name of a workload")?;
            let found = workload::find(name).filter(|(_, found)| found.is_carried_by(descriptor));
            let Some((place, _)) = found else {
                return line.error(phrase!(
                    "{0} has no workload “{1}”; expected one of: {2}",
                    descriptor.title,
                    name,
                    Phrase::choices(&names.join(", "))
                ));
            };
            let (rest_min_ms, rest_max_ms) = workload::REST_MS;
            let mut conditions = WorkloadConditions { workload: place, rest_min_ms, rest_max_ms };
            if line.accept("every") {
                (conditions.rest_min_ms, conditions.rest_max_ms) =
                    line.span("milliseconds such as 100..300")?;
            }
            config.workload = Some(conditions);
        }
        "start-clock" => {
            let node = line.node()?;
            places.nodes.push((node.into(), line.place()));
            let mut clock = ClockConditions { rate_permille: 1000, ahead_ms: 0 };
            each_part(line, "`rate` or `ahead` and a number", &mut |line, word| {
                const RATE: &str = "milliseconds per 1000 true ones";
                let (part, what, most) = match word {
                    "rate" => (&mut clock.rate_permille, RATE, RATE_PERMILLE_MAX),
                    "ahead" => (&mut clock.ahead_ms, "milliseconds", SPAN_MS_MAX),
                    _ => return Ok(false),
                };
                *part = line.number(what, 0, most.into())? as u32;
                Ok(true)
            })?;
            config.clocks.insert(node, clock);
        }
        "set" => {
            let names: Vec<&str> = descriptor.settings.iter().map(|setting| setting.id).collect();
            let name = line.word("the name of a setting")?;
            let Some(place) = descriptor.setting(name) else {
                return line.no_such("setting", &names);
            };
            places.sizes = Some(line.place_here());
            let word = line.word("its value")?;
            match descriptor.settings[usize::from(place)].parse(word) {
                Ok(value) => config.settings[usize::from(place)] = value,
                Err(expected) => return line.unexpected(&expected),
            }
        }
        "without" => {
            let mut off = RuleSet::default();
            loop {
                off.insert(rule(line, descriptor)?);
                if line.peek().is_none() {
                    config.rules.0 &= !off.0;
                    break;
                }
                if !line.accept("for") {
                    continue;
                }
                let place = line.place_here();
                for node in line.nodes()?.iter() {
                    places.nodes.push((node.into(), place.clone()));
                    config.rules_off_at.entry(node).or_default().0 |= off.0;
                }
                break;
            }
        }
        "disk" => {
            let node = line.node()?;
            places.nodes.push((node.into(), line.place()));
            let place = line.place_here();
            let text = line.rest().join(" ");
            config.disks.insert(node, text);
            places.disks.push((node, place));
        }
        _ => return Ok(false),
    }
    Ok(true)
}

/// Parses the conditions of a network link, such as `n1->n2 delay 5`. Each end is a node, a client or a site,
/// and `<->` means both directions.
fn link(line: &mut Line<'_>, config: &mut Config, places: &mut HeaderPlaces) -> Parsed<()> {
    const EXPECTED: &str = "expected a link between two nodes, clients or sites, such as n1->n2";
    let (left, right) = line.word("a link such as n1->n2")?.split_once("->").unwrap_or_default();
    let one_way = left.trim_end_matches('<');
    let (Some(senders), Some(receivers)) =
        (line.members_named(one_way)?, line.members_named(right)?)
    else {
        return line.error(EXPECTED);
    };
    let start = line.clone();
    for member in senders.union(receivers).iter() {
        places.nodes.push((member, line.place()));
    }
    conditions(line, config.network)?;
    for one in senders.iter() {
        for other in receivers.iter() {
            for &(from, to) in &[(one, other), (other, one)][..if one_way == left { 1 } else { 2 }]
            {
                let base = config.default_link(from, to);
                config.links.insert((from, to), conditions(&mut start.clone(), base)?);
            }
        }
        if senders.len() * receivers.len() > 1 && config.links.len() > LINKS_MAX {
            return start
                .error(phrase!("at most {0} links have conditions of their own", LINKS_MAX));
        }
    }
    Ok(())
}

/// The text positions at which the header names nodes and disks. They are kept for error messages, because
/// these names can be validated only once the whole header is read.
#[derive(Default)]
pub(super) struct HeaderPlaces {
    nodes: Vec<(Endpoint, TextError)>,
    disks: Vec<(NodeId, TextError)>,
    /// The position of the last line that set the cluster's size or a setting.
    sizes: Option<TextError>,
}

/// Runs the validations that need the complete header.
pub(super) fn finish(scenario: &Scenario, places: HeaderPlaces) -> Parsed<()> {
    let config: &Config = &scenario.config;
    for (node, place) in places.nodes {
        let message = match node {
            Endpoint::Node(node) if node.0 >= config.nodes => {
                phrase!("there is no {0}: {1|node|nodes}", node, config.nodes)
            }
            Endpoint::Client(client) if client.0 >= config.clients => {
                phrase!("there is no client {0}: {1|client|clients}", client, config.clients)
            }
            _ => continue,
        };
        return Err(TextError { message, ..place });
    }
    let entry = scenario.entry();
    let beginning = TextError { line: 1, column: 1, message: Phrase::default() };
    match entry.check(config) {
        Ok(()) => Ok(()),
        // An invalid disk must come from a `disk` line, so report the error there.
        Err(SetupError::Disk { node, expected }) => {
            let place = places.disks.into_iter().rev().find(|(of, _)| *of == node);
            let place = place.map_or(beginning, |(_, place)| place);
            Err(TextError { message: phrase!("expected {0}", Phrase::choices(&expected)), ..place })
        }
        Err(error) => {
            let message = error.said();
            Err(TextError { message, ..places.sizes.unwrap_or(beginning) })
        }
    }
}

/// Parses the clauses of a line, in any order; stored scenarios may have none. `read` is given the first word
/// of each clause, and parses the rest or returns false if it does not know the word.
fn each_part<'a>(
    line: &mut Line<'a>,
    expected: &str,
    read: &mut dyn FnMut(&mut Line<'a>, &str) -> Parsed<bool>,
) -> Parsed<()> {
    while line.peek().is_some() {
        let word = line.word(expected)?;
        if !read(line, word)? {
            return line.unexpected(expected);
        }
    }
    Ok(())
}

/// Parses a `budget` line, which gives a number for each kind of event that it names.
#[inline(never)]
pub(crate) fn budget(line: &mut Line<'_>) -> Parsed<Budget> {
    let mut budget = Budget::default();
    loop {
        let kinds = || BudgetedEvent::all().map(BudgetedEvent::name).collect::<Vec<_>>().join(", ");
        let word = line.word("a kind of event, such as timers, and how many")?;
        let Some(kind) = BudgetedEvent::of_word(word) else {
            return line.unexpected(phrase!("a kind of event ({0})", kinds()));
        };
        let number = line.number("how many", 1, budget::MOST.into())?;
        budget = budget.with(kind, number as u8);
        if line.peek().is_none() {
            return Ok(budget);
        }
    }
}

#[inline(never)]
fn conditions(line: &mut Line<'_>, base: LinkConditions) -> Parsed<LinkConditions> {
    const PARTS: &str = "delay LOW..HIGH, loss P%, duplicate P%, ordered or unordered";
    let mut conditions = base;
    loop {
        match line.word(PARTS)? {
            "delay" => {
                (conditions.delay_min_ms, conditions.delay_max_ms) =
                    line.span("a delay in milliseconds such as 10..30")?;
            }
            "loss" => conditions.loss_permille = line.permille("a share of messages lost")?,
            "duplicate" => {
                conditions.duplicate_permille = line.permille("a share of messages copied")?;
            }
            "ordered" => conditions.ordered = true,
            "unordered" => conditions.ordered = false,
            _ => return line.unexpected(PARTS),
        }
        if line.peek().is_none() {
            return Ok(conditions);
        }
    }
}
