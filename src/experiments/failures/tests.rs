//! Tests of tables of failures whose correct values follow from the round trips and the protocols'
//! guarantees.

mod worst_case;

use super::table::{Mood, Spread};
use super::*;
use crate::scenario::text;
use crate::timeline::{BranchId, Timeline};

const TWO: &str = "site ie n1 n2 n3 A\nsite ca n4 n5 B\nrtt ie ca 72\n";
const THREE: &str =
    "site ie n1 n2 A\nsite ca n3 n4 B\nsite us n5\nrtt ie ca 72\nrtt ie us 136\nrtt ca us 79\n";
/// n1 is the view service, n2 the primary and n3 its standby.
const STANDBY: &str = "site ie n2\nsite ca n1 n3\nrtt ie ca 72\n";
const SLOW_RAFT: &str =
    "raft\nset election-timeout-min 1000\nset election-timeout-max 2000\nset heartbeat 100";

fn experiment(protocol: &str, rest: &str) -> Result<Experiment, Phrase> {
    with_seeds(protocol, rest, 4)
}

fn with_seeds(protocol: &str, rest: &str, seeds: u32) -> Result<Experiment, Phrase> {
    let scenario = text::parse(&format!("protocol {protocol}\n{rest}")).unwrap();
    let mut experiment = Experiment::new(&scenario, seeds)?;
    while !experiment.is_done() {
        experiment.advance()?;
    }
    Ok(experiment)
}

fn table(protocol: &str, rest: &str) -> Table {
    experiment(protocol, rest).unwrap().table().unwrap()
}

fn answers(row: &Row) -> Vec<String> {
    row.cells.iter().map(|cell| cell.text.to_string()).collect()
}

fn details(cell: &Cell) -> Vec<String> {
    cell.details.iter().map(ToString::to_string).collect()
}

fn times(latencies: &Latencies) -> Vec<Option<u64>> {
    latencies.sites.iter().map(|site| site.total_ms).collect()
}

#[test]
fn raft_in_two_sites_stops_without_the_larger() {
    let Table { rows, latencies, .. } = table(SLOW_RAFT, TWO);
    assert_eq!(answers(&rows[0]), ["No", "1 at risk", "Stalled"]);
    assert_eq!(details(&rows[0].cells[0]), ["no quorum: 2 of 5, needs 3"]);
    assert_eq!(answers(&rows[1])[..2], ["Yes", "None found"]);
    assert_eq!(details(&rows[1].cells[1]), ["in 6 runs"]);
    assert_eq!(details(&rows[1].cells[2])[1..], ["if ca leads", "election-timeout 1–2 s"]);
    assert_eq!(answers(&rows[2])[..2], ["ie only", "None found"]);
    assert_eq!(times(&latencies), [Some(4), Some(74)]);
}

#[test]
fn raft_in_three_sites_pauses_for_one_election_however_slowly_clients_retry() {
    for waiting in ["retry 300 give-up 400", "retry 9000 give-up 30000"] {
        let Table { rows, latencies, .. } =
            table(SLOW_RAFT, &format!("waiting {waiting}\n{THREE}"));
        assert_eq!(times(&latencies), [Some(74), Some(144), Some(208)]);
        assert_eq!(
            rows.iter().map(|row| row.measures.paused_runs).collect::<Vec<_>>(),
            [2, 1, 1, 2, 1, 1, 0, 0, 0]
        );
        let Spread { min, median, max } = rows[0].measures.recovery_ms.unwrap();
        assert!(1000 < min && median < 2300 && min < max, "{min} {median} {max}");
        assert_eq!(times(&rows[0].latencies).into_iter().flatten().min(), Some(81));
        assert_eq!(answers(&rows[4])[..2], ["Other sites", "None found"]);
    }
}

#[test]
fn an_asynchronous_standby_loses_a_write_and_a_synchronous_one_blocks() {
    let first_row =
        |setting| table(&format!("primary_backup\nset {setting}"), STANDBY).rows.remove(0);
    assert_eq!(answers(&first_row("synchrony asynchronous"))[..2], ["Yes", "1 lost"]);
    assert_eq!(answers(&first_row("least-backups 1")), ["No", "None found", "Stalled"]);
    assert!(first_row("dead-after 7000").measures.recovery_ms.unwrap().min > 6800);
}

#[test]
fn a_rule_that_is_off_shows_as_a_loss() {
    let steps = format!("{TWO}\nrule durable-log off\n");
    for table in [table("raft\nwithout durable-log", TWO), table("raft", &steps)] {
        let measures = &table.rows[0].measures;
        assert!(measures.lost > 0 && measures.violated.is_some(), "{measures:?}");
    }
}

#[test]
fn a_late_copy_is_no_loss_and_no_read_is_no_evidence() {
    assert_eq!(answers(&table("gossip", TWO).rows[0]), ["Yes", "1 at risk", "No pause"]);
    let program = "\nprogram\ndef client_put(client, key, value):\n    reply(client, True)\n\
                   def client_get(client, key):\n    reply(client, \"1\")\n";
    assert_eq!(answers(&table("written", &format!("{TWO}{program}")).rows[0])[1], "Unknown");
}

