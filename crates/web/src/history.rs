//! Finds the recorded history among the files of a folder that the user drops on the page.

use consistency::formats::{history_in, omitted_from};
use serde::Serialize;
use stdx::Phrase;

/// The files of a folder that together hold one recorded history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct HistoryFiles {
    /// The name under which the page shows the history: a path, or a pattern for several files.
    name: String,
    /// The indices of the files in the given list of paths, in the order in which to read them.
    indices: Vec<usize>,
    /// The text to append to each file when the files are concatenated.
    separator: &'static str,
    /// Messages that tell the user which test runs and files of the folder are not checked.
    #[cfg_attr(test, ts(as = "Vec<stdx::Untranslated>"))]
    omitted: Vec<Phrase>,
}

/// Picks the history files among `paths`, as the command line does; `None` if no file is a history.
pub(crate) fn history_files(paths: &[&str]) -> Option<HistoryFiles> {
    let indices = history_in(paths);
    let first = paths[*indices.first()?];
    let mut parts = first.rsplit('/');
    let (name, separator) = match (parts.next(), parts.next(), parts.next()) {
        // Each client of etcd's robustness tests has a file of its own.
        (Some(file @ "operations.json"), _, Some(run)) => {
            ([run, "/client-*/", file].concat(), "\n")
        }
        _ => (first.to_owned(), ""),
    };
    Some(HistoryFiles { name, indices, separator, omitted: omitted_from(paths) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_file_keeps_its_path_and_the_files_of_clients_share_a_name() {
        let found =
            |paths: &[&str]| history_files(paths).map(|it| (it.name, it.indices, it.separator));
        let whole = found(&["store/jepsen.log", "store/history.txt"]);
        assert_eq!(whole, Some(("store/history.txt".to_owned(), vec![1], "")));
        let clients = found(&["a/run/client-2/operations.json", "a/run/client-1/operations.json"]);
        assert_eq!(clients, Some(("run/client-*/operations.json".to_owned(), vec![1, 0], "\n")));
        assert_eq!(found(&["store/results.edn"]), None);
    }
}
