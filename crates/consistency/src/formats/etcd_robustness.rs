//! Parses the JSON reports of etcd's robustness tests. Each client writes one file, and a history is
//! their concatenation.
//!
//! etcd's transactions compare revisions, which are translated to values by means of other reads and
//! writes. If a revision's value or a transaction's branch is unknown, the operation is weakened, so
//! that no more is checked than etcd guarantees. Revoking a lease becomes a possible deletion of each
//! of its keys.

use std::collections::BTreeMap;

use stdx::{compact_sort, phrase};

use super::coverage::Coverage;
use super::edn_json::{Notation, Reader, Value};
use super::error::FileError;
use super::recorded::{Format, Recorded};
use super::subjects::Subject;
use super::timestamps::{check_sessions, sort};
use crate::history::{Answer, Command, Object, Record, Step, Text, Value as Nullable};

/// A range query counts as a read of nil for each key that it did not return, unless the history has
/// more keys than this.
const KEYS_MAX: usize = 1_000;

const FIELDS: [&str; 5] = ["ClientId", "Input", "Call", "Output", "Return"];

/// One read, comparison or write within an etcd request.
enum Part {
    /// A range read: its start key, its end key (empty for a single key), the pairs returned, and
    /// whether the result is complete.
    Range(Text, Text, Vec<(Text, Nullable)>, bool),
    /// A comparison that found the key at this revision.
    Revision(Text, u64),
    Write(Text, Nullable),
}

/// An etcd request, with its times and the reads and writes that it made.
struct Operation {
    line: u32,
    client: u32,
    call: u64,
    /// The time of the response; `None` if the request ended in an error and may or may not have taken
    /// effect.
    returned: Option<u64>,
    parts: Vec<Part>,
}

/// The requests parsed so far, with the keys, revisions and leases that they reveal.
#[derive(Default)]
struct Operations {
    all: Vec<Operation>,
    /// The value of a key at a revision.
    values: BTreeMap<(Text, u64), Nullable>,
    /// For each lease id, the keys that were written with that lease.
    leased: BTreeMap<u64, Vec<Text>>,
    /// The requests that revoke a lease, as (line, client, call time, lease id).
    revoked: Vec<(u32, u32, u64, u64)>,
    keys: Vec<Text>,
}

/// Reads the operations of a file.
pub(super) fn read(
    text: &str,
    subject: Option<Subject>,
    coverage: &mut Coverage,
) -> Result<Recorded, FileError> {
    let mut reader = Reader::new(text, 1, Notation::Json);
    let mut operations = Operations::default();
    while reader.peek()?.is_some() {
        let line = reader.line();
        let value = reader.read()?;
        coverage.admit(operations.all.len(), line)?;
        value.check_distinct(line)?;
        value.others(&FIELDS).for_each(|(name, _)| coverage.ignore_field(name));
        let kept = operations.all.len() + operations.revoked.len();
        operations.add(&Entry { line, map: &value })?;
        coverage.requests += u32::from(operations.all.len() + operations.revoked.len() == kept);
    }
    compact_sort::by(&mut operations.keys, Ord::cmp);
    operations.keys.dedup();
    let is_bank = subject.is_some_and(|subject| subject.object == Object::Bank);
    let several = operations.all.iter().find(|one| !is_single(&one.parts));
    let object = if is_bank || several.is_some() { Object::Bank } else { Object::Kv };
    if let Some(subject) = subject.filter(|subject| subject.object != object) {
        let expected = "bank as the model, or kv where each request has one key";
        return Err(FileError::instead(several.map_or(1, |one| one.line), expected, subject.name));
    }
    let mut found = Recorded::new(Format::Robustness, *Subject::of_object(object));
    operations.into_records(&mut found);
    sort(&mut found);
    check_sessions(&found)?;
    Ok(found)
}

/// True if a request can be expressed as one read, write or compare-and-set of a single key.
fn is_single(parts: &[Part]) -> bool {
    match parts {
        [Part::Range(_, end, ..)] => end.is_empty(),
        [Part::Revision(key, _), Part::Write(written, _)] => key == written,
        [] | [Part::Write(..)] => true,
        _ => false,
    }
}