#[test]
fn single_decree_paxos_needs_a_majority_too() {
    let Table { rows, .. } = table("paxos", TWO);
    assert_eq!(
        rows.iter().map(|row| answers(row).remove(0)).collect::<Vec<_>>(),
        ["No", "Yes", "ie only"]
    );
}

#[test]
fn runs_on_different_shards_disagree() {
    let cell = &table("two_phase_commit", TWO).rows[1].cells[0];
    assert_eq!([&cell.text, &cell.details[0]], ["Varies", "yes in 6 of 12 runs"]);
}

#[test]
fn a_recovery_time_names_the_sites_that_do_not_recover() {
    for (protocol, expected) in [("primary_backup", "ca: stalled"), ("quorum", "ie, ca: may stall")]
    {
        let cell = &table(protocol, TWO).rows[2].cells[2];
        assert_eq!(cell.details.last().unwrap(), expected);
    }
    assert!(table("gossip", TWO).rows[2].cells[2].details.is_empty());
}

#[test]
fn a_range_has_one_unit() {
    let ranges = [(217, 260), (975, 1200), (60, 2000), (1190, 1210)];
    assert_eq!(
        ranges.map(|(low, high)| words::range(low, high)),
        ["217–260 ms", "0.97–1.2 s", "0.06–2 s", "1.2 s"]
    );
}

#[test]
fn a_stall_that_comes_from_a_short_timeout_is_explained() {
    let far = THREE.replace("72", "180").replace("136", "300").replace("79", "330");
    for (protocol, writes, warns) in [("raft", "No", true), (SLOW_RAFT, "Yes", false)] {
        let Table { rows, remarks, .. } = table(protocol, &far);
        assert_eq!(answers(&rows[0])[0], writes);
        assert_eq!(remarks.iter().any(|it| it.as_str().contains("election timeout")), warns);
    }
}

#[test]
fn jitter_is_no_pause() {
    let rows = table("abd\nnetwork delay 1..30", TWO).rows;
    assert_eq!(answers(&rows[1]), ["Yes", "None found", "No pause"]);
}

#[test]
fn the_first_timeout_of_a_scenario_chooses_the_leader() {
    let table = table(SLOW_RAFT, &format!("{TWO}\ntimeout n4 election\n"));
    assert_eq!(times(&table.latencies), [Some(144), Some(74)]);
    assert_eq!(table.latencies.heading, "no failure: ca leads");
}

#[test]
fn a_scenario_without_a_table_is_told_why() {
    for (protocol, rest, reason) in [
        ("raft", "", "has no sites"),
        ("written bully", TWO, "takes no writes"),
        ("raft", "site east n1\nsite west n2\nrtt east west 900", "No write succeeds"),
    ] {
        let error = experiment(protocol, rest).err().unwrap();
        assert!(error.as_str().contains(reason), "{error}");
    }
}

#[test]
fn the_run_of_a_row_replays_and_has_the_same_table() {
    for (protocol, sites) in [
        ("raft", THREE),
        ("raft", "site only n1"),
        ("quorum\nworkload register", TWO),
        ("primary_backup\nset synchrony asynchronous", THREE),
        ("written zab", "site ie n1\nsite ca n2 n3\nrtt ie ca 2"),
    ] {
        let experiment = experiment(protocol, sites).unwrap();
        let sample = &experiment.samples[1];
        for (row, fault) in experiment.plan.faults.iter().enumerate() {
            let scenario = experiment.scenario(row, sample.baseline.seed, &["题"; 6]).unwrap();
            let scenario = text::parse(&text::print(&scenario)).unwrap();
            assert!(Experiment::new(&scenario, 4).unwrap().is_same(&experiment));
            let mut replayed = Timeline::open(scenario).unwrap();
            replayed.seek(BranchId(0), u64::MAX);
            let prelude = sample.worst(*fault).unwrap().prelude;
            let (_, run) = sample.baseline.suffer(&experiment.plan, *fault, prelude).unwrap();
            assert_eq!(replayed.world().fingerprint(), run.world.fingerprint());
        }
    }
}

#[test]
fn the_list_of_protocols_has_the_subjects_that_give_a_table() {
    let terms: serde_json::Value =
        serde_json::from_str(include_str!("../../../pkg/words/terms.json")).unwrap();
    let families = terms["families"].as_array().unwrap();
    for subject in families.iter().flat_map(|family| family["subjects"].as_array().unwrap()) {
        let [id, protocol] = ["id", "protocol"].map(|field| subject[field].as_str().unwrap());
        let source = if id == protocol { "" } else { id };
        for (nodes, members) in [(1, "n1"), (2, "n1 n2"), (3, "n1 n2 n3"), (5, "n1 n2 n3 n4 n5")] {
            let scenario =
                text::parse(&format!("protocol {protocol} {source}\nsite only {members}"));
            let experiment = scenario.ok().and_then(|it| Experiment::new(&it, 1).ok());
            let has_table = experiment.is_some_and(|mut it| it.advance().is_ok());
            assert_eq!(
                subjects_with_a_table(nodes).contains(&id),
                has_table,
                "{id} with {nodes} nodes"
            );
        }
    }
}
