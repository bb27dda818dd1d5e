//! Explanations of violations, on protocols whose right answer is known from their construction.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::scenario::{Scenario, presets, text};
use consensus_playground::timeline::{BranchId, Timeline};
use consensus_playground::why::{Analysis, Options, RunReport, picture};
use consensus_playground::world::World;

use crate::common::analyses::{analysed, begun, given, python};

fn preset(name: &str) -> Scenario {
    text::parse(presets::find(name).unwrap().text).unwrap()
}

fn largest_jump(run: &RunReport) -> u32 {
    run.turning_step.unwrap()
}

/// The last state of a scenario, after a round trip through its text.
fn end_of(scenario: &Scenario) -> World {
    let timeline = Timeline::open(text::parse(&text::print(scenario)).unwrap()).unwrap();
    timeline.world_at(BranchId(0), timeline.length(BranchId(0)))
}

/// Within three standard errors.
fn assert_shares(run: &RunReport, first: usize, expected: &[f64]) {
    for (place, expected) in (first..).zip(expected) {
        let share = run.curve[place];
        let count = f64::from(share.futures);
        let error = (expected * (1.0 - expected) / count).sqrt();
        assert!((f64::from(share.failed) / count - expected).abs() <= 3.0 * error, "{share:?}");
    }
}

/// Each step counts one. A coin at the step `cause` decides whether the step `symptom` fails; the coins of
/// the other steps are decoys.
fn planted(cause: u32, symptom: u32) -> Scenario {
    let source = format!(
        "memory(count=0, is_bad=False, decoy=0)\ndef on_start():\n    send(0, Tick())\n\
         def on_Tick(sender):\n    my.count += 1\n    if my.count == {cause}:\n        \
         my.is_bad = random(1, 8) == 1\n    else:\n        my.decoy = random(1, 8)\n    \
         if my.count < {symptom}:\n        send(0, Tick())\n\
         def always_sound(nodes):\n    return not (nodes[0].is_bad and nodes[0].count == {symptom})\n"
    );
    let runs =
        (1..200).map(|seed| python(&format!("nodes 1\nseed {seed}\nstep {symptom}"), &source));
    { runs }.find(|run| !end_of(run).violations().is_empty()).unwrap()
}

#[test]
#[ignore = "large"]
fn the_largest_jump_is_at_a_cause_long_before_its_symptom() {
    // The last run is too long to be sampled at every step.
    for (cause, symptom) in [(1, 30), (7, 90), (37, 260)] {
        let analysis = analysed(&planted(cause, symptom), 24);
        let run = given(&analysis);
        assert_eq!((largest_jump(&run), run.suspect, run.length), (cause, cause, symptom));
        assert_eq!(run.no_escape_from, Some(cause));
        let escape = analysis.escape(0, symptom).unwrap();
        assert_eq!(escape.from, cause - 1, "{}", escape.summary);
        let end = end_of(&text::parse(escape.text.as_str()).unwrap());
        assert!(end.violations().is_empty() && end.step() >= symptom.into());
    }
}

#[test]
fn two_coins_give_a_quarter_a_half_and_all() {
    for coin in ["random(0, 1)", "choose([0, 1])"] {
        let source = format!(
            "memory(heads=0, tosses=0)\ndef action_toss():\n    if my.tosses < 2:\n        \
             my.tosses += 1\n        my.heads += {coin}\n\
             def always_tails(nodes):\n    return nodes[0].heads < 2\n"
        );
        let steps = "choose n1 1\naction n1 toss\n".repeat(2);
        let analysis = analysed(&python(&format!("nodes 1\npace by-hand\n{steps}"), &source), 2000);
        assert_shares(&given(&analysis), 0, &[0.25, 0.25, 0.5, 0.5, 1.0]);
        assert!(analysis.events(0).steps.iter().all(|event| event.is_cause));
    }
}

#[test]
fn a_near_miss_is_not_the_turning_point() {
    let source = "memory(armed=False)\ndef command_arm():\n    my.armed = not my.armed\n\
        def action_blow():\n    assert not my.armed\n";
    let steps = format!("nodes 1\npace by-hand\n{}action n1 blow", "command n1 arm\n".repeat(3));
    let run = given(&analysed(&python(&steps, source), 20));
    assert_shares(&run, 0, &[0.0, 1.0, 0.0, 1.0]);
    assert_eq!(Vec::from_iter(run.jumps.iter().map(|jump| jump.step)), [3]);
}

