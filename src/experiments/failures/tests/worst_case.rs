//! The worst case of a row: other leaders, lag and broken links, and what the cells say about them.

use stdx::stable_hash::{Purpose, draw};

use super::*;

const ASYNCHRONOUS: &str = "primary_backup\nset synchrony asynchronous";
/// Two zones with a server each, and a third with the view service.
const ZONES: &str = "site a n2\nsite b n3\nsite c n1\nrtt a b 2\nrtt a c 2\nrtt b c 2\n";
const NAMES: [&str; 3] = ["a", "b", "c"];

fn one_seed(protocol: &str, sites: &str) -> Table {
    with_seeds(protocol, sites, 1).unwrap().table().unwrap()
}

fn remarks(table: &Table) -> String {
    table.remarks.iter().map(ToString::to_string).collect()
}

/// The `site` and `rtt` lines that put node `i` into the site `homes[i]`. The order of the sites and the
/// round trips are drawn from `seed`.
fn layout(homes: &[usize], seed: u64) -> String {
    let random = |key: usize, count: usize| {
        draw(seed, Purpose::Workload, [key as u64, 0, 1]) as usize % count
    };
    let mut order: Vec<usize> = (0..NAMES.len()).filter(|site| homes.contains(site)).collect();
    order.sort_by_key(|site| random(*site, 100));
    let mut text = String::new();
    for (index, site) in order.iter().enumerate() {
        let nodes = (0..homes.len()).filter(|node| homes[*node] == *site);
        let nodes: Vec<String> = nodes.map(|node| format!("n{}", node + 1)).collect();
        text += &format!("site {} {}\n", NAMES[*site], nodes.join(" "));
        for other in &order[..index] {
            let ms = [1, 2, 6, 7, 30, 70][random(10 + site + other, 6)];
            text += &format!("rtt {} {} {ms}\n", NAMES[*other], NAMES[*site]);
        }
    }
    text
}

/// For each row: the kind of fault, the names of its sites, whether a write is lost, and whether one is lost
/// or at risk.
fn losses(
    protocol: &str,
    homes: &[usize],
    seed: u64,
) -> Vec<(&'static str, Vec<String>, [bool; 2])> {
    let scenario = text::parse(&format!("protocol {protocol}\n{}", layout(homes, seed))).unwrap();
    // The experiment skips seeds counted as unusable, which gives each call different seeds.
    let skipped = 12 * (seed % 80) as u32;
    let mut experiment = Experiment::new(&scenario, skipped + 1).unwrap();
    experiment.unusable = skipped;
    experiment.plan.samples_min += skipped;
    while experiment.samples.is_empty() || !experiment.is_done() {
        experiment.advance().unwrap();
    }
    let Table { rows, sites, .. } = experiment.table().unwrap();
    let verdict = |Row { fault, site, between, measures, .. }: Row| {
        let ends = site.into_iter().chain(between.into_iter().flatten());
        let mut names: Vec<String> = ends.map(|it| sites[it].clone()).collect();
        names.sort();
        (fault, names, [measures.lost > 0, measures.lost + measures.at_risk > 0])
    };
    let mut verdicts: Vec<_> = rows.into_iter().map(verdict).collect();
    verdicts.sort();
    verdicts
}

fn assert_losses_follow_from_the_layout(protocols: &[&str], layouts: u64) {
    for (protocol, number) in
        protocols.iter().flat_map(|it| (0..layouts).map(move |number| (it, number)))
    {
        let random =
            |key: u64| draw(number, Purpose::Workload, [key, protocol.len() as u64, 2]) as usize;
        let sites = 2 + number as usize % 2;
        let homes: Vec<usize> =
            (0..3 + random(9) as u64 % 3).map(|node| random(node) % sites).collect();
        let expected = losses(protocol, &homes, 3 * number);
        for seed in 3 * number + 1..3 * number + 3 {
            let layouts = [3 * number, seed].map(|seed| layout(&homes, seed)).join("against\n");
            assert_eq!(losses(protocol, &homes, seed), expected, "{protocol}\n{layouts}");
        }
        for (fault, names, [_, is_exposed]) in expected.iter().filter(|_| *protocol == SLOW_RAFT) {
            let nodes = homes.iter().filter(|home| NAMES[**home] == names[0]).count();
            assert_eq!(*is_exposed, *fault == "fail" && 2 * nodes > homes.len(), "{homes:?}");
        }
    }
}

const BUILT_IN: &[&str] = &[
    SLOW_RAFT,
    ASYNCHRONOUS,
    "primary_backup",
    "primary_backup\nset synchrony semi-synchronous",
    "quorum",
    "quorum\nset write-quorum 1",
    "gossip",
];

