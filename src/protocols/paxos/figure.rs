//! Paxos's figure: proposers above, acceptors below, and the quorums of the two phases around the acceptors.

use super::{Attempt, Ballot, Message, Node, Paxos, Proposal, Sizes, rules};
use crate::model::ids::NodeId;
use crate::model::picture::{
    CellState, Group, NodePicture, Part, Picture, StepState, StoredValue, Tally, Tile,
};
use crate::model::view::intersecting_quorum;
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::parts::{self, row};
use stdx::{Phrase, Say, phrase};

type Seen<'a> = Observation<'a, Paxos>;

const PROPOSERS: u16 = 0;
const ACCEPTORS: u16 = 1;
const DOWN: [u16; 2] = [PROPOSERS, ACCEPTORS];
const UP: [u16; 2] = [ACCEPTORS, PROPOSERS];

pub fn node_picture(local: &LocalState<'_, Paxos>) -> NodePicture {
    let sizes = sizes_at(local);
    let learned = local.node.and_then(|node| node.learned.as_ref());
    let accepted = local.disk.accepted.as_ref();
    let mut picture =
        local.node.map_or_else(|| NodePicture::new("crashed", ""), |node| attempt(node, sizes));
    if let Some(value) = learned.or(accepted.map(|it| &it.value)) {
        let ballot = accepted.filter(|it| it.value == *value).map_or(0, |it| it.ballot.number());
        picture.values.push(StoredValue {
            is_committed: learned.is_some(),
            ..StoredValue::new(1, "", value, ballot)
        });
    }
    picture
}

/// The quorum sizes that a node uses. With the rule `quorums-intersect` on, the phase-1 quorum is enlarged
/// until it overlaps every phase-2 quorum.
fn sizes_at(local: &LocalState<'_, Paxos>) -> Sizes {
    let mut sizes = Sizes::of(local.owner.nodes, local.owner.settings);
    if local.rules.contains(rules::QUORUMS_INTERSECT) {
        sizes.phase_1 = intersecting_quorum(sizes.acceptors, sizes.phase_1, sizes.phase_2);
    }
    sizes
}

/// What the figure says about a running node: its phase as a proposer, such as "phase 1", and the promises or
/// acceptances that it has counted.
fn attempt(node: &Node, sizes: Sizes) -> NodePicture {
    let tally = |name, needed, nodes| Tally {
        colour: node.disk.attempted.number(),
        ..Tally::new(name, needed, nodes)
    };
    match &node.attempt {
        Attempt::Waiting => NodePicture::new("rejected, backs off", "will try again"),
        Attempt::Preparing { promised, .. } => NodePicture::new("phase 1", "asks for promises")
            .with_tally(tally("promises", sizes.phase_1, *promised)),
        Attempt::Accepting { proposal } => {
            let accepted = sizes.acceptors().filter(|id| node.has_heard(*id, proposal)).collect();
            let value = &proposal.value;
            NodePicture::new(phrase!("phase 2: “{0}”", value), phrase!("proposes {0}", value))
                .with_tally(tally("accepted", sizes.phase_2, accepted))
        }
        Attempt::Idle if node.learned.is_some() => {
            NodePicture::new(learned(Some(node), ""), "knows the choice")
        }
        Attempt::Idle if node.disk.accepted.is_some() => NodePicture::new("idle", "has accepted"),
        Attempt::Idle if node.disk.promised.number() > 0 => {
            NodePicture::new("idle", "has promised")
        }
        Attempt::Idle => NodePicture::new("idle", "listens"),
    }
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let sizes = sizes_at(&seen.local(NodeId(0)));
    let has_learners = seen.node_count() > sizes.acceptors.max(sizes.proposers);
    let top = if has_learners { "Proposers, learners" } else { "Proposers" };
    let mut figure = parts::tiers(&[top, "Acceptors"], &[DOWN, UP, DOWN, UP, UP, DOWN]);
    for id in seen.ids() {
        figure.tiles.push(if id.0 < sizes.proposers {
            proposer(seen, id, sizes_at(&seen.local(id)))
        } else if sizes.is_acceptor(id) {
            acceptor(seen, id, learned(seen.node(id), ""))
        } else {
            parts::tile(id, PROPOSERS, learned(seen.node(id), "learner"), Vec::new())
        });
    }
    for id in sizes.acceptors().take(sizes.proposers.into()) {
        figure.tiles.push(acceptor(seen, id, learned(seen.node(id), "")));
    }
    let (groups, summary) = quorums(seen, sizes);
    (figure.parts, figure.summary) = (groups.into_iter().map(Part::from).collect(), summary);
    figure.add_bystanders(seen.quiet_clients(|record| record.completion.is_none()));
    figure.has_groups = true;
    figure
}

