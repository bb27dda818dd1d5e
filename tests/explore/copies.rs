//! A pass holds for any number of copies in flight, unless the design declares a bound.

use super::designs::{search, verdicts};
use stdx::stable_hash::scramble;

const HEARTBEAT: &str =
    "cluster(nodes=2, timers='in-order', $)\nbudget(timers=2)\nmemory(suspects=False)
def on_start():
  if me == 0: set_timer('beat', 100)
  else: set_timer('silence', 1000)
def timeout_beat():
  send(1, Beat())
  set_timer('beat', 100)
def on_Beat(sender):
  my.suspects = False
  set_timer('silence', 1000)
def timeout_silence(): my.suspects = True
def eventually_always_trusts(everyone): return not everyone[1].suspects";

#[test]
fn only_a_declaration_bounds_the_delay_of_a_message() {
    verdicts(
        HEARTBEAT,
        &[
            ("", "violated"),
            ("ordered=True", "violated"),
            ("max_copies=2", "holds"),
            ("max_copies=10", "violated"),
            ("messages_outrun_timers=True", "holds"),
        ],
    );
    verdicts(&HEARTBEAT.replace("1000", "99"), &[("messages_outrun_timers=True", "violated")]);
    let source = HEARTBEAT.replace('$', "");
    assert!(search(&source, "").caveat("delay").text.as_str().contains("messages_outrun_timers"));
    let narrow = search(&source, "states 200");
    assert!(
        narrow.verdict() == "undecided"
            && narrow.caveat("cycles").text.as_str().contains("--states")
    );
}

#[test]
fn a_timer_that_messages_block_for_ever_proves_nothing() {
    let source = "cluster(nodes=1, messages_outrun_timers=$)\nbudget(timers=1)
def on_start():
  send(0, Noise())
  set_timer('t', 100)
def on_Noise(sender): send(0, Noise())
def timeout_t(): set_timer('t', 100)
def eventually_never(): return False";
    verdicts(source, &[("False", "violated"), ("True", "undecided")]);
}

#[test]
fn a_polling_ring_is_decided_if_messages_outrun_timers() {
    let ring = include_str!("../benches/designs/ring.py");
    assert_eq!(search(ring, "states 5000").verdict(), "holds");
    assert_eq!(search(&ring.replace("not rule", "rule"), "states 5000").verdict(), "violated");
    let undeclared = search(&ring.replace("timers=True", "timers=False"), "states 5000");
    assert_eq!(undeclared.verdict(), "undecided");
    assert!(undeclared.conclusion.summary().as_str().contains("messages_outrun_timers=True"));
}

#[test]
fn an_action_may_send_any_number_of_copies() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(closed=False, late=0)
def action_send():
  if not my.closed: send(0, Job())
def action_close(): my.closed = True
def on_Job(sender): my.late = min(my.late + my.closed, 9)\n$";
    let cases = [
        ("def always_x(nodes): return nodes[0].late < 9", "violated"),
        ("def always_x(nodes): return nodes[0].late < 10", "holds"),
        ("def sometimes_x(nodes): return nodes[0].late == 9", "holds"),
        ("def sometimes_x(nodes): return nodes[0].late == 10", "unreached"),
        ("def always_x(messages): return len(messages) < 7", "violated"),
        ("def always_x(messages): return all(m.kind == 'Job' for m in messages)", "holds"),
        ("def eventually_always_x(messages): return not messages", "holds"),
        ("def eventually_always_x(nodes): return nodes[0].late < 9", "violated"),
    ];
    verdicts(source, &cases);
    verdicts(&source.replace("nodes=1", "nodes=1, ordered=True"), &cases);
    let narrow = search(&source.replace('$', cases[0].0), "states 40");
    assert!(narrow.verdict() == "undecided" && narrow.caveat("copies").inconclusive);
}

#[test]
fn other_messages_do_not_hold_an_action_back() {
    let source = "cluster(nodes=1)\nbudget(crashes=0)\nmemory(chunks=0)
def on_start():
  for _ in range($): send(0, Chunk())
def action_close(): send(0, Close())
def on_Chunk(sender): my.chunks += 1
def on_Close(sender): assert my.chunks > 0";
    verdicts(source, &[("1", "violated"), ("3", "violated"), ("20", "violated")]);
    verdicts(&source.replace("> 0", "<= 5"), &[("5", "holds"), ("6", "violated")]);
}

