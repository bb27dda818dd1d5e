//! The labels of the messages of Python models.

use crate::session::Session;
use consensus_playground::scenario::presets;
use consensus_playground::timeline::BranchId;

/// The label and colour of each message that is in flight at one of the first steps.
fn labels(text: &str) -> Vec<(String, u64)> {
    let mut session = Session::from_text(text).unwrap();
    let mut all = Vec::new();
    for step in 0..60 {
        session.timeline_mut().seek(BranchId(0), step);
        for id in session.messages().chunks(9).map(|row| row[0] as u32) {
            let label =
                session.label(id, None, false).map(|it| (it.short.to_string(), it.period)).unwrap();
            if !all.contains(&label) {
                all.push(label);
            }
        }
    }
    all
}

/// The label and colour of `message`, which n1 sends in a minimal model. `inputs` are the handler's
/// parameters.
fn sent(message: &str, inputs: &str, rest: &str) -> (String, u64) {
    let kind = message.split('(').next().unwrap();
    let text = format!(
        "protocol written\nnodes 2\npace by-hand\n\nprogram\nmemory(a = 0)\n\
         def on_start():\n    if me == 0:\n        send(1, {message})\n\
         def on_{kind}(sender, {inputs}):\n    pass\n{rest}\n"
    );
    labels(&text).remove(0)
}

#[test]
fn without_asking_fields_are_named_and_plain() {
    for (message, inputs, label) in [
        ("Vote(2, False)", "term, granted", "Vote: term 2, not granted"),
        ("Hi(me, me + 1)", "origin, hops", "Hi: origin n1, hops 1"),
        ("Count(3)", "count", "Count: 3"),
        ("Log([], None)", "log, best", "Log"),
        ("Log([(1, 'a'), (1, 'b'), (2, 'c')])", "log", "Log: log (3)"),
        ("Put((0, 1, 1, 0), 'x', 'tea')", "client, key, value", "Put: x, tea"),
        ("Won(1, {0, 1})", "leader, votes", "Won: leader n2, …"),
        ("Won({0, 1})", "votes", "Won: votes n1, n2"),
    ] {
        assert_eq!(sent(message, inputs, "").0, label);
    }
}

#[test]
fn a_text_gives_words_and_a_colour_and_a_mistake_gives_the_usual_label() {
    let given = |words: &str, body: &str| {
        let rest = format!("show(message = 'Won', {words})\ndef f(count):\n    return {body}");
        sent("Won(1, 3)", "leader, count", &rest)
    };
    assert_eq!(given("label = '{leader} won', colour = 'count'", "0"), ("n2 won".into(), 3));
    assert_eq!(given("colour = 4", "0").1, 4);
    assert_eq!(given("colour = 'f'", "count + node_count()").1, 5);
    assert_eq!(given("label = 'f'", "('{leader}: {} of {}', count, 9)").0, "n2: 3 of 9");
    assert_eq!(given("label = 'f'", "'ab' * 99").0, format!("{}a…", "ab".repeat(12)));
    for body in ["my.a", "1 // 0", "None", "send(0, Won(0, 0))", "[a for a in range(99999)]"] {
        assert_eq!(given("label = 'f'", body).0, "Won: leader n2, count 3", "{body}");
    }
}

#[test]
#[ignore = "large"]
fn built_in_examples_label_every_message_in_the_terms_of_the_field() {
    let mut all = Vec::new();
    for preset in presets::all().iter().filter(|it| it.id.starts_with("written/")) {
        for (label, _) in labels(preset.text) {
            // A default label begins with the capitalised message kind, whereas a model's own label does not.
            let mut letters = label.chars();
            let is_usual = letters.next().is_some_and(char::is_uppercase)
                && letters.next().is_some_and(char::is_lowercase);
            assert!(!is_usual && !label.ends_with('…'), "{}: {label}", preset.id);
            all.push(label);
        }
    }
    for label in
        ["token 2", "write, token 1", "ack: n2 alive (inc. 2)", "insert Y after (2, n1)", "marker"]
    {
        assert!(all.iter().any(|known| known == label), "{label}");
    }
}

#[test]
fn a_past_or_future_message_has_the_label_that_it_has_in_flight() {
    let mut session = Session::from_text("protocol raft\nnodes 3\nstep 200").unwrap();
    let mut seen = Vec::new();
    for step in 0..200 {
        session.timeline_mut().seek(BranchId(0), step);
        let ids = Vec::from_iter(session.messages().chunks(9).map(|row| row[0] as u32));
        seen.extend(ids.into_iter().map(|id| (id, step, session.label(id, None, true).unwrap())));
    }
    assert!(seen.len() > 100);
    session.timeline_mut().seek(BranchId(0), 100);
    for (id, step, label) in seen {
        assert_eq!(session.label(id, Some(step), true), Some(label));
    }
    assert_eq!(session.cursor().index, 100);
    assert_eq!(
        session.label(0, Some(u64::MAX), true),
        None,
        "it was delivered long before the end"
    );
}