#[test]
fn a_late_accept_is_lost_five_steps_before_it_shows() {
    let analysis = analysed(&preset("paxos/late-accept-without-the-rule"), 400);
    let run = given(&analysis);
    assert_eq!(
        (&*analysis.report().property, run.length, run.is_rare),
        ("one-value-chosen", 16, false)
    );
    assert_shares(&run, 7, &[0.0, 0.08, 0.26, 0.75, 1.0]);
    assert_eq!(Vec::from_iter(run.jumps.iter().map(|jump| jump.step)), [8, 9, 10, 11]);
    let missing = &run.missing_rules[0];
    assert_eq!((missing.step, &*missing.rule), (16, "accept-only-at-promised-ballot"));
    let causes = (1..).zip(&analysis.events(0).steps).filter(|(_, event)| event.is_cause);
    assert_eq!(Vec::from_iter(causes.map(|(step, _)| step)), [1, 2, 3, 4, 8, 9, 10, 11, 12, 16]);

    let escape = analysis.escape(0, 10).unwrap();
    assert!(escape.summary.as_str().contains("n2 receives “accept 11:tea”"), "{}", escape.summary);
    let mut timeline = Timeline::open(analysis.scenario(0).clone()).unwrap();
    assert!(timeline.branch_like(preset("paxos/late-accept"), 9).is_err());
    timeline.branch_like(text::parse(escape.text.as_str()).unwrap(), escape.from.into()).unwrap();
    assert_eq!(timeline.branches()[1].parent(), Some((BranchId(0), 9)));
    while timeline.forward() {}
    assert!(timeline.world().violations().is_empty());
    assert!(timeline.world().history().records().iter().all(|it| it.completion.is_some()));
}

#[test]
fn a_result_depends_on_its_seed_and_not_on_its_slices() {
    let report = |seed, slice| {
        let mut analysis = begun(&preset("paxos/late-accept-without-the-rule"), 50, seed);
        while !analysis.advance(slice) {}
        analysis.report().runs
    };
    assert_eq!(report(1, 1), report(1, u64::MAX));
    assert_ne!(report(1, u64::MAX), report(2, u64::MAX));
}

#[test]
fn the_causal_past_has_both_sides_of_a_conflict_and_no_bystander() {
    let source = "memory(leads=False, naps=0)\ndef action_lead():\n    my.leads = True\n\
        def action_nap():\n    my.naps += 1\n\
        def always_one(nodes):\n    return len([n for n in nodes if n.leads]) < 2\n";
    let steps =
        "nodes 3\npace by-hand\naction n1 lead\naction n1 nap\naction n3 nap\naction n2 lead";
    let analysis = analysed(&python(steps, source), 4);
    let causes = analysis.events(0).steps.iter().map(|event| event.is_cause);
    assert_eq!(Vec::from_iter(causes), [true, false, false, true]);
}

#[test]
fn a_search_finds_a_shorter_way_than_the_run_took() {
    // Only a restart fails, and futures have none.
    let source = "disk(level=0, is_bad=False)\ndef on_start():\n    my.is_bad = my.level >= 6\n\
        def action_walk():\n    my.level += 1\ndef action_leap():\n    my.level += choose([0, 3])\n\
        def always_sound(nodes):\n    return not any(n.is_bad for n in nodes)\n";
    let steps =
        format!("nodes 1\npace by-hand\n{}crash n1\nrestart n1", "action n1 walk\n".repeat(6));
    let run = given(&analysed(&python(&steps, source), 16));
    assert!(run.is_rare && run.distances.iter().all(|it| it.is_exact));
    assert_eq!(
        Vec::from_iter(run.distances.iter().map(|it| it.steps)),
        [4, 4, 4, 3, 3, 3, 2, 1, 0]
    );
}

#[test]
#[ignore = "large"]
fn the_reduced_figure_8_is_rare_and_gets_distances() {
    let run = analysed(&preset("raft/figure-8-without-the-rule"), 16).report().runs.remove(1);
    assert!(run.is_reduced && run.is_rare);
    assert_eq!(
        (run.missing_rules[0].step, &*run.missing_rules[0].rule),
        (31, "commit-only-own-term")
    );
    // After the commit: n5 restarts, times out twice, and gets two votes.
    assert_eq!(run.distances[31].steps, 7);
    assert!(!run.distances[0].is_exact && run.distances[36].is_exact);
}

