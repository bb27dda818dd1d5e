//! `cluster(symmetric=True)`: the search counts orbits, and hides no behaviour.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use consensus_playground::explore::{Request, Space, Worlds};
use consensus_playground::scenario::text;
use consensus_playground::timeline::{BranchId, Timeline};
use stdx::stable_hash::hash_of;

use super::designs::search;

const LOGLESS: &str = include_str!("../benches/designs/symmetric.py");

#[test]
fn four_nodes_have_a_tenth_of_the_states() {
    let source = LOGLESS.replace("versions=3", "versions=2");
    let [reduced, plain] = ["", "no symmetry"].map(|request| search(&source, request));
    assert_eq!([reduced.verdict(), plain.verdict()], ["holds"; 2]);
    assert!(10 * reduced.states < plain.states, "{} {}", reduced.states, plain.states);
    let says = |it: &[stdx::Phrase]| {
        it.iter().any(|line| line.as_str().starts_with("The nodes are symmetric"))
    };
    assert!(says(&reduced.report.assumptions) && !says(&plain.report.assumptions));
}

/// The counts are those of unlabelled graphs, directed graphs and functions (OEIS A000088, A000273, A001372).
#[test]
fn states_are_counted_as_unlabelled_structures() {
    for (nodes, initial, step, count) in [
        (6, "set()", "if v != me: my.x.add(v); everyone[v].x.add(me)", 156),
        (4, "frozenset()", "my.x |= {v} - {me}", 218),
        (4, "[False] * node_count()", "my.x[v] = v != me", 218),
        (3, "{v: 0 for v in range(3)}", "my.x[v] = int(v != me)", 16),
        (3, "[]", "my.x = sorted({v, *my.x} - {me})", 16),
        (3, "0", "if v != me: ghost.edges.add((me, v))", 16),
        (5, "None", "my.x = None if v == me else {'to': v, 'weight': 1}", 47),
        (12, "0", "my.x = 1", 13),
    ] {
        let source = format!(
            "cluster(nodes={nodes}, symmetric=True)\nbudget(crashes=0)\nmemory(x={initial})
ghost(edges=set())\ndef action_link(everyone):\n  v = choose(range(node_count()))\n  {step}"
        );
        assert_eq!(search(&source, "").states, count, "{step}");
    }
}

#[test]
fn starvation_is_found_although_its_states_are_alike() {
    let source = "cluster(nodes=3, symmetric=True)\nbudget(crashes=0)\nmemory(has=False, had=False)
def action_grant(everyone):
    winner = choose(everyone)
    for n in everyone: n.has = n == winner
    winner.had = True
def eventually_all(everyone): return all(n.had for n in everyone)";
    assert_eq!(search(source, "").verdict(), "violated");
}

#[test]
fn the_report_says_why_symmetry_is_not_used() {
    let source = "cluster(nodes=2, symmetric=True)\nbudget(crashes=1)\nmemory(x=0)\ndef action_a(): my.x = 1";
    let [offered, plain] =
        ["offer crash n2", "offer crash n2\nno symmetry"].map(|it| search(source, it));
    assert_eq!(offered.states, plain.states);
    assert!(
        offered.report.assumptions.iter().any(|it| it.as_str().starts_with("Symmetry is not used"))
    );
}

const SETUPS: [(&str, &str); 8] = [
    ("", "timers=1"),
    ("ordered=True", "drops=1"),
    ("timers='in-order'", "timers=2"),
    ("", "crashes=1, holds=1"),
    ("", "cuts=1"),
    ("restarts=False", "crashes=1, commands=1"),
    ("", "duplicates=1"),
    ("", "operations=2"),
];
/// Statements about a node `v`.
const STATEMENTS: [&str; 12] = [
    "my.votes.add(v)",
    "my.votes = set(range(3)) - my.votes",
    "my.leader = v",
    "my.clock[v] = 1 - my.clock[me]",
    "my.table[v] = (len(my.votes), my.leader)",
    "my.queue = my.queue[-1:] + [v]",
    "if my.queue: my.leader = my.queue.pop(0)",
    "for w in my.votes: my.clock[w] = 1",
    "ghost.pairs.add(Pair(me, v))",
    "set_timer('t', 10 + 15 * len(my.votes))",
    "if my.leader != v: my.term = min(my.term + 1, 2)",
    "my.votes = {w for w in my.table if is_up(w)}",
];
const CONDITIONS: [&str; 6] = [
    "any(n.leader in n.votes for n in nodes)",
    "any(sum(n.clock) > 1 or n.term == 2 for n in nodes)",
    "any(n.queue == [n.id, n.leader] for n in nodes)",
    "any(p.a != p.b and Pair(p.b, p.a) in ghost.pairs for p in ghost.pairs)",
    "any(m.who in before[m.receiver].votes for m in messages)",
    "any(a != b and a.id in b.table and b.id in a.table for a in nodes for b in nodes)",
];