/// A JSON object of the report, with its line number for errors.
#[derive(Clone, Copy)]
struct Entry<'a> {
    line: u32,
    map: &'a Value<'a>,
}

impl<'a> Entry<'a> {
    fn at(self, name: &str) -> Result<Entry<'a>, FileError> {
        match self.map.field(name) {
            Some(map) => Ok(Entry { line: self.line, map }),
            None => {
                let expected = phrase!("the field {0}", name);
                Err(FileError::expected(self.line, &expected, "an object without it"))
            }
        }
    }

    /// Reads a non-negative integer field. An absent field is 0, because Go's encoder omits zeros.
    fn number(self, name: &str) -> Result<u64, FileError> {
        match self.map.field(name) {
            None | Some(Value::Nil) => Ok(0),
            Some(Value::Integer(number)) if *number >= 0 => Ok(number.unsigned_abs()),
            Some(other) => {
                let expected = phrase!("a whole number from 0 on as {0}", name);
                Err(FileError::expected(self.line, &expected, other.kind()))
            }
        }
    }

    /// Reads a string field; empty if it is null or absent.
    fn text(self, name: &str) -> Result<Text, FileError> {
        match self.map.field(name) {
            None | Some(Value::Nil) => Ok(Text::default()),
            Some(Value::Text(text)) => Ok(Text::from(&**text)),
            Some(other) => {
                Err(FileError::expected(self.line, &phrase!("a text as {0}", name), other.kind()))
            }
        }
    }

    /// The elements of a list field; none if the field is null or absent.
    fn list(self, name: &str) -> Result<impl Iterator<Item = Entry<'a>>, FileError> {
        let items = match self.map.field(name) {
            None | Some(Value::Nil) => &[],
            Some(Value::List(items)) => &items[..],
            Some(other) => {
                return Err(FileError::expected(
                    self.line,
                    &phrase!("a list as {0}", name),
                    other.kind(),
                ));
            }
        };
        Ok(items.iter().map(move |map| Entry { line: self.line, map }))
    }

    /// Reads a boolean field; false if it is null or absent.
    fn flag(self, name: &str) -> Result<bool, FileError> {
        match self.map.field(name) {
            None | Some(Value::Nil) => Ok(false),
            Some(Value::Boolean(flag)) => Ok(*flag),
            Some(other) => Err(FileError::expected(
                self.line,
                &phrase!("true or false as {0}", name),
                other.kind(),
            )),
        }
    }

    /// Reads an etcd value, or its hash if the report has only that. An empty value becomes two quote
    /// marks, to distinguish it from nil.
    fn value(self) -> Result<Nullable, FileError> {
        let (text, hash) = (self.text("Value")?, self.number("Hash")?);
        Ok(Some(match (&*text, hash) {
            ("", 0) => Text::from("\"\""),
            ("", hash) => Text::from(["#", &hash.to_string()].concat()),
            _ => text,
        }))
    }
}

