//! Sites: their lines, delays and failures, in texts, links, exports, sweeps and searches.

use consensus_playground::api::Run;
use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::model::action::ActionKind;
use consensus_playground::protocols::REGISTRY;
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{Scenario, text, transcript};
use consensus_playground::timeline::{BranchId, Timeline};

const SITES: &str = "site ireland n1 n2 n3 A\nsite canada n4 n5 B\nrtt ireland canada 73\n";
const ELECTED: &str = "timeout n1 election\nrun 300\n";

fn raft(rest: &str) -> String {
    format!("protocol raft\n{SITES}{rest}")
}

/// The run at its end. Its expectations hold, and its text and its link give the same scenario again.
fn played(source: &str) -> Timeline {
    let scenario = text::parse(source).unwrap_or_else(|error| panic!("{source}\n{error}"));
    assert_eq!(transcript::report(&scenario).failures, Vec::<String>::new(), "{source}");
    assert_eq!(text::parse(&text::print(&scenario)).unwrap(), scenario);
    let encoded = link::encode(&Link { scenario: scenario.clone(), recorded: None });
    assert_eq!(link::decode(&encoded).unwrap().scenario, scenario);
    let mut timeline = Timeline::open(scenario).unwrap();
    timeline.seek(BranchId(0), u64::MAX);
    timeline
}

fn latencies(source: &str) -> Vec<Option<u64>> {
    let timeline = played(source);
    let records = timeline.world().history().records().iter();
    records.map(|record| Some(record.completion.as_ref()?.return_ms - record.call_ms)).collect()
}

#[test]
fn latency_follows_the_round_trips_and_the_links() {
    for (header, near, far) in [
        ("", 4, 75),
        ("network delay 3\n", 12, 79),
        ("rtt ireland ireland 5\n", 10, 78),
        ("link A->n1 delay 11\n", 14, 75),
        ("link B<->ireland delay 10\n", 4, 22),
        ("link canada->ireland ordered\n", 4, 75),
    ] {
        let writes = "invoke A put x 1\nrun 200\ninvoke B put x 2 to n1\nrun 200\n";
        let source = raft(&format!("{header}{ELECTED}{writes}"));
        assert_eq!(latencies(&source), [Some(near), Some(far)], "{header}");
    }
}

#[test]
fn a_client_first_asks_the_nearest_node() {
    played(&raft(
        "site office C\nrtt office ireland 50\nrtt canada office 9 ms\n\
         invoke B get x\nexpect message B->n4\ninvoke C get x\nexpect message C->n4\n",
    ));
}

#[test]
fn a_failure_crashes_nodes_stops_clients_and_drops_messages_but_keeps_disks() {
    let failed = raft(&format!(
        "{ELECTED}invoke A put x 1\nrun 4\nexpect reply A ok\ninvoke A put y 2\nexpect message n1->n4\n\
         fail ireland\nexpect n3 crashed\nexpect n4 up\nexpect reply A gave-up\n\
         expect no message n1->*\nexpect no message *->n1\nrun 2000\nexpect leader none\n"
    ));
    played(&format!(
        "{failed}recover ireland\nrun 2000\ninvoke A get x\nrun 900\nexpect reply A 1\n"
    ));
    let stopped = text::parse(&format!("{failed}invoke A get x\n")).unwrap();
    let error = Timeline::open(stopped).err().unwrap().to_string();
    assert!(error.ends_with("the client's site has failed"), "{error}");
    let busy = played(&raft("workload register\nfail canada\nrun 3000\n"));
    let records = busy.world().history().records();
    assert!(records.len() > 3 && records.iter().all(|record| record.client.0 == 0));
}

#[test]
fn cuts_and_partitions_apply_to_clients() {
    let plain = "protocol raft\nclients 2\nnetwork delay 5\n";
    for (header, fault, answered) in [
        (&*raft(""), "partition canada", [true, false]),
        (&raft(""), "partition ireland | canada", [true, false]),
        (&raft(""), "cut ireland -> canada", [true, false]),
        (&raft(""), "partition canada\nheal", [true, true]),
        (&raft(""), "partition n4", [true, true]),
        (plain, "partition n1 n2 n3", [true, true]),
        (plain, "partition n1 n2 n3 B", [false, true]),
        (plain, "partition n1 n2 n3 | n4 n5 A", [false, true]),
        (plain, "cut A->n1", [false, true]),
        (plain, "cut n1->B", [true, false]),
        (plain, "cut A<->n1\nheal A<->n1", [true, true]),
    ] {
        let writes = "invoke A put x 1 to n1\ninvoke B put x 2 to n1\nrun 2000\n";
        let found = latencies(&format!("{header}{ELECTED}{fault}\n{writes}"));
        assert_eq!([found[0].is_some(), found[1].is_some()], answered, "{fault}");
    }
}

