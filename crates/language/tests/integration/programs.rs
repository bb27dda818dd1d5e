//! Whole programs: an election and a lock server, driven by a small network.

use std::collections::BTreeMap;

use language::{Done, Effect, Event, Message, Node, Program, Surroundings, Value, Verdict};

const ELECTION: &str = include_str!("../../examples/election.py");
const LOCK: &str = include_str!("../../examples/lock.py");

/// Nodes, messages under way, and clients' answers.
struct Cluster {
    program: Program,
    nodes: Vec<Node>,
    messages: Vec<(u16, u16, Message)>,
    replies: Vec<(i64, String)>,
    rules: u64,
    missed: u64,
}

impl Cluster {
    fn new(source: &str, count: u16, without: &[&str]) -> Self {
        let program = Program::read(source).unwrap_or_else(|problem| panic!("{problem}"));
        let mut rules = u64::MAX;
        for rule in without {
            rules &= !(1 << program.rules.iter().position(|other| **other == **rule).unwrap());
        }
        let nodes = (0..count).map(|number| program.node(number, None)).collect();
        let mut cluster =
            Cluster { program, nodes, messages: Vec::new(), replies: Vec::new(), rules, missed: 0 };
        (0..count).for_each(|node| cluster.happen(node, &Event::Start));
        cluster
    }

    fn happen(&mut self, node: u16, event: &Event<'_>) {
        let count = self.nodes.len() as u16;
        let mut random = |least, _| least;
        let surroundings =
            Surroundings { nodes: count, rules: self.rules, settings: &[], random: &mut random };
        let before = &self.nodes[usize::from(node)];
        let Done { node: after, effects, missed, .. } = self
            .program
            .happen(before, event, surroundings)
            .unwrap_or_else(|problem| panic!("{problem}"));
        self.nodes[usize::from(node)] = after;
        self.missed |= missed;
        for effect in effects {
            match effect {
                Effect::Send { to, message } => self.messages.push((node, to, message)),
                Effect::Broadcast { message } => {
                    let others = (0..count).filter(|to| *to != node);
                    self.messages.extend(others.map(|to| (node, to, message.clone())));
                }
                Effect::Reply { client, answer } => {
                    self.replies.push((client[0], format!("{:?}", answer.roots[0])));
                }
                Effect::SetTimer { .. } | Effect::StopTimer { .. } => {}
            }
        }
    }

    fn fire(&mut self, node: u16, timer: &str) {
        let timer = self.program.timers.iter().position(|other| *other.name == *timer).unwrap();
        self.happen(node, &Event::Timer(timer));
    }

    /// Delivers all messages, oldest first, that `may` lets through; the others are lost.
    fn settle(&mut self, may: impl Fn(u16, u16) -> bool) {
        while !self.messages.is_empty() {
            let (from, to, message) = self.messages.remove(0);
            if may(from, to) {
                self.happen(to, &Event::Message { from, message: &message });
            }
        }
    }

    fn field(&self, node: u16, name: &str) -> String {
        let place = self.program.fields.iter().position(|field| *field.name == *name).unwrap();
        self.program.printed(&self.nodes[usize::from(node)], place + 1)
    }

    fn verdicts(&self) -> BTreeMap<String, Verdict> {
        let nodes: Vec<&Node> = self.nodes.iter().collect();
        let verdict = |invariant: &language::Handler| {
            let mut random = |least, _| least;
            let surroundings = Surroundings {
                nodes: nodes.len() as u16,
                rules: self.rules,
                settings: &[],
                random: &mut random,
            };
            let verdict = self.program.check(invariant, &nodes, surroundings).unwrap();
            (invariant.name.to_string(), verdict)
        };
        self.program.invariants.iter().map(verdict).collect()
    }
}

