//! Finds the functions named in `show(…)` that fail. The figure silently skips them, so the editor and
//! `render` report them from here.

use language::{Problem, Value};

use super::super::state::Message;
use super::label;
use super::sources::{Seen, Sources};
use crate::model::ids::NodeId;
use crate::protocol::Fault;
use stdx::meter::Meter;

/// The keywords of `show(…)` whose values do not name a function of a node's state alone.
const PLAIN: [&str; 7] = ["sentence", "arrange", "name", "during", "message", "request", "label"];
/// The keywords of `show(…)` whose functions are evaluated at a message's sender.
const AT_SENDER: [&str; 2] = ["main", "phase"];

/// The failures of `show(…)` functions at this step, each with its node. Functions that take a message are
/// tried on the one that has just arrived, and label functions on the `sent` messages, which may never
/// arrive.
pub fn all(
    seen: &Seen<'_>,
    sent: &mut dyn Iterator<Item = (NodeId, &Message)>,
) -> Vec<(NodeId, Fault)> {
    let Some(code) = super::super::code_of(seen.disk(NodeId(0))) else { return Vec::new() };
    let seen_before = seen.before();
    let now = Sources::new(seen, &code.program);
    let before = seen_before.as_ref().map(|seen| Sources::new(seen, &code.program));
    let calls =
        || code.program.show_calls().filter(|call| call.iter().all(|it| *it.0 != *"message"));
    // The fields and messages of a Byzantine node mean nothing, and are not drawn.
    let is_honest = |id: NodeId| !seen.disk(id).is_liar;
    let mut problems = Vec::new();
    for id in seen.ids().filter(|id| is_honest(*id)) {
        let received = seen.received(id).filter(|(from, _)| is_honest(*from));
        let of_word = |(word, name): &(std::sync::Arc<str>, Value)| {
            let Value::Text(name) = name else { return None };
            let _meter = Meter::start(super::WORK_MAX);
            if PLAIN.contains(&&**word) {
                None
            } else if code.program.takes_message(name) {
                let (from, message) = received?;
                let at = if AT_SENDER.contains(&&**word) { from } else { id };
                Some((at, before.as_ref()?.evaluate(name, at, Some((from, &message.held)))?.err()?))
            } else {
                Some((id, now.evaluate(name, id, None)?.err()?))
            }
        };
        problems.extend(calls().flatten().filter_map(of_word));
    }
    for (from, message) in sent.filter(|(from, _)| is_honest(*from)) {
        let of_label = |word| Some((from, label::evaluate(message, word)?.err()?));
        problems.extend(["label", "colour"].into_iter().filter_map(of_label));
    }
    let fault =
        |it: Box<Problem>| Fault { line: it.spot.line, column: it.spot.column, message: it.text };
    problems.into_iter().map(|(id, problem)| (id, fault(problem))).collect()
}
