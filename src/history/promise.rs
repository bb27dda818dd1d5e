//! Checks whether clients get the consistency that a protocol guarantees. Sweeps and tests rely on this check
//! alone. The guarantee itself is [`crate::protocol::Protocol::promises`], and the page's verdict begins with
//! its name.

use crate::history::{judge_run, lack_of_evidence};
use crate::world::World;
use consistency::{Model, Verdict};

/// Judges what clients saw of a run by what its protocol promises, and says by which model.
///
/// # Errors
/// Why such a history cannot be judged.
pub fn judge_promise(world: &World) -> Result<(Model, Verdict), &'static str> {
    if world.config().user_code().is_some_and(|source| source.promised().is_none()) {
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

/// True if a run's history could have shown that a model is violated.
pub(crate) fn is_telling(world: &World) -> bool {
    // A search checks the history only when a client gets a response, so a transaction schedule alone is no
    // evidence in a search.
    !world.history().records().is_empty() && lack_of_evidence(world).is_none()
}
