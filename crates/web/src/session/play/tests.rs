//! Tests of moves, goals and new runs from templates, through the session's API.

use super::*;
use crate::fields::Fields;
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::timeline::BranchId;

const RAFT: &str = "protocol raft\nnodes 3\nclients 2\nopen-at 1\ntimeout n2 election\nrun 120
move leader
  title Restart $n
  restart $n
move leader
  title Crash the leader $n
  title.zh 让 $n 崩溃
  if leader $n
  crash $n
move write
  title Write $(x|y) = $next
  invoke $A put $(x|y) $next to n2
challenge successor
  title elect another leader
  goal leader $a
  then leader $b
  solution
    move leader
    run 2000
setback minority
  say $n is alone.
  if majority $c crashed
  if $n up
";

fn at_end(text: &str) -> Session {
    let mut session = Session::from_text(text).unwrap();
    session.timeline.seek(BranchId(0), u64::MAX);
    session
}

fn view(session: &mut Session) -> PlayView {
    std::iter::repeat_with(|| session.play().unwrap()).find(|view| !view.is_pending).unwrap()
}

#[test]
fn an_attempt_is_late_once_the_solution_no_longer_works() {
    let mut session = at_end(
        consensus_playground::scenario::presets::find("two_phase_commit/play").unwrap().text,
    );
    let opening = session.cursor().index;
    session.timeline.run_until(2000);
    let end = session.timeline.cursor().index;
    assert!(!session.is_late("block", opening).unwrap());
    assert!(session.is_late("block", end).unwrap());
    let mut raft = at_end(RAFT);
    raft.timeline.run_until(2000);
    assert!(!raft.is_late("successor", u64::MAX).unwrap());
}

#[test]
fn an_attempt_after_a_fault_is_not_late() {
    let play =
        consensus_playground::scenario::presets::find("three_phase_commit/play").unwrap().text;
    let session = &mut at_end(play);
    session.timeline.act_now(ActionKind::Pause(NodeId(1))).unwrap();
    for goal in view(session).goals {
        assert!(!session.is_late(&goal.id, u64::MAX).unwrap(), "{}", goal.id);
    }
}

fn button(session: &mut Session, index: usize) -> (String, bool) {
    let button = view(session).moves.remove(index);
    (button.title.en, button.is_possible)
}

#[test]
fn moves_follow_the_state() {
    let session = &mut at_end(RAFT);
    assert_eq!(view(session).moves[0].title.zh, "让 n2 崩溃");
    session.make_move("leader").unwrap();
    assert_eq!(button(session, 0), ("Restart n2".into(), true));
    session.make_move("leader").unwrap();
    assert_eq!(button(session, 0), ("Crash the leader …".into(), false));
    for title in ["Write x = 1", "Write y = 2"] {
        assert_eq!(button(session, 1), (title.into(), true));
        session.make_move("write").unwrap();
    }
    assert!(session.text().contains("invoke A put x 1 to n2\ninvoke B put y 2 to n2\n"));
    assert_eq!(button(session, 1), ("Write x = 3".into(), false), "both clients wait");
}

#[test]
fn a_move_does_not_deliver_a_lost_message() {
    let play = consensus_playground::scenario::presets::find("written/wal-play").unwrap().text;
    let session = &mut at_end(play);
    assert_eq!(button(session, 2), ("Finish one write".into(), true));
    session.timeline.act_now(ActionKind::Crash(NodeId(2))).unwrap();
    session.timeline.act_now(ActionKind::Restart(NodeId(2))).unwrap();
    assert_eq!(button(session, 2), ("Finish one write".into(), false));
}

#[test]
fn a_move_delivers_the_message_behind_a_lost_one() {
    let text = "protocol written wal\nclients 0\nset transfers 2\n\
                action n1 transfer\ncrash n2\nrestart n2\naction n1 transfer\n\
                move m\n title M\n deliver n1->n2 Transfer\n";
    let session = &mut at_end(text);
    session.make_move("m").unwrap();
    assert_eq!(button(session, 0), ("M".into(), false));
}

#[test]
fn a_reached_goal_needs_a_rule_off_only_if_one_was_switched_before() {
    let text =
        "protocol raft\nchallenge c\n title c\n goal n1 crashed\n solution\n  rule pre-vote off\n";
    let needs = |steps: &str| view(&mut at_end(&format!("{text}{steps}"))).goals[0].needs_rule_off;
    assert!(needs(""));
    assert!(needs("run 1\nrule pre-vote off\ncrash n1\nrule pre-vote on\n"));
    assert!(!needs("crash n1\nrule pre-vote off\n"));
}

