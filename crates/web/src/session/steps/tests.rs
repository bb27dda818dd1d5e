//! Edits of small runs with known results, and random edits of the built-in runs.

use super::*;
use crate::fields::Fields;
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::presets;
use consensus_playground::timeline::edit::StepOrigin;
use stdx::stable_hash::{hash_of, scramble};

const PAXOS: &str = "protocol paxos\nnodes 3\npace by-hand\n\ninvoke A propose tea to n1\n\
    deliver A->n1\nnote Asked\ndeliver n1->n2 Prepare\nnote Two\ndeliver n1->n3 Prepare\nnote Three\n\
    expect n2 up\nexpect n3 up\ndeliver n2->n1 Promise\ndeliver n3->n1 Promise\ndeliver n1->n3 Accept\n";
const RAFT: &str = "protocol raft\nseed 4\n\nrun 500\nnote Led\nrun 1500\nnote End\n";

fn open(text: &str) -> Session {
    Session::from_text(text).unwrap()
}

fn insert(session: &mut Session, index: u64, kind: ActionKind) -> Result<(), SessionError> {
    let former = Moment { index, ..session.timeline.cursor() };
    session.timeline.seek(former.branch, index);
    session.timeline.act_now(kind)?;
    session.edit_steps(Edit::Insert { former })
}

fn actions(session: &Session) -> Vec<Action> {
    let end = session.branch_end();
    session.timeline.actions(end.branch, end.index)
}

fn notes(session: &Session) -> Vec<String> {
    session.notes().into_iter().map(|it| format!("{} {}", it.index, it.en.unwrap())).collect()
}

fn reasons(session: &Session) -> Vec<String> {
    let struck = session.step_rows(0, 99).into_iter().flat_map(|row| row.struck);
    struck.map(|it| it.reason.message.to_string()).collect()
}

#[test]
fn an_inserted_crash_strikes_out_only_the_steps_that_need_the_node() {
    let mut session = open(PAXOS);
    insert(&mut session, 2, ActionKind::Crash(NodeId(1))).unwrap();
    assert_eq!(reasons(&session), ["n2 is crashed", "notSent"]);
    assert_eq!(notes(&session), ["2 Asked", "3 Two", "4 Three"]);
    let orphans: Vec<bool> = session.listed_notes().iter().map(|it| it.is_orphan).collect();
    assert_eq!(orphans, [false, true, false]);
    assert_eq!(session.step_rows(4, 4)[0].unmet[0].0, "expect n2 up");
    session.timeline.forward();
    let expected: Vec<_> = session.expectations().into_iter().map(|it| (it.text, it.ok)).collect();
    assert_eq!(expected, [("expect n3 up".into(), Some(true))]);
    // After the edit, a different Paxos promise makes n1 send the last message.
    let end = "note Three\nexpect n3 up\n\
        deliver n3->n1 Promise\n\
        deliver n1->n3 Accept\n";
    assert!(session.text().ends_with(end), "{}", session.text());
}

#[test]
fn notes_follow_a_step_that_is_moved_or_taken_earlier() {
    let (mut moved, mut taken) = (open(PAXOS), open(PAXOS));
    let fourth = actions(&moved)[3].kind.clone();
    moved.edit_steps(Edit::Move { step: 4, after: 2 }).unwrap();
    insert(&mut taken, 2, fourth).unwrap();
    assert_eq!(notes(&moved), ["2 Asked", "3 Three", "4 Two"]);
    assert_eq!((moved.text(), reasons(&taken)), (taken.text(), Vec::new()));
    moved.edit_steps(Edit::Move { step: 3, after: 4 }).unwrap();
    assert_eq!(moved.text(), open(PAXOS).text());
}

#[test]
fn an_impossible_edit_changes_nothing() {
    let mut session = open(PAXOS);
    let before = (session.text(), session.cursor());
    for (edit, code) in [
        (Edit::Move { step: 5, after: 2 }, "notSent"),
        (Edit::Move { step: 5, after: 4 }, "nothing-to-do"),
        (Edit::Delete { step: 0 }, "nothing-to-do"),
        (Edit::Delete { step: 8 }, "nothing-to-do"),
    ] {
        assert_eq!(session.edit_steps(edit).unwrap_err().code, code);
        assert_eq!((session.text(), session.cursor()), before);
    }
}

