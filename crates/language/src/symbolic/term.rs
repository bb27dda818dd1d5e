//! Integer terms over variables: sums of multiples, and divisions by constants that round down.

/// A constant plus multiples of atoms. Arithmetic saturates far beyond the 64 bits of a value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term {
    /// Sorted by atom; no factor is zero.
    pub(super) multiples: Vec<(Atom, i128)>,
    pub(super) constant: i128,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Atom {
    Variable(usize),
    /// `term // divisor`, with a divisor above one.
    Quotient(Term, i128),
}

impl Atom {
    fn mentions(&self, variable: usize) -> bool {
        match self {
            Atom::Variable(own) => *own == variable,
            Atom::Quotient(term, _) => term.mentions(variable),
        }
    }
}

impl Term {
    /// A number.
    pub fn constant(number: impl Into<i128>) -> Self {
        Term { multiples: Vec::new(), constant: number.into() }
    }

    pub(super) fn of(atom: Atom) -> Self {
        Term { multiples: vec![(atom, 1)], constant: 0 }
    }

    /// The variable of this number.
    pub fn variable(number: usize) -> Self {
        Term::of(Atom::Variable(number))
    }

    pub(super) fn last_variable(&self) -> Option<usize> {
        let last = |(atom, _): &(Atom, i128)| match atom {
            Atom::Variable(variable) => Some(*variable),
            Atom::Quotient(term, _) => term.last_variable(),
        };
        self.multiples.iter().filter_map(last).max()
    }

    /// The term with another in place of each variable.
    #[must_use]
    pub fn substituted(&self, other: &dyn Fn(usize) -> Term) -> Self {
        self.multiples.iter().fold(Term::constant(self.constant), |sum, (atom, factor)| {
            let value = match atom {
                Atom::Variable(variable) => other(*variable),
                Atom::Quotient(term, divisor) => term.substituted(other).divided(*divisor),
            };
            sum.plus(&value.times(*factor))
        })
    }

    /// The term with each variable numbered by its index in an ascending list, which has them all.
    #[must_use]
    pub fn restricted_to(&self, variables: &[usize]) -> Self {
        self.substituted(&|own| Term::variable(variables.partition_point(|it| *it < own)))
    }

    /// The number, if the term has no variable.
    pub fn as_constant(&self) -> Option<i128> {
        self.multiples.is_empty().then_some(self.constant)
    }

    /// The variable, if the term is nothing else.
    pub fn as_variable(&self) -> Option<usize> {
        match (&self.multiples[..], self.constant) {
            ([(Atom::Variable(variable), 1)], 0) => Some(*variable),
            _ => None,
        }
    }

    /// True if a variable occurs in the term.
    pub fn mentions(&self, variable: usize) -> bool {
        self.multiples.iter().any(|(atom, _)| atom.mentions(variable))
    }

    /// The term's value with these values of the variables.
    pub fn value(&self, values: &[i128]) -> i128 {
        self.multiples.iter().fold(self.constant, |sum, (atom, factor)| {
            sum.saturating_add(factor.saturating_mul(match atom {
                Atom::Variable(variable) => values.get(*variable).copied().unwrap_or(0),
                Atom::Quotient(term, divisor) => term.value(values).div_euclid(*divisor),
            }))
        })
    }

    /// `self + other`.
    #[must_use]
    pub fn plus(&self, other: &Term) -> Self {
        let mut sum = self.offset(other.constant);
        for (atom, factor) in &other.multiples {
            match sum.multiples.binary_search_by(|(known, _)| known.cmp(atom)) {
                Ok(index) => {
                    sum.multiples[index].1 = sum.multiples[index].1.saturating_add(*factor)
                }
                Err(index) => sum.multiples.insert(index, (atom.clone(), *factor)),
            }
        }
        sum.multiples.retain(|(_, factor)| *factor != 0);
        sum
    }

    /// `self - other`.
    #[must_use]
    pub fn minus(&self, other: &Term) -> Self {
        self.plus(&other.times(-1))
    }

    /// `self + number`.
    #[must_use]
    pub fn offset(&self, number: i128) -> Self {
        Term { multiples: self.multiples.clone(), constant: self.constant.saturating_add(number) }
    }

    /// `self * number`.
    #[must_use]
    pub fn times(&self, number: i128) -> Self {
        let multiples = self.multiples.iter().filter(|_| number != 0);
        Term {
            multiples: multiples
                .map(|(atom, it)| (atom.clone(), it.saturating_mul(number)))
                .collect(),
            constant: self.constant.saturating_mul(number),
        }
    }

    /// `self // divisor`, for a divisor other than zero.
    #[must_use]
    pub fn divided(&self, divisor: i128) -> Self {
        if divisor < 0 {
            return self.times(-1).divided(-divisor);
        }
        let common =
            self.multiples.iter().fold(divisor, |common, (_, factor)| gcd(common, *factor));
        let mut whole = Term::constant(self.constant.div_euclid(divisor));
        let mut rest = Term::constant(self.constant.rem_euclid(divisor) / common);
        for (atom, factor) in &self.multiples {
            match factor % divisor {
                0 => whole.multiples.push((atom.clone(), factor / divisor)),
                _ => rest.multiples.push((atom.clone(), factor / common)),
            }
        }
        match rest.multiples.is_empty() {
            true => whole,
            false => whole.plus(&Term::of(Atom::Quotient(rest, divisor / common))),
        }
    }

    /// The term that is at least zero exactly if this one is below zero.
    #[must_use]
    pub fn complement(&self) -> Self {
        self.times(-1).offset(-1)
    }

    /// Solves `self >= 0` for a variable; `None` unless the variable occurs exactly once.
    pub(super) fn bound_on(&self, variable: usize) -> Option<Bound> {
        let mut rest = self.clone();
        let index = rest.multiples.iter().position(|(atom, _)| atom.mentions(variable))?;
        let (atom, factor) = rest.multiples.remove(index);
        if rest.mentions(variable) {
            return None;
        }
        let limit = rest.divided(factor.abs()).times(-factor.signum());
        match (atom, factor > 0) {
            (Atom::Variable(_), true) => Some(Bound::Lower(limit)),
            (Atom::Variable(_), false) => Some(Bound::Upper(limit)),
            (Atom::Quotient(term, divisor), true) => {
                term.minus(&limit.times(divisor)).bound_on(variable)
            }
            (Atom::Quotient(term, divisor), false) => {
                term.minus(&limit.offset(1).times(divisor)).complement().bound_on(variable)
            }
        }
    }

    /// True if the term has few parts and its numbers fit 64 bits, so that arithmetic cannot overflow.
    pub(super) fn is_small(&self) -> bool {
        const PARTS_MAX: usize = 50;
        self.size().is_some_and(|parts| parts <= PARTS_MAX)
    }

    fn size(&self) -> Option<usize> {
        i64::try_from(self.constant).ok()?;
        self.multiples.iter().try_fold(1, |parts, (atom, factor)| {
            i64::try_from(*factor).ok()?;
            match atom {
                Atom::Variable(_) => Some(parts + 1),
                Atom::Quotient(term, divisor) => {
                    i64::try_from(*divisor).ok().and(Some(parts + 1 + term.size()?))
                }
            }
        })
    }
}

/// An inclusive bound on a variable.
pub(super) enum Bound {
    Lower(Term),
    Upper(Term),
}

pub(super) fn gcd(one: i128, other: i128) -> i128 {
    if other == 0 { one.saturating_abs() } else { gcd(other, one.wrapping_rem(other)) }
}