impl Operations {
    fn add(&mut self, entry: &Entry<'_>) -> Result<(), FileError> {
        let (line, input, output) = (entry.line, entry.at("Input")?, entry.at("Output")?);
        let Ok(client) = u32::try_from(entry.number("ClientId")?) else {
            return Err(FileError::expected(line, "a ClientId below 2^32", "a larger one"));
        };
        entry.at("Call")?;
        let (call, returned) = (entry.number("Call")?, entry.number("Return")?);
        if returned < call {
            return Err(FileError::expected(
                line,
                "a Return that is not before Call",
                "one that is",
            ));
        }
        let is_known = output.text("Error")?.is_empty();
        let mut parts = Vec::new();
        match &*input.text("Type")? {
            "range" => {
                let request = input.at("Range")?;
                // Skip failed reads and reads of a past revision, which say nothing about the current state.
                if !is_known || request.number("Revision")? != 0 {
                    return Ok(());
                }
                parts.push(self.range(request, output.at("Range")?)?);
            }
            "txn" => {
                let (request, revision) = (input.at("Txn")?, output.number("Revision")?);
                if is_known {
                    let response = output.at("Txn")?;
                    let is_failed = response.flag("Failure")?;
                    let branch = match is_failed {
                        true => "OperationsOnFailure",
                        false => "OperationsOnSuccess",
                    };
                    for condition in request.list("Conditions")?.filter(|_| !is_failed) {
                        parts.extend(self.condition(condition)?);
                    }
                    let mut results = response.list("Results")?;
                    for step in request.list(branch)? {
                        let result = results.next();
                        parts.extend(self.step(step, result, Some(revision))?);
                    }
                } else {
                    // The outcome is unknown, so the writes of either branch may have happened.
                    let conditions = request.list("Conditions")?.collect::<Vec<_>>();
                    for branch in ["OperationsOnSuccess", "OperationsOnFailure"] {
                        for step in request.list(branch)? {
                            parts.extend(self.step(step, None, None)?);
                        }
                    }
                    if let ([condition], [Part::Write(..)]) = (&conditions[..], &parts[..]) {
                        parts.splice(0..0, self.condition(*condition)?);
                    }
                }
            }
            "leaseRevoke" => {
                let lease = input.at("LeaseRevoke")?.number("LeaseID")?;
                self.revoked.push((line, client, call, lease));
            }
            "leaseGrant" | "defragment" | "compact" => {}
            other => {
                let kinds = "a request of the type range, txn, leaseGrant, leaseRevoke, defragment \
                             or compact";
                return Err(FileError::instead(line, kinds, other));
            }
        }
        let returned = Some(returned).filter(|_| is_known);
        if !parts.is_empty() {
            self.all.push(Operation { line, client, call, returned, parts });
        }
        Ok(())
    }

    /// Parses a range read, and records the value of each key and revision that it returned.
    fn range(&mut self, request: Entry<'_>, response: Entry<'_>) -> Result<Part, FileError> {
        let mut found = Vec::new();
        for pair in response.list("KVs")? {
            let (key, value) = (pair.text("Key")?, pair.at("Value")?.value()?);
            self.values.insert((key.clone(), pair.number("ModRevision")?), value.clone());
            self.keys.push(key.clone());
            found.push((key, value));
        }
        let is_whole = response.number("Count")? <= found.len() as u64;
        let (start, end) = (request.text("Start")?, request.text("End")?);
        if end.is_empty() {
            self.keys.push(start.clone());
        }
        Ok(Part::Range(start, end, found, is_whole))
    }

    /// Parses a transaction's comparison of a key's revision; `None` for a comparison of versions,
    /// which identifies no value.
    fn condition(&mut self, condition: Entry<'_>) -> Result<Option<Part>, FileError> {
        let (key, revision) = (condition.text("Key")?, condition.number("ExpectedRevision")?);
        self.keys.push(key.clone());
        let is_of_revision = revision != 0 || condition.number("ExpectedVersion")? == 0;
        Ok(is_of_revision.then_some(Part::Revision(key, revision)))
    }

    fn step(
        &mut self,
        step: Entry<'_>,
        result: Option<Entry<'_>>,
        revision: Option<u64>,
    ) -> Result<Option<Part>, FileError> {
        Ok(match &*step.text("Type")? {
            "range-operation" => match result {
                Some(result) => Some(self.range(step.at("Range")?, result)?),
                None => None,
            },
            "put-operation" => {
                let put = step.at("Put")?;
                let (key, value) = (put.text("Key")?, put.at("Value")?.value()?);
                self.keys.push(key.clone());
                if let Some(revision) = revision {
                    self.values.insert((key.clone(), revision), value.clone());
                }
                let lease = put.number("LeaseID")?;
                if lease != 0 {
                    self.leased.entry(lease).or_default().push(key.clone());
                }
                Some(Part::Write(key, value))
            }
            "delete-operation" => {
                let key = step.at("Delete")?.text("Key")?;
                self.keys.push(key.clone());
                Some(Part::Write(key, None))
            }
            other => {
                let kinds =
                    "range-operation, put-operation or delete-operation as the type of a step";
                return Err(FileError::instead(step.line, kinds, other));
            }
        })
    }

