//! A bound that cuts off a run is part of the verdict, and no pass rests on a default.

use consensus_playground::scenario::text;
use consensus_playground::{check::Replay, experiments::sweep::Sweep};
use stdx::conclusion::Outcome;

use crate::explore::designs::{search, search_with, verdicts};

/// A request is answered only in its first `$` rounds.
const ROUNDS: &str = "cluster(nodes=2)\nbudget(timers=2)\nmemory(n=0, waiting=False)
def on_start():\n  if me == 0: set_timer('t', 10)
def timeout_t():\n  my.n, my.waiting = min(my.n + 1, 50), True\n  send(1, Ask(my.n))
def on_Ask(sender, n):\n  if n <= $: send(0, Answer())
def on_Answer(sender):\n  my.waiting = False\n  set_timer('t', 10)
def eventually_answered(everyone): return not everyone[0].waiting";

fn statement(source: &str, request: &str) -> String {
    search(source, request).conclusion.to_string()
}

#[test]
fn liveness_follows_the_whole_graph_without_faults() {
    verdicts(ROUNDS, &[("2", "violated"), ("40", "violated"), ("50", "holds")]);
    let hang = search(&ROUNDS.replace('$', "2"), "");
    assert!(hang.caveat("beyond-budget").text.as_str().contains("beyond the budget"));
    assert!(!statement(&ROUNDS.replace('$', "50"), "").contains("not all runs"));
}

#[test]
fn an_example_has_the_verdict_of_its_edited_copy() {
    for source in [
        include_str!("../../content/subjects/logical-clocks/model.py"),
        include_str!("../../content/subjects/archive/commit-wait/model.py"),
    ] {
        let [shipped, edited] = [source.to_owned(), format!("{source}\nEDITED = 1\n")]
            .map(|it| search(&it, "states 6000").conclusion);
        assert_eq!(shipped.outcome(), Outcome::Inconclusive);
        assert_eq!(shipped, edited);
    }
}

#[test]
fn an_infinite_graph_is_named_in_a_pass() {
    let endless = ROUNDS.replace("min(my.n + 1, 50)", "my.n + 1").replace("n <= $", "True");
    let text = statement(&endless, "");
    assert!(text.starts_with("holds") && text.contains("timers=2"), "{text}");
    assert!(text.contains("not all runs without faults were followed after eventually_answered"));
}

#[test]
fn an_invariant_may_rely_on_the_declared_budget() {
    let source =
        ROUNDS.replace('$', "50") + "\ndef always_few(everyone): return everyone[0].n <= 2";
    let text = statement(&source, "");
    assert!(text.starts_with("holds") && text.ends_with("cut off runs: timers=2."), "{text}");
    // The invariant hides no hang behind it.
    assert!(statement(&source.replace("n <= 50", "n <= 2"), "").starts_with("violated"));
}

#[test]
fn clients_get_more_than_the_default_operations() {
    let source = |budget: &str, most: u8| {
        format!(
            "cluster(nodes=1, may_crash=[])\n{budget}\ndisk(log=[])
def client_put(client, key, value):\n  my.log.append(value)\n  reply(client, None)
def always_few(everyone): return len(everyone[0].log) <= {most}
def always_unique(everyone): return len(set(everyone[0].log)) == len(everyone[0].log)"
        )
    };
    let said = |budget, most, request| {
        let header = "clients 2\n";
        search_with(header, &source(budget, most), request).conclusion.to_string()
    };
    for (budget, most, request, verdict, ending) in [
        ("", 3, "", "violated", ""),
        ("", 99, "states 3000", "inconclusive", "or raise --states."),
        ("budget(operations=4)", 3, "", "violated", ""),
        ("budget(operations=3)", 3, "", "holds", "cut off runs: operations=3."),
        (
            "budget(operations=4)",
            3,
            "allow put x 1\nallow put x 2",
            "holds",
            "at most once (--allow).",
        ),
    ] {
        let text = said(budget, most, request);
        assert!(text.starts_with(verdict) && text.ends_with(ending), "{budget}, {most}: {text}");
    }
    let within_budget = search_with("clients 2\n", &source("budget(operations=6)", 3), "");
    let note = &within_budget.caveat("beyond-budget").text;
    assert!(
        note.as_str().starts_with("This run needs more than the default operations (put "),
        "{note}"
    );
}

