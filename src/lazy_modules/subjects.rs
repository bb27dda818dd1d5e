//! The files of the Python subjects that a page has fetched.

use std::cell::{Cell, RefCell};

thread_local! {
    static FILES: RefCell<Vec<(String, &'static str)>> = const { RefCell::new(Vec::new()) };
    static MISSING: Cell<Option<String>> = const { Cell::new(None) };
}

fn find(name: &str) -> Option<&'static str> {
    FILES.with_borrow(|files| files.iter().find(|(known, _)| known == name).map(|(_, text)| *text))
}

/// Keeps a file for the life of the instance. A build has only one file of each name.
pub fn add(name: String, text: String) {
    if find(&name).is_none() {
        FILES.with_borrow_mut(|files| files.push((name, text.leak())));
    }
}

/// The text of a file. If a model is missing, [`take_missing`] returns its name.
pub(crate) fn file(name: &str) -> Option<&'static str> {
    let text = find(name);
    if let (None, Some(subject)) = (text, name.strip_suffix(".py")) {
        MISSING.set(Some(subject.to_owned()));
    }
    text
}

/// The subject that the page must fetch before it repeats the failed call.
pub fn take_missing() -> Option<String> {
    MISSING.take()
}