    /// Converts the requests into history records: single-key operations for a key-value store, and
    /// otherwise transactions.
    fn into_records(mut self, found: &mut Recorded) {
        let mut sessions: BTreeMap<u32, u32> = BTreeMap::new();
        for Operation { line, client, call, returned, parts } in std::mem::take(&mut self.all) {
            let session = sessions.entry(client).or_default();
            let mut steps: Vec<Step> = Vec::new();
            for part in parts {
                self.steps(part, returned.is_some(), &mut steps);
            }
            let (key, command, answer) = match found.object {
                Object::Kv => single_key_operation(steps, returned.is_some()),
                _ if returned.is_some() => {
                    (Text::default(), Command::Transaction(steps), Answer::Done)
                }
                _ => {
                    steps.retain(|step| matches!(step, Step::Write(..)));
                    (Text::default(), Command::Transaction(steps), Answer::Unknown)
                }
            };
            found.lines.push(line);
            let session = *session;
            found.history.records.push(Record {
                client,
                session,
                key,
                command,
                answer,
                call,
                returned,
            });
            if returned.is_none() {
                sessions.insert(client, session + 1);
            }
        }
        // Revoking a lease becomes a delete with unknown outcome for each key, because the key may have
        // been rewritten without the lease.
        let mut session = u32::MAX;
        for (line, client, call, lease) in self.revoked {
            let mut keys = self.leased.get(&lease).cloned().unwrap_or_default();
            compact_sort::by(&mut keys, Ord::cmp);
            keys.dedup();
            for name in keys {
                let (key, command) = match found.object {
                    Object::Kv => (name, Command::Write(None)),
                    _ => (Text::default(), Command::Transaction(vec![Step::Write(name, None)])),
                };
                let (answer, returned) = (Answer::Unknown, None);
                found.lines.push(line);
                let record = Record { client, session, key, command, answer, call, returned };
                found.history.records.push(record);
                session -= 1;
            }
        }
    }

    fn steps(&self, part: Part, is_known: bool, steps: &mut Vec<Step>) {
        match part {
            Part::Write(key, value) => steps.push(Step::Write(key, value)),
            Part::Revision(key, 0) => steps.push(Step::Read(key, Some(None))),
            Part::Revision(key, revision) => {
                let value = self.values.get(&(key.clone(), revision)).cloned();
                if value.is_some() || is_known {
                    steps.push(Step::Read(key, value));
                }
            }
            Part::Range(start, end, pairs, _) if end.is_empty() => {
                let value = pairs.into_iter().next().and_then(|(_, value)| value);
                steps.push(Step::Read(start, Some(value)));
            }
            Part::Range(start, end, pairs, is_whole) => {
                let last = pairs.last().map(|(key, _)| key.clone());
                let is_within = |key: &Text| {
                    let has_result = is_whole || last.as_ref().is_some_and(|last| key < last);
                    *key >= start && (*key < end || &*end == "\0") && has_result
                };
                let all = &self.keys[..];
                let all = if all.len() > KEYS_MAX { &[] } else { all };
                let is_missing = |key: &&Text| pairs.iter().all(|(found, _)| found != *key);
                let missing = all.iter().filter(|key| is_within(key)).filter(is_missing);
                steps.extend(missing.map(|key| Step::Read(key.clone(), Some(None))));
                steps.extend(pairs.into_iter().map(|(key, value)| Step::Read(key, Some(value))));
            }
        }
    }
}

/// Converts steps on one key into the equivalent read, write or compare-and-set.
fn single_key_operation(steps: Vec<Step>, is_known: bool) -> (Text, Command, Answer) {
    let done = if is_known { Answer::Done } else { Answer::Unknown };
    let mut steps = steps.into_iter();
    match (steps.next(), steps.next()) {
        (Some(Step::Read(_, Some(expected))), Some(Step::Write(key, value))) => {
            (key, Command::Cas(expected, value), done)
        }
        (Some(Step::Read(key, found)), None) => {
            (key, Command::Read, found.map_or(Answer::Unknown, Answer::Found))
        }
        (_, Some(Step::Write(key, value))) | (Some(Step::Write(key, value)), _) => {
            (key, Command::Write(value), done)
        }
        _ => (Text::default(), Command::Read, Answer::Unknown),
    }
}
