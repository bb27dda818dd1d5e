//! Scenario to text: the one canonical form, with nothing in it that is a default.

use std::fmt::Write;

use super::expect::{Expectation, status_word};
use super::{MessageVerb, Pace, Scenario, Selector, Step, default_network, program};
use crate::model::action::{ActionForm, ActionKind};
use crate::model::ids::{Endpoint, NodeSet, RuleSet};
use crate::model::sites::Sites;
use crate::protocol::Descriptor;
use crate::world::describe::action_line;
use crate::world::workload::WORKLOADS;
use crate::world::{ClientConditions, LinkConditions, WorkloadConditions, kind_name};
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

/// Prints a scenario; parsing the result gives the same scenario.
pub fn print(scenario: &Scenario) -> String {
    let descriptor = scenario.descriptor();
    let sites = &scenario.config.sites;
    let mut lines = header(scenario, descriptor, sites);
    if !scenario.steps.is_empty() {
        lines.push(String::new());
    }
    lines.extend(scenario.steps.iter().map(|step| step_line(descriptor, sites, step).to_string()));
    lines.extend(scenario.blocks.printed().lines().map(str::to_owned));
    lines.extend(program::lines(scenario));
    lines.push(String::new());
    lines.join("\n")
}

fn header(scenario: &Scenario, descriptor: &Descriptor, sites: &Sites) -> Vec<String> {
    let (config, mut default) = (&scenario.config, scenario.defaults());
    default.nodes = config.design().and_then(|design| design.nodes).unwrap_or(default.nodes);
    super::sites::count_members(sites, &mut default);
    let mut lines = vec![format!("protocol {}", descriptor.id)];
    if let Some(module) = config.module().and(config.definition.as_ref()) {
        lines[0] += &format!(" {}", module.source());
    }
    let mut line = |text: String| lines.push(text);
    for (language, words) in &scenario.title {
        line(format!("title{} {words}", language.suffix()));
    }
    for (language, words) in &scenario.about {
        line(format!("about{} {words}", language.suffix()));
    }
    if config.nodes != default.nodes {
        line(format!("nodes {}", config.nodes));
    }
    if config.clients != default.clients {
        line(format!("clients {}", config.clients));
    }
    if config.seed != default.seed {
        line(format!("seed {}", config.seed));
    }
    if scenario.pace != Pace::ByTime {
        line(format!("pace {}", scenario.pace.keyword()));
    }
    if scenario.open_at > 0 {
        line(format!("open-at {}", scenario.open_at));
    }
    if let Some(budget) = scenario.budget {
        line(format!("budget {}", budget.in_words().replace(", ", " ").replace('=', " ")));
    }
    super::sites::print(sites).into_iter().for_each(&mut line);
    let network = default_network(config);
    if config.network != network {
        line(format!("network {}", print_network(&config.network, &network)));
    }
    for (&(from, to), conditions) in &config.links {
        // A `link` line needs at least one condition, so print the delay if all are at their defaults.
        let mut text = print_network(conditions, &config.default_link(from, to));
        if text.is_empty() {
            text = delay(conditions).to_string();
        }
        line(format!("link {from}->{to} {text}"));
    }
    let ClientConditions { retry_ms, patience_ms } = config.client;
    if config.client != default.client {
        line(format!("waiting retry {retry_ms} give-up {patience_ms}"));
    }
    if let Some(workload) = &config.workload {
        line(format!("workload {}", print_workload(workload)));
    }
    for (node, clock) in &config.clocks {
        line(format!("start-clock {node} rate {} ahead {}", clock.rate_permille, clock.ahead_ms));
    }
    for (place, setting) in descriptor.settings.iter().enumerate() {
        let value = config.settings[place];
        if value != setting.default {
            line(format!("set {} {}", setting.id, setting.print(value)));
        }
    }
    let names = |off: RuleSet| {
        let ids = off.iter().map(|rule| descriptor.rules[usize::from(rule.0)].id);
        ids.collect::<Vec<_>>().join(" ")
    };
    let off = RuleSet(default.rules.0 & !config.rules.0);
    if off != RuleSet::default() {
        line(format!("without {}", names(off)));
    }
    // Nodes with the same set of rules turned off share a line.
    let sets: SortedMap<u64, ()> = config.rules_off_at.values().map(|off| (off.0, ())).collect();
    for off in sets.keys().map(|off| RuleSet(*off)) {
        let alike = config.rules_off_at.iter().filter(|(_, other)| **other == off);
        let nodes: NodeSet = alike.map(|(node, _)| *node).collect();
        line(format!("without {} for {nodes}", names(off)));
    }
    for (node, text) in &config.disks {
        line(format!("disk {node} {text}"));
    }
    lines
}

fn delay(conditions: &LinkConditions) -> Phrase {
    phrase!("delay {0}..{1}", conditions.delay_min_ms, conditions.delay_max_ms)
}

