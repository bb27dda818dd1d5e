//! `link`: the share link of a run.

use clap::Args;
use serde_json::json;

use crate::options::RunOptions;
use crate::{Diagnostic, Ending, output, report, say};
use consensus_playground::scenario::link;
use consensus_playground::timeline::{BranchId, Moment};

const AFTER_HELP: &str = "\
Examples:
  consensus-playground link raft/figure-8 --short
  consensus-playground link design.py --nodes 3";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct LinkArguments {
    #[command(flatten)]
    run: RunOptions,
    /// Name a frozen version of a built-in run instead of holding that run and its source code.
    #[arg(long)]
    short: bool,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

pub fn execute(arguments: &LinkArguments) -> Result<Ending, Diagnostic> {
    let run = arguments.run.read()?;
    let timeline = run.timeline()?;
    let end = Moment { branch: BranchId(0), index: timeline.length(BranchId(0)) };
    let name = &run.name;
    let link = timeline.link(run.playable(), end, u64::MAX);
    let link = link.map_err(|error| format!("{name}: {error}"))?;
    let link = match arguments.short {
        true => link::shorten(&link).map_err(|error| format!("{name}: {error}"))?,
        false => link,
    };
    match arguments.json {
        true => report::json(json!({ "link": link, "characters": link.len() }), None),
        false => say!("#{link}"),
    }
    Ok(Ending::Done)
}
