//! If a random run of a generated design violates a property, a search passes only together with a declared
//! bound that this run exceeds.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::model::action::ActionKind;
use consensus_playground::scenario::Scenario;
use consensus_playground::timeline::{BranchId, Timeline};
use stdx::conclusion::Conclusion;

use crate::common::analyses::python;
use crate::common::templates::generate;
use crate::common::tier::sample;
use crate::explore::designs::search;
use crate::explore::hidden_bounds::{LEASES, RETRIES};

/// Something is counted, and the design may or may not bound it.
const COUNTERS: &str = "cluster(nodes=1)
<<|budget()|budget(timers=2)|budget(timers=4, crashes=1)|budget(timers=1, commands=1, waits=1)>>
disk(n=0, at=0)
def count(): my.n = min(my.n + 1, <<2|4|6>>)
<<def on_start(): set_timer('t', #)\ndef timeout_t():\n  count()\n  on_start()\
|def command_c(): count()\
|def on_start():\n  if is_restart(): count()\
|def action_a():\n  if now() - my.at > # and my.n < 6:\n    my.at = now()\n    count()>>
def <<always|eventually>>_few(everyone): return everyone[0].n < <<2|3|5>>\n";

/// Rounds of requests, of which a later one may hang.
const ROUNDS: &str = "cluster(nodes=2, ordered=<<False|'stream'>>)
budget(timers=<<1|2>><<|, crashes=1|, duplicates=1>>)\nmemory(n=0, waiting=False)
def on_start():\n  if me == 0: set_timer('t', #)
def timeout_t():
  my.n, my.waiting = <<min(my.n + 1, 6)|(my.n + 1) % 4|my.n + 1>>, True\n  send(1, Ask(my.n))
def on_Ask(sender, n):\n  if <<True|n < 3|n != 5>>: send(0, Answer())
def on_Answer(sender):\n  my.waiting = False\n  on_start()
def <<eventually_so(everyone): return not everyone[0].waiting\
|always_so(everyone): return everyone[0].n < 5>>\n";

/// The events of one kind in a run.
fn count(run: &Scenario, kind: &str) -> usize {
    let (timeline, mut now_ms) = (Timeline::open(run.clone()).unwrap(), 0);
    let actions = (0..).map_while(|index| timeline.action(BranchId(0), index));
    let is_of_kind = |action: &&_| {
        let consensus_playground::model::action::Action { kind: own, at_ms } = action;
        match (kind, own) {
            ("waits", _) => std::mem::replace(&mut now_ms, *at_ms) < *at_ms,
            ("commands", _) => matches!(own, ActionKind::PlainCommand { .. }),
            ("timers", ActionKind::Fire { .. })
            | ("crashes", ActionKind::Crash(_))
            | ("drops", ActionKind::Drop(_)) => true,
            // Chance duplicates a message without an action.
            ("duplicates", _) => run.config.network.duplicate_permille > 0,
            _ => false,
        }
    };
    actions.filter(is_of_kind).count()
}

/// True if the conclusion names a bound that the source declares, and that the run exceeds.
fn is_excused(conclusion: &Conclusion, source: &str, run: &Scenario) -> bool {
    let texts = conclusion.omitted().iter().map(|it| &it.text);
    let lists =
        texts.filter_map(|it| it.as_str().strip_prefix("These declared bounds cut off runs: "));
    lists.flat_map(|it| it.trim_end_matches('.').split(", ")).any(|bound| {
        let (kind, most) = bound.split_once('=').unwrap();
        // `budget(…)` declares zero for the kinds that it does not name.
        let is_declared = source.contains(bound) || most == "0" && source.contains("budget(");
        is_declared && count(run, kind) > most.parse().unwrap()
    })
}

#[test]
fn a_pass_names_a_bound_that_each_failing_run_exceeds() {
    let (mut refuted, mut excused, mut passed) = (0, 0, 0);
    for seed in sample(0..200) {
        for template in [COUNTERS, ROUNDS, RETRIES, LEASES] {
            let source = format!("U = 50\n{}", generate(template, seed));
            let conclusion = search(&source, "states 3000").conclusion;
            if !conclusion.holds() {
                refuted += usize::from(conclusion.is_violated());
                continue;
            }
            let design = python("", &source);
            let mut failing =
                (1..=2).filter_map(|it| sweep_seed_of(&design, it, &[]).unwrap().scenario);
            let Some(run) = failing.next() else {
                passed += 1;
                continue;
            };
            assert!(is_excused(&conclusion, &source, &run), "{conclusion}\n{source}");
            excused += 1;
        }
    }
    assert!([refuted, excused, passed].iter().all(|it| *it >= 4), "{refuted} {excused} {passed}");
}

#[test]
fn a_restart_that_leaves_no_trace_still_changes_the_next_nonce() {
    let source = "cluster(nodes=2, may_crash=[0])\nbudget(crashes=2)\ndisk(seen=set())
def on_start(): send(1, Hello(n=nonce()) if me == 0 else Tick(k=0))
def on_Tick(sender, k):\n  if k < 8: send(1, Tick(k=k + 1))
def on_Hello(sender, n): my.seen.add(n)
def always_few(everyone): return len(everyone[1].seen) < 3\n";
    assert_eq!(search(source, "").verdict(), "violated");
    assert_eq!(search(&source.replace("< 3", "< 4"), "").verdict(), "holds");
}
