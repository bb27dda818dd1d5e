//! Tests of the source-level debugger, on built-in scenarios and small runs.

use serde_json::{Value, json};

use super::*;
use consensus_playground::scenario::presets;
use consensus_playground::timeline::BranchId;

const ELECTION: &str = "protocol written election\npace by-hand\nwithout one-vote-a-term\n\
    timeout n1 election\ntimeout n2 election\ndeliver n1->n3 RequestVote\ndeliver n2->n3 RequestVote\n\
    deliver n3->n1 Vote\ndeliver n3->n2 Vote\n";

fn at(text: &str, step: u64) -> Session {
    let mut session = Session::from_text(text).unwrap();
    session.timeline.seek(BranchId(0), step);
    session
}

fn ask(session: &mut Session, query: &str) -> CodeView {
    session.code(Fields(&query.replace('&', "\0")))
}

fn focused(view: &CodeView) -> &CodeLine {
    let CodeFocus { trace, position } = view.focus.unwrap();
    &view.traces[trace].lines[position]
}

fn focused_text(view: &CodeView) -> &str {
    view.source.as_ref().unwrap().lines().nth(focused(view).line as usize - 1).unwrap().trim()
}

/// Asks the debugger to run to the first source line that contains `text`. `rest` holds more query fields.
fn run_to(session: &mut Session, text: &str, rest: &str) -> CodeView {
    let line = ask(session, "").source.unwrap().lines().position(|it| it.contains(text)).unwrap();
    ask(session, &format!("line={}&{rest}", line + 1))
}

fn effects(view: &CodeView) -> Value {
    view.effects.iter().map(|it| json!([it.kind, it.text, it.detail])).collect()
}

#[test]
fn a_second_vote_opens_at_the_rule_that_is_off() {
    let view = ask(&mut at(ELECTION, 4), "");
    assert_eq!((view.node, &*view.traces[0].name), (Some(2), "on_RequestVote"));
    let conditions =
        focused(&view).conditions.iter().map(|it| json!([it.holds, it.detail, it.rule]));
    let rule = json!({"id": "one-vote-a-term", "on": false});
    let expected =
        json!([[false, "n1 ≠ None", null], [false, "n1 ≠ n2", null], [true, null, rule]]);
    assert_eq!(Value::from_iter(conditions), expected);
    assert_eq!(json!(view.rules), json!([rule]));
    assert_eq!(
        json!(view.changes),
        json!([{"name": "voted_for", "label": "voted_for", "old": "n1", "new": "n2"}])
    );
    let expected =
        json!([["set-timer", "election", "150–300 ms"], ["send", "Vote(1, True)", "n2"]]);
    assert_eq!(effects(&view), expected);
}

#[test]
fn a_violation_opens_at_its_invariant_unless_the_handler_is_asked_for() {
    let session = &mut at(ELECTION, 6);
    assert_eq!(focused(&ask(session, "")).conditions[0].detail.as_deref(), Some("1 ≠ 2"));
    assert_eq!(focused_text(&ask(session, "at=handler")), "my.votes.add(sender)");
}

const DESIGN: &str = "protocol written\nnodes 2\npace by-hand\n\
    action n2 pick\ncrash n2\nrestart n2\naction n1 fail\nprogram
disk(starts = 0, owner = None)
ghost(picks = 0)
def on_start():
    my.starts += 1
def action_pick():
    my.owner = choose([me])
    ghost.picks += 1
def action_fail():
    my.starts = 9
    print('undone')
    assert my.starts < 2, 'too many'
def always_unowned(nodes):
    return all(a.owner == None for a in nodes)
";

