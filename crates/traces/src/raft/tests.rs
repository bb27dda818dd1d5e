//! The checker against a model of etcd/raft whose logs are known: with loss, copies, reordering, snapshots,
//! and crashes that undo the last step.

use super::*;

/// With three nodes, one answer makes a majority.
const NODES: usize = 3;

#[derive(Clone, Default)]
struct Server {
    role: &'static str,
    term: u64,
    vote: Option<usize>,
    log: Vec<u64>,
    commit: usize,
}

#[derive(Default)]
struct Model {
    /// The property against which a mistake is planted.
    mistake: Option<Property>,
    seed: u64,
    servers: [Server; NODES],
    /// Messages, each with the whole log of its sender.
    network: Vec<(Message, Vec<u64>)>,
    /// Events, each with the true log of its node.
    steps: Vec<(Step, Vec<u64>)>,
}

fn term_at(log: &[u64], index: usize) -> u64 {
    log.get(index.wrapping_sub(1)).copied().unwrap_or_default()
}

impl Model {
    fn run(seed: u64, mistake: Option<Property>) -> Vec<(Step, Vec<u64>)> {
        let mut model = Model { seed, mistake, ..Model::default() };
        (0..NODES).for_each(|id| model.restart(id));
        (0..2000).for_each(|_| model.act());
        model.steps
    }

    fn draw(&mut self, below: usize) -> usize {
        self.seed = self.seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.seed >> 33) as usize % below
    }

    fn trace(&mut self, id: usize, name: &str, msg: Option<Message>) {
        let Server { role, term, log, commit, .. } = self.servers[id].clone();
        let term = if name == "InitState" { 0 } else { term };
        let state = HardState { term, commit: commit as u64 };
        let (name, nid, role) = (name.to_owned(), id.to_string(), role.to_owned());
        self.steps.push((Step { name, nid, state, role, log: log.len() as u64, msg }, log));
    }

    fn send(&mut self, id: usize, to: usize, kind: &str, span: (usize, usize), reject: bool) {
        let Server { term, log, commit, .. } = self.servers[id].clone();
        let (kind, from, to) = (kind.to_owned(), id.to_string(), to.to_string());
        let [index, entries, commit] = [span.0, span.1, commit].map(|number| number as u64);
        let log_term = term_at(&log, span.0);
        let message = Message { kind, term, from, to, entries, index, log_term, commit, reject };
        self.trace(id, "Send", Some(message.clone()));
        self.network.push((message, log));
    }

    fn restart(&mut self, id: usize) {
        self.servers[id].role = "StateFollower";
        self.servers[id].commit /= 2;
        self.trace(id, "InitState", None);
    }

    fn act(&mut self) {
        let id = self.draw(NODES);
        let other = (id + 1 + self.draw(NODES - 1)) % NODES;
        let Server { role, term, log, commit, .. } = self.servers[id].clone();
        match (self.draw(60), role == "StateLeader") {
            (0, _) => self.restart(id),
            (1..=3, false) => {
                let (role, term, vote) = ("StateCandidate", term + 1, Some(id));
                let last = log.len();
                self.servers[id] = Server { role, term, vote, log, commit };
                self.send(id, other, "MsgVote", (last, 0), false);
            }
            (1, true) if self.mistake == Some(Property::LeaderAppendOnly) => {
                self.servers[id].log.truncate(commit);
                self.trace(id, "Ready", None);
            }
            (1..=12, true) => {
                self.servers[id].log.push(term);
                self.trace(id, "Ready", None);
            }
            (13..=15, true) => self.send(id, other, "MsgSnap", (0, commit), false),
            (16..=50, true) => {
                let index = log.len() - self.draw(log.len().min(5) + 1);
                let entries = (log.len() - index).min(self.draw(8));
                self.send(id, other, "MsgApp", (index, entries), false);
            }
            (choice, _) if !self.network.is_empty() => {
                // Messages stay in the network, so each arrives never, once or many times.
                let age = self.draw(self.network.len().min(if choice % 8 == 0 { 50 } else { 2 }));
                let (message, log) = self.network[self.network.len() - 1 - age].clone();
                let id: usize = message.to.parse().unwrap();
                let (disk, sent) = (self.servers[id].clone(), self.network.len());
                self.receive(id, &message, &log);
                if self.draw(30) == 0 {
                    self.servers[id] = disk;
                    self.network.truncate(sent);
                    self.restart(id);
                }
            }
            _ => {}
        }
    }

    fn receive(&mut self, id: usize, message: &Message, theirs: &[u64]) {
        self.trace(id, "Receive", Some(message.clone()));
        let (from, mistake) = (message.from.parse().unwrap(), self.mistake);
        let (index, last) = (message.index as usize, (message.index + message.entries) as usize);
        let it = &mut self.servers[id];
        if message.term > it.term {
            (it.role, it.term, it.vote) = ("StateFollower", message.term, None);
            self.trace(id, "BecomeFollower", None);
        }
        let it = &mut self.servers[id];
        match (&*message.kind, it.role) {
            _ if message.term < it.term || message.reject => {}
            ("MsgVote", _) => {
                let is_free = it.vote.is_none() || mistake == Some(Property::ElectionSafety);
                let is_new = (theirs.last(), index) >= (it.log.last(), it.log.len());
                if is_free && (is_new || mistake == Some(Property::LeaderCompleteness)) {
                    it.vote = Some(from);
                    self.send(id, from, "MsgVoteResp", (0, 0), false);
                }
            }
            ("MsgVoteResp", "StateCandidate") => {
                it.role = "StateLeader";
                self.trace(id, "BecomeLeader", None);
            }
            ("MsgAppResp", "StateLeader") if term_at(&it.log, index) == it.term => {
                it.commit = it.commit.max(index);
                self.trace(id, "Commit", None);
            }
            (kind @ ("MsgApp" | "MsgSnap"), "StateFollower" | "StateCandidate") => {
                it.role = "StateFollower";
                let commit = it.commit;
                if if kind == "MsgSnap" { last <= commit } else { index < commit } {
                    return self.send(id, from, "MsgAppResp", (commit, 0), false);
                }
                let fits = term_at(&it.log, index) == message.log_term
                    || mistake == Some(Property::LogMatching) && index <= it.log.len();
                if fits && term_at(&it.log, last) != term_at(theirs, last) {
                    it.log.truncate(index);
                    it.log.extend(&theirs[index..last]);
                }
                if fits {
                    it.commit = commit.max(last.min(message.commit as usize));
                } else if mistake == Some(Property::StateMachineSafety) {
                    it.commit = it.log.len().min(message.commit as usize);
                }
                if kind == "MsgSnap" {
                    self.trace(id, "ApplyConfChange", None);
                }
                self.send(id, from, "MsgAppResp", (last, 0), !fits);
            }
            _ => {}
        }
    }
}

