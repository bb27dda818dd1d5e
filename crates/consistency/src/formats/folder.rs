//! Finds the history files in the output folder of a test.

use std::cmp::Reverse;

use stdx::compact_sort;

/// The names of files that hold a complete history, in order of preference.
const WHOLE: [&str; 6] =
    ["history.edn", "history.jsonl", "history.json", "history.txt", "jepsen.log", "history.csv"];

/// The file names that [`history_in`] looks for, as text for error messages.
pub const RUN_FILES: &str = "history.edn, history.jsonl, history.json, history.txt, jepsen.log, \
    history.csv or client-*/operations.json";

/// For a history file, the folder of its test run and its rank, where lower is preferred. `None` for
/// other files.
fn run_of(path: &str) -> Option<(&str, usize)> {
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    if name == "operations.json" {
        // Each client of etcd's robustness tests has a folder of its own.
        let (run, client) = folder.rsplit_once('/').unwrap_or(("", folder));
        return client.starts_with("client-").then_some((run, WHOLE.len()));
    }
    let (name, worse) = name.strip_suffix(".gz").map_or((name, 0), |name| (name, WHOLE.len() + 1));
    WHOLE.iter().position(|whole| *whole == name).map(|rank| (folder, rank + worse))
}

/// The indices of the `paths` that make up a folder's history. Paths are relative and use slashes.
///
/// Of several test runs, the least deeply nested is chosen, and then the last by name: names start with
/// a timestamp, and `latest` sorts after them.
pub fn history_in(paths: &[&str]) -> Vec<usize> {
    let depth = |run: &str| if run.is_empty() { 0 } else { 1 + run.matches('/').count() };
    let runs = paths.iter().filter_map(|path| run_of(path));
    let Some(best) = runs.min_by_key(|(run, rank)| (depth(run), Reverse(*run), *rank)) else {
        return Vec::new();
    };
    let mut found: Vec<usize> =
        (0..paths.len()).filter(|index| run_of(paths[*index]) == Some(best)).collect();
    compact_sort::by(&mut found, |one, other| {
        let order = |index: &usize| (paths[*index].len(), paths[*index]);
        order(one).cmp(&order(other))
    });
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_right_files_are_taken() {
        for (paths, expected) in [
            (
                &["jepsen.log", "results.edn", "history.txt", "history.edn", "n1/db.log"][..],
                &[3][..],
            ),
            (&["jepsen.log", "independent/0/history.edn"], &[0]),
            (&["etcd/2023/history.edn", "etcd/2024/history.txt", "etcd/2024/history.edn"], &[2]),
            (&["etcd/2024/history.edn", "latest/history.edn"], &[1]),
            (
                &["client-10/operations.json", "client-2/operations.json", "client-2/watch.json"],
                &[1, 0],
            ),
            (&["a/client-1/operations.json", "b/client-1/operations.json"], &[1]),
            (&["results.edn", "operations.json", "notes/history.md"], &[]),
            (&["history.edn.gz", "history.edn"], &[1]),
            (&["results.edn", "history.csv.gz"], &[1]),
            (&[], &[]),
        ] {
            assert_eq!(history_in(paths), expected, "{paths:?}");
        }
        assert!(WHOLE.iter().all(|name| RUN_FILES.contains(name)));
    }
}