#[test]
fn a_loss_depends_on_no_round_trip_seed_or_order_of_sites() {
    assert_losses_follow_from_the_layout(BUILT_IN, 2);
}

#[test]
#[ignore = "large"]
fn a_loss_depends_on_no_round_trip_seed_or_order_of_sites_in_many_layouts() {
    assert_losses_follow_from_the_layout(BUILT_IN, 12);
    assert_losses_follow_from_the_layout(&["multi_paxos", "written kafka", "written zab"], 4);
}

#[test]
fn a_near_standby_loses_a_write_wherever_the_primary_is() {
    let table = one_seed(ASYNCHRONOUS, ZONES);
    for (row, condition) in [(0, "if a leads"), (1, "if b leads")] {
        let Row { cells, narration, .. } = &table.rows[row];
        assert_eq!(cells[1].text, "1 lost");
        assert_eq!(details(&cells[1]), [condition, "after lag or a broken link"]);
        assert!(narration[1].as_str().ends_with("lags."), "{narration:?}");
    }
    assert!(table.runs == 1 && remarks(&table).contains("a, b take turns to lead"));
}

#[test]
fn a_partial_table_that_has_its_worst_cases_shows_every_loss() {
    let scenario = text::parse(&format!("protocol {ASYNCHRONOUS}\n{ZONES}")).unwrap();
    let mut experiment = Experiment::new(&scenario, SEEDS).unwrap();
    while !experiment.has_worst_cases() {
        experiment.advance().unwrap();
    }
    let Table { rows, runs, .. } = experiment.table().unwrap();
    assert_eq!((runs, rows[0].measures.lost, rows[1].measures.lost), (2, 1, 1));
}

#[test]
fn two_primaries_are_never_green() {
    let cut_off = &one_seed(ASYNCHRONOUS, ZONES).rows[3];
    assert_eq!((answers(cut_off)[0].as_str(), cut_off.cells[0].mood), ("Two primaries", Mood::Bad));
    assert_eq!(one_seed("gossip", TWO).rows[2].cells[0].mood, Mood::Mixed);
}

#[test]
fn a_witness_with_its_own_site_is_one_node_and_any_other_service_is_a_stated_quorum() {
    let assumes = |row: &Row| details(&row.cells[0]).iter().any(|it| it.starts_with("assumes"));
    let witness = one_seed(ASYNCHRONOUS, ZONES);
    assert_eq!(answers(&witness.rows[2])[0], "Yes", "writes need no witness");
    assert_eq!(answers(&witness.rows[7])[0], "Two primaries", "the witness loses the primary");
    assert!(!witness.rows.iter().any(assumes) && remarks(&witness).contains("single witness"));
    assert!(remarks(&witness).contains("Where the standby decides"));
    let quorum = one_seed(ASYNCHRONOUS, &ZONES.replace("site c n1", "site c n1 n4"));
    assert!(!remarks(&quorum).contains("witness"));
    let rows_of_c = [false, false, true, false, false, true, false, true, true];
    assert_eq!(quorum.rows.iter().map(assumes).collect::<Vec<_>>(), rows_of_c);
}

#[test]
fn mirrored_rows_of_a_symmetric_layout_agree() {
    for protocol in [ASYNCHRONOUS, "primary_backup", "raft", "written kafka"] {
        let rows = one_seed(protocol, ZONES).rows;
        for (one, other) in [(0, 1), (3, 4), (7, 8)] {
            let worst =
                |row: &Row| (row.cells[0].mood, row.measures.lost > 0, row.measures.at_risk > 0);
            assert_eq!(worst(&rows[one]), worst(&rows[other]), "{protocol}, row {one}");
        }
    }
}

#[test]
fn leaders_that_depose_each_other_are_not_two_primaries() {
    let sites = "site a n1 n2\nsite b n3 n4\nsite c n5\nrtt a b 20\nrtt a c 40\nrtt b c 30";
    assert!(table("multi_paxos", sites).rows.iter().all(|row| !row.measures.two_primaries));
}

#[test]
fn one_of_three_links_stalls_the_site_that_loses_the_leader() {
    let row = &one_seed(SLOW_RAFT, THREE).rows[6];
    assert_eq!((row.fault, row.name.as_str()), ("link", "The link ie–ca is cut"));
    let expected = ["not ie if ca leads", "not ca if ie leads", "no direct path to the leader"];
    assert_eq!(details(&row.cells[0]), expected);
}