#[test]
fn a_sweep_failure_is_reduced_to_a_short_run_that_fails_in_the_same_way() {
    for (protocol, rule, seed, property) in [
        ("raft", "vote-once-per-term", 14, "election-safety"),
        ("abd", "read-write-back", 5, "atomicity"),
        ("paxos_commit", "any-node-finishes", 2, "liveness"),
        ("gossip", "anti-entropy-backs-up", 1, "liveness"),
    ] {
        let empty = text::parse(&format!("protocol {protocol}")).unwrap();
        let off = [empty.descriptor().rule(rule).unwrap()];
        let analysis = analysed(&sweep_seed_of(&empty, seed, &off).unwrap().scenario.unwrap(), 2);
        let report = analysis.report();
        let [reduced, whole] = &report.runs[..] else { panic!("{protocol}: {report:?}") };
        assert_eq!(report.property, property);
        assert!(reduced.is_reduced && reduced.length <= 40 && whole.length > 700, "{report:?}");
        let stored = text::parse(&text::print(analysis.scenario(0))).unwrap();
        assert_eq!(begun(&stored, 2, 1).report().property, property, "{protocol}");
        if property != "liveness" {
            assert_eq!(reduced.missing_rules[0].rule, rule);
            for (run, step) in [(0, reduced.suspect), (1, whole.suspect)] {
                let escape =
                    text::parse(analysis.escape(run, step).unwrap().text.as_str()).unwrap();
                assert!(end_of(&escape).violations().is_empty());
            }
        }
    }
}

#[test]
fn reductions_and_futures_keep_the_order_of_a_link() {
    let source = "cluster(nodes=2)\nmemory(last=0)\ndef on_start():\n    if me == 0:\n        \
        for number in range(1, 6):\n            send(1, Item(number))\n\
        def on_Item(sender, number):\n    my.last = number\n\
        def always_below(nodes):\n    return nodes[1].last < 5\n";
    let shortest = |network: &str| {
        let header = format!("pace by-hand\n{network}\n{}", "deliver n1->n2 Item\n".repeat(5));
        analysed(&python(&header, source), 2).report().shortest
    };
    assert_eq!((shortest("network ordered"), shortest("")), (5, 1));
    let source =
        source.replace("my.last = number", "my.last = number if number == my.last + 1 else -9");
    let header = format!("pace by-hand\nnetwork ordered\n{}", "deliver n1->n2 Item\n".repeat(5));
    assert_eq!(given(&analysed(&python(&header, &source), 20)).no_escape_from, Some(0));
}

#[test]
fn a_loop_is_traced_to_the_step_after_which_no_future_recovers() {
    let source = "memory(state='new', on=False)\ndef action_flip():\n    my.on = not my.on\n\
        def action_end():\n    if my.state == 'new':\n        my.state = choose(['stuck', 'done'])\n\
        def eventually_done(nodes):\n    return nodes[0].state == 'done'\n";
    let steps = "nodes 1\npace by-hand\naction n1 flip\nchoose n1 0\naction n1 end\nloop\n\
        action n1 flip\naction n1 flip";
    let analysis = analysed(&python(steps, source), 40);
    assert_eq!((&*analysis.report().property, largest_jump(&given(&analysis))), ("liveness", 3));
    assert!(end_of(analysis.scenario(0)).awaited().is_some());
    assert_eq!(
        end_of(&text::parse(analysis.escape(0, 3).unwrap().text.as_str()).unwrap()).awaited(),
        None
    );
}

#[test]
fn a_stale_read_is_a_violation_at_its_answer() {
    let source = "memory(data={})\ndef client_put(client, key, value):\n    my.data[key] = value\n    \
        reply(client, True)\n\
        def client_get(client, key):\n    reply(client, my.data.get(key))\n";
    let steps = "nodes 2\npace by-hand\ninvoke A put x 1 to n1\nsettle\ninvoke A get x to n2\nsettle\n\
        invoke A get x to n1\nsettle\nexpect history not linearizable";
    let analysis = analysed(&python(steps, source), 40);
    let run = given(&analysis);
    assert_eq!(
        (&*analysis.report().property, run.length, largest_jump(&run)),
        ("linearizable", 6, 4)
    );
}

