//! Tests of the space-time diagram at chosen steps of scenarios.

use super::model::{Content, Relation, Role};
use super::*;
use consensus_playground::timeline::BranchId;

fn scenario(id: &str) -> String {
    std::fs::read_to_string(format!("{}/../../scenarios/{id}.txt", env!("CARGO_MANIFEST_DIR")))
        .unwrap()
}

fn diagram(text: &str, step: Option<u64>) -> SpaceTime {
    let mut session = Session::from_text(text).unwrap();
    let step = step.unwrap_or(session.cursor().length);
    session.timeline_mut().seek(BranchId(0), step);
    session.space_time(512, None, 0).diagram
}

fn links(id: &str, step: Option<u64>, role: Role) -> Vec<(u16, u16)> {
    let SpaceTime { mut messages, now, .. } = diagram(&scenario(id), step);
    messages.retain(|it| it.sent <= now);
    let mut links: Vec<_> =
        messages.iter().filter(|it| it.role == role).map(|it| (it.from, it.to)).collect();
    links.sort_unstable();
    links
}

fn column_names(diagram: &SpaceTime) -> String {
    let columns = &diagram.phases.as_ref().unwrap().columns;
    columns.iter().map(|it| it.name.as_str()).collect::<Vec<_>>().join(", ")
}

#[test]
fn messages_have_the_roles_that_their_figure_is_about() {
    assert_eq!(links("written/one-liar-of-four", None, Role::Enabling), [(1, 2), (3, 2)]);
    assert_eq!(links("written/past-and-future", None, Role::Reordered), [(0, 2), (1, 2)]);
    assert_eq!(links("written/money-counted", None, Role::InChannel), [(0, 1)]);
    assert_eq!(links("written/money-counted", None, Role::Orphan), []);
    assert_eq!(links("written/coin-counted-twice", None, Role::Orphan).len(), 1);
    assert_eq!(links("written/late-holder", None, Role::Refused), [(1, 0)]);
    assert_eq!(links("abd/write-then-read", Some(3), Role::Late), []);
    assert_eq!(
        links("abd/write-then-read", Some(14), Role::Late),
        [(0, 2), (0, 2), (2, 0), (2, 0)]
    );
}

#[test]
fn clocks_are_numbers_and_vectors_are_compared() {
    let contents = |id| diagram(&scenario(id), None).stamps.into_iter().map(|it| it.content);
    assert!(contents("written/hlc-skew").any(|it| it == Content::Reading { ms: 70 }));
    let interval = Content::Interval { from: 95, to: 135 };
    assert!(contents("written/truetime-commit-wait").any(|it| it == interval));
    for (entries, signs, relation) in [
        ([1, 0, 0], [0, -1, 0], Relation::Past),
        ([1, 1, 0], [0, 0, 0], Relation::Chosen),
        ([2, 0, 0], [1, -1, 0], Relation::Concurrent),
        ([1, 1, 2], [0, 0, 1], Relation::Future),
    ] {
        let vector = Content::Vector { entries: entries.into(), signs: signs.into(), relation };
        assert!(contents("written/past-and-future").any(|it| it == vector), "{vector:?}");
    }
}

#[test]
fn a_later_request_and_its_view_change_follow_the_earlier_replies() {
    let text = "protocol written pbft-log\nnodes 7\nclients 0\naction n7 request\nrun 200\n\
                action n7 request\nrun 200\ncrash n1\naction n7 request\nrun 900";
    let names = column_names(&diagram(text, None));
    let round = "request, pre-prepare, prepare, commit, reply";
    assert!(
        names.starts_with(&format!("{round}, {round}, checkpoint, request, view change")),
        "{names}"
    );
}

