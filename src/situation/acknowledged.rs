//! Tests whether the latest acknowledged write could be lost. A risk is reported only if a trial read has
//! demonstrated it; the write is never reported as safe.

use super::job::{Claim, Verdict};
use super::lab::{Lab, Undecided};
use super::probe::{act, ask, askers, copies, running};
use crate::model::action::ActionKind;
use crate::model::history::OperationRecord;
use crate::model::ids::NodeId;
use crate::model::operation::{GET, Operation, Outcome, Text};
use crate::world::World;

#[derive(Debug, PartialEq)]
pub(super) struct Danger {
    pub key: Text,
    pub value: Text,
    pub miss: Miss,
}

/// The circumstances in which a read fails to see the latest acknowledged write.
#[derive(Debug, PartialEq)]
pub(super) enum Miss {
    /// A read sent to this node already misses the write.
    At(NodeId),
    /// A read sent to this node already lacks the appended text.
    AppendAt(NodeId),
    AfterCrashOf(NodeId),
}

/// The latest acknowledged write.
struct Write<'a> {
    key: &'a Text,
    value: &'a Text,
    kind: WriteKind<'a>,
}

enum WriteKind<'a> {
    /// The earlier values that this `put` has certainly replaced.
    Put(Vec<&'a Text>),
    Append,
}

impl<'a> Write<'a> {
    /// Finds the latest acknowledged write. `None` if there is none, or if other kinds of write have changed
    /// its key.
    fn latest(world: &'a World) -> Option<Self> {
        let writes = world.history().records().iter().filter(|it| !it.operation.is_read());
        let returned = |record: &OperationRecord| {
            record
                .completion
                .as_ref()
                .filter(|it| it.outcome == Outcome::Done)
                .map(|it| it.return_step)
        };
        let latest = writes.clone().rfind(|record| returned(record).is_some())?;
        let mut same_key = writes.filter(|it| it.operation.key() == latest.operation.key());
        if let Operation::Append { key, value } = &latest.operation {
            let only_grows = same_key.all(|it| matches!(it.operation, Operation::Append { .. }));
            let write = Write { key, value, kind: WriteKind::Append };
            return (only_grows && !value.is_empty()).then_some(write);
        }
        let Operation::Put { key, value } = &latest.operation else { return None };
        let (mut overwritten, mut allowed) = (Vec::new(), Vec::new());
        for record in same_key {
            let Operation::Put { value, .. } = &record.operation else { return None };
            match returned(record).is_some_and(|step| step < latest.call_step) {
                true => overwritten.push(value),
                false => allowed.push(value),
            }
        }
        overwritten.retain(|value| !allowed.contains(value));
        Some(Write { key, value, kind: WriteKind::Put(overwritten) })
    }

    fn is_missing_from(&self, found: &Text) -> bool {
        match &self.kind {
            WriteKind::Put(overwritten) => overwritten.contains(&found),
            WriteKind::Append => !found.contains(&**self.value),
        }
    }

    /// The first running node at which a read misses this write.
    async fn missed_at(&self, lab: &Lab, world: &World) -> Result<Option<NodeId>, Undecided> {
        let Some(client) = askers(world).next() else { return Ok(None) };
        let read = Operation::Get { key: self.key.clone() };
        for node in running(world) {
            // A read may repair other replicas, so each gets its own copy of the world.
            match ask(lab, &mut world.clone(), (client, Some(node)), &read).await? {
                Some(Outcome::Absent) => return Ok(Some(node)),
                Some(Outcome::Found(old)) if self.is_missing_from(&old) => return Ok(Some(node)),
                _ => {}
            }
        }
        Ok(None)
    }
}

pub(super) async fn danger(
    lab: &Lab,
    world: &World,
    verdicts: &[Verdict],
) -> Result<Option<Danger>, Undecided> {
    let is_tried =
        world.descriptor().operations.contains(&GET) && world.config().workload.is_none();
    let Some(write) = Write::latest(world).filter(|_| is_tried) else { return Ok(None) };
    let danger = |miss| Danger { key: write.key.clone(), value: write.value.clone(), miss };
    let is_append = matches!(write.kind, WriteKind::Append);
    // Unanswered reads are the costliest experiments, so they are not repeated.
    let read = Operation::Get { key: write.key.clone() };
    let is_read = |it: &&Verdict| matches!(&it.claim, Claim::Request(_, asked) if *asked == read);
    if verdicts.iter().find(is_read).is_none_or(|verdict| verdict.works)
        && let Some(node) = write.missed_at(lab, world).await?
    {
        return Ok(Some(danger(if is_append { Miss::AppendAt(node) } else { Miss::At(node) })));
    }
    // The crash test below compares whole values, but an append is only part of a value.
    if is_append {
        return Ok(None);
    }
    let holders = copies(world, write.key)
        .filter(|(_, value)| value.as_ref().is_some_and(|it| *it == **write.value));
    let [(holder, _)] = Vec::from_iter(holders)[..] else { return Ok(None) };
    let mut crashed = world.clone();
    act(&mut crashed, ActionKind::Crash(holder))?;
    lab.run_round(&mut crashed).await?;
    Ok(write.missed_at(lab, &crashed).await?.map(|_| danger(Miss::AfterCrashOf(holder))))
}
