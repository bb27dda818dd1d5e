//! The lines that a trace keeps. They begin in one order and end in another, since a call ends after the
//! lines of its function.

use std::collections::VecDeque;

use stdx::sorted_map::SortedSet;

use super::{LINES_MAX, Line};

/// The position of an executed line in the order in which lines began.
#[derive(Clone, Copy, Default)]
pub(super) struct Ticket {
    position: usize,
    pub is_first_visit: bool,
}

#[derive(Default)]
pub(super) struct Lines {
    count: usize,
    visited: SortedSet<u32>,
    kept: Vec<(usize, Line)>,
    latest: VecDeque<(usize, Line)>,
}

impl Lines {
    pub fn begin(&mut self, line: u32) -> Ticket {
        self.count += 1;
        Ticket { position: self.count - 1, is_first_visit: self.visited.insert(line) }
    }

    pub fn end(&mut self, ticket: Ticket, line: Line) {
        if ticket.is_first_visit || ticket.position < LINES_MAX / 2 {
            return self.kept.push((ticket.position, line));
        }
        if self.latest.len() == LINES_MAX / 2 {
            self.latest.pop_front();
        }
        self.latest.push_back((ticket.position, line));
    }

    /// The lines in order, and whether some are left out.
    pub fn finish(mut self) -> (Vec<Line>, bool) {
        self.kept.extend(self.latest);
        stdx::compact_sort::by_number(&mut self.kept, |(position, _)| *position as u64);
        let (is_abridged, mut next) = (self.kept.len() < self.count, 0);
        let counted = |(position, line)| Line {
            skipped: position - std::mem::replace(&mut next, position + 1),
            ..line
        };
        (self.kept.into_iter().map(counted).collect(), is_abridged)
    }
}
