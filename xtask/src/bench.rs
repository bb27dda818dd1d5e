//! `cargo xtask bench`: runs the benchmarks, group by group, and prints or writes their tables.

use anyhow::{Context, Result, bail};
use clap::Args;
use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use xshell::{Cmd, cmd};

use crate::project::Project;
use crate::setup;

/// The file whose tables `--write` replaces, and between which lines.
const RESULTS: &str = "tests/benches/results.md";
const MARKER: &str = "<!-- figures -->";
/// The mark for the cost of an action as clusters grow.
const GROWTH_MARKER: &str = "<!-- growth -->";
/// The mark for the cost of checking a history.
const HISTORIES_MARKER: &str = "<!-- histories -->";

/// The mark for exploring.
const EXPLORE_MARKER: &str = "<!-- explore -->";

/// The options of `cargo xtask bench`.
#[derive(Args)]
pub struct Options {
    /// Replace the tables in tests/benches/results.md.
    #[arg(long)]
    write: bool,
    /// Measure only runs, the page, embeds and the editor.
    #[arg(long)]
    page: bool,
    /// Measure only a slow network, `render`, Why, the tables of failures and designs, SQL, and programs.
    #[arg(long)]
    tools: bool,
    /// Measure only what an action costs as clusters grow, and the modules' bytes.
    #[arg(long)]
    growth: bool,
    /// Measure only what checking histories costs.
    #[arg(long)]
    histories: bool,
    /// Measure only exploring.
    #[arg(long)]
    explore: bool,
    /// Measure only raft-rs beside the built-in Raft.
    #[arg(long)]
    modules: bool,
}

/// One line of JSON that a benchmark printed.
struct Figure {
    name: String,
    value: f64,
    unit: String,
    note: String,
}

/// Runs all benchmarks and prints their table.
pub fn run(project: &Project, options: &Options) -> Result<()> {
    let shell = &project.shell;
    setup::npm_packages(project)?;
    if options.tools {
        return tools(project, options.write);
    }
    if options.growth {
        return growth(project, options.write);
    }
    if options.histories {
        return histories(project, options.write);
    }
    if options.explore {
        return explore(project, options.write);
    }
    if options.modules {
        return modules(project, options.write);
    }
    let chromium = setup::chromium(project)?;
    let chromium_version = cmd!(shell, "{chromium} --version").quiet().ignore_stderr().read()?;
    // It says where it was built for after its number.
    let version = chromium_version.split_whitespace().take(2).collect::<Vec<_>>().join(" ");
    let machine = machine(project, &format!(", {version}"))?;
    // Everything is built first: a compiler at work would spoil the figures.
    cmd!(shell, "cargo build --release --locked").run()?;
    let core = executable(project, "core")?;
    let actions = executable(project, "actions")?;

    let mut figures = Vec::new();
    println!("\n== native ==");
    collect(cmd!(shell, "{core} --bench"), &mut figures)?;
    println!("\n== WebAssembly in Node ==");
    collect(
        cmd!(shell, "node tests/benches/wasm.mjs").env("ACTIONS_BINARY", actions),
        &mut figures,
    )?;
    println!("\n== the page in Chromium ==");
    for script in ["page", "embeds", "writing"] {
        let page = cmd!(shell, "node tests/benches/{script}.mjs")
            .env("CHROMIUM_PATH", &chromium)
            .env("PLAYGROUND_BINARY", project.binary("release"));
        collect(page, &mut figures)?;
    }

    let table = format!("{machine}\n\n{}", table(&figures));
    println!("\n{table}");
    if options.write {
        write(&project.root.join(RESULTS), MARKER, &table)?;
    }
    if options.page {
        return Ok(());
    }
    tools(project, options.write)?;
    growth(project, options.write)?;
    histories(project, options.write)?;
    explore(project, options.write)?;
    modules(project, options.write)
}

