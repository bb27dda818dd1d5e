//! Properties of random runs in which the server makes any of its choices.

use std::sync::Arc;

use sql::{Database, Isolation, Latitude, Run, Script, Serial};
use stdx::stable_hash::scramble;

const SETUP: &str = "CREATE TABLE t (id INT PRIMARY KEY, a INT, u INT UNIQUE, v INT);\n\
    CREATE INDEX by_a ON t (a); INSERT INTO t VALUES (1, 3, 2, 0), (2, 1, 3, 0), (3, 1, 1, 0);\n";
/// Each `?` becomes a small number.
const STATEMENTS: [&str; 9] = [
    "SELECT * FROM t WHERE a <= ? AND u >= ?",
    "SELECT id FROM t WHERE id IN (?, ?) FOR UPDATE",
    "SELECT id FROM t WHERE a >= ? ORDER BY id LIMIT 1 FOR UPDATE",
    "UPDATE t SET v = v + 1 WHERE a = ? AND u >= ?",
    "UPDATE t SET a = a + 1 WHERE id <= ?",
    "UPDATE t SET u = u + 4 WHERE a = ?",
    "DELETE FROM t WHERE u = ?",
    "DELETE FROM t WHERE a >= ? AND id >= ?",
    "INSERT INTO t VALUES (1?, ?, 2?, 0), (?, ?, 3?, 0)",
];

fn script(below: &mut impl FnMut(usize) -> usize) -> String {
    let mut text = SETUP.to_owned();
    for connection in 1..=2 + below(2) {
        text += &format!("T{connection}: BEGIN;\n");
        for _ in 0..=below(3) {
            let template = STATEMENTS[below(STATEMENTS.len())];
            let fill = |it| if it == '?' { char::from(b'1' + below(4) as u8) } else { it };
            text += &format!("T{connection}: {};\n", String::from_iter(template.chars().map(fill)));
        }
        text += &format!("T{connection}: COMMIT;\n");
    }
    text
}

#[test]
fn any_choice_replays_ends_and_keeps_the_guarantee_of_serializable() {
    let mut conditions = String::new();
    for seed in 0..300_u64 {
        let mut state = seed;
        let mut below = |bound: usize| {
            state = scramble(state + 1) >> 1;
            state as usize % bound
        };
        let (text, database) =
            (script(&mut below), [Database::MySql, Database::PostgreSql][below(2)]);
        let isolation = [Isolation::ReadCommitted, Isolation::Serializable][below(2)];
        let mut run =
            Run::new(Arc::new(Script::read(&text, database).unwrap()), isolation).unwrap();
        let mut order = Vec::from_iter(run.script().written_order());
        while !order.is_empty() {
            let connection = order.swap_remove(below(order.len()));
            let mut all = run.step(connection, Latitude::Races).unwrap();
            for latitude in Latitude::ALL {
                let some = run.step(connection, latitude).unwrap();
                let is_prefix =
                    some.iter().zip(&all).all(|(one, other)| one.server() == other.server());
                assert!(is_prefix && some.len() <= all.len(), "seed {seed}: links would change");
            }
            run = all.swap_remove(below(all.len()));
            drop(run.transcript());
        }
        assert!(run.servers().last().as_ref() == Some(run.server()), "seed {seed}");
        let facts = run.verdict().facts;
        assert!(!facts.is_unfinished, "seed {seed}\n{text}");
        let is_wrong = run.server().guarantees_serial_order() && facts.serial == Serial::Impossible;
        assert!(!is_wrong, "seed {seed}, {database}: {:?}\n{text}", run.transcript().entries);
        conditions += run.conditions().unwrap_or_default().as_str();
    }
    for kind in
        ["uses the index", "whole index", "whole table", "storage", "stores", "purged", "overtakes"]
    {
        assert!(conditions.contains(kind), "no run had the choice “{kind}”");
    }
}
