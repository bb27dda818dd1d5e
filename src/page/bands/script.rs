//! The script that all three runs follow: a partition, and the clients' reads and writes.
//!
//! Its text is the fragment of the figure's address, so what one version writes every later one must read:
//! `s1.cut-n3-100-500.A-write-140.B-read-300.end`. The last word shows that a link is whole.

use std::fmt;

use serde::Serialize;

use crate::page::session::SessionError;

/// The length of the figure, in milliseconds.
pub const END_MS: u64 = 1000;
/// The latest call: one round trip still fits.
pub const CALL_MS_MAX: u64 = 950;
/// The shortest partition, in milliseconds.
pub const PARTITION_MS_MIN: u64 = 20;
/// More operations could not be told apart on a phone.
pub const CALLS_MAX: usize = 8;
/// With the old value, as many as there are colours for values.
pub const WRITES_MAX: usize = 4;
pub const REPLICAS: [&str; 3] = ["n1", "n2", "n3"];
/// The clients, each with the replica that it sends all its requests to.
pub const CLIENTS: [(&str, usize); 2] = [("A", 0), ("B", 2)];
/// The script of an address that has none.
pub const FIRST: &str = "s1.cut-n3-100-500.A-write-140.B-read-300.B-read-800.end";

const VERSION: &str = "s1";
const LAST_WORD: &str = "end";
const KINDS: [&str; 2] = ["read", "write"];
/// The most characters of a wrong part that an error quotes.
const QUOTED_MAX: usize = 40;

/// One replica is cut off from the other two for a while. Its client still reaches it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsPartition"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Partition {
    pub replica: usize,
    pub from_ms: u64,
    pub to_ms: u64,
}

/// An operation that a client is to send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "BandsCall"))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Call {
    pub client: usize,
    pub is_write: bool,
    pub at_ms: u64,
}

/// Calls keep their places in the list when they are moved, so that edits can name them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Script {
    pub partition: Option<Partition>,
    pub calls: Vec<Call>,
}

fn fault(code: &str, message: String) -> SessionError {
    SessionError { kind: "link", code: format!("script-{code}"), ..SessionError::text(message) }
}

fn unreadable(part: &str) -> SessionError {
    let quoted: String = part.chars().take(QUOTED_MAX).collect();
    let message = format!(
        "“{quoted}” is no part of a script; expected one partition like cut-n3-100-500 (n1 to n3, 0 to \
         {END_MS} ms, at least {PARTITION_MS_MIN} ms long) and operations like A-write-140 or B-read-300 \
         (0 to {CALL_MS_MAX} ms)"
    );
    fault("part", message)
}

impl Script {
    /// Reads a script, also with the `#` before it and the punctuation of a sentence behind it.
    pub fn parse(text: &str) -> Result<Script, SessionError> {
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

    /// The script after an edit. `set` with a partition or `no-cut` replaces the partition;
    /// `set 2 B-read-300` replaces a call, `remove 2` removes it; `add B-read-300` adds one, and
    /// `add B-read` adds it where there is most room.
    pub fn edited(mut self, edit: &str) -> Result<Script, SessionError> {
        let wrong = || unreadable(edit);
        let count = self.calls.len();
        let index =
            |word| number(word).map(|it| it as usize).filter(|it| *it < count).ok_or_else(wrong);
        match edit.split(' ').collect::<Vec<_>>()[..] {
            [""] => {}
            ["set", "no-cut"] => self.partition = None,
            ["set", part] => self.partition = Some(partition(part).ok_or_else(wrong)?),
            ["set", which, part] => self.calls[index(which)?] = call(part).ok_or_else(wrong)?,
            ["remove", which] => {
                self.calls.remove(index(which)?);
            }
            ["add", part] => {
                let untimed = || call(&format!("{part}-0")).map(|call| self.with_most_room(call));
                self.calls.push(call(part).or_else(untimed).ok_or_else(wrong)?);
            }
            _ => return Err(wrong()),
        }
        self.within_bounds()
    }

    /// The call in the middle of the longest time in which its client has none.
    fn with_most_room(&self, call: Call) -> Call {
        let own = self.calls.iter().filter(|other| other.client == call.client);
        let room = |at_ms: &u64| {
            let taken = own.clone().map(|other| other.at_ms).chain([0, CALL_MS_MAX]);
            taken.map(|other| other.abs_diff(*at_ms)).min()
        };
        Call { at_ms: (0..CALL_MS_MAX).step_by(10).max_by_key(room).unwrap_or(0), ..call }
    }

    fn within_bounds(self) -> Result<Script, SessionError> {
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

    /// The indices of the calls, earliest first.
    pub fn in_order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.calls.len()).collect();
        stdx::compact_sort::by_number(&mut order, |index| self.calls[*index].at_ms);
        order
    }

    /// The names of the values: the one from before the figure, then those of the writes, earliest first.
    pub fn values(&self) -> Vec<String> {
        let writes = self.writes();
        let name = |number| match number {
            0 => "old".to_owned(),
            _ if writes == 1 => "new".to_owned(),
            _ => format!("v{number}"),
        };
        (0..=writes).map(name).collect()
    }

    /// The value that a call writes, as an index into [`Script::values`].
    pub fn written_by(&self, index: usize) -> Option<usize> {
        let mut writes = self.in_order().into_iter().filter(|other| self.calls[*other].is_write);
        Some(writes.position(|other| other == index)? + 1)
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
