//! Tests that a comparison is fair: both protocols face the same conditions, and the headline claims only
//! what holds across seeds.

use super::headline::{Flaw, Service, Verdict};
use super::measures::Location;
use super::tests::{after, faults, imported, opened};
use super::*;
use consensus_playground::model::view::Shape;
use consensus_playground::scenario::comparison::CHOICES;
use consensus_playground::world::Status;

const KAFKA: &str = "side 1 protocol written kafka";

fn with_all_seeds(start: &str, edits: &[&str]) -> Compared {
    compared(&after(start, edits).script, "", None).unwrap()
}

fn verdict(figure: &Compared) -> Option<Verdict> {
    figure.headline.as_ref().unwrap().verdict
}

/// For each finding of the headline: where its clients are, and the service that they get from each side.
fn findings(figure: &Compared) -> Vec<(Location, Vec<Service>)> {
    let all = figure.headline.as_ref().unwrap().findings.iter();
    all.map(|it| {
        (figure.groups[it.group].location, it.claims.iter().map(|claim| claim.service).collect())
    })
    .collect()
}

/// A link to the built-in comparison `id`, without the line that makes n1 its first leader.
fn with_any_leader(id: &str) -> String {
    let source = QUESTIONS.iter().find(|it| it.0 == id).unwrap().1;
    Comparison::parse(&source.replace("lead n1\n", "")).unwrap().encode().unwrap()
}

#[test]
fn an_avoidable_round_names_no_winner_and_reads_alone_are_marked() {
    let dynamo = with_all_seeds("consensus", &["side 1 protocol quorum"]);
    assert_eq!(verdict(&dynamo), Some(Verdict::ReadsBeforeWriting { side: 1 }));
    assert!(!dynamo.groups[0].only_reads);
    assert!(with_all_seeds("reads", &[KAFKA]).groups[0].only_reads);
}

#[test]
fn unreplicated_data_and_reads_unlike_the_products_are_named() {
    let raft = with_all_seeds("commit", &["side 0 protocol raft"]);
    assert_eq!(verdict(&raft), Some(Verdict::Unreplicated { side: 1 }));
    let panels = after("quorums", &["side 1 protocol written zab"]).panels;
    assert_eq!([panels[0].reads_unlike, panels[1].reads_unlike], [None, Some("ZooKeeper")]);
}

#[test]
fn a_role_is_resolved_on_each_side_with_every_seed() {
    let mut pairs = Vec::new();
    for seed in 1..=10 {
        let edits = [&format!("shared seed {seed}"), "fault 150 190 partition follower"];
        let figure = after(&with_any_leader("leaders"), &edits);
        for (index, side) in figure.panels.iter().enumerate() {
            let leader = side.elections[0].1;
            assert_eq!(side.targets[0], [leader], "seed {seed}");
            assert!(side.targets[1].len() == 1 && side.targets[1] != [leader], "seed {seed}");
            assert_eq!(opened(&figure, index, 300).status(NodeId(leader as u16)), Status::Down);
        }
        pairs.push([0, 1].map(|side| figure.panels[side].targets[0][0]));
    }
    assert!(pairs.iter().any(|[first, second]| first != second));
}

#[test]
fn a_second_crash_of_the_leader_hits_the_successor() {
    let figure = after("views", &["shared nodes 5", "fault 1200 1700 crash leader"]);
    for side in &figure.panels {
        assert_eq!(side.targets, [[0], [side.elections[1].1]]);
    }
}

#[test]
fn a_question_starts_under_the_same_leader_with_every_seed() {
    for seed in 1..=10 {
        for side in after("leaders", &[&format!("shared seed {seed}")]).panels {
            assert_eq!(side.elections[0], (0, 0), "{} with seed {seed}", side.protocol);
        }
    }
}

#[test]
fn a_site_named_like_a_role_keeps_its_faults() {
    let figure = after(
        "consensus",
        &[
            "cluster nodes 3\nclients 2\nsite east n1 n2 A\nsite leader n3 B\nrtt east leader 20",
            "replace 0 fault 100 950 partition leader",
        ],
    );
    assert_eq!((figure.faults[0].role, &figure.faults[0].nodes[..]), (None, &[2][..]));
}