/// The conditions of a network, as far as they differ from `base`.
pub fn print_network(conditions: &LinkConditions, base: &LinkConditions) -> String {
    let mut parts = Vec::new();
    let delays = |link: &LinkConditions| (link.delay_min_ms, link.delay_max_ms);
    if delays(conditions) != delays(base) {
        parts.push(delay(conditions));
    }
    if conditions.loss_permille != base.loss_permille {
        parts.push(format!("loss {}", percent(conditions.loss_permille)).into());
    }
    if conditions.duplicate_permille != base.duplicate_permille {
        parts.push(format!("duplicate {}", percent(conditions.duplicate_permille)).into());
    }
    if conditions.ordered != base.ordered {
        parts.push(if conditions.ordered { "ordered" } else { "unordered" }.into());
    }
    Phrase::join(parts, " ").to_string()
}

/// Prints a workload's name and the range of pauses between a client's operations.
pub fn print_workload(conditions: &WorkloadConditions) -> Phrase {
    let id = WORKLOADS.get(usize::from(conditions.workload)).map_or("?", |workload| workload.id);
    phrase!("{0} every {1}..{2}", id, conditions.rest_min_ms, conditions.rest_max_ms)
}

/// The conditions of a network, in full.
pub fn print_network_of(conditions: &LinkConditions) -> Phrase {
    let mut text = delay(conditions);
    if conditions.loss_permille > 0 {
        text = phrase!("{0} loss {1}", text, percent(conditions.loss_permille));
    }
    if conditions.duplicate_permille > 0 {
        text = phrase!("{0} duplicate {1}", text, percent(conditions.duplicate_permille));
    }
    if conditions.ordered {
        text = phrase!("{0} ordered", text);
    }
    text
}

fn percent(permille: u32) -> String {
    match permille % 10 {
        0 => format!("{}%", permille / 10),
        tenth => format!("{}.{tenth}%", permille / 10),
    }
}

/// Prints one step of a scenario without sites.
pub fn print_step(descriptor: &Descriptor, step: &Step) -> Phrase {
    step_line(descriptor, &Sites::default(), step)
}

impl Scenario {
    /// Prints one step, with the names of this scenario's sites.
    pub fn step_text(&self, step: &Step) -> Phrase {
        step_line(self.descriptor(), &self.config.sites, step)
    }
}

fn step_line(descriptor: &Descriptor, sites: &Sites, step: &Step) -> Phrase {
    match step {
        Step::Note(language, words) => format!("note{} {words}", language.suffix()).into(),
        Step::Expect(expectation) => {
            format!("expect {}", print_expectation(descriptor, expectation)).into()
        }
        Step::Run(ms) => format!("run {ms}").into(),
        Step::At(ms) => format!("at {ms}").into(),
        Step::Steps(count) => format!("step {count}").into(),
        Step::Settle => "settle".into(),
        Step::Wait(ms) => format!("wait {ms}").into(),
        Step::Message(verb, selector) => {
            let message = print_selector(descriptor, selector);
            match verb {
                MessageVerb::Delay(by_ms) => phrase!("delay {0} by {1}", message, by_ms),
                _ => Phrase::field(&verb.word(), &message),
            }
        }
        // Print `forge` here. The action's own template says `lie`, as transcripts and stored scenarios do.
        Step::Act(kind @ ActionKind::Lie { .. }) => {
            let form = ActionForm { line: "forge {node} {argument} {claim}", ..*kind.form() };
            action_line(descriptor, sites, &form, &kind.inputs(), "")
        }
        // No message is passed, because steps refer to messages through `Step::Message`, by link and kind.
        Step::Act(kind) => action_line(descriptor, sites, kind.form(), &kind.inputs(), ""),
    }
}

fn print_selector(descriptor: &Descriptor, selector: &Selector) -> Phrase {
    let end = |end: Option<Endpoint>| end.map_or("*".to_owned(), |end| end.to_string());
    let mut text = end(selector.to);
    if let Some(kind) = selector.kind {
        let _ = write!(text, " {}", kind_name(descriptor, kind));
    }
    if selector.nth > 0 {
        let _ = write!(text, " #{}", selector.nth + 1);
    }
    phrase!("{0}->{1}", end(selector.from), text)
}

fn print_expectation(descriptor: &Descriptor, expectation: &Expectation) -> String {
    match expectation {
        Expectation::Leader(Some(node)) => format!("leader {node}"),
        Expectation::Leader(None) => "leader none".to_owned(),
        Expectation::Status(node, status) => format!("{node} {}", status_word(*status)),
        Expectation::Fact { node, fact, value } => format!("{node} {fact} {value}"),
        Expectation::Reply(client, value) => format!("reply {client} {value}"),
        Expectation::Invariant(place, violated) => {
            let id = descriptor.invariants[usize::from(*place)].id;
            format!("{} {id}", if *violated { "violated" } else { "holds" })
        }
        Expectation::AllHold => "all hold".to_owned(),
        Expectation::Refused => "refused".to_owned(),
        Expectation::InFlight(selector, true) => {
            format!("message {}", print_selector(descriptor, selector))
        }
        Expectation::InFlight(selector, false) => {
            format!("no message {}", print_selector(descriptor, selector))
        }
        Expectation::History(model, holds) => {
            let not = if *holds { "" } else { "not " };
            format!("history {not}{}", model.info().id)
        }
        Expectation::Rule(rule, applied) => {
            let id = descriptor.rules[usize::from(rule.0)].id;
            format!("{} {id}", if *applied { "applied" } else { "missed" })
        }
    }
}