#[test]
fn the_note_of_a_deleted_step_does_not_hide_another() {
    let mut session = open(PAXOS);
    session.edit_steps(Edit::Delete { step: 3 }).unwrap();
    assert_eq!(notes(&session), ["2 Two", "2 Asked", "3 Three"]);
}

#[test]
fn the_note_of_a_step_with_another_effect_stays_marked_through_later_edits() {
    let mut session = open(&PAXOS.replace("deliver n1->n3 Accept", "note Needless reply"));
    let orphans = |session: &Session| -> Vec<bool> {
        session.listed_notes().iter().map(|it| it.is_orphan).collect()
    };
    // After this deletion, the second Paxos promise completes the majority.
    session.edit_steps(Edit::Delete { step: 5 }).unwrap();
    assert_eq!(orphans(&session), [false, false, false, true]);
    session.edit_steps(Edit::Move { step: 4, after: 2 }).unwrap();
    assert_eq!(orphans(&session), [false, false, false, true]);
}

#[test]
fn a_timed_run_elects_another_leader_after_an_inserted_crash() {
    let mut session = open(RAFT);
    let (index, original) = (session.notes()[0].index, actions(&session));
    insert(&mut session, index, ActionKind::Crash(NodeId(3))).unwrap();
    let by_clock = open("protocol raft\nseed 4\n\nrun 500\ncrash n4\nrun 1500\n");
    assert_eq!(actions(&session), actions(&by_clock));
    assert_eq!(session.notes()[1].index, session.branch_end().index);
    session.edit_steps(Edit::Delete { step: index + 1 }).unwrap();
    assert_eq!(actions(&session), original);
}

#[test]
fn the_clock_does_not_bring_back_a_deleted_delivery() {
    let mut session = open(RAFT);
    let delivery = actions(&session)[1].kind.clone();
    session.edit_steps(Edit::Delete { step: 2 }).unwrap();
    assert_eq!(actions(&session)[1].kind, ActionKind::Drop(delivery.message().unwrap()));
    assert_eq!(actions(&session).last().unwrap().at_ms, 2000);
}

#[test]
fn a_long_run_stays_a_short_text_after_an_early_edit() {
    let mut session = open("protocol raft\nclients 2\nworkload register\n\nstep 12000\n");
    let end_ms = actions(&session).last().unwrap().at_ms;
    session.edit_steps(Edit::Delete { step: 2 }).unwrap();
    assert!(session.text().lines().count() < 500, "{}", session.text().lines().count());
    assert!(actions(&session).last().unwrap().at_ms.abs_diff(end_ms) < end_ms / 20);
}

#[test]
fn the_failure_of_a_site_is_deleted_as_a_whole() {
    let mut session =
        open("protocol raft\nnodes 3\nsite a n1 n2\nsite b n3\nrtt a b 20\n\ncrash n3\nfail a\n");
    session.edit_steps(Edit::Delete { step: 3 }).unwrap();
    assert_eq!(actions(&session), [ActionKind::Crash(NodeId(2)).at(0)]);
}

#[test]
fn remarks_are_written_in_order_and_read_back() {
    let (mut session, at) = (open(PAXOS), Moment { branch: BranchId(0), index: 1 });
    let form = "label=n2\0en=a@b: <b>&]\0zh=\0label=ask\0en=Who?\0zh=谁？\0label=answer\0en= \0zh=";
    session.write_note(at, 0, 1, Fields(form)).unwrap();
    let copy = Session::from_link(&session.link(true).unwrap()).unwrap();
    assert_eq!(copy.notes()[0].zh.as_deref(), Some("@ask: 谁？ @n2: a@b: <b>&]"));
    let remarks = copy.listed_notes().remove(0).remarks;
    let english: Vec<_> = remarks.iter().map(|it| (&*it.label, &*it.texts[0])).collect();
    assert_eq!(english, [("ask", "Who?"), ("n2", "a@b: <b>&]")]);
    session.write_note(at, 0, 5, Fields("label=n2\0en=Alone\0zh=")).unwrap();
    assert_eq!(notes(&session), ["2 Asked", "3 Two", "4 Three", "5 @n2: Alone"]);
    session.timeline.seek(at.branch, 5);
    assert_eq!(session.picture().callouts[0].text, "Alone");
    session.restore_notes(Moment { index: 5, ..at }, Fields("")).unwrap();
    assert_eq!(session.text(), open(PAXOS).text());
}

