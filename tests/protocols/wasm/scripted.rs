//! Modules that do nothing, or something wrong. Each gives a fixed list of outputs.

use consensus_playground::api::{Run, SearchResult};
use guest::wire::Effect::{self, *};
use guest::{
    Descriptor, EntryContent, Invariant, Outcome, RaftRole, RaftState, Request, Tone, encode,
};

/// A module whose calls give these outputs in turn, and then the last one for ever.
fn file(outputs: &[Vec<u8>]) -> Vec<u8> {
    let (mut spans, mut data) = (Vec::new(), Vec::<u8>::new());
    for output in outputs {
        spans.extend(
            (((8 * outputs.len() + data.len()) as u64) << 32 | output.len() as u64).to_le_bytes(),
        );
        data.extend(output);
    }
    let data: String = spans.iter().chain(&data).map(|byte| format!("\\{byte:02x}")).collect();
    let last = 8 * (outputs.len() - 1);
    wat::parse_str(format!(
        r#"(module (memory (export "memory") 1) (data (i32.const 0) "{data}")
        (global $at (mut i32) (i32.const 0))
        (func (export "playground_version") (result i32) i32.const 1)
        (func (export "playground_input") (param i32) (result i32) i32.const 60000)
        (func (export "playground_step") (result i64) (i64.load (global.get $at))
          (if (i32.lt_u (global.get $at) (i32.const {last}))
            (then (global.set $at (i32.add (global.get $at) (i32.const 8)))))))"#
    ))
    .unwrap()
}

fn descriptor() -> Descriptor {
    Descriptor::new("scripted", "").nodes([1, 2, 3]).timer("t", "").message("M", Tone::Vote, &[])
}

/// The first step is the boot. Each also arms the timer.
fn run(descriptor: Descriptor, steps: Vec<Vec<Effect>>) -> Run {
    let mut outputs = vec![encode(&descriptor)];
    for mut effects in steps {
        effects.push(Arm(0, 1000, 1000));
        outputs.push(encode(&effects));
    }
    Run::parse(&(Run::from_module(&file(&outputs)).unwrap().text() + "clients 1")).unwrap()
}

fn search(run: &Run) -> SearchResult {
    run.explore().budget("timers=6").finish().unwrap()
}

fn caveat<'a>(result: &'a SearchResult, kind: &str) -> (&'a str, bool) {
    let found = result.caveats().iter().find(|caveat| caveat.kind == kind).unwrap();
    (found.text.as_str(), found.inconclusive)
}

fn request(operation: &str) -> Request {
    let mut request = Request::default();
    (request.session, request.sequence, request.operation) = (1, 1, operation.into());
    request
}

fn raft(term: u64, commit: u64, leads: bool) -> Effect {
    let mut state = RaftState::default();
    (state.term, state.commit, state.configuration.voters) = (term, commit, 0b11);
    if leads {
        state.role = RaftRole::Leader { progress: Vec::new(), active: 0, transferee: None };
    }
    Effect::RaftState(state)
}

#[test]
fn a_wrong_descriptor_is_named() {
    for (descriptor, reason) in [
        (Descriptor::new("two words", ""), "name: expected 1 to 40 ASCII"),
        (descriptor().timer("t", ""), "timers: “t” occurs twice"),
        (descriptor().message("Reply", Tone::Vote, &[]), "the clients' messages"),
        (descriptor().nodes([1, 3, 10]), "nodes: expected 1 ≤"),
        (descriptor().number("n", [5, 1, 9], ""), "n: expected 0 ≤"),
        (descriptor().choice("c", &[], ""), "at least one choice"),
        (descriptor().operations(&["set"]), "operations: expected one of get, put"),
        (descriptor().guarantee("strong"), "found “strong”"),
        (descriptor().invariant(Invariant::Raft).invariant(Invariant::Agreement), "it alone"),
    ] {
        let why = Run::from_module(&file(&[encode(&descriptor)])).err().unwrap().to_string();
        assert!(why.contains(reason), "{why}");
    }
    assert!(
        Run::from_module(&file(&[vec![9]])).err().unwrap().to_string().contains("no descriptor")
    );
}

