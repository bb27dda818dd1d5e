//! Errors in a program, found while it is parsed or while it runs, with their positions in the source code.

use std::sync::Arc;
use stdx::{Phrase, Say, phrase};

/// A position in source code. Lines and columns are counted from one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Spot {
    /// The line.
    pub line: u32,
    /// The column, in characters.
    pub column: u32,
}

/// An error in a program. Its message says what to do instead, where that is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The position of the offending token.
    pub spot: Spot,
    /// The error message.
    pub text: Phrase,
}

/// A result that may be a problem. The problem is boxed, since it is rare and results are everywhere.
pub(crate) type Checked<T> = Result<T, Box<Problem>>;

/// Makes a problem.
#[cold]
pub(crate) fn problem<T>(spot: Spot, text: impl Into<Phrase>) -> Checked<T> {
    Err(Box::new(Problem { spot, text: text.into() }))
}

/// Fails with an empty message, because the error that caused this one has already been reported.
pub(crate) fn follow_on<T>() -> Checked<T> {
    problem(Spot::default(), "")
}

/// The most problems that are reported for one source.
const PROBLEMS_MAX: usize = 50;

/// The problems of a source so far.
#[derive(Default)]
pub(crate) struct Problems {
    /// The errors, sorted by line, with at most one per line.
    pub all: Vec<Problem>,
    /// The names on lines that could not be read. Those lines may have defined them.
    pub doubtful: Vec<Arc<str>>,
}

impl Problems {
    /// Returns the value of a successful result. Otherwise records its error and returns `None`.
    pub fn note<T>(&mut self, result: Checked<T>) -> Option<T> {
        result.map_err(|problem| self.add(*problem)).ok()
    }

    pub fn add(&mut self, problem: Problem) {
        if let Err(place) = self.all.binary_search_by_key(&problem.spot.line, |it| it.spot.line)
            && !problem.text.is_empty()
        {
            self.all.insert(place, problem);
            self.all.truncate(PROBLEMS_MAX);
        }
    }

    /// Called before reporting an unknown name. Fails without a message if the name occurs on a line that
    /// could not be parsed, or if the error limit is reached.
    pub(crate) fn unless_doubtful(&self, name: &str) -> Checked<()> {
        let is_doubtful = self.all.len() == PROBLEMS_MAX
            || self.doubtful.iter().any(|it| it.eq_ignore_ascii_case(name));
        if is_doubtful { follow_on() } else { Ok(()) }
    }
}

impl Problem {
    /// Sets the error's position to `spot`, unless it already has one.
    pub(crate) fn or_at(mut self: Box<Self>, spot: Spot) -> Box<Self> {
        if self.spot.line == 0 {
            self.spot = spot;
        }
        self
    }
}

impl Say for Problem {
    fn said(&self) -> Phrase {
        match self.spot.line {
            0 => self.text.clone(),
            line => phrase!("line {0}, column {1}: {2}", line, self.spot.column, self.text),
        }
    }
}

stdx::printed_as_said!(Problem);

impl std::error::Error for Problem {}

/// The known name that is nearest to a mistyped one, if any is near.
pub struct Suggestion<'a>(Option<&'a str>);

impl Suggestion<'_> {
    /// Appends the suggested name, if there is one, to an error message.
    pub fn after(&self, complaint: Phrase) -> Phrase {
        match self.0 {
            Some(name) => phrase!("{0}; did you mean “{1}”?", complaint, name),
            None => complaint,
        }
    }
}

/// Looks for the name that was perhaps meant.
pub fn perhaps<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> Suggestion<'a> {
    /// Comparing two names takes the product of their lengths.
    const BYTES_MAX: usize = 100;
    let most = if name.len() < 4 { 1 } else { 2 };
    let near = known
        .into_iter()
        .filter(|other| *other != name && other.len().max(name.len()) <= BYTES_MAX)
        .filter(|other| other.chars().count().abs_diff(name.chars().count()) <= most)
        .map(|other| (distance(name, other), other));
    Suggestion(near.filter(|(distance, _)| *distance <= most).min().map(|(_, other)| other))
}

/// The number of letters to insert, remove, replace or swap with the next between two names.
pub(crate) fn distance(one: &str, other: &str) -> usize {
    strsim::osa_distance(one, other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_name_is_offered_and_a_far_one_is_not() {
        let known = ["term", "voted_for", "votes"];
        assert_eq!(perhaps("trem", known).after(Phrase::default()), "; did you mean “term”?");
        assert_eq!(perhaps("vote", known).after(Phrase::default()), "; did you mean “votes”?");
        assert_eq!(perhaps("leader", known).after(Phrase::default()), "");
        assert_eq!(distance("elction", "election"), 1);
    }
}