#[test]
fn an_election_has_one_leader_and_two_without_its_rule() {
    let mut cluster = Cluster::new(ELECTION, 3, &[]);
    assert_eq!(
        cluster.program.about.as_deref().unwrap().split(':').next(),
        Some("Raft's election without its log")
    );
    assert_eq!(cluster.program.rules.len(), 1);
    cluster.fire(0, "election");
    cluster.settle(|_, _| true);
    let roles: Vec<String> = (0..3).map(|node| cluster.field(node, "role")).collect();
    assert_eq!(roles, ["leader", "follower", "follower"]);
    assert_eq!((cluster.field(1, "term"), cluster.field(1, "voted_for")), ("1".into(), "0".into()));
    assert_eq!(cluster.field(0, "votes"), "{0, 1}", "it counts until it leads");
    assert_eq!(cluster.verdicts()["one_leader_a_term"], Verdict::Holds);

    // Both ask n2, which has one vote; without the rule it gives two.
    for (without, leaders) in [(&[][..], 1), (&["one-vote-a-term"][..], 2)] {
        let mut cluster = Cluster::new(ELECTION, 3, without);
        cluster.fire(0, "election");
        cluster.fire(1, "election");
        cluster.settle(|from, to| from == 2 || to == 2);
        let count = (0..3).filter(|node| cluster.field(*node, "role") == "leader").count();
        assert_eq!(count, leaders, "{without:?}");
        let verdict = &cluster.verdicts()["one_leader_a_term"];
        let broken = Verdict::Broken("No two nodes lead in the same term.".into());
        assert_eq!(*verdict, if leaders == 1 { Verdict::Holds } else { broken });
        assert_eq!(cluster.missed, u64::from(!without.is_empty()));
    }
}

#[test]
fn a_crash_leaves_the_disk_and_nothing_else() {
    let mut cluster = Cluster::new(ELECTION, 3, &[]);
    cluster.fire(0, "election");
    cluster.settle(|_, _| true);
    let disk = cluster.program.disk(&cluster.nodes[0]);
    assert_eq!(disk.roots, [Value::Int(0), Value::Int(1), Value::Int(0)]);
    cluster.nodes[0] = cluster.program.node(0, Some(&disk));
    assert_eq!(
        (cluster.field(0, "term"), cluster.field(0, "role")),
        ("1".into(), "follower".into())
    );
    assert_eq!(cluster.field(0, "votes"), "set()");
}

#[test]
fn a_lock_server_gives_its_lock_once() {
    for (without, answers) in [
        (&[][..], ["Bool(true)", "Bool(false)"]),
        (&["one-holder"][..], ["Bool(true)", "Bool(true)"]),
    ] {
        let mut cluster = Cluster::new(LOCK, 3, without);
        for (client, node) in [(0, 0), (1, 2)] {
            let lock = cluster
                .program
                .operations
                .iter()
                .position(|operation| *operation.name == *"lock")
                .unwrap();
            let arguments = [Value::text("f")];
            let event = Event::Request {
                client: [client, 1, 1, 0],
                operation: lock,
                arguments: &arguments,
            };
            cluster.happen(node, &event);
            cluster.settle(|_, _| true);
        }
        assert_eq!(
            cluster.replies,
            [(0, answers[0].to_owned()), (1, answers[1].to_owned())],
            "{without:?}"
        );
    }
}

#[test]
fn equal_states_are_equal_however_they_came_about() {
    let source = "memory(seen = set(), log = [])\n\ndef on_Note(sender, value):\n    my.seen.add(value)\n    \
                  my.log = sorted(my.seen)\n";
    let program = Program::read(source).unwrap();
    let after = |values: [i64; 3]| {
        values.iter().fold(program.node(0, None), |node, value| {
            let fields = language::Graph { roots: vec![Value::Int(*value)], objects: Vec::new() };
            let event = Event::Message { from: 1, message: &Message { kind: 0, fields } };
            let mut random = |least, _| least;
            let surroundings =
                Surroundings { nodes: 2, rules: 0, settings: &[], random: &mut random };
            program.happen(&node, &event, surroundings).unwrap().node
        })
    };
    assert_eq!(after([1, 2, 3]), after([3, 1, 2]));
    assert_ne!(after([1, 2, 3]), after([1, 2, 2]));
}
