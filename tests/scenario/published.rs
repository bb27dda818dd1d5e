//! Holds runs to published numbers, and generates the tables and runs of docs/published.md from them.
//! That page names the sources. It is generated here because its 20,000 elections are slow in Node.js.

use std::fmt::Write;
use std::fs;

use consensus_playground::model::action::ActionKind;
use consensus_playground::scenario::expect::leader;
use consensus_playground::world::{Schedule, World, kind_name};

use super::golden::REWRITE;
use crate::common::subject::{Subject, carry_out};
use crate::common::{RAFT, messages, rewrites_goldens};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/published.md");
const MULTI_PAXOS: Subject = Subject("multi_paxos");

#[test]
fn runs_agree_with_published_numbers_and_the_manual_shows_them() {
    let old = fs::read_to_string(PAGE).unwrap();
    let mut page = old.clone();
    let sections =
        [("elections", elections()), ("europe", europe()), ("aws", aws()), ("commit", commit())];
    for (name, content) in sections {
        let marker = format!("<!-- generated: {name} -->");
        let start = page.find(&marker).expect(&marker) + marker.len();
        let length = page[start..].find("<!-- /generated -->").expect(&marker);
        page.replace_range(start..start + length, &format!("\n\n{content}\n"));
    }
    if rewrites_goldens() && page != old {
        return fs::write(PAGE, page).unwrap();
    }
    assert!(page == old, "docs/published.md is outdated; run `{REWRITE}`");
}

/// The cells of the head and of each row are separated by ` | `.
fn table(head: &str, rows: &[String]) -> String {
    let rule = "--:|".repeat(head.matches('|').count());
    format!("| {head} |\n|---|{rule}\n| {} |\n\n", rows.join(" |\n| "))
}

/// A live figure of a run, which opens at its end.
fn figure(subject: Subject, title: &str, body: &str) -> String {
    let end = subject.world(body).step();
    format!("```consensus\nprotocol {}\ntitle {title}\nopen-at {end}\n{body}```\n", subject.0)
}

fn run_until(world: &mut World, is_done: impl Fn(&World) -> bool) {
    while !is_done(world) {
        assert!(world.now_ms() < 60_000, "the run makes no progress");
        world.apply(&world.next_action(Schedule::ByTime).unwrap()).unwrap();
    }
}

const WAN: &str = "nodes 5\nclients 0\nnetwork delay 30..40\n\
                   set election-timeout-min 300\nset election-timeout-max 600\n";
const BASIC_RAFT: &str = "without pre-vote leader-stickiness check-quorum\n";

/// The time until a node leads, with the seed of each run, shortest first.
fn election_times(body: &str, seeds: u64) -> Vec<(u64, u64)> {
    let mut scenario = RAFT.parse(body);
    let mut times = Vec::new();
    for seed in 1..=seeds {
        scenario.config.seed = seed;
        let mut world = RAFT.entry().world(scenario.config.clone()).unwrap();
        carry_out(&mut world, &scenario);
        // A winner sends these at once, and they are cheaper to look for than its role.
        run_until(&mut world, |world| !messages(world, "AppendEntries").is_empty());
        times.push((world.now_ms(), seed));
    }
    times.sort_unstable();
    times
}

fn mean_ms(times: &[(u64, u64)]) -> f64 {
    times.iter().map(|(ms, _)| *ms as f64).sum::<f64>() / times.len() as f64
}

fn percent_off(measured: f64, published: f64) -> f64 {
    100.0 * (measured - published) / published
}

const MEAN_TOLERANCE: f64 = 7.0;
const TAIL_TOLERANCE: f64 = 15.0;