#[test]
fn a_helper_is_no_replica_and_the_crash_hits_the_leader() {
    for subject in ["written kafka", "primary_backup", "written chain"] {
        let figure = after("leaders", &[&format!("side 1 protocol {subject}")]);
        let side = &figure.panels[1];
        assert_eq!(
            (side.replicas, side.bands.len(), &side.targets[0][..]),
            (Some(3), 3, &[0][..]),
            "{subject}"
        );
        assert!(side.helper.as_ref().unwrap().is_extra && side.measures[0].waits, "{subject}");
        let world = opened(&figure, 1, 300);
        let down = (0..4).map(|node| world.status(NodeId(node)) == Status::Down);
        assert_eq!(Vec::from_iter(down), [false, true, false, false], "{subject}");
    }
}

#[test]
fn a_helper_avoids_the_site_that_fails() {
    let sites = "cluster nodes 3\nclients 2\nsite a n1\nsite b n2 A\nsite c n3 B\n\
                 rtt a b 9\nrtt a c 9\nrtt b c 9";
    let figure = after(
        "views",
        &["side 1 protocol primary_backup", sites, "replace 0 fault 200 1700 fail a"],
    );
    let side = &figure.panels[1];
    assert_eq!(side.helper.as_ref().unwrap().site.as_deref(), Some("b"));
    assert_eq!((side.measures[0].answered, side.measures[0].due), (2, 2));
}

#[test]
fn an_imported_helper_keeps_its_number_until_the_replicas_are_made_equal() {
    let source = "protocol primary_backup\nnodes 4\n\nat 500\ncrash n2\nat 600\ncrash n1\n\
                  at 700\nrestart n1\n";
    let figure = with_all_seeds(&imported("?with=raft", source).script, &[]);
    assert_eq!(verdict(&figure), Some(Verdict::UnequalReplicas { replicas: [3, 4] }));
    assert_eq!(faults(&figure), ["crash n2 500..1900", "crash n1 600..700"]);
    let equal = after(&figure.script, &["equal-replicas"]);
    assert_eq!([0, 1].map(|side| equal.panels[side].replicas), [Some(3); 2]);
    assert_eq!(faults(&equal), ["crash n1 500..1900"]);
    assert_eq!(opened(&equal, 0, 800).status(NodeId(1)), Status::Down);
}

#[test]
fn the_playground_hands_over_equally_many_replicas_unless_its_helper_is_hit() {
    for (steps, replicas, fault) in
        [("crash n2", [3, 3], "crash n1"), ("crash n1", [3, 4], "crash n1")]
    {
        let figure = imported(
            "?replicas=equal",
            &format!("protocol primary_backup\nnodes 4\n\nat 500\n{steps}\n"),
        );
        assert_eq!([0, 1].map(|side| figure.panels[side].replicas), replicas.map(Some));
        assert!(faults(&figure)[0].starts_with(fault));
    }
    let figure = imported(
        "?with=primary_backup&replicas=equal",
        "protocol raft\nnodes 3\n\nat 500\ncrash n1\n",
    );
    assert_eq!([0, 1].map(|side| figure.panels[side].replicas), [Some(3); 2]);
}

#[test]
fn fewer_copies_than_nodes_make_no_winner() {
    let figure = with_all_seeds("quorums", &["shared nodes 5"]);
    assert_eq!(verdict(&figure), Some(Verdict::UnequalReplicas { replicas: [5, 3] }));
}

#[test]
fn a_winner_is_faster_with_every_seed() {
    assert_eq!(verdict(&with_all_seeds("consensus", &[])), Some(Verdict::Faster { side: 0 }));
    assert_eq!(verdict(&with_all_seeds("reads", &[])), Some(Verdict::Faster { side: 1 }));
    assert_eq!(verdict(&after("consensus", &[])), Some(Verdict::TooFewSeeds));
    let [one, other] =
        ["shared seed 1", "shared seed 2"].map(|edit| with_all_seeds("leaders", &[edit]));
    assert_eq!(verdict(&one), Some(Verdict::NeitherFaster));
    assert_eq!(findings(&one), findings(&other));
}

#[test]
fn overlapping_ranges_name_no_winner() {
    let Compared { groups, panels, calls, .. } = with_all_seeds("consensus", &[]);
    let trial = |ms| {
        let fate = trial::Fate { wait_ms: Some(ms), ..Default::default() };
        Trial { violation: None, fates: vec![fate; calls.len()] }
    };
    for (spread_ms, expected) in [(1, Some(Verdict::Faster { side: 0 })), (50, None)] {
        let times = (0..SEEDS as u64).map(|seed| 100 + seed * spread_ms);
        let trials: Vec<_> = times.map(|ms| [trial(ms), trial(2 * ms)]).collect();
        assert_eq!(Headline::of(&groups, &panels, &trials).unwrap().verdict, expected);
    }
}