fn learned(node: Option<&Node>, otherwise: &str) -> Phrase {
    let value = node.and_then(|node| node.learned.as_ref());
    value.map_or_else(|| otherwise.into(), |value| phrase!("learned “{0}”", value))
}

fn proposer(seen: &Seen<'_>, id: NodeId, sizes: Sizes) -> Tile {
    let (node, ballot) = (seen.node(id), seen.disk(id).attempted);
    let status = match node.map(|node| &node.attempt) {
        // A node is drawn once per role. If an acceptor has never proposed, its proposer box has no text.
        None | Some(Attempt::Idle) if ballot == Ballot::NONE && sizes.is_acceptor(id) => {
            Phrase::default()
        }
        _ => node_picture(&seen.local(id)).status,
    };
    let mut tile =
        parts::tile(id, PROPOSERS, &status, tallies(seen, id, sizes).map(Part::from).into());
    tile.is_unused = status.is_empty();
    if ballot != Ballot::NONE {
        tile.set_chip(phrase!("ballot {0}", ballot), ballot.number());
    }
    if let Some(track) = lost_attempt(seen, id) {
        tile.parts[0] = track;
    }
    match node.map(|node| &node.attempt) {
        Some(Attempt::Waiting) => tile.status.push("rejected".into()),
        Some(Attempt::Accepting { .. }) => tile.status.push("phase 2".into()),
        _ => {}
    }
    tile
}

/// For a crashed proposer, the label "stopped in phase 1" or "stopped in phase 2". It is not drawn as a
/// failure, because phase 2 can still succeed without the proposer.
fn lost_attempt(seen: &Seen<'_>, id: NodeId) -> Option<Part> {
    let text = match seen.latest(|past| Some(&past.node(id)?.attempt))? {
        (Attempt::Preparing { .. }, Some(_)) => "stopped in phase 1",
        (Attempt::Accepting { .. }, Some(_)) => "stopped in phase 2",
        _ => return None,
    };
    Some(parts::track(&[(text, StepState::Pending)]))
}

/// The counters of promises and acceptances drawn at a proposer; empty if it is crashed, or is in neither
/// phase and has learned no value.
fn tallies(seen: &Seen<'_>, id: NodeId, sizes: Sizes) -> [Tally; 2] {
    let Some(node) = seen.node(id).filter(|it| it.ballot().is_some() || it.learned.is_some())
    else {
        return Default::default();
    };
    let count = |is_phase_1| phase_tally(seen, id, sizes, is_phase_1).unwrap_or_default();
    let is_preparing = matches!(node.attempt, Attempt::Preparing { .. });
    [count(true), if is_preparing { Tally::default() } else { count(false) }]
}

/// The promises (phase 1) or acceptances (phase 2) counted for a proposer's latest ballot, read from earlier
/// states. The proposer discards its count on the reply that completes the quorum, so that one is added here.
fn phase_tally(seen: &Seen<'_>, id: NodeId, sizes: Sizes, is_phase_1: bool) -> Option<Tally> {
    let (node, after) = seen.remembered(id, |past| {
        let node = past.node(id).filter(|node| node.ballot() == Some(seen.disk(id).attempted))?;
        (matches!(node.attempt, Attempt::Preparing { .. }) == is_phase_1).then_some(node)
    })?;
    let mut tally = attempt(node, sizes).tally;
    match (&node.attempt, after.and_then(|after| after.received(id))) {
        (Attempt::Preparing { .. }, Some((from, Message::Promise { .. }))) => tally.add(from),
        (Attempt::Accepting { proposal: own }, Some((from, Message::Accepted { proposal })))
            if proposal == own =>
        {
            tally.add(from)
        }
        _ => {}
    }
    Some(tally)
}

