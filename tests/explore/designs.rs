//! The meaning of each declaration of a design, shown by a pair of sources that differ in it alone.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::explore::{self, Progress, SearchFacts, SearchReport};
use consensus_playground::model::caveat::Caveat;
use consensus_playground::scenario::{text, transcript};
use consensus_playground::timeline::{BranchId, Timeline};
use consensus_playground::why::violated_property;
use stdx::conclusion::Conclusion;

pub struct Searched {
    pub states: u64,
    pub report: SearchReport,
    pub caveats: Vec<Caveat>,
    pub lines: Vec<stdx::Phrase>,
    pub conclusion: Conclusion,
    /// The steps of the run to a dead end.
    pub dead_end: Option<Vec<stdx::Phrase>>,
}

impl Searched {
    /// That of the first property that does not hold.
    pub fn verdict(&self) -> &str {
        let has = |verdict: &&str| self.report.properties.iter().any(|it| it.verdict == *verdict);
        ["violated", "unreached", "undecided"].into_iter().find(has).unwrap_or("holds")
    }

    pub fn caveat(&self, kind: &str) -> &Caveat {
        self.caveats
            .iter()
            .find(|it| it.kind == kind)
            .unwrap_or_else(|| panic!("{:?}", self.caveats))
    }
}

/// Searches, and checks that a counterexample replays from its text, and that its loop is one.
pub fn search(source: &str, request: &str) -> Searched {
    search_with("", source, request)
}

/// The same with these lines in the scenario's header.
pub fn search_with(header: &str, source: &str, request: &str) -> Searched {
    let scenario =
        text::parse(&format!("protocol written\n{header}\nprogram\n{source}")).expect(source);
    let mut search = explore::open(&scenario, request).unwrap();
    while search.advance(1000) == Progress::Running {}
    let mut lines = Vec::new();
    if let Some(run) = search.run().expect(source) {
        let counterexample = explore::counterexample_of(search.scenario(), &run).expect(source);
        let replayed = transcript::report(&text::parse(&counterexample.text).expect(source));
        assert_eq!(replayed.failures, [""; 0], "{}", counterexample.text);
        let mut world = Timeline::open(scenario).unwrap().world_at(BranchId(0), 0);
        let mut first = None;
        for (place, action) in run.actions.iter().enumerate() {
            world.apply(action).unwrap();
            if run.loop_start() == Some(place) {
                first = Some(world.cluster_fingerprint());
            }
        }
        match first {
            Some(first) => {
                // Stored times move on in a loop. The replay has to recognise it all the same.
                let replay = Timeline::open(counterexample.scenario.clone()).unwrap();
                assert!(violated_property(&replay).is_some(), "{}", counterexample.text);
                assert!(
                    source.contains("now()") || first == world.cluster_fingerprint(),
                    "{}",
                    counterexample.text
                );
                assert!(world.awaited().is_some(), "{}", counterexample.text);
            }
            None => assert!(!world.violations().is_empty(), "{}", counterexample.text),
        }
        lines = counterexample.lines;
        let initial = lines.iter().filter(|line| line.as_str().ends_with("at start")).count();
        assert_eq!(counterexample.scenario.open_at as usize, initial);
    }
    Searched {
        states: search.view().distinct,
        report: search.report().unwrap(),
        caveats: search.caveats(),
        lines,
        conclusion: SearchFacts::of(&*search).conclusion(),
        dead_end: search
            .dead_end()
            .map(|run| explore::counterexample_of(search.scenario(), &run).unwrap().lines),
    }
}

/// The verdicts of a source with each of these in place of `$`.
#[track_caller]
pub fn verdicts(source: &str, cases: &[(&str, &str)]) {
    for (part, verdict) in cases {
        let searched = search(&source.replace('$', part), "");
        assert_eq!(
            searched.verdict(),
            *verdict,
            "{part}: {:?} {:?}",
            searched.lines,
            searched.caveats
        );
    }
}

#[test]
fn every_outcome_is_tried_in_every_kind_of_handler() {
    for (budget, handlers) in [
        ("crashes=0", "def on_start(): pick()"),
        ("crashes=0", "def action_go(): pick()"),
        ("commands=2", "def command_go(): pick()"),
        ("timers=2", "def on_start(): set_timer('t', 5)\ndef timeout_t(): pick()"),
        ("crashes=0", "def on_start(): send(me, Go())\ndef on_Go(sender): pick()"),
        ("operations=2", "def client_get(client, key):\n  pick()\n  reply(client, 1)"),
        ("crashes=2", "disk(old=False)\ndef on_start():\n  if my.old: pick()\n  my.old = True"),
    ] {
        let source = format!(
            "cluster(nodes=2)\nbudget({budget})\nmemory(x=0)\n{handlers}
def pick(): my.x = choose({{10, 20, 30}}) + random(1, 3)
def always_other(everyone): return [a.x for a in everyone] != $"
        );
        verdicts(&source, &[("[32, 23]", "violated"), ("[32, 24]", "holds")]);
    }
}

