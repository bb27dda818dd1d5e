//! `failures`: the table of what happens when a site fails or is cut off.

use clap::Args;
use serde_json::{Value, json};
use stdx::Phrase;

use crate::columns::print_columns;
use crate::modules::replay_command;
use crate::options::RunOptions;
use crate::progress::ProgressLine;
use crate::{Diagnostic, Ending, output, report, say};
use consensus_playground::experiments::failures::{
    Cell, Experiment, Latencies, Row, SEEDS, SEEDS_MAX, Table,
};
use consensus_playground::scenario::link::{self, Link};
use stdx::wording::counted;

const AFTER_HELP: &str = "\
The table is a measurement, not a check: the command succeeds whatever it shows.
A run without sites, or one in which no write succeeds, is bad input.

Examples:
  consensus-playground failures raft/two-data-centres
  consensus-playground failures sites.txt --seeds 100 --json";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct FailuresArguments {
    #[command(flatten)]
    run: RunOptions,
    /// The number of runs of each row, besides those that look for the worst case.
    #[arg(long, value_name = "COUNT", default_value_t = SEEDS)]
    #[arg(value_parser = seed_count)]
    seeds: u32,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

/// Also takes `1..COUNT`, as `sweep` does.
fn seed_count(text: &str) -> Result<u32, String> {
    let count = text.strip_prefix("1..").unwrap_or(text).parse().ok();
    let count = count.filter(|count| (1..=SEEDS_MAX).contains(count));
    count.ok_or_else(|| format!("expected a number from 1 to {SEEDS_MAX}"))
}

pub fn execute(arguments: &FailuresArguments) -> Result<Ending, Diagnostic> {
    let run = arguments.run.read()?;
    let refused = |why: Phrase| format!("{}: {why}", run.name);
    let mut experiment = Experiment::new(&run.scenario, arguments.seeds).map_err(refused)?;
    let mut progress = ProgressLine::new();
    let table = loop {
        experiment.advance().inspect_err(|_| progress.clear()).map_err(refused)?;
        progress.update(|_| {
            format!("{} of {}", experiment.seeds_done(), counted(arguments.seeds, "seed"))
        });
        if let Some(table) = experiment.is_done().then(|| experiment.table()).flatten() {
            break table;
        }
    };
    progress.clear();
    let mut links = Vec::new();
    for (index, row) in table.rows.iter().enumerate() {
        let scenario = experiment.scenario(index, row.seed, &[]).map_err(refused)?;
        links.push(link::encode(&Link { scenario, recorded: None }));
    }
    match arguments.json {
        true => report::json(to_json(&table, &links), None),
        false => print(&table, &links),
    }
    Ok(Ending::Done)
}

fn english(phrases: &[Phrase]) -> Vec<String> {
    phrases.iter().map(Phrase::to_string).collect()
}

fn to_json(table: &Table, links: &[String]) -> Value {
    let times = |it: &Latencies| it.sites.iter().map(|site| site.total_ms).collect::<Vec<_>>();
    let cell = |Cell { text, details, mood }: &Cell| {
        let details = english(details);
        json!({ "text": text, "details": details, "mood": mood })
    };
    let row = |(row, link): (&Row, &String)| {
        json!({
            "name": row.name,
            "fault": row.fault,
            "site": row.site.map(|site| &table.sites[site]),
            "between": row.between.map(|sites| sites.map(|site| &table.sites[site])),
            "cells": row.cells.iter().map(cell).collect::<Vec<_>>(),
            "measures": row.measures,
            "seed": row.seed,
            "latencyMs": times(&row.latencies),
            "link": link,
        })
    };
    json!({
        "sites": table.sites,
        "runs": table.runs,
        "remarks": english(&table.remarks),
        "latencyMs": times(&table.latencies),
        "rows": table.rows.iter().zip(links).map(row).collect::<Vec<_>>(),
    })
}

fn line(first: String, rest: impl Iterator<Item = String>) -> Vec<String> {
    [first].into_iter().chain(rest).collect()
}

fn print(table: &Table, links: &[String]) {
    let mut lines = vec![english(&table.headings)];
    for Row { name, cells, .. } in &table.rows {
        lines.push(line(name.to_string(), cells.iter().map(|cell| cell.text.to_string())));
        for index in 0..cells.iter().map(|cell| cell.details.len()).fold(0, usize::max) {
            let detail = |cell: &Cell| cell.details.get(index).map(|it| format!("  {it}"));
            lines.push(line(String::new(), cells.iter().map(|it| detail(it).unwrap_or_default())));
        }
    }
    print_columns(&lines);
    say!("{}", english(&table.remarks).join(" "));
    say!("");
    let times = |name: &Phrase, latencies: &Latencies| {
        line(name.to_string(), latencies.sites.iter().map(|site| site.text.to_string()))
    };
    let mut lines = vec![
        line("Write latency, by the client's site".to_owned(), table.sites.iter().cloned()),
        times(&table.latencies.heading, &table.latencies),
    ];
    lines.extend(table.rows.iter().map(|row| times(&row.name, &row.latencies)));
    print_columns(&lines);
    say!("The latencies during a failure are those of one run:");
    for (row, link) in table.rows.iter().zip(links) {
        say!("{}, seed {}: {}", row.name, row.seed, replay_command(link));
    }
}
