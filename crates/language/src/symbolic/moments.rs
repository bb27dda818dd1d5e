//! Constraints on *moments*: variables for the times at which a clock was read, in the order of time.
//!
//! Code that only compares the distance of two moments with a constant cannot tell a long gap between
//! neighbouring moments from a longer one. Forgetting the length of such gaps, and the moments that nothing
//! remembers, loses no behaviour and adds none. Time zero counts as the moment before the first.

use super::Constraints;
use super::solver::solve;
use super::term::{Atom, Bound, Term};

/// Thresholds for the gaps between moments: no guard distinguishes two gaps at or above its threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Horizon {
    /// The threshold for the gap between time zero and the first clock reading. If it is zero, states that
    /// differ only by a shift in time are equal.
    start: i128,
    /// The threshold for the gaps between consecutive clock readings; at least `start`.
    span: i128,
}

impl Default for Horizon {
    fn default() -> Self {
        Horizon { start: 0, span: 1 }
    }
}

impl Horizon {
    /// The smallest thresholds that cover both `self` and a guard `term >= 0`; `None` if the guard is not a
    /// bound on the distance between two times. Distances of `never` or more are assumed not to occur.
    #[must_use]
    pub fn covering(self, guard: &Term, never: i128) -> Option<Self> {
        let Some(later) = guard.last_variable() else { return Some(self) };
        let threshold = match guard.bound_on(later)? {
            Bound::Lower(least) => least,
            Bound::Upper(most) => most.offset(1),
        };
        let distance = if threshold.constant < never { threshold.constant } else { 0 };
        let start = match threshold.multiples[..] {
            [] => self.start.max(distance),
            [(Atom::Variable(_), 1)] => self.start,
            _ => return None,
        };
        Some(Horizon { start, span: self.span.max(distance) })
    }

    /// A duration, at least one, from which on no guard can distinguish two gaps between clock readings.
    pub fn span(self) -> i128 {
        self.span
    }

    /// The guard which says that the gap before this clock reading is at or above its threshold.
    fn is_long(self, moment: usize) -> Term {
        distance(moment, moment + 1).offset(-self.before(moment))
    }

    fn before(self, moment: usize) -> i128 {
        if moment == 0 { self.start } else { self.span }
    }
}

impl Constraints {
    /// The constraints on the live variables, which are numbered anew, and the former number of each
    /// variable. A dead variable stays if a constraint is no plain bound on it.
    pub fn projected(&self, is_live: &[bool]) -> Option<(Self, Vec<usize>)> {
        let (mut terms, mut kept) = (self.terms.clone(), Vec::new());
        for variable in (0..self.solution.len()).rev() {
            match (!is_live[variable]).then(|| eliminated(&terms, variable)).flatten() {
                Some(rest) => terms = rest,
                None => kept.insert(0, variable),
            }
        }
        let terms: Vec<Term> = terms.iter().map(|term| term.restricted_to(&kept)).collect();
        Some((canonical(&terms, kept.len())?, kept))
    }

    /// A guard on which to split the state before [`Constraints::extrapolated`]. There is one if a bound on a
    /// distance exceeds the sum of the thresholds of the gaps that it spans, while one of those gaps may be
    /// either below or above its threshold.
    pub fn open_gap(&self, horizon: Horizon) -> Option<Term> {
        let (bounds, _) = Differences::of(&self.terms, self.solution.len());
        let points = self.solution.len() + 1;
        let is_open = |moment: &usize| {
            let long = horizon.before(*moment);
            bounds.least(*moment, moment + 1) < long && bounds.most[*moment][moment + 1] >= long
        };
        let mut spans = (0..points).flat_map(|from| (from + 1..points).map(move |to| (from, to)));
        let moment = spans.find_map(|(from, to)| {
            let reach: i128 = (from..to).map(|moment| horizon.before(moment)).sum();
            let most = Some(bounds.most[from][to]).filter(|most| *most < UNBOUNDED);
            (from..to).find(is_open).filter(|_| most.unwrap_or(bounds.least(from, to)) > reach)
        })?;
        Some(horizon.is_long(moment))
    }

    /// Widens the constraints so that each gap known to be at or above its threshold may have any length at
    /// or above it.
    pub fn extrapolated(&self, horizon: Horizon) -> Option<Self> {
        let (moments, mut wider) = (self.solution.len(), self.clone());
        for moment in 0..moments {
            let (bounds, _) = Differences::of(&wider.terms, moments);
            if bounds.least(moment, moment + 1) < horizon.before(moment) {
                continue;
            }
            // This moment and all later ones move by one more variable, which is then eliminated.
            let shift = Term::variable(moments);
            let moved = |variable| match Term::variable(variable) {
                own if variable < moment => own,
                own => own.minus(&shift),
            };
            let terms: Vec<Term> = wider.terms.iter().map(|it| it.substituted(&moved)).collect();
            if let Some(mut terms) = eliminated(&terms, moments) {
                terms.push(horizon.is_long(moment));
                wider = canonical(&terms, moments)?;
            }
        }
        Some(wider)
    }