#[test]
fn a_range_that_is_too_large_is_named() {
    let source = "cluster(nodes=1)\nbudget(commands=1)\nmemory(x=0)\ndef command_go(): my.x = $";
    for draw in ["random(1, 17)", "choose(range(1025))", "choose(range(33)) + choose(range(32))"] {
        assert!(search(&source.replace('$', draw), "").caveat("sampled").inconclusive);
    }
    let small = search(&source.replace('$', "random(1, 16)"), "");
    assert_eq!((small.states, small.report.is_sampled), (17, false));
}

#[test]
fn timers_in_order_fire_as_their_durations_allow() {
    let source = "cluster(nodes=2, timers='in-order')\nbudget(timers=2)\nmemory(done=False)
def on_start():
  if me == 0:
    set_timer('t', 200)
    send(1, Go())
def on_Go(sender): set_timer('t', $)
def timeout_t(): my.done = True
def always_first(everyone): return everyone[0].done >= everyone[1].done";
    verdicts(source, &[("201", "holds"), ("200", "violated"), ("199, 900", "violated")]);
    verdicts(&source.replace(">=", "<="), &[("1", "violated")]);
    verdicts(&source.replace("in-order", "any-order"), &[("201", "violated")]);
    verdicts(&source.replace("timers=2", "timers=2, jumps=1"), &[("201", "violated")]);
}

#[test]
fn the_clock_moves_with_timers_waits_and_jumps() {
    let source = "cluster(nodes=1)\nbudget($)
def on_start():
  set_timer('t', 5000)
  send(0, Go())
def timeout_t(): pass
def on_Go(sender): assert now() < 5000";
    verdicts(
        source,
        &[("timers=1, waits=0", "violated"), ("", "violated"), ("jumps=1, waits=0", "violated")],
    );
    verdicts(source, &[("waits=0", "undecided")]);
    verdicts(&source.replace("< 5000", "<= 5000"), &[("timers=1, waits=0", "holds")]);
}

#[test]
fn crashes_are_as_declared() {
    let source = "cluster(nodes=2, $)\nbudget(crashes=1)\ndisk(starts=0, got=0)
def on_start():
  my.starts += 1
  if me == 0 and my.starts == 1: send(1, Go())
def on_Go(sender): my.got = my.starts\n";
    verdicts(
        &format!("{source}def eventually_got(everyone): return everyone[1].got"),
        &[
            ("may_crash=[0]", "holds"),
            ("may_crash=[1]", "violated"),
            ("may_crash=[0], crash_loses_messages=True", "violated"),
            ("crash_loses_messages=False", "holds"),
            ("crash_loses_messages=False, restarts=False", "violated"),
        ],
    );
    verdicts(
        &format!("{source}def always_fresh(everyone): return everyone[1].got < 2"),
        &[
            ("restarts=True", "violated"),
            ("restarts=False", "holds"),
            ("crash_loses_messages=True", "holds"),
        ],
    );
}

#[test]
fn a_property_that_is_never_true_is_no_pass() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(x=0)
def action_up():
  if my.x < 3: my.x += 1
def action_never():
  if my.x > 3:
    my.x = 0
def sometimes_so(everyone, before): return (before[0].x, everyone[0].x) == $";
    verdicts(source, &[("(2, 3)", "holds"), ("(1, 3)", "unreached")]);
    let searched = search(&source.replace('$', "[][0]"), "");
    assert!(searched.caveat("unreached").text.as_str().contains("line 9"));
    let counts: Vec<_> = searched.report.handlers.iter().map(|it| (&*it.name, it.count)).collect();
    assert_eq!(counts, [("action_up", 3), ("action_never", 0)]);
    assert_eq!(searched.report.unreached_lines, [8]);
}

#[test]
fn chance_is_fair_and_a_choice_is_not() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(done=False)
def on_start(): send(0, Try())
def on_Try(sender):
  if $: my.done = True
  else: send(0, Try())
