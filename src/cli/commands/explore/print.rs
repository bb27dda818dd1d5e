//! The result of `explore` for a terminal: the counts, the report, and the counterexample.

use std::fmt::Display;

use consensus_playground::explore::{HandlerReport, PropertyReport, SearchReport};
use serde_json::Value;

use super::rising::{LARGEST, SATURATED};
use super::{Explored, MEMORY_REACHED, PROCESS_LOST, STOPPED, TIME_REACHED};
use crate::cli::{caveats, memory, say};

/// The kinds of caveat that a report restates.
const IN_REPORT: [&str; 3] = ["cluster", "budget", "handlers"];
/// The transitions that a search leaves out: their name in the result, and the same in words.
const LEFT_OUT: [(&str, &str); 6] = [
    ("dead", "deliveries of obsolete messages"),
    ("idle", "steps without effect"),
    ("equal", "equal steps"),
    ("reordered", "other orders of the same"),
    ("budget", "steps beyond the budget"),
    ("depth", "steps beyond the depth"),
];

/// Prints a result. The link comes last, where it is easy to find.
pub(super) fn print(Explored { value, report, transcript, mut caveats, .. }: Explored) {
    counts(&value);
    if let Some(until) = value.get("until") {
        levels(until);
    }
    if let Some(report) = &report {
        properties(report);
        // A search that ends at a finding has not tried to reach the rest.
        if value["result"] != "found" {
            coverage(report);
        }
        caveats.retain(|caveat| caveat.inconclusive || !IN_REPORT.contains(&caveat.kind));
    }
    if let Some(violated) = value.get("violated") {
        say!("");
        say!("violated {}: {}", text(&violated["property"]), text(&violated["why"]));
    }
    for line in transcript.iter().flat_map(|line| line.split('\n')) {
        say!("{line}");
    }
    for line in value["afterwards"].as_array().into_iter().flatten() {
        say!("then {}", text(line));
    }
    let failures: Vec<_> = report.iter().flat_map(|it| it.unreached(&caveats)).cloned().collect();
    caveats.retain(|caveat| !failures.contains(caveat));
    caveats::print(&caveats);
    failures.iter().for_each(|caveat| say!("failed: {}", caveat.text));
    if let Some(link) = value["link"].as_str() {
        say!("replay: {}", crate::cli::modules::replay_command(link));
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn budget(value: &Value) -> &str {
    if value == "" { "an empty budget" } else { text(value) }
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
    let row = |PropertyReport { verdict, name, kind, text, .. }: &PropertyReport| {
        format!("{verdict:9}  {name:width$}  {kind:12}  {text}").trim_end().to_owned()
    };
    list("properties", report.properties.iter().map(row));
    list("assumptions", &report.assumptions);
}

fn coverage(report: &SearchReport) {
    list("not tried", &report.not_tried);
    let row = |HandlerReport { name, count, .. }: &HandlerReport| match count {
        0 => format!("    never  {name}"),
        _ => format!("{count:>9}  {name}"),
    };
    list("how often each handler ran", report.handlers.iter().map(row));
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
    say!(
        "{}: {} distinct states, {} generated, depth {}, {:.2} s, {:.0} a second",
        value["result"].as_str().unwrap_or_default(),
        value["distinct"],
        value["generated"],
        value["depth"],
        value["seconds"].as_f64().unwrap_or_default(),
        value["rate"].as_f64().unwrap_or_default()
    );
    let words = |name: &str| value.get(name).and_then(Value::as_str);
    if let Some(looked_for) = value["lookedFor"].as_array() {
        let looked_for: Vec<&str> = looked_for.iter().filter_map(Value::as_str).collect();
        let budget = budget(&value["budget"]);
        say!("looked for: {}; within {budget}", looked_for.join(", "));
    }
    let left_out: Vec<String> = (LEFT_OUT.iter())
        .filter_map(|(name, words)| {
            Some((value["pruned"][name].as_u64().filter(|it| *it > 0)?, words))
        })
        .map(|(count, words)| format!("{count} {words}"))
        .collect();
    if !left_out.is_empty() {
        say!("left out: {}", left_out.join(", "));
    }
    // Without a finding it is one of the caveats.
    if let Some(broken) = value["alreadyViolated"].as_array().filter(|_| value["result"] == "found")
    {
        let broken: Vec<&str> = broken.iter().filter_map(Value::as_str).collect();
        say!("already violated at the start, so ignored: {}", broken.join(", "));
    }
    let (limits, frontier) = (&value["limits"], &value["frontier"]);
    let left = format!("partial: {frontier} states were yet to be expanded");
    match words("result") {
        Some("found" | "exhausted") => {}
        Some(STOPPED) => say!("{left} when it was interrupted"),
        Some(TIME_REACHED) => say!("{left} when the time was over (--until)"),
        Some(PROCESS_LOST) => say!("{left} when another process was lost"),
        Some(MEMORY_REACHED) => {
            let megabytes = limits["memory"].as_u64().unwrap_or_default() / 1_000_000;
            say!("{left} when {megabytes} MB were in use (--memory-limit)")
        }
        Some("depth reached") => {
            say!("partial: no run was followed beyond {} actions (--depth)", limits["actions"])
        }
        _ if matches!(words("search"), Some("random" | "swarm")) => {
            say!("partial: the walks ended after {} states (--states)", limits["states"])
        }
        _ if value["distinct"].as_u64() < limits["states"].as_u64() => {
            say!("{left} when the search gave up (--states makes it go on)")
        }
        _ => say!("{left} when {} were reached (--states)", limits["states"]),
    }
    let collisions = value["expectedCollisions"].as_f64().unwrap_or_default();
    say!("states expected to be missed because two share a fingerprint: {collisions}");
    if let Some(known) = value.get("known") {
        let found = known["found"].as_str().unwrap_or_default();
        say!("known: {found} after {} actions", known["length"]);
    }
    if let Some(histories) = value.get("histories") {
        let (judged, open) = (&histories["judged"], &histories["open"]);
        say!("histories checked: {judged}, of which undecided: {open}");
    }
    if let Some(bytes) = memory::most_used() {
        let each = value["tableBytesPerState"].as_f64().unwrap_or_default();
        say!("memory: {} MB at most; {each:.0} bytes for each visited state", bytes / 1_000_000);
    }
}
