//! What a protocol says about its use: the clusters that it refuses, the faults that it tolerates, and its
//! former names.

use consensus_playground::experiments::sweep::Sweep;
use consensus_playground::protocols::REGISTRY;
use consensus_playground::scenario::{program, text, transcript};

/// The first failure of some seeds, or else the faults that they left out.
fn swept(scenario: &str, without: &[&str], seeds: u64) -> Result<String, String> {
    let scenario = text::parse(scenario).unwrap();
    let rules: Vec<_> = without.iter().map(|id| scenario.descriptor().rule(id).unwrap()).collect();
    let mut sweep = Sweep::new(&scenario, &rules);
    (1..=seeds).try_for_each(|seed| {
        sweep.run(seed).unwrap().failure.map_or(Ok(()), |why| Err(why.to_string()))
    })?;
    Ok(sweep.caveats().into_iter().find(|it| it.kind == "faults").unwrap().text.to_string())
}

fn swept_source(source: &str) -> Result<String, String> {
    swept(&format!("protocol written\nprogram\n{source}\n"), &[], 8)
}

fn passes(scenario: &str) {
    let report = transcript::report(&text::parse(scenario).unwrap());
    assert!(
        report.failures.is_empty() && report.expectations > 0,
        "{scenario}: {:?}",
        report.failures
    );
}

#[test]
fn a_sweep_loses_disks_as_far_as_they_are_tolerated() {
    let source = |tolerated: &str, invariant: &str| {
        swept_source(&format!(
            "disk(used = False)\nghost(lost = [])\nFIRST = 0\ntolerates({tolerated})\ndef on_start():\n    \
             if is_restart() and not my.used:\n        ghost.lost.append(me)\n    my.used = True\n\
             def is_first():\n    return me == FIRST\ndef always_it():\n    return {invariant}"
        ))
    };
    assert!(source("", "not ghost.lost").unwrap().contains("lost disks"));
    assert!(
        source("crash = False, disk_loss = True", "not ghost.lost").unwrap().contains("crashes")
    );
    for (limit, invariant) in
        [("1", "len(ghost.lost) <= 1"), ("'is_first'", "sum(ghost.lost) == 0")]
    {
        assert!(
            !source(&format!("disk_loss = {limit}"), invariant).unwrap().contains("lost disks")
        );
        assert!(source("disk_loss = True", invariant).is_err());
    }
    let failing = swept_source("tolerates(crash = 'f')\ndef f():\n    return [][0]").unwrap_err();
    assert!(failing.contains("“tolerates(…)” failed: line 3"), "{failing}");
}

#[test]
#[ignore = "large"]
fn a_sweep_skews_clocks_to_both_ends_of_their_bound_and_no_further() {
    let source = |skew: &str, least: i32, most: i32| {
        swept_source(&format!(
            "settings(bound = 30)\ntolerates(clock_skew = {skew})\ndisk(at = 0)\ndef on_start():\n    \
             set_timer('look', 20)\ndef timeout_look():\n    my.at = now()\n    on_start()\n\
             def always_near(everyone, before):\n    \
             return all({least} <= a.at - now() <= {most} for a, b in zip(everyone, before) if a.at > b.at)"
        ))
    };
    assert!(!source("'bound'", -30, 30).unwrap().contains("clock"));
    for (skew, least, most) in [("'bound'", -29, 30), ("30", -30, 29), ("True", -1000, 1000)] {
        assert!(source(skew, least, most).is_err(), "{skew} within {least}..{most}");
    }
}

#[test]
fn built_in_protocols_lose_disks_where_they_claim_to_survive_that() {
    assert!(swept("protocol raft", &[], 2).unwrap().contains("lost disks"));
    assert!(!swept("protocol total_order", &[], 4).unwrap().contains("lost disks"));
    assert!(swept("protocol total_order", &["recover-before-counting"], 4).is_err());
}

#[test]
fn a_built_in_protocol_works_with_one_node_or_says_why_not() {
    // These two take their operations from a text that the scenario brings.
    for entry in REGISTRY.iter().filter(|entry| !["written", "sql"].contains(&entry.id())) {
        let head = format!("protocol {}\nnodes 1\n", entry.id());
        match text::parse(&head) {
            Err(error) => {
                assert!(!error.message.as_str().contains("whole number"), "{head}{error}")
            }
            Ok(_) => {
                let (write, read) = if entry.id() == "paxos" {
                    ("propose 1", "propose 2")
                } else {
                    ("put x 1", "get x")
                };
                passes(&format!(
                    "{head}run 1000\ninvoke A {write}\nrun 1000\ncrash n1\nrestart n1\ninvoke A {read}\n\
                     run 2000\nexpect reply A 1\nexpect all hold"
                ));
            }
        }
    }
}

#[test]
fn a_source_refuses_a_configuration_with_its_reason_and_a_sweep_avoids_it() {
    let source = "settings(f = 0)\nN = node_count()\nassert N == 3 * f + 3, f'{N} is not 3f + 3'\n\
                  def always_three(nodes):\n    return node_count() == 3";
    let error = text::parse(&format!("protocol written\nnodes 4\nprogram\n{source}")).unwrap_err();
    assert_eq!((error.line, error.message.as_str()), (2, "4 is not 3f + 3"));
    assert!(text::parse(&format!("protocol written\nnodes 6\nset f 1\nprogram\n{source}")).is_ok());
    assert!(swept_source(source).is_ok());
}

#[test]
fn former_names_stay_valid_in_scenarios() {
    passes(
        "protocol written\ndisk n2 number = 4\ncorrupt n1\nforge n1 n2 Probe(3)\ndeliver n1->n2 Probe\n\
         expect n2 number 7\nexpect n2 count 7\nprogram\naliases(Probe = 'Ping', number = 'count')\n\
         disk(count = 0)\ndef on_Ping(sender, by):\n    my.count += by\n\
         def lies(nodes):\n    return [Ping(3)]",
    );
}

#[test]
fn a_client_follows_a_redirect_and_a_nonce_outlives_a_disk() {
    passes(
        "protocol written\ncrash n3\nlose-disk n3\nrestart n3\ninvoke A get x to n1\nrun 200\n\
         expect reply A 2\nexpect n1 own 1\nprogram\nmemory(own = 0)\ndef on_start():\n    my.own = nonce()\n\
         def client_get(client, key):\n    reply(client, my.own) if me == 2 else redirect(client, 2)",
    );
}

#[test]
fn wrong_declarations_are_refused_at_their_line() {
    for (line, words) in [
        ("tolerates(disk_los = 1)", "disk_loss"),
        ("tolerates(crash = -1)", "takes one of these"),
        ("tolerates(crash = 'cont')", "did you mean “count”?"),
        ("aliases(number = 'cont')", "did you mean “count”?"),
        ("aliases(count = 'count')", "has a meaning already"),
        ("assert nodes > 1", "nodes"),
        ("show(arrange = 'versions')", "schedule"),
        ("show(levels = 'count', setting = 'count')", "does not know “count”"),
    ] {
        let error = program::read(&format!("disk(count = 0)\n{line}\n")).unwrap_err();
        assert!(error.line == 2 && error.message.as_str().contains(words), "{line}: {error}");
    }
}
