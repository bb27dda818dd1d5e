//! Changes of membership: by one server at a time (dissertation §4.1, §4.2) or by joint consensus
//! (paper §6; dissertation §4.3). An operator says what is wanted; the leader brings new servers up
//! to date without counting them, and then appends the new configuration, which is used from that
//! moment on. The dissertation's ten rounds of catching up and its giving up are simplified: a
//! server is up to date when it has all that is committed.

use std::sync::Arc;

use super::configuration::Configuration;
use super::election::become_follower;
use super::log::Command;
use super::replication::{advance_commit, append, send_to, send_to_all};
use super::state::{Leader, Node, Role};
use super::{Raft, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::{CommandKind, Context};
use stdx::{Phrase, phrase};

type Ctx<'a> = Context<'a, Raft>;

/// The commands of an operator; the numbers are places in this list.
pub const COMMANDS: &[CommandKind] = &[
    CommandKind { name: "transfer-leadership", text: "Hands leadership over to another node." },
    CommandKind {
        name: "add-server",
        text: "Makes a node a voting member, once it has caught up; with joint consensus only when \
               `change` is given.",
    },
    CommandKind {
        name: "remove-server",
        text: "Takes a node out of the configuration; with joint consensus only when `change` is \
               given.",
    },
    CommandKind {
        name: "add-learner",
        text: "Makes a node a non-voting member, which gets entries but counts in no majority; \
               with joint consensus only when `change` is given.",
    },
    CommandKind {
        name: "promote",
        text: "Makes a learner a voting member, once it has caught up; with joint consensus only \
               when `change` is given.",
    },
    CommandKind {
        name: "change",
        text: "Joint consensus: moves to the configuration that the other commands have put \
               together. Which node is named does not matter.",
    },
];

const ADD_SERVER: u8 = 1;
const REMOVE_SERVER: u8 = 2;
const ADD_LEARNER: u8 = 3;
const PROMOTE: u8 = 4;
const CHANGE: u8 = 5;

/// A change that an operator wants and that has not begun.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The configuration that is wanted.
    pub target: Configuration,
    /// True if it is to begin, or is still being put together.
    pub is_wanted: bool,
}

/// The configuration by which a node counts: the latest in its log, committed or not (§6).
pub fn in_force(context: &mut Ctx<'_>, node: &Node) -> Arc<Configuration> {
    let (place, latest) = node.configuration_up_to(u64::MAX);
    let is_settled = place <= node.commit;
    if is_settled || context.enforces(rules::LATEST_CONFIGURATION_COUNTS) {
        return Arc::clone(latest);
    }
    Arc::clone(node.configuration_up_to(node.commit).1)
}

/// True if the node votes in its latest configuration.
pub fn votes(context: &mut Ctx<'_>, node: &Node) -> bool {
    node.configuration_up_to(u64::MAX).1.electorate().contains(context.me)
        || !context.enforces(rules::ONLY_MEMBERS_COUNT)
}

/// True if the node may campaign when its timer runs out: it votes in its latest configuration, or did until
/// that one and cannot know whether it is committed; it may be needed until then (dissertation §4.2.2).
pub fn may_campaign(context: &mut Ctx<'_>, node: &Node) -> bool {
    let place = node.configuration_up_to(u64::MAX).0;
    let voted_before = || node.configuration_up_to(place - 1).1.electorate().contains(context.me);
    (place > node.commit && voted_before()) || votes(context, node)
}

/// True if the node is a majority by itself.
pub fn is_alone(node: &Node) -> bool {
    let me = NodeSet::of(node.id);
    node.configuration_up_to(u64::MAX).1.parts().any(|part| part == me)
}

/// The nodes that a candidate asks.
pub fn asked(context: &mut Ctx<'_>, node: &Node) -> NodeSet {
    let everyone = NodeSet::all(context.node_count);
    let voters = in_force(context, node).electorate();
    let is_everyone = everyone.without(voters).without(NodeSet::of(context.me)).is_empty();
    let asked =
        if is_everyone || context.enforces(rules::ONLY_MEMBERS_COUNT) { voters } else { everyone };
    asked.without(NodeSet::of(context.me))
}

/// To whom a leader sends: every member, and whoever is to become one.
pub fn audience(context: &mut Ctx<'_>, node: &Node) -> NodeSet {
    let latest = node.configuration_up_to(u64::MAX).1.members();
    let mut to = latest.union(in_force(context, node).members());
    if let Role::Leader(Leader { change: Some(change), .. }) = &node.role
        && change.is_wanted
    {
        to = to.union(change.target.members());
    }
    to.without(NodeSet::of(context.me))
}

/// The configuration that a leader is asked for, after all that it was asked for before.
///
/// # Errors
/// Why it cannot be had, for the operator.
fn wanted(
    context: &Ctx<'_>,
    (latest, leader): (&Configuration, &Leader),
    command: u8,
    server: NodeId,
) -> Result<Configuration, Phrase> {
    let last = leader.changes().next_back();
    if command == CHANGE {
        if !is_joint(context) {
            return Err(phrase!("servers change one at a time here, and each command by itself"));
        }
        let collected = last.filter(|change| !change.is_wanted);
        return match collected {
            Some(change) => Ok(change.target.clone()),
            None => Err(phrase!("nothing has been put together to change to")),
        };
    }
    let mut target = match last {
        Some(change) => change.target.clone(),
        None => Configuration { outgoing: NodeSet::default(), ..latest.clone() },
    };
    let (votes, learns) = (target.voters.contains(server), target.learners.contains(server));
    let idle = match command {
        ADD_SERVER if votes => Some(phrase!("{0} is a voting member already", server)),
        PROMOTE if !learns => Some(phrase!("{0} is no learner", server)),
        ADD_LEARNER if learns => Some(phrase!("{0} is a learner already", server)),
        REMOVE_SERVER if !votes && !learns => Some(phrase!("{0} is no member", server)),
        _ => None,
    };
    if let Some(reason) = idle {
        let is_so =
            latest.voters.contains(server) == votes && latest.learners.contains(server) == learns;
        return Err(if is_so { reason } else { phrase!("that was asked for before, and waits") });
    }
    target.voters.remove(server);
    target.learners.remove(server);
    match command {
        ADD_SERVER | PROMOTE => target.voters.insert(server),
        ADD_LEARNER => target.learners.insert(server),
        _ => {}
    }
    if target.voters.is_empty() {
        return Err(phrase!("{0} is the last voting member", server));
    }
    Ok(target)
}