fn acceptor(seen: &Seen<'_>, id: NodeId, status: impl Say) -> Tile {
    let disk = seen.disk(id);
    let mut rows = vec![
        row("promised", "nothing", 0, CellState::Missing),
        row("accepted", "nothing", 0, CellState::Missing),
    ];
    if disk.promised != Ballot::NONE {
        rows[0] =
            row("promised", disk.promised.to_string(), disk.promised.number(), CellState::Settled);
    }
    if let Some(Proposal { ballot, value }) = &disk.accepted {
        let is_learned = seen.node(id).is_some_and(|node| node.learned.as_ref() == Some(value));
        // Colours stand for ballots, so two values in one ballot would look alike. Draw this value as a
        // conflict unless most acceptors of its ballot hold it.
        let count = |is_same: bool| {
            let others = seen.ids().filter_map(|id| seen.disk(id).accepted.as_ref());
            others.filter(|it| it.ballot == *ballot && (it.value == *value) == is_same).count()
        };
        let state = match is_learned {
            _ if count(false) >= count(true) => CellState::Conflict,
            true => CellState::Settled,
            false => CellState::Open,
        };
        rows[1] = row("accepted", format!("{ballot}: {value}"), ballot.number(), state);
    }
    Tile { leads: Some(false), ..parts::tile(id, ACCEPTORS, status, vec![parts::fields(rows)]) }
}

/// The sets of acceptors to outline, and a sentence on what is chosen. One set accepted the chosen (or else
/// the highest) proposal; another promised a higher ballot, or chose a second value.
fn quorums(seen: &Seen<'_>, sizes: Sizes) -> (Vec<Group>, Phrase) {
    let (chosen, accepted) = (seen.ghost().chosen(), seen.ghost().accepted());
    let group = |name: &Phrase, ballot: Ballot, nodes, needed, note| Group {
        tier: ACCEPTORS,
        colour: ballot.number(),
        ..parts::quorum(name, nodes, needed, note)
    };
    let mut shown = Ballot::NONE;
    let (mut groups, mut summary) = (Vec::new(), "No value is chosen yet.".into());
    for (Proposal { ballot, value }, nodes) in accepted {
        if chosen.get(value) == Some(ballot) && groups.len() < 2 {
            let name = phrase!("ballot {1} chose “{0}”", value, ballot);
            groups.push(group(&name, *ballot, *nodes, sizes.phase_2, "quorum of phase 2"));
            summary = phrase!("“{0}” is chosen in ballot {1}.", value, ballot);
            shown = *ballot;
        }
    }
    if let [_, second] = &mut groups[..] {
        second.is_bad = true;
        return (groups, "More than one value is chosen.".into());
    }
    if let Some((Proposal { ballot, value }, nodes)) =
        accepted.last_key_value().filter(|_| chosen.is_empty())
    {
        let name = phrase!("accepted {0}: “{1}”", ballot, value);
        groups.push(group(&name, *ballot, *nodes, sizes.phase_2, "quorum of phase 2"));
        shown = *ballot;
    }
    let promised = |id: NodeId| seen.disk(id).promised;
    if let Some(highest) = sizes.acceptors().map(promised).max().filter(|highest| *highest > shown)
    {
        let nodes = sizes.acceptors().filter(|id| promised(*id) == highest).collect();
        let name = phrase!("promised ballot {0}", highest);
        groups.push(group(&name, highest, nodes, sizes.phase_1, "quorum of phase 1"));
    }
    (groups, summary)
}
