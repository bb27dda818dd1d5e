//! The coordinator of an operation: it collects R replies, creates a version, writes it to W nodes, repairs
//! stale replicas, and retransmits, also to stand-in nodes (Dynamo §4.5, §4.6, §5).

use super::message::Message;
use super::replica::{keep_hint, keep_own, on_versions};
use super::ring::Sizes;
use super::state::{Answered, Made, Node, Operation, Phase, Round};
use super::version::{Puts, Stamp, Version, add, has_all};
use super::{Quorum, RETRANSMIT, rules};
use crate::model::ids::NodeId;
use crate::model::operation::{self, Outcome, Text};
use crate::protocol::{Answer, Context, Request};

type Ctx<'a> = Context<'a, Quorum>;
/// The versions that each replica replied with, in order of arrival.
type Replies = Vec<(NodeId, Vec<Version>)>;

fn sizes(context: &Ctx<'_>) -> Sizes {
    Sizes::of(context.node_count, context.settings)
}

/// Handles a client's request. Any node coordinates reads. A put needs a node of the key's preference list,
/// since only its own copy of the key keeps it from using a version vector counter twice (Dynamo §6.4).
pub fn on_request(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    let is_open = |operation: &Operation| {
        let asked = &operation.request;
        let is_answered = matches!(
            operation.phase,
            Phase::Repairing(_) | Phase::Writing { is_answered: true, .. }
        );
        (asked.session, asked.sequence) == (request.session, request.sequence) && !is_answered
    };
    if node.operations.iter().any(is_open) {
        return; // It is answered when it is done.
    }
    let sizes = sizes(context);
    if !request.operation.is_read() {
        let homes = sizes.homes(request.operation.key());
        if !homes.contains(&context.me) {
            return context.reply(request, Answer::Redirect(homes.first().copied()));
        }
        let handed =
            || request.context.as_deref().and_then(|it| Stamp::read(it, context.node_count));
        let follows = if sizes.is_by_time {
            // A timestamp depends only on the clock, so no read is needed first.
            Some(Vec::new())
        } else if sizes.is_handed_back {
            // A put without a context supersedes nothing, and becomes a sibling of the existing versions.
            Some(handed().map(|stamp| Version { stamp, value: None }).into_iter().collect())
        } else if !context.enforces(rules::PUT_READS_FIRST) {
            Some(node.disk.data.get(request.operation.key()).cloned().unwrap_or_default())
        } else {
            None
        };
        if let Some(follows) = follows {
            let operation = begin(node, request);
            return begin_write(context, node, operation, follows);
        }
    }
    begin_read(context, node, request);
}

/// Creates an operation in its read phase, with no replies yet.
fn begin(node: &mut Node, request: &Request) -> Operation {
    node.begun += 1;
    Operation {
        number: node.begun,
        request: request.clone(),
        round: node.next_round(),
        is_young: !node.operations.is_empty(),
        tries: 0,
        phase: Phase::Reading(Vec::new()),
    }
}

/// Starts an operation by reading the key from the nodes of its preference list, which may include this node.
fn begin_read(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    let mut operation = begin(node, request);
    let homes = sizes(context).homes(request.operation.key());
    if let Phase::Reading(replies) = &mut operation.phase {
        ask(context, node, operation.round, request.operation.key(), replies, &homes);
    }
    go_on_with(context, node, operation);
}

/// Sends a `Read` to each node of `whom`. If this node is among them, it adds its own reply directly.
fn ask(
    context: &mut Ctx<'_>,
    node: &Node,
    round: Round,
    key: &Text,
    replies: &mut Replies,
    whom: &[NodeId],
) {
    for to in whom {
        if *to == context.me {
            replies.push((*to, node.disk.known(key)));
        } else {
            context.send(*to, Message::Read { round, key: key.clone() });
        }
    }
}

/// Handles a `ReadReply`. A reply to a phase that has ended is ignored.
pub fn on_read_reply(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    round: Round,
    versions: &[Version],
) {
    let Some(mut operation) = take(node, round) else { return };
    if let Phase::Reading(replies) | Phase::Repairing(replies) | Phase::WritingBack { replies, .. } =
        &mut operation.phase
        && replies.iter().all(|(who, _)| *who != from)
    {
        replies.push((from, versions.to_vec()));
    }
    go_on_with(context, node, operation);
}

