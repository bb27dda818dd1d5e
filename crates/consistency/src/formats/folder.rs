//! Finds the history files in the output folder of a test.

use std::cmp::Reverse;

use stdx::{Phrase, compact_sort, phrase};
use tables::{Clock, Timestamp};

use super::coverage::names;

/// The names of files that hold a complete history, in order of preference.
const WHOLE: [&str; 6] =
    ["history.edn", "history.jsonl", "history.json", "history.txt", "jepsen.log", "history.csv"];

/// The link that Jepsen points at its last run.
const LATEST: &str = "latest";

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

fn is_within(path: &str, run: &str) -> bool {
    run.is_empty() || path.strip_prefix(run).is_some_and(|rest| rest.starts_with('/'))
}

/// The folders of the runs, sorted. A history below a run, such as that of one key, is a part of that run.
fn runs<'a>(paths: &[&'a str]) -> Vec<&'a str> {
    let mut all: Vec<&str> = paths.iter().filter_map(|path| Some(run_of(path)?.0)).collect();
    compact_sort::by(&mut all, Ord::cmp);
    all.dedup();
    all.iter().copied().filter(|run| run.is_empty() || run_around(run, &all).is_none()).collect()
}

/// The outermost of the sorted `runs` that has a path in its folder.
fn run_around<'a>(path: &'a str, runs: &[&str]) -> Option<&'a str> {
    let mut folders = [""].into_iter().chain(path.match_indices('/').map(|(end, _)| &path[..end]));
    folders.find(|folder| runs.binary_search(folder).is_ok())
}

/// The time in the name of a run's folder, or of a folder above.
fn time_of(run: &str) -> Option<Timestamp> {
    const DATE_MIN: usize = "2026-03-01".len();
    let dated = run.rsplit('/').filter(|name| name.len() >= DATE_MIN);
    dated.filter_map(|name| Clock::default().read(name, "").ok()).next()
}

fn latest<'a>(runs: &[&'a str]) -> Option<&'a str> {
    let depth = |run: &str| run.matches('/').count();
    let named = runs.iter().filter(|run| run.rsplit('/').next() == Some(LATEST));
    // The link of one test says nothing about the runs of another.
    let mut linked = named.filter(|link| {
        let folder = link[..link.len() - LATEST.len()].trim_end_matches('/');
        runs.iter().all(|run| is_within(run, folder))
    });
    let newest = || runs.iter().max_by_key(|run| (time_of(run), Reverse(depth(run)), **run));
    linked.next().or_else(newest).copied()
}

/// The indices of the `paths` that make up a folder's history. Paths are relative and use slashes.
///
/// Of several test runs, the store's `latest` is chosen, or else the one with the latest date as its name.
/// Without dates, the least deeply nested is chosen, and then the last by name.
pub fn history_in(paths: &[&str]) -> Vec<usize> {
    let chosen = latest(&runs(paths));
    let files =
        paths.iter().filter_map(|path| run_of(path)).filter(|(run, _)| Some(*run) == chosen);
    let Some(best) = files.min() else { return Vec::new() };
    let mut found: Vec<usize> =
        (0..paths.len()).filter(|index| run_of(paths[*index]) == Some(best)).collect();
    compact_sort::by(&mut found, |one, other| {
        let order = |index: &usize| (paths[*index].len(), paths[*index]);
        order(one).cmp(&order(other))
    });
    found
}

/// Sentences on the `paths` that [`history_in`] leaves out. A path that ends with a slash stands for a
/// folder that was not listed.
pub fn omitted_from(paths: &[&str]) -> Vec<Phrase> {
    let (runs, used) = (runs(paths), history_in(paths));
    let Some(chosen) = latest(&runs) else { return Vec::new() };
    let mut others = Vec::new();
    for (_, path) in paths.iter().enumerate().filter(|(index, _)| !used.contains(index)) {
        match run_around(path, &runs) {
            Some(run) if run != chosen => {}
            Some(run) => others.push(path[run.len()..].trim_start_matches('/')),
            None => others.push(path),
        }
    }
    compact_sort::by(&mut others, Ord::cmp);
    let sentences = [
        (runs.len() > 1).then(|| {
            phrase!(
                "Ignored {0|other run|other runs}, since only {1} is checked.",
                runs.len() - 1,
                names(&[chosen])
            )
        }),
        (!others.is_empty())
            .then(|| phrase!("Ignored files beside the history: {0}.", names(&others))),
    ];
    sentences.into_iter().flatten().collect()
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
            (
                &[
                    "append/20260302T100000.000Z/history.edn",
                    "register/20250101T100000.000Z/history.edn",
                ],
                &[0],
            ),
            (
                &["a/b/20260302T100000.000-0500/history.edn", "c/20260302T120000.000Z/jepsen.log"],
                &[0],
            ),
            (&["a/20260302T100000.000Z/history.edn", "b/latest/history.edn"], &[0]),
            (&["s/a/20260302T100000.000Z/history.edn", "s/latest/history.edn"], &[1]),
            (&[], &[]),
        ] {
            assert_eq!(history_in(paths), expected, "{paths:?}");
        }
        assert!(WHOLE.iter().all(|name| RUN_FILES.contains(name)));
    }

    #[test]
    fn every_other_path_is_accounted_for() {
        let paths =
            ["a/history.edn", "a/n1/", "b/history.edn", "b/jepsen.log", "b/0/history.edn", "c/"];
        assert_eq!(
            omitted_from(&paths),
            [
                "Ignored 1 other run, since only `b` is checked.",
                "Ignored files beside the history: `0/history.edn`, `c/`, `jepsen.log`."
            ]
        );
        assert!(omitted_from(&["history.edn"]).is_empty());
    }
}
