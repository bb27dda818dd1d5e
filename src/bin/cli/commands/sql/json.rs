//! The object that `sql --json` prints.

use serde_json::{Map, Value as Json, json};
use sql::{
    Access, Class, Lock, Outcomes, Reply, Row, Run, Script, Serial, Server, Step, Tally, Value,
};

use super::Linker;

/// The likeliest outcome is at the top level, and the others are in `otherOutcomes`.
pub fn of(outcomes: &Outcomes, has_locks: bool, linker: &Linker) -> Json {
    let mut all = Vec::new();
    for run in outcomes.distinct() {
        let mut object = result(run, linker);
        if has_locks {
            object["locks"] = locks(run);
        }
        all.push(object);
    }
    let mut object = all.remove(0);
    object["scans"] = scans(outcomes.likeliest().server());
    object["otherOutcomes"] = all.into();
    object["hasAllOutcomes"] = outcomes.is_complete().into();
    object
}

pub fn connections(script: &Script) -> Json {
    let implied = script.implied_transactions();
    Json::from_iter(script.connections().iter().enumerate().map(|(connection, name)| {
        let statements = script.statements_of(connection).count();
        json!({ "name": name, "statements": statements, "impliesBegin": implied.contains(&connection) })
    }))
}

pub fn orders(tally: &Tally, linker: &Linker) -> Json {
    let example = |run: &Run| {
        let line = |step: &Step| run.script().statements()[step.statement].line();
        let mut object = result(run, linker);
        object["order"] = run.steps().map(line).collect();
        object
    };
    let class =
        |it: &Class| json!({ "count": it.count, "example": it.example.as_ref().map(example) });
    json!({
        "count": tally.orders,
        "isComplete": !tally.is_cut,
        "isCounted": tally.is_counted,
        "deadlock": class(&tally.deadlock),
        "notSerializable": class(&tally.not_serializable),
        "error": class(&tally.error),
        "unfinished": class(&tally.unfinished),
    })
}

fn result(run: &Run, linker: &Linker) -> Json {
    let server = run.server();
    let verdict = run.verdict();
    let serializable = match verdict.facts.serial {
        Serial::Order(_) => Some(true),
        Serial::Impossible => Some(false),
        _ => None,
    };
    let count = server.script().statements().len();
    let tables = server.tables().into_iter().map(|(name, all)| (name.to_owned(), rows(&all)));
    json!({
        "statements": Json::from_iter((0..count).map(|number| statement(server, number))),
        "tables": Map::from_iter(tables),
        "serializable": serializable,
        "anomaly": verdict.anomaly.map(|it| it.name()),
        "condition": run.conditions(),
        "link": linker.link(run),
    })
}

fn statement(server: &Server, number: usize) -> Json {
    let line = server.script().statements()[number].line();
    let mut object = json!({ "line": line, "waited": server.has_waited(number) });
    match server.reply(number) {
        Some(Reply::Rows(all)) => object["rows"] = rows(&all),
        Some(Reply::Affected(count)) => object["affected"] = count.into(),
        Some(Reply::Failed(failure)) => object["error"] = failure.id().into(),
        Some(Reply::Skipped) => object["skipped"] = true.into(),
        Some(_) => {}
        None => object["finished"] = false.into(),
    }
    object
}

fn scans(server: &Server) -> Json {
    let statements = server.script().statements().iter().enumerate();
    Json::from_iter(statements.filter_map(|(number, statement)| {
        let (scan, index) = match server.access(number)? {
            Access::Index(name) => ("index", Some(name)),
            Access::WholeIndex(name) => ("whole-index", Some(name)),
            Access::Bitmap(name) => ("bitmap", Some(name)),
            Access::Table => ("table", None),
            _ => ("none", None),
        };
        Some(json!({ "line": statement.line(), "scan": scan, "index": index }))
    }))
}

fn locks(run: &Run) -> Json {
    let script = run.script();
    let lock = |(connection, lock): (usize, Lock)| {
        json!({
            "connection": script.connections()[connection],
            "table": lock.table,
            "index": lock.index,
            "mode": lock.mode.id(),
            "extent": lock.extent.id(),
            "key": lock.key.as_ref().map(row),
            "previousKey": lock.previous_key.as_ref().map(row),
            "status": lock.status.id(),
        })
    };
    Json::from_iter(run.steps().zip(run.servers()).map(|(step, server)| {
        let locks = Json::from_iter(server.locks().into_iter().map(lock));
        json!({ "afterLine": script.statements()[step.statement].line(), "locks": locks })
    }))
}

fn rows(all: &[Row]) -> Json {
    all.iter().map(row).collect()
}

fn row(values: &Row) -> Json {
    values.iter().map(value).collect()
}

/// Converts a SQL value to JSON. A number with a fraction becomes a string, which preserves its digits.
fn value(value: &Value) -> Json {
    let integer = match value {
        Value::Null => return Json::Null,
        Value::Boolean(truth) => return Json::Bool(*truth),
        Value::Number(number) => number.integer().and_then(serde_json::Number::from_i128),
        _ => None,
    };
    integer.map_or_else(|| value.to_string().into(), Json::Number)
}
