//! The designs that ship, and what each command makes of a design.

use consensus_playground::protocols::python::{EXAMPLES, Listing};
use consensus_playground::scenario::program;
use serde_json::{Value, json as object};

use crate::common::command::{complains, ends, json, playground};
use crate::common::scratch::Scratch;

/// The name and the source code of each design.
fn designs() -> impl Iterator<Item = (&'static str, &'static str)> {
    EXAMPLES.iter().filter(|it| it.listing == Listing::Design).map(|it| (it.name, it.source))
}

fn shipped(name: &str) -> &'static str {
    designs().find(|(known, _)| *known == name).unwrap().1
}

/// The output of a command with its options, on source code.
fn output(code: i32, words: &str, source: &str) -> String {
    let file = Scratch::new("design.py", source.as_bytes());
    ends(code, &words.split(' ').chain([file.path()]).collect::<Vec<_>>(), None)
}

fn with_verdict<'a>(result: &'a Value, verdict: &str) -> Vec<&'a str> {
    let properties = result["report"]["properties"].as_array().unwrap().iter();
    properties
        .filter(|it| it["verdict"] == verdict)
        .map(|it| it["name"].as_str().unwrap())
        .collect()
}

/// Asserts that a text has these parts, in this order.
fn has_in_order(text: &str, parts: &[&str]) {
    parts.iter().fold(text, |rest, part| {
        rest.split_once(part).unwrap_or_else(|| panic!("{part}: {text}")).1
    });
}

#[test]
fn each_design_passes_with_its_rules() {
    for (name, source) in designs() {
        let result = json(&output(0, "explore --json", source));
        assert!(with_verdict(&result, "undecided").is_empty(), "{name}: {result}");
    }
}

#[test]
fn each_design_fails_without_each_rule_and_its_link_replays() {
    let mut failures = Vec::new();
    for (_, source) in designs() {
        for rule in program::read(source).unwrap().descriptor().rules {
            let found = json(&output(1, &format!("explore --json --without {}", rule.id), source));
            failures.push(format!("{}: {}", rule.id, with_verdict(&found, "violated").join(" ")));
            let replay = ends(0, &["run", "--link", found["link"].as_str().unwrap()], None);
            let lines = found["transcript"].as_array().unwrap().iter();
            has_in_order(&replay, &lines.filter_map(Value::as_str).collect::<Vec<_>>());
        }
    }
    failures.sort();
    let expected = [
        "blacken: always_truthful",
        "copy-list: eventually_always_ideal",
        "idempotency-key: assertions",
        "if-match: always_one_leader",
        "leader-epoch: always_acked_survives",
        "leases: always_fresh_when_quiet",
        "one-proposer: eventually_chosen",
        "outbox: eventually_all_charged",
        "retransmit: eventually_all_arrive",
    ];
    assert_eq!(failures, expected);
}

#[test]
fn a_counterexample_to_liveness_has_a_prefix_and_a_loop_or_a_dead_end() {
    let duel = output(1, "explore --without one-proposer", shipped("duelling"));
    let parts = [
        "violated   eventually_chosen",
        "n2 sends Prepare to n1 (acceptor)",
        "[proposer → acceptor]",
        "-- loop",
        "FALSE from here: ",
        "sends Refuse",
    ];
    has_in_order(&duel, &parts);
    assert!(duel.lines().nth_back(1).unwrap().starts_with("replay: "), "{duel}");
    let stuck = output(1, "explore --without retransmit", shipped("alternating-bit"));
    has_in_order(
        &stuck,
        &["drop n1->n2 Data (bit 0 · item 0)", "-- dead end", "The receiver gets all items."],
    );
}

/// A node that counts three timeouts.
const TICKS: &str = "cluster(nodes=1)\nbudget(timers=1)\nmemory(n=0)\n\
                     def on_start():\n    set_timer('t', 9)\n\
                     def timeout_t():\n    my.n += 1\n    if my.n < 3:\n        set_timer('t', 9)\n    \
                     else:\n        assert rule('calm')\n\
                     def sometimes_two(nodes):\n    return nodes[0].n == 2\n";

#[test]
fn a_state_that_is_never_reached_fails_a_search_and_leaves_a_sweep_open() {
    let parts = [
        "unreached  sometimes_two",
        "not tried:",
        "timeout_t",
        "lines never reached: 11",
        "violated: ",
    ];
    has_in_order(&output(1, "explore -v", TICKS), &parts);
    assert!(output(3, "explore --budget timers=2", TICKS).contains("No assert ran (lines: 11)."));
    output(0, "explore --budget timers=3", TICKS);
    output(3, "explore --budget timers=2 --states 1", TICKS);
    output(0, "sweep --seeds 1", TICKS);
    for (code, command) in [(1, "check"), (1, "run"), (3, "sweep --seeds 1")] {
        assert!(output(code, command, &TICKS.replace("== 2", "== 4")).contains("sometimes_two"));
    }
}

