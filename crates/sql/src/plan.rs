//! The choice of an index. Real planners compare costs. The model finds the usual plan by fixed rules, and
//! lists the others that a planner may prefer.

use std::cmp::Reverse;

use crate::expression::{Expression, Scope};
use crate::ranges::{Analysis, Range, Region, key_ranges};
use crate::reply::Stop;
use crate::schema::{Index, Table};
use crate::statement::{Output, Scan, SortKey, Verb};
use crate::value::{KeyPart, Row};

/// The smallest number of rows that an index must find before the search also tries a scan of the table.
/// They must also be a fifth of all rows. MySQL 9.6 preferred a scan for 7 of 30 rows, and never in a table
/// of four rows.
const SCAN_ROWS_MIN: usize = 5;

/// An access path that a planner may choose instead of the usual one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Route {
    Index(usize),
    /// MySQL reads all of an index that has every column of the query.
    WholeIndex(usize),
    /// PostgreSQL finds the rows in an index, and visits them in their order of storage.
    Bitmap(usize),
    Table,
}

/// The way in which a statement finds its rows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Plan {
    /// The index that is scanned; `None` for a scan of the table.
    pub index: Option<usize>,
    /// The alternative sets of column ranges that the condition allows. Empty if the condition cannot be
    /// true.
    pub regions: Vec<Region>,
    /// The parts of the index, in the order of the scan.
    pub ranges: Vec<Range>,
    pub is_backward: bool,
    /// True if `ORDER BY` names a column that InnoDB has appended to the index.
    pub sorts_by_appended_key: bool,
    /// True if the rows come in the order of `ORDER BY`.
    pub is_sorted: bool,
    /// True if the index has all columns that the statement uses.
    pub is_covering: bool,
    pub is_bitmap: bool,
}

/// How well an index suits a condition. In the derived order, the better index is greater.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Merit {
    is_unique_lookup: bool,
    /// True for a unique lookup in the clustered index or the primary key.
    is_primary_lookup: bool,
    equal_columns: usize,
    bounded_columns: usize,
    is_sorted: bool,
}

impl Plan {
    pub fn new(
        table: &Table,
        scan: &Scan,
        output: Option<&Output>,
        scope: Scope<'_>,
        route: Option<Route>,
    ) -> Result<Plan, Stop> {
        let planner = Planner::new(table, scan, output, scope)?;
        let index = match route {
            None => planner.index(),
            Some(Route::Index(it) | Route::WholeIndex(it) | Route::Bitmap(it)) => Some(it),
            Some(Route::Table) => None,
        };
        let is_bitmap = matches!(route, Some(Route::Bitmap(_)));
        // InnoDB's table is its clustered index.
        let walked = index.or(planner.is_mysql.then_some(0)).map(|index| &table.indexes[index]);
        let direction = walked.filter(|_| !is_bitmap).and_then(|index| {
            planner
                .direction(index)
                .filter(|_| planner.may_walk_in_order() || planner.merit(index).is_some())
        });
        let searched = index.filter(|_| !matches!(route, Some(Route::WholeIndex(_))));
        let columns =
            searched.map_or(&[][..], |index| planner.searched_columns(&table.indexes[index]));
        let mut ranges = key_ranges(&planner.regions, columns);
        if direction == Some(true) {
            ranges.reverse();
        }
        Ok(Plan {
            index,
            ranges,
            is_backward: direction == Some(true),
            sorts_by_appended_key: walked.is_some_and(|index| {
                let declared = &index.columns[..index.declared];
                scan.order.iter().any(|key| !key.value.uses_only(declared))
            }),
            is_sorted: direction.is_some() || planner.unsettled_order().is_empty(),
            is_covering: walked.is_some_and(|index| planner.is_covering(index)),
            is_bitmap,
            regions: planner.regions,
        })
    }

    /// The access paths that a planner may prefer to the usual one. `rows` gives the table's current rows.
    pub fn other_routes(
        table: &Table,
        scan: &Scan,
        output: Option<&Output>,
        scope: Scope<'_>,
        rows: &dyn Fn() -> Vec<Row>,
    ) -> Vec<Route> {
        let planner = Planner::new(table, scan, output, scope).ok();
        planner.filter(|it| !it.regions.is_empty()).map_or(Vec::new(), |it| it.other_routes(rows))
    }
}

