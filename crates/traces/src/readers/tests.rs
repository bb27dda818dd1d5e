//! Small traces of each format, and their mistakes.

use serde_json::{Value, json};

use super::read;
use crate::picture;

/// The lines about arrivals, losses and the verdict.
fn told(text: &str, expression: Option<&str>) -> Vec<String> {
    let mut trace = read(text, expression).unwrap();
    assert!(trace.events.is_sorted_by(|one, other| one.at <= other.at));
    assert_eq!(read(&trace.lines().collect::<Vec<_>>().join("\n"), None).unwrap(), trace);
    trace.events.retain(|event| !event.is_omission());
    let mut lines = Vec::new();
    picture::lines(&trace, 0.0..=f64::INFINITY, &mut |line| lines.push(line[12..].to_owned()));
    lines
        .iter()
        .filter(|line| {
            [" ", "holds:", "violated:", "inconclusive:", "note:"]
                .iter()
                .any(|start| line.starts_with(start))
        })
        .map(|line| line.trim().into())
        .collect()
}

fn etcd(ts: f64, name: &str, nid: &str, role: &str, to: Option<&str>) -> String {
    let msg = to.map(|to| {
        json!({ "type": "MsgVote", "term": 2, "from": "1", "to": to, "entries": 0, "logTerm": 0,
            "index": 0, "commit": 0, "reject": false })
    });
    let state = json!({ "term": 2, "commit": 0 });
    let event =
        json!({ "name": name, "nid": nid, "state": state, "role": role, "log": 0, "msg": msg });
    format!("{}\r\n", json!({ "ts": ts, "event": event }))
}

#[test]
fn etcd_messages_are_matched_though_clocks_differ() {
    let mut text = "an ordinary line of the log\n".to_owned()
        + &etcd(1.0, "ReceiveRequestVoteRequest", "2", "StateFollower", Some("2"))
        + &etcd(2.0, "SendRequestVoteRequest", "1", "StateCandidate", Some("2"))
        + &etcd(3.0, "SendRequestVoteRequest", "1", "StateCandidate", Some("3"))
        + &etcd(4.0, "BecomeLeader", "1", "StateLeader", None);
    let lines = told(&text, None);
    let lost = "lost (not received in this trace): 1 -> 3 MsgVote";
    assert_eq!(lines[..2], ["arrives: 1 -> 2 MsgVote", lost]);
    assert!(lines[2].contains("violates none of the five properties"), "{lines:?}");
    text += &etcd(5.0, "BecomeLeader", "3", "StateLeader", None);
    let broken = "violated: Election Safety is violated on line 6: nodes 1 and 3 both lead term 2.";
    assert_eq!(told(&text, None)[2], broken);
    let error = read(&text.replace("\"log\":0,", ""), None).unwrap_err();
    assert!(error.line == Some(2) && error.column.is_some());
    assert_eq!(error.message, "expected an event of etcd/raft: missing field `log`");
}

#[test]
fn equal_messages_are_matched_in_order_and_none_is_invented() {
    let line = |(ts, c): (usize, char)| {
        let (name, nid) = if c == 's' { ("Send", "1") } else { ("Receive", "2") };
        etcd(ts as f64, name, nid, "StateFollower", Some("2"))
    };
    let trace = read(&"sssrrs".char_indices().map(line).collect::<String>(), None).unwrap();
    let arrivals: Vec<_> =
        trace.events.iter().filter(|it| it.to.is_some()).map(|it| it.due).collect();
    assert_eq!(arrivals, [None, Some(3000.0), Some(4000.0), None]);
}

#[test]
fn ccf_is_read_with_old_and_new_names() {
    let state =
        |key: &str, id: &str| json!({ key: id, "current_view": 3, "last_idx": 0, "commit_idx": 0 });
    let old = |function: &str, id: &str| {
        json!({ "event": { "function": function }, "state": state("my_node_id", id),
            "paket": { "msg": 3 }, "from": "0", "to": "1" })
    };
    let new = |function: &str, id: &str| {
        json!({ "function": function, "state": state("node_id", id),
            "packet": { "msg": "raft_request_vote" }, "from_node_id": "0", "to_node_id": "1" })
    };
    let steps = [
        ("send_request_vote", "0"),
        ("recv_request_vote", "1"),
        ("become_leader", "0"),
        ("become_leader", "1"),
    ];
    for step in [&old as &dyn Fn(&str, &str) -> Value, &new] {
        let lines = steps.map(|(function, id)| json!({ "msg": step(function, id) }).to_string());
        let broken =
            "violated: Election Safety is violated on line 4: nodes 0 and 1 both lead term 3.";
        assert_eq!(told(&lines.join("\n"), None), ["arrives: 0 -> 1 request_vote", broken]);
        assert!(
            told(&lines[..3].join("\n"), None)[1].starts_with("holds: No term has two leaders")
        );
        assert!(told(&lines[..2].join("\n"), None)[1].starts_with("inconclusive: No node leads"));
    }
}