/// The times that a user waits for a download or a tool: a table for each script.
fn tools(project: &Project, is_written: bool) -> Result<()> {
    let shell = &project.shell;
    cmd!(shell, "cargo build --release --locked --package node --example broadcast").run()?;
    let _node = shell.push_env("NODE_BINARY", project.target.join("release/examples/broadcast"));
    let _browser = shell.push_env("CHROMIUM_PATH", setup::chromium(project)?);
    crate::dist::write(project, &project.root.join(crate::dist::FOLDER), None)?;
    for name in ["loading", "render", "why", "failures", "design-table", "sql", "programs"] {
        println!("\n== {name} ==");
        let marker = format!("<!-- {name} -->");
        command_table(
            project,
            &format!("tests/benches/{name}.mjs"),
            is_written.then_some(&marker),
        )?;
    }
    Ok(())
}

/// Searches of a WebAssembly module, natively and in Chromium: a table of its own.
fn modules(project: &Project, is_written: bool) -> Result<()> {
    println!("\n== modules, natively and in Chromium ==");
    let _browser = project.shell.push_env("CHROMIUM_PATH", setup::chromium(project)?);
    command_table(project, "tests/benches/modules.mjs", is_written.then_some("<!-- modules -->"))
}

/// The cost of an action as clusters grow, natively and in Node: a table of its own.
fn growth(project: &Project, is_written: bool) -> Result<()> {
    println!("\n== growing clusters, natively and in Node ==");
    let script = "tests/benches/growth.mjs";
    own_table(project, "actions", script, is_written.then_some(GROWTH_MARKER))
}

/// The cost of checking a history, natively and in Node: a table of its own.
fn histories(project: &Project, is_written: bool) -> Result<()> {
    println!("\n== histories, natively and in Node ==");
    let script = "tests/benches/histories.mjs";
    own_table(project, "histories", script, is_written.then_some(HISTORIES_MARKER))?;
    command_table(project, "tests/benches/models.mjs", is_written.then_some("<!-- models -->"))
}

/// The explorer's speed, natively, in Node and against another checker: a table of its own.
fn explore(project: &Project, is_written: bool) -> Result<()> {
    println!("\n== exploring, natively and in Node ==");
    let script = "tests/benches/explore.mjs";
    own_table(project, "explore", script, is_written.then_some(EXPLORE_MARKER))?;
    command_table(project, "tests/benches/spin.mjs", is_written.then_some("<!-- spin -->"))?;
    command_table(project, "tests/benches/designs.mjs", is_written.then_some("<!-- designs -->"))?;
    command_table(project, "tests/benches/parallel.mjs", is_written.then_some("<!-- parallel -->"))
}

/// The table of a script that takes turns with the program built from a benchmark, and between which
/// lines it goes, if it is kept.
fn own_table(project: &Project, bench: &str, script: &str, marker: Option<&str>) -> Result<()> {
    script_table(project, script, ("ACTIONS_BINARY", executable(project, bench)?), marker)
}

/// The table of a script that runs the release binary.
fn command_table(project: &Project, script: &str, marker: Option<&str>) -> Result<()> {
    cmd!(project.shell, "cargo build --release --locked").run()?;
    script_table(project, script, ("PLAYGROUND_BINARY", project.binary("release")), marker)
}

fn script_table(
    project: &Project,
    script: &str,
    (variable, binary): (&str, PathBuf),
    marker: Option<&str>,
) -> Result<()> {
    let shell = &project.shell;
    let machine = machine(project, "")?;
    let mut figures = Vec::new();
    collect(cmd!(shell, "node {script}").env(variable, binary), &mut figures)?;
    let table = format!("{machine}\n\n{}", table(&figures));
    println!("\n{table}");
    match marker {
        Some(marker) => write(&project.root.join(RESULTS), marker, &table),
        None => Ok(()),
    }
}

/// Builds a benchmark and returns its program, whose name has a hash that only Cargo knows.
fn executable(project: &Project, bench: &str) -> Result<PathBuf> {
    let shell = &project.shell;
    // Dev-dependencies change the library's build, and the files of a cdylib have no hash in their names. In
    // one folder, this build and that of the release binary would replace each other for every table.
    let messages = cmd!(
        shell,
        "cargo bench --no-run --locked --package benches --all-features --bench {bench}"
    )
    .arg("--message-format=json-render-diagnostics")
    .env("CARGO_TARGET_DIR", project.target.join("benches"))
    .read()?;
    messages
        .lines()
        .filter_map(|line| serde_json::from_str::<Value>(line).ok())
        .filter(|message| message["target"]["name"] == bench)
        .find_map(|message| message["executable"].as_str().map(PathBuf::from))
        .with_context(|| format!("Cargo does not say where it put the benchmark {bench}"))
}

