//! The primary, in the five steps of passive replication: *initialise* its backups, *detect*
//! a change, *update* the state, *notify* the backups, and wait until they *acknowledge*.

use std::sync::Arc;

use super::history::{UPDATES_MAX, Update};
use super::message::Message;
use super::server::{changed_by, ping};
use super::state::{Node, Primary, Role, Waiting};
use super::{FALL_BACK, PrimaryBackup, RESEND, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Outcome;
use crate::protocol::{Answer, Context, Request};
use stdx::added::Added;
use stdx::phrase;

type Ctx<'a> = Context<'a, PrimaryBackup>;

/// The most updates that one message carries.
const UPDATES_PER_MESSAGE: usize = 64;

/// Begins a view: all backups get the whole state. A primary that stays keeps its waiting clients.
pub fn begin_view(context: &mut Ctx<'_>, node: &mut Node, before: Option<Primary>) {
    let before = before.unwrap_or_default();
    node.role = Role::Primary(Primary {
        waiting: before.waiting,
        detected: before.detected,
        stable: before.stable,
        watched: before.watched,
        ..Primary::default()
    });
    node.rounds += 1;
    for backup in node.disk.view.backups.iter() {
        initialise(context, node, backup);
    }
    acknowledge_view(context, node);
    answer(context, node);
    arm(context, node);
}

/// A primary that starts again: its disk says whether its backups had been initialised.
pub fn restart(context: &mut Ctx<'_>, node: &mut Node) {
    let mut primary = Primary::default();
    if node.disk.is_acknowledged() {
        primary.initialised = node.disk.view.backups;
    }
    node.role = Role::Primary(primary);
    acknowledge_view(context, node);
    arm(context, node);
}

/// *Initialise*: sends the whole state.
fn initialise(context: &mut Ctx<'_>, node: &Node, backup: NodeId) {
    let state = node.disk.history.clone();
    let message = Message::Initialise { view: node.disk.view, state, round: node.round() };
    context.send(backup, message);
}

/// Tells the view service, once, that this view may be left: any backup in it can take over.
fn acknowledge_view(context: &mut Ctx<'_>, node: &mut Node) {
    let Role::Primary(primary) = &node.role else { return };
    if node.disk.is_acknowledged() {
        return;
    }
    let missing = node.disk.view.backups.without(primary.initialised);
    if missing.is_empty() || !context.enforces(rules::ACKNOWLEDGE_AFTER_INITIALISATION) {
        node.disk.acknowledged = node.disk.view.number;
        ping(context, node);
    }
}

/// A client asks the primary.
pub fn on_request(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    let Role::Primary(primary) = &mut node.role else { return };
    let is_same = |waiting: &Waiting| {
        (waiting.request.session, waiting.request.sequence) == (request.session, request.sequence)
    };
    if primary.waiting.iter().any(is_same) && context.enforces(rules::SESSION_DEDUP) {
        return; // It is answered when it is acknowledged.
    }
    // *Detect*: does the request ask for a change? The state differs only then.
    primary.detected = Some(request.operation.clone());
    if request.operation.is_read() {
        if context.setting(rules::PRIMARY_READS) == rules::LOCAL {
            let (outcome, as_of) = node.visible(request.operation.key());
            return context.reply(request, Answer::Done { outcome, as_of });
        }
        let outcome = node.store.read(request.operation.key());
        return ask_round(context, node, request, outcome);
    }
    if let Some(outcome) = node.sessions.earlier(request).cloned()
        && context.enforces(rules::SESSION_DEDUP)
    {
        return ask_round(context, node, request, outcome);
    }
    if node.disk.history.last() >= UPDATES_MAX {
        return context.reply(request, Answer::Redirect(None));
    }
    update(context, node, request);
}

/// *Update*: executes the request and gives it its place; then *notify*.
fn update(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    let after = node.disk.history.last();
    let change = changed_by(&request.operation, context.now_ms);
    let view = node.disk.view.number;
    let update = Arc::new(Update { view, request: request.clone(), change });
    let outcome = node.apply(Arc::clone(&update));
    context.executed(after + 1, request);
    let round = node.round();
    let backups = node.disk.view.backups;
    let Role::Primary(primary) = &mut node.role else { return };
    for backup in backups.intersection(primary.initialised).iter() {
        let updates = vec![Arc::clone(&update)];
        context.send(backup, Message::Notify { view, after, updates, round });
    }
    let request = request.clone();
    let round = super::Round::default();
    let excused = Added::default();
    primary.waiting.push(Waiting { request, outcome, place: after + 1, round, excused });
    answer(context, node);
    arm(context, node);
}

/// A request that needs no update waits until the backups say that they are still in this view: then no later
/// primary has answered anyone before this client asked.
fn ask_round(context: &mut Ctx<'_>, node: &mut Node, request: &Request, outcome: Outcome) {
    node.rounds += 1;
    let (place, round) = (node.disk.history.last(), node.round());
    let request = request.clone();
    let Some(primary) = node.primary_mut() else { return };
    let excused = Added::default();
    primary.waiting.push(Waiting { request, outcome, place, round, excused });
    answer(context, node);
    let Role::Primary(primary) = &node.role else { return };
    if primary.waiting.iter().any(|waiting| waiting.round == round) {
        let backups = node.disk.view.backups.intersection(primary.initialised);
        for backup in backups.iter() {
            notify(context, node, primary, backup);
        }
    }
    arm(context, node);
}

/// *Notify*: sends what a backup has not acknowledged.
fn notify(context: &mut Ctx<'_>, node: &Node, primary: &Primary, backup: NodeId) {
    let reached = primary.acknowledged.get(&backup).copied();
    // After a restart the primary does not know what the backup has: it asks.
    let after = reached.unwrap_or(node.disk.history.last());
    let updates = node.disk.history.after(after, UPDATES_PER_MESSAGE);
    let view = node.disk.view.number;
    context.send(backup, Message::Notify { view, after, updates, round: node.round() });
}

/// *Acknowledge*: a backup says what it holds.
pub fn on_acknowledge(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    (view, place, round): (u64, u64, super::Round),
) {
    // An acknowledgement of another view says nothing about this one.
    if view != node.disk.view.number || !node.disk.view.backups.contains(from) {
        return;
    }
    let Some(primary) = node.primary_mut() else { return };
    primary.initialised.insert(from);
    let reached = primary.acknowledged.entry(from).or_insert(place);
    *reached = place.max(*reached);
    let confirmed = primary.confirmed.entry(from).or_insert(round);
    *confirmed = round.max(*confirmed);
    catch_up(context, node);
    acknowledge_view(context, node);
    answer(context, node);
    arm(context, node);
}

/// The number of backups that an answer waits for.
fn needed(context: &Ctx<'_>, primary: &Primary, backups: NodeSet) -> u32 {
    rules::needed(context.settings, backups.len(), primary.is_alone.0)
}

/// Answers every client whose answer enough backups have acknowledged.
fn answer(context: &mut Ctx<'_>, node: &mut Node) {
    let backups = node.disk.view.backups;
    let Role::Primary(primary) = &mut node.role else { return };
    let needed = needed(context, primary, backups);
    let mut still = Vec::new();
    for waiting in std::mem::take(&mut primary.waiting) {
        let have = primary.holders(backups, waiting.place, waiting.round);
        let is_read = waiting.request.operation.is_read();
        let rule = if is_read { rules::CONFIRM_READS } else { rules::AWAIT_ACKNOWLEDGEMENTS };
        let is_excused = have.len() < needed && have.union(waiting.excused.0).len() >= needed;
        if have.len() < needed && !is_excused && context.enforces(rule) {
            still.push(waiting);
            continue;
        }
        if is_excused {
            primary.unawaited.0 = primary.unawaited.0.max(waiting.place);
        }
        primary.stable = primary.stable.max(waiting.place);
        let answer = Answer::Done { outcome: waiting.outcome, as_of: waiting.place };
        context.reply(&waiting.request, answer);
    }
    primary.waiting = still;
    watch(context, primary);
}

/// Lets the changes that wait now be answered although a backup has not acknowledged them.
pub fn stop_waiting(context: &mut Ctx<'_>, node: &mut Node, backup: NodeId) {
    let is_backup = node.disk.view.backups.contains(backup);
    let Role::Primary(primary) = &mut node.role else {
        return context.refuse(phrase!("{0} is not the primary", context.me));
    };
    if !is_backup {
        return context.refuse(phrase!("{0} is not a backup", backup));
    }
    let mut changes: Vec<&mut Waiting> =
        primary.waiting.iter_mut().filter(|it| !it.request.operation.is_read()).collect();
    if changes.is_empty() {
        return context.refuse(phrase!("no change waits at {0}", context.me));
    }
    for waiting in &mut changes {
        waiting.excused.0.insert(backup);
    }
    answer(context, node);
}

/// Watches over the first change that waits, where the primary is to give up after a while.
fn watch(context: &mut Ctx<'_>, primary: &mut Primary) {
    let wait_ms = context.setting(rules::FALL_BACK_MS);
    let changes = primary.waiting.iter().filter(|waiting| !waiting.request.operation.is_read());
    let first = changes.map(|waiting| waiting.place).min().unwrap_or(0);
    if wait_ms == 0 || first == primary.watched.0 {
        return;
    }
    primary.watched.0 = first;
    if first > 0 {
        context.arm(FALL_BACK, wait_ms, wait_ms);
    } else {
        context.disarm(FALL_BACK);
    }
}

/// Gives up waiting for backups that do not acknowledge.
pub fn on_fall_back_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    if let Some(primary) = node.primary_mut() {
        primary.is_alone.0 = true;
        answer(context, node);
    }
}