#[test]
fn shiviz_draws_direct_causes_in_every_layout() {
    let entries = [
        ("c1", r#"{"a":1,"b":2,"c1":1}"#, "done"),
        ("a", r#"{"a":1}"#, "ask"),
        ("b", r#"{"a":1,"b":1}"#, "asked"),
        ("b", r#"{"a":1,"b":2}"#, "pass on"),
    ];
    let log = |layout: &str| {
        let entry = |(host, clock, event)| {
            layout.replace('H', host).replace('C', clock).replace('E', event)
        };
        entries.map(entry).concat()
    };
    let arrows = ["arrives: a -> b ask", "arrives: b -> host c1 pass on"];
    let expression = r"\[(?<host>\w{1,2})\] (?<event>.*) (?<clock>{.*})";
    assert_eq!(told(&log("E\r\nH C\r\n"), None), arrows);
    assert_eq!(told(&log("H C\nE\n"), None), arrows);
    assert_eq!(told(&log("[H] E C\n").replace('"', "\\\""), Some(expression)), arrows);
    assert_eq!(told(&format!("{expression}\n\n{}", log("[H] E C\n")), None), arrows);
}

#[test]
fn wrong_logs_are_told_with_their_line() {
    for (text, expression, words) in [
        (" \n", None, "the file is empty"),
        ("hello", None, "line 1: expected the first line of a recorded run, a trace of etcd/raft"),
        ("x", Some("(?<host>"), "the expression cannot be read"),
        ("x", Some("(?<host>.)"), "no group `clock`"),
        ("x", Some("(?<host>a)(?<clock>b)(?<event>c)"), "matches nothing"),
        ("x\na {\"a\":1}\ny\nb {\"a\":1}", None, "line 4: expected a vector clock"),
        ("x\na {\"a\":1}\ny\na {\"a\":1}", None, "line 4: event 1 of a is also on line 2"),
        ("x\na {\"a\":1,\"b\":1}\ny\nb {\"a\":1,\"b\":1}", None, "line 2: this event follows"),
    ] {
        let error = read(text, expression).unwrap_err().to_string();
        assert!(error.contains(words), "{text}: {error}");
    }
}

#[test]
fn a_trace_without_a_leader_is_no_pass() {
    let text = etcd(1.0, "BecomeFollower", "1", "StateFollower", None);
    assert!(told(&text, None)[0].starts_with("inconclusive: No node leads"));
}

#[test]
fn the_whole_lines_of_a_file_that_is_cut_off_are_read() {
    let ours = "{\"trace\":1,\"nodes\":[\"n0\"]}\n{\"at\":0,\"do\":\"start\",\"node\":\"n0\"}\n";
    let last = r#"{"at":1.5,"do":"log","node":"n0","text":"a \"b\"","holds":true}"#;
    for end in 1..last.len() {
        let trace = read(&[ours, &last[..end]].concat(), None).unwrap();
        let verdict = trace.verdict().unwrap();
        assert_eq!((trace.events.len(), verdict.result()), (2, None), "{end}");
        assert!(verdict.text.as_ref().unwrap().contains("cut off in line 3"));
    }
    assert_eq!(read(&[ours, last].concat(), None).unwrap().verdict(), None);
    let in_the_middle = [ours, &last[..9], "\n", last].concat();
    let error = read(&in_the_middle, None).unwrap_err();
    assert!(error.line == Some(3) && error.message.starts_with("expected an event"));
    let leader = etcd(1.0, "BecomeLeader", "1", "StateLeader", None);
    let cut = read(&[&leader, &leader[..60]].concat(), None).unwrap();
    assert_eq!(cut.verdict().unwrap().result(), None);
}

#[test]
fn the_first_of_several_executions_is_shown() {
    let usual = "=== one ===\na {\"a\":1}\nbegins\n=== two ===\na {\"a\":1}\nbegins again\n";
    let expression = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
    let own = format!("{expression}\n^-- (?<trace>.*) --$\n{}", usual.replace("===", "--"));
    for (text, expression) in [(usual, Some(expression)), (usual, None), (&own, None)] {
        let events = read(text, expression).unwrap().events;
        let texts: Vec<&str> = events.iter().filter_map(|event| event.text.as_deref()).collect();
        assert_eq!(texts, ["The log has 2 executions. The first is shown.", "begins"]);
    }
}

#[test]
fn the_text_of_an_event_does_not_decide_the_format() {
    for text in [r#"saw {"nid": 3}"#, r#"{"current_view": 3}"#, "{"] {
        let log = format!("a {{\"a\":1}}\nstart\nb {{\"b\":1}}\n{text}");
        assert_eq!(read(&log, None).unwrap().header.source, "ShiViz");
    }
}

#[test]
fn the_conclusion_states_all_input_that_was_not_used() {
    let leader = etcd(1.0, "BecomeLeader", "1", "StateLeader", None);
    let rival = etcd(2.0, "BecomeLeader", "2", "StateLeader", None);
    let one_line = "Skipped 1 line that is no event, from line 2.";
    for (text, omitted) in [
        (format!("{leader}\n"), ""),
        (leader.clone() + &rival.replace("\"nid\":", "\"nid\" :"), one_line),
        (
            format!("up\n\n{leader}{rival}down\n"),
            "Skipped 2 lines that are no events, from line 1.",
        ),
        (
            leader.clone() + &rival.replace("2.0", "\"noon\""),
            "The order of the lines replaces the times, since line 2 has no number as ts.",
        ),
        ("=== one ===\na {\"a\":1}\nx\nb {\"b\":1}\ny\n".to_owned(), ""),
        (
            "x\na {\"a\":1}\nnoise\ny\nb {\"b\":1}\n".to_owned(),
            "Skipped 1 line that is no event, from line 3.",
        ),
        (
            "a {\"a\":1}\nx\n=== two ===\na {\"a\":1}\nx\n".to_owned(),
            "The log has 2 executions. The first is shown.",
        ),
        (
            "{\"trace\":1,\"nodes\":[]}\n{\"at\":1,\"do\":\"verdct\"}\n".to_owned(),
            "Skipped 1 event of an unknown kind.",
        ),
    ] {
        let trace = read(&text, None).unwrap();
        let converted = read(&trace.lines().collect::<Vec<_>>().join("\n"), None).unwrap();
        for conclusion in [trace.conclusion(), converted.conclusion()] {
            let texts: Vec<&str> = conclusion.omitted().iter().map(|it| it.text.as_str()).collect();
            assert_eq!(texts.join(" "), omitted, "{text}");
        }
    }
}
