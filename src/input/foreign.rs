//! Separates the playground's addresses from those of other sites. Anyone can host the playground, so the
//! content of an address counts first, and its location only if the content is unknown.

use std::collections::BTreeSet;

use super::resolve::{LESSONS, resembles};
use super::target::Target;
use crate::protocols::{Entry, REGISTRY, wasm};
use crate::scenario::link::address::{Address, SUBJECTS};
use crate::scenario::link::is_versioned;

const PAGES: [&str; 5] = ["", "index.html", "compare.html", "consistency.html", "embed"];
const HOMES: [&str; 4] = ["playground", "consensus", "//localhost", "//127.0.0.1"];

/// For each address of one document, whether it is meant for the playground, even if it is damaged.
pub fn are_ours(addresses: &[&str]) -> Vec<bool> {
    let parsed: Vec<Address> = addresses.iter().map(|text| Address::parse(text)).collect();
    let by_content: Vec<bool> = parsed.iter().map(has_our_content).collect();
    let judged = || parsed.iter().zip(by_content.iter().copied());
    let homes: BTreeSet<&str> =
        judged().filter(|(_, is_ours)| *is_ours).map(|(address, _)| &*address.page).collect();
    let is_at_home = |Address { page, .. }: &Address| {
        let is_named = !page.contains("://") || HOMES.iter().any(|home| page.contains(home));
        homes.contains(&**page) || is_named && may_be_our_page(page)
    };
    judged()
        .map(|(address, is_ours)| is_ours || has_subject(address) && is_at_home(address))
        .collect()
}

fn may_be_our_page(page: &str) -> bool {
    let (folder, file) = page.rsplit_once('/').unwrap_or(("", page));
    PAGES.contains(&file) || file.contains("playground") || folder.ends_with(":/")
}

fn is_protocol(name: &str) -> bool {
    resembles(name, REGISTRY.iter().map(Entry::id).chain([wasm::BUILT_IN]))
}

fn is_scenario_name(name: &str) -> bool {
    name.split_once('/').is_some_and(|(folder, name)| is_protocol(folder) && !is_placeholder(name))
}

/// True if a value is only a placeholder, as in `?lesson=NAME` or before the braces of a template.
fn is_placeholder(value: &str) -> bool {
    !value.contains(|c: char| c.is_alphanumeric() && !c.is_uppercase())
}

fn has_our_content(address: &Address) -> bool {
    let is_page = may_be_our_page(&address.page);
    match Target::of(address) {
        Some(Target::Packed(link)) => {
            // Another site's anchor for a version number continues with a digit, or looks like `v1.x`.
            let payload = link.split_once('.').unwrap_or_default().1;
            let is_word = payload.starts_with(|c: char| c.is_ascii_alphabetic() && c != 'x');
            files::is_packed_run(&link) || is_page && is_word
        }
        Some(Target::Script(script)) => {
            [".cut-", "-read-", "-write-", "1.end"].iter().any(|part| script.contains(part))
        }
        Some(Target::Text(text)) => files::opens_scenario(&text),
        Some(Target::BuiltIn(name)) => is_scenario_name(&name),
        Some(Target::Setup(_)) => {
            is_page
                && (address.get("protocol").is_some_and(is_protocol)
                    || address.get("nodes").is_some())
        }
        Some(Target::Lesson(id)) => is_page && resembles(&id, LESSONS.iter().map(|item| &*item.id)),
        Some(Target::Comparison(link)) if is_versioned(&link) => files::is_packed_run(&link),
        Some(Target::Comparison(id)) => !is_placeholder(&id),
        None => (address.parameters.iter())
            .any(|(name, value)| resembles(name, ["scenario"]) && is_scenario_name(value)),
    }
}

fn has_subject(address: &Address) -> bool {
    let is_subject = |(name, value): &(String, String)| {
        resembles(name, SUBJECTS) && !is_placeholder(value.rsplit('/').next().unwrap_or_default())
    };
    address.parameters.iter().any(is_subject)
        || address.page.ends_with("consistency.html")
            && address.fragment.strip_prefix("s1.").is_some_and(|script| !script.is_empty())
}
