//! Tests that pictures carry the right meaning, and show nothing that is untrue of the state.

use std::collections::BTreeSet;

use super::listing;
use crate::session::Session;
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::picture::StepState::{Done, Failed, Lost, Pending};
use consensus_playground::model::picture::{
    CellState, Entry, NodePicture, Outcome, Part, Picture, Row, StepState, Tile, TraceKind, shorter,
};
use consensus_playground::protocol::observation::{Observed, RecentSteps};
use consensus_playground::scenario::presets;
use consensus_playground::timeline::BranchId;

const END: u64 = u64::MAX;
const PROPOSAL: &str = "paxos\nnodes 3\npace manual\ninvoke A propose tea to n1";

fn seek(session: &mut Session, step: u64) -> Picture {
    session.timeline.seek(BranchId(0), step.min(session.timeline.own_length()));
    session.picture()
}

fn shipped(id: &str, step: u64) -> Picture {
    seek(&mut Session::from_text(presets::find(id).unwrap().text).unwrap(), step)
}

fn after(text: &str) -> Picture {
    seek(&mut Session::from_text(&format!("protocol {text}")).unwrap(), END)
}

fn transfer(protocol: &str, amount: u32) -> String {
    format!(
        "{protocol}\npace manual\ndisk n2 a=100\ndisk n3 b=50\ninvoke A transfer a b {amount} to n1\nsettle"
    )
}

fn steps(parts: &[Part]) -> Vec<StepState> {
    let track = parts.iter().find_map(|it| if let Part::Track(it) = it { Some(it) } else { None });
    track.unwrap().steps.iter().map(|step| step.state).collect()
}

fn answers(tile: &Tile) -> u32 {
    tile.parts.iter().map(|it| if let Part::Tally(tally) = it { tally.count } else { 0 }).sum()
}

#[test]
fn a_callout_ends_when_its_target_changes() {
    for (id, holds, has_ended) in [
        ("written/kafka-high-watermark", 17, 18),
        ("written/zab-broadcast", 10, 11),
        ("written/zab-broadcast", 8, 17),
        ("written/hlc-naive-drift", 5, 6),
        ("written/hlc-naive-drift", 5, 14),
        ("written/rga-typing", 17, 18),
        ("written/hotstuff-three-chain", 25, 33),
        ("written/kafka-kip-101", 11, 13),
    ] {
        assert_eq!(shipped(id, holds).callouts.len(), 2, "{id}");
        assert_eq!(shipped(id, has_ended).callouts, [], "{id}");
    }
}

#[test]
fn a_callout_outlasts_heartbeats_but_not_a_crash() {
    assert_eq!(shipped("raft/who-leads", END).callouts.len(), 2);
    let notes = "step 1\nnote A. @n1: It asks.\nstep 6\nnote B. @n1: It asks.";
    let text = format!("protocol raft\nclients 0\nseed 34\nwithout pre-vote\n{notes}");
    let repeated = seek(&mut Session::from_text(&text).unwrap(), 6);
    assert_eq!(repeated.callouts.len(), 2, "the next note repeats it");
    for nodes in [3, 11, 30] {
        let run = format!("raft\nnodes {nodes}\npace manual\nnote All wait. @n1: This one too.");
        assert_eq!(after(&format!("{run}\ncrash n2")).callouts.len(), 2, "{nodes} nodes");
        assert_eq!(after(&format!("{run}\ncrash n1")).callouts, [], "{nodes} nodes");
        assert_eq!(after(&format!("{run}\ncrash n1\nrestart n1")).callouts, [], "{nodes} nodes");
    }
}

#[test]
fn callouts_are_read_from_the_note_in_each_language() {
    let picture = after(
        "raft\nnote Hi. @n2[3]: Why? Ask @n0: or a@n1: now @n99: nobody @n1: v1.2\nnote.zh 好。 @n3：甲。乙",
    );
    let found: Vec<_> = picture
        .callouts
        .iter()
        .map(|it| (it.language, it.node, it.index, &*it.title, &*it.text))
        .collect();
    assert_eq!(
        found,
        [
            ("en", 1, Some(3), "Why?", "Ask @n0: or a@n1: now"),
            ("en", 0, None, "", "v1.2"),
            ("zh", 2, None, "甲。", "乙")
        ]
    );
}

