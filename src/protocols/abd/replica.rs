//! The replica role, which every node has: it reports its version of a register, and keeps the version with
//! the higher tag (ABD; LS). It keeps no state about coordinators, so a duplicated message does no harm.

use super::message::Message;
use super::state::{Disk, Known, Node, Round, Tag, Version};
use super::{Abd, rules};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::{Context, SESSION_BEFORE_THE_RUN};

type Ctx<'a> = Context<'a, Abd>;

/// True if a tag is higher than another; a key that was never written has none, which is lowest.
pub fn is_higher(context: &mut Ctx<'_>, tag: Tag, than: Option<Tag>) -> bool {
    let Some(than) = than else { return true };
    if tag.counter != than.counter {
        return tag.counter > than.counter;
    }
    // Two writers that saw the same highest tag chose the same counter, so the writer's id breaks the tie.
    tag.writer > than.writer && context.enforces(rules::TIE_BROKEN_BY_WRITER_ID)
}

/// Replies to a coordinator's query with this node's version of the register.
pub fn on_query(
    context: &mut Ctx<'_>,
    node: &Node,
    from: NodeId,
    round: Round,
    key: &Text,
    session: Option<u32>,
) {
    let version = node.disk.registers.get(key).cloned();
    let known = session.and_then(|session| node.disk.puts.get(&session).copied());
    context.send(from, Message::QueryReply { round, version, known });
}

/// Handles a `Store` message. It is acknowledged even if the replica keeps a higher tag: the version then
/// counts as overwritten, not as missing.
pub fn on_store(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    round: Round,
    key: &Text,
    version: &Version,
) {
    keep(context, &mut node.disk, key, version);
    context.send(from, Message::StoreReply { round });
}

/// Keeps a version if its tag is higher, and in any case remembers which put has that tag.
pub fn keep(context: &mut Ctx<'_>, disk: &mut Disk, key: &Text, version: &Version) {
    let own = disk.registers.get(key).map(|own| own.tag);
    let is_new = own != Some(version.tag);
    if is_new
        && (is_higher(context, version.tag, own) || !context.enforces(rules::KEEP_THE_HIGHER_TAG))
    {
        disk.registers.insert(key.clone(), version.clone());
    }
    let put = version.put;
    if put.session == SESSION_BEFORE_THE_RUN {
        return; // Nobody repeats it.
    }
    let known = Known { sequence: put.sequence, tag: version.tag };
    let earlier = disk.puts.get(&put.session).copied();
    disk.puts.insert(put.session, later(earlier, known));
}

/// Of two records of a session's last put, returns the one of the later put, or the one with the higher tag
/// if both are of the same put.
pub fn later(earlier: Option<Known>, known: Known) -> Known {
    match earlier {
        Some(earlier) if (earlier.sequence, earlier.tag) >= (known.sequence, known.tag) => earlier,
        _ => known,
    }
}
