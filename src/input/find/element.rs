//! Extracts what can be checked from one `<consensus-playground>` element.

use crate::input::embed::{self, ATTRIBUTES};

use super::Claim;

/// The global attributes of HTML, and those of frameworks that have no prefix.
const GLOBAL: &str = "accesskey autocapitalize autofocus class classname contenteditable dir draggable \
    exportparts hidden id inert is itemid itemprop itemref itemscope itemtype key markdown nonce \
    part popover ref role slot spellcheck style suppresshydrationwarning tabindex title translate xmlns";
const PREFIXES: [&str; 7] = ["data-", "aria-", "on", "v-", "x-", "hx-", "ng-"];

pub(super) fn claims(mut attributes: Vec<(String, String)>) -> Vec<Claim> {
    let written = attributes.len();
    // HTML splits an expression in braces at its spaces, and takes the pieces for attributes.
    let has_pieces = attributes
        .iter()
        .any(|(_, value)| value.starts_with('{') && !value.ends_with('}') || is_escaped(value));
    attributes.retain(|(name, value)| {
        !is_computed(value) && (ATTRIBUTES.contains(&&**name) || !has_pieces && !is_foreign(name))
    });
    let mut claims: Vec<Claim> =
        embed::mistakes(&attributes).into_iter().map(Claim::Mistake).collect();
    // A script can give a run to an element that has an id or a binding.
    let needs_run = claims.is_empty() && written > 0 && written == attributes.len();
    attributes.retain(|attribute| embed::mistakes(std::slice::from_ref(attribute)).is_empty());
    let missing =
        "the element shows nothing; expected `scenario`, `protocol`, `consistency` or `compare`";
    claims.extend(run(&attributes).or(needs_run.then(|| Claim::Mistake(missing.into()))));
    claims
}

/// True if a template or a script gives the element its run, or one of our attributes.
pub(super) fn is_partly_computed(attributes: &[(String, String)]) -> bool {
    // Frameworks write `:scenario`, `v-bind:scenario` or `[scenario]`.
    let is_ours = |name: &str| {
        ATTRIBUTES
            .contains(&name.rsplit([':', '.', '[']).next().unwrap_or(name).trim_end_matches(']'))
    };
    let is_unknown = |(name, value): &(String, String)| {
        is_ours(name) && (is_computed(value) || is_foreign(name))
    };
    attributes.iter().any(is_unknown)
        || !attributes.is_empty() && claims(attributes.to_vec()).is_empty()
}

fn run(attributes: &[(String, String)]) -> Option<Claim> {
    let get =
        |name: &str| attributes.iter().find(|(other, _)| other == name).map(|(_, value)| value);
    let filled = |name: &str| get(name).filter(|value| !value.is_empty());
    let text = |text| Claim::Text { text, is_block: false };
    if let Some(comparison) = get("compare") {
        return Some(Claim::Address(embed::comparison_address(comparison)));
    }
    if let Some(script) = get("consistency") {
        return Some(Claim::Address(format!("consistency.html#{}", script.rsplit('#').next()?)));
    }
    if let Some(scenario) = filled("scenario") {
        return Some(
            embed::scenario_address(scenario)
                .map_or_else(|| text(format!("{scenario}\n")), Claim::Address),
        );
    }
    let line = |name| filled(name).map(|value| format!("{name} {value}\n"));
    filled("protocol")
        .map(|_| text(["protocol", "nodes", "seed"].into_iter().filter_map(line).collect()))
}

fn is_foreign(name: &str) -> bool {
    GLOBAL.split(' ').any(|global| global == name)
        || PREFIXES.iter().any(|prefix| name.starts_with(prefix))
        || !name.starts_with(|c: char| c.is_ascii_alphabetic())
        || name.contains([':', '.'])
}

/// True if an attribute value is filled in by a template, or is abbreviated as an example.
fn is_computed(value: &str) -> bool {
    is_escaped(value)
        || !value.contains('\n') && ["{", "<%", "<?", "…"].iter().any(|sign| value.contains(sign))
}

/// True for a value in a string of a program or of JSON, whose quotation marks have a backslash.
fn is_escaped(value: &str) -> bool {
    value.starts_with("\\\"") || value.starts_with("\\'")
}
