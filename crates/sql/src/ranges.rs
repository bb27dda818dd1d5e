//! The ranges of values that a condition allows, and the parts of an index that hold them.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use stdx::phrase;

use crate::expression::{Comparison, Expression, Operator, Scope};
use crate::limits::RANGES_MAX;
use crate::reply::Stop;
use crate::schema::Table;
use crate::types::Type;
use crate::value::{KeyPart, Value};

/// A boundary between keys: just before or just after all keys that begin with `prefix`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Edge {
    pub prefix: Vec<KeyPart>,
    pub is_after: bool,
}

impl Edge {
    fn before(part: KeyPart) -> Edge {
        Edge { prefix: vec![part], is_after: false }
    }

    fn after(part: KeyPart) -> Edge {
        Edge { prefix: vec![part], is_after: true }
    }

    pub fn precedes(&self, key: &[KeyPart]) -> bool {
        let order = self.prefix[..].cmp(&key[..self.prefix.len()]);
        order.is_lt() || order.is_eq() && !self.is_after
    }
}

impl Ord for Edge {
    fn cmp(&self, other: &Edge) -> Ordering {
        let shared = self.prefix.len().min(other.prefix.len());
        let side = |edge: &Edge| match (edge.prefix.len() > shared, edge.is_after) {
            (true, _) => 0,
            (false, true) => 1,
            (false, false) => -1,
        };
        self.prefix[..shared].cmp(&other.prefix[..shared]).then(side(self).cmp(&side(other)))
    }
}

impl PartialOrd for Edge {
    fn partial_cmp(&self, other: &Edge) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The keys between two edges.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Range {
    pub low: Edge,
    pub high: Edge,
}

impl Range {
    pub fn all() -> Range {
        let end = |is_after| Edge { prefix: Vec::new(), is_after };
        Range { low: end(false), high: end(true) }
    }

    fn point(part: KeyPart) -> Range {
        Range { low: Edge::before(part.clone()), high: Edge::after(part) }
    }

    /// The prefix that all keys of the range share, if the range is an equality.
    pub(crate) fn equal_prefix(&self) -> Option<&[KeyPart]> {
        let Range { low, high } = self;
        let is_point = low.prefix == high.prefix && !low.is_after && high.is_after;
        (is_point && !low.prefix.is_empty()).then_some(&low.prefix)
    }

    pub fn contains(&self, key: &[KeyPart]) -> bool {
        self.low.precedes(key) && !self.high.precedes(key)
    }

    pub fn is_empty(&self) -> bool {
        self.low >= self.high
    }

    fn intersect(&mut self, other: &Range) {
        self.low = (&self.low).max(&other.low).clone();
        self.high = (&self.high).min(&other.high).clone();
    }
}

/// One alternative of a condition: a range for some columns.
pub(crate) type Region = BTreeMap<usize, Range>;

/// Finds regions that together hold all rows for which a condition is true.
pub(crate) struct Analysis<'a> {
    pub table: &'a Table,
    pub scope: Scope<'a>,
    /// The columns for which ranges are computed. Including others would only multiply the number of regions.
    pub columns: Vec<usize>,
}

fn anywhere() -> Vec<Region> {
    vec![Region::new()]
}

fn limited(count: usize) -> Result<(), Stop> {
    if count > RANGES_MAX {
        let message = phrase!("the condition has more than {0} ranges of keys", RANGES_MAX);
        return Err(Stop::Unmodelled(message));
    }
    Ok(())
}

