//! `list`: the built-in scenarios.

use clap::Args;
use serde_json::json;

use crate::{Diagnostic, Ending, input, output, report, suggest};
use consensus_playground::scenario::presets::{self, Preset};
use consensus_playground::scenario::text;

const AFTER_HELP: &str = "\
Examples:
  consensus-playground list
  consensus-playground list kafka";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct ListArguments {
    /// List only the scenarios of this protocol or example.
    protocol: Option<String>,
    /// Print one JSON object per scenario instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

pub fn execute(arguments: &ListArguments) -> Result<Ending, Diagnostic> {
    let mut listed = presets::all();
    listed.retain(Preset::is_listed);
    if let Some(name) = &arguments.protocol {
        let protocol = input::protocol(name)
            .ok_or_else(|| suggest::unknown("protocol", name, input::protocol_names()))?;
        listed.retain(|preset| {
            let header = preset.text.lines().find_map(|line| line.strip_prefix("protocol "));
            header.is_some_and(|words| words.split(' ').any(|word| word == name))
                || protocol.config.definition.is_some()
                    && text::parse(preset.text)
                        .is_ok_and(|it| it.config.definition == protocol.config.definition)
        });
        if listed.is_empty() {
            report::warning(&format!(
                "{name} has no listed scenario; `run {name}` runs it without one"
            ));
        }
    }
    let width = listed.iter().map(|preset| preset.id.len()).max().unwrap_or_default();
    for preset in listed {
        let scenario = text::parse(preset.text).map_err(|error| error.to_string())?;
        let title = scenario.name();
        match arguments.json {
            true => report::json(json!({ "name": preset.id, "title": title }), None),
            false => output::styled(
                output::NOTE,
                &format!("{:width$}", preset.id),
                &format!("  {title}"),
            ),
        }
    }
    Ok(Ending::Done)
}
