//! The modules of pkg/modules/: raft-rs with all that the built-in Raft has, and the two examples.

mod scripted;

use consensus_playground::api::Run;
use consensus_playground::explore::{self, Progress};
use consensus_playground::scenario::text;
use consensus_playground::timeline::{BranchId, Timeline};

use crate::common::subject::Subject;

fn example(name: &str) -> Run {
    let path = format!("{}/pkg/modules/{name}.wasm", env!("CARGO_MANIFEST_DIR"));
    Run::from_module(&std::fs::read(path).unwrap()).unwrap()
}

fn without(run: &Run, rule: &str) -> Run {
    Run::parse(&format!("{}without {rule}\n", run.text())).unwrap()
}

fn raft_rs(body: &str) -> Run {
    let run = Run::parse(&format!("protocol wasm raft-rs\n{body}")).unwrap();
    assert_eq!(run.violations(), [], "{body}");
    run
}

#[test]
fn raft_rs_survives_random_faults() {
    Subject("wasm").holds(1..=6, 1);
}

#[test]
#[ignore = "large"]
fn each_narrated_run_is_the_one_that_a_search_finds() {
    let known = |name| {
        let entry = explore::hunt("wasm", name).unwrap().unwrap();
        (entry.text.clone(), entry.request())
    };
    let goal =
        |header, request: &str| (format!("protocol wasm\n{header}"), request.replace("; ", "\n"));
    let write = "budget timers=1,operations=1; offer put x 5; goal reply A ok; goal n2 value x 5; \
                 goal n3 value x 5";
    let change = "budget timers=1,commands=1; offer timeout n1 election; offer command n1 add-server n4; \
                  goal n4 committed 2";
    for (name, (start, request)) in [
        ("election-and-write", goal("", write)),
        ("membership-change", goal("nodes 4\nset members 3", change)),
        ("send-before-persist", known("persist-before-sending")),
        ("lease-read", known("quorum-reads")),
        ("read-before-apply", known("apply-before-reading")),
        ("stale-read", known("stale-read")),
    ] {
        let mut search = explore::open(&text::parse(&start).unwrap(), &request).unwrap();
        while search.advance(10_000) == Progress::Running {}
        let found =
            explore::counterexample_of(search.scenario(), &search.run().unwrap().unwrap()).unwrap();
        let [found, narrated] =
            [found.text, Run::built_in(&format!("raft-rs/{name}")).unwrap().text()].map(|it| {
                let scenario = text::parse(&it).unwrap();
                crate::common::actions(&Timeline::open(scenario).unwrap(), BranchId(0))
            });
        assert!(narrated.starts_with(&found), "{name}");
    }
}

#[test]
fn the_stale_read_needs_its_duplicate() {
    let text = Run::built_in("raft-rs/stale-read").unwrap().text();
    let (before, _) = text.rsplit_once("deliver n3->n1 MsgReadIndex").unwrap();
    let run = Run::parse(&before.replace("duplicate n3->n1 MsgReadIndex\n", "")).unwrap();
    assert!(run.explore().budget("operations=0").finish().unwrap().holds());
}

#[test]
fn a_leader_shows_the_start_of_its_read_queue() {
    let mut run = raft_rs("clients 3\ntimeout n1 election\nsettle");
    for (steps, expected) in [
        ("invoke A get x to n3\ndeliver A->n3\ndeliver n3->n1", Some("n3.1")),
        ("invoke B get x to n1\ndeliver B->n1", Some("n3.1 n1.1")),
        ("invoke C get x to n1\ndeliver C->n1", Some("n3.1 n1.1 …")),
        ("settle", None),
    ] {
        run.step(steps).unwrap();
        let fields = run.node("n1").unwrap().volatile;
        assert_eq!(
            fields.iter().find(|it| it.name == "queue").map(|it| it.value.as_str()),
            expected
        );
    }
}

