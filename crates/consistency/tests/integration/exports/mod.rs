//! The files beside this one are unedited exports of one correct history of a set, by PostgreSQL 15,
//! MariaDB 10.11, SQLite 3 and R 4. They have dates, nulls, booleans, an array, and an item with a quote.

use consistency::report::judged;
use consistency::{Answer, formats};

#[test]
fn exports_of_databases_and_of_r_are_read() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/integration/exports");
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let exports = Vec::from_iter(paths.filter(|path| !path.ends_with("mod.rs")));
    assert!(exports.len() > 10);
    for path in exports {
        let (text, name) = (std::fs::read_to_string(&path).unwrap(), path.display());
        let file =
            formats::read(&text, None, None).unwrap_or_else(|error| panic!("{name}: {error}"));
        let has = |answer| file.history.records.iter().any(|record| record.answer == answer);
        assert!(
            [Answer::Present(true), Answer::Present(false), Answer::Unknown].into_iter().all(has),
            "{name}"
        );
        let holds = |text: &str| judged(text, None, None, "linearizable").unwrap().holds;
        assert_eq!(holds(&text), Some(true), "{name}");
        assert_eq!(holds(&text.replacen("a b", "a c", 1)), Some(false), "{name}");
    }
}