#[test]
fn a_loop_closes_although_a_stored_time_first_moves_further_than_the_clock() {
    let source = "cluster(nodes=1)\nbudget(timers=2)\nmemory(pc=0, a=0, b=0)
def on_start(): set_timer('t', 3)
def timeout_t():
  if now() == 6: my.pc, my.a, my.b = (my.pc + 1) % 5, now(), now()
  if my.pc != 2: set_timer('t', 4)
def action_copy():
  if my.pc <= 1 and now() - my.b > 1: my.pc, my.a = 0, my.b
def action_late():
  if my.pc >= 2 and now() - my.a > 4:\n    my.pc, my.b = (my.pc + 1) % 5, now()\n    set_timer('t', 4)
def action_soon():
  if my.pc != 3 and now() - my.a <= 4:\n    my.pc, my.b = 4, now()\n    set_timer('t', 4)
def eventually_always_calm(everyone): return everyone[0].pc != 4";
    // `search` replays the counterexample.
    assert_eq!(search(source, "").verdict(), "violated");
}

#[test]
fn a_counter_that_grows_with_the_clock_closes_no_loop() {
    let replayed = |stored: &str| {
        let source = format!(
            "protocol written\npace by-hand\nwait 101\nat 101\nloop\nwait 100\nat 201\nprogram
cluster(nodes=1)\nmemory(x=0)\ndef on_start(): set_timer('t', 100)
def timeout_t():\n  my.x = {stored}\n  on_start()
def eventually_done(everyone): return now() < 0"
        );
        Replay::of(&text::parse(&source).unwrap(), None).conclusion().is_violated()
    };
    assert_eq!(["now() + 5", "7", "my.x + 100"].map(replayed), [true, true, false]);
}

#[test]
fn a_default_is_widened_and_a_declared_bound_is_named() {
    let count = "my.n = min(my.n + 1, 5)";
    for (kind, usual, handlers) in [
        (
            "waits",
            2,
            format!("def action_a():\n if now() - my.at > 1000:\n  my.at = now()\n  {count}"),
        ),
        (
            "timers",
            2,
            format!("def on_start(): set_timer('t', 9)\ndef timeout_t():\n on_start()\n {count}"),
        ),
        ("commands", 2, format!("def command_c(): {count}")),
        ("crashes", 1, format!("def on_start():\n if is_restart(): {count}")),
    ] {
        let source = |budget: &str, most| {
            format!(
                "cluster(nodes=1)\n{budget}\ndisk(n=0, at=0)\n{handlers}
def always_few(everyone): return everyone[0].n <= {most}"
            )
        };
        let found = search(&source("", 4), "");
        assert!(found.conclusion.is_violated(), "{kind}");
        assert!(found.caveat("beyond-budget").text.as_str().contains("default budget"));
        let text = statement(&source("", 5), "");
        assert!(text.starts_with("holds") && text.ends_with("No bound cut off a run."), "{text}");

        let bound = format!("{kind}={usual}");
        let ending = format!("These declared bounds cut off runs: {bound}.");
        for (budget, request) in [
            (format!("budget({bound})"), String::new()),
            (String::new(), format!("budget {bound}")),
        ] {
            let text = statement(&source(&budget, 4), &request);
            assert!(text.starts_with("holds") && text.ends_with(&ending), "{text}");
        }
        let unchanged_form = format!("budget {bound}\nwiden");
        assert!(statement(&source("", 4), &unchanged_form).starts_with("violated"), "{kind}");
    }
}