#[test]
fn starts_actions_restarts_and_failures_have_traces() {
    let [start, pick, crash, restart, fail] =
        [0, 1, 2, 3, 4].map(|step| ask(&mut at(DESIGN, step), ""));
    assert_eq!(Vec::from_iter(start.traces.iter().map(|it| it.node)), [Some(0), Some(1)]);
    assert_eq!(effects(&pick), json!([["choice", "n2", "n2"]]));
    assert_eq!(json!(focused(&pick).witnesses), json!([{"name": "a", "value": "n2"}]));
    assert_eq!(focused(&pick).conditions[0].detail.as_deref(), Some("n2 ≠ None"));
    assert!(crash.traces.is_empty() && crash.focus.is_none());
    assert_eq!(
        json!(focused(&restart).changes),
        json!([{"name": "starts", "label": "starts", "old": "1", "new": "2"}])
    );
    assert_eq!(focused(&fail).error.as_ref().map(stdx::Phrase::as_str), Some("too many"));
    assert!(fail.changes.is_empty() && fail.effects.is_empty());
}

#[test]
fn a_liveness_violation_opens_at_its_property_at_the_end_of_the_run() {
    let source = "program\nmemory(on=False, done=False)\ndef on_start():\n    set_timer('flip', 500)\n\
        def timeout_flip():\n    my.on = not my.on\n    set_timer('flip', 500)\n\
        def eventually_on(nodes):\n    return nodes[0].on\n\
        def eventually_done(nodes):\n    return all(n.done for n in nodes)\n";
    let last = |steps: &str, before_end: u64, query: &str| {
        let session = &mut at(&format!("protocol written\nnodes 1\n{steps}\n{source}"), 0);
        session.timeline.seek(BranchId(0), session.timeline.length(BranchId(0)) - before_end);
        ask(session, query)
    };
    let is_violated = |view: CodeView| view.traces.iter().any(|it| it.node.is_none());
    for steps in ["pace by-hand\nloop\ntimeout n1 flip\ntimeout n1 flip", "run 11000"] {
        let view = last(steps, 0, "");
        assert_eq!(view.traces.last().unwrap().name, "eventually_done", "{steps}");
        assert_eq!(focused_text(&view), "return all(n.done for n in nodes)");
        assert_eq!(json!(focused(&view).witnesses), json!([{"name": "n", "value": "n1"}]));
        assert!(!is_violated(last(steps, 1, "")) && !is_violated(last(steps, 0, "playing=true")));
    }
    assert!(!is_violated(last("run 3000", 0, "")), "it may still become true");
}

#[test]
fn a_field_leads_to_its_last_change() {
    for (text, from, query, expected) in [
        (ELECTION, 6, "field=voted_for&node=2", Some((4, "my.voted_for = sender"))),
        (ELECTION, 4, "field=voted_for&node=2&earlier=true", Some((3, "my.voted_for = sender"))),
        (ELECTION, 6, "field=term&node=2", Some((3, "my.term = term"))),
        (ELECTION, 6, "field=role&node=2", None),
        (ELECTION, 6, "field=term&node=3", None),
        (DESIGN, 4, "field=starts&node=0", Some((0, "my.starts += 1"))),
        (DESIGN, 4, "field=ghost.picks&node=0", Some((1, "ghost.picks += 1"))),
        (
            "protocol written election\ntimeout n1 election\nstep 900",
            900,
            "field=term&node=0",
            Some((1, "my.term += 1")),
        ),
    ] {
        let view = ask(&mut at(text, from), query);
        match expected {
            Some(place) => assert_eq!(
                (view.search, (view.step, focused_text(&view))),
                (Some(CodeSearch::Found), place)
            ),
            None => assert_eq!((view.search, view.step), (Some(CodeSearch::NotFound), from)),
        }
    }
}

