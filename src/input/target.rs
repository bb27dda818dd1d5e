//! Determines what a URL or an exported file refers to. Nothing is looked up here, since the page fetches
//! scenarios and lessons by itself.

use files::Kind;
use stdx::{Phrase, phrase};

use super::export;
use crate::scenario::link::address::Address;
use crate::scenario::link::is_versioned;

/// The parameters of a frame that only change how its run is shown.
const APPEARANCE: [&str; 11] = [
    "at", "autoplay", "loop", "speed", "controls", "height", "loading", "poster", "program",
    "code", "module",
];

pub enum Target {
    /// A share link.
    Packed(String),
    /// A scenario's text.
    Text(String),
    /// The name of a built-in scenario.
    BuiltIn(String),
    /// A query with `protocol`.
    Setup(String),
    /// The name of a lesson, challenge or exercise.
    Lesson(String),
    /// A script for the interactive consistency figure; empty for the first script.
    Script(String),
    /// The name of a built-in comparison, or a link from `c1.` on; empty for the first.
    Comparison(String),
}

impl Target {
    /// The subject of a link, export or replay, and the address that names it.
    pub fn in_file(kind: Kind, text: &str) -> Result<(Target, Address), Phrase> {
        let address = Address::parse(match kind {
            Kind::Export => return Ok((export::in_json(text)?, Address::parse(""))),
            Kind::Replay => export::in_replay(text)?,
            _ => text,
        });
        let target = Target::of(&address).ok_or_else(|| {
            phrase!(
                "the address names no run; expected {0}",
                "`#v1.…`, `?scenario=…`, `?protocol=…`"
            )
        })?;
        Ok((target, address))
    }

    /// The target that a URL names. If it names several, the one that the page opens.
    pub fn of(address: &Address) -> Option<Target> {
        let get = |name| address.get(name).map(str::to_owned);
        let fragment = address.fragment.clone();
        let segments: Vec<&str> = address.segments().take(3).collect();
        let scenario = address.get("scenario").filter(|it| !it.is_empty()).map(Target::of_scenario);
        let setup = || Target::Setup(address.query(&|name| !APPEARANCE.contains(&name)));
        match segments[..] {
            ["consistency.html", ..] => Some(Target::Script(fragment)),
            _ if is_versioned(&fragment) && fragment.starts_with('s') => {
                Some(Target::Script(fragment))
            }
            _ if is_versioned(&fragment) && fragment.starts_with('c') => {
                Some(Target::Comparison(fragment))
            }
            _ if is_versioned(&fragment) => Some(Target::Packed(fragment)),
            ["compare.html", ..] => Some(Target::Comparison(get("ready").unwrap_or_default())),
            _ if get("consistency").is_some() => get("consistency").map(Target::Script),
            ["embed", ..] if get("compare").is_some() => {
                Target::of(&Address::parse(&comparison_address(address.get("compare")?)))
            }
            ["embed", ..] if scenario.is_some() => scenario,
            _ if get("protocol").is_some() => Some(setup()),
            _ if get("lesson").is_some() => get("lesson").map(Target::Lesson),
            [name, folder, "s"] if scenario.is_none() => {
                Some(Target::BuiltIn(format!("{folder}/{name}")))
            }
            _ => scenario,
        }
    }

    /// The value of the attribute `scenario`.
    pub fn of_scenario(value: &str) -> Target {
        let fragment = value.split_once('#').map_or(value, |(_, fragment)| fragment);
        if is_versioned(fragment) && !files::opens_scenario(value) {
            Target::Packed(fragment.to_owned())
        } else if value.contains('\n') || value.starts_with("protocol ") {
            Target::Text(format!("{value}\n"))
        } else {
            Target::BuiltIn(value.to_owned())
        }
    }
}

/// The address that the attribute `compare` stands for.
pub fn comparison_address(value: &str) -> String {
    match value.find(['?', '#']) {
        Some(start) => format!("compare.html{}", &value[start..]),
        None if is_versioned(value) => format!("compare.html#{value}"),
        None if value.is_empty() || value.ends_with("compare.html") => "compare.html".to_owned(),
        None => format!("compare.html?ready={value}"),
    }
}
