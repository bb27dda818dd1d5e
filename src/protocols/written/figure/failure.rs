//! The functions of `show(…)` that fail. The figure passes over them in silence, so the editor asks.

use language::Value;

use super::label;
use super::sources::{Seen, Sources};
use crate::model::ids::NodeId;
use crate::protocol::Fault;
use stdx::meter::Meter;

/// The words whose texts name no function of a node's state alone.
const PLAIN: [&str; 7] = ["sentence", "arrange", "name", "during", "message", "request", "label"];
/// The words whose functions are asked at a message's sender.
const AT_SENDER: [&str; 2] = ["main", "phase"];

/// The first failure at this step, and its node. Functions of a message get the one that has just arrived.
pub fn first(seen: &Seen<'_>) -> Option<(NodeId, Fault)> {
    let code = super::super::code_of(seen.disk(NodeId(0)))?;
    let seen_before = seen.before();
    let now = Sources::new(seen, &code.program);
    let before = seen_before.as_ref().map(|seen| Sources::new(seen, &code.program));
    let calls =
        || code.program.show_calls().filter(|call| call.iter().all(|it| *it.0 != *"message"));
    let failure_at = |id: NodeId| {
        let received = seen.received(id).filter(|(from, _)| !seen.disk(*from).is_liar);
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
        let of_label = |word| Some((id, label::evaluate(received?.1, word)?.err()?));
        calls()
            .flatten()
            .find_map(of_word)
            .or_else(|| ["label", "colour"].into_iter().find_map(of_label))
    };
    // The fields of a Byzantine node mean nothing, and are not drawn.
    let (id, problem) = seen.ids().filter(|id| !seen.disk(*id).is_liar).find_map(failure_at)?;
    Some((
        id,
        Fault { line: problem.spot.line, column: problem.spot.column, message: problem.text },
    ))
}