#[test]
fn no_new_answer_is_in_a_column_before_the_message_that_it_answers() {
    for (source, start) in [
        ("pbft-log\nnodes 5", "action n5 request\nrun 300\naction n5 request"),
        ("pbft\nnodes 4", "command n1 propose n1\ncrash n1"),
        ("hotstuff\nnodes 4", "command n1 propose n1"),
        ("reliable-broadcast\nnodes 4", "command n1 say n1"),
        ("coin-agreement\nnodes 4", ""),
    ] {
        for seed in 0..4 {
            let text = format!(
                "protocol written {source}\nclients 0\nseed {seed}\nnetwork delay 1..60\n{start}\nrun 600"
            );
            let diagram = diagram(&text, None);
            let (names, all) = (column_names(&diagram), &diagram.messages);
            let is_new = |message: &&model::Message| {
                let mut earlier = all.iter().filter(|it| it.sent < message.sent);
                earlier.all(|it| (it.from, it.wording) != (message.from, message.wording))
            };
            for message in all.iter().filter(is_new) {
                let cause = messages::trigger(all, message.sent);
                assert!(cause.is_none_or(|it| all[it].column <= message.column), "{text}: {names}");
            }
        }
    }
}

#[test]
fn retransmissions_add_no_columns() {
    let text = "protocol written reliable-broadcast\nnodes 4\ncommand n1 say n1\nrun 600";
    assert_eq!(column_names(&diagram(text, None)), "initial, echo, ready");
}

#[test]
fn updates_add_up_to_the_diagram_of_a_jump() {
    let [mut played, mut jumped] =
        [(); 2].map(|()| Session::from_text(&scenario("raft/figure-8")).unwrap());
    let (mut known, mut kept) = (Update::default(), 0);
    for step in (0..60).chain([20, 3, 70]) {
        played.timeline_mut().seek(BranchId(0), step);
        jumped.timeline_mut().seek(BranchId(0), step);
        let mut update = played.space_time(16, None, known.revision);
        update.diagram.steps.splice(..0, known.diagram.steps.drain(..update.kept_steps));
        update.diagram.messages.splice(..0, known.diagram.messages.drain(..update.kept_messages));
        assert_eq!(update.diagram, jumped.space_time(16, None, 0).diagram, "step {step}");
        kept += update.kept_messages;
        known = update;
    }
    assert!(kept > 0);
}

/// The diagram after `steps` for a register whose copy on `n2` is wrong unless it equals that on `n1`. The
/// nodes `n3` and `n4` write to the copy on `n2`.
fn copied_register(steps: &str) -> SpaceTime {
    let program = r#"
memory(value=1)

def action_write():
    send(1, Store(value=me - 1))

def on_Store(sender, value):
    my.value = value

def stored(nodes):
    if me > 1:
        return None
    if my.value != nodes[0].value:
        return (f"x = {my.value}", "stale", "bad")
    return f"x = {my.value}"

show(arrange="lanes", band="stored")
"#;
    diagram(&format!("protocol written\nnodes 4\npace manual\n{steps}\nprogram\n{program}"), None)
}

#[test]
fn a_band_keeps_its_value_beside_its_warning() {
    let diagram = copied_register("action n4 write\ndeliver n4->n2 Store");
    let bands: Vec<_> = diagram
        .bars
        .iter()
        .map(|it| (it.node, it.step, it.text.as_str(), it.note.as_str()))
        .collect();
    assert_eq!(bands, [(0, 0, "x = 1", ""), (1, 0, "x = 1", ""), (1, 2, "x = 2", "stale")]);
    assert!(diagram.bars.iter().all(|it| it.kind == model::BarKind::Band));
}

#[test]
fn a_message_that_stores_a_wrong_value_is_delayed_only_if_it_was_overtaken() {
    let roles =
        |steps| copied_register(steps).messages.iter().map(|it| it.role).collect::<Vec<_>>();
    let sent = "action n4 write\naction n3 write\n";
    let in_order = format!("{sent}deliver n4->n2 Store\ndeliver n3->n2 Store");
    let overtaken = format!("{sent}deliver n3->n2 Store\ndeliver n4->n2 Store");
    assert_eq!(roles(sent), [Role::Usual, Role::Usual]);
    assert_eq!(roles(&in_order), [Role::Harmful, Role::Usual]);
    assert_eq!(roles(&overtaken), [Role::Delayed, Role::Usual]);
}

#[test]
fn a_node_is_idle_if_nothing_in_the_whole_run_concerns_it() {
    assert_eq!(copied_register("action n4 write").idle, [2]);
    assert_eq!(copied_register("action n4 write\ncrash n3").idle, [0; 0]);
    // The Billing node gets no message either, but is not idle, because a callout at the last step points at
    // it.
    assert_eq!(diagram(&scenario("written/exactly-once-dual-write"), Some(1)).idle, [3]);
}
