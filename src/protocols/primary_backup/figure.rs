//! The figure of primary-backup: the five steps, the view service beside the primary, and the backups below.

use super::{Disk, Node, Primary, PrimaryBackup, Role, Round, VIEW_SERVICE, rules, view};
use crate::model::ids::NodeId;
use crate::model::operation::Operation;
use crate::model::picture::{
    CellState, Entry, KindStyle, NodePicture, Part, Picture, Row, Step, StepState, Tally, Tile,
    Trace, TraceKind,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::arrows;
use crate::protocols::parts::{self, row};
use crate::protocols::role_names::role_names;
use stdx::{Phrase, Say, phrase};

type Seen<'a> = Observation<'a, PrimaryBackup>;

/// How many of a server's latest updates the figure lists in the server's box.
const UPDATES: u64 = 2;
const STEPS: [(&str, &str); 5] = [
    ("initialise", "backups get the state"),
    ("detect", "is it a change?"),
    ("update", "the primary executes"),
    ("notify", "it sends the update"),
    ("acknowledge", ""),
];
/// For each of `message::KINDS`, the number drawn on its arrows: its step in `STEPS` (from 1), or 0 for none.
const NUMBERS: [u16; 7] = [0, 0, 1, 4, 5, 0, 0];

pub fn node_picture(local: &LocalState<'_, PrimaryBackup>) -> NodePicture {
    let (id, disk) = (local.owner.node, local.disk);
    let (status, activity) = match disk.view.primary {
        Some(primary) if id == VIEW_SERVICE => ("view service", phrase!("lets {0} lead", primary)),
        None if id == VIEW_SERVICE => ("view service", "picks a leader".into()),
        Some(primary) if primary == id => ("primary", "leads".into()),
        _ if !disk.view.backups.contains(id) => ("idle", "stands by".into()),
        Some(primary) if disk.is_acknowledged() => ("backup", phrase!("copies {0}", primary)),
        _ => ("backup, uninitialised", "waits for a copy".into()),
    };
    let stable = local.node.map_or(0, |node| view::stable(&node.role));
    let entries = parts::last_entries(disk.history.last(), parts::LOG_CELLS_MAX, &|index| {
        let update = disk.history.after(index - 1, 1).pop()?;
        let state = if index <= stable { CellState::Settled } else { CellState::Open };
        Some(Entry::new(index, update.change.brief(), update.view, state))
    });
    NodePicture::new(status, local.node.map(|_| activity).unwrap_or_default())
        .with_tally(
            local.node.and_then(|node| acks(node, local.owner.settings)).unwrap_or_default(),
        )
        .with_log(disk.history.last(), entries)
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let primaries =
        seen.ids().filter(|id| *id != VIEW_SERVICE && seen.disk(*id).view.primary == Some(*id));
    let latest = primaries.max_by_key(|id| seen.disk(*id).view.number);
    let summary = match latest.map(|id| (id, seen.node(id), seen.disk(id).view.number)) {
        None => "No server is the primary.".into(),
        Some((id, None, view)) => phrase!("{0}, the primary of view {1}, has crashed.", id, view),
        Some((id, _, view)) => phrase!("{0} is the primary of view {1}.", id, view),
    };
    let names = role_names(&["view service"], seen.history(), &[]);
    if seen.is_large() {
        return Picture { summary, names, ..Picture::default() };
    }
    let mut figure = Picture { summary, names, ..parts::tiers(&["", ""], &[]) };
    figure.tiles.push(service(seen));
    figure.tiles.extend(seen.ids().skip(1).map(|id| server(seen, id, latest)));
    let steps = steps(seen, latest.and_then(|id| seen.node(id)));
    for number in NUMBERS {
        // Draw a step's number on its messages only once the primary has reached that step: reads and state
        // transfers use the same kinds of message as writes.
        let is_taken = number > 0 && steps[usize::from(number) - 1].state != StepState::Pending;
        figure.kinds.push(KindStyle { step: is_taken.then_some(number), ..KindStyle::default() });
    }
    let crashed = latest.filter(|id| seen.node(*id).is_none());
    figure.parts.push(parts::track_of(crashed.map_or(steps, |primary| failover(seen, primary))));
    for id in seen.ids() {
        for waiting in seen.node(id).and_then(primary_of).map_or(&[][..], |it| &it.waiting) {
            let (request, text) = (&waiting.request, waiting.request.operation.to_string());
            let held = arrows::held(seen.history(), request, id, &text, TraceKind::Waiting);
            figure.traces.extend(held.map(|trace| Trace { step: Some(2), ..trace }));
        }
    }
    figure
}

fn primary_of(node: &Node) -> Option<&Primary> {
    let Role::Primary(primary) = &node.role else { return None };
    Some(primary)
}

fn tile(id: NodeId, disk: &Disk, tier: u16, status: impl Say, parts: Vec<Part>) -> Tile {
    let mut tile = parts::tile(id, tier, status, parts);
    if disk.view.number > 0 {
        tile.set_chip(phrase!("view {0}", disk.view.number), disk.view.number);
    }
    tile
}

/// The view service's box in the figure. It lists the primary and backups until all have adopted the view.
fn service(seen: &Seen<'_>) -> Tile {
    let disk = seen.disk(VIEW_SERVICE);
    let state = if disk.is_acknowledged() { CellState::Settled } else { CellState::Open };
    let named = |role, names: Option<String>| match names {
        Some(names) => row(role, &names, 0, state),
        None => row(role, "nobody", 0, CellState::Missing),
    };
    let backups = disk.view.backups;
    let mut members = backups.iter().chain(disk.view.primary);
    let is_known = disk.view.primary.is_some() && members.all(|id| seen.disk(id).view == disk.view);
    let rows = vec![
        named("primary", disk.view.primary.map(|id| id.to_string())),
        named("backups", (!backups.is_empty()).then(|| backups.to_string())),
    ];
    let table = if is_known { Vec::new() } else { vec![parts::fields(rows)] };
    let status = node_picture(&seen.local(VIEW_SERVICE)).status;
    Tile { leads: Some(false), ..tile(VIEW_SERVICE, disk, 0, &status, table) }
}

fn server(seen: &Seen<'_>, id: NodeId, latest: Option<NodeId>) -> Tile {
    let (disk, own) = (seen.disk(id), node_picture(&seen.local(id)));
    let table = parts::table(UPDATES, updates(seen, id, &own.entries, latest));
    if disk.view.primary == Some(id) {
        let is_deposed = seen.disk(VIEW_SERVICE).view.primary.is_some_and(|other| other != id)
            && seen.disk(VIEW_SERVICE).view.number > disk.view.number;
        let status = if is_deposed { "thinks it is primary" } else { own.status.as_str() };
        return tile(id, disk, 0, status, vec![table, own.tally.into()]);
    }
    tile(id, disk, 1, &own.status, vec![table])
}

/// The rows that list a server's last updates, each with a note such as "applied", or "diverged" if the
/// history of `latest`, the newest primary, differs.
fn updates(seen: &Seen<'_>, id: NodeId, entries: &[Entry], latest: Option<NodeId>) -> Vec<Row> {
    let (history, theirs) = (&seen.disk(id).history, seen.disk(latest.unwrap_or(id)));
    let last = history.last().max(if theirs.view.backups.contains(id) {
        theirs.history.last()
    } else {
        0
    });
    let (own, primary) = (seen.disk(id).view, seen.node(id).and_then(primary_of));
    let cell = |index: u64| {
        let version = format!("v{index}");
        let Some(update) = entries.iter().find(|entry| entry.first == index) else {
            return row(&version, "not here yet", 0, CellState::Missing);
        };
        let is_of_view = update.colour == own.number;
        let mut waiting = primary.into_iter().flat_map(|it| &it.waiting);
        let is_awaited = waiting.any(|it| it.place == index && !it.request.operation.is_read());
        // Only the primary counts acknowledgements, and a crash erases its count.
        let is_confirmed = primary.is_some_and(|it| {
            index <= it.stable || it.holders(own.backups, index, Round::default()) == own.backups
        });
        let is_recent = || seen.since_start(id).any(|past| past.disk(id).history.last() < index);
        let is_diverged = history.chain_at(index) != theirs.history.chain_at(index);
        let is_backup = own.backups.contains(id) && seen.disk(id).is_acknowledged();
        // True if the newest primary has the same change from a later view here, as after a client's retry.
        let is_redone = theirs
            .history
            .after(index - 1, 1)
            .pop()
            .is_some_and(|it| it.view > update.colour && it.change.brief() == update.text);
        let (step, note, state) = if is_diverged && is_redone {
            (None, "older view", CellState::Conflict)
        } else if is_diverged {
            (None, "diverged", CellState::Bad)
        } else if is_awaited {
            (Some(3), "executed", CellState::Open)
        } else if own.primary == Some(id) && is_of_view && !is_confirmed {
            (None, "", CellState::Open)
        } else if is_backup && !is_of_view {
            (Some(1), "copied", CellState::Settled)
        } else if is_backup && index == last && is_recent() {
            (Some(4), "applied", CellState::Settled)
        } else {
            (None, "", CellState::Settled)
        };
        // While the primary is down, the figure lists the stages of the failover instead of the numbered
        // replication steps, so omit the row's step number.
        let step = step.filter(|_| latest.is_none_or(|it| seen.node(it).is_some()));
        Row { version, step, ..row(&update.text, note, update.colour, state) }
    };
    (last.saturating_sub(UPDATES) + 1..=last).map(cell).collect()
}

/// The counter drawn at a primary: the backups that have acknowledged its oldest waiting request, or else its
/// last update. `None` before the first request, or if no acknowledgement is needed.
fn acks(node: &Node, settings: &[u32]) -> Option<Tally> {
    let (disk, primary) = (&node.disk, primary_of(node)?);
    let awaited = primary.waiting.first().map(|waiting| (waiting.place, waiting.round));
    let (index, round) = awaited.unwrap_or((disk.history.last(), Round::default()));
    let needed = rules::needed(settings, disk.view.backups.len(), primary.is_alone.0);
    let holders = primary.holders(disk.view.backups, index, round);
    let tally = Tally {
        colour: disk.view.number,
        needed: awaited.map_or(0, |_| needed),
        ..Tally::new("acks", needed, holders)
    };
    (needed > 0 && primary.detected.is_some()).then_some(tally)
}

/// The stages of a failover (primary down, new view, takeover), which the figure lists until the successor of
/// `crashed` has adopted the new view.
fn failover(seen: &Seen<'_>, crashed: NodeId) -> Vec<Step> {
    let [first, second] = match seen.disk(VIEW_SERVICE).view.primary.filter(|it| *it != crashed) {
        None if seen.node(VIEW_SERVICE).is_none() => [StepState::Stuck, StepState::Pending],
        None => [StepState::Current, StepState::Pending],
        Some(successor) if seen.node(successor).is_none() => [StepState::Done, StepState::Stuck],
        Some(_) => [StepState::Done, StepState::Current],
    };
    vec![
        parts::step("primary down", "its pings stop", StepState::Failed),
        parts::step("new view", "the view service must name a successor", first),
        parts::step("takeover", "the successor must learn of that view", second),
    ]
}

/// The replication steps that the figure lists (initialise, detect, update, notify, acknowledge), each marked
/// as done, current or pending at the primary `node`.
fn steps(seen: &Seen<'_>, node: Option<&Node>) -> Vec<Step> {
    let pending = |(number, (text, note))| Step {
        number: Some(number),
        ..parts::step(text, note, StepState::Pending)
    };
    let mut steps: Vec<Step> = (1..).zip(STEPS).map(pending).collect();
    steps[4].note = reply_note(seen, node);
    let Some((node, primary)) = node.zip(node.and_then(primary_of)) else {
        return steps;
    };
    let (backups, last) = (node.disk.view.backups, node.disk.history.last());
    let has_last = |id| seen.disk(id).history.chain_at(last) == node.disk.history.chain_at(last);
    let is_read = primary.detected.as_ref().is_some_and(Operation::is_read);
    let has_updated =
        node.disk.history.last_update().is_some_and(|it| it.view == node.disk.view.number);
    let present = if !backups.without(primary.initialised).is_empty() {
        0
    } else if primary.detected.is_none() || (primary.waiting.is_empty() && !is_read && !has_updated)
    {
        1
    } else if primary.waiting.is_empty()
        && primary.holders(backups, last, Round::default()) == backups
    {
        STEPS.len()
    } else if backups.iter().any(has_last) {
        4
    } else {
        3
    };
    // Step 1, "detect" (read or write?), takes no time, so a primary there is just waiting for a request.
    let is_idle = present == 1;
    for (index, step) in steps.iter_mut().enumerate() {
        if primary.waiting.is_empty() && backups.is_empty() && matches!(index, 0 | 3 | 4) {
            step.note = "no backup".into();
        } else if present > 2 && is_read && matches!(index, 2 | 3) {
            step.note = "not for a read".into();
        } else if index < present || (index == present && !is_idle) {
            step.state = if index == present { StepState::Current } else { StepState::Done };
        }
    }
    steps
}

/// The text under the figure's "acknowledge" step: how many backups must confirm before the primary replies.
fn reply_note(seen: &Seen<'_>, node: Option<&Node>) -> Phrase {
    // Without a running primary, assume that every node but the view service and one primary is a backup.
    let possible = u32::from(seen.node_count().saturating_sub(2));
    let backups = node.map_or(possible, |it| it.disk.view.backups.len()).max(1);
    let is_alone = node.and_then(primary_of).is_some_and(|it| it.is_alone.0);
    match rules::needed(seen.settings(), backups, is_alone) {
        0 => "it replies without waiting".into(),
        needed if needed >= backups => "all confirm, then it replies".into(),
        1 => "one confirms, then it replies".into(),
        needed => phrase!("{0} confirm, then it replies", needed),
    }
}