/// Handles a `WriteReply`: `from` stores the version, for itself or as a stand-in for `home`. Each home and
/// each holder counts only once, so that W distinct nodes have the version even after hinted handoff.
pub fn on_write_reply(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    round: Round,
    home: NodeId,
) {
    let Some(mut operation) = take(node, round) else { return };
    match &mut operation.phase {
        Phase::Writing { holders, .. }
            if holders.iter().all(|(of, holder)| *of != home && *holder != from) =>
        {
            holders.push((home, from));
        }
        Phase::WritingBack { found, replies } => has_now(replies, from, found),
        _ => {}
    }
    go_on_with(context, node, operation);
}

/// Records in `replies` that node `who` now has the versions in `found`, or newer ones.
fn has_now(replies: &mut Replies, who: NodeId, found: &[Version]) {
    match replies.iter_mut().find(|(other, _)| *other == who) {
        Some((_, told)) => found.iter().for_each(|version| add(told, version)),
        None => replies.push((who, found.to_vec())),
    }
}

fn take(node: &mut Node, round: Round) -> Option<Operation> {
    let place = node.operations.iter().position(|operation| operation.round == round)?;
    Some(node.operations.remove(place))
}

/// Ends the operation's phase if enough nodes have replied; otherwise the operation keeps waiting.
fn go_on_with(context: &mut Ctx<'_>, node: &mut Node, mut operation: Operation) {
    let sizes = sizes(context);
    let homes = sizes.homes(operation.request.operation.key());
    match &mut operation.phase {
        Phase::Reading(replies) => {
            let heard = replies.len();
            if heard == 0 || (heard < sizes.r as usize && context.enforces(rules::WAIT_FOR_R)) {
                return wait(context, node, operation);
            }
            let replies = std::mem::take(replies);
            finish_read(context, node, operation, replies);
        }
        Phase::Repairing(replies) => {
            repair(context, node, operation.request.operation.key(), replies, &homes);
            let is_missing = |home: &NodeId| replies.iter().all(|(who, _)| who != home);
            if homes.iter().any(is_missing) {
                return wait(context, node, operation);
            }
            rest(context, node);
        }
        Phase::Writing { version, holders, is_answered } => {
            let have = holders.len();
            if !*is_answered {
                if have < sizes.w as usize && context.enforces(rules::WAIT_FOR_W) {
                    return wait(context, node, operation);
                }
                *is_answered = true;
                let versions = vec![version.clone()];
                answer(context, node, &operation, versions, Outcome::Done);
            }
            // With hints, keep going until each replica's copy is stored somewhere. Without them, read repair
            // fills the gaps.
            if (sizes.is_sloppy || sizes.keeps_hints) && have < homes.len() {
                return wait(context, node, operation);
            }
            rest(context, node);
        }
        Phase::WritingBack { found, replies } => {
            let have = replies.iter().filter(|(_, told)| has_all(told, found)).count();
            if have < sizes.r as usize {
                return wait(context, node, operation);
            }
            let (found, replies) = (std::mem::take(found), std::mem::take(replies));
            answer_read(context, node, operation, found, replies);
        }
    }
}

/// Puts the operation among those that wait for answers.
fn wait(context: &mut Ctx<'_>, node: &mut Node, mut operation: Operation) {
    if node.operations.is_empty() {
        operation.is_young = false;
        arm(context);
    }
    let place = node.operations.partition_point(|other| other.number < operation.number);
    node.operations.insert(place, operation);
}

/// Ends the read phase once enough replicas have replied: starts the write of a put, or answers a get, if
/// necessary after a write-back.
fn finish_read(context: &mut Ctx<'_>, node: &mut Node, mut operation: Operation, replies: Replies) {
    let mut found = newest(&replies);
    if let Some((_, last)) = replies.last()
        && *last != found
        && !context.enforces(rules::NEWEST_REPLY_WINS)
    {
        found = last.clone();
    }
    if !operation.request.operation.is_read() {
        return begin_write(context, node, operation, found);
    }
    let is_behind = |(_, told): &&(NodeId, Vec<Version>)| !has_all(told, &found);
    let behind = replies.iter().filter(is_behind).count();
    let is_short = replies.len() - behind < sizes(context).r as usize;
    if is_short && sizes(context).repairs_first && context.enforces(rules::READ_REPAIR) {
        let mut replies = replies;
        let key = operation.request.operation.key();
        write_back(context, node, (operation.round, key), &found, &mut replies);
        operation.phase = Phase::WritingBack { found, replies };
        return go_on_with(context, node, operation);
    }
    answer_read(context, node, operation, found, replies);
}

