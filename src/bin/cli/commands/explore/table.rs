//! `explore --table`: the table of designs, as text, Markdown or JSON.

use serde_json::{Value, json};
use stdx::Phrase;
use stdx::conclusion::{INTERRUPTED, LIMIT};

use super::ExploreArguments;
use crate::columns::print_columns;
use crate::memory::MemoryLimit;
use crate::modules::replay_command;
use crate::progress::{Interruption, Watch};
use crate::{Diagnostic, Ending, options, output, report, say};
use consensus_playground::design_table::{
    CellView, HeadingView, Table, TableSearch, TableView, no_table,
};
use consensus_playground::explore::Counts;

pub(super) fn execute(arguments: &ExploreArguments) -> Result<Ending, Diagnostic> {
    if let Some(option) = arguments.workers.parallel_option() {
        return Err(format!("{option}: the cells of a table are searched on one thread").into());
    }
    let mut search = open(arguments)?;
    while search.present().is_some() {
        search_cell(&mut search, arguments);
    }
    let (view, conclusion) = (search.view(), search.conclusion());
    let link = |index| search.link(index);
    let links = (0..view.cells.len()).map(link).collect::<Result<Vec<_>, Phrase>>()?;
    if arguments.json {
        report::json(to_json(&search, &view, &links), Some(&conclusion));
    } else if arguments.markdown {
        markdown(&view, &links, &arguments.site).iter().for_each(|line| output::line(line));
    } else {
        print(&view, &links);
    }
    Ok(Ending::Concluded(conclusion))
}

fn open(arguments: &ExploreArguments) -> Result<TableSearch, Diagnostic> {
    let mut run = arguments.run.read_unchanged()?;
    let table = Table::read(&run.scenario).map_err(|error| run.in_table(error))?;
    let mut table = table.ok_or_else(|| format!("{}: {}", run.name, no_table()))?;
    run.scenario = table.start;
    let mut run = arguments.run.cluster.apply(run)?;
    run.scenario.config.clients = arguments.clients.unwrap_or(run.scenario.config.clients);
    options::validate(&run.scenario)?;
    (table.start, table.options) = (run.scenario.clone(), arguments.request_options());
    table.options.extend(arguments.depth.map(|depth| ("depth", depth.to_string())));
    TableSearch::new(table, arguments.limits().states).map_err(|error| run.in_table(error))
}

fn search_cell(search: &mut TableSearch, arguments: &ExploreArguments) {
    let memory = MemoryLimit::new(arguments.memory_limit);
    let watch = Watch { states: arguments.limits().states, is_walk: false, memory, deadline: None };
    let waited = watch.wait_for(&mut |states| {
        search.advance(states).then(|| search.running()).flatten().map(|view| Counts {
            distinct: view.distinct,
            depth: view.depth,
            ..Counts::default()
        })
    });
    match waited.ended_by {
        Some(Interruption::Memory) => {
            search.cut_short((LIMIT, "The search reached its limit of memory.".into()));
        }
        Some(_) => search.cut_short((INTERRUPTED, "The search was stopped by Ctrl-C.".into())),
        None => {}
    }
}

fn to_json(search: &TableSearch, view: &TableView, links: &[Option<String>]) -> Value {
    let cell = |(index, link): (usize, &Option<String>)| {
        let (columns, verdict) = (view.circumstances.len(), search.verdict(index));
        let mut cell = json!({
            "design": view.designs[index / columns].title.en,
            "circumstance": view.circumstances[index % columns].title.en,
            "conclusion": verdict.map(|it| &it.conclusion),
            "expected": search.expected(index),
            "budget": search.budget(index).to_string(),
            "distinct": verdict.map(|it| it.states),
        });
        if let Some((link, verdict)) = link.as_ref().zip(verdict) {
            (cell["link"], cell["property"]) = (json!(link), json!(verdict.property));
        }
        cell
    };
    json!({ "cells": links.iter().enumerate().map(cell).collect::<Vec<_>>(), "notes": view.notes })
}

fn verdict_of(cell: &CellView) -> String {
    let sign = match cell.state {
        "holds" => '✓',
        "violated" => '✗',
        _ => '?',
    };
    format!("{sign} {}", cell.failure.as_ref().map_or(cell.text.as_str(), |words| &words.en))
}

