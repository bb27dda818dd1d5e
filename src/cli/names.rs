//! Names that a person may use, and what was perhaps meant by one that nothing has: `list`, completion in
//! shells, and suggestions.

use std::env;
use std::ffi::OsStr;
use std::io::stdout;
use std::path::{Path, absolute};

use clap::{Command, ValueEnum};
use clap_complete::engine::{
    ArgValueCompleter, CompletionCandidate, PathCompleter, ValueCompleter,
};
use clap_complete::env::Shells;
use consensus_playground::protocols::{self, REGISTRY, wasm};
use consensus_playground::scenario::{presets, text};
use serde_json::json;

use crate::cli::{Diagnostic, Ending, say};

/// The name of the variable by which a shell asks for completions.
pub(super) const ASKS: &str = "COMPLETE";
/// Names less alike than this have nothing to do with each other.
const ALIKE: f64 = 0.8;

/// A shell that can be taught.
#[derive(Clone, Copy, ValueEnum)]
pub(super) enum Shell {
    Bash,
    Elvish,
    Fish,
    Powershell,
    Zsh,
}

/// Lists the shipped scenarios of one protocol or of all.
pub(super) fn list(protocol: Option<&str>, as_json: bool) -> Result<Ending, Diagnostic> {
    // The scenarios of modules are named after the built-in one.
    let protocol = protocol.map(|name| if name == wasm::ID { wasm::BUILT_IN } else { name });
    if let Some(name) = protocol.filter(|name| *name != wasm::BUILT_IN)
        && protocols::find(name).is_none()
    {
        let names: Vec<&str> = REGISTRY.iter().map(protocols::Entry::id).collect();
        let names = names.join(", ");
        return Err(format!("there is no protocol “{name}”; expected one of: {names}").into());
    }
    let is_asked = |id: &str| protocol.is_none_or(|name| id.split('/').next() == Some(name));
    let shown: Vec<_> = presets::all()
        .into_iter()
        .filter(|preset| is_asked(preset.id) && preset.is_listed())
        .collect();
    let width = shown.iter().map(|preset| preset.id.len()).max().unwrap_or_default();
    for preset in shown {
        let scenario = text::parse(preset.text).map_err(|error| error.to_string())?;
        let title = scenario.name();
        if as_json {
            say!("{}", json!({ "name": preset.id, "title": title }));
        } else {
            say!("{:width$}  {title}", preset.id);
        }
    }
    Ok(Ending::Held)
}

/// The name that is most like a word, if one is.
pub(super) fn near<'a>(word: &str, names: &[&'a str]) -> Option<&'a str> {
    // `figure-8` and `figure-8.txt` mean `raft/figure-8`, too.
    let last = |name: &str| name.rsplit('/').next().unwrap_or_default().to_owned();
    let word = word.strip_suffix(".txt").unwrap_or(word);
    let likeness = |name: &str| {
        let whole = strsim::jaro_winkler(word, name);
        if word.contains('/') { whole } else { whole.max(strsim::jaro_winkler(word, &last(name))) }
    };
    let likenesses = names.iter().map(|name| (likeness(name), *name));
    let best = likenesses.max_by(|(one, _), (other, _)| one.total_cmp(other))?;
    (best.0 > ALIKE).then_some(best.1)
}

/// Prints what makes a shell ask this program how a line may go on.
pub(super) fn completions(shell: Shell, command: &Command) -> Result<Ending, Diagnostic> {
    let shells = Shells::builtins();
    let name = shell.to_possible_value().map_or(String::new(), |value| value.get_name().to_owned());
    let shell = shells.completer(&name).ok_or_else(|| format!("{name} is not supported"))?;
    // One that was called by its folder is not found by its name alone.
    let called = env::args_os().next().unwrap_or_else(|| command.get_name().into());
    let called = Path::new(&called);
    let is_name = called.components().count() == 1;
    let program = if is_name { called.to_owned() } else { absolute(called).unwrap_or_default() };
    let (name, program) = (command.get_name(), program.to_string_lossy());
    shell
        .write_registration(ASKS, name, name, &program, &mut stdout())
        .map_err(|error| Diagnostic::new(error.to_string()))?;
    Ok(Ending::Held)
}

/// A command whose arguments complete to protocols, scenarios and files.
pub(super) fn completed(command: Command) -> Command {
    command.mut_args(|argument| match argument.get_id().as_str() {
        "protocol" => argument.add(ArgValueCompleter::new(protocol_names)),
        "what" => argument.add(ArgValueCompleter::new(|begun: &OsStr| {
            protocol_names(begun).into_iter().chain(scenario_names(begun)).collect::<Vec<_>>()
        })),
        "file" => argument.add(ArgValueCompleter::new(scenario_names)),
        _ => argument,
    })
}

fn protocol_names(begun: &OsStr) -> Vec<CompletionCandidate> {
    beginning(begun, REGISTRY.iter().map(protocols::Entry::id).chain([wasm::BUILT_IN]))
}

fn scenario_names(begun: &OsStr) -> Vec<CompletionCandidate> {
    let mut found =
        beginning(begun, presets::all().iter().filter(|it| it.is_listed()).map(|preset| preset.id));
    found.extend(PathCompleter::file().complete(begun));
    found
}

fn beginning<'a>(begun: &OsStr, names: impl Iterator<Item = &'a str>) -> Vec<CompletionCandidate> {
    let begun = begun.to_string_lossy();
    names.filter(|name| name.starts_with(&*begun)).map(CompletionCandidate::new).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_by_what_is_like_it() {
        let names = ["raft/figure-8", "raft/leader-election", "abd/write-then-read"];
        for (word, name) in [
            ("raft/figur-8", Some("raft/figure-8")),
            ("figure-8", Some("raft/figure-8")),
            ("figure-8.txt", Some("raft/figure-8")),
            ("raft/leader_election", Some("raft/leader-election")),
            ("zzz", None),
            ("", None),
        ] {
            assert_eq!(near(word, &names), name, "{word}");
        }
    }
}