#[test]
fn a_violation_of_the_first_state_has_no_jump_and_no_escape() {
    let analysis = analysed(&python("nodes 1", "def always_never(nodes):\n    return False\n"), 20);
    let run = given(&analysis);
    assert_eq!((run.length, run.jumps.len(), analysis.escape(0, 1)), (0, 0, None));
}

#[test]
fn a_run_without_that_violation_is_refused() {
    let refusal = |scenario: &Scenario, property| {
        Analysis::new(scenario, property, Options::default()).err().unwrap()
    };
    for steps in [
        "",
        "invoke A put x 1",
        "invoke A put x 1\nrun 12000",
        "crash n1\ncrash n2\ninvoke A get x\nrun 10000",
    ] {
        let scenario = text::parse(&format!("protocol raft\nnodes 3\n{steps}")).unwrap();
        assert!(refusal(&scenario, None).as_str().contains("has no violation"), "{steps}");
    }
    let failing = preset("paxos/late-accept-without-the-rule");
    assert!(refusal(&failing, Some("only-proposed-chosen")).as_str().contains("does not violate"));
    assert!(refusal(&failing, Some("liveness")).as_str().contains("does not violate"));
    assert!(refusal(&failing, Some("agreed")).as_str().contains("one of: only-proposed-chosen"));
}

#[test]
fn a_sweep_that_ends_in_a_deadlock_names_the_rule_that_was_missed_at_the_start() {
    let source = "cluster(nodes=2)\nbudget(drops=1)\nmemory(done=False)\ndef on_start():\n    \
        broadcast(Job())\n    if rule('repeat'):\n        set_timer('again', 50)\n\
        def timeout_again():\n    broadcast(Job())\n    set_timer('again', 50)\n\
        def on_Job(sender):\n    my.done = True\n\
        def eventually_done(nodes):\n    return all(n.done for n in nodes)\n";
    let empty = python("", source);
    let off = [empty.descriptor().rule("repeat").unwrap()];
    let failing = (1..99).find_map(|seed| sweep_seed_of(&empty, seed, &off).unwrap().scenario);
    let analysis = analysed(&failing.unwrap(), 20);
    let run = &analysis.report().runs[0];
    assert!(run.jumps[0].text.as_str().ends_with("is dropped"), "{run:?}");
    assert_eq!((run.missing_rules[0].step, &*run.missing_rules[0].rule), (0, "repeat"));
    assert!(picture::svg(run, analysis.events(0), &ToString::to_string).contains("Switched off"));
}

#[test]
fn a_rule_is_blamed_only_if_a_replay_with_it_avoids_the_violation() {
    let source = "memory(level=0, noise=0)\ndef command_add():\n    if not rule('quiet'):\n        \
        my.noise += 1\n    if my.level == 0 or not rule('cap'):\n        my.level += 1\n\
        def command_force():\n    my.level += 2\ndef always_low(nodes):\n    return nodes[0].level < 2\n";
    let blamed = |last: &str| {
        let steps =
            format!("nodes 1\npace by-hand\nwithout quiet cap\ncommand n1 add\ncommand n1 {last}");
        let analysis = analysed(&python(&steps, source), 20);
        (
            analysis.report().runs.remove(0).remedy.map(|it| (it.rule, it.step)),
            given(&analysis).summary,
        )
    };
    let (remedy, summary) = blamed("add");
    assert_eq!(remedy, Some(("cap".to_owned(), Some(2))));
    assert!(summary.as_str().starts_with("Without the rule “cap”, at step 2, "), "{summary}");
    let (remedy, summary) = blamed("force");
    assert_eq!(remedy, None);
    assert!(summary.as_str().starts_with("The main suspect is step 2, line 8: "), "{summary}");
}

#[test]
fn another_assertion_is_another_violation() {
    let source = "memory(armed=False)\ndef command_arm():\n    my.armed = True\n\
        def action_blow():\n    assert my.armed\n    assert not my.armed\n";
    let analysis =
        analysed(&python("nodes 1\npace by-hand\ncommand n1 arm\naction n1 blow", source), 20);
    assert_eq!(analysis.report().shortest, 2);
    assert_shares(&given(&analysis), 0, &[0.0, 1.0]);
}

