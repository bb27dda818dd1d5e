//! The end of a run: all faults are healed, the nodes get a quiet period, and their final replies are
//! checked.

use std::collections::VecDeque;

use serde_json::{Value, json};
use stdx::conclusion::{Conclusion, Findings};

use super::play::STEP_PATIENCE;
use super::{Clock, Host, Stop, operator};
use crate::faults::Fault;
use crate::message::Name;
use crate::sentence::{Sentence, sentence};
use crate::steps::Step;
use crate::trace::{Event, Kind, NOTE};
use crate::workload::{Ends, Judgement, Operation, Outcome, Workload, available};

/// The delay in microseconds before an unanswered final request is retried.
const AGAIN_AFTER: u64 = 500_000;

/// The requests that each node is still to get.
type Queues = Vec<VecDeque<Value>>;

/// A node that has not answered one of its last requests.
struct Silence {
    sentence: Sentence,
    /// True if the missing reply is acceptable because other nodes have answered the same requests.
    is_made_up_for: bool,
}

impl Host<'_> {
    /// Heals all faults, sends the final reads to the nodes, and checks the history.
    pub(super) fn finish(&mut self) -> Result<Judgement, Stop> {
        self.release();
        self.heal_all();
        (0..self.nodes.len()).try_for_each(|node| self.resume(node))?;
        self.start_together((0..self.nodes.len()).collect())?;
        let healed = self.now();
        while !self.clients.is_idle() {
            self.advance(self.now() + STEP_PATIENCE)?;
        }
        let workload = self.settings.workload;
        if workload.has_quiet_period() {
            self.be_quiet()?;
        }
        let silence = match workload {
            Workload::Kafka => self.poll_to_the_ends().map(|()| None)?,
            _ => self.read_last(healed)?,
        };
        self.try_cas()?;
        let mut judgement = self.judge()?;
        if let Some(Silence { sentence, is_made_up_for }) = silence {
            match is_made_up_for || self.settings.is_maelstrom && !workload.must_agree() {
                true => judgement.notes.push(sentence),
                false => judgement.fail(Some(sentence)),
            }
        }
        Ok(judgement)
    }

    fn recovery(&self) -> u64 {
        self.settings.recovery_ms * 1000
    }

    fn be_quiet(&mut self) -> Result<(), Stop> {
        // The pause is announced only in real time, where the user has to wait through it.
        if matches!(self.clock, Clock::Programs(_)) {
            let quiet = sentence!(
                "quiet",
                "The clients have stopped. The last reads follow after {seconds} s.",
                seconds = self.settings.recovery_ms as f64 / 1000.0
            );
            self.record(quiet.said_by(self.event(Kind::Remark)));
        }
        self.pass_until(self.now() + self.recovery())
    }

    fn for_all(&self, requests: Vec<Value>) -> Queues {
        vec![requests.into(); self.nodes.len()]
    }

    /// Sends each node its queued requests one at a time, until the time `until` or until the node leaves one
    /// unanswered. After each reply, `next` may return a follow-up request, which is sent first.
    fn ask_in_turn(
        &mut self,
        mut queues: Queues,
        until: u64,
        next: impl Fn(&Operation) -> Option<Value>,
    ) -> Result<(), Stop> {
        let mut open: Vec<Option<usize>> = vec![None; queues.len()];
        loop {
            for (node, (queue, open)) in queues.iter_mut().zip(&mut open).enumerate() {
                if open.is_some_and(|operation| self.clients.is_open(operation)) {
                    continue;
                }
                match open.take().map(|operation| &self.clients.operations[operation]) {
                    Some(last) if last.returned.is_none() || self.now() >= until => queue.clear(),
                    last => last.and_then(&next).into_iter().for_each(|it| queue.push_front(it)),
                }
                if let Some(request) = queue.pop_front() {
                    *open = Some(self.ask(&operator(node), node, request, true)?);
                }
            }
            if open.iter().all(Option::is_none) {
                return Ok(());
            }
            self.advance(self.now() + STEP_PATIENCE)?;
        }
    }

    /// Sends the last requests. One that was answered is never sent again: that would hide a stale answer.
    fn read_last(&mut self, healed: u64) -> Result<Option<Silence>, Stop> {
        let workload = self.settings.workload;
        let requests = workload.last_requests(&self.clients.operations);
        let mut queues = self.for_all(requests.clone());
        let (until, mut was_served) = (self.now() + self.recovery(), false);
        loop {
            let first = self.clients.operations.len();
            self.ask_in_turn(queues.clone(), u64::MAX, |_| None)?;
            let asked = &self.clients.operations[first..];
            for (queue, node) in queues.iter_mut().zip(&self.nodes) {
                let answered =
                    || asked.iter().filter(|one| one.node == node.name && one.is_answered());
                queue.retain(|request| !answered().any(|one| one.request == *request));
            }
            let Some(silent) = asked.iter().find(|one| !one.is_answered()) else { return Ok(None) };
            // A store may leave all answers to its leader.
            let is_served = |request| queues.iter().any(|queue| !queue.contains(request));
            let is_made_up_for = !workload.must_agree() && requests.iter().all(is_served);
            if was_served || self.now() >= until {
                let sentence = match silent.outcome {
                    Outcome::Failed(code) => sentence!(
                        "still-refuses",
                        "{node} still refuses `{kind}` with error {code}, {seconds} s after all had healed.",
                        code
                    ),
                    _ => sentence!(
                        "still-silent",
                        "{node} still does not answer `{kind}`, {seconds} s after all had healed."
                    ),
                };
                let seconds = ((self.now() - healed) / 100_000) as f64 / 10.0;
                let sentence = silent.named_in(sentence).with("seconds", &seconds);
                return Ok(Some(Silence { sentence, is_made_up_for }));
            }
            was_served = is_made_up_for;
            self.pass_until(self.now() + AGAIN_AFTER)?;
        }
    }

    /// Polls the logs from their beginnings at every node, then polls again those logs that have an
    /// acknowledged message which no poll has returned.
    fn poll_to_the_ends(&mut self) -> Result<(), Stop> {
        let until = self.now() + self.recovery();
        let all = Ends::of_all(&self.clients.operations);
        self.ask_in_turn(self.for_all(all.first_polls()), until, |last| all.next_poll(last))?;
        loop {
            let unseen = Ends::of_unseen(&self.clients.operations);
            let polls = unseen.first_polls();
            if polls.is_empty() {
                return Ok(());
            }
            // These polls have no deadline, so that a message is not reported as lost merely because time ran
            // out.
            self.ask_in_turn(self.for_all(polls), u64::MAX, |last| unseen.next_poll(last))?;
            if self.now() >= until {
                return Ok(());
            }
            self.pass_until(self.now() + AGAIN_AFTER)?;
        }
    }

    /// Where every `cas` has failed, perhaps by chance, sends one that must succeed, and reads its result.
    fn try_cas(&mut self) -> Result<(), Stop> {
        let operations = &self.clients.operations;
        let mut swaps = operations.iter().filter(|one| one.kind() == "cas").peekable();
        if swaps.peek().is_none() || swaps.any(|one| one.answer().is_some()) {
            return Ok(());
        }
        let mut last = operations.iter().rev().filter(|one| one.is_final);
        let Some((read, answer)) = last.find_map(|one| Some((one, one.answer()?))) else {
            return Ok(());
        };
        let (key, from, to) = (&read.request["key"], answer.field("value"), operations.len());
        let requests =
            [json!({ "type": "cas", "key": key, "from": from, "to": to }), read.request.clone()];
        let queue = |name: &Name| requests.iter().filter(|_| *name == read.node).cloned().collect();
        self.ask_in_turn(self.settings.node_names().iter().map(queue).collect(), u64::MAX, |_| None)
    }

    fn judge(&self) -> Result<Judgement, Stop> {
        let Host { settings, clients, .. } = self;
        let mut operations = clients.operations.clone();
        operations.retain(Operation::is_of_workload);
        let judged = clients.judged();
        let count = operations.len() - judged.len();
        let judgement = settings.workload.judgement(judged, settings.model.as_deref());
        let mut judgement = judgement.map_err(Stop::Input)?;
        judgement.notes.extend((count > 0).then(|| {
            sentence!("excused", "Requests that a fault left without an answer: {count}.", count)
        }));
        judgement.fail(settings.availability.and_then(|part| available(&operations, part)));
        self.weigh_faults(&mut judgement);
        Ok(judgement)
    }

    /// Makes a passing verdict inconclusive if a requested fault never happened.
    fn weigh_faults(&self, judgement: &mut Judgement) {
        for fault in self.settings.faults.iter().filter(|fault| !self.injected.contains(fault)) {
            judgement.doubt(Some(match (fault, self.nodes.len()) {
                (Fault::Partition, 1) => {
                    sentence!("alone", "there was no partition: it takes two nodes.")
                }
                _ => {
                    let fault = fault.name();
                    sentence!(
                        "no-fault",
                        "--nemesis {fault} was asked for, but the run had no such fault.",
                        fault
                    )
                }
            }));
        }
        let mut steps = self.settings.steps.iter().flat_map(|line| &line.steps);
        if steps.any(|step| matches!(step, Step::Partition(_) | Step::Cut(..)))
            && !self.injected.contains(&Fault::Partition)
        {
            judgement.doubt(Some(sentence!(
                "no-cut",
                "the partitions in the steps separate no two nodes."
            )));
        }
        // A program may have no need to send across the partition, so this is only a note and the verdict
        // stands.
        if self.injected.contains(&Fault::Partition) && self.lost_by_cut == 0 {
            judgement.notes.push(sentence!(
                "idle-partition",
                "No message was sent across a partition, so the nodes never met one."
            ));
        }
        if self.settings.loss_permille > 0 && self.lost_by_chance == 0 {
            let count = self.between;
            judgement.doubt(Some(sentence!(
                "no-loss",
                "--loss was asked for, but no message between nodes was lost ({count} sent).",
                count
            )));
        }
    }

    /// Records the verdict, and returns it with the notes in English.
    pub(super) fn conclude(
        &mut self,
        played: &Result<Judgement, Stop>,
    ) -> (Conclusion, Vec<String>) {
        let stop = |text: &String| {
            self.stops.iter().find(|stop| stop.sentences[0].text() == *text).cloned()
        };
        let judgement = match played {
            Ok(judgement) => Some(judgement.clone()),
            Err(Stop::Fault(fault)) => stop(&fault.sentence),
            Err(Stop::Limit(why)) => stop(why),
            // This interruption only restarts the run for a replay, so no verdict is recorded.
            Err(Stop::Interrupted) if !(self.is_stopped)() => None,
            Err(Stop::Interrupted | Stop::Input(_) | Stop::Step(_)) => Some(Judgement::new(
                None,
                sentence!("stopped", "the run was stopped before its end"),
            )),
        };
        let Some(Judgement { holds, sentences, notes }) = judgement else {
            return (Findings::default().conclude(), Vec::new());
        };
        let mut events = Vec::new();
        for (sentences, why) in [(&sentences, None), (&notes, Some(NOTE.to_owned()))] {
            for sentence in sentences {
                let event = Event { holds, why: why.clone(), ..self.event(Kind::Verdict) };
                events.push(sentence.said_by(event));
            }
        }
        let conclusion = traces::conclude(&events);
        events.into_iter().for_each(|event| self.record(event));
        (conclusion, notes.iter().map(Sentence::text).collect())
    }
}
