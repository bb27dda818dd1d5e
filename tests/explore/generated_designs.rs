//! Generated designs, searched with all caches and by `World::apply` alone: verdicts and counts must agree.

use std::collections::BTreeSet;

use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::scenario::text;
use consensus_playground::timeline::{BranchId, Timeline};
use consensus_playground::world::World;
use stdx::stable_hash::hash_of;

use crate::explore::designs::search;

const STATEMENTS: [&str; 7] = [
    "my.x = choose([0, 1, 2])",
    "my.y = (my.x + my.y + 1) % 3",
    "my.x = my.y",
    "ghost.seen.add(my.x)",
    "my.y = int(is_up(1 - me))",
    "my.x = random(0, 1) + me",
    "ghost.last = me + my.y",
];
const PROPERTIES: [&str; 8] = [
    "(everyone): return everyone[0].x + everyone[1].y < 3",
    "(everyone): return all(a.up or a.x < 2 for a in everyone)",
    "(): return len(ghost.seen) + ghost.last < 2",
    "(everyone, before): return everyone[0].x + 1 >= before[0].x",
    "(messages): return sum(m.v for m in messages) < 2",
    "(messages, everyone): return all(m.v <= everyone[m.sender].x for m in messages)",
    "(messages, before, everyone): return not messages or before[1].y <= everyone[1].y + 1",
    "(nodes, messages): return len(messages) + sum(a.y for a in nodes) < 3",
];

fn source(seed: usize) -> String {
    let [a, b, c] =
        [0, 1, 2].map(|salt| STATEMENTS[hash_of(&(seed, salt)) as usize % STATEMENTS.len()]);
    format!(
        "cluster(nodes=2)\nbudget(crashes=1)\ndisk(x=0, left=1)\nmemory(y=0)\nghost(seen=set(), last=0)
def action_go():\n  if my.left:\n    my.left -= 1\n    {a}\n    send(choose([0, 1]), Note(my.x))
def on_Note(sender, v):\n  {b}\n  if v: {c}\n"
    )
}

/// The worlds after an action, one for each combination of outcomes.
pub fn outcomes(world: &World, kind: &ActionKind) -> Vec<World> {
    let mut next = world.clone();
    if next.apply(&kind.clone().at(0)).is_err() {
        return Vec::new();
    }
    let Some(drawn) = next.choices().iter().find(|choice| choice.is_drawn) else {
        return vec![next];
    };
    let with = |outcome| {
        let mut world = world.clone();
        world.apply(&ActionKind::Choose { node: drawn.node, outcome }.at(0)).unwrap();
        outcomes(&world, kind)
    };
    (0..drawn.count).flat_map(with).collect()
}

/// The number of states, or `None` if an invariant is violated.
fn count_plainly(source: &str) -> Option<u64> {
    let scenario = text::parse(&format!("protocol written\nprogram\n{source}")).expect(source);
    let first = Timeline::open(scenario).unwrap().world_at(BranchId(0), 0);
    let (mut waiting, mut seen) = (vec![(first, false)], BTreeSet::new());
    while let Some((world, has_crashed)) = waiting.pop() {
        if !world.violations().is_empty() {
            return None;
        }
        if !seen.insert((world.cluster_fingerprint(), has_crashed)) {
            continue;
        }
        let mut kinds = world.possible_actions();
        world.for_each_message(&mut |message| {
            let may_lose = source.contains("messages")
                && world.check(&ActionKind::Deliver(message.id)).is_err();
            kinds.push(if may_lose { ActionKind::Drop } else { ActionKind::Deliver }(message.id));
        });
        kinds.extend([0, 1].map(NodeId).map(if has_crashed {
            ActionKind::Restart
        } else {
            ActionKind::Crash
        }));
        for kind in kinds {
            let has_crashed = has_crashed || matches!(kind, ActionKind::Crash(_));
            waiting.extend(outcomes(&world, &kind).into_iter().map(|next| (next, has_crashed)));
        }
    }
    Some(seen.len() as u64)
}

#[test]
fn the_search_agrees_with_trying_every_action() {
    let mut violated = 0;
    for seed in 0..96 {
        let property = PROPERTIES[seed % PROPERTIES.len()];
        let source = format!("{}def always_so{property}", source(seed));
        let (plain, searched) = (count_plainly(&source), search(&source, "no idle"));
        let verdict = if plain.is_some() { "holds" } else { "violated" };
        assert_eq!([searched.verdict(), search(&source, "").verdict()], [verdict; 2], "{source}");
        // With both inputs, the step before is part of a state.
        if let Some(states) = plain.filter(|_| !property.contains("messages, before")) {
            assert_eq!(searched.states, states, "{source}");
        }
        violated += usize::from(plain.is_none());
    }
    assert!((20..76).contains(&violated), "{violated}");
}

/// Statements that share, replace and change nested objects, and keep the number of states small.
const NESTED: [&str; 12] = [
    "a['s'] = b['s']",
    "a['s'] = b['s'] ^ {1}",
    "a['s'].add(1)",
    "a['s'], b['s'] = b['s'], a['s']",
    "my.all[0] = b",
    "my.all[1] = dict(a)",
    "a.update({'n': len(b['s'])})",
    "my.last = 0",
    "my.last = a['s']",
    "my.last = b['n']; a['n'] = choose(b['s'])",
    "a['n'] = random(0, 1) if my.last else 0",
    "ghost.last = a['n']",
];

/// `n1` changes nested objects; `n2` never acts.
fn nested_source(seed: usize) -> String {
    let action = |name: usize| {
        let statement = NESTED[hash_of(&(seed, name)) as usize % NESTED.len()];
        let choice = "a, b = choose(my.all), choose(my.all)";
        format!("def action_a{name}():\n  if me: return\n  {choice}\n  {statement}\n")
    };
    let declarations = "cluster(nodes=2)\nbudget(crashes=1)\nghost(last=0)
memory(last=1, all=[{'s': set(), 'n': 0}, {'s': set(), 'n': 1}])\n";
    declarations.to_owned() + &[0, 1, 2].map(action).concat()
}

#[test]
fn cached_actions_reach_the_states_of_plain_ones() {
    for seed in 0..24 {
        // A message with a field makes the search keep all sharing, as plain worlds do.
        let source = nested_source(seed) + "def on_Note(sender, v): pass\n";
        assert_eq!(Some(search(&source, "no idle").states), count_plainly(&source), "{source}");
    }
}

#[test]
fn shared_and_equal_objects_differ_only_if_one_can_change() {
    let source = |change: &str| {
        format!(
            "cluster(nodes=1)\nbudget(crashes=0)\nmemory(a=set(), b=set())
def action_share():\n  if not my.a: my.b = my.a
def action_change():\n  {change}
def always_apart(everyone): return not everyone[0].b\n"
        )
    };
    assert_eq!(search(&source("my.a |= {1}"), "").verdict(), "violated");
    let replaced = search(&source("my.a = my.a | {1}"), "");
    assert_eq!((replaced.verdict(), replaced.states), ("holds", 2));
}

#[test]
fn logless_reconfiguration_has_as_many_states_as_in_python() {
    let source = include_str!("../benches/designs/logless.py").replace("servers=4", "servers=3");
    // The output of `logless_bfs.py 3 2 3`.
    assert_eq!(search(&source, "").states, 2443);
}