fn is_joint(context: &Ctx<'_>) -> bool {
    context.setting(rules::MEMBERSHIP) == rules::MEMBERSHIP_JOINT
}

/// An operator wants another configuration: it comes after those that he wanted before.
pub fn on_command(context: &mut Ctx<'_>, node: &mut Node, command: u8, server: NodeId) {
    let latest = Arc::clone(node.configuration_up_to(u64::MAX).1);
    let Role::Leader(leader) = &mut node.role else { return };
    let target = match wanted(context, (&latest, leader), command, server) {
        Ok(target) => target,
        Err(reason) => return context.refuse(reason),
    };
    let is_wanted = !is_joint(context) || command == CHANGE;
    // The new change was made from the one that is still being collected.
    if leader.queue.0.pop_if(|last| !last.is_wanted).is_none() {
        leader.change.take_if(|change| !change.is_wanted);
    }
    let before = leader.changes().next_back().map_or(&*latest, |change| &change.target);
    if !is_wanted && !latest.is_joint() && target == *before {
        return; // The last command undoes the others.
    }
    let change = Change { target, is_wanted };
    if leader.change.is_some() {
        return leader.queue.0.push(change);
    }
    leader.change = Some(Box::new(change));
    let members = latest.members();
    for to in audience(context, node).without(members).iter() {
        send_to(context, node, to);
    }
    begin_change(context, node);
}

/// A leader that leads no longer tells the operator which change it did not begin: the last one, which holds
/// all before it.
pub fn give_up_changes(context: &mut Ctx<'_>, node: &Node) {
    let Role::Leader(leader) = &node.role else { return };
    if let Some(Change { target, .. }) = leader.changes().next_back() {
        let me = context.me;
        context.refuse(phrase!("{0} leads no longer, and gives up changing to {1}", me, target));
    }
}

/// Appends the configuration that is wanted, as soon as it may.
pub fn begin_change(context: &mut Ctx<'_>, node: &mut Node) {
    let (place, latest) = node.configuration_up_to(u64::MAX);
    let latest = Arc::clone(latest);
    let Role::Leader(Leader { change: Some(change), matched, transferee, .. }) = &node.role else {
        return;
    };
    // While leadership is handed over nothing new begins (§3.10).
    if !change.is_wanted || transferee.is_some() {
        return;
    }
    // Two changes under way together may reach configurations whose majorities do not meet.
    if place > node.commit && context.enforces(rules::ONE_CHANGE_AT_A_TIME) {
        return;
    }
    // An older leader's change may still be somewhere: it can no longer win once an entry of this
    // term is committed (Ongaro, 2015).
    let knows_what_is_committed = node.disk.log.term_at(node.commit) == Some(node.disk.term);
    if !knows_what_is_committed && context.enforces(rules::OWN_TERM_BEFORE_CHANGE) {
        return;
    }
    let newcomers = change.target.voters.without(latest.electorate());
    let is_behind = |server: NodeId| matched[server.index()] < node.commit;
    if newcomers.iter().any(is_behind) && context.enforces(rules::CATCH_UP_BEFORE_VOTING) {
        return;
    }
    let mut next = change.target.clone();
    let differ =
        next.voters.without(latest.voters).len() + latest.voters.without(next.voters).len();
    // Straight from old to new, nodes that know the new one and nodes that do not could each have a
    // majority of their own; one server more or less leaves no room for that (§4.1).
    if is_joint(context) && differ > 0 && context.enforces(rules::OLD_AND_NEW_TOGETHER) {
        next.outgoing = latest.voters;
    }
    if let Some(leader) = node.leader_mut() {
        let queue = &mut leader.queue.0;
        leader.change = (!queue.is_empty()).then(|| Box::new(queue.remove(0)));
    }
    append_configuration(context, node, next);
}

fn append_configuration(context: &mut Ctx<'_>, node: &mut Node, next: Configuration) {
    append(context, node, Command::Configuration(Arc::new(next)));
    send_to_all(context, node);
    advance_commit(context, node);
}

/// More is committed: where it is a configuration, the leader goes on to the next step.
pub fn after_commit(context: &mut Ctx<'_>, node: &mut Node) {
    if !node.is_leader() {
        return;
    }
    let (place, latest) = node.configuration_up_to(u64::MAX);
    if place <= node.commit && latest.is_joint() {
        // C_old,new is committed: from here neither can decide alone, and C_new may follow.
        let next = Configuration { outgoing: NodeSet::default(), ..(**latest).clone() };
        return append_configuration(context, node, next);
    }
    let is_removed = place > 0 && place <= node.commit && !latest.voters.contains(context.me);
    if is_removed && context.enforces(rules::REMOVED_LEADER_STEPS_DOWN) {
        return become_follower(context, node, None);
    }
    begin_change(context, node);
}