/// A module cannot link this crate, so `guest::Store` is a second state machine.
#[test]
fn raft_rs_answers_every_operation_as_the_built_in_raft() {
    let requests = "A get x, A cas x 1 2, A append x 1, A cas x 2 3, A cas x 1 9, A transfer x y 4, \
                    A transfer x y 6, A transfer y y 4, A get y, A put z tea, A transfer z x 0, \
                    A transfer x z 1, A get x, A delete x, A get x, A dequeue q, A enqueue q a, \
                    A enqueue q b, A dequeue q, A unlock f, A lock f, A lock f, B lock f, B unlock f, \
                    A unlock f, B lock f";
    let steps = Vec::from_iter(requests.split(", ").map(|it| format!("invoke {it}\nsettle\n")));
    let [ours, theirs] = ["raft", "wasm raft-rs"].map(|protocol| {
        let text = format!("protocol {protocol}\nnodes 1\nclients 2\nrun 400\n{}", steps.concat());
        let answer = |line: &str| Some(line.split_once(" Reply (answer ")?.1.to_owned());
        Vec::from_iter(Run::parse(&text).unwrap().transcript().lines().filter_map(answer))
    });
    assert_eq!(ours.len(), steps.len());
    assert_eq!(ours, theirs);
}

#[test]
fn a_cluster_restarts_from_its_disks_with_its_data_and_members() {
    let run = raft_rs(
        "nodes 4\nset members 3\ntimeout n1 election\nsettle\ninvoke A put x 5 to n1\nsettle\n\
         command n1 add-learner n4\nsettle\ncommand n1 add-server n4\nsettle\n\
         command n1 remove-server n2\nsettle\ncommand n1 transfer-leadership n4\nsettle\nexpect leader n4\n\
         crash n1\ncrash n2\ncrash n3\ncrash n4\nrestart n3\nrestart n4\nrun 1000\n\
         invoke A append x 6 to n3\nrun 1000",
    );
    assert_eq!(run.node("n4").unwrap().data[0].value, "56");
}

#[test]
fn a_lone_voter_commits_nothing_that_its_held_disk_lacks() {
    let run =
        raft_rs("nodes 1\nrun 400\nhold-disk n1\ninvoke A put x 1\nrun 100\ncrash n1\nrestart n1");
    assert_eq!(run.node("n1").unwrap().data, []);
}

#[test]
fn a_panic_of_the_library_is_a_violation_with_its_message() {
    let mut run = raft_rs("timeout n1 election\nsettle\ncrash n3\nlose-disk n3\nrestart n3");
    run.step("timeout n1 heartbeat\ndeliver n1->n3").unwrap();
    assert!(run.transcript().contains("n3 trapped: it panicked: to_commit 1 is out of range"));
}

#[test]
fn the_small_example_holds_and_fails_without_its_rule() {
    let run = example("election");
    assert!(run.explore().finish().unwrap().holds());
    let found = without(&run, "durable-vote").explore().finish().unwrap();
    assert_eq!(found.violated(), Some("election-safety"));
    assert_eq!(
        Run::from_link(&found.counterexample().unwrap().link().unwrap())
            .unwrap()
            .violations()
            .len(),
        1
    );
}

#[test]
fn omnipaxos_holds_and_fails_without_its_log() {
    let run = example("omnipaxos");
    assert!(run.sweep(1..=3).unwrap().failures.is_empty());
    let steps = "run 1000\ninvoke A put x 1\nrun 500\ncrash n1\ncrash n2\ncrash n3\nrestart n1\nrestart n2\n\
                 run 1000\ninvoke A put x 2\nrun 2000";
    for (mut run, is_violated) in [(without(&run, "durable-log"), true), (run, false)] {
        run.step(steps).unwrap();
        assert_eq!(run.node("n1").unwrap().data[0].value, "2");
        assert_eq!(run.transcript().contains("VIOLATED agreement"), is_violated);
    }
}

/// The file is never rebuilt: it stands for the modules that people have.
#[test]
fn a_module_of_version_1_replays_its_link() {
    Run::from_module(include_bytes!("../stored/links/election-v1.wasm")).unwrap();
    let run = Run::from_link(include_str!("../stored/links/election-v1.txt").trim()).unwrap();
    assert_eq!((run.warnings(), &*run.violations()[0].invariant), (&[][..], "election-safety"));
}
