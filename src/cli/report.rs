//! Displays conclusions and errors, and maps a conclusion to an exit status.

use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use clap::builder::styling::Style;
use files::{Diagnostic, Position};
use serde_json::{Value, json};
use stdx::conclusion::{Conclusion, NOTHING_CHECKED, Outcome};
use stdx::one_line::shown;

use super::output::{self, BAD, GOOD, WARNING, say};

/// The exit status for bad input, and for output that could not be written.
pub const BAD_INPUT: u8 = 2;

/// The exit status of a command. docs/command-line.md has the same table.
pub fn status(command: &str, conclusion: &Conclusion) -> u8 {
    let only = |kind| conclusion.reasons().iter().all(|reason| reason.kind == kind);
    match (conclusion.outcome(), command) {
        (Outcome::Holds, _) => 0,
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
        let summary = conclusion.summary().lines().next().unwrap_or_default();
        output::raw(format_args!("{style}{word}{style:#}: {}\n", shown(summary)));
    }
}

/// Prints an object of `--json`. A command that checks nothing has no conclusion.
pub fn json(mut object: Value, conclusion: Option<&Conclusion>) {
    object["conclusion"] = json!(conclusion);
    say!("{object}");
}

pub fn warning(message: &str) {
    if !output::mode().is_quiet {
        output::raw_error(format_args!("{WARNING}warning{WARNING:#}: {}\n", shown(message)));
    }
}

/// Prints an error, with the line and a caret if it has a position.
pub fn error(error: &Diagnostic) {
    let mut group = Group::with_title(Level::ERROR.primary_title(shown(&error.message)));
    if let Some(Position { file, line, column, excerpt, .. }) = error.position.as_deref() {
        // One character for each, so that the column stays right. The blank is for a caret after the end.
        let visible =
            |c: char| if shown(&c.to_string()).len() > c.len_utf8() { '\u{fffd}' } else { c };
        let source: String = excerpt.chars().map(visible).chain([' ']).collect();
        let (start, marked) =
            source.char_indices().take(*column as usize).last().unwrap_or_default();
        let caret = AnnotationKind::Primary.span(start..start + marked.len_utf8());
        let snippet = Snippet::source(source).path(shown(file)).line_start(*line as usize);
        group = group.element(snippet.annotation(caret));
    }
    output::raw_error(format_args!("{}\n", Renderer::styled().render(&[group])));
}