const LONG_TIMER: &str = "cluster(nodes=2)\nbudget(drops=1)\nmemory(done=False)\n\
    def on_start():\n    set_timer('beat', 5)\n    if me == 0:\n        set_timer('go', 4000)\n\
    def timeout_beat():\n    broadcast(Beat())\n    set_timer('beat', 5)\n\
    def on_Beat(sender):\n    pass\ndef timeout_go():\n    send(1, Job())\n\
    def on_Job(sender):\n    my.done = True\ndef eventually_done(nodes):\n    return nodes[1].done\n";

#[test]
fn heartbeats_before_a_long_timer_are_neither_a_stall_nor_its_cause() {
    let analysis = analysed(&python("run 4000\ndrop n1->n2 Job\nrun 10000", LONG_TIMER), 1);
    let (run, steps) = (given(&analysis), &analysis.events(1).steps);
    assert_eq!(run.curve[0].failed, 0);
    let lost = steps.iter().position(|it| it.text.as_str().ends_with("is dropped")).unwrap();
    assert!(lost > 2_000, "{lost}");
    assert_eq!(steps.iter().rposition(|it| it.is_cause), Some(lost));
    let reduced = Vec::from_iter(analysis.events(0).steps.iter().map(|it| it.text.as_str()));
    assert_eq!(reduced.last(), Some(&"n1’s “Job” to n2 is dropped"), "{reduced:?}");
    assert_eq!(run.no_escape_from, Some(lost as u32 + 1));
}

#[test]
fn a_run_that_ends_before_its_timer_has_not_stalled() {
    let source = LONG_TIMER.replace("4000", "15000").replace("'beat', 5", "'beat', 500");
    let analysis = |steps| Analysis::new(&python(steps, &source), None, Options::default());
    assert!(analysis("run 12000").err().unwrap().as_str().contains("has no violation"));
    assert!(analysis("run 15000\ndrop n1->n2 Job\nrun 1000").is_ok());
}

#[test]
fn an_escape_by_another_choice_says_so() {
    let source = "memory(bad=False)\ndef on_start():\n    send(0, Toss())\n\
        def on_Toss(sender):\n    my.bad = choose([0, 1, 2, 3]) == 0\n\
        def always_good(nodes):\n    return not nodes[0].bad\n";
    let scenario = python("nodes 1\npace by-hand\nchoose n1 0\ndeliver n1->n1 Toss", source);
    let summary = analysed(&scenario, 20).escape(0, 2).unwrap().summary;
    assert!(summary.as_str().starts_with("In place of step 2, n1 receives"), "{summary}");
    assert!(Analysis::new(&scenario, Some("always_good"), Options::default()).is_ok());
}

#[test]
fn a_liveness_property_that_is_true_now_may_still_fail_later() {
    let source = "memory(state='idle')\ndef action_want():\n    if my.state == 'idle':\n        \
        my.state = 'waiting'\n        send(0, Answer())\n\
        def on_Answer(sender):\n    my.state = choose(['waiting', 'served'])\n\
        def eventually_served(nodes):\n    return nodes[0].state != 'waiting'\n";
    let steps = "nodes 1\npace by-hand\naction n1 want\nchoose n1 0\ndeliver n1->n1 Answer\nloop";
    let analysis = analysed(&python(steps, source), 400);
    assert_shares(&given(&analysis), 0, &[0.5, 0.5, 0.5, 1.0]);
    assert_eq!(analysis.events(0).steps[3].text, "nothing more has to happen");
}

#[test]
fn a_run_that_expects_no_answer_is_explained_and_so_is_its_reduction() {
    let blocked = "protocol three_phase_commit\npace by-hand\nset participants all\n\
        without termination-without-coordinator\ninvoke A put a 9 to n1\ncrash n1\nrun 10000\n";
    let deposed = "protocol raft\nnodes 3\npace by-hand\nwithout check-quorum\ntimeout n1 election\nsettle\n\
        cut n2 n3 -> n1\ninvoke A put x 1 to n1\nrun 10000\n";
    for steps in [blocked, deposed] {
        let unclaimed = text::parse(steps).unwrap();
        assert!(
            Analysis::new(&unclaimed, None, Options::default()).is_err(),
            "nothing is repaired"
        );
        let analysis =
            analysed(&text::parse(&format!("{steps}expect reply A gave-up")).unwrap(), 2);
        let report = analysis.report();
        assert!(report.runs.len() == 2 && report.runs[0].reason == "Client A gets no answer.");
        assert_eq!(begun(analysis.scenario(0), 2, 1).report().property, "liveness");
    }
}