def eventually_done(nodes): return nodes[0].done";
    verdicts(
        source,
        &[
            ("random(0, 1)", "holds"),
            ("choose([0, 1])", "violated"),
            ("choose([0, 1]) == random(0, 1)", "holds"),
            ("random(0, 1) == choose([0, 1])", "violated"),
        ],
    );
}

#[test]
fn a_timer_that_is_always_set_anew_need_not_fire() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(done=False)
def on_start():
  send(0, Noise())
  set_timer('t', 100)
def on_Noise(sender):
  send(0, Noise())
  $
def timeout_t(): my.done = True
def eventually_done(nodes): return nodes[0].done";
    verdicts(source, &[("pass", "holds"), ("set_timer('t', 100)", "violated")]);
}

#[test]
fn an_action_that_retransmits_is_searched_to_the_end() {
    let source = "cluster(nodes=2)\nbudget(drops=2)\nmemory(got=0)
def action_resend():
  if me == 0 and not my.got: send(1, Data())
def on_Data(sender):
  if $: send(0, Ack())
  my.got = 1
def on_Ack(sender): my.got = 1
def eventually_acked(nodes): return nodes[0].got";
    verdicts(source, &[("True", "holds"), ("not my.got", "violated")]);
}

#[test]
fn a_counter_without_a_bound_is_named() {
    let source = "cluster(nodes=1)\nbudget(timers=1)\nmemory(round=0, bit=0)
def on_start(): set_timer('t', 100)
def timeout_t():
  my.round, my.bit = my.round + 1, 1 - my.bit
  set_timer('t', 100)
def eventually_over(nodes): return nodes[0].round == $";
    verdicts(source, &[("1500", "holds")]);
    let endless = "cluster(nodes=1)\nmemory(round=0)\ndef action_next(): my.round += 1";
    for searched in [search(&source.replace('$', "-1"), ""), search(endless, "states 500")] {
        let caveat = searched.caveat("unbounded");
        assert!(caveat.inconclusive && caveat.text.as_str().contains(": my.round."), "{caveat:?}");
        assert_eq!(searched.verdict(), "undecided");
    }
}

#[test]
fn gossip_reaches_each_partner_in_one_round() {
    let scenario = text::parse("protocol gossip\nnodes 4\ninvoke A put x 1 to n1\n").unwrap();
    for node in ["n2", "n3", "n4"] {
        let request = format!("budget timers=1\nallow timeout n1 round\ngoal {node} value x 1");
        let mut search = explore::open(&scenario, &request).unwrap();
        assert_eq!(search.advance(10_000), Progress::Found, "{node}");
        let counterexample =
            explore::counterexample_of(search.scenario(), &search.run().unwrap().unwrap()).unwrap();
        assert_eq!(transcript::report(&counterexample.scenario).failures, [""; 0]);
    }
}

#[test]
fn time_goes_on_after_the_faults() {
    let source = "cluster(nodes=1)\nmemory(until=0, round=0)
def action_expire():
  if now() >= my.until and my.round < 9: my.until, my.round = now() + 5 * 60 * 1000, my.round + 1
def eventually_last(nodes): return nodes[0].round == $";
    verdicts(source, &[("9", "holds"), ("10", "violated")]);
}

#[test]
fn a_sender_may_give_up_or_fail_beyond_the_budget() {
    let source = "cluster(nodes=1)\nbudget(timers=1)\nmemory(tries=0, ok=False)
def on_start(): timeout_t()
def timeout_t():
  my.tries = min(my.tries + 1, 6)
  send(0, Ping())
  set_timer('t', 100)
def on_Ping(sender):
  stop_timer('t')
  my.ok = True
  $
def eventually_ok(nodes): return nodes[0].ok";
    verdicts(source, &[("pass", "holds"), ("my.ok = my.tries < 6", "violated")]);
    let late = search(&source.replace('$', "assert my.tries < 6"), "");
    assert_eq!(late.report.properties[0].verdict, "violated");
    assert!(!late.caveat("beyond-budget").inconclusive);
}

#[test]
fn retries_allow_more_copies() {
    let source = "cluster(nodes=1, max_copies=2)\nbudget(retries=$)
def action_send(): send(0, Job())
def on_Job(sender): pass
def always_few(messages): return len(messages) < 4";
    verdicts(source, &[("1", "holds"), ("2", "violated")]);
}

#[test]
fn initial_values_follow_settings_and_the_number_of_nodes() {
    let scenario = text::parse(
        "protocol written\nnodes 4\nset jobs 2\ncrash n1\nexpect all hold\nprogram
settings(jobs=1)\ncluster(nodes=2)\nmemory(left=jobs)\nghost(seen=[0] * node_count())
def always_so(everyone): return sum(a.left for a in everyone) == 8 and len(ghost.seen) == 4",
    );
    assert_eq!(transcript::report(&scenario.unwrap()).failures, [""; 0]);
}

