//! The command line, as people call it.

mod bounds;
#[path = "../common/command.rs"]
mod command;
mod commands;
mod designs;
mod explore;
mod glossary;
mod histories;
mod input;
mod known_designs;
mod modules;
mod nodes;
#[cfg(feature = "parallel")]
mod parallel;
#[path = "../common/sample.rs"]
mod sample;
#[path = "../common/scratch.rs"]
mod scratch;
mod tasks;
mod why;

/// Waits for a condition in another process, and fails if it does not come within two minutes.
#[cfg(target_os = "linux")]
fn wait_until(what: &str, mut holds: impl FnMut() -> bool) {
    let start = std::time::Instant::now();
    while !holds() {
        assert!(start.elapsed().as_secs() < 120, "waited in vain until {what}");
        std::thread::sleep(std::time::Duration::from_millis(5));
    }
}
