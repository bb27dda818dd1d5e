//! Splits a pasted URL into its parts, and removes what chat and mail programs have added to it.

use std::fmt::Write;

use super::strip::{fully_decoded, is_versioned, percent_decode, unwrapped};

/// The parameters that name something to open.
pub(crate) const SUBJECTS: [&str; 6] =
    ["scenario", "protocol", "lesson", "consistency", "compare", "ready"];
const TRACKERS: &str =
    "ref ref_src source from si s t spm trk igsh igshid mibextid mkt_tok isappinstalled scene usp";
const TRACKER_PREFIXES: [&str; 6] = ["utm_", "mc_", "mtm_", "pk_", "share_", "_"];

/// True for a parameter that other sites append to count clicks.
pub(super) fn is_tracker(name: &str) -> bool {
    name.ends_with("clid")
        || TRACKER_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
        || TRACKERS.split(' ').any(|tracker| tracker == name)
}

pub struct Address {
    /// The part before the query; may be relative or empty.
    pub page: String,
    /// Decoded names and values.
    pub parameters: Vec<(String, String)>,
    /// The decoded part after `#`. It may have trailing text, which the fragment's own parser removes.
    pub fragment: String,
}

impl Address {
    pub fn parse(text: &str) -> Address {
        // In a Markdown link the target comes last.
        let mut text = text.rsplit("](").next().unwrap_or_default().trim().to_owned();
        for _ in 0..3 {
            let has_subject = SUBJECTS.iter().any(|name| text.contains(&format!("{name}=")));
            if !has_subject && !text.contains('#') {
                text = percent_decode(redirect_target(&text).unwrap_or(&text));
            }
        }
        let is_bare = is_versioned(from_first_letter(&text)) && !text.contains("/#");
        let (rest, fragment) =
            if is_bare { ("", &*text) } else { text.split_once('#').unwrap_or((&text, "")) };
        let (page, query) = rest.split_once('?').unwrap_or((rest, ""));
        let page = page.trim_start_matches(|c: char| !c.is_ascii_alphanumeric());
        Address {
            page: unwrapped(page),
            parameters: parameters(query),
            fragment: from_first_letter(&fully_decoded(fragment)).to_owned(),
        }
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.parameters.iter().find(|(other, _)| other == name).map(|(_, value)| &**value)
    }

    /// The encoded query of the chosen parameters, with its `?`; empty if there is none.
    pub fn query(&self, is_chosen: &dyn Fn(&str) -> bool) -> String {
        let mut query = String::new();
        for (name, value) in self.parameters.iter().filter(|(name, _)| is_chosen(name)) {
            query.push(if query.is_empty() { '?' } else { '&' });
            for byte in format!("{name}={value}").bytes() {
                if byte.is_ascii_alphanumeric() || b"-_./,=".contains(&byte) {
                    query.push(char::from(byte));
                } else {
                    let _ = write!(query, "%{byte:02X}");
                }
            }
        }
        query
    }

    /// The segments of the page's path in reverse order, without `index.html`.
    pub fn segments(&self) -> impl Iterator<Item = &str> {
        without_punctuation(&self.page).rsplit('/').skip_while(|segment| *segment == "index.html")
    }
}

fn from_first_letter(text: &str) -> &str {
    text.trim_start_matches(|c: char| !c.is_alphanumeric())
}

/// Extracts the original URL from the redirect URL in which a mail filter has wrapped it as a parameter.
fn redirect_target(address: &str) -> Option<&str> {
    address[address.find("=http")? + 1..].split('&').next()
}

fn parameters(query: &str) -> Vec<(String, String)> {
    let mut found: Vec<(String, String)> = Vec::new();
    for part in query.split('&') {
        let (name, value) = name_and_value(part);
        let value = percent_decode(&value.replace('+', " "));
        if is_free_text(name, &value) {
            found.push((name.to_owned(), value));
            continue;
        }
        for part in unwrapped(&fully_decoded(part)).split(['&', '?']) {
            let (name, value) = name_and_value(part);
            if name.contains(char::is_alphanumeric) && !is_tracker(name) {
                found.push((name.to_owned(), value.replace('+', " ")));
            }
        }
    }
    if let Some((name, value)) = found.last_mut().filter(|(name, value)| !is_free_text(name, value))
    {
        let end = if value.is_empty() { name } else { value };
        end.truncate(without_punctuation(end).len());
    }
    found
}

fn name_and_value(part: &str) -> (&str, &str) {
    let part = part.trim_start_matches("amp;").trim_start_matches("amp%3B");
    part.split_once('=').unwrap_or((part, ""))
}

/// True for a value in which spaces and punctuation have a meaning.
fn is_free_text(name: &str, value: &str) -> bool {
    match name {
        "poster" | "module" | "set.rules.off" => true,
        "scenario" | "consistency" | "compare" => {
            value.contains("protocol ") || value.contains('#')
        }
        _ => false,
    }
}

/// Removes the punctuation and prose that follow a URL in a sentence. Any non-ASCII character ends the URL,
/// because Chinese text continues without a space.
fn without_punctuation(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_ascii() || ")]>\"'|".contains(c)).unwrap_or(text.len());
    let kept = text[..end].trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && c != '%');
    // An ellipsis marks a shortened address: `at=2…` is not step 2.
    if kept.is_empty() || text[end..].starts_with('…') { text } else { kept }
}