#[test]
fn kafka_survives_the_loss_of_any_of_three_sites_but_not_of_two() {
    let sites = "site a n1 n2\nsite b n3\nsite c n4\nrtt a b 10\nrtt a c 30\nrtt b c 30";
    for row in &one_seed("written kafka", sites).rows[..3] {
        assert_eq!(answers(row)[..2], ["Yes", "None found"]);
        let names_controller = row.narration[2].as_str().contains("the controller goes on");
        assert_eq!(names_controller, row.site == Some(0));
    }
    // A site with only clients does not count towards the three that the controller's quorum needs.
    let two = "site a n1 n2\nsite b n3 n4\nsite c A\nrtt a b 10\nrtt a c 10\nrtt b c 10";
    let row = &one_seed("written kafka", two).rows[0];
    assert_eq!(details(&row.cells[0]), ["the controller is out of reach, in a"]);
}

#[test]
fn kafkas_isr_can_shrink_into_one_site_unless_its_minimum_is_larger() {
    let sites = ZONES.replace("n2", "n2 n4").replace("n3", "n3 n5");
    let first_row = |least| {
        one_seed(&format!("written kafka\nset min-insync-replicas {least}"), &sites).rows.remove(0)
    };
    let (two, three) = (first_row(2), first_row(3));
    assert_eq!(answers(&two)[..2], ["Yes, if in sync", "1 at risk"]);
    assert_eq!(details(&two.cells[0])[1], "no in-sync replica is left to lead");
    assert_eq!(answers(&three)[..2], ["No", "None found"]);
    assert_eq!(details(&three.cells[0]), ["too few replicas: 2, but min-insync-replicas is 3"]);
}

#[test]
fn a_cell_names_a_site_that_goes_on_writing_although_it_is_cut_off() {
    let table = one_seed("written kafka", &ZONES.replace("n2", "n2 n4").replace("n3", "n3 n5"));
    let row = &table.rows[3];
    assert_eq!((row.name.as_str(), &*answers(row)[0]), ("a is cut off", "Other sites, if in sync"));
    assert!(times(&row.latencies)[0].is_some(), "a writes in the row's run");
    assert_eq!(details(&row.cells[0])[2], "writes go on in a after lag or a broken link");
    assert_eq!(
        details(&row.cells[2]).pop().unwrap(),
        "some sites stalled after lag or a broken link"
    );
}

#[test]
fn a_recovery_time_follows_the_timeout_that_it_names() {
    let election = "set election-timeout-min 3000\nset election-timeout-max 3200";
    for (protocol, settings, named) in [
        (
            "kafka",
            "set session-timeout 3000\nset replica-lag-time 4000\nset fetch-wait 2000",
            "session-timeout 3 s",
        ),
        ("zab", election, "election-timeout 3–3.2 s"),
        ("vr", election, "election-timeout 3–3.2 s"),
    ] {
        let sites = match protocol {
            "kafka" => "site a n2\nsite b n1 n3 n4\nrtt a b 2",
            _ => "site a n1\nsite b n2 n3\nrtt a b 2",
        };
        let table = one_seed(&format!("written {protocol}\nset heartbeat 500\n{settings}"), sites);
        let Spread { min, max, .. } = table.rows[0].measures.recovery_ms.unwrap();
        assert!(2500 <= min && max < 3700, "{protocol}: {min} to {max}");
        assert!(details(&table.rows[0].cells[2]).contains(&named.to_owned()));
        assert!(!remarks(&table).contains("defaults"));
    }
}

#[test]
fn a_stall_names_its_cause() {
    let sites = "site a n1 n2\nsite b n3\nrtt a b 10";
    for (protocol, cause) in [
        ("wasm raft-rs", "no quorum: 1 of 3, needs 2"),
        ("quorum", "no quorum: 1 of 3, needs 2"),
        ("raft\nset members 2", "no quorum: 0 of 2, needs 2"),
        ("primary_backup", "the view service is out of reach, in a"),
        ("two_phase_commit", "no node takes over from n1"),
    ] {
        let table = one_seed(protocol, sites);
        assert_eq!(details(&table.rows[0].cells[0]).last().unwrap(), cause, "{protocol}");
        assert_eq!(remarks(&table).contains("places each key"), protocol == "two_phase_commit");
    }
}

#[test]
fn default_timeouts_and_slow_heartbeats_are_pointed_out() {
    assert!(remarks(&one_seed("raft", TWO)).contains("the model's defaults"));
    let scenario =
        text::parse(&format!("protocol written kafka\nset heartbeat 2000\n{TWO}")).unwrap();
    let slow = models::Model::of(&scenario).slow_heartbeat(&scenario);
    assert_eq!(slow, Some(["heartbeat", "session-timeout"]));
}
