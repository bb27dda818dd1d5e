//! Validates the attributes of an embedded run. The element must read them before the core is loaded, so
//! `www/embed/attributes.js` has the same rules; a test compares the two.

use std::ops::RangeInclusive;

use language::perhaps;
use stdx::Phrase;

use super::names::no_such;
use super::target::Target;
pub use super::target::comparison_address;

/// The attributes of `<consensus-playground>`, which are also the parameters of a frame.
pub const ATTRIBUTES: &[&str] = &[
    "scenario",
    "protocol",
    "nodes",
    "seed",
    "at",
    "autoplay",
    "loop",
    "speed",
    "controls",
    "theme",
    "lang",
    "height",
    "loading",
    "poster",
    "program",
    "view",
    "consistency",
    "code",
    "module",
    "compare",
];

/// A message for each unknown attribute and invalid value. The run itself is not looked up.
pub fn mistakes(attributes: &[(String, String)]) -> Vec<Phrase> {
    let has_scenario =
        attributes.iter().any(|(name, value)| name == "scenario" && !value.is_empty());
    let mistake = |(name, value): &(String, String)| match &**name {
        "nodes" | "seed" if has_scenario => {
            Some(format!("`{name}` needs `protocol`; a scenario sets this in its own text").into())
        }
        _ => check_value(name, value).err(),
    };
    attributes.iter().filter_map(mistake).collect()
}

/// The address that the attribute `scenario` stands for; `None` if its value is a scenario's text.
pub fn scenario_address(value: &str) -> Option<String> {
    match Target::of_scenario(value) {
        Target::Packed(link) => Some(format!("#{link}")),
        Target::BuiltIn(id) => Some(format!("?scenario={id}")),
        _ => None,
    }
}

pub(super) fn check_value(name: &str, value: &str) -> Result<(), Phrase> {
    let expect = |is_valid: bool, expected: &str| match is_valid || value.is_empty() {
        true => Ok(()),
        false => Err(unexpected(name, value, expected)),
    };
    let one_of = |words: &[&str]| {
        expect(words.contains(&value), &format!("one of {}", words.join(", ")))
            .map_err(|message| perhaps(value, words.iter().copied()).after(message))
    };
    let lower = value.to_ascii_lowercase();
    match name {
        "scenario" => expect(
            !matches!(Target::of_scenario(value), Target::BuiltIn(_))
                || value
                    .split_once('/')
                    .is_some_and(|(folder, id)| is_name(folder, "_-") && is_name(id, "_-")),
            "the name of a built-in scenario, a link from v1. on, or a scenario's text",
        ),
        "consistency" | "compare" => Ok(()),
        "protocol" => expect(is_name(value, "_"), "a protocol's name"),
        "nodes" | "seed" => expect(is_number(value, 0..=u64::MAX), "a whole number"),
        "at" => expect(
            match value.strip_suffix("ms") {
                Some(ms) => is_number(ms.strip_suffix(' ').unwrap_or(ms), 0..=10_000_000),
                None => is_number(value, 0..=100_000),
            },
            "a number of steps up to 100000, or a time such as 300ms",
        ),
        "autoplay" | "loop" | "program" | "code" => expect(
            ["true", "false", "1", "0", "yes", "no", name].contains(&value),
            "no value, true or false",
        ),
        "speed" => expect(is_speed(value), "a number from 0.25 to 8"),
        "controls" => one_of(&["all", "watch", "play", "none"]),
        "theme" => one_of(&["auto", "light", "dark"]),
        "loading" => one_of(&["lazy", "eager", "click"]),
        "view" => one_of(&["figure", "circle", "lanes", "table"]),
        "lang" => expect(matches!(lower.split(['-', '_']).next(), Some("en" | "zh")), "en or zh"),
        "height" => expect(
            is_number(value.strip_suffix("px").unwrap_or(value), 200..=2000),
            "200 to 2000 pixels",
        ),
        "poster" => expect(is_url(&lower, &["data:image/"]), "the address of a picture"),
        "module" => expect(is_url(&lower, &["data:", "blob:"]), "the address of a .wasm file"),
        _ => Err(no_such("attribute", name, ATTRIBUTES.iter().copied())),
    }
}

pub(super) fn unexpected(name: &str, value: &str, expected: &str) -> Phrase {
    format!("`{name}`: expected {expected}, found “{value}”").into()
}

pub(super) fn is_number(text: &str, range: RangeInclusive<u64>) -> bool {
    !text.starts_with('+') && text.parse().is_ok_and(|number| range.contains(&number))
}

fn is_name(text: &str, signs: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c))
}

fn is_speed(text: &str) -> bool {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let millionths = format!("{whole}{fraction:0<6.6}");
    is_number(fraction, 0..=u64::MAX) && is_number(&millionths, 250_000..=8_000_000)
}

/// True for a relative address, one on the web, and one with any of these other beginnings.
fn is_url(text: &str, others: &[&str]) -> bool {
    !text.split_once(':').is_some_and(|(scheme, _)| is_name(scheme, "_+.-"))
        || ["http:", "https:"].iter().chain(others).any(|start| text.starts_with(start))
}