#[test]
fn a_wrong_effect_is_a_trap_at_its_step_and_undoes_the_others() {
    let send = |to| Send(to, guest::Message::default());
    for (mut effects, reason) in [
        (vec![send(2)], "receiver: expected an index below 2, found 2"),
        ((0..1000).map(|_| send(1)).collect(), "messages in a step: expected at most 1000"),
        (vec![Disarm(1)], "timer: expected an index below 1"),
        (vec![Arm(0, 0, 0)], "a timer needs 1 ≤"),
        (vec![Enforces(70)], "rule: expected"),
        (vec![Reply(request("get x"), Outcome::Done, 0)], "“ok” is no answer to “get x”"),
        (vec![Redirect(request("fly"), None)], "found “fly”"),
        (vec![Leads(1)], "its descriptor lacks that invariant"),
        (vec![RaftEntry(2, 1, EntryContent::NoOp)], "a log index from 1 to 1, found 2"),
        (vec![raft(u64::MAX, 0, false)], "term: expected at most"),
    ] {
        effects.insert(0, send(1));
        let mut run = run(descriptor().invariant(Invariant::Raft), vec![vec![], effects]);
        assert_eq!(run.violations(), []);
        run.step("timeout n1 t\nexpect violated no-trap\nexpect no message n1->n2").unwrap();
        assert!(run.transcript().contains(reason), "{}", run.transcript());
    }
}

#[test]
fn wrong_facts_violate_their_invariants() {
    let entry = |term| RaftEntry(1, term, EntryContent::NoOp);
    let write = || RaftEntry(1, 1, EntryContent::Request(request("put x 1")));
    let decides = |value: &str| vec![Decides(1, value.into())];
    for (declared, steps, violated) in [
        (Invariant::ElectionSafety, vec![vec![], vec![Leads(1)]], "election-safety"),
        (Invariant::Agreement, vec![decides("a"), decides("b")], "agreement"),
        (Invariant::Raft, vec![vec![], vec![raft(1, 0, true)]], "election-safety"),
        (Invariant::Raft, vec![vec![entry(1)], vec![write()]], "log-matching"),
        (
            Invariant::Raft,
            vec![vec![raft(1, 0, false)], vec![entry(1), raft(1, 1, true)]],
            "durable-committed",
        ),
        (Invariant::Raft, vec![vec![write()], vec![raft(1, 1, false)]], "validity"),
        (
            Invariant::Raft,
            vec![vec![entry(1), raft(1, 1, false)], vec![entry(2)]],
            "state-machine-safety",
        ),
        (Invariant::Raft, vec![vec![raft(2, 0, false)], vec![raft(1, 0, false)]], "term-monotone"),
    ] {
        assert_eq!(
            search(&run(descriptor().invariant(declared), steps)).violated(),
            Some(violated)
        );
    }
}

#[test]
fn a_module_that_reports_nothing_earns_no_verdict() {
    for declared in [Invariant::ElectionSafety, Invariant::Agreement, Invariant::Raft] {
        let run = run(descriptor().invariant(declared), vec![vec![]]);
        let result = search(&run);
        assert!(!result.holds() && caveat(&result, "no-facts").1);
        assert_eq!(result.report().properties[1].verdict, "undecided");
        assert!(run.sweep(1..=1).unwrap().caveats.iter().any(|it| it.kind == "no-facts"));
    }
    let silent =
        run(descriptor().operations(&["get", "put"]).guarantee("linearizable"), vec![vec![]]);
    assert!(caveat(&silent.explore().finish().unwrap(), "no-evidence").1);
}

#[test]
fn a_digest_that_omits_a_counter_is_reported() {
    // The third timeout makes a node lead.
    let counting = |digest: fn(u8) -> Option<u8>| {
        let step = |count| {
            let digest = digest(count).map(|it| Digest([it; 8]));
            digest.into_iter().chain((count == 3).then_some(Leads(1))).collect()
        };
        run(descriptor().invariant(Invariant::ElectionSafety), (0..=3).map(step).collect())
    };
    assert_eq!(search(&counting(Some)).violated(), Some("election-safety"));
    assert_eq!(search(&counting(|_| None)).violated(), Some("election-safety"));

    let hidden = search(&counting(|_| Some(0)));
    let (text, is_inconclusive) = caveat(&hidden, "digest");
    assert!(
        is_inconclusive && text.contains("[boot] as after [boot, timeout t, timeout t]"),
        "{text}"
    );
    assert!(hidden.report().properties.iter().all(|it| it.verdict == "undecided"));

    let short = counting(|_| None).explore().budget("timers=5").finish().unwrap();
    assert!(short.holds() && caveat(&short, "digest").0.contains("by their inputs"));
}

#[test]
fn the_default_search_gives_commands_and_lets_time_pass() {
    let run = run(descriptor().command("c", "").reads_clock(), vec![vec![Digest([0; 8])]]);
    let result = run.explore().finish().unwrap();
    assert!(result.holds(), "{:?}", result.caveats());
    assert_eq!(caveat(&result, "handlers").0, "These handlers never ran: M.");
    assert!(result.report().budget.contains(&("waits", 1)));
}
