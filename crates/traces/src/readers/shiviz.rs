//! Logs for ShiViz: a regular expression finds the `host`, the vector `clock` and the `event` of each entry.
//!
//! Such a log names no messages. One is drawn wherever a clock learns of another host's event directly.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use regex_lite::{Regex, RegexBuilder};
use serde_json::json;

use super::observation::{Action, Observation, Packet, STEP_MS, check_nodes, merge, name};
use super::{omit, omit_lines};
use crate::TextError;
use crate::message::{Body, shortened};
use crate::trace::Trace;

const EVENT_FIRST: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
const CLOCK_FIRST: &str = r"(?<host>\S*) (?<clock>{.*})[ \t]*\n(?<event>.*)";

type Clock = BTreeMap<String, u64>;

struct Entry {
    /// The line of the clock.
    line: usize,
    /// All lines that the expression matched.
    lines: RangeInclusive<usize>,
    host: String,
    clock: Clock,
    text: String,
}

impl Entry {
    /// The number of events of a host that this one knows of.
    fn knows(&self, host: &str) -> u64 {
        self.clock.get(host).copied().unwrap_or_default()
    }

    fn id(&self) -> (&str, u64) {
        (&self.host, self.knows(&self.host))
    }
}

fn is_expression(line: &str) -> bool {
    line.contains("(?<clock>")
}

/// True for the usual line between two executions, such as `=== name ===`.
fn is_heading(line: &str) -> bool {
    line.trim().strip_prefix("===").is_some_and(|rest| rest.ends_with("==="))
}

/// The expression of a log that has it as its first line, or that has one of the two usual layouts.
pub(super) fn expression(text: &str) -> Option<&str> {
    let is_clock = |line: &str| {
        let (host, clock) = line.split_once(' ').unwrap_or_default();
        serde_json::from_str::<Clock>(clock).is_ok_and(|clock| clock.contains_key(host))
    };
    let mut lines = text.lines().skip_while(|line| line.trim().is_empty() || is_heading(line));
    match lines.next()? {
        first if is_expression(first) => Some(first.trim()),
        first if is_clock(first) => Some(CLOCK_FIRST),
        _ => is_clock(lines.next()?).then_some(EVENT_FIRST),
    }
}

/// Compiles an expression written for JavaScript, where a brace that counts nothing stands for itself.
fn compile(expression: &str) -> Result<Regex, String> {
    let (mut pattern, mut is_escaped) = (String::new(), false);
    for (place, c) in expression.char_indices() {
        if c == '{' && !is_escaped {
            let (count, _) = expression[place + 1..].split_once('}').unwrap_or_default();
            if count.split(',').next().is_none_or(|least| least.parse::<u32>().is_err()) {
                pattern.push('\\');
            }
        }
        is_escaped = c == '\\' && !is_escaped;
        pattern.push(c);
    }
    let regex = RegexBuilder::new(&pattern).multi_line(true).build();
    regex.map_err(|error| format!("the expression cannot be read: {error}"))
}

/// Compiles the expression for entries.
fn compile_entry(expression: &str) -> Result<Regex, String> {
    let regex = compile(expression)?;
    for group in ["host", "clock", "event"] {
        if !regex.capture_names().any(|name| name == Some(group)) {
            return Err(format!(
                "the expression has no group `{group}`; expected one such as {EVENT_FIRST}"
            ));
        }
    }
    Ok(regex)
}

fn entries(text: &str, expression: &str) -> Result<Vec<Entry>, TextError> {
    let lines = text.lines().map(|line| if is_expression(line) { "" } else { line });
    let text: String = lines.flat_map(|line| [line, "\n"]).collect();
    let (mut entries, mut line, mut counted) = (Vec::new(), 1, 0);
    for found in compile_entry(expression)?.captures_iter(&text) {
        let group = |name| found.name(name).map_or("", |group| group.as_str());
        let start = found.name("clock").map_or(counted, |clock| clock.start());
        line += text[counted..start].matches('\n').count();
        counted = start;
        let (host, written) = (group("host"), group("clock"));
        // A clock that is printed inside a string has its quotes escaped.
        let clock = serde_json::from_str::<Clock>(written)
            .or_else(|_| serde_json::from_str(&written.replace("\\\"", "\"")));
        let clock = clock.ok().filter(|clock| clock.contains_key(host)).ok_or_else(|| {
            let (host, found) = (shortened(host), shortened(written));
            let message =
                format!("expected a vector clock with a number for {host}, found {found}");
            TextError::at(line, message)
        })?;
        let whole = found.get(0).map_or(start..start, |whole| whole.range());
        let breaks = |part: Option<&str>| part.unwrap_or_default().matches('\n').count();
        let after = text.get(start..whole.end).map(|part| part.trim_end_matches('\n'));
        let lines = line - breaks(text.get(whole.start..start))..=line + breaks(after);
        let text = group("event").trim().to_owned();
        entries.push(Entry { line, lines, host: host.to_owned(), clock, text });
    }
    if entries.is_empty() {
        return Err(format!("the expression {} matches nothing", shortened(expression)).into());
    }
    Ok(entries)
}

