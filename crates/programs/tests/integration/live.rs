//! A run that is watched does what it is told, and tells what became of it.
#![cfg(unix)]

use std::ffi::OsString;
use std::path::Path;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::{JoinHandle, spawn};
use std::time::Duration;

use programs::host::{Asked, Report, Stop, live};
use programs::settings::Settings;
use programs::trace::{Event, Kind};
use programs::workload::Workload;
use serde_json::{Value, json};

/// Longer than anything here takes, on any machine.
const PATIENCE: Duration = Duration::from_secs(300);

struct Watched {
    orders: Sender<Asked>,
    events: Receiver<Event>,
    run: JoinHandle<Report>,
}

fn javascript(file: &str) -> Vec<OsString> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/nodes/javascript");
    vec!["node".into(), folder.join(file).into()]
}

impl Watched {
    fn new(workload: Workload, command: Vec<OsString>) -> Self {
        Watched::with(Settings { nodes: 3, rate: 0, ..Settings::new(workload, command) })
    }

    fn with(settings: Settings) -> Self {
        let settings = Settings { start_ms: PATIENCE.as_secs() * 1000, ..settings };
        let (orders, asked) = channel();
        let (sender, events) = channel();
        let mut observe = move |event: &Event| drop(sender.send(event.clone()));
        let run = spawn(move || live(&settings, &asked, &mut observe, &|| false));
        Watched { orders, events, run }
    }

    /// Gives an order; what became of it.
    fn order(&self, order: Value) -> Result<(), String> {
        let (sender, answer) = channel();
        let answered = Box::new(move |said| drop(sender.send(said)));
        let order = serde_json::from_value(order).unwrap();
        self.orders.send(Asked { order, answer: answered }).unwrap();
        answer.recv_timeout(PATIENCE).unwrap()
    }

    fn step(&self, text: &str) -> Result<(), String> {
        self.order(json!({ "do": "step", "text": text }))
    }

    /// Waits for an event.
    fn until(&self, is_it: impl Fn(&Event) -> bool) -> Event {
        self.all_until(is_it).pop().unwrap()
    }

    /// The same, with the events before it.
    fn all_until(&self, is_it: impl Fn(&Event) -> bool) -> Vec<Event> {
        let mut events = Vec::new();
        while !events.last().is_some_and(&is_it) {
            events.push(self.events.recv_timeout(PATIENCE).expect("it happens in time"));
        }
        events
    }

    /// Replays so many events; those of the new run, without its first.
    fn replay(&self, events: usize) -> Vec<Event> {
        self.order(json!({ "do": "replay", "events": events })).unwrap();
        self.until(|event| event.kind == Kind::Replay);
        self.all_until(|event| event.kind == Kind::Replayed)
    }

    fn end(self) -> Report {
        self.order(json!({ "do": "end" })).unwrap();
        self.run.join().unwrap()
    }
}

/// True for a message between two nodes.
fn is_between(event: &Event) -> bool {
    let is_node = |name: &Option<programs::message::Name>| {
        name.as_ref().is_some_and(|name| name.starts_with('n'))
    };
    event.kind == Kind::Say && is_node(&event.node) && is_node(&event.to)
}

#[test]
fn held_messages_are_delivered_changed_copied_and_dropped_one_by_one() {
    let run = Watched::new(Workload::Broadcast, javascript("broadcast.mjs"));
    run.order(json!({ "do": "pace", "times": 1.0 })).unwrap();
    run.order(json!({ "do": "hold" })).unwrap();
    run.step("invoke c1 broadcast 7 to n0").unwrap();
    let held = run.until(is_between);
    assert_eq!(held.due, None, "it waits for somebody");
    let msg = held.msg.unwrap();
    run.order(json!({ "do": "copy", "msg": msg })).unwrap();
    assert_eq!(run.until(|event| event.kind == Kind::Copy).of, held.msg);
    let refused = run.order(json!({ "do": "edit", "msg": msg, "body": { "message": 8 } }));
    assert!(refused.unwrap_err().contains("needs a field `type`"));
    run.order(json!({ "do": "deliver", "msg": msg })).unwrap();
    run.until(|event| event.kind == Kind::Arrive && event.msg == held.msg);
    let gone = run.order(json!({ "do": "drop", "msg": msg }));
    assert_eq!(gone.unwrap_err(), "that message is no longer on its way");

    // All that is held arrives in the end, when the nodes are asked what they know.
    let report = run.end();
    let verdict = report.verdict.unwrap();
    assert_eq!(verdict.holds, Some(true), "{:?}", verdict.sentences);
}

#[test]
fn steps_are_played_at_once_and_recorded_as_a_file_would_have_them() {
    let run = Watched::new(Workload::Broadcast, javascript("broadcast.mjs"));
    run.order(json!({ "do": "pace", "times": 1.0 })).unwrap();
    run.step("partition n0").unwrap();
    let step = run.until(|event| event.kind == Kind::Step).text.unwrap();
    assert!(step.starts_with("at ") && step.ends_with(" partition n0"), "{step}");
    run.step("crash n1").unwrap();
    run.step("restart n1").unwrap();
    run.until(|event| event.kind == Kind::Start && event.node.as_deref() == Some("n1"));
    assert!(run.step("run 500").unwrap_err().contains("a step that waits"));
    assert!(run.step("crash n7").unwrap_err().contains("n0 to n2"), "a node that there is not");
    run.step("invoke c1 broadcast 7 to n0").unwrap();
    assert_eq!(run.end().verdict.unwrap().holds, Some(true));
}