/// Checks a correct run, and that every derived term is the true one. Returns the committed entries compared.
fn check_correct<'a>(seed: u64, steps: impl Iterator<Item = &'a (Step, Vec<u64>)>) -> u64 {
    let mut checker = Checker::default();
    for (step, log) in steps {
        checker.step(step).unwrap_or_else(|violation| panic!("seed {seed}: {violation:?}"));
        let node = &checker.nodes[&step.nid];
        for (index, term) in (1..).zip(log).filter(|_| node.offer.is_none()) {
            assert_eq!(Terms::entry(index, *term).conflict(&node.log), None, "seed {seed}");
        }
    }
    checker.committed.count()
}

#[test]
#[ignore = "large"]
fn correct_runs_hold_whole_in_part_and_with_any_clocks() {
    let mut compared = 0;
    for seed in 0..100 {
        let mut steps = Model::run(seed, None);
        let known = check_correct(seed, steps.iter());
        assert_eq!(Some(known), steps.iter().map(|(step, _)| step.state.commit).max());
        compared += known;
        check_correct(seed, steps.iter().skip(steps.len() / 2));
        check_correct(seed, steps.iter().filter(|(step, _)| step.nid != "0"));
        steps.sort_by_key(|(step, _)| step.nid.clone());
        check_correct(seed, steps.iter());
    }
    assert!(compared > 1000, "{compared}");
}

#[test]
fn a_mistake_against_each_property_is_found_and_named() {
    for (property, words) in [
        (Property::ElectionSafety, "Election Safety"),
        (Property::LeaderAppendOnly, "Leader Append-Only"),
        (Property::LogMatching, "Log Matching"),
        (Property::LeaderCompleteness, "Leader Completeness"),
        (Property::StateMachineSafety, "State Machine Safety"),
    ] {
        let mut violations = (0..500).filter_map(|seed| {
            let mut checker = Checker::default();
            Model::run(seed, Some(property)).iter().find_map(|(step, _)| checker.step(step).err())
        });
        let found = violations.find(|found| found.property == property).expect(words);
        let text = found.verdict(7).text.unwrap();
        assert!(text.starts_with(&format!("{words} is violated on line 7")) && !text.contains('{'));
    }
}