struct Planner<'a> {
    table: &'a Table,
    scan: &'a Scan,
    output: Option<&'a Output>,
    regions: Vec<Region>,
    is_mysql: bool,
}

impl<'a> Planner<'a> {
    fn new(
        table: &'a Table,
        scan: &'a Scan,
        output: Option<&'a Output>,
        scope: Scope<'_>,
    ) -> Result<Planner<'a>, Stop> {
        let regions = match scan.limit {
            Some(0) => Vec::new(),
            _ => Analysis::of_indexes(table, scope).regions(scan.filter.as_ref())?,
        };
        Ok(Planner { table, scan, output, regions, is_mysql: scope.database.is_mysql() })
    }

    fn allowed(&self) -> impl Iterator<Item = usize> {
        (0..self.table.indexes.len())
            .filter(|it| self.scan.hinted.as_ref().is_none_or(|only| only.contains(it)))
    }

    fn ranges(&self, index: usize) -> Vec<Range> {
        key_ranges(&self.regions, self.searched_columns(&self.table.indexes[index]))
    }

    fn other_routes(&self, rows: &dyn Fn() -> Vec<Row>) -> Vec<Route> {
        let (all, Some(usual)) = (&self.table.indexes, self.index()) else { return Vec::new() };
        let bounded = Vec::from_iter(self.allowed().filter(|&it| self.merit(&all[it]).is_some()));
        let is_single =
            |index| matches!(&self.ranges(index)[..], [only] if only.equal_prefix().is_some());
        let finds_one = |&it: &usize| {
            self.merit(&all[it]).is_some_and(|merit| merit.is_unique_lookup) && is_single(it)
        };
        // No plan costs less than the lookup of one row by its primary key.
        if finds_one(&usual) && all[usual].is_primary && self.regions.len() == 1 {
            return Vec::new();
        }
        let rows = rows();
        let count = |&index: &usize| {
            let ranges = self.ranges(index);
            let keys = rows.iter().map(|row| self.table.key(index, row));
            keys.filter(|key| ranges.iter().any(|it| it.contains(key))).count()
        };
        if finds_one(&usual) {
            let others = bounded.into_iter().filter(|&it| it != usual && count(&it) <= 1);
            return others.map(Route::Index).collect();
        }
        let is_ordered = !self.unsettled_order().is_empty();
        let saves_sort = |it: usize| {
            is_ordered && self.scan.limit.is_some() && self.direction(&all[it]).is_some()
        };
        let others =
            self.allowed().filter(|&it| it != usual && (bounded.contains(&it) || saves_sort(it)));
        let mut routes = Vec::from_iter(others.map(Route::Index));
        let found = bounded.iter().map(count).min().unwrap_or(rows.len());
        let is_forced = self.scan.hinted.is_some();
        if self.is_mysql && !is_forced && !bounded.is_empty() && !is_single(usual) {
            let is_cheap = |&it: &usize| {
                let gives_order = !is_ordered || self.direction(&all[it]).is_some();
                it > 0 && self.is_covering(&all[it]) && gives_order
            };
            let is_large_part = rows.len() <= 2 || 4 * found >= rows.len();
            routes.extend(
                self.allowed().filter(|it| is_large_part && is_cheap(it)).map(Route::WholeIndex),
            );
        } else if !self.is_mysql {
            // All bitmap scans of a condition visit the same rows in the same order.
            routes.push(bounded.first().map_or(Route::Table, |_| Route::Bitmap(usual)));
        }
        // A range of InnoDB's clustered index is a part of the table.
        let is_clustered = self.is_mysql && (usual == 0 || bounded.contains(&0));
        let is_unselective = found >= SCAN_ROWS_MIN && 5 * found >= rows.len();
        if is_unselective && !is_forced && !is_clustered && !routes.contains(&Route::Table) {
            routes.push(Route::Table);
        }
        routes
    }

    fn index(&self) -> Option<usize> {
        let (all, allowed) = (&self.table.indexes, || self.allowed());
        let merits = allowed().filter_map(|index| Some((self.merit(&all[index])?, Reverse(index))));
        if let Some((_, Reverse(index))) = merits.max() {
            return Some(index);
        }
        // MySQL walks a secondary index for its order only if that saves reading the table.
        let gives_order = |&index: &usize| {
            let is_worthwhile = !self.is_mysql
                || index == 0
                || self.scan.limit.is_some()
                || self.scan.hinted.is_some()
                || self.is_covering(&all[index]);
            !self.unsettled_order().is_empty()
                && self.direction(&all[index]).is_some()
                && is_worthwhile
        };
        let covering =
            allowed().filter(|&it| self.is_mysql && it > 0 && self.is_covering(&all[it]));
        allowed()
            .find(gives_order)
            .filter(|_| self.may_walk_in_order())
            .or(covering.min_by_key(|&index| all[index].columns.len()))
    }

    /// Without a range or a limit, MySQL sorts the rows of a write.
    fn may_walk_in_order(&self) -> bool {
        !self.is_mysql || self.scan.limit.is_some() || matches!(self.scan.verb, Verb::Select(_))
    }

    /// InnoDB also searches by the appended primary key, except in a unique index.
    fn searched_columns<'i>(&self, index: &'i Index) -> &'i [usize] {
        if index.is_unique { &index.columns[..index.declared] } else { &index.columns }
    }

    /// Rates an index for the condition; `None` if the condition does not narrow a scan of the index.
    fn merit(&self, index: &Index) -> Option<Merit> {
        let columns = &index.columns[..index.declared];
        let leading = |test: &dyn Fn(&Range) -> bool| {
            let passes = |column: &&usize| {
                self.regions.iter().all(|region| region.get(column).is_some_and(test))
            };
            columns.iter().take_while(passes).count()
        };
        let equal_columns = leading(&|range| range.equal_prefix().is_some());
        let bounded_columns = leading(&|_| true).min(equal_columns + 1);
        let known_columns =
            leading(&|range| range.equal_prefix().is_some_and(|it| it != [KeyPart::Null]));
        let is_unique_lookup = index.is_unique && known_columns == columns.len();
        (bounded_columns > 0).then(|| Merit {
            is_unique_lookup,
            is_primary_lookup: is_unique_lookup && index.is_primary,
            equal_columns,
            bounded_columns,
            is_sorted: self.direction(index).is_some(),
        })
    }

    /// True if the condition allows the column only one value.
    fn is_fixed(&self, column: usize) -> bool {
        let mut ranges = self.regions.iter().map(|region| region.get(&column));
        let first = ranges.next().flatten().filter(|range| range.equal_prefix().is_some());
        first.is_some() && ranges.all(|range| range == first)
    }

    /// The keys of `ORDER BY` in which the matching rows can differ.
    fn unsettled_order(&self) -> Vec<&SortKey> {
        let is_fixed =
            |key: &SortKey| matches!(key.value, Expression::Column(it) if self.is_fixed(it));
        self.scan.order.iter().filter(|key| !is_fixed(key)).collect()
    }

    /// Whether the index gives the statement's order backwards; `None` if it does not give that order.
    fn direction(&self, index: &Index) -> Option<bool> {
        let order = self.unsettled_order();
        let is_backward = order.first().is_some_and(|key| key.is_descending);
        let mut columns = index.columns.iter().filter(|&&column| !self.is_fixed(column));
        let follows = |key: &&SortKey| {
            columns.next().is_some_and(|&column| key.value == Expression::Column(column))
                && key.is_descending == is_backward
                && key.is_null_greatest != self.is_mysql
        };
        order.iter().all(follows).then_some(is_backward)
    }

    fn is_covering(&self, index: &Index) -> bool {
        self.output.is_some_and(|output| {
            let order = self.scan.order.iter().map(|key| &key.value);
            let mut used = output.inputs().into_iter().chain(&self.scan.filter).chain(order);
            used.all(|expression| expression.uses_only(&index.columns))
        })
    }
}
