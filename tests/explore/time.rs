//! Code that reads the clock is searched for all lengths of its waits, or the result says why not.

use crate::explore::designs::{search, verdicts};

const LEASE: &str = "cluster(nodes=3)\nbudget(crashes=0)\nmemory(until=0, asked=False)
def action_ask():
  if me and not my.asked:
    my.asked = True
    send(0, Ask())
def on_Ask(sender):
  print(f'asked at {now()}')
  if $:
    my.until = now() + 10500
    send(sender, Grant(my.until))
def on_Grant(sender, until): my.until = until
def always_one(everyone): return not (now() < everyone[1].until and now() < everyone[2].until)";

#[test]
fn an_early_grant_is_found_however_the_server_compares() {
    for (early, right) in [
        ("now() // 1000 >= my.until // 1000", "now() // 1000 > my.until // 1000"),
        ("now() >= my.until - my.until % 1000", "now() - now() % 1000 >= my.until"),
        ("(my.until - now()) // 1000 <= 0", "(now() - my.until) // 1000 >= 0"),
        ("now() >> 10 >= my.until >> 10", "divmod(now(), 60)[0] > my.until // 60"),
        ("now() * 101 // 100 >= my.until", "now() * 99 // 100 >= my.until"),
        ("not max(0, my.until - now() - 1)", "not max(0, my.until - now())"),
        ("abs(now() - my.until) < 2", "abs(now() - my.until - 1) < 2"),
        ("(now() + 1, 1) > (my.until, 0)", "(now() + 1, 0) > (my.until, 0)"),
        ("now() in {my.until - 7: 1, 0: 2} and now() + 9 > my.until", "now() in {my.until: 1}"),
        ("now() - my.until in range(-1, 900)", "sum([now(), -my.until]) in range(900)"),
        (
            "now() >= my.until or [0, 0, 1][now() // 700 % 3]",
            "[now() >= my.until, 0][now() // 700 % 2]",
        ),
        (
            "now() >= my.until or choose([0, 1]) and now() == 77",
            "choose([0, 1]) and now() >= my.until",
        ),
    ] {
        verdicts(LEASE, &[(early, "violated"), (right, "holds")]);
    }
}

#[test]
fn a_time_may_be_compared_long_after_it_was_read() {
    let source = "cluster(nodes=1)\nbudget()\ndef on_start(): send(0, A())
def on_A(sender): send(0, B([now()]))
def on_B(sender, times): send(0, C(times + [now()]))
def on_C(sender, times): assert not (times[0] % 1000 == 123 and times[1] == $)";
    verdicts(source, &[("3 * times[0] + 4321", "violated"), ("times[0] - 1", "holds")]);
}

#[test]
fn a_timer_takes_each_delay_of_its_range_and_a_jump_each_length() {
    let source =
        "cluster(nodes=1)\nbudget(timers=1, waits=0)\ndef on_start(): set_timer('t', 100, 300)
def timeout_t(): assert now() != $";
    verdicts(
        source,
        &[("99", "holds"), ("100", "violated"), ("217", "violated"), ("301", "holds")],
    );
    verdicts(
        &source.replace("waits=0", "waits=0, jumps=1"),
        &[("99", "holds"), ("301", "violated")],
    );
}

#[test]
fn a_delay_may_be_computed_from_the_clock() {
    let source =
        "cluster(nodes=1, timers='in-order')\nbudget(timers=1)\ndef on_start(): send(0, Go())
def on_Go(sender): set_timer('t', $)\ndef timeout_t(): assert now() % 1000 == 0";
    verdicts(
        source,
        &[("1000 - now() % 1000", "holds"), ("-now() % 1000", "violated"), ("1000", "violated")],
    );
}

#[test]
fn after_the_faults_time_passes_by_any_amounts_and_beyond_every_deadline() {
    let source = "cluster(nodes=1)\nbudget(waits=0)\nmemory(times=[])
def action_look():\n  if len(my.times) < 6: my.times.append(now())
def eventually_so(nodes):\n  t = nodes[0].times\n  return len(t) == 6 and $";
    verdicts(
        source,
        &[
            ("any(b - a != 7 for a, b in zip(t, t[1:]))", "violated"),
            ("now() // 1000 > t[5] // 1000 + 60", "holds"),
            ("now() < t[0] + 99999", "violated"),
        ],
    );
}

#[test]
fn a_client_that_asks_again_gets_the_lease() {
    for retry in [
        "def on_start(): ask()\ndef on_Deny(sender): ask()",
        "def action_ask(): ask()\ndef on_Deny(sender): pass",
        "def on_start(): timeout_t()\ndef on_Deny(sender): pass
def timeout_t():\n  if me: set_timer('t', 400)\n  ask()",
    ] {
        let source = format!(
            "cluster(nodes=2)\nbudget(waits=1)\nmemory(has=False)\n{retry}
def ask():\n  if me and not my.has: send(0, Ask())
def on_Ask(sender): send(sender, Grant() if $ else Deny())
def on_Grant(sender): my.has = True\ndef eventually_has(nodes): return nodes[1].has"
        );
        verdicts(&source, &[("now() // 1000 >= 2", "holds")]);
        for wrong in ["now() < 2000", "now() % 1000 < 999"] {
            assert_ne!(
                search(&source.replace('$', wrong), "states 2000").verdict(),
                "holds",
                "{source}"
            );
        }
    }
}

#[test]
fn times_that_were_not_covered_make_a_search_inconclusive() {
    let source = "cluster(nodes=1)\nbudget(waits=1)\ndef on_start(): send(0, Go())
def on_Go(sender): assert $";
    for (condition, hint) in [
        ("str(now()) != '77'", "--wait"),
        ("now() * now() != 49", "--wait"),
        ("now() < 30 * 86400 * 1000", "where the clock ends"),
    ] {
        let searched = search(&source.replace('$', condition), "");
        assert!(
            searched.caveats.iter().any(|it| it.inconclusive && it.text.as_str().contains(hint)),
            "{condition}"
        );
    }
    assert_eq!(search(&source.replace('$', "str(now()) != '77'"), "wait 77").verdict(), "violated");
    verdicts(source, &[("now() < 10 ** 18", "holds"), ("now() < 5 or len(now())", "violated")]);
}

#[test]
fn a_periodic_timer_passes_every_deadline() {
    let source =
        "cluster(nodes=1)\nbudget(timers=1)\nmemory(done=False)\ndef on_start(): timeout_t()
def timeout_t():\n  my.done = my.done or $\n  set_timer('t', 100)
def eventually_always_done(nodes): return nodes[0].done";
    verdicts(source, &[("now() >= 500", "holds")]);
    for wrong in ["now() == 500", "500 < now() < 900", "now() >= 500 and choose([False, True])"] {
        assert_ne!(
            search(&source.replace('$', wrong), "states 2000").verdict(),
            "holds",
            "{wrong}"
        );
    }
}
