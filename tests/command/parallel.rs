//! `explore` on several threads, and on several processes that talk on loopback.

use std::net::TcpListener;
use std::process::{Child, Command, Stdio};

use serde_json::Value;

use crate::common::command::{complains, ends, json, playground};
use crate::common::scratch::Scratch;

/// A search that takes minutes.
const LONG: &str = "raft --nodes 5";

fn arguments(search: &str) -> Vec<&str> {
    ["explore", "--json"].into_iter().chain(search.split(' ')).collect()
}

/// The processes of one search, which are killed if a test fails.
struct Cluster {
    processes: Vec<Child>,
    _hosts: Scratch,
}

impl Cluster {
    /// Starts a process for each of the searches, on free ports.
    fn start(searches: &[&str]) -> Cluster {
        let free: Vec<_> =
            searches.iter().map(|_| TcpListener::bind("127.0.0.1:0").unwrap()).collect();
        let addresses: Vec<_> = free.into_iter().map(|port| port.local_addr().unwrap()).collect();
        let lines: String = addresses.iter().map(|address| format!("{address}\r\n")).collect();
        let hosts = Scratch::new(&format!("hosts-{}", addresses[0].port()), lines.as_bytes());
        let processes = searches.iter().enumerate().map(|(index, search)| {
            Command::new(env!("CARGO_BIN_EXE_consensus-playground"))
                .args(arguments(&format!(
                    "{search} --processes {} --process {index}",
                    searches.len()
                )))
                .args(["--hostfile", hosts.path()])
                .stdout(Stdio::piped())
                .stderr(Stdio::piped())
                .spawn()
                .unwrap()
        });
        Cluster { processes: processes.collect(), _hosts: hosts }
    }

    /// The output and the errors of each process, all of which must end with this code.
    fn ends(mut self, code: i32) -> Vec<(String, String)> {
        let ends = std::iter::from_fn(|| self.processes.pop()).map(|process| {
            let output = process.wait_with_output().unwrap();
            assert_eq!(output.status.code(), Some(code), "{output:?}");
            (String::from_utf8(output.stdout).unwrap(), String::from_utf8(output.stderr).unwrap())
        });
        ends.collect()
    }

    /// Waits until all handle Ctrl-C, which they do once they are connected.
    #[cfg(target_os = "linux")]
    fn searching(mut self) -> Cluster {
        const SIGINT: u64 = 1 << 1;
        for process in &mut self.processes {
            loop {
                assert_eq!(process.try_wait().unwrap(), None);
                let status =
                    std::fs::read_to_string(format!("/proc/{}/status", process.id())).unwrap();
                let caught = status.lines().find_map(|line| line.strip_prefix("SigCgt:")).unwrap();
                if u64::from_str_radix(caught.trim(), 16).unwrap() & SIGINT != 0 {
                    break;
                }
                std::thread::sleep(std::time::Duration::from_millis(5));
            }
        }
        self
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for process in &mut self.processes {
            let _ = process.kill().and_then(|()| process.wait());
        }
    }
}

/// Compares these fields of one thread's result with those of three threads, of two processes with two
/// threads each, and of three processes; returns those results.
fn agree(search: &str, code: i32, fields: &[&str]) -> Vec<Value> {
    let expected = json(&ends(code, &arguments(search), None));
    assert!(expected["frontierMax"].as_u64() > Some(2_500), "too small to be shared: {expected}");
    let mut results = vec![json(&ends(code, &arguments(&format!("{search} --threads 3")), None))];
    for searches in [&[&*format!("{search} -j 2"); 2][..], &[search; 3]] {
        results.extend(Cluster::start(searches).ends(code).iter().map(|(output, _)| json(output)));
    }
    for result in &results {
        for field in fields.iter().chain(&["result"]) {
            assert_eq!(result[field], expected[field], "{field} of {search}");
        }
    }
    results
}

