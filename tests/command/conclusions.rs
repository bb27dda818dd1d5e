//! Nothing holds without evidence, every interface gives the same verdict, and every replay shows its
//! failure.

use consensus_playground::api::Run;
use consensus_playground::protocols::REGISTRY;
use serde_json::Value;

use crate::common::command::{ends, json, playground};

const SAVER: &str = "cluster(nodes=1)\ndisk(saved=False)\nghost(acknowledged=False)\n\
    def action_save():\n    my.saved = True\n    ghost.acknowledged = True\n\
    def always_durable(everyone):\n    return everyone[0].saved or not ghost.acknowledged\n";
pub const UNREPLICATED: &str = "promises = \"linearizable\"\ndisk(data={})\n\
    def client_put(client, key, value):\n    my.data[key] = value\n    reply(client, True)\n\
    def client_get(client, key):\n    reply(client, my.data.get(key))\n";
const UNPAID: &str = "disk(paid=False)\ndef on_start():\n    set_timer(\"t\", 100)\n\
    def timeout_t():\n    on_start()\ndef eventually_paid(nodes):\n    return all(n.paid for n in nodes)\n";
const COSTLY: &str = "def on_start():\n    set_timer(\"t\", 1)\n\
    def timeout_t():\n    x = sum(i for i in range(9000))\n    on_start()\n";

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

/// The verdict and the kinds of its reasons. Text, `--quiet` and JSON must agree on it.
fn concluded(status: i32, line: &str, input: &str) -> String {
    let output = |options: &str| ends(status, &words(&format!("{line}{options}")), Some(input));
    let conclusion = json(&output(" --json --quiet"))["conclusion"].take();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let omitted = conclusion["omitted"].as_array().unwrap().iter().map(|it| text(&it["text"]));
    let sentences = Vec::from_iter([text(&conclusion["summary"])].into_iter().chain(omitted));
    let last_line = format!("{}: {}\n", text(&conclusion["verdict"]), sentences.join(" "));
    assert_eq!(output(" --quiet"), last_line, "{line}");
    assert!(output("").ends_with(&last_line), "{line}");
    if !line.starts_with("check") && !line.starts_with("trace") {
        assert_eq!(json(&output(" --json"))["conclusion"], conclusion, "{line}");
    }
    let kinds = conclusion["reasons"].as_array().unwrap().iter().map(|it| text(&it["kind"]));
    [text(&conclusion["verdict"])].into_iter().chain(kinds).collect::<Vec<_>>().join(" ")
}

#[test]
fn only_an_expectation_about_the_violation_excuses_it() {
    let (put, get) = ("invoke A put x 1 to n1;settle", "invoke A get x to n2");
    let mute = "def client_get(client, key):\n    timeout_t()\ndef timeout_t():\n    set_timer(\"t\", 100)\n";
    let causal = UNREPLICATED.replace("linearizable", "causal");
    let unpaid = format!("{UNREPLICATED}{UNPAID}");
    for (status, source, steps) in [
        (0, UNREPLICATED, format!("{put};{get};settle;expect reply A absent;{put}")),
        (0, UNREPLICATED, format!("{put};{get};settle;expect history not linearizable")),
        (0, UNREPLICATED, format!("{put};{get};settle;expect history not read-your-writes")),
        (1, UNREPLICATED, format!("{put};expect reply A ok;{get};settle")),
        (1, UNREPLICATED, format!("{put};{get};expect reply A open;settle")),
        (1, UNREPLICATED, format!("{put};{get};settle;{put};expect reply A ok")),
        (1, UNREPLICATED, format!("{put};{get};settle;loop")),
        (1, UNREPLICATED, format!("{get};settle;{put};expect history linearizable;{get};settle")),
        (1, &causal, format!("{put};{get};settle;expect history not linearizable")),
        (1, &unpaid, "invoke A put x 1;run 60000;expect reply A ok".to_owned()),
        (1, mute, format!("{get};expect reply A open;run 9700")),
        (0, mute, format!("{get};run 60000;expect reply A gave-up")),
    ] {
        let text = format!("protocol written\n{}\nprogram\n{source}", steps.replace(';', "\n"));
        let kind = if status == 0 { "reproduced" } else { "counterexample" };
        assert_eq!(concluded(status, "run -", &text), format!("violated {kind}"), "{steps}");
        ends(status, &["check", "-"], Some(&text));
    }
}