/// Waits again, once enough backups have everything.
fn catch_up(context: &Ctx<'_>, node: &mut Node) {
    let (backups, last) = (node.disk.view.backups, node.disk.history.last());
    let Some(primary) = node.primary_mut() else { return };
    if primary.is_alone.0 {
        let needed = rules::needed(context.settings, backups.len(), false);
        let have = primary.holders(backups, last, super::Round::default());
        primary.is_alone.0 = have.len() < needed;
    }
}

/// True if a backup has not acknowledged everything.
fn is_behind(node: &Node, primary: &Primary, backup: NodeId) -> bool {
    let reached = primary.acknowledged.get(&backup).copied();
    let confirmed = primary.confirmed.get(&backup).copied();
    !primary.initialised.contains(backup)
        || reached.is_none_or(|place| place < node.disk.history.last())
        || confirmed.is_none_or(|round| round < node.round())
}

/// Messages may be lost: whoever is behind is asked again after a while.
fn arm(context: &mut Ctx<'_>, node: &mut Node) {
    let Role::Primary(primary) = &node.role else { return };
    let awaits = node.disk.view.backups.iter().any(|backup| is_behind(node, primary, backup));
    let is_armed = primary.resends;
    if awaits && !is_armed {
        let wait_ms = context.setting(rules::RESEND_MS);
        context.arm(RESEND, wait_ms, wait_ms);
    } else if !awaits {
        context.disarm(RESEND);
    }
    if let Some(primary) = node.primary_mut() {
        primary.resends = awaits;
    }
}

/// Sends again what was not acknowledged.
pub fn on_resend_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    let Role::Primary(primary) = &node.role else { return };
    for backup in node.disk.view.backups.iter() {
        if !primary.initialised.contains(backup) {
            initialise(context, node, backup);
        } else if is_behind(node, primary, backup) {
            notify(context, node, primary, backup);
        }
    }
    if let Some(primary) = node.primary_mut() {
        primary.resends = false;
    }
    arm(context, node);
}
