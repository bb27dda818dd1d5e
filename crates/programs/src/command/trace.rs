//! The command `trace`, which prints a recorded run.

use std::path::PathBuf;

use clap::Args;
use files::{Diagnostic, Input};
use serde::Serialize;
use stdx::conclusion::Conclusion;
use traces::{picture, readers};

use super::input::Text;
use crate::trace::{Header, Kind, Trace, line};

const TRACE_ENDS: &str = "\
Examples:
  consensus-playground trace run.jsonl
  consensus-playground trace run.jsonl --mermaid --from 600 --to 700
  consensus-playground trace etcd.ndjson.gz --json

Exit status:
  0  holds, or a log that has no properties to check was printed
  1  violated
  2  bad input
  3  inconclusive, as for a recording that was interrupted";

/// The arguments of `trace`.
#[derive(Args, Clone, Debug)]
#[command(after_help = TRACE_ENDS)]
pub struct TraceArguments {
    /// A recording, a trace of etcd/raft or CCF, or a ShiViz log; `-` for standard input.
    pub file: PathBuf,
    /// Read a ShiViz log with this regular expression.
    ///
    /// The expression has the groups host, clock and event.
    #[arg(long, value_name = "REGEX", help_heading = "Input")]
    pub expression: Option<String>,
    /// Print the whole run in the format of `nodes --record`.
    #[arg(long, conflicts_with_all = ["mermaid", "from", "to"], help_heading = "Output")]
    pub json: bool,
    /// Print a Mermaid sequence diagram instead of lines.
    #[arg(long, help_heading = "Output")]
    pub mermaid: bool,
    /// Skip events before this time, in milliseconds.
    #[arg(long, value_name = "MS", default_value_t = 0.0, help_heading = "Output")]
    pub from: f64,
    /// Skip events after this time, in milliseconds.
    #[arg(long, value_name = "MS", default_value_t = f64::INFINITY, hide_default_value = true)]
    #[arg(help_heading = "Output")]
    pub to: f64,
}

/// The first line of `--json`. Readers ignore unknown fields, so the output is still a recording.
#[derive(Serialize)]
struct FirstLine<'a> {
    #[serde(flatten)]
    header: &'a Header,
    conclusion: &'a Conclusion,
}

/// The conclusion of a recording.
///
/// # Errors
/// The input cannot be read, or is no recording.
pub fn recorded_conclusion(input: Input) -> Result<Conclusion, Diagnostic> {
    let file = Text::read_recording(input)?;
    Ok(readers::read(&file.content, None).map_err(|error| file.locate(&error))?.conclusion())
}

impl TraceArguments {
    /// Prints the run. The caller prints the conclusion.
    ///
    /// # Errors
    /// The file cannot be read, or is no recording.
    pub fn print(&self, say: &mut dyn FnMut(&str)) -> Result<Conclusion, Diagnostic> {
        let file = Text::read_recording(Input::open(&self.file)?)?;
        let mut trace =
            readers::read(&file.content, self.expression.as_deref()).map_err(|error| {
                let other = file.wrong_kind(files::Kind::Recording.description());
                other.filter(|_| self.expression.is_none()).unwrap_or_else(|| file.locate(&error))
            })?;
        let (conclusion, times) = (trace.conclusion(), self.from..=self.to);
        if self.json {
            say(&line(&FirstLine { header: &trace.header, conclusion: &conclusion }));
            trace.events.iter().for_each(|event| say(&line(event)));
        } else if self.mermaid {
            picture::mermaid(&trace, times).iter().for_each(|line| say(line));
        } else {
            if conclusion.reasons().len() == 1 {
                drop_closing_verdict(&mut trace);
            }
            trace.events.retain(|event| !event.is_omission());
            picture::lines(&trace, times, say);
        }
        Ok(conclusion)
    }
}

/// The conclusion would repeat this event. A verdict among other events stays, to mark its moment.
fn drop_closing_verdict(trace: &mut Trace) {
    let verdict = trace.verdict();
    let mut closing = trace.events.iter().rev().take_while(|event| event.kind == Kind::Verdict);
    if let Some(from_end) = closing.position(|event| Some(event) == verdict) {
        trace.events.remove(trace.events.len() - 1 - from_end);
    }
}
