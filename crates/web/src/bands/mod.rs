//! The data of the figure "Strong, weak, eventual". One *script* of client requests and a partition runs on
//! three protocols. Each replica is drawn as a *band* that shows its value over time.
//!
//! [`Run`] depends neither on these protocols nor on the script, and also serves [`super::compare`].

mod headline;
mod panel;
mod readings;
mod recorder;
mod run;
#[cfg(test)]
mod tests;

use serde::Serialize;

use super::session::SessionError;
pub(super) use consensus_playground::scenario::comparison::Reach;
use consensus_playground::scenario::link::script::{self, Call, Partition, Script, ScriptError};
use headline::{Claim, headline};
use panel::Panel;
pub(super) use panel::{Held, Sent};
pub(super) use recorder::{Value, index_in};
pub(super) use run::{Run, WORK_MAX};

impl From<ScriptError> for SessionError {
    fn from(ScriptError { code, message }: ScriptError) -> Self {
        SessionError { kind: "link", code: format!("script-{code}"), ..SessionError::text(message) }
    }
}

/// The id and the scenario header of each of the three runs. Messages take the same time in all of them, and
/// no client retries at another replica.
const RUNS: [(&str, &str); 3] = [
    ("strong", include_str!("strong.txt")),
    ("weak", include_str!("weak.txt")),
    ("eventual", include_str!("eventual.txt")),
];

/// All data for drawing the figure "Strong, weak, eventual".
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Bands {
    /// The script of requests and the partition, encoded as in the page's URL.
    script: String,
    /// True if the script is the default one, which the figure opens with.
    is_first: bool,
    end_ms: u64,
    call_ms_max: u64,
    partition_ms_min: u64,
    replicas: Vec<&'static str>,
    /// Each client's name, and the index of the replica that it sends its requests to.
    clients: Vec<(&'static str, usize)>,
    /// The names of the register's values. The first is the initial value, written before the figure begins.
    values: Vec<String>,
    partition: Option<Partition>,
    calls: Vec<Call>,
    panels: [Panel; 3],
    headline: Vec<Claim>,
}

/// Computes the figure for the script `text` after applying `edit` (see [`Script::edited`]). An empty `text`
/// stands for the default script.
pub fn bands(text: &str, edit: &str) -> Result<Bands, SessionError> {
    let script = Script::parse(if text.is_empty() { script::FIRST } else { text })?.edited(edit)?;
    let panel = |(id, header)| Panel::of(id, header, &script).map_err(SessionError::text);
    let panels = [panel(RUNS[0])?, panel(RUNS[1])?, panel(RUNS[2])?];
    let text = script.to_string();
    Ok(Bands {
        is_first: text == script::FIRST,
        script: text,
        end_ms: script::END_MS,
        call_ms_max: script::CALL_MS_MAX,
        partition_ms_min: script::PARTITION_MS_MIN,
        replicas: script::REPLICAS.to_vec(),
        clients: script::CLIENTS.to_vec(),
        values: script.values(),
        headline: headline(&script, &panels),
        partition: script.partition,
        calls: script.calls,
        panels,
    })
}