impl<'a> Analysis<'a> {
    pub fn of_indexes(table: &'a Table, scope: Scope<'a>) -> Analysis<'a> {
        let columns = table.indexes.iter().flat_map(|index| &index.columns).copied().collect();
        Analysis { table, scope, columns }
    }

    pub fn regions(&self, condition: Option<&Expression>) -> Result<Vec<Region>, Stop> {
        condition.map_or(Ok(anywhere()), |condition| self.regions_where(condition, true))
    }

    fn regions_where(&self, condition: &Expression, wanted: bool) -> Result<Vec<Region>, Stop> {
        if condition.is_constant() {
            let is_met = condition.evaluate(self.scope)?.truth() == Some(wanted);
            return Ok(if is_met { anywhere() } else { Vec::new() });
        }
        let Expression::Apply(operator, operands) = condition else { return Ok(anywhere()) };
        let of_operands = || operands.iter().map(|operand| self.regions_where(operand, wanted));
        match (*operator, &operands[..]) {
            (Operator::Not, [inner]) => self.regions_where(inner, !wanted),
            (Operator::And, _) if wanted => intersection(of_operands()),
            (Operator::Or, _) if !wanted => intersection(of_operands()),
            (Operator::And | Operator::Or, _) => union(of_operands()),
            (Operator::Compare(comparison, _), [left, right]) => {
                let comparison = if wanted { comparison } else { comparison.negated() };
                match left.is_constant() {
                    true => self.compared(right, comparison.mirrored(), left),
                    false => self.compared(left, comparison, right),
                }
            }
            (Operator::In(_), [value, list @ ..]) if wanted => {
                union(list.iter().map(|member| self.compared(value, Comparison::Equal, member)))
            }
            (Operator::In(_), [value, list @ ..]) => {
                intersection(list.iter().map(|it| self.compared(value, Comparison::Unequal, it)))
            }
            (Operator::IsNull, [Expression::Column(column)]) => Ok(self.null_test(*column, wanted)),
            (Operator::Like(_), [Expression::Column(column), pattern])
                if wanted && pattern.is_constant() =>
            {
                Ok(self.like(*column, &pattern.evaluate(self.scope)?.to_string()))
            }
            _ => Ok(anywhere()),
        }
    }

    fn compared(
        &self,
        left: &Expression,
        comparison: Comparison,
        right: &Expression,
    ) -> Result<Vec<Region>, Stop> {
        let (&Expression::Column(column), true) = (left, right.is_constant()) else {
            return Ok(anywhere());
        };
        let (value, kind) = (right.evaluate(self.scope)?, self.table.columns[column].kind);
        let (part, database) = (value.key_part(kind.collation()), self.scope.database);
        // MySQL does not search for a number that the column cannot hold.
        let is_storable = || {
            kind.convert(value.clone(), database)
                .is_ok_and(|it| it.key_part(kind.collation()) == part)
        };
        let is_futile = database.is_mysql()
            && kind.is_number()
            && comparison == Comparison::Equal
            && !is_storable();
        if part == KeyPart::Null || is_futile {
            return Ok(Vec::new());
        }
        let below = |high| Range { low: Edge::after(KeyPart::Null), high };
        let above = |low| Range { low, ..Range::all() };
        let ranges = match comparison {
            Comparison::Equal => vec![Range::point(part)],
            Comparison::Less => vec![below(Edge::before(part))],
            Comparison::AtMost => vec![below(Edge::after(part))],
            Comparison::AtLeast => vec![above(Edge::before(part))],
            Comparison::Greater => vec![above(Edge::after(part))],
            Comparison::Unequal if self.scope.database.is_mysql() => {
                vec![below(Edge::before(part.clone())), above(Edge::after(part))]
            }
            Comparison::Unequal if kind == Type::Boolean => {
                let opposite = Value::Boolean(value.truth() == Some(false));
                vec![Range::point(opposite.key_part(kind.collation()))]
            }
            Comparison::Unequal => return Ok(anywhere()),
        };
        Ok(self.on_column(column, ranges))
    }

    fn null_test(&self, column: usize, wanted: bool) -> Vec<Region> {
        if self.scope.database.is_mysql() && !self.table.columns[column].is_nullable {
            return if wanted { Vec::new() } else { anywhere() };
        }
        let others = Range { low: Edge::after(KeyPart::Null), ..Range::all() };
        self.on_column(column, vec![if wanted { Range::point(KeyPart::Null) } else { others }])
    }

    fn like(&self, column: usize, pattern: &str) -> Vec<Region> {
        let prefix = pattern.split(['%', '_', '\\']).next().unwrap_or_default();
        let kind = self.table.columns[column].kind;
        if prefix.is_empty() || !kind.is_text() {
            return anywhere();
        }
        let part = |text: &str| Value::text(text).key_part(kind.collation());
        let last =
            if prefix == pattern { part(prefix) } else { part(&format!("{prefix}\u{10FFFF}")) };
        self.on_column(
            column,
            vec![Range { low: Edge::before(part(prefix)), high: Edge::after(last) }],
        )
    }

    fn on_column(&self, column: usize, ranges: Vec<Range>) -> Vec<Region> {
        if !self.columns.contains(&column) {
            return anywhere();
        }
        ranges.into_iter().map(|range| Region::from([(column, range)])).collect()
    }
}

fn union(parts: impl Iterator<Item = Result<Vec<Region>, Stop>>) -> Result<Vec<Region>, Stop> {
    let mut all = Vec::new();
    for regions in parts {
        all.extend(regions?);
        if all.iter().any(Region::is_empty) {
            return Ok(anywhere());
        }
        limited(all.len())?;
    }
    Ok(all)
}

fn intersection(
    parts: impl Iterator<Item = Result<Vec<Region>, Stop>>,
) -> Result<Vec<Region>, Stop> {
    let mut all = anywhere();
    for regions in parts {
        let (regions, mut narrowed) = (regions?, Vec::new());
        for region in &all {
            narrowed.extend(regions.iter().filter_map(|other| overlap(region, other)));
            limited(narrowed.len())?;
        }
        all = narrowed;
    }
    Ok(all)
}

fn overlap(region: &Region, other: &Region) -> Option<Region> {
    let mut both = region.clone();
    for (column, range) in other {
        both.entry(*column).or_insert_with(Range::all).intersect(range);
    }
    (!both.values().any(Range::is_empty)).then_some(both)
}

/// The disjoint parts of an index on `columns` that hold the regions, in ascending order.
pub(crate) fn key_ranges(regions: &[Region], columns: &[usize]) -> Vec<Range> {
    // As in MySQL, a bound extends to the next index column only while it is inclusive.
    let edge = |region: &Region, is_high: bool| {
        let mut edge = Edge { prefix: Vec::new(), is_after: is_high };
        for range in columns.iter().map_while(|column| region.get(column)) {
            let next = if is_high { &range.high } else { &range.low };
            if edge.is_after != is_high || next.prefix.is_empty() {
                break;
            }
            edge.prefix.extend_from_slice(&next.prefix);
            edge.is_after = next.is_after;
        }
        edge
    };
    let range = |region| Range { low: edge(region, false), high: edge(region, true) };
    let mut ranges: Vec<Range> = regions.iter().map(range).collect();
    ranges.sort();
    ranges.dedup_by(|next, kept| {
        let overlaps = next.low <= kept.high;
        if overlaps && next.high > kept.high {
            kept.high = next.high.clone();
        }
        overlaps
    });
    ranges
}