#[test]
fn a_default_that_cannot_be_widened_is_no_pass() {
    let source = "cluster(nodes=1, may_crash=[])\nmemory(n=0)\ndef on_start(): set_timer('t', 9)
def timeout_t():\n  my.n += 1\n  on_start()\ndef always_so(nodes): return nodes[0].n < 10 ** 9";
    let searched = search(source, "states 3000");
    assert_eq!(
        (searched.conclusion.outcome(), searched.verdict()),
        (Outcome::Inconclusive, "undecided")
    );
    assert!(
        searched
            .conclusion
            .summary()
            .as_str()
            .contains("timers=2. Declare them in budget(…) or with --budget")
    );
    // The same goes for source code that is no design.
    let plain = source.replace("cluster(nodes=1, may_crash=[])", "");
    let plain = plain.replace("nodes[0].n < 10 ** 9", "all(a.n < $ for a in nodes)");
    assert_eq!(search(&plain.replace('$', "9999"), "states 3000").verdict(), "undecided");
    verdicts(&plain, &[("3", "violated")]);
}

#[test]
fn a_bound_that_is_never_reached_is_not_named() {
    let source = "cluster(nodes=1)\nbudget(timers=$)\nmemory(n=0)\ndef on_start(): set_timer('t', 9)
def timeout_t():\n  my.n += 1\n  if my.n < 3: on_start()\ndef always_so(nodes): return nodes[0].n < 4";
    assert!(statement(&source.replace('$', "2"), "").ends_with("cut off runs: timers=2."));
    assert!(statement(&source.replace('$', "3"), "").ends_with("No bound cut off a run."));
}

#[test]
fn a_jump_has_any_length_unless_an_option_bounds_it() {
    let source = "cluster(nodes=1)\nbudget(jumps=1, waits=0)\nA = 4000
def on_start(): send(0, Go())\ndef on_Go(sender): assert now() < A + A";
    assert_eq!(search(source, "").verdict(), "violated");
    let passed = statement(source, "wait 7999");
    assert!(passed.starts_with("holds") && passed.ends_with("up to 7999 ms (--wait)."), "{passed}");
    let late = statement(&source.replace("A = 4000", "A = 8000000"), "wait 20000000");
    assert!(late.ends_with("up to 10000000 ms (--wait)."), "{late}");
}

#[test]
fn unrelated_messages_do_not_count_as_copies() {
    let source = "cluster(nodes=3, max_copies=2)\nbudget()\nmemory(chunks=0, reads=0)
def on_start():\n  for _ in range($ * (me == 0)): send(1, Chunk())
def on_Chunk(sender): my.chunks += 1
def action_read():\n  if me == 2: send(1, Read())
def on_Read(sender):\n  my.reads = min(my.reads + 1, 3)\n  assert my.chunks or my.reads < 3";
    verdicts(source, &[("2", "violated"), ("3", "violated"), ("9", "violated")]);
    let text = statement(&source.replace('$', "3").replace("< 3", "< 4"), "");
    assert!(text.starts_with("holds") && text.ends_with("max_copies=2."), "{text}");
}

#[test]
fn a_side_effect_can_count_copies() {
    let source = "cluster(nodes=1)\nbudget()\ndef action_a(): send(0, M())\ndef on_M(sender): pass
def hit(seen):\n  seen.append(1)\n  return len(seen) > 5
def always_so(messages):\n  seen = []\n  return not any($ for m in messages)";
    verdicts(source, &[("hit(seen)", "violated"), ("m.sender > 5", "holds")]);
}

#[test]
fn an_outcome_without_effect_is_named_with_its_line() {
    let source = "cluster(nodes=1)\nbudget()\nmemory(done=False, bit=0)\ndef action_attempt():
  if choose(['fails', 'works']) == 'works': my.done = True\n  $
def eventually_done(everyone): return everyone[0].done";
    let text = statement(&source.replace('$', "pass"), "");
    assert!(text.starts_with("holds") && text.ends_with("no effect (lines: 5)."), "{text}");
    verdicts(source, &[("my.bit = 1 - my.bit", "violated")]);
}