#[test]
fn until_raises_the_budget_to_a_finding_to_saturation_or_to_the_end_of_the_time() {
    let until = |code, options: &str| {
        let result = json(&output(code, &format!("explore --json --until {options}"), TICKS));
        object!([result["budget"], result["until"]["exhausted"], result["until"]["end"]])
    };
    assert_eq!(until(0, "1h"), object!(["timers=4", "timers=4", "saturated"]));
    assert_eq!(until(1, "5m --without calm"), object!(["timers=3", "timers=2", "found"]));
    let late = ends(3, &["explore", "raft", "--nodes", "9", "--until", "20ms"], None);
    has_in_order(&late, &["time reached: ", "no budget was exhausted"]);
    let words: Vec<&str> =
        "explore raft --nodes 3 --budget timers=5 --until 300 --states 3000".split(' ').collect();
    has_in_order(
        &ends(0, &words, None),
        &["largest budget exhausted: timers=", "states reached within"],
    );
    assert!(
        complains(&["explore", "raft", "--until", "soon"], b"")
            .contains("expected a time such as 60s")
    );
}

#[test]
fn runs_and_sweeps_take_actions_and_keep_to_the_assumptions() {
    has_in_order(
        &output(0, "run", shipped("termination")),
        &[" action n", "announced False → True", "search of 4907 states"],
    );
    for (name, source) in designs() {
        let swept = output(if name == "chord" { 3 } else { 0 }, "sweep --seeds 1..3", source);
        assert!(!swept.contains("action_"), "{swept}");
    }
    output(1, "sweep --seeds 1..12 --without idempotency-key", shipped("outbox"));
    let frail = "cluster(nodes=2, may_crash=[1], restarts=False)\ndisk(starts=0)\n\
                 def on_start():\n    my.starts += 1\n    assert my.starts == 1\n\
                 def always_first_up(everyone):\n    return everyone[0].up\n\
                 def sometimes_second_down(everyone):\n    return not everyone[1].up\n";
    output(0, "sweep --seeds 1..5", frail);
}

#[test]
fn every_command_shows_all_errors_of_a_file() {
    let source = "\ndef on_start():\n    first()\ndef action_go():\n    second()\n";
    let file = Scratch::new("wrong.py", source.as_bytes());
    let scenario =
        Scratch::new("wrong.txt", format!("protocol written\nprogram\n{source}").as_bytes());
    let of_source =
        ["run", "link", "explore", "sweep", "check"].map(|command| (command, &file, "5"));
    for (command, file, line) in
        of_source.into_iter().chain([("run", &scenario, "7"), ("check", &scenario, "7")])
    {
        let output = playground(&[command, file.path()], None);
        assert_eq!(output.status.code(), Some(2));
        let place = format!(":{line}:5");
        has_in_order(
            &String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
            &["first", &place, "second"],
        );
    }
}

const TASK: &str = r#"#: task Serve each job once, and stay done.
#: readonly served
ghost(jobs=0)
memory(asked=False, served=[], done=False)
#: nodes 1
#: budget duplicates=1
#: solution
# top
#: end
def action_ask():
    if not my.asked:
        my.asked = True
        send(me, Job(choose([1, 2])))
def on_Job(sender, job):
    #: solution
    if job not in my.served: serve(job)
    #: end
def serve(job):
    assert job not in my.served, "served twice"
    my.served.append(job)
    my.done = True
    ghost.jobs += 1
def always_asked(everyone, before):
    return before[0].asked <= everyone[0].asked
def sometimes_served():
    return ghost.jobs > 0
def eventually_always_done(nodes):
    return nodes[0].done
"#;

#[test]
fn a_task_grades_every_kind_of_property_under_the_teachers_assumptions() {
    const RIGHT: &str = "if job not in my.served: serve(job)";
    output(0, "check", TASK);
    for (old, new, words) in [
        (RIGHT, "pass", "sometimes_served"),
        (RIGHT, "serve(job)", "served twice"),
        (RIGHT, "my.asked = False", "asked"),
        (RIGHT, "if job == 1 and not my.served: serve(job)", "always liveness"),
        (RIGHT, "my.done = not my.done\n    send(me, Job(job))", "The loop can repeat"),
        (RIGHT, "ghost.jobs = 1", "may use “ghost”"),
        (RIGHT, "my.done = is_up(0)", "may use “is_up”"),
        (RIGHT, "del my.served[:]", "but not change it"),
        (RIGHT, "del (my.served[:])", "but not change it"),
        (RIGHT, "my.served: list = []", "but not change it"),
        ("# top", "cluster(ordered=True)", "may use “cluster”"),
        ("# top", "def action_x(): pass\nfairness(x='strong')", "may use “fairness”"),
        ("# top", "def action_x(everyone): everyone[0].done = True", "may use “everyone”"),
        (RIGHT, "choose([0, 1], fair=True)", "may use “choose”"),
        ("# top", "budget(crashes=0)", "may use “budget”"),
        ("# top", "def choose(options):\n    return 1", "may use “choose”"),
    ] {
        has_in_order(&output(1, "check", &TASK.replace(old, new)), &[words]);
    }
}
