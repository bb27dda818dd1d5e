//! All the ways in which a server can go on after a statement is typed, until it waits for the user again.

use std::collections::{BTreeSet, VecDeque};

use stdx::stable_hash::hash_of;

use crate::choice::{Choice, Latitude};
use crate::limits::STEP_OUTCOMES_MAX;
use crate::refusal::Refusal;
use crate::server::{Move, Server};
use crate::value::Row;

/// A server, and the moves of this step that led to it.
#[derive(Clone)]
pub(super) struct Branch {
    pub server: Server,
    pub moves: Vec<Move>,
}

/// The parameters for exploring all outcomes of one step of a run.
pub(super) struct Settling {
    pub statement: usize,
    pub connection: usize,
    pub latitude: Latitude,
    /// The connections that have a later step.
    pub senders: Vec<usize>,
}

/// The work list: for each latitude, the branches that need it, each with its next move. A move of `None`
/// ends the step.
type Agenda = [VecDeque<(Branch, Option<Move>)>; Latitude::ALL.len()];

impl Branch {
    fn apply(&mut self, next: Move) -> Result<Vec<Row>, Refusal> {
        self.moves.push(next);
        self.server.apply(next)
    }
}

impl Settling {
    /// The distinct states in which the step can end. Those that need a narrower latitude come first.
    pub fn ends(&self, start: &Server) -> Result<Vec<Branch>, Refusal> {
        let (mut agenda, mut ends) = (Agenda::default(), Vec::<Branch>::new());
        let mut forks = BTreeSet::new();
        agenda[0]
            .push_back((Branch { server: start.clone(), moves: Vec::new() }, self.typing(start)));
        while ends.len() <= STEP_OUTCOMES_MAX
            && let Some((level, (mut branch, next))) =
                (0..agenda.len()).find_map(|it| Some((it, agenda[it].pop_front()?)))
        {
            let Some(next) = next else {
                if ends.iter().all(|it| it.server != branch.server) {
                    ends.push(branch);
                }
                continue;
            };
            self.make(&mut branch, next, level, &mut agenda)?;
            let options = self.options(&branch.server);
            match options[..] {
                // A resumed statement can pause again at the same point, so states with a pause go through
                // the check for repeats below.
                [only] if branch.server.paused().is_empty() => {
                    agenda[level].push_front((branch, only))
                }
                _ if forks.insert(hash_of(&branch.server)) => {
                    options
                        .iter()
                        .rev()
                        .for_each(|&it| agenda[level].push_front((branch.clone(), it)));
                }
                _ => {}
            }
        }
        Ok(ends)
    }

    /// The move that types the step's statement, or first a statement such as `BEGIN` that is sent along with
    /// it.
    fn typing(&self, server: &Server) -> Option<Move> {
        (0..=self.statement).find(|&it| server.is_untyped(it, self.connection)).map(Move::Type)
    }

    fn options(&self, server: &Server) -> Vec<Option<Move>> {
        let mut moves = server.moves();
        if moves.is_empty() {
            moves.extend(self.typing(server));
        }
        if !moves.is_empty() {
            return moves.into_iter().map(Some).collect();
        }
        // A statement may stay paused after this step only if another connection can send a statement to
        // overtake it.
        let may_end =
            server.paused().is_empty() || self.senders.iter().any(|&it| !server.is_busy(it));
        let resumptions = server.paused().iter().map(|&it| Some(Move::Resume(it)));
        resumptions.chain(may_end.then_some(None)).collect()
    }

    /// Makes a move, and adds the branches in which the server makes a choice first.
    fn make(
        &self,
        branch: &mut Branch,
        next: Move,
        level: usize,
        agenda: &mut Agenda,
    ) -> Result<(), Refusal> {
        let (Move::Start(statement) | Move::Resume(statement), true) =
            (next, self.latitude > Latitude::Usual)
        else {
            return branch.apply(next).map(drop);
        };
        let before = branch.clone();
        let (mut choices, locked) = (before.server.choices(statement), branch.apply(next)?);
        if self.latitude == Latitude::Races {
            choices.extend(before.server.pauses(statement, &locked));
        }
        let is_open = |choice: &Choice| match before.moves.last() {
            _ if choice.latitude() > self.latitude => false,
            Some(&Move::Choose(_, earlier)) => choice.follows(earlier),
            _ => true,
        };
        for choice in choices.into_iter().filter(is_open) {
            let mut other = before.clone();
            other.apply(Move::Choose(statement, choice))?;
            agenda[level.max(choice.latitude() as usize)].push_back((other, Some(next)));
        }
        Ok(())
    }
}
