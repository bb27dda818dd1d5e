//! The sentences that describe a step of a shared-memory node.

use super::message::{Access, Content, Place};
use super::state::{Memory, Step, Task, Work};
use super::{MEMORY, Message, Node, REISSUE, SharedMemory, rules};
use crate::protocol::wording::{Event, NodeStep, Wording, does, ignores, quoted, refuses};
use crate::protocols::wording::*;
use stdx::{Phrase, phrase};

pub fn wording(step: &NodeStep<'_>) -> Option<Wording> {
    let Some((old, new)) = step.states::<SharedMemory>() else {
        let (was, is) = step.disks::<SharedMemory>();
        if step.node == MEMORY && was.memory == is.memory {
            return Some(does(phrase!("keeps the memory’s contents")));
        }
        let Some(write) = &is.journal else { return thread_crash(step) };
        return Some(does(phrase!("has not finished {0}", quoted(&write.request.operation))));
    };
    Some(match step.event::<SharedMemory>() {
        Event::Message(_, Message::Access { .. }) if step.applied(rules::ACCESS_HAPPENS_ONCE) => {
            match step.is_silent() {
                true => ignores(phrase!("it has already performed a later access of this thread")),
                false => repeated_request().routine(),
            }
        }
        Event::Message(_, Message::Access { access, .. }) => on_access(&old.disk.memory, access),
        Event::Message(..) if old.pending == new.pending => late_answer(),
        Event::Message(_, Message::Answer { content, .. }) => does(on_answer(old, new, content)?),
        Event::Request(_) => {
            let reason = if step.node == MEMORY {
                phrase!("it is the memory, not a thread")
            } else {
                phrase!("it is not the writer")
            };
            match redirection(step, reason) {
                Some(redirected) => redirected,
                None if step.missed(rules::READ_FROM_MEMORY) => local_read(),
                None if !step.replies.is_empty() => repeated_request(),
                None if old.task.is_none() => does(next_access(new.task.as_ref()?)),
                None if old.queue == new.queue => {
                    ignores(phrase!("it already has a request of this client"))
                }
                None => does(phrase!("queues it behind its present task")),
            }
        }
        Event::Timer(REISSUE) => retransmission(step),
        _ => does(next_access(new.task.as_ref()?)),
    })
}

/// Describes the crash of a thread that has no write to finish.
fn thread_crash(step: &NodeStep<'_>) -> Option<Wording> {
    let thread = step.state_before::<SharedMemory>().filter(|_| step.node != MEMORY)?;
    Some(does(match &thread.task {
        Some(task) if task.holds => phrase!("stops inside the critical section"),
        Some(_) => phrase!("abandons its operation"),
        None => phrase!("leaves no operation unfinished"),
    }))
}

fn on_access(memory: &Memory, access: &Access) -> Wording {
    does(match access {
        Access::CompareAndSwap(expected, _) if *expected != memory.lock => {
            return refuses(match memory.lock {
                Some(holder) => phrase!("{0} holds the lock", holder),
                None => phrase!("the lock is already free"),
            });
        }
        Access::CompareAndSwap(_, owner) | Access::Store(_, Content::Owner(owner)) => match owner {
            Some(thread) => phrase!("gives the lock to {0}", thread),
            None => phrase!("frees the lock"),
        },
        Access::Store(Place::Counter, count) => phrase!("sets the counter to {0}", count),
        Access::Store(word, value) => phrase!("stores {0} in word {1}", quoted(value), word),
        Access::Load(Place::Lock) => phrase!("reads the lock"),
        Access::Load(Place::Counter) => phrase!("reads the counter"),
        Access::Load(word) => phrase!("reads word {0}", word),
    })
}

fn on_answer(old: &Node, new: &Node, content: &Content) -> Option<Phrase> {
    if let Some(answered) = new.answered.as_ref().filter(|_| new.answers > old.answers) {
        return Some(match answered.seen.is_torn {
            true => phrase!("has read words of different writes"),
            false => phrase!("completes {0}", quoted(&answered.requests.first()?.operation)),
        });
    }
    let Some(task) = &new.task else { return Some(phrase!("has finished its recovery")) };
    Some(match (task.step, content) {
        _ if new.retries > old.retries => {
            phrase!("starts again because a write overlapped its read")
        }
        (Step::Spin, Content::Owner(Some(holder))) => {
            phrase!("must wait, because it found the lock held by {0}", holder)
        }
        (Step::Spin, _) => phrase!("must wait, because an odd counter means a write in progress"),
        _ if task.holds && !old.task.as_ref()?.holds => phrase!("enters the critical section"),
        _ => next_access(task),
    })
}

fn next_access(task: &Task) -> Phrase {
    match (task.step, &task.work) {
        (Step::Acquire, _) => phrase!("tries to take the lock by compare-and-swap"),
        (Step::Test, _) => phrase!("tests whether the lock is free"),
        (Step::Set, _) => phrase!("claims the lock in a separate step"),
        (Step::Spin, _) => phrase!("keeps waiting"),
        (Step::Before, _) => phrase!("first checks the counter"),
        (Step::After, _) => phrase!("checks the counter after reading"),
        (Step::Odd, _) => phrase!("announces its write with an odd counter"),
        (Step::Word, Work::Read(_)) => phrase!("goes on to read word {0}", task.next),
        (Step::Word, _) => phrase!("goes on to write word {0}", task.next),
        (Step::Release, _) if task.counter.is_some() => phrase!("goes on to make the counter even"),
        (Step::Release, _) => phrase!("leaves the critical section"),
    }
}
