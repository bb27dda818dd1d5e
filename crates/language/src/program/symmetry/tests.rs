//! Code that the symmetry check must accept or refuse.

use crate::Program;

/// Each case is the body of an action, or whole functions. `#!` marks the line that must be refused.
const CASES: &str = include_str!("cases.txt");
const HEAD: &str = "from itertools import combinations, permutations, product
from dataclasses import dataclass, replace
cluster(nodes=3, symmetric=True)
memory(term=0, leader=None, votes=set(), log=[], table={}, clock=[0] * node_count(), x=None)
def on_Vote(sender, term):
    my.votes.add(sender)
    my.leader = sender
    my.clock[sender] += 1
";

fn source(case: &str) -> String {
    match case.contains("def ") {
        true => format!("{HEAD}{case}\n"),
        false => format!("{HEAD}def action_a(everyone):\n    {}\n", case.replace('\n', "\n    ")),
    }
}

fn refused_line(source: &str) -> Option<u32> {
    assert_eq!(
        Program::problems(&source.replace("symmetric=True", "symmetric=False")),
        [],
        "{source}"
    );
    Program::read(source).err().map(|problem| problem.spot.line)
}

#[test]
fn code_is_refused_at_the_line_that_tells_nodes_apart() {
    let mut wrong = Vec::new();
    for case in CASES.trim().split("\n\n") {
        let source = source(case);
        let marked = (1..).zip(source.lines()).find(|(_, line)| line.ends_with("#!"));
        if refused_line(&source) != marked.map(|(number, _)| number) {
            wrong.push(format!("{case}\n{:?}", Program::problems(&source)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn the_cluster_can_tell_nodes_apart() {
    let sends = source("for v in my.votes:\n    broadcast(Vote(everyone[v].term))");
    for (cluster, line) in [
        ("nodes=['a', 'a', 'a']", None),
        ("nodes=['a', 'b', 'b']", Some(3)),
        ("nodes=3, may_crash=[0, 1, 2]", None),
        ("nodes=3, may_crash=[1]", Some(3)),
        ("nodes=3, ordered=True", Some(11)),
    ] {
        assert_eq!(refused_line(&sends.replace("nodes=3", cluster)), line, "{cluster}");
    }
    let listed = Program::read(&source("my.votes = {0, 1, 2}")).unwrap();
    assert_eq!(listed.symmetry(4, &[], false).unwrap_err()[0].spot.line, 10);
}

#[test]
fn code_that_inlining_multiplies_is_refused_in_time() {
    let calls = (0..40).map(|it| format!("def f{it}(x):\n    return f{0}(x) + f{0}(x)\n", it + 1));
    let code = calls.collect::<String>() + "def f40(x):\n    return x\ndef action_a():\n    f0(1)";
    assert_eq!(refused_line(&source(&code)), Some(3));
}