#[test]
fn a_sweep_sees_a_short_moment_after_a_long_timeout() {
    for (moment, fails) in [(1, false), (2, true)] {
        let scenario = text::parse(&format!(
            "protocol written\nprogram\ncluster(nodes=1)\nbudget(timers=0)\nmemory(x=0)
def on_start(): set_timer('t', 30 * 1000)
def timeout_t():
  my.x = 1
  send(0, Back())
def on_Back(sender): my.x = 0
def eventually_so(nodes): return nodes[0].x == {moment}"
        ))
        .unwrap();
        for seed in 0..4 {
            assert_eq!(sweep_seed_of(&scenario, seed, &[]).unwrap().failure.is_some(), fails);
        }
    }
}

#[test]
fn nothing_holds_that_nothing_has_tested() {
    let source = "cluster(nodes=1)\nmemory(x=0)\ndef always_small(nodes): return nodes[0].x < 5\n$";
    verdicts(
        source,
        &[
            ("", "undecided"),
            ("def on_start(): my.x = choose([1, 2])", "holds"),
            ("def on_start(): assert my.x == 0", "holds"),
            ("def on_start(): pass\ndef uncalled(): assert False", "undecided"),
            ("def on_start(): pass\ndef always_too():\n  assert True\n  return True", "holds"),
        ],
    );
    let source = "cluster(nodes=1)\nmemory(x=0)\ndef action_go():\n  my.x = 1\n  if $";
    verdicts(
        source,
        &[
            ("my.x == 1:\n    assert my.x > 0", "holds"),
            ("my.x == 2:\n    assert my.x > 0", "undecided"),
            ("my.x == 1:\n    assert False", "violated"),
            ("my.x == 2:\n    assert False", "holds"),
        ],
    );
}

#[test]
fn errors_of_declarations_are_shown_with_those_of_the_language() {
    let source = "budget(timer=1)\ncluster(nodes=900)\ndef client_gett(client, key): pass
def client_put(client): pass\ndef on_start(): unknown()\nx = = 1\npromises = 'fast'\n";
    let faults = consensus_playground::protocols::python::faults(source);
    assert!(faults.iter().map(|it| it.line).eq(1..=7), "{faults:?}");
}

#[test]
fn a_wait_can_end_between_two_deadlines() {
    let events = [
        ("", "def action_take():"),
        ("", "def on_start(): send(me, Take())\ndef on_Take(sender):"),
        ("commands=1", "def command_take():"),
        ("operations=1", "def client_get(client, key):"),
    ];
    for (budget, handler) in events {
        let source = format!(
            "cluster(nodes=1)\nbudget({budget})\nmemory(taken=False)\n{handler}
  age = now() - 50
  my.taken = $
def always_after_the_lease(nodes): return not nodes[0].taken or now() > 150"
        );
        verdicts(
            &source,
            &[
                ("age >= 100", "violated"),
                ("age > 100", "holds"),
                ("age == 7", "violated"),
                ("199 < 2 * age", "violated"),
                ("201 < 2 * age", "holds"),
            ],
        );
    }
    let window =
        "cluster(nodes=1)\ndef on_start(): pass\ndef always_x(): return not 70 < now() < $";
    verdicts(window, &[("72", "violated"), ("71", "holds")]);
}

#[test]
fn a_computed_deadline_is_reached() {
    let source = "cluster(nodes=1)\nSECONDS = 30\nmemory(late=False)
def action_expire(): my.late = now() >= SECONDS * 1000\ndef $ nodes[0].late";
    verdicts(
        source,
        &[("always_x(nodes): return not", "violated"), ("eventually_x(nodes): return", "holds")],
    );
}

#[test]
fn a_design_may_call_its_actions_and_properties() {
    let source = "cluster(nodes=1)\nmemory(n=0)\ndef on_start(): action_add()
def action_add(): my.n = min(my.n + 1, 2)
def sometimes_it(nodes): return nodes[0].n == $
def always_not(nodes): return not sometimes_it(nodes)";
    verdicts(source, &[("2", "violated"), ("3", "unreached")]);
    let typo =
        search("cluster(nodes=1)\ndef on_start(): pass\ndef eventualy_x(): return False", "");
    assert!(typo.caveat("misnamed").inconclusive);
}