    /// The inequalities, with these numbers for the variables.
    pub fn renumbered(&self, numbers: &[usize]) -> impl Iterator<Item = Term> {
        let variable = |own: usize| Term::variable(numbers[own]);
        self.terms.iter().map(move |term| term.substituted(&variable))
    }
}

/// A small solution in which no term is negative; `None` if there is none, or if the solver gives up.
pub fn solution_of(terms: &[Term], variables: usize) -> Option<Vec<i128>> {
    let mut terms = terms.to_vec();
    stdx::compact_sort::by(&mut terms, Term::cmp);
    terms.dedup();
    solve(&terms, variables).ok()?
}

/// Eliminates a variable: returns the inequalities under which some value of it satisfies `terms`. `None`
/// unless each term that mentions it is a plain bound on it.
fn eliminated(terms: &[Term], variable: usize) -> Option<Vec<Term>> {
    let (mut rest, mut lower, mut upper) = (Vec::new(), Vec::new(), Vec::new());
    for term in terms {
        match term.mentions(variable).then(|| term.bound_on(variable)) {
            None => rest.push(term.clone()),
            Some(bound) => match bound? {
                Bound::Lower(least) => lower.push(least),
                Bound::Upper(most) => upper.push(most),
            },
        }
    }
    rest.extend(upper.iter().flat_map(|most| lower.iter().map(|least| most.minus(least))));
    rest.retain(|term| term.as_constant().is_none());
    Some(rest)
}

/// Normalises satisfiable inequalities. If all of them are bounds on differences, the result depends only on
/// their set of solutions.
fn canonical(terms: &[Term], variables: usize) -> Option<Constraints> {
    let (bounds, others) = Differences::of(terms, variables);
    let solution = (1..=variables).map(|point| bounds.least(0, point).max(0)).collect();
    let differences = Constraints { terms: bounds.minimal(), solution };
    if others.is_empty() { Some(differences) } else { differences.and(&others).ok()? }
}

/// An inequality solved for its last variable, so that `x // 1000 >= 2` becomes a difference.
fn simplified(term: &Term) -> Term {
    let solved = term.last_variable().and_then(|it| Some((Term::variable(it), term.bound_on(it)?)));
    match solved {
        Some((variable, Bound::Lower(least))) => variable.minus(&least),
        Some((variable, Bound::Upper(most))) => most.minus(&variable),
        None => term.clone(),
    }
}

/// `to - from`, where point 0 is time zero and point 1 is the first variable.
fn distance(from: usize, to: usize) -> Term {
    let point = |it: usize| it.checked_sub(1).map_or_else(Term::default, Term::variable);
    point(to).minus(&point(from))
}

const UNBOUNDED: i128 = i128::MAX / 4;

/// A closed difference bound matrix (Dill 1989).
struct Differences {
    /// The greatest [`distance`] from each point to each other.
    most: Vec<Vec<i128>>,
}

impl Differences {
    /// The matrix of the terms that bound a difference, and the other terms.
    fn of(terms: &[Term], variables: usize) -> (Self, Vec<Term>) {
        use Atom::Variable;
        let (points, mut others) = (variables + 1, Vec::new());
        let mut most = vec![vec![UNBOUNDED; points]; points];
        (0..points).for_each(|point| most[point][point] = 0);
        for term in terms.iter().map(simplified) {
            let (from, to) = match term.multiples[..] {
                [(Variable(it), 1)] => (it + 1, 0),
                [(Variable(it), -1)] => (0, it + 1),
                [(Variable(from), 1), (Variable(to), -1)]
                | [(Variable(to), -1), (Variable(from), 1)] => (from + 1, to + 1),
                _ => {
                    others.push(term);
                    continue;
                }
            };
            most[from][to] = most[from][to].min(term.constant);
        }
        for via in 0..points {
            for (from, to) in (0..points).flat_map(|from| (0..points).map(move |to| (from, to))) {
                if most[from][via] < UNBOUNDED && most[via][to] < UNBOUNDED {
                    most[from][to] = most[from][to].min(most[from][via] + most[via][to]);
                }
            }
        }
        (Differences { most }, others)
    }

