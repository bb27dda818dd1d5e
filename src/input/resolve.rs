//! Looks up the run that an address names, and validates the rest of the address.

use std::sync::LazyLock;

use files::Kind;
use stdx::{Phrase, Say};

use super::embed;
use super::names::no_such;
use super::target::Target;
use crate::course::{self, Item, Task};
use crate::protocols::{self, REGISTRY};
use crate::scenario::comparison::{Comparison, QUESTIONS};
use crate::scenario::link::address::Address;
use crate::scenario::link::script::Script;
use crate::scenario::link::{self, Link};
use crate::scenario::{Scenario, presets, program, text};

const PARAMETERS: [&str; 10] =
    ["scenario", "protocol", "lesson", "step", "view", "theme", "lang", "gallery", "ready", "with"];

/// The whole run in a [`Kind::Link`], [`Kind::Export`] or [`Kind::Replay`], whatever step it opens at. For a
/// comparison with `#v1.` that is the linked run, and for a lesson the run that it starts with.
///
/// # Errors
/// The text is damaged, or holds no run.
pub fn run_in(kind: Kind, text: &str) -> Result<Link, Phrase> {
    let run = match Target::in_file(kind, text)?.0 {
        Target::Lesson(id) => match lesson(&id)?.task {
            Task::Lesson(lesson) => run_of(&Target::BuiltIn(lesson.scenario))?,
            Task::Challenge(challenge) => run_of(&Target::Text(challenge.start))?,
            Task::Exercise(exercise) => {
                Some(unrecorded(program::read(&exercise.program).map_err(|error| error.said())?))
            }
        },
        target => run_of(&target)?,
    };
    run.ok_or_else(|| {
        "the address shows several runs; open one of them in the playground and share it".into()
    })
}

/// The run that an address names; `None` for a valid address without a run, such as a lesson.
///
/// # Errors
/// The page would refuse the address, or ignore a part of it.
pub fn check_address(address: &str) -> Result<Option<Link>, Phrase> {
    let parsed = Address::parse(address);
    let page = parsed.segments().next().unwrap_or_default();
    let mistakes: Vec<Phrase> = match page {
        "embed" => embed::mistakes(&parsed.parameters),
        _ => (parsed.parameters.iter())
            .filter_map(|(name, value)| check_parameter(&parsed, name, value).err())
            .collect(),
    };
    if !mistakes.is_empty() {
        return Err(format!("the address: {}", Phrase::join(mistakes, "; ")).into());
    }
    match Target::in_file(Kind::Link, address)?.0 {
        // Only a frame takes parameters such as `autoplay`.
        Target::Setup(_) if page != "embed" => run_of(&Target::Setup(parsed.query(&|_| true))),
        target => run_of(&target),
    }
}

fn unrecorded(scenario: Scenario) -> Link {
    Link { scenario, recorded: None }
}

fn run_of(target: &Target) -> Result<Option<Link>, Phrase> {
    let parse = |source| text::parse(source).map_err(|error| format!("the scenario: {error}"));
    match target {
        Target::Packed(packed) => {
            link::decode(packed).map(Some).map_err(|error| format!("the link: {error}").into())
        }
        Target::Text(source) => Ok(Some(unrecorded(parse(source)?))),
        Target::BuiltIn(id) => match presets::find(id) {
            Some(preset) => Ok(Some(unrecorded(parse(preset.text)?))),
            None => Err(no_such("scenario", id, presets::all().iter().map(|preset| preset.id))),
        },
        Target::Setup(query) => {
            Ok(link::from_query(query).map_err(|error| error.said())?.map(unrecorded))
        }
        Target::Lesson(id) => lesson(id).map(|_| None),
        Target::Script(name) | Target::Comparison(name) if name.is_empty() => Ok(None),
        Target::Script(script) => {
            Script::parse(script).map(|_| None).map_err(|error| error.message)
        }
        Target::Comparison(packed) if link::is_versioned(packed) => Comparison::decode(packed)
            .map(|_| None)
            .map_err(|error| format!("the link: {error}").into()),
        Target::Comparison(id) if QUESTIONS.iter().any(|(known, _)| known == id) => Ok(None),
        Target::Comparison(id) => Err(no_such("comparison", id, QUESTIONS.map(|(id, _)| id))),
    }
}

/// True for a known name, or a likely misspelling of one.
pub(super) fn resembles<'a>(name: &str, known: impl IntoIterator<Item = &'a str>) -> bool {
    let edits = (name.len() / 4).min(2);
    known.into_iter().any(|other| {
        other.len().abs_diff(name.len()) <= edits && strsim::osa_distance(name, other) <= edits
    })
}

pub(super) static LESSONS: LazyLock<Vec<Item>> = LazyLock::new(|| {
    let chapters = course::shipped::chapters().into_iter();
    chapters.flat_map(|(_, text)| course::parse(text)).flat_map(|chapter| chapter.items).collect()
});

fn lesson(id: &str) -> Result<Item, Phrase> {
    let found = LESSONS.iter().find(|item| item.id == id).cloned();
    found.ok_or_else(|| no_such("lesson", id, LESSONS.iter().map(|item| &*item.id)))
}

/// Unknown parameters may be the host's, so only misspellings of ours are mistakes.
fn check_parameter(address: &Address, name: &str, value: &str) -> Result<(), Phrase> {
    let is_comparison = address.segments().next() == Some("compare.html");
    let number = |least, most| match embed::is_number(value, least..=most) {
        true => Ok(()),
        false => Err(embed::unexpected(name, value, &format!("a number from {least} to {most}"))),
    };
    match name {
        "view" | "theme" | "lang" => embed::check_value(name, value),
        "at" | "cut" if is_comparison => number(0, 999_999_999),
        "at" => number(0, 999_999),
        "step" => match address.get("lesson").map(lesson) {
            Some(Ok(Item { task: Task::Lesson(lesson), .. })) => {
                number(1, lesson.steps.len() as u64)
            }
            _ => Ok(()),
        },
        "with" if is_comparison => check_partner(address, value),
        _ if !PARAMETERS.contains(&name) && resembles(name, PARAMETERS) => {
            Err(no_such("parameter", name, PARAMETERS))
        }
        _ => Ok(()),
    }
}

/// Validates the right side of a comparison.
fn check_partner(address: &Address, protocol: &str) -> Result<(), Phrase> {
    if address.fragment.is_empty() {
        return Err("`with` needs the link of a run after `#`".into());
    }
    let (place, _) = protocols::find(protocol)
        .ok_or_else(|| no_such("protocol", protocol, REGISTRY.iter().map(protocols::Entry::id)))?;
    // Source code and modules declare their own settings.
    if [protocols::PYTHON, protocols::wasm::ID].contains(&protocol) {
        return Ok(());
    }
    let scenario = Scenario::new(place);
    let settings = scenario.descriptor().settings;
    for (name, value) in &address.parameters {
        let Some(id) = name.strip_prefix("set.").filter(|id| *id != "rules.off") else { continue };
        let setting = (settings.iter().find(|setting| setting.id == id))
            .ok_or_else(|| no_such("setting", id, settings.iter().map(|setting| setting.id)))?;
        setting
            .parse(value)
            .map_err(|expected| embed::unexpected(name, value, expected.as_str()))?;
    }
    Ok(())
}
