//! The report of a search: each property with its verdict, and what the verdicts rest on.

use language::{Design, Fairness, Handler, Program};
use serde::Serialize;

use super::caveats::{UNREACHED, absent_in_words, absent_kinds, cluster_size};
use crate::explore::request::LIVENESS;
use crate::explore::request::liveness::is_liveness;
use crate::explore::search::{Finding, Progress};
use crate::explore::states::{Evidence, Verdict, Worlds, violated_goal};
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::caveat::Caveat;
use crate::model::ids::NodeId;
use stdx::{Phrase, phrase};

/// What a search has checked.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SearchReport {
    /// The properties that were declared or asked for.
    pub properties: Vec<PropertyReport>,
    /// The assumptions of the search, as sentences for the user.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub assumptions: Vec<Phrase>,
    /// What the search did not try, as sentences for the user.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub not_tried: Vec<Phrase>,
    /// The kinds of event in the budget, each with its number.
    pub budget: Vec<(&'static str, u8)>,
    /// The kinds of event that apply to the protocol but have a budget of zero.
    pub absent_kinds: Vec<&'static str>,
    /// The sentences of `assumptions` and `not_tried` that restate `budget` and `absent_kinds`, so that a
    /// caller that displays the budget in another way can omit them.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub budget_sentences: Vec<Phrase>,
    /// The handlers of a user-defined protocol, sorted by source line.
    pub handlers: Vec<HandlerReport>,
    /// The lines of handlers that never ran; none if the search ended early with a finding.
    pub unreached_lines: Vec<u32>,
    /// True if a choice had too many outcomes to try them all.
    pub is_sampled: bool,
}

impl SearchReport {
    /// Selects the caveats about `sometimes_` functions that the search has proved never true. These count as
    /// failures; after an incomplete search, the same caveats only make the verdict inconclusive.
    pub fn unreached<'a>(&self, caveats: &'a [Caveat]) -> Vec<&'a Caveat> {
        let is_shown = self.properties.iter().any(|it| it.verdict == UNREACHED);
        caveats.iter().filter(|it| is_shown && it.kind == UNREACHED).collect()
    }
}

/// A property and its verdict.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct PropertyReport {
    /// The name of its function, or its id.
    pub name: String,
    /// `invariant`, `reachability`, `liveness` or `consistency`.
    pub kind: &'static str,
    /// Its description; it may be empty.
    pub text: String,
    /// The line of its function, or zero.
    pub line: u32,
    /// `holds`, `violated`, `reached`, `unreached` or `undecided`.
    pub verdict: &'static str,
}

/// A handler of a user-defined protocol, and how often it ran.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct HandlerReport {
    /// The name of its function.
    pub name: String,
    /// The source line on which the handler's function begins.
    pub line: u32,
    /// The number of transitions in which it ran. An action counts where it had an effect.
    pub count: u64,
}

/// The report of a search, given the evidence of all its workers.
pub fn search_report(
    worlds: &Worlds,
    evidence: &Evidence,
    progress: Progress,
    finding: Option<&Finding>,
) -> SearchReport {
    let (origin, code) = (worlds.origin(), worlds.origin().config().code());
    let is_complete = progress == Progress::Exhausted || evidence.cycles.follows_complete_search;
    let is_telling = is_complete || finding.is_none();
    let mut unreached_lines =
        code.filter(|_| is_telling).map_or_else(Vec::new, |code| code.program().handler_lines());
    unreached_lines.retain(|line| !evidence.lines.contains(line));
    let (budget, absent_kinds) = (worlds.plan().budget, absent_kinds(origin, worlds.plan()));
    let mut not_tried: Vec<Phrase> = absent_in_words(&absent_kinds).into_iter().collect();
    let mut budget_sentences = not_tried.clone();
    budget_sentences.extend(budget_in_words(budget));
    let caveats =
        evidence.coverage.caveats(origin.descriptor(), origin.config(), Default::default());
    not_tried.extend(
        caveats.into_iter().filter(|it| is_telling && it.kind == "handlers").map(|it| it.text),
    );
    SearchReport {
        properties: properties(
            worlds,
            evidence,
            is_complete
                && !evidence.lacks_outcomes(origin)
                && !evidence.lacks_copies()
                && !evidence.lacks_widening(),
            finding,
        ),
        assumptions: assumptions(worlds),
        not_tried,
        budget: Budget::words().zip(budget.numbers()).filter(|(_, number)| *number > 0).collect(),
        absent_kinds,
        budget_sentences,
        handlers: code.map_or_else(Vec::new, |code| {
            handlers(code.program(), origin.config().nodes, evidence)
        }),
        unreached_lines,
        is_sampled: evidence.is_sampled(origin),
    }
}

