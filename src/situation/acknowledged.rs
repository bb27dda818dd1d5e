//! Whether the latest acknowledged write is in danger. Only a danger that a read has shown is reported, and
//! never that the write is safe.

use super::job::{act, ask, askers, copies, running};
use super::lab::{Lab, Undecided};
use crate::model::action::ActionKind;
use crate::model::history::OperationRecord;
use crate::model::ids::NodeId;
use crate::model::operation::{GET, Operation, Outcome, Text};
use crate::world::World;

#[derive(Debug, PartialEq)]
pub(super) struct Danger {
    pub key: Text,
    pub value: Text,
    /// The node whose crash makes a read miss the write; `None` if a read misses it already.
    pub crash: Option<NodeId>,
}

/// The latest acknowledged `put`, with the values that it has overwritten for certain.
struct Write<'a> {
    key: &'a Text,
    value: &'a Text,
    overwritten: Vec<&'a Text>,
}

impl<'a> Write<'a> {
    /// `None` also if other kinds of write have changed the key.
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
        let Operation::Put { key, value } = &latest.operation else { return None };
        let (mut overwritten, mut allowed) = (Vec::new(), Vec::new());
        for record in writes.filter(|record| record.operation.key() == key) {
            let Operation::Put { value, .. } = &record.operation else { return None };
            match returned(record).is_some_and(|step| step < latest.call_step) {
                true => overwritten.push(value),
                false => allowed.push(value),
            }
        }
        overwritten.retain(|value| !allowed.contains(value));
        Some(Write { key, value, overwritten })
    }

    async fn is_missed(&self, lab: &Lab, mut world: World) -> Result<bool, Undecided> {
        let Some(client) = askers(&world).next() else { return Ok(false) };
        let asker = (client, running(&world).first().copied());
        Ok(match ask(lab, &mut world, asker, &Operation::Get { key: self.key.clone() }).await? {
            Some(Outcome::Absent) => true,
            Some(Outcome::Found(value)) => self.overwritten.contains(&&value),
            _ => false,
        })
    }
}

pub(super) async fn danger(lab: &Lab, world: &World) -> Result<Option<Danger>, Undecided> {
    let is_tried = world.sheet().operations.contains(&GET) && world.config().workload.is_none();
    let Some(write) = Write::latest(world).filter(|_| is_tried) else { return Ok(None) };
    let danger = |crash| Danger { key: write.key.clone(), value: write.value.clone(), crash };
    if write.is_missed(lab, world.clone()).await? {
        return Ok(Some(danger(None)));
    }
    let holders =
        copies(world, write.key).filter(|(_, value)| value.as_deref() == Some(write.value));
    let [(holder, _)] = Vec::from_iter(holders)[..] else { return Ok(None) };
    let mut crashed = world.clone();
    act(&mut crashed, ActionKind::Crash(holder))?;
    lab.run_round(&mut crashed).await?;
    Ok(write.is_missed(lab, crashed).await?.then(|| danger(Some(holder))))
}
