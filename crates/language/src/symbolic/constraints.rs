//! What a run has assumed about its variables: its path condition.

use super::solver::{TooHard, solve};
use super::term::{Atom, Bound, Term};

/// Satisfiable inequalities `term >= 0`, with one solution.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Constraints {
    /// Sorted, and none follows from the others, so that different runs arrive at equal lists.
    pub(super) terms: Vec<Term>,
    pub(super) solution: Vec<i128>,
}

impl Constraints {
    /// A value for each variable.
    pub fn solution(&self) -> &[i128] {
        &self.solution
    }

    /// A variable that no constraint mentions yet.
    pub fn next_variable(&self) -> Term {
        Term::of(Atom::Variable(self.solution.len()))
    }

    /// Adds inequalities, which may mention the next variable. `None` if no solution is left.
    ///
    /// # Errors
    /// The solver could not decide that.
    pub fn and(&self, more: &[Term]) -> Result<Option<Self>, TooHard> {
        let next = self.solution.len();
        let variables = next + usize::from(more.iter().any(|term| term.mentions(next)));
        let mut terms = [&self.terms, more].concat();
        let Some(solution) = solve(&terms, variables)? else { return Ok(None) };
        // Redundant inequalities are removed from the end, so that adding one leaves the list unchanged.
        for index in (0..terms.len()).rev() {
            terms[index] = terms[index].complement();
            match solve(&terms, variables) {
                Ok(None) => drop(terms.remove(index)),
                _ => terms[index] = terms[index].complement(),
            }
        }
        stdx::compact_sort::by(&mut terms, Term::cmp);
        let solution = solve(&terms, variables).ok().flatten().unwrap_or(solution);
        Ok(Some(Constraints { terms, solution }))
    }

    /// Lets a variable grow by any amount, as the delay of a timed automaton does. `None` if a constraint is
    /// neither a lower nor an upper bound on the variable, such as one on a remainder.
    pub fn delayed(&self, variable: usize) -> Option<Self> {
        let mut terms = Vec::new();
        for term in &self.terms {
            if term.mentions(variable)
                && let Bound::Upper(upper) = term.bound_on(variable)?
            {
                terms.extend(self.lower_bounds(variable).map(|lower| upper.minus(&lower)));
            } else {
                terms.push(term.clone());
            }
        }
        Some(Constraints { terms, solution: self.solution.clone() })
    }

    /// Takes a solution of [`Constraints::delayed`], and lowers the variable until `self` holds too.
    pub fn undo_delay(&self, variable: usize, values: &mut [i128]) {
        if self.terms.iter().any(|term| term.value(values) < 0) {
            values[variable] =
                self.lower_bounds(variable).map(|it| it.value(values)).max().unwrap_or(0);
        }
    }

    fn lower_bounds(&self, variable: usize) -> impl Iterator<Item = Term> {
        self.terms.iter().filter_map(move |term| match term.bound_on(variable)? {
            Bound::Lower(lower) => Some(lower),
            Bound::Upper(_) => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use stdx::stable_hash::hash_of;

    #[test]
    fn solutions_and_delays_agree_with_trying_every_value() {
        const MOST: i128 = 9;
        let [x, y] = [0, 1].map(|it| Term::of(Atom::Variable(it)));
        let within = |it: &Term| [it.clone(), Term::constant(MOST).minus(it)];
        let square = Constraints::default().and(&within(&x)).unwrap().unwrap();
        let square = square.and(&within(&y)).unwrap().unwrap();
        let points = || (0..=MOST).flat_map(|x| (0..=MOST).map(move |y| [x, y]));
        let holds = |terms: &[Term], at: &[i128]| terms.iter().all(|term| term.value(at) >= 0);
        let (mut solved, mut delays, mut undecided) = (0, 0, 0);
        for seed in 0..400 {
            let terms = [0, 1, 2].map(|index| {
                let [a, b, c, d, e, f] = [0, 1, 2, 3, 4, 5]
                    .map(|salt| i128::from(hash_of(&(seed, index, salt)) % 7) - 3);
                let quotient = x.times(a).plus(&y.times(b)).offset(c).divided(d + 4);
                let term = quotient.times(e).plus(&x.times(f)).offset(c);
                assert_eq!(
                    term.value(&[5, 7]),
                    (5 * a + 7 * b + c).div_euclid(d + 4) * e + 5 * f + c
                );
                term
            });
            let Ok(found) = square.and(&terms) else {
                undecided += 1;
                continue;
            };
            assert_eq!(found.is_some(), points().any(|at| holds(&terms, &at)), "{terms:?}");
            let Some(found) = found else { continue };
            assert!(holds(&terms, found.solution()));
            solved += 1;
            let Some(delayed) = found.delayed(0) else { continue };
            delays += 1;
            for mut at in points() {
                let is_later = (0..=at[0]).any(|earlier| holds(&terms, &[earlier, at[1]]));
                assert_eq!(holds(&delayed.terms, &at), is_later, "{terms:?}");
                found.undo_delay(0, &mut at);
                assert!(!is_later || holds(&terms, &at));
            }
        }
        assert!((100..300).contains(&solved) && delays > 30, "{solved} {delays}");
        assert!(undecided < 20, "{undecided}");
    }
}