#[test]
fn a_callout_points_at_a_card_that_is_drawn() {
    let picture = after(&format!("{PROPOSAL}\ndeliver A->n1\nnote Next. @n2: An acceptor."));
    let tile = &picture.tiles[usize::from(picture.callouts[0].tile)];
    assert!(picture.tiles[1].is_unused);
    assert_eq!((tile.node, tile.tier, tile.is_unused), (1, 1, false));
}

#[test]
fn a_forgotten_decision_is_marked_as_lost() {
    let coordinator = &shipped("two_phase_commit/forgotten-decision", 12).tiles[0];
    assert_eq!(steps(&coordinator.parts), [Lost, Lost, Pending]);
    assert_eq!((answers(coordinator), coordinator.status[0].as_str()), (0, "has no record of T1"));
}

#[test]
fn a_restarted_node_has_forgotten_the_answers_that_it_counted() {
    let write = |protocol| format!("{protocol}\npace manual\ninvoke A put x 1 to n1\nsettle");
    for run in [
        transfer("two_phase_commit", 30),
        transfer("three_phase_commit", 30),
        write("quorum"),
        write("abd"),
        format!("{PROPOSAL}\nsettle"),
    ] {
        assert!(answers(&after(&run).tiles[0]) > 0, "{run}");
        assert_eq!(answers(&after(&format!("{run}\ncrash n1\nrestart n1")).tiles[0]), 0, "{run}");
    }
}

/// Lists what a node's tiles claim: leadership, counted votes, finished protocol steps and settled cells.
fn claims(picture: &Picture, node: NodeId) -> Vec<String> {
    let mut claims = Vec::new();
    for tile in picture.tiles.iter().filter(|tile| tile.node == node.0) {
        claims.extend((tile.leads == Some(true)).then(|| "leads".to_owned()));
        for part in &tile.parts {
            match part {
                Part::Tally(tally) if tally.count > 0 => claims.push(tally.name.to_string()),
                Part::Track(track) => {
                    let finished =
                        track.steps.iter().filter(|it| matches!(it.state, Done | Failed));
                    claims.extend(finished.map(|it| it.text.to_string()));
                }
                _ => {}
            }
        }
        let rows = tile.rows().iter().map(|it| (it.state, &it.text));
        let cells = rows.chain(tile.entries().iter().map(|it| (it.state, &it.text)));
        claims.extend(cells.filter(|it| it.0 == CellState::Settled).map(|it| it.1.to_string()));
    }
    claims
}

