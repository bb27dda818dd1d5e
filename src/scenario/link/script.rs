//! The script of the figure "Strong, weak, eventual": a partition, and the clients' reads and writes.
//!
//! Its text is the fragment of the figure's address, so what one version writes every later one must read:
//! `s1.cut-n3-100-500.A-write-140.B-read-300.end`. The last word shows that a link is whole.

mod plan;

use std::fmt;

use serde::Serialize;
use stdx::Phrase;

use super::strip::{fragment_of, fully_decoded, unwrapped};
pub use plan::{FIRST, ORIGIN_MS};

/// The length of the figure, in milliseconds.
pub const END_MS: u64 = 1000;
/// The latest time at which a request may be sent, which leaves time for one round trip.
pub const CALL_MS_MAX: u64 = 950;
/// The shortest partition, in milliseconds.
pub const PARTITION_MS_MIN: u64 = 20;
/// The maximum number of requests. More could not be told apart on a phone's screen.
pub const CALLS_MAX: usize = 8;
/// The maximum number of writes. Together with the initial value, they use all the colours for values.
pub const WRITES_MAX: usize = 4;
pub const REPLICAS: [&str; 3] = ["n1", "n2", "n3"];
/// The clients, each with the replica that it sends all its requests to.
pub const CLIENTS: [(&str, usize); 2] = [("A", 0), ("B", 2)];

const VERSION: &str = "s1";
const LAST_WORD: &str = "end";
const KINDS: [&str; 2] = ["read", "write"];
/// The most characters of a wrong part that an error quotes.
const QUOTED_MAX: usize = 40;

/// One replica is cut off from the other two for a while. Its client still reaches it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "BandsPartition"))]
#[serde(rename_all = "camelCase")]
pub struct Partition {
    pub replica: usize,
    pub from_ms: u64,
    pub to_ms: u64,
}

/// An operation that a client is to send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "BandsCall"))]
#[serde(rename_all = "camelCase")]
pub struct Call {
    pub client: usize,
    pub is_write: bool,
    pub at_ms: u64,
}

/// The figure's partition and requests. A request keeps its index in `calls` when it is moved in time, so
/// that edits can refer to it by index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    pub partition: Option<Partition>,
    pub calls: Vec<Call>,
}

#[derive(Debug)]
pub struct ScriptError {
    /// A stable word for translation, which only the page reads.
    pub code: &'static str,
    pub message: Phrase,
}

fn fault(code: &'static str, message: String) -> ScriptError {
    ScriptError { code, message: message.into() }
}

fn unreadable(part: &str) -> ScriptError {
    let quoted: String = part.chars().take(QUOTED_MAX).collect();
    let message = format!(
        "“{quoted}” is no part of a script; expected one partition like cut-n3-100-500 (n1 to n3, 0 to \
         {END_MS} ms, at least {PARTITION_MS_MIN} ms long) and operations like A-write-140 or B-read-300 \
         (0 to {CALL_MS_MAX} ms)"
    );
    fault("part", message)
}

impl Script {
    /// Reads a script, also in an address, wrapped over lines, or with other text behind it.
    pub fn parse(text: &str) -> Result<Script, ScriptError> {
        let text = unwrapped(fragment_of(&fully_decoded(text)));
        let text = text.split_inclusive(&format!(".{LAST_WORD}")).next().unwrap_or_default();
        let text = text.trim_matches(|c: char| !c.is_alphanumeric());
        let mut parts: Vec<&str> = text.split('.').collect();
        let version = parts.remove(0);
        if version != VERSION {
            let is_newer = version.strip_prefix('s').and_then(number).is_some_and(|it| it > 1);
            return Err(if is_newer {
                fault("newer", "this link was made by a newer version of the playground".into())
            } else {
                fault("other", format!("a link to this figure has “#{VERSION}.” before its script"))
            });
        }
        if parts.pop() != Some(LAST_WORD) {
            let message = format!("the link was cut off: a whole one ends in “.{LAST_WORD}”");
            return Err(fault("cut-off", message));
        }
        let mut script = Script::default();
        for part in parts {
            match (partition(part), call(part)) {
                (Some(found), _) if script.partition.is_none() => script.partition = Some(found),
                (_, Some(found)) => script.calls.push(found),
                _ => return Err(unreadable(part)),
            }
        }
        script.within_bounds()
    }

    pub fn within_bounds(self) -> Result<Script, ScriptError> {
        if self.calls.len() > CALLS_MAX || self.writes() > WRITES_MAX {
            let message =
                format!("a script has at most {CALLS_MAX} operations, {WRITES_MAX} of them writes");
            return Err(fault("full", message));
        }
        Ok(self)
    }

    pub fn writes(&self) -> usize {
        self.calls.iter().filter(|call| call.is_write).count()
    }
}

fn number(word: &str) -> Option<u64> {
    word.parse::<u16>().ok().map(u64::from)
}

fn partition(part: &str) -> Option<Partition> {
    let ["cut", name, from, to] = part.split('-').collect::<Vec<_>>()[..] else { return None };
    let replica = REPLICAS.iter().position(|replica| *replica == name)?;
    let (from_ms, to_ms) = (number(from)?, number(to)?);
    (from_ms + PARTITION_MS_MIN <= to_ms && to_ms <= END_MS).then_some(Partition {
        replica,
        from_ms,
        to_ms,
    })
}

fn call(part: &str) -> Option<Call> {
    let [name, kind, at] = part.split('-').collect::<Vec<_>>()[..] else { return None };
    Some(Call {
        client: CLIENTS.iter().position(|(client, _)| *client == name)?,
        is_write: KINDS.iter().position(|known| *known == kind)? == 1,
        at_ms: number(at).filter(|at_ms| *at_ms <= CALL_MS_MAX)?,
    })
}

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(VERSION)?;
        if let Some(Partition { replica, from_ms, to_ms }) = self.partition {
            write!(f, ".cut-{}-{from_ms}-{to_ms}", REPLICAS[replica])?;
        }
        for Call { client, is_write, at_ms } in &self.calls {
            write!(f, ".{}-{}-{at_ms}", CLIENTS[*client].0, KINDS[usize::from(*is_write)])?;
        }
        write!(f, ".{LAST_WORD}")
    }
}