/// Writes the versions that a read found back to the nodes whose replies lacked them, including this node.
fn write_back(
    context: &mut Ctx<'_>,
    node: &mut Node,
    (round, key): (Round, &Text),
    found: &[Version],
    replies: &mut Replies,
) {
    for (who, told) in replies.iter_mut().filter(|(_, told)| !has_all(told, found)) {
        if *who == context.me {
            on_versions(context, node, key, found);
            found.iter().for_each(|version| add(told, version));
        } else {
            let (key, versions) = (key.clone(), found.to_vec());
            context.send(*who, Message::WriteBack { round, key, versions });
        }
    }
}

/// Answers a get, and goes on with repairs.
fn answer_read(
    context: &mut Ctx<'_>,
    node: &mut Node,
    mut operation: Operation,
    found: Vec<Version>,
    replies: Replies,
) {
    let values: Vec<Text> = found.iter().filter_map(|version| version.value.clone()).collect();
    let outcome = match &values[..] {
        [] => Outcome::Absent,
        [value] => Outcome::Found(value.clone()),
        _ => Outcome::Siblings(values),
    };
    answer(context, node, &operation, found, outcome);
    operation.phase = Phase::Repairing(replies);
    go_on_with(context, node, operation);
}

/// The versions in the replies that no other version in them supersedes.
fn newest(replies: &Replies) -> Vec<Version> {
    let mut newest = Vec::new();
    for version in replies.iter().flat_map(|(_, versions)| versions) {
        add(&mut newest, version);
    }
    newest
}

/// Read repair: sends the newest versions among the replies to those of the key's replicas that lack them.
fn repair(
    context: &mut Ctx<'_>,
    node: &mut Node,
    key: &Text,
    replies: &mut Replies,
    homes: &[NodeId],
) {
    let versions = newest(replies);
    for (who, told) in replies.iter_mut().filter(|(who, _)| homes.contains(who)) {
        if *told == versions || !context.enforces(rules::READ_REPAIR) {
            continue;
        }
        told.clone_from(&versions);
        if *who == context.me {
            on_versions(context, node, key, &versions);
        } else {
            let versions = versions.clone();
            context.send(*who, Message::Repair { key: key.clone(), versions });
        }
    }
}

/// Creates a put's version so that it supersedes `found`, and sends it to the key's replicas. It does not
/// supersede versions that this node has stored since the read, from another put that it coordinates or from
/// elsewhere, because neither put knew of the other.
fn begin_write(
    context: &mut Ctx<'_>,
    node: &mut Node,
    mut operation: Operation,
    found: Vec<Version>,
) {
    let sizes = sizes(context);
    let (me, number) = (context.me, operation.number);
    let key = operation.request.operation.key().clone();
    let (stamp, follows) = if sizes.is_by_time {
        node.disk.last_ms = context.now_ms.max(node.disk.last_ms + 1);
        (Stamp::Time { at_ms: node.disk.last_ms, node: me }, Vec::new())
    } else {
        let held = node.disk.data.get(&key).map_or(&[][..], |held| held);
        (next_vector(context, &found, held), found)
    };
    let value = match &operation.request.operation {
        operation::Operation::Put { value, .. } => Some(value.clone()),
        // The simulator allows no other writing operation here than a delete, which writes a tombstone.
        _ => None,
    };
    let version = Version { stamp, value };
    keep_own(context, &mut node.disk, &key, &version);
    node.made = Some(Made { number, key: key.clone(), version: version.clone(), follows });
    (operation.round, operation.tries) = (node.next_round(), 0);
    let round = operation.round;
    for to in sizes.homes(&key).into_iter().filter(|home| *home != me) {
        context.send(to, Message::Write { round, key: key.clone(), version: version.clone() });
    }
    operation.phase = Phase::Writing { version, holders: vec![(me, me)], is_answered: false };
    go_on_with(context, node, operation);
}

/// Merges the version vectors of `versions` into the set of all puts that they cover.
fn merged(context: &mut Ctx<'_>, versions: &[Version]) -> Puts {
    let mut puts = Puts::default();
    for (place, version) in versions.iter().enumerate() {
        if place == 0 || context.enforces(rules::MERGE_KEEPS_MAXIMUM) {
            puts.add(&version.stamp);
        }
    }
    puts
}

