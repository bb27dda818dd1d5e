//! The files of `scenarios/frozen/` that the page has fetched, and the names of those that a call lacked.

use std::cell::RefCell;

thread_local! {
    static FILES: RefCell<Vec<(String, Vec<String>)>> = const { RefCell::new(Vec::new()) };
    static MISSING: RefCell<String> = const { RefCell::new(String::new()) };
}

pub fn add(name: String, lines: Vec<String>) {
    FILES.with_borrow_mut(|files| {
        files.retain(|(known, _)| *known != name);
        files.push((name, lines));
    });
}

/// Returns the strings of a file. If the file has not been added, records it as missing.
pub(crate) fn file(name: &str) -> Option<Vec<String>> {
    let found = FILES.with_borrow(|files| files.iter().find(|(known, _)| known == name).cloned());
    if found.is_none() {
        MISSING.with_borrow_mut(|names| {
            names.extend([if names.is_empty() { "" } else { " " }, name]);
        });
    }
    found.map(|(_, lines)| lines)
}

/// The names of the files that were found missing since the last call, separated by spaces.
pub fn take_missing() -> Option<String> {
    Some(MISSING.take()).filter(|names| !names.is_empty())
}