/// The scenario header lines and options that apply to the whole table, to each row and to each column, as
/// pairs of a title and the lines.
fn own_lines(view: &TableView) -> impl Iterator<Item = (&str, &str)> {
    let headings = view.designs.iter().chain(&view.circumstances);
    let named = headings.map(|it| (it.title.en.as_str(), it.lines.as_str()));
    [("All cells", view.table.lines.as_str())]
        .into_iter()
        .chain(named)
        .filter(|it| !it.1.is_empty())
}

fn print(view: &TableView, links: &[Option<String>]) {
    for words in
        [&view.table.title.en, &view.table.about.en].into_iter().filter(|it| !it.is_empty())
    {
        say!("{words}");
    }
    let titles = view.circumstances.iter().map(|it| it.title.en.clone());
    let mut lines = vec![[String::new()].into_iter().chain(titles).collect::<Vec<_>>()];
    for (design, cells) in view.designs.iter().zip(view.cells.chunks(view.circumstances.len())) {
        lines.push(
            [design.title.en.clone()].into_iter().chain(cells.iter().map(verdict_of)).collect(),
        );
    }
    print_columns(&lines);
    for (cell, link) in view.cells.iter().zip(links) {
        say!("{}: {}; {}", cell.title, verdict_of(cell), Phrase::join(cell.details.clone(), "; "));
        link.iter().for_each(|link| say!("  {}", replay_command(link)));
    }
    say!("");
    own_lines(view).for_each(|(name, lines)| say!("{name}: {lines}"));
    view.notes.iter().for_each(|note| report::note(note.as_str()));
}

/// Escapes the characters that Markdown would interpret in a cell.
fn escaped(text: &str) -> String {
    let escape = |it: char| "\\`*_[]<>|&~".contains(it).then_some('\\').into_iter().chain([it]);
    text.chars().flat_map(escape).collect()
}

fn markdown(view: &TableView, links: &[Option<String>], site: &str) -> Vec<String> {
    let row = |cells: Vec<String>| format!("| {} |", cells.join(" | "));
    let with_details = |first: String, details: &[String]| {
        let details = details.iter().filter(|it| !it.is_empty());
        details.fold(first, |cell, detail| format!("{cell}<br>{}", escaped(detail)))
    };
    let heading = |it: &HeadingView| {
        with_details(format!("**{}**", escaped(&it.title.en)), std::slice::from_ref(&it.about.en))
    };
    let (mut lines, columns) = (Vec::new(), view.circumstances.len());
    for (mark, words) in [("### ", &view.table.title.en), ("", &view.table.about.en)] {
        if !words.is_empty() {
            lines.extend([format!("{mark}{}", escaped(words)), String::new()]);
        }
    }
    lines.push(row(["Design".to_owned()]
        .into_iter()
        .chain(view.circumstances.iter().map(heading))
        .collect()));
    lines.push(row(vec!["---".to_owned(); columns + 1]));
    for (number, design) in view.designs.iter().enumerate() {
        let cell = |index: usize| {
            let verdict = escaped(&verdict_of(&view.cells[index]));
            let linked = links[index].as_ref().map(|link| format!("[{verdict}][{}]", label(link)));
            with_details(
                linked.unwrap_or(verdict),
                &Vec::from_iter(view.cells[index].details.iter().map(Phrase::to_string)),
            )
        };
        let cells = (number * columns..(number + 1) * columns).map(cell);
        lines.push(row([heading(design)].into_iter().chain(cells).collect()));
    }
    lines.extend([
        String::new(),
        escaped(Phrase::join(view.notes.clone(), " ").as_str()),
        String::new(),
    ]);
    lines.extend(own_lines(view).map(|(name, own)| format!("- {}: `{own}`", escaped(name))));
    lines.push(String::new());
    lines.extend(links.iter().flatten().map(|link| format!("[{}]: {site}#{link}", label(link))));
    lines
}

/// The label of a link, which differs from those of other tables in the same document.
fn label(link: &str) -> String {
    format!("run-{:08x}", crc32fast::hash(link.as_bytes()))
}