#[test]
fn seeds_that_are_run_one_by_one_give_the_same_headline() {
    for id in ["quorums", "commit", "loss"] {
        let known: String = (0..SEEDS - 1).map(|index| trials_of(id, index).unwrap()).collect();
        let [sliced, whole] =
            [Some(&*known), None].map(|known| compared(id, "", known).unwrap().headline);
        assert_eq!(format!("{sliced:?}"), format!("{whole:?}"));
    }
}

#[test]
fn a_long_timeout_is_shown_and_is_not_taken_for_blocking() {
    let slow = [
        "side 1 same",
        "side 1 set election-timeout-max 1500",
        "side 1 set election-timeout-min 1200",
    ];
    let figure = with_all_seeds("leaders", &slow);
    assert_eq!([0, 1].map(|side| figure.panels[side].timeouts[0].ms), [(150, 300), (1200, 1500)]);
    assert_eq!(verdict(&figure), Some(Verdict::UnequalTimeouts { ms: [300, 1500] }));
    assert!(matches!(
        findings(&figure)[0].1[1],
        Service::Waits { ms: (1200.., _) } | Service::WaitsIfLasting { ms: (1200.., _) }
    ));
    assert_eq!(
        after("views", &[]).panels[1].timeouts[0].ms,
        (200, 300),
        "no setting has this range"
    );
    let ticking = after("views", &["side 1 protocol primary_backup"]);
    assert_eq!(ticking.panels[1].timeouts[0].name, "dead-after", "no timer has this length");
    assert_eq!(after("leaders", &[]).panels[1].timeouts[0].ms, (150, 300), "without its back-off");
}

#[test]
fn a_wait_for_the_end_of_a_fault_has_no_length() {
    for to_ms in [750, 1000, 1200] {
        let figure = after("quorums", &[&format!("replace 0 fault 100 {to_ms} partition n3")]);
        let (location, services) = &findings(&figure)[0];
        assert!(matches!(
            (location, &services[..]),
            (Location::CutOff, [Service::Blocked { .. }, Service::Answers { .. }])
        ));
        assert_eq!([0, 1].map(|side| figure.panels[side].measures[1].awaits_end), [true, false]);
    }
}

#[test]
fn the_headline_leads_with_the_clients_for_whom_the_sides_differ() {
    let found = findings(&after("quorums", &[KAFKA, "replace 0 fault 150 600 partition n3"]));
    assert!(
        matches!(
            (found[0].0, &found[0].1[..]),
            (Location::Majority, [Service::Answers { .. }, Service::WaitsIfLasting { .. }])
        ),
        "{found:?}"
    );
    assert!(
        matches!((found[1].0, &found[1].1[..]), (Location::CutOff, [Service::Blocked { .. }])),
        "{found:?}"
    );
}

#[test]
fn a_read_that_lacks_an_acknowledged_append_is_stale() {
    let edits = [
        "side 1 protocol primary_backup",
        "side 1 set backup-reads yes",
        "side 0 protocol written kafka",
    ];
    let figure = after(
        "quorums",
        &[&edits[..], &["replace 0 fault 100 1200 partition n3", "request 1100 D read"]].concat(),
    );
    let claims = &figure.headline.as_ref().unwrap().findings[0].claims;
    assert!(matches!(claims[1].flaw, Some(Flaw::Stale { .. })), "{claims:?}");
    let fresh = after("consensus", &[KAFKA, "remove 0 fault"]);
    assert!(
        fresh.panels.iter().all(|side| (side.measures[0].reads, side.measures[0].stale) == (2, 0))
    );
}

#[test]
fn a_default_that_differs_is_named() {
    assert!(after("library", &[]).differing_switches.contains(&("pre-vote", true)));
    let alike = after("library", &["side 1 set pre-vote on"]);
    assert!(alike.differing_switches.iter().all(|it| it.0 != "pre-vote"));
}

#[test]
fn a_list_offers_what_takes_the_requests() {
    let offers = |id, subject| after(id, &[]).panels[1].choices.contains(&subject);
    assert!(offers("quorums", "written kafka") && !offers("gossip", "written kafka"));
    assert!(offers("commit", "three_phase_commit") && !offers("quorums", "three_phase_commit"));
    assert!(offers("commit", "raft") && !offers("commit", "abd"));
}

