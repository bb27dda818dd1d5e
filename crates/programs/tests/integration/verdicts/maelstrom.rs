//! `test`, with the command lines of Maelstrom's guide and of the Gossip Glomers challenges.

use std::collections::{BTreeMap, BTreeSet};

use programs::message::Body;
use programs::services::{SERVICES, Services};
use serde_json::json;
use stdx::conclusion::Outcome::{Holds, Violated};

use super::{command, ends, objects, recorded};

/// A line of `test` for a program in Python: `env` is the first word of its command, and takes the others.
fn test(options: &str, program: &str) -> String {
    format!("test {options} --bin env -- {program}")
}

#[test]
fn the_known_command_lines_are_understood() {
    for options in [
        "-w echo --nodes n1 --time-limit 10 --log-stderr",
        "-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition",
        "-w broadcast --node-count 2 --time-limit 20 --rate 100 --latency 100 --topology tree4",
        "-w broadcast --time-limit 20 --latency 100 --latency-dist exponential --log-net-send",
        "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition",
        "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
        "-w txn-rw-register --node-count 2 --consistency-models read-committed,serializable",
        "-w txn-list-append --node-count=2 --key-count 4 --max-txn-length 2 --max-writes-per-key 8",
        "--concurrency 10n -n a -n b --nemesis partition --nemesis-interval 3 --test-count 10 --no-ssh",
    ] {
        ends(Violated, &format!("test --bin false {options}"), "ended with exit code 1");
    }
}

#[test]
fn bad_arguments_say_what_was_expected() {
    for (options, words) in [
        ("--nodes n1,n1", "expected different names"),
        ("--nodes n1,../n2", "found “../n2”"),
        ("--nodes c1", "none of a client"),
        ("--key-count 0", "--key-count"),
        ("--test-count 0", "--test-count"),
        ("-w txn-list-append --consistency-models serializable,strong", "found “strong”"),
    ] {
        let error = command(&format!("test --bin false {options}")).unwrap_err();
        assert!(error.contains(words), "{options}: {error}");
    }
}

#[test]
fn the_defaults_are_maelstroms() {
    let line = test("-w echo --time-limit 0.5 --record TMP/defaults.jsonl", "plain.py strict");
    ends(Holds, &line, "Everything looks good!");
    assert_eq!(recorded("defaults.jsonl")[0]["nodes"].to_string(), r#"["n1","n2","n3","n4","n5"]"#);
    // A minute at five a second, and messages that take no time.
    let line =
        test("-w lin-kv --nodes a,b --clock --json --record TMP/defaults.jsonl", "central.py");
    let result = &objects(&ends(Holds, &line, ""))[0];
    assert!((250..350).contains(&result["requests"].as_u64().unwrap()), "{result}");
    assert!(
        result["ok_fraction"].as_f64().is_some_and(|part| part > 0.5 && part < 1.0),
        "{result}"
    );
    let events = recorded("defaults.jsonl");
    assert!(events.iter().filter(|event| event["do"] == "say").all(|it| it["due"] == it["at"]));
}

#[test]
fn keys_and_transactions_have_the_sizes_that_are_asked_for() {
    let options = "-w txn-list-append --node-count 1 --clock --time-limit 2 --rate 100 --key-count 2 \
        --max-txn-length 3 --max-writes-per-key 5 --record TMP/sizes.jsonl";
    ends(Holds, &test(options, "central.py"), "are strict-serializable");
    let (mut writes, mut lengths) = (BTreeMap::new(), BTreeSet::new());
    let events = recorded("sizes.jsonl");
    for event in events.iter().filter(|event| event["do"] == "call" && event["node"] == "c1") {
        let Some(steps) = event["body"]["txn"].as_array() else { continue };
        lengths.insert(steps.len());
        for step in steps.iter().filter(|step| step[0] == "append") {
            *writes.entry(step[1].to_string()).or_insert(0) += 1;
        }
    }
    assert_eq!(Vec::from_iter(lengths), [1, 2, 3]);
    assert_eq!(writes.values().max(), Some(&5));
    assert!(writes.len() > 20 && writes.values().filter(|count| **count < 5).count() <= 2);
}

#[test]
fn a_store_is_read_at_every_node_in_the_end() {
    // The one client stays with n0, where all is right.
    for workload in ["lin-kv", "txn-list-append"] {
        let options =
            format!("-w {workload} --node-count 2 --concurrency 1 --clock --time-limit 10");
        ends(Violated, &test(&options, "central.py each"), "Analysis invalid!");
    }
}

#[test]
fn each_of_several_runs_has_its_own_seed_and_faults() {
    let options = "-w echo --nodes a,b --clock --time-limit 2 --nemesis partition --test-count 2";
    let results = objects(&ends(Holds, &test(&format!("{options} --json"), "central.py"), ""));
    let told: Vec<String> =
        results.iter().map(|it| format!("{} {}", it["seed"], it["faults"])).collect();
    assert_eq!(told, ["1 1", "2 1"]);
    let printed =
        ends(Holds, &test(&format!("{options} --log-net-recv"), "central.py"), "run 2 of 2");
    assert!(printed.contains("recv c1 -> a {") && !printed.contains(" n0"), "{printed}");
}

#[test]
fn a_further_field_in_an_answer_fails_only_as_in_maelstrom() {
    let words = "n0 answered `echo` with a `by` that Maelstrom does not allow";
    ends(Violated, &test("-w echo --node-count 1 --rate 100", "plain.py wordy"), words);
    ends(Holds, "nodes -w echo --time-limit 0 -- plain.py wordy", words);
}

#[test]
fn an_argument_without_effect_is_named() {
    let printed = ends(Violated, "test -w echo --bin false --key-count 3 –-nemesis partition", "");
    assert!(printed.contains("--key-count has no effect on echo"), "{printed}");
    assert!(printed.contains("“–-nemesis” begins with a dash"), "{printed}");
}

#[test]
fn the_envelope_is_validated() {
    for (field, in_test, in_nodes, words) in [
        (r#"src="""#, Violated, Violated, "with the `src` “”"),
        (r#"src="c77""#, Violated, Violated, "with the `src` “c77”"),
        ("src=0", Violated, Violated, "no message"),
        (r#"dest="""#, Violated, Violated, "which does not exist"),
        (r#"id="a""#, Violated, Holds, "an integer `id`"),
        ("more=1", Violated, Holds, "`more` “1” beside its body"),
        ("id=7", Holds, Holds, "The only answer"),
    ] {
        let (options, program) =
            ("-w echo --nodes 1 --rate 0 --time-limit 0", format!("faulty.py {field}"));
        ends(in_test, &test(options, &program), words);
        ends(in_nodes, &format!("nodes {options} -- {program}"), words);
    }
}

#[test]
fn a_number_after_nodes_is_the_size_of_the_cluster() {
    assert_eq!(objects(&ends(Violated, "test --nodes 3 --json --bin false", ""))[0]["nodes"], 3);
}

#[test]
fn services_return_any_message_id() {
    for id in [json!("n1-7"), json!(-1), json!([1, 2]), json!(7)] {
        let request = Body::new(json!({ "type": "read", "key": 1, "msg_id": id }));
        for service in SERVICES {
            let answer = Services::new(1).answer(service, &"n1".into(), &request);
            assert_eq!(answer.field("in_reply_to"), &id);
        }
    }
}
