//! Integer solutions of inequalities, by Fourier–Motzkin elimination with rounding (Pugh 1991). Eliminating
//! an unknown is exact if its factors on one side are all one, as they nearly always are for times.
//! Backtracking covers the other cases.

use super::term::{Atom, Term, gcd};

const ROWS_MAX: usize = 4096;
/// The most values that backtracking tries.
const TRIES_MAX: u32 = 20_000;

/// The solver has reached a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TooHard;

/// `factors · unknowns + constant >= 0`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Row {
    factors: Vec<i128>,
    constant: i128,
}

/// Finds small values for `variables` variables such that no term is negative; `None` if there are none.
pub(super) fn solve(terms: &[Term], variables: usize) -> Result<Option<Vec<i128>>, TooHard> {
    let (mut rows, unknowns) = linear_rows(terms, variables);
    // Variables for earlier clock readings are eliminated later, so they get their values first.
    let mut remaining: Vec<usize> = (0..variables).rev().chain(variables..unknowns).collect();
    let mut eliminated = Vec::new();
    while simplify(&mut rows) {
        if remaining.is_empty() {
            let mut values = vec![0; unknowns];
            let is_solved = assign(&eliminated, &mut values, &mut 0)?;
            values.truncate(variables);
            return Ok(is_solved.then_some(values));
        }
        let is_exact = |unknown: &usize| {
            [1, -1].iter().any(|side| rows.iter().all(|row| row.factors[*unknown] * side <= 1))
        };
        let unknown = remaining.remove(remaining.iter().position(is_exact).unwrap_or(0));
        let bounds: Vec<Row> = rows.extract_if(.., |row| row.factors[unknown] != 0).collect();
        for lower in bounds.iter().filter(|row| row.factors[unknown] > 0) {
            for upper in bounds.iter().filter(|row| row.factors[unknown] < 0) {
                let row = combined(lower, upper, unknown).filter(|_| rows.len() < ROWS_MAX);
                rows.push(row.ok_or(TooHard)?);
            }
        }
        eliminated.push((unknown, bounds));
    }
    Ok(None)
}

/// The rows and the number of unknowns. A quotient `q = t // d` is an unknown with `0 <= t - d * q < d`.
fn linear_rows(terms: &[Term], variables: usize) -> (Vec<Row>, usize) {
    let mut atoms: Vec<Atom> = (0..variables).map(Atom::Variable).collect();
    let (mut waiting, mut rows) = (terms.to_vec(), Vec::new());
    while let Some(Term { multiples, constant }) = waiting.pop() {
        let mut factors = vec![0; atoms.len()];
        for (atom, factor) in multiples {
            if let Some(index) = atoms.iter().position(|known| *known == atom) {
                factors[index] = factor;
                continue;
            }
            if let Atom::Quotient(term, divisor) = &atom {
                let remainder = term.minus(&Term::of(atom.clone()).times(*divisor));
                waiting.extend([remainder.offset(-divisor).complement(), remainder]);
            }
            atoms.push(atom);
            factors.push(factor);
        }
        rows.push(Row { factors, constant });
    }
    rows.iter_mut().for_each(|row| row.factors.resize(atoms.len(), 0));
    (rows, atoms.len())
}

/// Rounds each row, and keeps the tightest of parallel rows. Returns false on a contradiction.
fn simplify(rows: &mut Vec<Row>) -> bool {
    for row in rows.iter_mut() {
        match row.factors.iter().fold(0, |common, factor| gcd(common, *factor)) {
            0 if row.constant < 0 => return false,
            0 | 1 => {}
            common => {
                row.factors.iter_mut().for_each(|factor| *factor /= common);
                row.constant = row.constant.div_euclid(common);
            }
        }
    }
    stdx::compact_sort::by(rows, Row::cmp);
    rows.dedup_by(|later, earlier| later.factors == earlier.factors);
    true
}

/// The row which says that a lower bound on an unknown is at most an upper bound.
fn combined(lower: &Row, upper: &Row, unknown: usize) -> Option<Row> {
    let sum = |(low, high): (&i128, &i128)| {
        high.checked_mul(lower.factors[unknown])?
            .checked_sub(low.checked_mul(upper.factors[unknown])?)
    };
    Some(Row {
        factors: lower.factors.iter().zip(&upper.factors).map(sum).collect::<Option<_>>()?,
        constant: sum((&lower.constant, &upper.constant))?,
    })
}

/// Gives each unknown a value within its bounds, the last eliminated one first. Returns false if none fits.
fn assign(
    eliminated: &[(usize, Vec<Row>)],
    values: &mut [i128],
    tries: &mut u32,
) -> Result<bool, TooHard> {
    let Some(((unknown, bounds), others)) = eliminated.split_last() else { return Ok(true) };
    let (mut least, mut most) = (i128::MIN, i128::MAX);
    values[*unknown] = 0;
    for row in bounds {
        let mut products =
            row.factors.iter().zip(&*values).map(|(factor, it)| factor.checked_mul(*it));
        let rest =
            products.try_fold(row.constant, |sum, it| sum.checked_add(it?)).ok_or(TooHard)?;
        match row.factors[*unknown] {
            factor @ 1.. => least = least.max(-rest.div_euclid(factor)),
            factor => most = most.min(rest.div_euclid(-factor)),
        }
    }
    for value in (least.max(0)..=most).chain((least..=most.min(-1)).rev()) {
        *tries += 1;
        if *tries > TRIES_MAX {
            return Err(TooHard);
        }
        values[*unknown] = value;
        if assign(others, values, tries)? {
            return Ok(true);
        }
    }
    Ok(false)
}
