//! The analyses and checks of a script that need all of its statements.

use stdx::phrase;

use crate::clock::Timing;
use crate::expression::{Comparison, Expression, Operator, Scope};
use crate::level::Database;
use crate::ranges::Analysis;
use crate::refusal::Refusal;
use crate::schema::Table;
use crate::script::{Edition, Script, Statement};
use crate::server::overwrites::blind_columns;
use crate::statement::{Action, Command, Control, Scan, SortKey};
use crate::value::Value;

pub(super) fn complete(script: &mut Script, edition: Edition) -> Result<(), Refusal> {
    check_texts(script)?;
    if edition == Edition::Second {
        let (implies, simplifies) = (imply_transactions(script), simplify_scans(script));
        script.timing = Timing::of(script);
        if implies || simplifies || script.timing.is_some() {
            script.edition = edition;
        }
    }
    for number in 0..script.statements.len() {
        let statement = &script.statements[number];
        let search =
            (0..number).find(|&it| searches_alike(script, &script.statements[it], statement));
        let (search, blind) = (search.unwrap_or(number), blind_columns(script, number));
        (script.statements[number].search, script.statements[number].blind) = (search, blind);
    }
    Ok(())
}

/// Marks the statements before a `COMMIT` or `ROLLBACK` that has no `BEGIN`. True if there are any.
fn imply_transactions(script: &mut Script) -> bool {
    let is_mysql = script.database.is_mysql();
    for connection in 0..script.connections.len() {
        let (mut loose, mut may_be_open, mut is_autocommit) =
            (Vec::<&mut bool>::new(), false, true);
        for statement in script.statements.iter_mut().filter(|it| it.connection == connection) {
            let is_loose = !may_be_open && is_autocommit;
            match statement.command {
                Command::Data(_) if is_loose => loose.push(&mut statement.implies_begin),
                // PostgreSQL ignores this statement outside a transaction.
                Command::Control(Control::SetTransaction(_)) if is_loose && !is_mysql => {
                    loose.push(&mut statement.implies_begin);
                }
                Command::Control(Control::Commit | Control::Rollback) => {
                    loose.drain(..).for_each(|implies_begin| *implies_begin = true);
                    may_be_open &= statement.guard.is_some();
                }
                Command::Control(Control::Begin { .. }) => {
                    (loose, may_be_open) = (Vec::new(), true)
                }
                Command::Control(Control::SetAutocommit(is_on)) => {
                    (loose, is_autocommit) = (Vec::new(), is_on)
                }
                _ => {}
            }
        }
    }
    script.statements.iter().any(|it| it.implies_begin)
}

/// Rewrites statements as both planners do, where that lets an index be used. True if any has changed.
fn simplify_scans(script: &mut Script) -> bool {
    let mut has_changed = false;
    for statement in &mut script.statements {
        if let Command::Data(data) = &mut statement.command
            && let Action::Scan(scan) = &mut data.action
        {
            let table = &script.tables[scan.table];
            has_changed |=
                scan.filter.as_mut().is_some_and(|it| spell_out(it, table, script.database));
            has_changed |= shorten_order(scan, table);
        }
    }
    has_changed
}

/// Drops the `ORDER BY` keys that the condition fixes to one value. Indexed columns are kept, because the
/// planner handles those.
fn shorten_order(scan: &mut Scan, table: &Table) -> bool {
    let is_indexed = |key: &SortKey| {
        table.indexes.iter().flat_map(|it| &it.columns).any(|&it| key.value.uses(it))
    };
    let needed = Vec::from_iter(
        scan.order.iter().filter(|it| is_indexed(it) || !scan.fixes(&it.value)).cloned(),
    );
    let is_shorter = !needed.is_empty() && needed.len() < scan.order.len();
    if is_shorter {
        scan.order = needed;
    }
    is_shorter
}

/// Turns a bare indexed column in a condition, as in `WHERE done`, into a comparison.
fn spell_out(condition: &mut Expression, table: &Table, database: Database) -> bool {
    match condition {
        Expression::Column(column)
            if table.indexes.iter().any(|it| it.columns.contains(column)) =>
        {
            let compare =
                Operator::Compare(Comparison::Unequal, table.columns[*column].kind.collation());
            let operands =
                vec![condition.clone(), Expression::Constant(Value::of_truth(false, database))];
            *condition = Expression::Apply(compare, operands);
            true
        }
        Expression::Apply(Operator::And | Operator::Or | Operator::Not, operands) => {
            operands
                .iter_mut()
                .filter_map(|it| spell_out(it, table, database).then_some(()))
                .count()
                > 0
        }
        _ => false,
    }
}

/// True if a planner has no reason to treat two statements differently.
fn searches_alike(script: &Script, one: &Statement, other: &Statement) -> bool {
    let (Some(left), Some(right)) = (one.scan(), other.scan()) else { return false };
    let table = &script.tables[left.table];
    let regions = |filter: Option<&Expression>| {
        let has_variable =
            filter.is_some_and(|it| it.any(&|part| matches!(part, Expression::Variable(_))));
        let analysis =
            (!has_variable).then(|| Analysis::of_indexes(table, Scope::new(script.database)))?;
        let mut regions = analysis.regions(filter).ok()?;
        regions.sort();
        Some(regions)
    };
    // In MySQL, the columns that a query uses decide whether an index covers it.
    let columns = |it: &Statement| {
        let is_read = |&column: &usize| it.reads(column);
        script.database.is_mysql().then(|| Vec::from_iter((0..table.columns.len()).filter(is_read)))
    };
    (left.table, &left.order, left.limit, &left.hinted)
        == (right.table, &right.order, right.limit, &right.hinted)
        && columns(one) == columns(other)
        && (left.filter == right.filter
            || regions(left.filter.as_ref())
                .is_some_and(|it| Some(it) == regions(right.filter.as_ref())))
}

/// Refuses a text that is compared under a collation for which the model does not know how its characters
/// sort.
fn check_texts(script: &Script) -> Result<(), Refusal> {
    let all = || script.setup.iter().chain(&script.statements);
    let is_compared = |table: usize, column: usize| {
        let tests = |it: &Statement| {
            let keys = it.scan().into_iter().flat_map(|it| &it.order).map(|it| &it.value);
            it.table() == Some(table)
                && it.filter().into_iter().chain(keys).any(|it| it.uses(column))
        };
        script.tables[table].indexes.iter().any(|it| it.columns.contains(&column))
            || all().any(tests)
    };
    for statement in all() {
        let stored = statement.table().into_iter().flat_map(|table| {
            let assignments = statement.assignments().iter().chain(statement.insertions());
            assignments.map(move |it| {
                (
                    script.tables[table].columns[it.column].kind.collation(),
                    &it.value,
                    Some((table, it.column)),
                )
            })
        });
        let compared = statement.parts().into_iter().filter_map(|part| match part {
            Expression::Apply(
                Operator::Compare(_, it) | Operator::In(it) | Operator::Like(it),
                _,
            ) => Some((*it, part, None)),
            _ => None,
        });
        for (collation, expression, column) in stored.chain(compared) {
            let unknown = expression.parts().into_iter().find_map(|part| match part {
                Expression::Constant(Value::Text(text)) => {
                    text.chars().find(|&it| !collation.knows(it))
                }
                _ => None,
            });
            if let Some(character) =
                unknown.filter(|_| column.is_none_or(|it| is_compared(it.0, it.1)))
            {
                return Err(statement.position.refuse(phrase!(
                    "the model does not know which texts MySQL takes as equal to “{0}”; replace that \
                     character in all texts",
                    character.to_string()
                )));
            }
        }
    }
    Ok(())
}
