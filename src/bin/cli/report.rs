//! Displays conclusions and errors, and maps a conclusion to an exit status.

use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use clap::builder::styling::Style;
use files::{Diagnostic, Position};
use serde_json::{Value, json};
use stdx::conclusion::{Conclusion, NOTHING_CHECKED, Outcome};
use stdx::one_line::shown;

use super::output::{self, BAD, GOOD, NOTE, WARNING, say};
use consensus_playground::check::REPRODUCED;
use consensus_playground::model::caveat::Caveat;

/// The exit status for bad input, and for output that could not be written.
pub const BAD_INPUT: u8 = 2;

/// The exit status of a command. docs/command-line.md has the same table.
pub fn status(command: &str, conclusion: &Conclusion) -> u8 {
    let only = |kind| conclusion.reasons().iter().all(|reason| reason.kind == kind);
    match (conclusion.outcome(), command) {
        (Outcome::Holds, _) | (Outcome::Violated, "why") => 0,
        (Outcome::Violated, "run") if only(REPRODUCED) => 0,
        (Outcome::Violated, _) => 1,
        (_, "history") => BAD_INPUT,
        (_, "trace") if only(NOTHING_CHECKED) => 0,
        _ => 3,
    }
}

pub fn style(outcome: Outcome) -> Style {
    match outcome {
        Outcome::Holds => GOOD,
        Outcome::Violated => BAD,
        _ => WARNING,
    }
}

/// Prints the last line of a result.
pub fn verdict(conclusion: &Conclusion) {
    let (mode, outcome) = (output::mode(), conclusion.outcome());
    if mode.is_quiet && mode.is_json {
        output::raw(format_args!("{}\n", shown(&json!({ "conclusion": conclusion }).to_string())));
    } else if mode.is_quiet || !mode.is_data {
        let (style, word) = (style(outcome), outcome.word());
        output::raw(format_args!("{style}{word}{style:#}: {}\n", shown(&conclusion.statement())));
    }
}

/// Prints an object of `--json`. A command that checks nothing has no conclusion.
pub fn json(mut object: Value, conclusion: Option<&Conclusion>) {
    object["conclusion"] = json!(conclusion);
    say!("{object}");
}

/// Prints the lines of a transcript, some of which begin with an empty line.
pub fn transcript(lines: &[String]) {
    for line in lines.iter().flat_map(|line| line.split('\n')) {
        match line.split_whitespace().next() {
            Some("VIOLATED" | "IMPOSSIBLE" | "FALSE") => output::styled(BAD, line, ""),
            Some("#" | "--") => output::styled(Style::new().bold(), line, ""),
            _ => output::line(line),
        }
    }
}

pub fn note(text: &str) {
    output::styled(NOTE, "note", &format!(": {text}"));
}

/// Prints the caveats that are notes, and then, as warnings, those that make the result inconclusive and that
/// the verdict line will not state.
pub fn caveats(caveats: &[Caveat], conclusion: &Conclusion) {
    caveats
        .iter()
        .filter(|it| !it.inconclusive && !it.is_omission())
        .for_each(|it| note(it.text.as_str()));
    for gap in caveats.iter().filter(|it| it.inconclusive && it.text != *conclusion.summary()) {
        output::styled(WARNING, "warning", &format!(": {}", gap.text));
    }
}

/// Prints a failure that is part of the result, with its line and a caret if it has a position.
pub fn failure(failure: &Diagnostic) {
    if !output::mode().is_quiet {
        output::raw(render(Level::ERROR.with_name("failed"), failure));
    }
}

pub fn help(advice: &str) {
    output::raw_error(format_args!("{NOTE}help{NOTE:#}: {advice}\n"));
}

pub fn warning(message: &str) {
    if !output::mode().is_quiet {
        output::raw_error(format_args!("{WARNING}warning{WARNING:#}: {}\n", shown(message)));
    }
}

/// Prints an error, with the line and a caret if it has a position.
pub fn error(error: &Diagnostic) {
    output::raw_error(render(Level::ERROR, error));
}

fn render(level: Level<'_>, error: &Diagnostic) -> String {
    let mut group = Group::with_title(level.primary_title(shown(&error.message)));
    if let Some(Position { file, line, column, excerpt }) = error.position.as_deref() {
        // Replace each control character with exactly one character, so that the caret stays in its column.
        let visible =
            |c: char| if shown(&c.to_string()).len() > c.len_utf8() { '\u{fffd}' } else { c };
        let source: String = excerpt.chars().map(visible).collect();
        let offset = |column: u32| source.chars().take(column as usize).map(char::len_utf8).sum();
        let caret = AnnotationKind::Primary.span(offset(column - 1)..offset(*column));
        let snippet = Snippet::source(source).path(shown(file)).line_start(*line as usize);
        group = group.element(snippet.annotation(caret));
    }
    Renderer::styled().render(&[group]) + "\n"
}