fn elections() -> String {
    let (mut rows, mut example) = (Vec::new(), String::new());
    for (down, crashes, mean, tail) in
        [(1, "crash n5", 475.0, 1500.0), (2, "crash n4 n5", 650.0, 3000.0)]
    {
        let body = format!("{WAN}{BASIC_RAFT}{crashes}\n");
        let times = election_times(&body, 10_000);
        let (tail_ms, seed) = times[9_989];
        let measures = [
            ("mean", mean, mean_ms(&times), MEAN_TOLERANCE),
            ("99.9th percentile", tail, tail_ms as f64, TAIL_TOLERANCE),
        ];
        for (name, published, here, tolerance) in measures {
            let off = percent_off(here, published);
            let row = format!(
                "{down} down, {name} | {published} | {here:.0} | {off:+.0} % | {tolerance} %"
            );
            assert!(off.abs() <= tolerance, "{row}");
            rows.push(row.replace('-', "−"));
        }
        example =
            format!("seed {seed}\n{body}at {}\nexpect leader none\nat {tail_ms}\n", tail_ms - 1);
    }
    let winner = leader(&RAFT.world(&example)).unwrap();
    let title = "Two nodes down: the election at the 99.9th percentile";
    table("election time in ms | published | here | difference | tolerance", &rows)
        + &figure(RAFT, title, &format!("{example}expect leader {winner}\n"))
}

#[test]
fn the_tolerance_notices_the_extra_round_trip_of_pre_vote() {
    let times = election_times(&format!("{WAN}crash n5"), 200);
    assert!(percent_off(mean_ms(&times), 475.0) > MEAN_TOLERANCE);
}

/// Five regions with a node in each.
struct Regions {
    names: [&'static str; 5],
    /// The upper triangle, by rows, in milliseconds.
    round_trips: [u64; 10],
}

const EUROPE: Regions = Regions {
    names: ["west1", "west2", "west3", "west4", "west6"],
    round_trips: [10, 8, 7, 14, 13, 9, 19, 7, 7, 14],
};
const AWS: Regions = Regions {
    names: ["Ireland", "California", "Singapore", "Canada", "São-Paulo"],
    round_trips: [136, 176, 72, 181, 173, 79, 173, 206, 321, 124],
};

impl Regions {
    fn pairs(&self) -> impl Iterator<Item = ([usize; 2], u64)> {
        (0..5).flat_map(|one| (one + 1..5).map(move |other| [one, other])).zip(self.round_trips)
    }

    /// A region's node is elected, and a client in the same region sends it a write.
    fn write(&self, leader: usize) -> String {
        let mut text = String::new();
        for (index, name) in self.names.iter().enumerate() {
            let client = if index == leader { " A" } else { "" };
            writeln!(text, "site {name} n{}{client}", index + 1).unwrap();
        }
        for ([one, other], ms) in self.pairs() {
            writeln!(text, "rtt {} {} {ms}", self.names[one], self.names[other]).unwrap();
        }
        let node = leader + 1;
        format!(
            "{text}clients 1\nnetwork delay 0..0\nset heartbeat 750\n\
             set election-timeout-min 2000\nset election-timeout-max 4000\n\
             timeout n{node} election\nat 2000\nexpect leader n{node}\ninvoke A put x 1\n"
        )
    }

    fn commit_ms(&self, subject: Subject, setting: &str, leader: usize) -> u64 {
        let mut world = subject.world(&format!("{setting}\n{}", self.write(leader)));
        let sent_ms = world.now_ms();
        run_until(&mut world, |world| world.history().records()[0].completion.is_some());
        world.now_ms() - sent_ms
    }

    /// A row with the latency by leader, which must be exactly the expected one.
    fn measured(&self, name: &str, subject: Subject, setting: &str, expected: [u64; 5]) -> String {
        let here = std::array::from_fn(|leader| self.commit_ms(subject, setting, leader));
        assert_eq!(here, expected, "{name}");
        row(name, here)
    }