fn properties(
    worlds: &Worlds,
    evidence: &Evidence,
    is_complete: bool,
    finding: Option<&Finding>,
) -> Vec<PropertyReport> {
    let (origin, plan, mut all) = (worlds.origin(), worlds.plan(), Vec::new());
    if !plan.goal.is_empty() {
        return all;
    }
    let program = origin.config().code().map(|code| code.program());
    let caveats = super::search_caveats(worlds, evidence);
    let has_gap = |kind: &str| caveats.iter().any(|it| it.inconclusive && it.kind == kind);
    // These kinds of caveat only affect individual properties. Any other inconclusive caveat leaves all
    // properties undecided.
    let is_specific = |kind| {
        let of_liveness = ["cycles", "unbounded"];
        let of_source = [UNREACHED, "assertions", "misnamed", "directives"];
        let of_request = ["ignored", "unchecked", "no-evidence", "undecided", "no-facts"];
        of_liveness.contains(&kind) || of_source.contains(&kind) || of_request.contains(&kind)
    };
    let is_proof = is_complete && caveats.iter().all(|it| !it.inconclusive || is_specific(it.kind));
    let is_found =
        |id: &str| matches!(finding, Some(Finding::Violation { property, .. }) if property == id);
    let verdict = |is_violated: bool, is_checked: bool| match is_violated {
        true => "violated",
        false if is_proof && is_checked => "holds",
        false => "undecided",
    };
    let of_function = |prefix: &str, function: &Handler, kind, verdict| PropertyReport {
        name: format!("{prefix}{}", function.name),
        kind,
        text: function
            .about
            .as_deref()
            .unwrap_or_default()
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" "),
        line: function.line,
        verdict,
    };
    let of_id = |id: &str, text: &str, kind, verdict| PropertyReport {
        name: id.to_owned(),
        kind,
        text: text.to_owned(),
        line: 0,
        verdict,
    };
    for (place, invariant) in origin.descriptor().invariants.iter().enumerate() {
        let was_violated = worlds.ignored().iter().any(|it| usize::from(it.invariant) == place);
        let function = program.and_then(|program| program.invariants.get(place));
        let is_untested = evidence.coverage.lacks_facts(origin.config(), place)
            || (function.is_none() && invariant.id == "assertions" && has_gap("assertions"));
        let verdict = verdict(
            was_violated || is_found(invariant.id),
            plan.properties.invariants && !is_untested,
        );
        all.push(match function {
            Some(function) => of_function("always_", function, "invariant", verdict),
            None => of_id(invariant.id, invariant.text, "invariant", verdict),
        });
    }
    for function in program.iter().flat_map(|program| &program.design().sometimes) {
        let verdict = match evidence.reached.contains(&function.line) {
            true => "reached",
            false if is_complete => UNREACHED,
            false => "undecided",
        };
        all.push(of_function("sometimes_", function, "reachability", verdict));
    }
    for (place, function) in program.iter().flat_map(|program| &program.goals).enumerate() {
        let found = evidence.cycles.verdicts.get(place);
        let is_late = finding.is_some() && evidence.outlook.late == Some(function.line);
        let is_violated = is_late || finding.and_then(violated_goal) == Some(function.line);
        let verdict = verdict(is_violated, found == Some(&Verdict::Holds));
        all.push(of_function("eventually_", function, "liveness", verdict));
    }
    for word in plan.properties.names().filter(|word| !["invariants", LIVENESS].contains(word)) {
        let kind = if is_liveness(word) { "liveness" } else { "consistency" };
        all.push(of_id(
            word,
            "",
            kind,
            verdict(is_found(word), !has_gap("no-evidence") && !has_gap("undecided")),
        ));
    }
    all
}

fn budget_in_words(budget: Budget) -> Option<Phrase> {
    (!budget.is_empty()).then(|| phrase!("A run has at most: {0}.", budget.in_words()))
}

