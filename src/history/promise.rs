//! True if clients get what a protocol promises them: the sweep and the tests judge by this alone. The
//! promise itself is [`crate::protocol::Protocol::promises`], and the page's sentence begins with its name.

use crate::history::judge_run;
use crate::model::operation::{Operation, Outcome};
use crate::world::World;
use consistency::{Model, Verdict};

/// Judges what clients saw of a run by what its protocol promises, and says by which model.
///
/// # Errors
/// Why such a history cannot be judged.
pub fn judge_promise(world: &World) -> Result<(Model, Verdict), &'static str> {
    let text = world.config().definition.as_ref().filter(|it| it.machine().is_none());
    if text.is_some_and(|it| it.promised().is_none()) {
        return Err("the protocol guarantees its clients no consistency model");
    }
    let promised = world.promises();
    match judge_run(world, promised)? {
        // Without any transaction, the model of transactions is that of single operations.
        Verdict::NotApplicable(_) if promised == Model::StrictSerializable => {
            Ok((Model::Linearizable, judge_run(world, Model::Linearizable)?))
        }
        verdict => Ok((promised, verdict)),
    }
}

/// True if a run's history can tell a replicated object from one that is not: it has two operations, and one
/// has a result that depends on others.
pub(crate) fn is_telling(world: &World) -> bool {
    use Operation::{Append, Delete, Enqueue, Put};
    let records = world.history().records();
    let mut results = records
        .iter()
        .filter_map(|record| Some((&record.operation, &record.completion.as_ref()?.outcome)));
    let is_blind = |result| {
        matches!(
            result,
            (_, &Outcome::Aborted)
                | (&(Put { .. } | Append { .. } | Delete { .. } | Enqueue { .. }), _)
        )
    };
    records.len() > 1 && results.any(|result| !is_blind(result))
}