#[test]
fn the_statuses_are_those_of_the_manual() {
    let stale = include_str!("../stored/files/stale.jsonl");
    let steps = "invoke A put x 1 to n1\nsettle\ninvoke A get x to n2\nsettle";
    let stale_read =
        |fact| format!("protocol written\n{steps}\nexpect {fact}\nprogram\n{UNREPLICATED}");
    let paying = UNPAID.replace("    on_start()", "    my.paid = True");
    let no_dead_end = format!("protocol written\nloop\nprogram\ncluster(nodes=1)\n{paying}");
    let electing = "def client_get(client, key):\n    set_timer(\"election\", 9)\n\
        def timeout_election():\n    broadcast(Vote())\ndef on_Vote(sender):\n    pass\n";
    let unmet = "protocol raft\nexpect leader n1\n";
    for (status, line, input, expected) in [
        (0, "run raft/leader-election", "", "holds"),
        (0, "run raft/two-votes-in-a-term", "", "violated reproduced"),
        (1, "run -", unmet, "violated expectation"),
        (1, "run -", "protocol raft\nrestart n1\n", "violated impossible-step"),
        (3, "run -", "protocol abd\nrun 100\n", "inconclusive nothing-checked"),
        (3, "run -", "protocol raft\nexpect all hold\n", "inconclusive nothing-checked"),
        (1, "run -", &stale_read("all hold"), "violated counterexample"),
        (1, "check -", &stale_read("n1 up"), "violated counterexample"),
        (0, "run -", &stale_read("reply A absent"), "violated reproduced"),
        (3, "run -", &no_dead_end, "inconclusive"),
        (3, "explore gossip --budget timers=1", "", "inconclusive no-requests"),
        (0, "explore primary_backup --budget timers=1", "", "holds"),
        (3, "explore - --budget operations=1", electing, "inconclusive handlers"),
        (0, "check raft/two-votes-in-a-term", "", "holds"),
        (1, "check -", unmet, "violated expectation"),
        (3, "check -", "", "inconclusive nothing-checked"),
        (3, "check -", "# Notes\n\n```sh\nls\n```\n", "inconclusive nothing-checked"),
        (0, "explore spec_two_phase_commit", "", "holds"),
        (1, "explore -", UNREPLICATED, "violated counterexample"),
        (3, "explore spec_two_phase_commit --depth 2", "", "inconclusive limit"),
        (3, "explore raft --states 5", "", "inconclusive limit"),
        (0, "sweep abd --seeds 1", "", "holds"),
        (1, "sweep - --seeds 1", UNREPLICATED, "violated counterexample"),
        (0, "why raft/two-votes-in-a-term --futures 2", "", "violated"),
        (1, "history -", stale, "violated"),
        (2, "history - --nil unknown", stale, "inconclusive"),
        (0, "trace -", include_str!("../stored/files/recording.jsonl"), "holds"),
    ] {
        let found = concluded(status, line, input);
        assert!(found.starts_with(expected), "{line}: {found}");
    }
}

#[test]
#[ignore = "large"]
fn a_run_that_a_limit_ends_is_inconclusive() {
    let scenario = format!("protocol written\nrun 10000000\nprogram\n{COSTLY}");
    for (status, line, input) in [
        (3, "run - -q", &*scenario),
        (3, "check - -q", &scenario),
        (3, "sweep - --seeds 1 -q", COSTLY),
    ] {
        assert!(ends(status, &words(line), Some(input)).starts_with("inconclusive: "), "{line}");
    }
}

#[test]
fn a_declared_fault_that_never_happens_is_no_pass() {
    for fault in ["disks", "drops", "duplicates", "cuts", "byzantine"] {
        let source = format!("budget({fault}=1)\n{SAVER}");
        for line in ["explore -", "check -", "run -", "sweep - --seeds 1..2"] {
            assert_eq!(
                concluded(3, line, &source),
                "inconclusive missing-fault",
                "{line}: {fault}"
            );
        }
        assert!(!ends(3, &["explore", "-"], Some(&source)).contains("holds  "), "{fault}");
    }
    assert_eq!(
        concluded(1, "explore - --budget disks=1,crashes=1", SAVER),
        "violated counterexample"
    );
    assert_eq!(concluded(0, "explore - --budget crashes=1", SAVER), "holds evidence");
    let abd = "explore abd --nodes 2 --budget operations=1";
    for fault in ["crashes", "drops", "duplicates", "cuts", "retries", "give-ups", "holds", "jumps"]
    {
        ends(0, &words(&format!("{abd},{fault}=1 --threads 2")), None);
    }
    assert_eq!(concluded(3, &format!("{abd},disks=1"), ""), "inconclusive missing-fault");
}

