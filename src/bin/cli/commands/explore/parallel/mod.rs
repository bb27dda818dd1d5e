//! Breadth-first search on several threads, processes and hosts, as the main thread sees it.
//!
//! Each worker has its own instance of the state space, because threads that share one contend for its locks
//! and reference counts. `worker.rs` has the algorithm, and the crate `cluster` runs and connects the
//! workers.

mod frontier;
mod status;
#[cfg(test)]
mod tests;
mod worker;

use std::mem::ManuallyDrop;
use std::panic::resume_unwind;
use std::sync::mpsc::{Receiver, channel};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use cluster::{End, Layout, Peers};
use frontier::Frontier;
use worker::{Report, Shared, Worker};

use super::workers::Task;
use crate::progress::Interruption;
use consensus_playground::explore::{
    Counts, Evidence, Finding, Limits, Progress, Search, Space, run_along,
};

/// The longest wait for a report from the workers, after which the caller checks the memory limit and Ctrl-C.
const POLL: Duration = Duration::from_millis(10);

enum Event {
    Round(Report),
    /// The fingerprints from the state that was found back to an initial state, and the evidence of all
    /// workers.
    Evidence(Vec<u64>, Box<Evidence>),
    End(End),
}

/// A search that workers carry out.
pub(super) struct Parallel<S: Space> {
    space: S,
    shared: Arc<Shared<S::State>>,
    events: Receiver<Event>,
    report: Report,
    path: Vec<u64>,
    evidence: Evidence,
    has_ended: bool,
}

impl<S: Space<State: Send> + 'static> Parallel<S> {
    /// Connects to the other processes and starts the workers of this one.
    pub fn start(task: Task<S>, limits: Limits, layout: &Layout) -> Result<Self, String> {
        let (threads, (sender, events)) = (layout.threads, channel());
        let frontier = Frontier::new(threads);
        let shared = Arc::new(Shared { limits, frontier, interruption: OnceLock::new() });
        let search = Parallel {
            space: (task.space)(),
            shared: Arc::clone(&shared),
            events,
            report: Report::default(),
            path: Vec::new(),
            evidence: Evidence::default(),
            has_ended: false,
        };
        let ends = sender.clone();
        let work = move |peers: &mut Peers<'_>| {
            let is_speaker = peers.index().is_multiple_of(threads);
            let send = |event| {
                if is_speaker {
                    let _ = sender.send(event);
                }
            };
            // The process ends after the search; freeing millions of states would only delay the result.
            let space = ManuallyDrop::new((task.space)());
            let mut worker = ManuallyDrop::new(Worker::new(&*space, &shared, peers));
            let is_endless = |counts: &Counts| (task.is_endless)(&space, counts, limits);
            worker.search(peers, &is_endless, &|report| send(Event::Round(report.clone())));
            let mut evidence = Evidence::default();
            peers.gather(&(task.evidence)(&space)).into_iter().for_each(|part| evidence.add(part));
            send(Event::Evidence(worker.trace(peers), Box::new(evidence)));
        };
        let ended = move |end| drop(ends.send(Event::End(end)));
        cluster::start(layout, Box::new(work), Box::new(ended))?;
        Ok(search)
    }

    /// Waits briefly for a report from the workers. Returns their total counts, or `None` once they have
    /// stopped.
    pub fn poll(&mut self) -> Option<Counts> {
        self.go_on();
        (!self.has_ended).then_some(self.report.counts)
    }

    /// Passes this process's interruption on to all workers, and waits for them to stop. Returns the
    /// interruption that ended the search, in whichever process, and the evidence of all workers.
    pub fn finish(&mut self, own: Option<Interruption>) -> (Option<Interruption>, Evidence) {
        if let Some(interruption) = own {
            self.shared.interruption.get_or_init(|| interruption);
        }
        while !self.has_ended {
            self.go_on();
        }
        (self.report.interruption, std::mem::take(&mut self.evidence))
    }
}

impl<S: Space> Search<S> for Parallel<S> {
    fn go_on(&mut self) {
        let first = self.events.recv_timeout(POLL);
        for event in first.into_iter().chain(self.events.try_iter()) {
            match event {
                _ if self.has_ended => {}
                Event::Round(report) => self.report = report,
                Event::Evidence(path, evidence) => (self.path, self.evidence) = (path, *evidence),
                Event::End(End::Finished) => self.has_ended = true,
                Event::End(End::Panicked(panic)) => resume_unwind(panic),
                Event::End(End::Disconnected(why)) => {
                    crate::report::error(&why.to_string().into());
                    let (counts, interruption) =
                        (self.report.counts, Some(Interruption::ProcessLost));
                    self.report = Report { counts, interruption, ..Report::default() };
                    self.path.clear();
                    self.has_ended = true;
                }
            }
        }
    }

    fn progress(&self) -> Progress {
        self.report.progress
    }

    fn space(&self) -> &S {
        &self.space
    }

    fn counts(&self) -> Counts {
        self.report.counts
    }

    fn finding(&self) -> Option<&Finding> {
        self.report.found.as_ref().map(|found| &found.finding)
    }

    fn run(&self) -> Option<(S::State, Vec<S::Step>)> {
        run_along(&self.space, self.path.clone())
    }
}