#[test]
fn each_choice_runs_at_both_ends_of_its_range_and_takes_its_requests() {
    for (subject, (least, most), requests) in CHOICES {
        for nodes in [least, most] {
            let source = format!(
                "both nodes {nodes}\nboth clients 1\nfirst protocol {subject}\n\
                 second protocol {subject}\nhelpers extra"
            );
            let comparison =
                Comparison::parse(&source).unwrap_or_else(|why| panic!("{subject}: {why}"));
            let contender = Contender::of(&comparison, &comparison.plan, 0);
            assert!(contender.added > 0 || !subject.contains("kafka"), "{nodes} brokers");
            let taken = contender.header.descriptor().operations;
            assert!(
                requests.split(' ').all(|name| taken.iter().any(|it| it.name == name)),
                "{subject}"
            );
        }
        let id = if requests.contains("transfer") { "commit" } else { "consensus" };
        let figure = after(
            id,
            &["remove 0 fault", "side 0 protocol raft", &format!("side 1 protocol {subject}")],
        );
        let measure = &figure.panels[1].measures[0];
        assert!(measure.due > 0 && measure.answered == measure.due, "{subject}: {measure:?}");
    }
}

#[test]
fn service_under_a_lease_is_not_taken_for_availability() {
    let found = findings(&after("quorums", &["side 0 protocol written chain"]));
    let cut_off = found.iter().find(|it| it.0 == Location::CutOff).unwrap();
    assert!(
        matches!(cut_off.1[..], [Service::AnswersAtFirst { .. }, Service::Answers { .. }]),
        "{found:?}"
    );
}

#[test]
fn a_client_leaves_a_home_that_it_cannot_reach() {
    for fault in ["partition leader", "crash n1"] {
        let found = findings(&after("consensus", &[&format!("replace 0 fault 100 950 {fault}")]));
        assert_eq!(found[0].1[1], Service::Answers { ms: (120, 120) }, "ABD has no leader to lose");
    }
}

#[test]
fn a_setting_is_checked_in_the_cluster_with_its_helper() {
    let figure = after("", &["side 1 protocol primary_backup", "side 1 set backups 2"]);
    assert_eq!(opened(&figure, 1, 0).config().nodes, 4);
    assert!(compared(&figure.script, "side 1 set backups 3", Some("")).is_err());
    assert!(compared("quorums", "side 1 set replicas 4", Some("")).is_err());
}

#[test]
fn among_several_faults_a_claim_names_the_one_that_blocks_and_has_only_actual_waits() {
    let crash = "fault 400 800 crash leader";
    let figure = after("quorums", &[KAFKA, crash]);
    let found = findings(&figure);
    let cut_off = &found.iter().find(|it| it.0 == Location::CutOff).unwrap().1;
    let waits_for_the_partition =
        |it: &Service| matches!(it, Service::Blocked { fault: Some(0), .. });
    assert!(cut_off.iter().all(waits_for_the_partition), "{found:?}");
    let mut services = found.iter().flat_map(|it| &it.1);
    assert!(!services.any(|it| matches!(it, Service::WaitsIfLasting { .. })), "{found:?}");
    // The claim is true: if the partition lasts, the clients that are cut off get no answer on either side.
    let lasting = after("quorums", &[KAFKA, crash, "replace 0 fault 100 1200 partition n3"]);
    let group = lasting.groups.iter().position(|it| it.location == Location::CutOff).unwrap();
    assert!(lasting.panels.iter().all(|side| side.measures[group].answered == 0));
}

#[test]
fn with_several_faults_only_the_first_finding_is_about_delays() {
    for crash in
        ["fault 300 900 crash leader", "fault 800 1100 crash n2", "fault 0 600 crash leader"]
    {
        let found = findings(&after("quorums", &[KAFKA, crash]));
        let is_timed = |it: &Service| matches!(it, Service::Waits { .. } | Service::Answers { .. });
        assert!(!found[1..].iter().any(|it| it.1.iter().all(is_timed)), "{crash}: {found:?}");
    }
}

#[test]
fn an_opened_side_has_the_time_and_the_leaders_of_the_figure() {
    let figure = after("leaders", &[KAFKA]);
    for (index, side) in figure.panels.iter().enumerate() {
        assert!(side.elections.len() > 1);
        for (ms, leader) in side.elections.iter().flat_map(|(ms, it)| [(*ms, it), (ms + 7, it)]) {
            let world = opened(&figure, index, ms);
            assert_eq!(world.now_ms(), figure.origin_ms + ms);
            let node = NodeId::from_name(&side.replica_names[*leader], u16::MAX).unwrap();
            assert_eq!(world.node_view(node).shape, Shape::Double);
        }
    }
}