/// For each entry, the entries of other hosts that it heard of directly. Causes must stand before effects.
fn senders(entries: &[Entry]) -> Result<Vec<Vec<usize>>, TextError> {
    let mut places = BTreeMap::new();
    for (place, entry) in entries.iter().enumerate() {
        if let Some(other) = places.insert(entry.id(), place) {
            let ((host, count), line, other) = (entry.id(), entry.line, entries[other].line);
            let message = format!(
                "event {count} of {host} is also on line {other}; expected one execution, in \
                 which a host's own number grows with each event"
            );
            return Err(TextError::at(line, message));
        }
    }
    let senders_of = |(place, entry): (usize, &Entry)| {
        let before = places.range((entry.host.as_str(), 0)..entry.id()).next_back();
        let before = before.map(|(_, place)| *place);
        let known = |host: &str| before.map_or(0, |before| entries[before].knows(host));
        let news: Vec<usize> = (entry.clock.iter())
            .filter(|(host, count)| **host != entry.host && **count > known(host))
            .filter_map(|(host, count)| places.get(&(host.as_str(), *count)).copied())
            .collect();
        if let Some(cause) = news.iter().chain(&before).find(|cause| **cause > place) {
            let message = format!(
                "this event follows that of line {}; expected a clock that is later than that one",
                entries[*cause].line
            );
            return Err(TextError::at(entry.line, message));
        }
        let is_direct = |one: &usize| {
            let (host, count) = entries[*one].id();
            news.iter().all(|other| other == one || entries[*other].knows(host) < count)
        };
        Ok(news.iter().copied().filter(is_direct).collect())
    };
    entries.iter().enumerate().map(senders_of).collect()
}

/// The regular expression that separates executions, if the log gives one on its second line.
fn own_separator(text: &str) -> Result<Option<Regex>, String> {
    let own = text.trim_start().lines().nth(1).filter(|line| line.contains("(?<trace>"));
    own.map(|line| compile(line.trim())).transpose()
}

fn is_separator(own: Option<&Regex>, line: &str) -> bool {
    own.map_or_else(|| is_heading(line), |own| own.is_match(line))
}

/// Keeps the entries of the first execution, and counts the executions. A log has several only if an event's
/// number repeats.
fn keep_first_execution(text: &str, entries: &mut Vec<Entry>) -> Result<usize, String> {
    if entries.iter().map(Entry::id).collect::<BTreeSet<_>>().len() == entries.len() {
        return Ok(1);
    }
    let own = own_separator(text)?;
    let between = (1..).zip(text.lines()).filter(|(_, line)| is_separator(own.as_ref(), line));
    let between: Vec<usize> = between.map(|(number, _)| number).collect();
    let execution = |entry: &Entry| between.partition_point(|line| *line < entry.line);
    let executions: BTreeSet<usize> = entries.iter().map(execution).collect();
    entries.retain(|entry| executions.first() == Some(&execution(entry)));
    Ok(executions.len())
}

pub(super) fn read(text: &str, expression: &str) -> Result<Trace, TextError> {
    let mut entries = entries(text, expression)?;
    let matched: BTreeSet<usize> = entries.iter().flat_map(|entry| entry.lines.clone()).collect();
    let executions = keep_first_execution(text, &mut entries)?;
    check_nodes(entries.iter().map(|entry| &entry.host).collect::<BTreeSet<_>>().len())?;
    // The sum of a clock is larger than that of every event before it.
    entries.sort_by_key(|entry| entry.clock.values().map(|count| u128::from(*count)).sum::<u128>());
    let mut actions: Vec<Vec<Action>> = Vec::new();
    for (entry, senders) in entries.iter().zip(senders(&entries)?) {
        let mut own = Vec::new();
        for sender in senders {
            let Entry { host, clock, text, .. } = &entries[sender];
            let body = Body::new(json!({ "type": text, "clock": clock }));
            let packet = Packet { from: name(host), to: name(&entry.host), body };
            actions[sender].push(Action::Send(packet.clone()));
            own.push(Action::Receive(packet));
        }
        own.push(Action::Log(entry.text.clone()));
        actions.push(own);
    }
    let mut all = Vec::new();
    for (place, (entry, actions)) in entries.iter().zip(actions).enumerate() {
        let (at, node) = (place as f64 * STEP_MS, name(&entry.host));
        let observe = |action| Observation { at, node: node.clone(), view: None, action };
        all.extend(actions.into_iter().map(observe));
    }
    let mut trace = merge("ShiViz", &all)?.trace;
    trace.header.untimed = true;
    if executions > 1 {
        let template = "The log has {count} executions. The first is shown.";
        omit(&mut trace, "executions", template, &[("count", &executions)]);
    }
    let own = own_separator(text).ok().flatten();
    omit_lines(&mut trace, text, |number, line| {
        matched.contains(&number)
            || is_expression(line)
            || line.contains("(?<trace>")
            || is_separator(own.as_ref(), line)
    });
    Ok(trace)
}