    fn least(&self, from: usize, to: usize) -> i128 {
        -self.most[to][from]
    }

    /// The bounds that imply all others, sorted (Larsen, Larsson, Pettersson and Yi 1997).
    fn minimal(&self) -> Vec<Term> {
        let (most, points) = (&self.most, 0..self.most.len());
        // Of points at a fixed distance, the first stands for all.
        let first_of =
            |point: usize| (0..point).find(|it| most[*it][point] == self.least(*it, point));
        let firsts: Vec<usize> = points.clone().filter(|it| first_of(*it).is_none()).collect();
        let tied = points.filter_map(|point| Some((first_of(point)?, point)));
        let mut pairs: Vec<_> =
            tied.flat_map(|(one, other)| [(one, other), (other, one)]).collect();
        for (&from, &to) in firsts.iter().flat_map(|from| firsts.iter().map(move |to| (from, to))) {
            let implies = |&via: &usize| {
                via != from && via != to && most[from][via] + most[via][to] <= most[from][to]
            };
            if from != to && most[from][to] < UNBOUNDED && !firsts.iter().any(implies) {
                pairs.push((from, to));
            }
        }
        let bound = |(from, to): (usize, usize)| distance(to, from).offset(most[from][to]);
        let mut terms: Vec<Term> = pairs.into_iter().map(bound).collect();
        stdx::compact_sort::by(&mut terms, Term::cmp);
        terms
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use stdx::stable_hash::hash_of;

    const MOST: i128 = 16;

    /// Three ordered moments with random bounds on their distances.
    fn generated(seed: u64) -> Option<Constraints> {
        let mut terms = vec![distance(0, 1), distance(1, 2), distance(2, 3)];
        terms.push(distance(3, 0).offset(MOST));
        terms.extend((0..3).map(|index| {
            let [from, to, length] = [0, 1, 2].map(|salt| hash_of(&(seed, index, salt)));
            let (from, to, length) = (from % 4, to % 4, length % 6);
            distance(from as usize, to as usize)
                .offset(length as i128 * (from as i128 - to as i128))
        }));
        Constraints { terms: Vec::new(), solution: vec![0; 3] }.and(&terms).unwrap()
    }

    fn solutions(constraints: &Constraints) -> BTreeSet<Vec<i128>> {
        let mut all = vec![Vec::new()];
        for _ in constraints.solution() {
            let longer =
                |it: &Vec<i128>| (0..=MOST).map(|last| [&it[..], &[last]].concat()).collect();
            all = all.iter().flat_map::<Vec<_>, _>(longer).collect();
        }
        all.into_iter().filter(|at| constraints.terms.iter().all(|it| it.value(at) >= 0)).collect()
    }

    #[test]
    fn projection_and_extrapolation_agree_with_trying_every_value() {
        let (horizon, mut widened) = (Horizon { start: 1, span: 3 }, 0);
        let classes = |constraints: &Constraints| -> BTreeSet<_> {
            let gaps =
                |at: Vec<i128>| [at[0].min(1), (at[1] - at[0]).min(3), (at[2] - at[1]).min(3)];
            solutions(constraints).into_iter().map(gaps).collect()
        };
        for constraints in (0..200).filter_map(generated) {
            let (projected, kept) = constraints.projected(&[true, false, true]).unwrap();
            let expected = solutions(&constraints).into_iter().map(|at| vec![at[0], at[2]]);
            assert_eq!((solutions(&projected), kept), (expected.collect(), vec![0, 2]));
            assert!(solutions(&projected).contains(projected.solution()));

            let wider = constraints.extrapolated(horizon).unwrap();
            assert_eq!(classes(&wider), classes(&constraints), "{constraints:?}");
            assert!(solutions(&wider).is_superset(&solutions(&constraints)));
            widened += usize::from(solutions(&wider) != solutions(&constraints));
        }
        assert!(widened > 30, "{widened}");
    }

    #[test]
    fn a_shift_of_all_moments_leaves_no_trace() {
        let horizon = Horizon::default().covering(&distance(1, 2).offset(-301), 9999).unwrap();
        let [early, late] = [100, 7000].map(|start| {
            let terms = [distance(0, 1).offset(-start), distance(1, 2).offset(-100)];
            canonical(&terms, 2).unwrap().extrapolated(horizon).unwrap()
        });
        assert_eq!(early, late);
        let periodic = distance(0, 1).minus(&distance(0, 1).divided(7).times(7));
        assert_eq!(horizon.covering(&periodic, 9999), None);
        assert_eq!(horizon.covering(&distance(0, 1).plus(&distance(0, 2)), 9999), None);
    }
}
