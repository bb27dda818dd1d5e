//! Programs written against a released version of this library go on compiling and working: its public names
//! at their old paths, and one program that does what people use the library for.

mod command_line;
pub mod facts;
mod frozen;
mod new_types;
mod protocol;
mod scenarios;

use consensus_playground::action::{Action, ActionKind};
use consensus_playground::consistency::{
    Answer, Command, History, Limits, MODELS, Model, Object, Record, judge,
};
use consensus_playground::explore::{Exploration, Progress, open, tell};
use consensus_playground::history_files::{judged, read};
use consensus_playground::ids::{ClientId, NodeId};
use consensus_playground::operation::{Operation, Text};
use consensus_playground::protocols::{self, REGISTRY};
use consensus_playground::scenario::link::{Link, decode, encode};
use consensus_playground::scenario::{Scenario, presets, text, transcript};
use consensus_playground::session::Session;
use consensus_playground::sweep::sweep_seed;
use consensus_playground::timeline::{BranchId, Moment, Timeline};
use consensus_playground::world::{Schedule, World};

const SOURCE: &str = "protocol raft\nnodes 3\nrun 1000\nexpect all hold\n";

#[test]
fn a_world_is_made_driven_and_looked_at() {
    let scenario: Scenario = text::parse(SOURCE).unwrap();
    let mut world: World =
        REGISTRY[usize::from(scenario.protocol)].world(scenario.config.clone()).unwrap();
    while world.now_ms() < 1_000 {
        let next: Action = world.next_action(Schedule::ByTime).unwrap();
        world.apply(&next).unwrap();
    }
    let put = Operation::Put { key: Text::from("x"), value: Text::from("1") };
    let ask = ActionKind::Invoke { client: ClientId(0), node: Some(NodeId(0)), operation: put };
    assert!(world.check(&ask).is_ok());
    let now_ms = world.now_ms();
    world.apply(&ask.at(now_ms)).unwrap();
    while world.now_ms() < 3_000 {
        let next = world.next_action(Schedule::ByTime).unwrap();
        world.apply(&next).unwrap();
    }
    assert!(world.violations().is_empty());
    assert_eq!(world.history().records().len(), 1);
    assert!(world.history().records()[0].completion.is_some());
    let roles = (0..3).map(|node| world.node_view(NodeId(node)).role);
    assert_eq!(roles.filter(|role| *role == "leader").count(), 1);
    assert_eq!(REGISTRY[usize::from(scenario.protocol)].id(), "raft");
    assert!(protocols::find("raft").is_some());
}

#[test]
fn a_run_is_recorded_shared_and_replayed() {
    let mut timeline = Timeline::open(text::parse(SOURCE).unwrap()).unwrap();
    let crash = ActionKind::Crash(NodeId(1)).at(timeline.world().now_ms());
    timeline.act(&crash).unwrap();
    timeline.run_until(2_000);
    let end = timeline.cursor();
    let record = timeline.record(end);
    let link = encode(&Link { scenario: timeline.export(end), recorded: Some(record) });
    let opened = decode(&link).unwrap();
    let again = Timeline::open(opened.scenario).unwrap();
    assert_eq!(again.divergence(&opened.recorded.unwrap()), None);
    let main = BranchId(0);
    let index = again.length(main);
    timeline.seek(main, 0);
    assert_eq!(timeline.cursor(), Moment { branch: main, index: 0 });
    assert!(index > 10);
    let preset = presets::find("raft/figure-8").unwrap();
    assert!(transcript::report(&text::parse(preset.text).unwrap()).failures.is_empty());
    assert!(Session::from_text(SOURCE).is_ok());
}

#[test]
fn a_history_is_judged() {
    let record = |client, command, answer, call| Record {
        client,
        session: client,
        key: Text::from("x"),
        command,
        answer,
        call,
        returned: Some(call + 1),
    };
    let one = Some(Text::from("1"));
    let records = vec![
        record(1, Command::Write(one), Answer::Done, 1),
        record(2, Command::Read, Answer::Found(None), 3),
    ];
    let history = History { records, ..History::default() };
    let verdict = |model| judge(&history, Object::Register, model, Limits::default()).holds();
    assert_eq!(verdict(Model::Linearizable), Some(false));
    assert_eq!(verdict(Model::Sequential), Some(true));
    assert!(MODELS.iter().any(|info| info.id == "linearizable"));
    // Once more, as a file.
    let lines = "{\"client\":1,\"call\":0,\"return\":1,\"do\":\"write\",\"value\":\"1\"}\n\
                 {\"client\":2,\"call\":2,\"return\":3,\"do\":\"read\",\"found\":null}\n";
    assert_eq!(read(lines, None, None).unwrap().history.records.len(), 2);
    assert_eq!(judged(lines, None, None, "linearizable").unwrap().holds, Some(false));
}

#[test]
fn runs_are_explored_and_swept() {
    let scenario = text::parse("protocol paxos\nwithout durable-promise\n").unwrap();
    let mut search: Box<dyn Exploration> =
        open(&scenario, "budget operations=1,crashes=1,timers=1").unwrap();
    while search.advance(1_000) == Progress::Running {}
    let found = search.run().unwrap().expect("a promise that was forgotten");
    assert!(tell(search.scenario(), &found).unwrap().link.starts_with("v1."));
    let swept = sweep_seed(scenario.protocol, 1, &[]).unwrap();
    assert!(swept.failure.is_none() && swept.answered > 0);
}

#[test]
fn header_lines_without_parts_are_read_as_the_defaults() {
    let read = |lines: &str| text::parse(&format!("protocol raft\n{lines}\n")).unwrap();
    assert_eq!(read("waiting\nstart-clock n1"), read("start-clock n1 rate 1000 ahead 0"));
}