#[test]
fn a_line_is_reached_in_this_step_in_a_recorded_one_or_beyond_the_end() {
    let session = &mut at(ELECTION, 0);
    for (text, rest, search, step) in [
        ("voted_for = sender", "until=2", CodeSearch::NotFound, 0),
        ("voted_for = sender", "until=3", CodeSearch::Found, 3),
        ("voted_for = sender", "trace=0&position=0", CodeSearch::Found, 3),
        ("voted_for = sender", "", CodeSearch::Found, 4),
        ("# A node votes", "", CodeSearch::NoCode, 4),
        ("latest = max", "", CodeSearch::NoCode, 4),
        ("def on_start", "", CodeSearch::Limit, 4),
    ] {
        let view = run_to(session, text, rest);
        assert_eq!(
            (view.search, view.step, session.cursor().length),
            (Some(search), step, 6),
            "{text}"
        );
        assert_eq!(focused_text(&view).contains(text), search == CodeSearch::Found);
    }
    let view = run_to(session, "def timeout_heartbeat", "");
    assert!(view.step > 6 && focused_text(&view) == "def timeout_heartbeat():");
    assert_eq!(at(&session.text(), view.step).world().fingerprint(), session.world().fingerprint());
    assert_eq!(run_to(&mut at(DESIGN, 4), "on_start", "").search, Some(CodeSearch::NotFound));
}

#[test]
fn a_built_in_protocol_has_rules_changes_and_messages() {
    let text = "protocol raft\nnodes 3\npace by-hand\ntimeout n1 election\n\
                deliver n1->n3\ndeliver n3->n1\ndeliver n1->n3\ndeliver n3->n1\ncrash n2";
    let session = &mut at(text, 6);
    let elected = ask(session, "field=log&node=0");
    assert!(elected.step == 5 && elected.source.is_none() && elected.traces.is_empty());
    assert!(
        elected.changes.iter().any(|it| it.name == "log 1" && it.old.is_empty()),
        "{elected:?}"
    );
    assert!(elected.effects.iter().any(|it| it.kind == "set-timer" && it.text == "heartbeat"));
    let standing = ask(session, "field=term&node=0");
    assert_eq!(json!(standing.rules), json!([{"id": "election-needs-majority", "on": true}]));
    assert_eq!(
        json!(standing.changes[1]),
        json!({"name": "voted for", "label": "voted for", "old": "nobody", "new": "n1"})
    );
    assert_eq!(effects(&standing)[0], json!(["send", "vote T1?", "n2"]));
}

#[test]
#[ignore = "large"]
fn traced_steps_are_the_real_ones_in_every_built_in_scenario() {
    let (mut handlers, mut violations) = (0, 0);
    for preset in presets::all().into_iter().filter(|it| it.id.starts_with("written/")) {
        let mut session = at(preset.text, 0);
        let tracing = Tracing::of(session.world()).unwrap();
        let mut traced = tracing.attach(session.world(), true);
        for step in 0..session.cursor().length {
            let (before, action) = (session.world().clone(), session.timeline.next());
            let traces = traced.step(action.as_ref()).unwrap();
            session.timeline.forward();
            let (world, place) = (session.world(), format!("{} after {step}", preset.id));
            let [real, copy] = [world, &traced.world].map(|it| (it.fingerprint(), it.work()));
            assert_eq!(real, copy, "{place}");
            if let [(_, trace)] = &traces[..] {
                handlers += 1;
                assert!(!trace.is_abridged, "{place}");
                for change in summary::of(&before, action.as_ref(), world).changes {
                    let mut writes = trace.lines.iter().flat_map(|line| &line.changes);
                    let is_it = |it: &language::trace::Change| {
                        change.name == *it.name && (change.new == it.new || it.new.contains('…'))
                    };
                    assert!(writes.any(is_it), "{place}: {change:?}");
                }
            }
            if world.violations().len() > before.violations().len() {
                violations += 1;
                let view = ask(&mut session, "");
                let line = focused(&view);
                let is_false = line.kind == "return" && line.value.as_deref() != Some("True");
                assert!(is_false || line.error.is_some(), "{place}: {line:?}");
                assert_eq!(session.world().fingerprint(), real.0, "{place}");
            }
        }
    }
    println!("{handlers} handlers, {violations} violations");
    assert!(handlers > 2_000 && violations > 40);
}