#[test]
fn a_program_that_fails_is_told_and_the_others_go_on() {
    let script = "process.stdin.on('data', (text) => {
        for (const line of String(text).trim().split('\\n')) {
            const { src, dest, body } = JSON.parse(line);
            if (body.type === 'echo' && dest === 'n1') { console.error('cannot'); process.exit(3); }
            console.log(JSON.stringify({ src: dest, dest: src, body:
                { ...body, type: body.type + '_ok', in_reply_to: body.msg_id } }));
        }
    });";
    let run = Watched::new(Workload::Echo, vec!["node".into(), "-e".into(), script.into()]);
    let refused = run.order(json!({ "do": "pace", "times": 1.0 })).unwrap_err();
    assert!(refused.contains("clocks of their own"), "{refused}");
    run.step("invoke c1 echo hello to n1").unwrap();
    let told = run.until(|event| event.kind == Kind::Remark).text.unwrap();
    assert!(told.starts_with("n1 ") && told.contains('3') && told.ends_with("\ncannot"), "{told}");
    run.step("invoke c2 echo hello to n2").unwrap();
    run.until(|event| event.kind == Kind::Return && event.node.as_deref() == Some("c2"));
    let Some(Stop::Fault(fault)) = run.end().stop else { panic!("the first fault is the result") };
    assert_eq!(&*fault.node, "n1");
}

#[test]
#[ignore = "large"]
fn a_replay_with_the_hosts_clock_repeats_every_event() {
    let raft = Settings::new(Workload::LinKv, javascript("raft.mjs"));
    let run = Watched::with(Settings { nodes: 3, loss_permille: 50, ..raft });
    run.step("crash n2").unwrap();
    run.order(json!({ "do": "hold" })).unwrap();
    run.step("restart n2").unwrap();
    run.order(json!({ "do": "pace", "times": 1.0 })).unwrap();
    let mut events = run.all_until(is_between);
    // Refused if chance has lost the message, and then refused in the replay too.
    let _ = run.order(json!({ "do": "copy", "msg": events.last().unwrap().msg }));
    run.order(json!({ "do": "release" })).unwrap();
    for step in ["partition n0", "pause n1", "heal", "resume n1"] {
        run.step(step).unwrap();
        let until = events.last().unwrap().at + 500.0;
        events.extend(run.all_until(|event| event.at > until));
    }
    // The second is the replay of a replay, which has one event more at its beginning.
    for (count, more) in [(events.len(), 0), (events.len() / 2, 1)] {
        let again = run.replay(count + more);
        assert_eq!(events[..count].iter().zip(&again).find(|(one, other)| one != other), None);
        let last = again.last().unwrap();
        assert!(last.text.as_ref().unwrap().contains("the same messages"), "{last:?}");
        assert_eq!(last.at, events[count - 1].at);
    }
    assert!(run.replay(0).iter().all(|event| event.kind != Kind::Differs));
    let refused = run.order(json!({ "do": "replay", "events": 1_000_000 })).unwrap_err();
    assert!(refused.starts_with("expected an event within the first "), "{refused}");
    assert_eq!(run.end().stop, None);
}

#[test]
fn a_replay_says_where_a_program_answers_differently() {
    let script = "require('readline').createInterface(process.stdin).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        const id = dest === 'n1' && body.type === 'generate' ? `${process.pid} ${src}` : src + body.msg_id;
        console.log(JSON.stringify({ src: dest, dest: src, body:
            { type: body.type + '_ok', in_reply_to: body.msg_id, id } }));
    });";
    let run = Watched::new(Workload::UniqueIds, vec!["node".into(), "-e".into(), script.into()]);
    let ask = |node: &str| {
        run.step(&format!("invoke c1 generate to {node}")).unwrap();
        run.all_until(|event| event.kind == Kind::Return && event.node.as_deref() == Some("c1"))
    };
    let events = [ask("n0"), ask("n1")].concat();
    assert!(events.is_sorted_by(|one, other| one.at <= other.at));
    // This request is left behind; each node is asked once more in the end.
    ask("n0");
    let mut differences = run.replay(events.len());
    differences.retain(|event| event.kind == Kind::Differs);
    let [difference] = &differences[..] else { panic!("{differences:?}") };
    assert_eq!(difference.node.as_deref(), Some("n1"));
    assert_eq!(difference.was, events.last().unwrap().body);
    assert!(difference.body.is_some() && difference.body != difference.was);
    let report = run.end();
    assert_eq!((report.operations.len(), report.verdict.unwrap().holds), (2 + 3, Some(true)));
}

#[test]
fn a_late_answer_is_told_with_the_last_lines() {
    let program = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/nodes/faulty.py");
    let echo = Settings::new(Workload::Echo, vec!["python3".into(), program.into(), "lags".into()]);
    let run = Watched::with(Settings { rate: 0, patience_ms: 10, ..echo });
    run.step("invoke c1 echo one\ninvoke c1 echo two").unwrap();
    let told = "n0 answered too late: c1 had given up when `echo_ok` came\none behind\none behind";
    run.until(|event| event.text.as_deref() == Some(told));
    run.end();
}