#[test]
fn a_move_with_an_impossible_step_changes_nothing() {
    let mut session = at_end("protocol raft\nmove m\n  title M\n  crash n1\n  restart n2\n");
    let error = session.make_move("m").unwrap_err();
    assert_eq!(error.message, "the move “m” is impossible at this step");
    assert_eq!(session.cursor().length, 0);
}

#[test]
fn each_takes_all_possible_steps_and_an_expectation_selects_a_node() {
    let steps = " pause $n\n expect n3 paused\n each crash $o\n note Only $n is left.";
    let mut session = at_end(&format!("protocol raft\ncrash n2\nmove m\n title M\n{steps}"));
    session.make_move("m").unwrap();
    assert_eq!(
        session.note().map(|it| (it.index, it.zh)),
        Some((5, Some("Only n3 is left.".into())))
    );
    assert!(session.text().contains("crash n2\npause n3\ncrash n1\ncrash n4\ncrash n5\n"));
}

#[test]
fn a_goal_counts_from_its_step_on_and_only_on_its_branch() {
    let session = &mut at_end(RAFT);
    let start = session.cursor().index;
    session.make_move("leader").unwrap();
    session.timeline.run_until(2000);
    let reached = view(session).goals[0].reached_at.unwrap();
    for (index, expected) in [(reached - 1, None), (reached, Some(reached)), (start, None)] {
        session.timeline.seek(BranchId(0), index);
        assert_eq!(view(session).goals[0].reached_at, expected);
    }
    session.make_move("write").unwrap();
    session.timeline.run_until(2000);
    assert!(session.cursor().index > reached);
    assert_eq!(view(session).goals[0].reached_at, None);
}

#[test]
fn a_setback_shows_while_its_conditions_hold() {
    let session = &mut at_end(RAFT);
    for (node, expected) in [(0, None), (1, Some("n3 is alone.")), (2, None)] {
        session.timeline.act_now(ActionKind::Crash(NodeId(node))).unwrap();
        assert_eq!(view(session).setback.map(|it| it.en).as_deref(), expected);
    }
}

#[test]
fn a_solution_survives_changes_of_the_run_in_texts_and_links() {
    let mut session = at_end(RAFT);
    let solved = at_end(&session.solution("successor").unwrap());
    session.timeline.seek(BranchId(0), 0);
    session.timeline.act_now(ActionKind::Crash(NodeId(1))).unwrap();
    let copies = [
        at_end(&session.text()),
        at_end(&session.changed("nodes 7").unwrap()),
        at_end(&session.new_run(Fields(&format!("template={RAFT}\0nodes=1"))).unwrap()),
        Session::from_link(&session.link(true).unwrap()).unwrap(),
    ];
    for mut copy in copies {
        let again = &mut at_end(&copy.solution("successor").unwrap());
        assert_eq!(again.world().fingerprint(), solved.world().fingerprint());
        assert_eq!(view(again).goals[0].reached_at, Some(again.cursor().length));
    }
}

#[test]
fn a_new_run_adapts_the_steps_of_its_template() {
    let template = "protocol raft\ntitle Old\nopen-at 3\nworkload queue\ndisk n5 term 2\nnote Five nodes.\n\
                    crash n4\ncrash n5\ninvoke A get x\n";
    let new_run =
        |form| at_end(RAFT).new_run(Fields(&format!("template={template}\0{form}"))).unwrap();
    let expected = "protocol raft\ntitle New\nnodes 2\nopen-at 2\n\ncrash n2\ninvoke A get x\n";
    assert_eq!(new_run("nodes=2\0workload=\0title=New"), expected);
    assert_eq!(new_run("nodes=5"), at_end(template).text());
}

#[test]
fn a_manual_run_continues_with_the_oldest_message_and_then_by_time() {
    let mut session =
        at_end("protocol raft\nnodes 3\npace manual\nwithout pre-vote\ntimeout n1 election\n");
    assert!(!session.timeline.forward());
    session.timeline.set_continuing(true);
    assert!(session.next().unwrap().text.as_str().starts_with("deliver n1->n2 RequestVote"));
    while !session.messages().is_empty() {
        assert!(session.timeline.forward());
    }
    assert_eq!(session.next().unwrap().text, "timeout n1 heartbeat");
    (0..20).for_each(|_| assert!(session.timeline.forward()));
    assert_eq!(at_end(&session.text()).world().fingerprint(), session.world().fingerprint());
}
