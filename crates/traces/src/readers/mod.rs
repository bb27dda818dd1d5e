//! Readers for recordings of any known format. The format is recognised by the content.

mod ccf;
mod etcd;
mod observation;
mod shiviz;
#[cfg(test)]
mod tests;

use std::fmt::Display;

use serde::de::DeserializeOwned;
use stdx::conclusion::IGNORED;

use crate::TextError;
use crate::message::shortened;
use crate::trace::{self, Event, Kind, Trace};

/// The most bytes of a file in another format. All of it is held in memory, several times over.
const BYTES_MAX: usize = 128 << 20;

/// Reads a recording: ours, a trace of etcd/raft or CCF, or a ShiViz log. With an expression it is always
/// read as a ShiViz log. A last line of JSON that is cut off is left out, and leaves the verdict undecided.
///
/// # Errors
/// The line, what was expected there and what was found.
pub fn read(text: &str, expression: Option<&str>) -> Result<Trace, TextError> {
    let text = text.trim_start_matches('\u{feff}');
    let is_cut = |last: &str| {
        last.starts_with('{')
            && last.parse::<serde_json::Value>().is_err_and(|error| error.is_eof())
    };
    let Some((whole, _)) = text.rsplit_once('\n').filter(|(_, last)| is_cut(last)) else {
        return read_whole(text, expression);
    };
    // The events of a ShiViz log are any text.
    if expression.is_some() || shiviz::expression(text).is_some() {
        return read_whole(text, expression);
    }
    let mut trace = read_whole(whole, expression)?;
    let at = trace.events.last().map_or(0.0, |event| event.at);
    trace.events.push(Event::new(at, Kind::Verdict).saying(
        "cut-off",
        "the file is cut off in line {line}; the lines before it are shown.",
        &[("line", &text.lines().count())],
    ));
    Ok(trace)
}

fn read_whole(text: &str, expression: Option<&str>) -> Result<Trace, TextError> {
    let Some(first) = text.lines().find(|line| !line.trim().is_empty()) else {
        return Err("the file is empty; expected a recorded run".to_owned().into());
    };
    let is_ours = first.parse::<serde_json::Value>().is_ok_and(|line| line["trace"].is_number());
    let with_unmarked = |mut trace: Trace, mark: &str| {
        omit_lines(&mut trace, text, |_, line| line.contains(mark));
        trace
    };
    if is_ours && expression.is_none() {
        trace::read(text.as_bytes())
    } else if text.len() > BYTES_MAX {
        Err(format!("a trace of another program has at most {} MB", BYTES_MAX >> 20).into())
    } else if let Some(expression) = expression.or_else(|| shiviz::expression(text)) {
        // Before the others, whose marks may occur in the text of its events.
        shiviz::read(text, expression)
    } else if text.contains(etcd::MARK) {
        etcd::read(text).map(|trace| with_unmarked(trace, etcd::MARK))
    } else if text.contains(ccf::MARK) {
        ccf::read(text).map(|trace| with_unmarked(trace, ccf::MARK))
    } else {
        Err(TextError::at(
            1,
            format!(
                "expected the first line of a recorded run, a trace of etcd/raft or CCF, or a ShiViz \
             log with its expression; found {}",
                shortened(first)
            ),
        ))
    }
}

/// Puts a sentence on input that was not used at the start of a trace, where a converted file keeps it.
fn omit(trace: &mut Trace, key: &str, template: &str, values: &[(&str, &dyn Display)]) {
    let event = Event { why: Some(IGNORED.to_owned()), ..Event::new(0.0, Kind::Remark) };
    let earlier = trace.events.iter().take_while(|event| event.is_omission()).count();
    trace.events.insert(earlier, event.saying(key, template, values));
}

/// Records the lines that no event came from. Empty lines do not count.
fn omit_lines(trace: &mut Trace, text: &str, is_used: impl Fn(usize, &str) -> bool) {
    let lines = (1..).zip(text.lines());
    let mut unused =
        lines.filter(|(number, line)| !line.trim().is_empty() && !is_used(*number, line));
    if let Some((first, _)) = unused.next() {
        let template =
            "Skipped {count|1 line that is no event|# lines that are no events}, from line {line}.";
        omit(trace, "skipped", template, &[("count", &(1 + unused.count())), ("line", &first)]);
    }
}

/// The lines that hold `mark`, with their numbers. Other lines are the program's ordinary log.
fn marked<'a, T: DeserializeOwned>(
    text: &'a str,
    mark: &'a str,
    source: &'a str,
) -> impl Iterator<Item = Result<(usize, T), TextError>> {
    (1..).zip(text.lines()).filter(move |(_, line)| line.contains(mark)).map(
        move |(number, line)| {
            let read = serde_json::from_str(line).map_err(|error| {
                TextError::in_json(number, line, &format!("an event of {source}"), &error)
            });
            Ok((number, read?))
        },
    )
}