#[test]
fn mistakes_are_reported_with_their_line() {
    for (lines, number, message) in [
        ("site a n1 n2\nsite b n2 n3", 3, "n2 is already in the site “a”"),
        ("site a n1 A\nsite b n2 A", 3, "A is already in the site “a”"),
        ("site a n1\nsite a n2", 3, "there is already a site “a”"),
        ("site a n1\nsite b n2", 3, "the round trip between a and b is missing"),
        ("site a n1\nrtt a c 5", 3, "there is no site “c”; expected one of: a"),
        ("site a n1\nsite b n2\nrtt a b 5\nrtt b a 6", 5, "gives this round trip as 5 ms"),
        ("site a n1\nsite b n2\nrtt a b fast", 4, "expected a round trip in milliseconds"),
        ("site a n1\nfail c", 3, "there is no site “c”"),
        ("site a n1\npartition n1 c", 3, "there is no site “c”"),
        ("site a n1\ncut a->c", 3, "there is no site “c”"),
        ("recover c", 2, "there is no site “c”; expected a line such as"),
        ("site a n1 n3", 2, "n2 is in no site"),
        ("nodes 3\nsite a n1 n2", 3, "n3 is in no site"),
        ("nodes 1\nsite a n1 n2", 3, "there is no n2"),
        ("clients 1\nsite a n1 B", 3, "there is no client B"),
        ("site n1 n2", 2, "names a node or client"),
        ("site a->b n1", 2, "expected a site's name"),
        ("site new york n1", 2, "found “york”"),
        ("run 5\nsite a n1", 3, "must come before the first step"),
        ("link B->n1 delay 5", 2, "there is no client B"),
        ("partition n1 C", 2, "there is no client C"),
    ] {
        let error = text::parse(&format!("protocol raft\n{lines}\n")).unwrap_err();
        assert!(
            error.line == number && error.message.as_str().contains(message),
            "{lines}: {error}"
        );
    }
}

#[test]
fn a_failure_by_hand_is_exported_as_one_line() {
    let mut timeline =
        played(&raft(&format!("{ELECTED}invoke A put x 1\nrun 2\npartition canada\n")));
    for command in [ActionKind::FailSite(0), ActionKind::RecoverSite(0)] {
        timeline.act_now(command).unwrap();
    }
    let exported = text::print(&timeline.export(timeline.cursor()));
    assert!(exported.starts_with(&raft("")), "{exported}");
    assert!(exported.ends_with("partition canada\nfail ireland\nrecover ireland\n"), "{exported}");
    assert_eq!(played(&exported).world().fingerprint(), timeline.world().fingerprint());
}

#[test]
fn every_protocol_runs_in_sites() {
    // The SQL model is one server without crashes.
    for (place, entry) in (0..).zip(REGISTRY).filter(|(_, entry)| entry.id() != "sql") {
        let nodes = Scenario::new(place).config.nodes;
        let others: String = (2..=nodes).map(|number| format!(" n{number}")).collect();
        let id = entry.id().replace("wasm", "wasm raft-rs");
        played(&format!(
            "protocol {id}\nsite 北京 n1\nsite us-east-1{others}\nrtt 北京 us-east-1 40\n\
             run 200\nfail 北京\nexpect n1 crashed\nrun 200\nrecover 北京\nexpect n1 up\n"
        ));
    }
}

#[test]
fn a_sweep_keeps_the_sites_and_lets_them_fail() {
    let scenario = text::parse(&raft("")).unwrap();
    for seed in 1..=4 {
        assert_eq!(sweep_seed_of(&scenario, seed, &[]).unwrap().failure, None);
    }
    let off = [scenario.descriptor().rule("session-dedup").unwrap()];
    let mut failing =
        (1..=200).filter_map(|seed| sweep_seed_of(&scenario, seed, &off).unwrap().scenario);
    let found = failing.find(|run| text::print(run).contains("\nfail ")).unwrap();
    assert!(text::print(&found).contains(SITES));
    let mut replayed = Timeline::open(found).unwrap();
    replayed.seek(BranchId(0), u64::MAX);
    assert!(!replayed.world().violations().is_empty());
}

#[test]
fn a_search_brings_a_failed_site_back_before_its_client_asks() {
    let source =
        "protocol paxos\nsite a n1 A\nsite b n2 n3\nrtt a b 20\nwithout durable-promise\nfail a";
    let run = Run::parse(source).unwrap();
    let result = run.explore().budget("operations=1,crashes=1,timers=1").finish().unwrap();
    let found = result.counterexample().unwrap().run().text();
    assert!(found.find("recover a").unwrap() < found.find("invoke A").unwrap(), "{found}");
    assert!(!Run::parse(&found).unwrap().violations().is_empty());
}