#[test]
#[ignore = "large"]
fn workers_agree_on_designs() {
    let design = |name: &str, options: &str| format!("content/subjects/{name}/model.py {options}");
    let fields = ["distinct", "generated", "depth", "report", "caveats"];
    agree(&design("termination", "--nodes 4 --depth 8"), 3, &fields);
    agree(&design("kip101", "--depth 11"), 3, &fields);
    ends(1, &arguments(&design("duelling", "--without one-proposer -j 2")), None);
    ends(0, &arguments(&design("duelling", "-j 2")), None);
}

#[test]
#[ignore = "large"]
fn workers_count_what_one_thread_counts() {
    let counts = ["distinct", "generated", "depth", "frontier", "pruned", "histories"];
    agree("spec_two_phase_commit --nodes 6", 0, &counts);
    agree("raft --nodes 3 --budget operations=1,timers=2 --depth 11", 3, &counts);
    agree(
        "abd --nodes 3 --clients 2 --budget operations=2 --property linearizable --depth 10",
        3,
        &counts,
    );
    let text = Scratch::new("election.txt", b"protocol written election\nnodes 3\n");
    agree(&format!("{} --budget timers=3 --depth 9", text.path()), 3, &counts);
    agree(&format!("{LONG} --states 19999"), 3, &["distinct", "depth"]);
}

#[test]
fn workers_find_a_run_as_short_as_one_thread_does() {
    for result in agree("raft --counterexample one-change-at-a-time", 1, &["depth", "length"]) {
        ends(0, &["run", "-"], result["scenario"].as_str());
    }
}

#[cfg(target_os = "linux")]
#[test]
fn ctrl_c_or_the_memory_limit_of_one_process_ends_all() {
    let interrupted = Cluster::start(&[LONG; 3]).searching();
    let last = interrupted.processes[2].id().to_string();
    super::interrupt(&last);
    let limited = Cluster::start(&[LONG, &format!("{LONG} --memory-limit 30")]);
    for (cluster, word) in [(interrupted, "stopped"), (limited, "memory reached")] {
        let results: Vec<Value> = cluster.ends(3).iter().map(|(output, _)| json(output)).collect();
        for result in &results {
            assert_eq!(result["result"], word);
            assert_eq!(result["distinct"], results[0]["distinct"]);
            assert!(result["frontier"].as_u64() > Some(0));
        }
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_lost_process_is_named_and_nothing_is_exhausted() {
    let mut cluster = Cluster::start(&[LONG; 3]).searching();
    let mut lost = cluster.processes.remove(1);
    lost.kill().and_then(|()| lost.wait()).unwrap();
    let ends = cluster.ends(3);
    assert!(ends.iter().all(|(output, _)| json(output)["result"] == "process lost"), "{ends:?}");
    // The slower of the two may notice first that the faster has ended.
    assert!(
        ends.iter().any(|(_, error)| error.starts_with("error: process 1 (127.0.0.1:")),
        "{ends:?}"
    );
}

#[test]
fn processes_with_different_searches_refuse_each_other() {
    for (other, words) in [
        ("raft --without pre-vote", "has another search"),
        ("raft --no symmetry", "has another search"),
        ("raft --depth 3", "has another search"),
        ("raft --threads 2", "--threads: expected "),
    ] {
        for (output, error) in Cluster::start(&["raft", other]).ends(2) {
            assert!(output.is_empty() && error.contains(words), "{error}");
        }
    }
}

#[test]
fn a_wrong_cluster_is_bad_input() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = taken.local_addr().unwrap();
    for (process, hosts, words) in [
        (2, String::new(), "--process: expected 0 to 1, found 2"),
        (0, "# none\n127.0.0.1".to_owned(), "-:2:1: expected HOST:PORT, found “127.0.0.1”"),
        (0, format!("{address}"), "expected 2 addresses, one for each process, found 1"),
        (0, format!("{address}\n{address}"), "-:2:1: expected another address"),
        (0, format!("{address}\nlocalhost:{}", address.port()), "process 0 cannot listen at"),
    ] {
        let search = format!("raft --processes 2 --process {process} --hostfile -");
        let error = complains(&arguments(&search), hosts.as_bytes());
        assert!(error.contains(words), "{error}");
    }
    assert_eq!(playground(&arguments("raft --processes 2"), None).status.code(), Some(2));
}