    fn section(&self, rows: &[String]) -> String {
        let ms = self.commit_ms(RAFT, "", 0);
        let title = format!("A leader in {} commits in {ms} ms", self.names[0]);
        table(&format!("ms, by the leader's region | {}", self.names.join(" | ")), rows)
            + &figure(RAFT, &title, &format!("{}run {ms}\nexpect reply A ok\n", self.write(0)))
    }
}

fn row<const N: usize>(name: &str, cells: [u64; N]) -> String {
    format!("{name} | {}", cells.map(|cell| cell.to_string()).join(" | "))
}

fn europe() -> String {
    let (of_three, of_two) = ([8, 10, 7, 7, 14], [7, 9, 7, 7, 7]);
    let flexible = "set phase-1-quorum 4\nset phase-2-quorum 2";
    EUROPE.section(&[
        row("**published, quorum of 3**", of_three),
        EUROPE.measured("Raft here", RAFT, "", of_three),
        EUROPE.measured("Multi-Paxos here", MULTI_PAXOS, "", of_three),
        row("**published, quorum of 2**", of_two),
        EUROPE.measured("Multi-Paxos here, `phase-2-quorum 2`", MULTI_PAXOS, flexible, of_two),
    ])
}

fn aws() -> String {
    let second_nearest = std::array::from_fn(|leader| {
        let own = AWS.pairs().filter(|(pair, _)| pair.contains(&leader));
        let mut round_trips: Vec<_> = own.map(|(_, ms)| ms).collect();
        round_trips.sort_unstable();
        round_trips[1]
    });
    AWS.section(&[
        row("**round trip to the second nearest region**", second_nearest),
        AWS.measured("Raft here", RAFT, "", second_nearest),
        AWS.measured("Multi-Paxos here", MULTI_PAXOS, "", second_nearest),
    ])
}

const DELAY_MS: u64 = 10;

/// The kind and arrival time of each message between nodes, until the cluster is silent.
fn deliveries(subject: Subject, body: &str) -> Vec<(&'static str, u64)> {
    let (mut world, mut found) = (subject.world(body), Vec::new());
    while let Some(action) = world.next_action(Schedule::ByTime).filter(|next| next.at_ms < 10_000)
    {
        if let ActionKind::Deliver(id) = action.kind {
            let message = world.message(id).unwrap();
            if message.from.node().and(message.to.node()).is_some() {
                found.push((kind_name(world.descriptor(), message.kind), action.at_ms));
            }
        }
        world.apply(&action).unwrap();
    }
    found
}

fn commit() -> String {
    let body = format!(
        "nodes 5\nclients 1\nnetwork delay {DELAY_MS}..{DELAY_MS}\nset participants all\ninvoke A put x 1\n"
    );
    // The published delays and messages, and the extra messages that the page explains.
    let cases = [
        ("Two-phase commit", Subject("two_phase_commit"), 4, 12, 4),
        ("Paxos Commit", Subject("paxos_commit"), 5, 17, 2 + 7),
    ];
    let (mut rows, mut figures) = (Vec::new(), Vec::new());
    for (name, subject, delays, count, extra) in cases {
        let all = deliveries(subject, &body);
        let decided_ms = all.iter().rfind(|(kind, _)| *kind == "Decision").unwrap().1;
        let (delays_here, count_here) = (decided_ms / DELAY_MS, all.len() as u64);
        assert_eq!((delays_here, count_here), (delays, count + extra), "{name}: {all:?}");
        let kinds =
            ["Prepare", "Vote", "Phase2a", "Phase2b", "Decision", "Acknowledge"].map(|kind| {
                let count = all.iter().filter(|(other, _)| *other == kind).count();
                (count > 0).then(|| format!("{count} {kind}"))
            });
        let kinds = kinds.into_iter().flatten().collect::<Vec<_>>().join(", ");
        rows.push(row(&format!("{name}, message delays"), [delays, delays_here]));
        rows.push(row(&format!("{name}, messages"), [count, count_here]));
        let run = format!("{body}at {}\nexpect reply A ok\n", all.last().unwrap().1);
        figures.push(figure(subject, &format!("{name}: {kinds}"), &run));
    }
    table("one transaction | published | here", &rows) + &figures.join("\n")
}