/// Runs a benchmark, passes on what it prints and keeps the figures among it.
fn collect(command: Cmd<'_>, figures: &mut Vec<Figure>) -> Result<()> {
    let what = command.to_string();
    let mut process = Command::from(command).stdout(Stdio::piped()).spawn()?;
    let output = process.stdout.take().context("the output was piped")?;
    let before = figures.len();
    for line in BufReader::new(output).lines() {
        let line = line?;
        println!("{line}");
        figures.extend(figure(&line));
    }
    if !process.wait()?.success() {
        bail!("`{what}` failed; the message above says why");
    }
    if figures.len() == before {
        bail!("`{what}` printed no figure");
    }
    Ok(())
}

/// The figure on a line, if there is one.
fn figure(line: &str) -> Option<Figure> {
    let value: Value = serde_json::from_str(line).ok()?;
    Some(Figure {
        name: value["name"].as_str()?.to_owned(),
        value: value["value"].as_f64()?,
        unit: value["unit"].as_str()?.to_owned(),
        note: value["note"].as_str()?.to_owned(),
    })
}

/// The machine of the measurement: figures mean nothing without it.
fn machine(project: &Project, browser: &str) -> Result<String> {
    let shell = &project.shell;
    let cores = std::thread::available_parallelism()?;
    let rustc = cmd!(shell, "rustc --version").quiet().read()?;
    let node = cmd!(shell, "node --version").quiet().read()?;
    let (system, processor) = (std::env::consts::OS, std::env::consts::ARCH);
    let rustc = rustc.split_whitespace().take(2).collect::<Vec<_>>().join(" ");
    let load = match std::fs::read_to_string("/proc/loadavg") {
        Ok(text) => format!(", load {}", text.split(' ').next().unwrap_or_default()),
        Err(_) => String::new(),
    };
    Ok(format!("{cores} cores, {system} {processor}, {rustc}, Node {node}{browser}{load}."))
}

fn table(figures: &[Figure]) -> String {
    let mut lines = vec!["| figure | value | |".to_owned(), "|---|--:|---|".to_owned()];
    for Figure { name, value, unit, note } in figures {
        let value = rounded(*value);
        let cell = if unit.is_empty() { value } else { format!("{value} {unit}") };
        lines.push(format!("| {name} | {cell} | {note} |"));
    }
    lines.join("\n")
}

/// Three digits that count, and all of those before the point, in groups.
fn rounded(value: f64) -> String {
    let places = match value.abs() {
        size if size < 10.0 => 2,
        size if size < 100.0 => 1,
        _ => 0,
    };
    let text = format!("{value:.places$}");
    let (whole, rest) = text.split_at(text.find('.').unwrap_or(text.len()));
    let mut grouped = String::new();
    for (place, digit) in whole.chars().enumerate() {
        let left = whole.len() - place;
        if place > 0 && left % 3 == 0 && digit.is_ascii_digit() {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped + rest
}

/// Replaces what stands between the two markers.
fn write(path: &Path, marker: &str, table: &str) -> Result<()> {
    let text = std::fs::read_to_string(path)
        .with_context(|| format!("could not read {}", path.display()))?;
    let parts: Vec<&str> = text.split(marker).collect();
    let [before, _, after] = parts[..] else {
        bail!("{} must have the line {marker} twice", path.display());
    };
    let text = format!("{before}{marker}\n{table}\n{marker}{after}");
    std::fs::write(path, text).with_context(|| format!("could not write {}", path.display()))?;
    println!("{} has the new table.", path.display());
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_readable() {
        for (value, text) in [
            (0.4283, "0.43"),
            (98.67, "98.7"),
            (964.7, "965"),
            (1007221.0, "1,007,221"),
            (100.0, "100"),
        ] {
            assert_eq!(rounded(value), text);
        }
    }

    #[test]
    fn only_figures_are_kept() {
        assert!(figure("seek   time: [270 µs]").is_none());
        assert!(figure(r#"{"name":"seek"}"#).is_none());
        let line = r#"{"name":"seek","value":270,"unit":"µs","note":""}"#;
        assert_eq!(figure(line).map(|figure| figure.value), Some(270.0));
    }
}
