//! The result of `explore` for a terminal: the counts, the report, and the counterexample.

use std::fmt::Display;

use serde_json::Value;
use stdx::Phrase;
use stdx::conclusion::Conclusion;
use stdx::wording::counted;

use super::Explored;
use super::rising::{LARGEST, SATURATED};
use crate::{memory, modules, output, report, say};
use consensus_playground::explore::{Budget, HandlerReport, PropertyReport, SearchReport};

/// The kinds of caveat that the search report already states.
const IN_REPORT: [&str; 3] = ["cluster", "budget", "handlers"];
/// The kinds of transition that a search prunes: the key of each in the JSON result, and its description.
const LEFT_OUT: [(&str, &str); 6] = [
    ("dead", "deliveries of obsolete messages"),
    ("idle", "steps without effect"),
    ("equal", "equal steps"),
    ("reordered", "other orders of the same"),
    ("budget", "steps beyond the budget"),
    ("depth", "steps beyond the depth"),
];

/// Prints a result up to its verdict. The link comes last, where it is easy to find.
pub(super) fn print(Explored { value, report, transcript, caveats, conclusion, .. }: &Explored) {
    counts(value);
    if output::mode().is_verbose {
        statistics(value);
    }
    if let Some(until) = value.get("until") {
        levels(until);
    }
    if let Some(report) = report {
        properties(report);
        // A search that stopped at a finding says nothing about what else is reachable.
        if value["result"] != "found" {
            coverage(report, conclusion);
        }
    }
    if let Some(violated) = value.get("violated") {
        say!("");
        output::styled(
            output::BAD,
            &format!("violated {}", text(&violated["property"])),
            &format!(": {}", text(&violated["why"])),
        );
    }
    report::transcript(transcript);
    for line in value["afterwards"].as_array().into_iter().flatten() {
        say!("then {}", text(line));
    }
    let mut caveats = caveats.clone();
    caveats.retain(|caveat| caveat.inconclusive || !IN_REPORT.contains(&caveat.kind));
    report::caveats(&caveats, conclusion);
    if let Some(link) = value["deadEnd"]["link"].as_str() {
        say!("a run that ends: {}", modules::replay_command(link));
    }
    if let Some(link) = value["link"].as_str() {
        say!("replay: {}", modules::replay_command(link));
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or_default()
}

fn joined(value: &Value) -> Option<String> {
    Some(value.as_array()?.iter().map(text).collect::<Vec<_>>().join(", "))
}

/// Formats a budget in the syntax of `--budget`.
fn budget(value: &Value) -> String {
    match Budget::parse(text(value)) {
        Ok(budget) if !budget.is_empty() => budget.in_words().replace(' ', ""),
        _ => "an empty budget".to_owned(),
    }
}

fn levels(until: &Value) {
    if until["exhausted"].is_null() {
        return say!("no budget was exhausted");
    }
    let last = until["levels"].as_array().and_then(|levels| levels.last());
    let end = match (text(&until["end"]), last.filter(|last| last["result"] != "exhausted")) {
        (SATURATED, _) => "more of these events add no states".to_owned(),
        (LARGEST, _) => "no kind of event is left to raise (--budget names them)".to_owned(),
        (end, Some(last)) => format!("{end} within {}", budget(&last["budget"])),
        (end, None) => end.to_owned(),
    };
    say!("largest budget exhausted: {}; {end}", budget(&until["exhausted"]));
}

fn properties(report: &SearchReport) {
    let width = report.properties.iter().map(|it| it.name.chars().count()).max().unwrap_or(0);
    if !report.properties.is_empty() {
        say!("properties:");
    }
    for PropertyReport { verdict, name, kind, text, .. } in &report.properties {
        let style = match *verdict {
            "holds" | "reached" => output::GOOD,
            "undecided" => output::WARNING,
            _ => output::BAD,
        };
        let text = if output::mode().is_verbose || style == output::BAD { text } else { "" };
        output::styled(
            style,
            &format!("  {verdict:9}"),
            format!("  {name:width$}  {kind:12}  {text}").trim_end(),
        );
    }
    list("assumptions", &report.assumptions);
}

fn coverage(report: &SearchReport, conclusion: &Conclusion) {
    let is_reason = |text: &Phrase| conclusion.reasons().iter().any(|it| it.text == *text);
    list("not tried", report.not_tried.iter().filter(|text| !is_reason(text)));
    let row = |HandlerReport { name, count, .. }: &HandlerReport| match count {
        0 => format!("    never  {name}"),
        _ => format!("{count:>9}  {name}"),
    };
    if output::mode().is_verbose {
        list("how often each handler ran", report.handlers.iter().map(row));
    }
    let lines: Vec<String> = report.unreached_lines.iter().map(u32::to_string).collect();
    if !lines.is_empty() {
        say!("lines never reached: {}", lines.join(", "));
    }
}

fn list(title: &str, items: impl IntoIterator<Item: Display>) {
    for (place, item) in items.into_iter().enumerate() {
        if place == 0 {
            say!("{title}:");
        }
        say!("  {item}");
    }
}

fn counts(value: &Value) {
    let (distinct, seconds) =
        (counted(&value["distinct"], "distinct state"), number(&value["seconds"]));
    say!(
        "{}: {distinct}, {} generated, depth {}, {seconds:.2} s, {:.0} a second",
        text(&value["result"]),
        value["generated"],
        value["depth"],
        number(&value["rate"])
    );
    if let Some(looked_for) = joined(&value["lookedFor"]) {
        say!("looked for: {looked_for}; within {}", budget(&value["budget"]));
    }
    // If nothing was found, a caveat already lists these invariants.
    if let Some(names) = joined(&value["alreadyViolated"]).filter(|_| value["result"] == "found") {
        say!("already violated at the start, so ignored: {names}");
    }
    if let Some(known) = value.get("known") {
        say!("known: {} after {}", text(&known["found"]), counted(&known["length"], "action"));
    }
}

fn statistics(value: &Value) {
    let pruned = LEFT_OUT.iter().map(|(name, words)| (&value["pruned"][name], words));
    let pruned = pruned.filter(|(count, _)| **count != 0);
    list("left out", pruned.map(|(count, words)| format!("{words}: {count}")));
    say!("states yet to be expanded: {}", value["frontier"]);
    say!(
        "states expected to be missed because two share a fingerprint: {}",
        number(&value["expectedCollisions"])
    );
    if let Some(histories) = value.get("histories") {
        let (judged, open) = (&histories["judged"], &histories["open"]);
        say!("histories checked: {judged}, of which undecided: {open}");
    }
    if let Some(bytes) = memory::most_used() {
        let each = number(&value["tableBytesPerState"]);
        say!("memory: {} MB at most; {each:.0} bytes for each visited state", bytes / 1_000_000);
    }
}