fn assumptions(worlds: &Worlds) -> Vec<Phrase> {
    let (origin, budget) = (worlds.origin(), worlds.plan().budget);
    let (config, design) = (origin.config(), origin.config().design());
    let nodes = || (0..config.nodes).map(NodeId);
    let mut all = vec![cluster_size(origin)];
    let roles: Vec<String> =
        nodes().filter_map(|it| Some(format!("{it} {}", config.role(it)?))).collect();
    if !roles.is_empty() {
        all.push(phrase!("Roles: {0}.", roles.join(", ")));
    }
    all.extend(budget_in_words(budget));
    let may_crash = budget.of(BudgetedEvent::Crash) > 0;
    let stable: Vec<String> =
        nodes().filter(|it| !config.may_crash(*it)).map(|it| it.to_string()).collect();
    if may_crash && !stable.is_empty() && !worlds.plan().is_narrowed(BudgetedEvent::Crash) {
        all.push(phrase!("These nodes never crash: {0}.", stable.join(", ")));
    }
    let (has_timers, loses) =
        (!origin.descriptor().timers.is_empty(), config.crash_loses_messages());
    let is_in_order = design.is_some_and(|it| it.has_ordered_timers);
    let reads_clock = design.is_some_and(|it| it.reads_clock);
    all.extend(super::bounds::longest_jump(worlds));
    let sentences = [
        (!origin.keeps_order(), "Messages take any time, and arrive in any order."),
        (origin.keeps_order(), "Messages take any time, and keep their order on an ordered link."),
        (
            origin.keeps_order() && config.has_streams(),
            "A link between nodes is a stream: after a loss it loses all later messages until it reconnects, \
             which it may do at any time. The old connection's messages arrive before the new one's.",
        ),
        (
            reads_clock,
            "Time passes only with timers and waits. A wait has any length, and a run lasts under ten years.",
        ),
        (has_timers && !is_in_order, "Timers fire in any order, whatever their durations."),
        (has_timers && is_in_order, "Timers fire as their durations allow, and no node pauses."),
        (may_crash && config.restarts(), "A crashed node restarts from its disk."),
        (may_crash && !config.restarts(), "A crashed node stays down."),
        (may_crash && loses.is_none(), "A message may be lost while its receiver is down."),
        (
            may_crash && loses == Some(true),
            "A crash loses the messages to the node, and may lose those from it.",
        ),
        (may_crash && loses == Some(false), "Messages wait for a crashed node."),
        (design.is_some_and(|it| it.detects_failures), "The failure detector is perfect."),
    ];
    all.extend(sentences.into_iter().filter(|(is_so, _)| *is_so).map(|(_, text)| text.into()));
    all.extend(worlds.symmetry_in_words());
    if let Some(copies) = design.and_then(|it| it.max_copies()) {
        all.push(phrase!(
            "A retransmission waits while its message has max_copies={0} in flight, or an answer has more.",
            copies
        ));
    }
    if let Some(name) = design.and_then(|it| it.constraint()) {
        all.push(phrase!(
            "No run goes on from a state in which the constraint {0} is false.",
            name
        ));
    }
    if let Some((code, design)) = config.code().zip(design).filter(|_| !worlds.goals().is_empty()) {
        all.extend(fairness(code.program(), design));
    }
    all
}

/// The fairness assumptions that apply once faults have stopped, as sentences for the report.
fn fairness(program: &Program, design: &Design) -> Vec<Phrase> {
    let actions = |fairness| {
        let all = program.commands.iter().enumerate().skip(program.commands.len() - design.actions);
        let names: Vec<&str> =
            all.filter(|it| design.fairness(it.0) == fairness).map(|it| &*it.1.name).collect();
        (!names.is_empty()).then(|| names.join(", "))
    };
    let choices = match design.has_fair_choices() {
        true => {
            "A recurring choose takes each outcome with fair=True; any other may take the same for ever."
        }
        false => "choose may take the same outcome for ever; random may not.",
    };
    let sentences = [
        Some("Fairness: after the faults end, each message arrives and each timer fires.".into()),
        actions(Fairness::Weak)
            .map(|it| phrase!("Weakly fair actions, taken if they stay possible: {0}.", it)),
        actions(Fairness::Strong).map(|it| {
            phrase!("Strongly fair actions, taken if they are possible again and again: {0}.", it)
        }),
        actions(Fairness::None).map(|it| phrase!("Actions that need not happen: {0}.", it)),
        design.has_choices.then(|| choices.into()),
        (design.has_choices && design.actions > 0).then(|| {
            "An outcome with which an action has no effect is no step, and cannot repeat for ever.".into()
        }),
        design.messages_outrun_timers().then(|| {
            "After the faults end, messages outrun timers: none fires while a message can arrive.".into()
        }),
    ];
    sentences.into_iter().flatten().collect()
}

/// Reports how often each handler ran, sorted by source line. The handlers are first listed in the order of
/// [`crate::protocol::choice::Record::handler`], which indexes the counts.
fn handlers(program: &Program, nodes: u16, evidence: &Evidence) -> Vec<HandlerReport> {
    let mut named = vec![("on_start".to_owned(), program.start_line().unwrap_or(0))];
    named.extend(program.messages.iter().map(|kind| (format!("on_{}", kind.name), kind.line)));
    let (commands, actions) =
        program.commands.split_at(program.commands.len() - program.design().actions);
    let kinds = [
        ("timeout_", &program.timers[..]),
        ("client_", &program.operations),
        ("command_", commands),
        ("action_", actions),
    ];
    for (prefix, all) in kinds {
        named.extend(all.iter().map(|it| (format!("{prefix}{}", it.name), it.line)));
    }
    let report = |(place, (name, line))| {
        let count = |counts: &[u64]| counts.get(place).copied().unwrap_or(0);
        let count = match count(&evidence.handlers) {
            0 => count(&evidence.cycles.handlers),
            count => count,
        };
        // `on_start` also runs once for each node before the first transition, so add those runs.
        HandlerReport { name, line, count: count + if place == 0 { nodes.into() } else { 0 } }
    };
    let mut all: Vec<_> =
        named.into_iter().enumerate().map(report).filter(|it| it.line > 0).collect();
    stdx::compact_sort::by_number(&mut all, |handler| handler.line.into());
    all
}
