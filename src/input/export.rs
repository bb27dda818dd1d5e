//! Finds the run in the files that the Share panel saves.

use serde::Deserialize;
use stdx::{Phrase, phrase, text_file};

use super::target::Target;

const VERSION: u32 = 1;

#[derive(Deserialize)]
struct Export {
    version: u32,
    link: Option<String>,
    scenario: Option<String>,
}

pub(super) fn in_json(text: &str) -> Result<Target, Phrase> {
    let export: Export = serde_json::from_str(&text_file::plain(text))
        .map_err(|error| phrase!("the exported run is damaged: {0}", error.to_string()))?;
    if export.version != VERSION {
        return Err(phrase!(
            "the exported run has version {0}, expected {1}",
            export.version,
            VERSION
        ));
    }
    // The link is preferred, since only it has the current step and the fingerprints. The export of a very
    // long run has no link.
    let target = export.link.map(Target::Packed).or(export.scenario.map(Target::Text));
    target
        .ok_or_else(|| phrase!("the exported run has neither `{0}` nor `{1}`", "link", "scenario"))
}

/// Extracts the run's URL from an exported HTML replay. All other text in that file is escaped, so its first
/// link is the right one.
pub(super) fn in_replay(html: &str) -> Result<&str, Phrase> {
    let address = html.split_once("<a href=\"").and_then(|(_, rest)| rest.split('"').next());
    address.ok_or_else(|| {
        phrase!("this replay has pictures but no link; export the run as {0}", "JSON")
    })
}