fn generated(seed: usize) -> String {
    let pick = |salt: usize, all: &[&'static str]| all[hash_of(&(seed, salt)) as usize % all.len()];
    let [a, b, c, d, e] = std::array::from_fn(|salt| pick(salt, &STATEMENTS));
    let ((cluster, budget), condition) = (SETUPS[seed % SETUPS.len()], pick(5, &CONDITIONS));
    let inputs = if condition.contains("messages") { "messages, before" } else { "nodes" };
    format!(
        "from dataclasses import dataclass
cluster(nodes=3, symmetric=True, {cluster})
budget({budget})
disk(starts=0, votes=set(), clock=[0, 0, 0])
memory(term=0, leader=None, table={{}}, queue=[])
ghost(pairs=set())
@dataclass(frozen=True)
class Pair:
    a: int
    b: int
def action_start(everyone):
    if my.starts < {starts}:
        for n in everyone: n.starts += 1
        v = choose(everyone).id
        {a}
        set_timer('t', 20)
        send(v, Note(me))
        if my.starts == 1: send(v, Note(v))
def on_Note(sender, who):
    v = who
    {b}
    v = sender
    {c}
def timeout_t():
    v = me
    {d}
def command_tell(v):
    {e}
def client_get(client, key):
    reply(client, len(my.votes))
def always_not({inputs}): return not {condition}
",
        starts = if budget.starts_with("timers") { 2 } else { 1 }
    )
}

/// Checks on the first states of the plain search that states of one fingerprint have the same verdict, and
/// successors of the same fingerprints.
fn assert_bisimulation(source: &str) {
    let scenario = text::parse(&format!("protocol written\nprogram\n{source}")).expect(source);
    let origin = Timeline::open(scenario.clone()).unwrap().world_at(BranchId(0), 0);
    let [reduced, plain] = ["no idle", "no idle\nno symmetry"]
        .map(|it| Worlds::new(origin.clone(), Request::parse(&scenario, it).unwrap().plan));
    let (mut waiting, mut seen, mut orbits) =
        (VecDeque::from(plain.initial()), BTreeSet::new(), BTreeMap::new());
    while let Some(state) = waiting.pop_front() {
        let (is_violated, mut successors) = (plain.finding(&state).is_some(), BTreeSet::new());
        plain.successors(&state, &mut |_, fingerprint, make| {
            successors.insert(reduced.fingerprint(&make()));
            if !is_violated && seen.len() < 1000 && seen.insert(fingerprint) {
                waiting.push_back(make());
            }
            true
        });
        let behaviour = (is_violated, successors);
        let known = orbits.entry(reduced.fingerprint(&state)).or_insert_with(|| behaviour.clone());
        assert_eq!(*known, behaviour, "{source}");
    }
    assert!(orbits.len() < seen.len(), "{source}");
}

fn compare(seeds: std::ops::Range<usize>) {
    let mut violations = 0;
    for source in seeds.clone().map(generated) {
        let [reduced, plain] = ["", "no symmetry"].map(|request| search(&source, request));
        assert_eq!(reduced.verdict(), plain.verdict(), "{source}");
        violations += usize::from(plain.verdict() == "violated");
        assert_bisimulation(&source);
    }
    assert!((1..seeds.len()).contains(&violations));
}

#[test]
fn generated_designs_behave_alike_with_and_without_symmetry() {
    compare(0..24);
}

#[test]
#[ignore = "large"]
fn many_generated_designs_behave_alike_with_and_without_symmetry() {
    compare(24..200);
}