#[test]
fn a_dead_end_is_noted_with_its_run() {
    let source = "cluster(nodes=2)\nbudget(crashes=1)\nmemory(holds=False)
def action_take(): my.holds = True
def action_release(everyone):\n  if $: my.holds = False\ndef always_so(): return True";
    let stuck = search(&source.replace('$', "not everyone[1 - me].holds"), "");
    assert!(stuck.conclusion.holds() && !stuck.caveat("dead-end").inconclusive);
    assert_eq!(stuck.dead_end.unwrap(), ["action n1 take", "action n2 take"]);
    assert_eq!(search(&source.replace('$', "True"), "").dead_end, None);
    // A timer that the budget holds back is no dead end.
    assert_eq!(search(&ROUNDS.replace('$', "50"), "").dead_end, None);
}

#[test]
fn an_end_at_which_the_work_is_done_gets_no_note() {
    let source = "cluster(nodes=1)\nbudget()\nmemory(done=False)\ndef action_work(): my.done = True
def eventually_done(nodes): return nodes[0].done";
    let searched = search(source, "");
    assert!(searched.conclusion.holds() && searched.dead_end.is_none());
}

#[test]
fn a_dead_end_is_found_among_many_states() {
    let source =
        "cluster(nodes=4)\nbudget()\nmemory(n=0)\ndef action_count(): my.n = min(my.n + 1, 9)
def always_so(): return True";
    assert_eq!(search(source, "").dead_end.unwrap().len(), 36);
}

#[test]
fn a_dead_end_near_the_start_gets_a_short_run() {
    let source = "cluster(nodes=1)\nbudget()\nmemory(n=0, stage=0)
def action_count():\n  if my.stage == 0: my.n = my.n % 500 + 1
def action_stop():\n  if my.n == 0: my.stage = min(my.stage + 1, 3)\ndef always_so(): return True";
    assert_eq!(search(source, "").dead_end.unwrap(), ["action n1 stop"; 3]);
}

#[test]
fn a_limit_of_the_simulator_is_no_pass() {
    let flood = "protocol written\nnodes 1\nrun 100\nprogram\nbudget()
def on_start():\n  for _ in range($): send(0, M())\ndef on_M(sender): pass\ndef always_so(): return True";
    let late_rule =
        "protocol abd\nnodes 3\nclients 3\nnetwork delay 1..3\nworkload register every 1..2
run 45000\nrule majority-quorums off\nrun 3000";
    for (scenario, limit) in
        [(&*flood.replace('$', "513"), "512 to one"), (late_rule, "10000 operations")]
    {
        let conclusion = Replay::of(&text::parse(scenario).unwrap(), None).conclusion();
        assert_eq!(conclusion.outcome(), Outcome::Inconclusive);
        assert!(conclusion.summary().as_str().contains(limit), "{conclusion}");
    }
    assert!(
        Replay::of(&text::parse(&flood.replace('$', "512")).unwrap(), None).conclusion().holds()
    );

    let scenario = text::parse(&flood.replace('$', "513")).unwrap();
    let mut sweep = Sweep::new(&scenario, &[]);
    sweep.run(1).unwrap();
    assert!(
        sweep.caveats().iter().any(|it| it.inconclusive && it.text.as_str().contains("512 to one"))
    );
    let source = flood.split_once("program\n").unwrap().1.replace('$', "513");
    assert!(search(&format!("cluster(nodes=1)\n{source}"), "").caveat("limit").inconclusive);
}

#[test]
#[ignore = "large"]
fn a_full_log_is_reported() {
    // Executing each request twice fills the log before the clients reach their own limit.
    for protocol in ["primary_backup", "total_order"] {
        let scenario = format!(
            "protocol {protocol}\nnodes 2\nclients 2\nnetwork delay 1..20 duplicate 100%
workload queue every 1..2\nrule session-dedup off\nrun 200000"
        );
        let conclusion = Replay::of(&text::parse(&scenario).unwrap(), None).conclusion();
        assert!(conclusion.to_string().contains("A log reached"), "{protocol}: {conclusion}");
    }
}
