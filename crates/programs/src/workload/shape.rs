//! Validates replies against Maelstrom's schemas, in which `null` counts as an empty list, but not as an
//! empty map.

use serde_json::Value;

use super::{Datum, Workload};
use crate::message::{Body, shortened};
use crate::sentence::{Sentence, sentence};

/// The items of a list.
pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn is_list(value: &Value) -> bool {
    value.is_array() || value.is_null()
}

fn is_map_of(value: &Value, fits: impl Fn(&Value) -> bool) -> bool {
    value.as_object().is_some_and(|map| map.values().all(fits))
}

fn is_log(entries: &Value) -> bool {
    let is_entry = |entry: &Value| matches!(items(entry), [offset, _] if offset.is_i64());
    is_list(entries) && items(entries).iter().all(is_entry)
}

/// True if a transaction step in a reply matches the requested step, with the result filled in for a read.
fn is_step(workload: Workload, asked: &Value, told: &Value) -> bool {
    let [kind, key, value] = items(told) else { return false };
    let has_value = match asked[0] == "r" {
        true => workload != Workload::TxnListAppend || is_list(value),
        false => Datum::of(value) == Datum::of(&asked[2]),
    };
    *kind == asked[0] && Datum::of(key) == Datum::of(&asked[1]) && has_value
}

impl Workload {
    /// Describes what is malformed in a success reply, if anything. The caller fills in `node` and `client`.
    pub(crate) fn malformed(self, request: &Value, answer: &Body) -> Option<Sentence> {
        let kind = request["type"].as_str()?;
        let field = self.request(kind)?.answer?;
        if !answer.has(field) {
            let body = shortened(answer.text());
            return Some(sentence!(
                "no-field",
                "{node} answered `{kind}` without `{field}`: {body}",
                kind,
                field,
                body
            ));
        }
        let value = answer.field(field);
        let found = || shortened(&value.to_string());
        let (fits, example) = match (self, kind) {
            (Workload::Broadcast | Workload::GSet, _) => (is_list(value), "[1, 2]"),
            (Workload::GCounter | Workload::PnCounter, _) | (_, "send") => (value.is_i64(), "7"),
            (_, "poll") => (is_map_of(value, is_log), r#"{"k": [[0, 7], [1, 9]]}"#),
            (_, "list_committed_offsets") => (is_map_of(value, Value::is_i64), r#"{"k": 7}"#),
            (_, "txn") => {
                let (asked, told) = (items(&request["txn"]), items(value));
                let fits = asked.len() == told.len()
                    && asked.iter().zip(told).all(|(asked, told)| is_step(self, asked, told));
                return (!fits).then(|| {
                    sentence!(
                        "other-transaction",
                        "{node} answered the transaction {asked} of {client} with {found}; expected the \
                         same steps, with {read} or null in each read.",
                        asked = shortened(&request["txn"].to_string()),
                        found = found(),
                        read = if self == Workload::TxnListAppend { "a list" } else { "a value" }
                    )
                });
            }
            _ => return None,
        };
        (!fits).then(|| {
            sentence!(
                "wrong-shape",
                "{node} answered `{kind}` of {client} with the `{field}` {found}; expected the form \
                 {example}.",
                kind,
                field,
                example,
                found = found()
            )
        })
    }

    /// Describes an extra field in a reply, which Maelstrom rejects although no check reads it. The caller
    /// fills in `node`.
    pub(crate) fn surplus(self, kind: &str, answer: &Body) -> Option<Sentence> {
        let own = if kind == "topology" { None } else { self.request(kind)?.answer };
        let is_allowed = |name: &str| match name {
            "type" | "in_reply_to" => true,
            "msg_id" => answer.field(name).is_i64() || answer.field(name).is_u64(),
            _ => Some(name) == own,
        };
        let field = answer.names().find(|name| !is_allowed(name))?;
        Some(sentence!(
            "surplus",
            "{node} answered `{kind}` with a `{field}` that Maelstrom does not allow there: {body}",
            kind,
            field,
            body = shortened(answer.text())
        ))
    }
}