/// Makes one random edit, and checks the properties that every edit must keep. Returns false if it was
/// refused.
fn edit_at_random(session: &mut Session, seed: u64, id: &str) -> bool {
    let draw = |purpose: u64, bound: u64| scramble(seed ^ purpose) % bound.max(1);
    let texts = |session: &Session| {
        let mut texts: Vec<_> = session.notes().into_iter().map(|it| (it.en, it.zh)).collect();
        texts.sort();
        texts
    };
    let (end, text, former, said) =
        (session.branch_end(), session.text(), actions(session), texts(session));
    let step = 1 + draw(1, end.index);
    let node = NodeId(draw(2, session.world().config().nodes.into()) as u16);
    let result = match draw(3, 3) {
        0 => insert(session, step - 1, ActionKind::Crash(node)),
        1 => session.edit_steps(Edit::Delete { step }),
        _ => session.edit_steps(Edit::Move { step, after: (step + draw(4, 9)).saturating_sub(5) }),
    };
    let (id, edited) = (format!("{id}, seed {seed}"), session.branch_end());
    if edited.branch == end.branch {
        assert!(result.is_ok() || session.text() == text, "{id}");
        return false;
    }
    let (copy, now, marks) =
        (open(&session.text()), actions(session), session.edit_marks().unwrap());
    assert!(actions(&copy) == now, "{id}: the text is another run");
    assert_eq!((texts(session), copy.notes()), (said, session.notes()), "{id}");
    let expectations = copy.timeline.expectations();
    assert_eq!(
        expectations.len() + marks.unmet.len(),
        session.expected_on(end.branch).len(),
        "{id}"
    );
    assert_eq!(expectations.iter().find(|it| it.failure.is_some()), None, "{id}");
    let mut last = 0;
    for (number, action) in (1..).zip(&former) {
        let fate = marks.report.fate(number);
        if fate.obstacle.is_none() && marks.report.origin(fate.index) != Some(StepOrigin::Moved) {
            let [old, new] =
                [(end.branch, number), (edited.branch, fate.index)].map(|(branch, step)| {
                    let event = session.timeline.event(branch, step - 1).unwrap();
                    (
                        event.code,
                        action.kind.message().map(|_| (event.first, event.second, event.kind)),
                    )
                });
            assert!(old == new && last < fate.index, "{id}: step {number}");
            last = fate.index;
        }
    }
    session.timeline.seek(end.branch, 0);
    assert_eq!(session.text(), text, "{id}: the former branch has changed");
    session.timeline.seek(edited.branch, 0);
    true
}

fn edit_built_in_runs(stride: usize) {
    let (mut runs, mut edits) = (0, 0);
    for preset in presets::all().into_iter().step_by(stride) {
        let mut session = open(preset.text);
        let (original, said) = (actions(&session), session.notes());
        if original.len() > 1000 {
            continue;
        }
        // Inserting a step without effect must keep all other steps, and deleting it must restore the
        // original run.
        let index = hash_of(preset.id) % original.len().max(1) as u64;
        let is_plain = session.timeline.scenario().pace
            != consensus_playground::scenario::Pace::AtRandom
            && !["\nloop", " at start", "\nchoose", "clock"]
                .iter()
                .any(|it| preset.text.contains(it));
        if is_plain {
            let idle = ActionKind::SetClockRate { node: NodeId(0), rate_permille: 1000 };
            insert(&mut session, index, idle).unwrap();
            assert_eq!(actions(&session).len(), original.len() + 1, "{}", preset.id);
            session.edit_steps(Edit::Delete { step: index + 1 }).unwrap();
            assert!((actions(&session), session.notes()) == (original, said), "{}", preset.id);
        }
        runs += 1;
        for round in 0..4u64 {
            edits +=
                u32::from(edit_at_random(&mut session, hash_of(&(preset.id, round)), preset.id));
        }
    }
    assert!(edits > 2 * runs, "{edits} edits in {runs} runs");
}

#[test]
fn random_edits_of_some_built_in_runs_lose_nothing() {
    edit_built_in_runs(13);
}

#[test]
#[ignore = "large"]
fn random_edits_of_all_built_in_runs_lose_nothing() {
    edit_built_in_runs(1);
}