#[test]
fn no_built_in_protocol_passes_without_a_handler_or_an_election() {
    for entry in REGISTRY.iter().filter(|entry| !["written", "wasm", "sql"].contains(&entry.id())) {
        let id = entry.id();
        let run = Run::parse(&format!("protocol {id}\nnodes 3")).unwrap();
        let mut cases = vec![("timers=0", 3, "handlers")];
        if entry.descriptor().timer("election").is_some() {
            cases.extend([
                ("operations=2,crashes=1", 3, "no-election"),
                ("timers=1", 0, "evidence"),
            ]);
        }
        for (budget, status, kind) in cases {
            let printed = json(&ends(
                status,
                &["explore", id, "--nodes=3", "--budget", budget, "--json"],
                None,
            ));
            let result = run.explore().budget(budget).finish().unwrap();
            assert!(
                result.conclusion().reasons().iter().any(|it| it.kind == kind),
                "{id} {budget}"
            );
            assert_eq!(printed["conclusion"], serde_json::json!(result.conclusion()));
            assert_eq!(
                result.report().properties.iter().any(|it| it.verdict == "holds"),
                status == 0
            );
        }
    }
    let settled = "protocol raft\nnodes 3\npace manual\ntimeout n1 election\nsettle\n";
    assert_eq!(concluded(3, "explore - --budget timers=0", settled), "inconclusive handlers");
}

/// The statuses and last lines of the replays that a failing command prints.
fn replays(line: &str, input: &str) -> Vec<(i32, String)> {
    let printed =
        String::from_utf8(playground(&words(line), Some(input.as_bytes())).stdout).unwrap();
    let replay = |command: &str| {
        let output = playground(&words(&format!("{} -q", command.replace('\'', ""))), None);
        (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
    };
    printed
        .lines()
        .filter_map(|line| line.trim().strip_prefix("replay: consensus-playground "))
        .map(replay)
        .collect()
}

#[test]
fn a_replay_shows_its_failure_whatever_the_kind() {
    let design = format!("cluster(nodes=1)\n{UNPAID}");
    let mute = "def client_get(client, key):\n    timeout_t()\ndef timeout_t():\n    set_timer(\"t\", 100)\n";
    let eventual = UNREPLICATED.replace("linearizable", "eventual");
    for (line, input, status, property) in [
        ("sweep - --seeds 1", UNREPLICATED, 1, "linearizable"),
        ("explore -", UNREPLICATED, 0, "linearizable"),
        ("sweep - --seeds 1", &eventual, 1, "eventual"),
        ("explore -", &eventual, 0, "liveness"),
        ("sweep - --seeds 1", UNPAID, 1, "eventually_paid"),
        ("explore -", UNPAID, 1, "eventually_paid"),
        ("sweep - --seeds 1", &design, 1, "eventually_paid"),
        ("explore -", &design, 0, "eventually_paid"),
        ("sweep - --seeds 1", mute, 1, "liveness"),
        ("explore - --property answered", mute, 0, "liveness"),
        ("explore gossip --consistency-model linearizable", "", 0, "linearizable"),
        ("explore raft --counterexample vote-once-per-term", "", 0, "election-safety"),
    ] {
        let [(found, verdict)] = &replays(line, input)[..] else {
            panic!("{line}: no replay of {input}")
        };
        assert!(
            verdict.starts_with("violated: ") && verdict.contains(property),
            "{line}: {verdict}"
        );
        assert_eq!(
            (*found, verdict.contains("reproduced")),
            (status, status == 0),
            "{line}: {verdict}"
        );
    }
    let printed = ends(1, &words("sweep - --seeds 1"), Some(UNPAID));
    assert!(
        printed.contains("eventually_paid was still false 10 s after the faults ended."),
        "{printed}"
    );
}

#[test]
#[ignore = "large"]
fn every_failing_seed_without_any_rule_replays_as_violated() {
    let mut count = 0;
    for entry in REGISTRY {
        for rule in entry.descriptor().rules {
            let line = format!("sweep {} --without {} --seeds 1..3", entry.id(), rule.id);
            for (status, verdict) in replays(&line, "") {
                assert!(
                    status == 1 && verdict.starts_with("violated: The run violates"),
                    "{line}: {verdict}"
                );
                count += 1;
            }
        }
    }
    assert!(count > 50, "{count}");
}
