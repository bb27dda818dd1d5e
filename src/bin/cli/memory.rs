//! The memory limit of a search: the limit given, or most of the machine's free memory. Without it, the
//! system would kill a process that asks for too much, and the results so far would be lost.

use std::fs::read_to_string;
use std::path::Path;

#[cfg(target_os = "linux")]
use rustix::process::{Resource, getrlimit};

use super::report;

/// One `PARTS`-th of the memory is kept free, for reallocating a growing list and for printing the result.
const PARTS: u64 = 5;

/// The memory limits of the process in bytes, each with the line of `/proc/self/status` that it applies to.
pub(super) struct MemoryLimit(Vec<(&'static str, u64)>);

impl MemoryLimit {
    /// The limit given, in megabytes, or four fifths of what is free; and never more than four fifths of what
    /// the process is allowed (`ulimit -v`, `ulimit -d`). Without `/proc` there is no limit, and a warning
    /// says so if one was given.
    pub fn new(megabytes: Option<u64>) -> Self {
        let status = read_to_string("/proc/self/status").unwrap_or_default();
        Self::measured_by(&status, megabytes).unwrap_or_else(|| {
            if megabytes.is_some() {
                report::warning(
                    "--memory-limit has no effect on this system; --states bounds the memory too",
                );
            }
            MemoryLimit(Vec::new())
        })
    }

    /// Computes the limits; `None` if `status` does not report the process's memory use.
    fn measured_by(status: &str, megabytes: Option<u64>) -> Option<Self> {
        row(status, "VmRSS:")?;
        let asked = megabytes.map(|megabytes| megabytes.saturating_mul(1_000_000));
        let most = asked.or_else(|| available().map(most_of));
        let limits = most.map(|most| ("VmRSS:", most)).into_iter();
        #[cfg(target_os = "linux")]
        let limits = limits.chain(
            [(Resource::As, "VmSize:"), (Resource::Data, "VmData:")]
                .into_iter()
                .filter_map(|(resource, used)| Some((used, most_of(getrlimit(resource).current?)))),
        );
        Some(MemoryLimit(limits.collect()))
    }

    /// The smallest of the limits, in bytes.
    pub fn bytes(&self) -> Option<u64> {
        self.0.iter().map(|(_, most)| *most).min()
    }

    /// True if the process's memory use has reached any of the limits.
    pub fn is_reached(&self) -> bool {
        let status = read_to_string("/proc/self/status").unwrap_or_default();
        self.0.iter().any(|(name, most)| {
            let spare = if *name == "VmRSS:" { None } else { reserve(&status) };
            row(&status, name).is_some_and(|used| used.saturating_sub(spare.unwrap_or(0)) >= *most)
        })
    }
}

/// A low estimate of the address space that the allocator has reserved but not handed out (mimalloc reserves
/// a gigabyte at once). The part handed out is estimated as the resident pages, half as much again for
/// untouched pages, and a fixed amount per thread.
fn reserve(status: &str) -> Option<u64> {
    const THREAD_BYTES: u64 = 12 << 20;
    let threads: u64 =
        status.lines().find_map(|line| line.strip_prefix("Threads:"))?.trim().parse().ok()?;
    row(status, "VmData:")?.checked_sub(row(status, "VmRSS:")? / 2 * 3 + threads * THREAD_BYTES)
}

/// The peak memory use of the process, if the system reports it.
pub(super) fn most_used() -> Option<u64> {
    row(&read_to_string("/proc/self/status").ok()?, "VmHWM:")
}

fn most_of(bytes: u64) -> u64 {
    bytes / PARTS * (PARTS - 1)
}

/// The bytes that a line such as `VmRSS:  5120 kB` states.
fn row(text: &str, name: &str) -> Option<u64> {
    let line = text.lines().find_map(|line| line.strip_prefix(name))?;
    line.split_whitespace().next()?.parse::<u64>().ok().map(|kilobytes| kilobytes * 1024)
}

/// The memory that is free on the machine, or in the container that the process is in.
fn available() -> Option<u64> {
    let machine = row(&read_to_string("/proc/meminfo").ok()?, "MemAvailable:")?;
    let number = |path: &Path| read_to_string(path).ok()?.trim().parse::<u64>().ok();
    let groups = read_to_string("/proc/self/cgroup").unwrap_or_default();
    let root = Path::new("/sys/fs/cgroup");
    // A cgroup is also bound by the limits of its ancestors.
    let own = groups.lines().filter_map(|line| line.strip_prefix("0::/")).flat_map(|group| {
        let fcgroup_v1s = Path::new(group).ancestors().map(|fcgroup_v1| root.join(fcgroup_v1));
        fcgroup_v1s
            .map(|fcgroup_v1| ["memory.max", "memory.current"].map(|name| fcgroup_v1.join(name)))
    });
    let cgroup_v1 = ["memory.limit_in_bytes", "memory.usage_in_bytes"];
    let all = own.chain([cgroup_v1.map(|name| root.join("memory").join(name))]);
    let free = all.filter_map(|[most, used]| {
        Some(number(&most)?.saturating_sub(number(&used).unwrap_or_default()))
    });
    Some(free.fold(machine, u64::min))
}

#[test]
fn a_limit_needs_a_measure() {
    assert!(MemoryLimit::measured_by("", Some(1)).is_none());
    let limit = MemoryLimit::measured_by("VmRSS: 5 kB", Some(1));
    assert_eq!(limit.and_then(|limit| limit.bytes()), Some(1_000_000));
}