#[test]
#[ignore = "large"]
fn after_a_crash_at_any_step_a_card_claims_nothing_from_earlier_steps() {
    let mut faults = Vec::new();
    for (preset, seed) in presets::all().into_iter().flat_map(|it| [(it, 0), (it, 1), (it, 2)]) {
        let mut session = Session::from_text(preset.text).unwrap();
        let random = stdx::stable_hash::hash_of(&(preset.id, seed));
        let step = random % (session.timeline.own_length().min(60) + 1);
        let node = NodeId(seed % session.world().config().nodes);
        session.timeline.seek(BranchId(0), step);
        for action in [ActionKind::Crash(node), ActionKind::Restart(node)] {
            if session.timeline.act_now(action).is_err() {
                break;
            }
            let mut shown = claims(&session.described_picture(), node);
            let (world, keys) = (session.world(), session.recent.as_ref().map_or(0, |it| it.keys));
            let present = world.figure(RecentSteps { steps: &[world], keys, is_manual: true });
            let mut known = claims(&present, node);
            if known.iter().any(|it| it == "prepare") {
                known.push("yes votes".to_owned()); // A commit record implies every vote.
            }
            // Exempt the path of an id around a ring: it is an outside observer's knowledge, which a crash
            // does not erase.
            shown.retain(|claim| !known.contains(claim) && !claim.starts_with("id n"));
            if !shown.is_empty() {
                faults.push(format!("{} at {step}, {node}: {shown:?}", preset.id));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
#[ignore = "large"]
fn a_step_of_one_node_settles_nothing_on_the_card_of_another() {
    let mut faults = Vec::new();
    for preset in presets::all() {
        let mut session = Session::from_text(preset.text).unwrap();
        session.timeline.seek(BranchId(0), 0);
        let mut before = session.described_picture();
        for step in 1..=session.timeline.own_length().min(60) {
            session.timeline.seek(BranchId(0), step);
            let now = session.described_picture();
            let Some(actor) = Observed::touched(session.world()) else {
                before = now;
                continue;
            };
            for (old, new) in before.tiles.iter().zip(&now.tiles).filter(|it| it.1.node != actor.0)
            {
                let entries =
                    old.entries().iter().zip(new.entries()).map(|(a, b)| (a.state, b.state));
                let rows = old.rows().iter().zip(new.rows()).filter(|(a, b)| a.text == b.text);
                let mut changes = entries.chain(rows.map(|(a, b)| (a.state, b.state)));
                if changes.any(|it| it == (CellState::Open, CellState::Settled)) {
                    faults.push(format!("{} at {step}, {}", preset.id, NodeId(new.node)));
                }
            }
            before = now;
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_node_counts_as_its_tile_does() {
    for preset in presets::all() {
        let protocol = preset.id.split('/').next().unwrap();
        if !["multi_paxos", "primary_backup", "three_phase_commit", "total_order"]
            .contains(&protocol)
        {
            continue;
        }
        let mut session = Session::from_text(preset.text).unwrap();
        for step in 0..30 {
            for tile in seek(&mut session, step).tiles {
                let own = session.world().node_picture(NodeId(tile.node)).tally;
                let is_equal = |part: &Part| match part {
                    Part::Tally(it) => (it.count, it.slots) == (own.count, own.needed),
                    _ => false,
                };
                assert!(
                    own.needed == 0 || tile.parts.iter().any(is_equal),
                    "{} at {step}",
                    preset.id
                );
            }
        }
    }
    let read = "protocol abd\nnodes 5\npace manual\nset read-quorum 4\ninvoke A get x to n1\ndeliver A->n1";
    let mut session = Session::from_text(read).unwrap();
    seek(&mut session, END);
    assert_eq!(session.world().node_picture(NodeId(0)).tally.needed, 4);
}

fn node_after(text: &str, node: u16) -> NodePicture {
    let mut session = Session::from_text(&format!("protocol {text}")).unwrap();
    seek(&mut session, END);
    session.world().node_picture(NodeId(node))
}

#[test]
fn a_node_counts_what_it_waits_for() {
    let count = |text: &str| Some(node_after(text, 0).tally).map(|it| (it.count, it.needed));
    let read = "invoke A get x to n1\ndeliver A->n1";
    assert_eq!(count(&format!("abd\nnodes 6\npace manual\n{read}")), Some((1, 4)));
    assert_eq!(
        count(&format!("abd\nnodes 6\npace manual\nwithout majority-quorums\n{read}")),
        Some((1, 3))
    );
    // n2 has replied, but does not have the value yet.
    let write_back = format!(
        "quorum\nnodes 3\npace manual\nset repair before-answer\ndisk n1 1.n1:x=new\n{read}\n\
         deliver n1->n2 Read\ndeliver n2->n1 ReadReply"
    );
    assert_eq!(count(&write_back), Some((1, 2)));
}

#[test]
fn a_tally_has_the_slots_of_the_quorum_that_decides() {
    let counts = |picture: Picture| -> Vec<_> {
        let parts = picture.tiles.iter().flat_map(|tile| &tile.parts);
        parts
            .filter_map(|it| match it {
                Part::Tally(tally) if tally.count > 0 => Some((tally.count, tally.slots)),
                _ => None,
            })
            .collect()
    };
    assert_eq!(counts(shipped("paxos/quorums-made-to-meet", 34)), [(3, 3), (2, 2), (2, 3)]);
    assert_eq!(counts(shipped("raft/who-leads", 7)), [(3, 5)]);
    assert_eq!(counts(shipped("raft/play", 30)), [], "the election is long over");
    for (rule, needed) in [("", 3), ("without quorums-intersect", 2)] {
        let text = format!(
            "multi_paxos\nnodes 4\npace manual\nset phase-1-quorum 2\nset phase-2-quorum 2\n{rule}\n\
             timeout n1 election"
        );
        assert_eq!(counts(after(&text)), [(1, needed)]);
    }
}

#[test]
fn a_default_tile_has_the_log_or_the_values_of_its_node() {
    let log = |node: &NodePicture| listing::line(&node.default_parts()[0]);
    let raft = "raft\npace manual\ndisk n1 term 2 snapshot 1 commit 2 log 1 1:x=a 2";
    let node = node_after(raft, 0);
    assert_eq!(node.activity, "waits for a leader");
    assert_eq!((log(&node), node.last_entries()[0].first), ("[x=a, no-op (Open)]".into(), 2));
    let node = node_after(&format!("{raft}\ncrash n1"), 0);
    assert_eq!(node.activity, "");
    assert_eq!(log(&node), "[x=a (Open), no-op (Open)]");
    assert_eq!(log(&node_after(&transfer("two_phase_commit", 30), 1)), "[a=70]");
}

#[test]
fn a_vote_is_chosen_before_any_node_knows() {
    for (step, chosen) in [(5, [true, false]), (10, [true, true])] {
        let picture = shipped("paxos_commit/leader-crash", step);
        assert!(matches!(&picture.parts[0], Part::Headings(it) if it.chosen == chosen));
        assert!(
            picture.tiles.iter().flat_map(Tile::entries).all(|it| it.state != CellState::Settled)
        );
    }
}

#[test]
fn a_crashed_replica_keeps_the_cart_on_its_disk() {
    let picture =
        after("written or-set\npace manual\ninvoke A put milk 1 to n1\ndeliver A->n1\ncrash n1");
    assert_eq!(picture.tiles[0].rows()[0].text, "milk");
}

#[test]
fn a_written_value_is_not_parsed_as_a_label() {
    let picture = after(
        "raft\npace manual\ntimeout n1 election\nsettle\ninvoke A put x a·no-op to n1\nsettle",
    );
    let entry = picture.tiles[0].entries().last().unwrap();
    assert_eq!(
        (Vec::from_iter(entry.shorter.iter().map(|it| it.as_str())), entry.is_no_op),
        (vec!["a·no-op"], false)
    );
}

#[test]
fn a_cell_is_solid_only_once_its_node_knows_that_it_is_settled() {
    for (id, step, leader, follower) in
        [("written/kafka-kip-101", 11, 1, 2), ("written/zab-broadcast", 15, 0, 2)]
    {
        let picture = shipped(id, step);
        let states = [leader, follower].map(|node: usize| picture.tiles[node].entries()[1].state);
        assert_eq!(states, [CellState::Settled, CellState::Open], "{id}");
    }
    let accepted = |picture: Picture| picture.tiles[4].rows()[1].state;
    assert_eq!(accepted(shipped("paxos/chosen-but-nobody-knows", 11)), CellState::Open);
    assert_eq!(accepted(after(&format!("{PROPOSAL}\nsettle"))), CellState::Settled);
}

#[test]
fn the_race_shows_the_timer_that_began_a_pre_vote() {
    for step in [1, 10] {
        let picture = shipped("raft/leader-election", step);
        let Part::Race(race) = &picture.parts[0] else { panic!("{picture:?}") };
        let first = race.timers.iter().min_by_key(|timer| timer.due_ms).unwrap();
        assert!(first.is_winner && *first == race.timers[3], "{race:?}");
        assert_eq!(race.frozen_ms, Some(first.due_ms));
    }
}

#[test]
fn an_abort_differs_from_a_commit() {
    let pre_aborted = shipped("three_phase_commit/crash-before-pre-commit", 14);
    assert_eq!(steps(&pre_aborted.parts)[1], Failed);
    for (amount, word, step, outcome) in
        [(30, "committed", Done, Outcome::Success), (300, "aborted", Failed, Outcome::Failure)]
    {
        let two = after(&transfer("two_phase_commit", amount));
        let [coordinator, payer] = [0, 1].map(|node| steps(&two.tiles[node].parts));
        assert_eq!([coordinator[1], payer[0], payer[payer.len() - 1]], [step; 3]);
        let three = after(&transfer("three_phase_commit", amount));
        let written = after(&format!(
            "written\nprogram\ndisk(decision = '{word}')\nshow(track = 'steps')\n\
             def steps():\n    return [my.decision]\n"
        ));
        assert_eq!([steps(&three.parts)[2], steps(&written.parts)[0]], [step; 2]);
        for picture in [three, written, after(&transfer("paxos_commit", amount))] {
            assert_eq!(picture.tiles[1].rows()[0].outcome, Some(outcome), "{}", picture.summary);
        }
    }
}

#[test]
fn a_candidate_has_a_tile_and_a_count_up_to_24_nodes() {
    let election = |nodes| after(&format!("raft\nnodes {nodes}\npace manual\ntimeout n2 election"));
    for nodes in [3, 24] {
        let tiles = election(nodes).tiles;
        assert_eq!((tiles.len(), answers(&tiles[1])), (nodes, 1));
        assert!(tiles.iter().all(|tile| tile.is_candidate == (tile.node == 1)));
    }
    assert_eq!(election(25).tiles, []);
}

#[test]
fn a_blocked_client_has_a_warning_and_a_crashed_sender_no_trace() {
    let picture = shipped("two_phase_commit/coordinator-crash-blocks", 18);
    assert!(picture.clients.iter().any(|client| client.warning == "blocked"));
    let has_trace = |more: &str| {
        let traces = after(&(transfer("two_phase_commit", 30) + more)).traces;
        traces.iter().any(|it| it.from == 0 && it.kind == TraceKind::Delivered)
    };
    assert!(has_trace("") && !has_trace("\ncrash n1"));
}

#[test]
fn a_message_between_two_rows_names_its_entry() {
    // Two insertions into “ca”, then the deletion of “t” by its id and an insertion behind it.
    for (step, expected) in [(10, [4, 3]), (18, [4, 5])] {
        let messages = shipped("written/rga-typing", step).messages;
        assert_eq!(messages.iter().filter_map(|it| it.entry).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn shorter_texts_keep_the_value() {
    for (text, expected) in
        [("x=tea", &["tea"][..]), ("put · x = 5", &["x = 5", "5"]), ("x?", &[]), ("+5", &[])]
    {
        let mut entry = Entry::new(1, text.into(), 1, CellState::Open);
        shorter::parse_entry(&mut entry);
        assert_eq!(Vec::from_iter(entry.shorter.iter().map(|it| it.as_str())), expected);
    }
    for (text, note, expected) in [
        ("v1 · x = tea", "dirty", ("v1 · x = tea", "")),
        ("promised", "11", ("pro.", "11")),
        ("chain", "n1 n2 n3", ("chain", "n1 +2")),
    ] {
        let mut row = Row { text: text.into(), note: note.into(), ..Row::default() };
        shorter::parse_row(&mut row);
        shorter::shorten_row(&mut row);
        assert_eq!(
            row.shorter.last().map(|it| (it.text.as_str(), it.note.as_str())),
            Some(expected)
        );
    }
}

#[test]
fn ids_are_unique_and_a_picture_does_not_depend_on_earlier_ones() {
    for preset in presets::all().into_iter().step_by(7) {
        let mut session = Session::from_text(preset.text).unwrap();
        for step in [20, 21, 9] {
            let mut picture = seek(&mut session, step);
            session.picture_cache = Default::default();
            assert_eq!(session.picture(), picture, "{} at {step}", preset.id);
            let mut ids: Vec<_> =
                picture.tiles.iter().flat_map(Tile::entries).map(|it| it.id.clone()).collect();
            let parts =
                picture.tiles.iter_mut().flat_map(|it| &mut it.parts).chain(&mut picture.parts);
            ids.extend(parts.map(|part| part.kind_and_id().1.clone()));
            assert_eq!(BTreeSet::from_iter(&ids).len(), ids.len(), "{}: {ids:?}", preset.id);
        }
    }
}

#[test]
fn an_answer_to_an_earlier_request_says_so() {
    let at = |step| shipped("written/kafka-unclean-election", step);
    let in_flight = at(23).messages.into_iter().find_map(|it| it.label).unwrap();
    assert_eq!(in_flight.texts, ["earlier request: ok"]);
    assert_eq!(at(24).traces.pop().unwrap().label.texts, ["earlier request: ok"]);
    assert_eq!(at(14).traces.pop().unwrap().label.texts, ["ok"]);
}
