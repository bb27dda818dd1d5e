//! The cost of judging a history, as histories grow in operations and in clients that ask at the
//! same time. `tests/benches/histories.mjs` asks this very program for its texts and, turn by turn with
//! its own rounds, for the native time.
//!
//! - `names` lists the histories;
//! - `text NAME` prints one;
//! - `time NAME` reads it, judges it several times and prints the verdict, the number of operations
//!   and the median of the seconds;
//! - `failing` prints the time for each failing history as a multiple of that for its passing twin;
//! - anything else measures each history and prints a line of JSON for it.

mod history;

use std::path::PathBuf;
use std::time::Instant;

use consistency::checker::Checker;
use consistency::formats::{BYTES_MAX, HistoryFile, Reading, Recorded, read};
use consistency::{Limits, Model, judge};
use history::{FIFTY_CLIENTS, Shape};

const ROUNDS: usize = 9;
/// Operations and clients of the table.
const OPERATIONS: [u32; 3] = [100, 1_000, 10_000];
const CLIENTS: [u32; 3] = [2, 10, 50];
const GROWTH: [u32; 3] = [1_000, 10_000, 100_000];
/// These are also measured with one stale read, as NAME-bad.
const FAILING: [&str; 7] = [
    "register-10000-10",
    "kv-10000-10",
    "queue-10000-10",
    "set-1000-10",
    "append-10000-10",
    "rw-10000-10",
    "kv-50",
];
/// Recorded histories, which are not in the repository.
const SAMPLES: [&str; 4] = [
    "kv/c10-ok.txt",
    "kv/c10-bad.txt",
    "cas-register/memstress3-0.edn",
    "cas-register/cas-failure.edn",
];
const ETCD: [&str; 8] = ["000", "002", "005", "007", "010", "025", "050", "076"];

/// The folder of the recorded histories, which HISTORIES names.
fn folder() -> PathBuf {
    std::env::var_os("HISTORIES").map(PathBuf::from).unwrap_or_default()
}

/// All histories by name, the small ones first.
fn names() -> Vec<String> {
    let mut names = Vec::new();
    for kind in ["register", "kv", "queue", "set"] {
        for operations in OPERATIONS {
            names.extend(CLIENTS.map(|clients| format!("{kind}-{operations}-{clients}")));
        }
    }
    // Growth; a set that is read so often would be larger than a file may be.
    names.extend(["register", "kv", "queue"].map(|kind| format!("{kind}-100000-10")));
    for kind in ["append", "rw"] {
        names.extend(GROWTH.map(|operations| format!("{kind}-{operations}-10")));
    }
    names.push("kv-50".to_owned());
    names.extend(FAILING.map(|name| format!("{name}-bad")));
    if folder().is_dir() {
        names.extend(ETCD.map(|number| format!("etcd/etcd_{number}.log")));
        names.extend(SAMPLES.map(str::to_owned));
    } else {
        eprintln!("without the recorded histories: HISTORIES names no folder");
    }
    names
}

fn text_of(name: &str) -> String {
    if let Some(passing) = name.strip_suffix("-bad").map(text_of) {
        let mut variants = history::with_stale_read(&passing);
        return variants.find(|text| check(text) == Some(false)).expect("some stale read shows");
    }
    let shape = |operations, clients| Shape { operations, clients, keys: 10, seed: 7 };
    let words: Vec<&str> = name.split('-').collect();
    match words[..] {
        ["kv", "50"] => history::key_value(FIFTY_CLIENTS),
        [kind @ ("kv" | "register" | "queue" | "set" | "append" | "rw"), operations, clients] => {
            let number = |word: &str| word.parse().expect("names have numbers");
            let shape = shape(number(operations), number(clients));
            match kind {
                "kv" => history::key_value(shape),
                "queue" => history::queue(shape),
                "set" => history::set(shape),
                "append" | "rw" => history::transactions(shape, kind == "append"),
                _ => history::register(shape),
            }
        }
        _ => {
            let path = folder().join(name);
            std::fs::read_to_string(&path)
                .unwrap_or_else(|error| panic!("{}: {error}", path.display()))
        }
    }
}

/// The work of the command: reading, the verdict with its explanation, and the search for weaker models.
fn check(text: &str) -> Option<bool> {
    let file =
        HistoryFile::read(text, &Reading::default(), BYTES_MAX).expect("the text is generated");
    let checker = Checker::new(&file, Limits::default());
    let holds = checker.model(Model::Linearizable).verdict.holds();
    if holds != Some(true) {
        std::hint::black_box(checker.strongest_briefly());
    }
    holds
}

/// The median ratio of that work for a failing history and for the passing one that it was made from.
fn failing_ratio(name: &str) -> f64 {
    let (passing, failing) = (text_of(name), text_of(&format!("{name}-bad")));
    let seconds = |text| {
        let start = Instant::now();
        std::hint::black_box(check(text));
        start.elapsed().as_secs_f64()
    };
    let mut ratios: Vec<f64> = (0..ROUNDS).map(|_| seconds(&failing) / seconds(&passing)).collect();
    ratios.sort_by(f64::total_cmp);
    ratios[ROUNDS / 2]
}

fn recorded(name: &str) -> Recorded {
    read(&text_of(name), None, None).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The verdict and the median of the seconds that judging alone takes, with its explanation.
fn time(recorded: &Recorded) -> (&'static str, f64) {
    let mut verdict = "undecided";
    let mut seconds: Vec<f64> = (0..ROUNDS)
        .map(|_| {
            let start = Instant::now();
            let found =
                judge(&recorded.history, recorded.object, Model::Linearizable, Limits::default());
            verdict = match found.holds() {
                Some(true) => "holds",
                Some(false) => "violated",
                None => "undecided",
            };
            start.elapsed().as_secs_f64()
        })
        .collect();
    seconds.sort_by(f64::total_cmp);
    (verdict, seconds[ROUNDS / 2])
}

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words[..] {
        ["names"] => names().iter().for_each(|name| println!("{name}")),
        ["text", name] => print!("{}", text_of(name)),
        ["failing"] => {
            FAILING.iter().for_each(|name| println!("{name} {:.2}", failing_ratio(name)))
        }
        ["time", name] => {
            let recorded = recorded(name);
            let (verdict, seconds) = time(&recorded);
            println!("{verdict} {} {seconds}", recorded.history.records.len());
        }
        _ => {
            for name in names() {
                let recorded = recorded(&name);
                let operations = recorded.history.records.len();
                let (verdict, seconds) = time(&recorded);
                let line = serde_json::json!({
                    "name": format!("check {name}, native, an operation"),
                    "value": seconds * 1e9 / operations as f64,
                    "unit": "ns",
                    "note": format!("{operations} operations in {:.3} ms; {verdict}", seconds * 1e3),
                });
                println!("{line}");
            }
        }
    }
}
