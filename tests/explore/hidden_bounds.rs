//! Generated designs with clocks, timers, retransmission and liveness: no change that keeps a violating run
//! possible may turn the violation into a pass.

use std::collections::BTreeSet;

use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::text;
use consensus_playground::timeline::{BranchId, Timeline};

use crate::common::templates::generate;
use crate::common::tier::sample;
use crate::explore::designs::search;
use crate::explore::generated_designs::outcomes;

/// Times are sent, stored, and compared by later handlers and by a property.
const CLOCKS: &str = "cluster(nodes=2, timers=<<'in-order'|'any-order'>>)\nbudget(timers=1, waits=2)
memory(at=0, hits=0)
def on_start():\n  if me == 0: send(1, Ask())
def on_Ask(sender):
  my.at = <<now()|now() + #|now() - now() % #|max(now(), #)>>
  send(0, Tell(my.at))
  set_timer('t', <<#|U, 3 * U|max(U, # - now())>>)
def on_Tell(sender, at):
  my.at = <<at|now()>>
  my.hits += <<now() - at == #|abs(now() - at) < #|(at, 1) > (#, 0)|now() in {at + #, #}|not at % #>>
def timeout_t():
  my.hits += <<now() // (2 * U) == my.at // (2 * U)|now() > my.at + #|now() + my.at == # + #|now() <= #>>
def always_so(nodes):
  a, b = nodes[:2]
  return a.hits + b.hits < 2 or <<a.at != b.at + #|now() > a.at + #|now() - b.at != #|a.at < #>>\n";

/// A sender repeats a request by a timer or by an action, and may give up.
pub const RETRIES: &str =
    "cluster(nodes=2, ordered=<<False|True|'stream'>>, timers=<<'in-order'|'any-order'>>)
budget(timers=1, drops=1)\nmemory(tries=0, got=0, done=False)
def on_start():\n  if me == 0: timeout_t()
def timeout_t():
  send(1, Ask())
  <<set_timer('t', #)|set_timer('t', #)|my.tries += 1\n  if my.tries < <<2|5>>: set_timer('t', #)
  else: my.done = None|pass\ndef action_again():\n  if me == 0 and not my.done: send(1, Ask())>>
def on_Ask(sender):
  my.got = min(my.got + 1, 4)
  if <<True|True|my.got == 1|my.got > 1>>: send(0, Ack())
def on_Ack(sender):
  my.done = my.done is not None
  stop_timer('t')
def <<eventually_so(nodes): return nodes[0].done is True|always_so(nodes): return nodes[1].got < <<2|4>>>>\n";

/// A lease ends by the clock or by a timer, and progress depends on its end.
pub const LEASES: &str = "cluster(nodes=2, timers=<<'in-order'|'any-order'>>)\nbudget(timers=1, waits=1)
memory(until=None, done=False)
def on_start():\n  if me == 0: send(1, Grant())
def on_Grant(sender):\n  my.until = now() + #\n  set_timer('t', <<#|U, 3 * U>>)
def timeout_t(): <<expire()|pass\ndef action_expire(): expire()>>
def expire():
  if my.until and <<now() >= my.until|now() // (2 * U) >= my.until // (2 * U)|now() - my.until < #>>:
    my.done = True
def eventually_<<|always_>>so(nodes): return nodes[1].done\n";

fn verdict(source: &str, unit_ms: u32) -> String {
    search(&format!("U = {unit_ms}\n{source}"), "states 20000").verdict().to_owned()
}

fn assert_mixed(verdicts: &[String]) {
    for wanted in ["holds", "violated"] {
        assert!(
            5 * verdicts.iter().filter(|it| *it == wanted).count() >= verdicts.len(),
            "{verdicts:?}"
        );
    }
}

fn assert_violations_stay(template: &str) {
    let check = |seed| {
        let source = generate(template, seed);
        let with_node = source.replace("nodes=2", "nodes=3")
            + "disk(noise=0)\ndef action_count():\n  if me == 2 and my.noise < 2: my.noise += 1";
        let noise = "def on_start():\n  for _ in range(3 * me): send(me, Noise())";
        let with_messages = source.replace("def on_start():", noise) + "def on_Noise(sender): pass";
        let with_budget = source
            .replace("timers=1", "timers=2")
            .replace("waits=2", "waits=3")
            .replace("drops=1", "drops=2");
        let plain = verdict(&source, 1);
        let changes = [
            (&with_node, 1),
            (&with_messages, 1),
            (&with_budget, 1),
            (&source, 7),
            (&source, 60_000),
        ];
        for (changed, unit_ms) in changes.into_iter().filter(|_| plain == "violated") {
            assert_ne!(verdict(changed, unit_ms), "holds", "U = {unit_ms}\n{changed}");
        }
        plain
    };
    assert_mixed(&seeds().map(check).collect::<Vec<_>>());
}

fn seeds() -> impl Iterator<Item = u64> {
    sample(0..8).flat_map(|batch| 24 * batch..24 * (batch + 1))
}

#[test]
fn violations_of_clock_designs_stay() {
    assert_violations_stay(CLOCKS);
}

#[test]
fn violations_of_retransmitting_designs_stay() {
    assert_violations_stay(RETRIES);
}

#[test]
fn violations_of_leases_stay() {
    assert_violations_stay(LEASES);
}

/// Searches a design of [`CLOCKS`] by `World::apply` alone, with waits to every millisecond.
fn is_violated_at_some_millisecond(source: &str) -> bool {
    const LAST_MS: u64 = 14;
    let source = source.replace("U, 3 * U", "choose([1, 2, 3])");
    let scenario = text::parse(&format!("protocol written\nprogram\nU = 1\n{source}")).unwrap();
    let first = Timeline::open(scenario).unwrap().world_at(BranchId(0), 0);
    let (mut waiting, mut seen, node) = (vec![(first, 2)], BTreeSet::new(), NodeId(1));
    while let Some((world, waits)) = waiting.pop() {
        if !world.violations().is_empty() {
            return true;
        }
        let timer = world.timers(node).first().map(|it| (it.timer, it.due_ms.unwrap()));
        if !seen.insert((world.cluster_fingerprint(), world.now_ms(), timer, waits)) {
            continue;
        }
        let at = |time_ms| {
            let mut later = world.clone();
            later.apply(&ActionKind::Wait.at(time_ms)).unwrap();
            later
        };
        let last_ms =
            timer.filter(|_| source.contains("in-order")).map_or(LAST_MS, |(_, due_ms)| due_ms);
        waiting.extend(
            (world.now_ms() + 1..=last_ms).filter(|_| waits > 0).map(|ms| (at(ms), waits - 1)),
        );
        let fired = timer
            .into_iter()
            .flat_map(|(timer, due_ms)| outcomes(&at(due_ms), &ActionKind::Fire { node, timer }));
        let mut deliveries = Vec::new();
        world.for_each_message(&mut |it| deliveries.push(ActionKind::Deliver(it.id)));
        let delivered = deliveries.iter().flat_map(|kind| outcomes(&world, kind));
        waiting.extend(fired.chain(delivered).map(|next| (next, waits)));
    }
    false
}

#[test]
fn symbolic_time_agrees_with_trying_every_millisecond() {
    let check = |seed| {
        let source = generate(CLOCKS, seed);
        let expected = if is_violated_at_some_millisecond(&source) { "violated" } else { "holds" };
        assert_eq!(verdict(&source, 1), expected, "{source}");
        expected.to_owned()
    };
    assert_mixed(&seeds().map(check).collect::<Vec<_>>());
}
