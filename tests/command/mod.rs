//! The command line, as people call it.

#[cfg(unix)]
mod accounts;
mod any_input;
mod bounds;
mod commands;
mod conclusions;
mod defaults;
mod design_table;
mod designs;
mod documents;
mod encodings;
mod explore;
mod failures;
mod glossary;
mod histories;
mod input;
mod known_designs;
mod modules;
mod node_files;
mod nodes;
#[cfg(unix)]
mod omissions;
#[cfg(feature = "parallel")]
mod parallel;
mod python;
mod readability;
mod serve;
mod sql;
mod tasks;
mod why;
#[cfg(target_os = "linux")]
mod writer;

/// Sends Ctrl-C to a process, by the shell's `kill`: a minimal system has no program of that name.
#[cfg(target_os = "linux")]
fn interrupt(process: impl std::fmt::Display) {
    let line = format!("kill -INT {process}");
    assert!(std::process::Command::new("sh").args(["-c", &line]).status().unwrap().success());
}

/// Waits for a condition in another process, and fails if it does not come within five minutes.
#[cfg(target_os = "linux")]
fn wait_until(what: &str, mut holds: impl FnMut() -> bool) {
    let start = std::time::Instant::now();
    while !holds() {
        assert!(start.elapsed().as_secs() < 300, "waited in vain until {what}");
        std::thread::sleep(std::time::Duration::from_millis(5));
    }
}
