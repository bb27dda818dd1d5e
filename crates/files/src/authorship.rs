//! Tells earlier outputs from the user's files of the same kind.
//!
//! Users write histories and recordings in the formats that the commands write, so the kind proves nothing.

use std::path::Path;

use crate::{Input, Kind};

const HISTORY_START: &str = "{\"history\":1";
/// The last field of the first line of a history.
const CHECKSUM: &str = ",\"checksum\":\"";
/// The longest first line that the commands write.
const HEADER_BYTES_MAX: u64 = 1 << 18;

/// Ignores line ends, because Git and editors change them.
fn checksum<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    let mut sum = flate2::Crc::new();
    lines.for_each(|line| sum.update(line.trim_end().as_bytes()));
    format!("{:08x}", sum.sum())
}

/// A history with a checksum of all its text in the first line; `None` for other content.
pub(crate) fn signed_history(content: &[u8]) -> Option<String> {
    let text = str::from_utf8(content).ok().filter(|text| text.starts_with(HISTORY_START))?;
    let (first, rest) = text.split_once('\n')?;
    let fields = first.strip_suffix('}')?;
    let sum = checksum([fields].into_iter().chain(rest.lines()));
    Some(format!("{fields}{CHECKSUM}{sum}\"}}\n{rest}"))
}

fn is_signed_history(text: &str) -> bool {
    let mut lines = text.lines();
    lines.next().and_then(|first| first.rsplit_once(CHECKSUM)).is_some_and(|(fields, stated)| {
        stated.strip_suffix("\"}") == Some(&checksum([fields].into_iter().chain(lines)))
    })
}

/// A recording is written as the run goes, so it has no checksum. Only `--record` writes all these fields.
fn is_own_recording(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    first.starts_with("{\"trace\":1,\"workload\":\"")
        && ["],\"seed\":", ",\"clients\":"].iter().all(|field| first.contains(field))
}

/// True if a command wrote this file of this kind.
pub(crate) fn is_earlier_output(file: &Path, kind: Kind) -> bool {
    let text = |limit| {
        let bytes = Input::open(file).and_then(|input| input.bytes(limit)).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    };
    match kind {
        Kind::History => {
            text(HEADER_BYTES_MAX).contains(CHECKSUM) && is_signed_history(&text(u64::MAX))
        }
        Kind::Recording => is_own_recording(&text(HEADER_BYTES_MAX)),
        // The classifier knows these by markup that only the playground writes.
        _ => true,
    }
}
