//! The messages that a Byzantine node can forge, as listed by `def lies(nodes):` in the protocol's source
//! code. Error reasons are interned strings: an error that owned its text would increase the code size of
//! every caller of the world.

use std::sync::Arc;

use language::Graph;

use super::state::{Message, Setup};
use super::{Python, code_of};
use crate::model::ids::NodeId;
use crate::protocol::Cluster;
use stdx::{Phrase, phrase};

/// The maximum number of possible forged messages that an error lists.
const NAMED_MAX: usize = 12;

/// All messages that the Byzantine node `liar` can forge, each with its textual form.
pub fn listed(
    cluster: &Cluster<'_, Python>,
    liar: NodeId,
) -> Result<Vec<(String, Message)>, Phrase> {
    let Some(code) = code_of(cluster.disk(liar)) else { return Ok(Vec::new()) };
    let setup = Arc::new(Setup::new(cluster.node_count(), cluster.settings));
    // Crashed nodes are included, with the state on their disks, because a signature outlives the crash of
    // its signer.
    let honest = |id: NodeId| match cluster.node(id) {
        Some(node) => (!node.is_liar).then(|| Arc::clone(&node.state)),
        None => {
            let disk = cluster.disk(id);
            (!disk.is_liar).then(|| Arc::new(setup.node(&code.program, id, disk)))
        }
    };
    let honest: Vec<Arc<Graph>> = cluster.ids().filter_map(honest).collect();
    let honest: Vec<&Graph> = honest.iter().map(|state| &**state).collect();

    let mut random = |least, _| least;
    let lies = code.program.lies(liar.0, &honest, setup.surroundings(&mut random));
    let lies = lies.map_err(|problem| phrase!("{0} failed: {1}.", liar, problem))?;
    let with_code = |(claim, held)| {
        (claim, Message { code: Arc::clone(&code), setup: Arc::clone(&setup), held })
    };
    Ok(lies.into_iter().map(with_code).collect())
}

/// The forged message whose textual form is `claim`, or an error that lists the possible ones.
pub fn forge(cluster: &Cluster<'_, Python>, liar: NodeId, claim: &str) -> Result<Message, Phrase> {
    let lies = listed(cluster, liar)?;
    let (kind, fields) = claim.split_at(claim.find('(').unwrap_or(0));
    let is_meant = |(known, message): &&(String, Message)| {
        known.strip_prefix(message.code.program.present_name(kind)) == Some(fields)
    };
    if let Some((_, message)) = lies.iter().find(is_meant) {
        return Ok(message.clone());
    }
    let mut named: Vec<&str> = lies.iter().take(NAMED_MAX).map(|(known, _)| &**known).collect();
    named.extend((lies.len() > NAMED_MAX).then_some("…"));
    let named = named.join(", ");
    Err(phrase!(
        "{0} cannot make that message; expected one of: {1}",
        liar,
        Phrase::choices(&named)
    ))
}
