//! `show`: a run as the text of a scenario.

use clap::Args;
use serde_json::json;

use crate::options::RunOptions;
use crate::{Diagnostic, Ending, output, report, say};
use consensus_playground::scenario::text;

const AFTER_HELP: &str = "\
Examples:
  consensus-playground show '#v1.…'
  consensus-playground show raft/figure-8 > my-run.txt";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct ShowArguments {
    #[command(flatten)]
    run: RunOptions,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

pub fn execute(arguments: &ShowArguments) -> Result<Ending, Diagnostic> {
    let run = arguments.run.read()?;
    let printed = text::print(&run.scenario);
    if arguments.json {
        let recorded = run.recorded.map(|recorded| {
            json!({
                "actions": recorded.actions,
                "fingerprint": format!("{:016x}", recorded.fingerprint),
            })
        });
        report::json(json!({ "scenario": printed, "recorded": recorded }), None);
    } else {
        printed.trim_end().split('\n').for_each(|line| say!("{line}"));
    }
    Ok(Ending::Done)
}