/// The version vector of a new put, which dominates those of `follows`. This node's counter also exceeds its
/// counters in `held`, so that no two puts get the same one.
fn next_vector(context: &mut Ctx<'_>, follows: &[Version], held: &[Version]) -> Stamp {
    let mut puts = merged(context, follows);
    if context.enforces(rules::OWN_ENTRY_INCREMENTED) {
        let all = follows.iter().chain(held);
        let last = all.map(|version| version.stamp.greatest(context.me)).max();
        puts.insert((context.me, last.unwrap_or(0) + 1));
    }
    puts.stamp()
}

fn answer(
    context: &mut Ctx<'_>,
    node: &mut Node,
    operation: &Operation,
    versions: Vec<Version>,
    outcome: Outcome,
) {
    let sizes = sizes(context);
    let is_handed = sizes.is_handed_back && !sizes.is_by_time;
    let handed = is_handed.then(|| merged(context, &versions).stamp().to_string().into());
    // The replicas share no total order of operations, so the answer has no position in one.
    let answer = Answer::Done { outcome, as_of: 0 };
    context.reply_with(&operation.request, answer, handed);
    let request = operation.request.clone();
    node.answered = Some(Answered { number: operation.number, request, versions });
}

/// Stops the retransmission timer if no operation is open.
fn rest(context: &mut Ctx<'_>, node: &Node) {
    if node.operations.is_empty() {
        context.disarm(RETRANSMIT);
    }
}

fn arm(context: &mut Ctx<'_>) {
    let wait_ms = context.setting(rules::RETRANSMIT_MS);
    context.arm(RETRANSMIT, wait_ms, wait_ms);
}

/// Handles the retransmission timer: resends requests to the nodes that have not replied, since messages may
/// be lost and nodes may be down.
pub fn on_retransmit_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    for mut operation in std::mem::take(&mut node.operations) {
        if operation.is_young {
            operation.is_young = false;
        } else if !ask_again(context, node, &mut operation) {
            continue;
        }
        go_on_with(context, node, operation);
    }
    if !node.operations.is_empty() {
        arm(context);
    }
}

/// Resends an operation's outstanding requests. Returns true if the operation stays open, which it does until
/// its client has been answered.
fn ask_again(context: &mut Ctx<'_>, node: &mut Node, operation: &mut Operation) -> bool {
    let sizes = sizes(context);
    let (round, key) = (operation.round, operation.request.operation.key().clone());
    let mut stand_ins = if sizes.is_sloppy { sizes.stand_ins(&key) } else { Vec::new() };
    if !stand_ins.is_empty() {
        // Rotate the stand-ins, so that one that does not reply either is skipped on the next attempt.
        let places = operation.tries as usize % stand_ins.len();
        stand_ins.rotate_left(places);
    }
    operation.tries = operation.tries.saturating_add(1);
    let mut missing = sizes.homes(&key);
    match &mut operation.phase {
        Phase::Repairing(_) => false,
        Phase::Reading(replies) => {
            let is_silent = |node: &NodeId| replies.iter().all(|(who, _)| who != node);
            missing.retain(is_silent);
            stand_ins.retain(is_silent);
            stand_ins.truncate(missing.len());
            missing.extend(stand_ins);
            ask(context, node, round, &key, replies, &missing);
            true
        }
        Phase::Writing { version, holders, is_answered } => {
            missing.retain(|home| holders.iter().all(|(of, _)| of != home));
            stand_ins.retain(|node| holders.iter().all(|(_, holder)| holder != node));
            for to in missing.iter().filter(|_| !*is_answered) {
                let (key, version) = (key.clone(), version.clone());
                context.send(*to, Message::Write { round, key, version });
            }
            if sizes.keeps_hints && *is_answered {
                let homes = missing.drain(..);
                homes.for_each(|home| keep_hint(context, node, &key, version, home));
            }
            for (home, to) in missing.into_iter().zip(stand_ins) {
                let (key, version) = (key.clone(), version.clone());
                context.send(to, Message::Hint { round, key, version, home });
            }
            !*is_answered
        }
        Phase::WritingBack { found, replies } => {
            missing.retain(|home| replies.iter().all(|(who, _)| who != home));
            // Also write back to the replicas that have not replied: any of them may complete the quorum.
            replies.extend(missing.into_iter().map(|home| (home, Vec::new())));
            write_back(context, node, (round, &key), found, replies);
            true
        }
    }
}