#[test]
fn a_window_that_is_retransmitted_in_order_is_proved() {
    let source = "cluster(nodes=2, ordered=True)\nbudget(timers=1, drops=1)\nmemory(next=0)
def on_start():
  if me == 0: timeout_again()
def timeout_again():
  for n in range(my.next, min(my.next + 2, 3)): send(1, Data(n))
  if my.next < 3: set_timer('again', 100)
def on_Data(sender, n):
  is_new = n == my.next
  my.next += is_new
  if $: send(0, Ack(my.next))
def on_Ack(sender, n): my.next = n
def eventually_always_done(nodes): return nodes[0].next == 3";
    verdicts(source, &[("True", "holds"), ("is_new", "violated")]);
}

/// A sender retransmits until it stops. The messages that arrive after that drive a random automaton.
fn generated(seed: u64) -> String {
    let mut word = seed;
    let mut below = |bound: usize| {
        word = scramble(word + 1) >> 1;
        (word % bound as u64) as usize
    };
    let table: Vec<[usize; 2]> = (0..6)
        .map(|at| [0, 1].map(|_| [below(at + 1), (at + 1).min(5)][below(3).min(1)]))
        .collect();
    let sends = ["send(0, M(0))", "send(0, M(choose([0, 1])))", "send(0, M(0))\n  send(0, M(1))"];
    let senders = [
        "def action_send():\n  if my.stopped: return",
        "def on_start(): set_timer('t', 5)\ndef timeout_t():\n  if my.stopped: return\n  set_timer('t', 5)",
    ];
    let (sender, order) = (below(2), ["True", "False"][below(2)]);
    let property = ["eventually_always", "always"][below(2 - sender)];
    format!(
        "cluster(nodes=1, ordered={order}, $)\nbudget(drops={}, timers=1)\nmemory(stopped=False, at=0)
{}\n  {}\ndef action_stop(): my.stopped = True
def on_M(sender, n):\n  if my.stopped: my.at = {table:?}[my.at][n]
def {property}_x(nodes): return nodes[0].at != {}",
        below(2),
        senders[sender],
        sends[below(3)],
        3 + below(3)
    )
}

#[test]
fn no_proof_contradicts_a_search_with_a_wide_bound() {
    let (mut proofs, mut hidden) = (0, 0);
    for source in (0..60).map(generated) {
        let [narrow, wide, any] = ["max_copies=1", "max_copies=4", ""]
            .map(|bound| search(&source.replace('$', bound), "states 20000").verdict().to_owned());
        assert!(wide != "violated" || any != "holds", "{source}");
        proofs += usize::from(any == "holds");
        hidden += usize::from(narrow == "holds" && any == "violated");
    }
    assert!(proofs >= 10 && hidden >= 10, "{proofs} proofs, {hidden} hidden runs");
}

#[test]
fn the_alternating_bit_is_proved_with_an_action_that_retransmits() {
    let source = "cluster(nodes=2, ordered=$)\nbudget(drops=2)\nmemory(next=0, got=[])
def action_send():\n  if me == 0 and my.next < 3: send(1, Data(my.next % 2, my.next))
def on_Data(sender, bit, value):
  if bit == len(my.got) % 2: my.got.append(value)
  send(0, Ack(bit))
def on_Ack(sender, bit): my.next += my.next < 3 and bit == my.next % 2
def always_in_order(nodes): return nodes[1].got == list(range(len(nodes[1].got)))
def eventually_done(nodes): return len(nodes[1].got) == 3";
    verdicts(source, &[("True", "holds"), ("'stream'", "holds"), ("False", "violated")]);
}

#[test]
fn copies_after_the_faults_add_no_runs_within_the_budget() {
    let source = "cluster(nodes=1)\nbudget(timers=1)\nmemory(got=[])\ndef action_start():
  if not my.got:\n    my.got.append(0)\n    timeout_t()
def timeout_t():\n  send(0, M())\n  set_timer('t', 5)\ndef on_M(sender): my.got.append(1)
def eventually_got(nodes): return 1 in nodes[0].got";
    assert_eq!(search(source, "states 30").verdict(), "holds");
}
