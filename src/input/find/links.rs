//! Finds the playground's addresses anywhere in a text.

use crate::input;
use crate::scenario::link::{self, LinkError};

use super::{Claim, Found, Lines};

/// Finds the playground's URLs in a text. With `joins`, links that a mail program has wrapped over several
/// lines are rejoined. In a published document such a link is broken.
pub(super) fn addresses(text: &str, lines: &Lines<'_>, joins: bool) -> Vec<Found> {
    let (mut offsets, mut candidates) = (Vec::new(), Vec::new());
    let mut offset = 0;
    while offset < text.len() {
        let word = first_word(&text[offset..]);
        let start = word.find("://").and_then(|end| word[..end].rfind("http")).unwrap_or(0);
        let address = word[start..].trim_end_matches(['.', ',', ';']);
        let is_candidate = address.contains(['#', '?', '%'])
            || address.contains("/s/")
            || files::is_packed_run(address);
        // A link that is abbreviated as an example, such as `#v1.…`, is not checked.
        if is_candidate && !word.contains('…') {
            offsets.push(offset + start);
            candidates.push(address);
        }
        offset = text.ceil_char_boundary(offset + word.len().max(1));
    }
    let found = offsets.into_iter().zip(&candidates).zip(input::are_ours(&candidates));
    found
        .filter(|(_, is_ours)| *is_ours)
        .map(|((offset, address), _)| {
            let whole = joins.then(|| with_continuation(address, &text[offset..])).flatten();
            lines.found_at(offset, Claim::Address(whole.unwrap_or(address).to_owned()))
        })
        .collect()
}

fn first_word(text: &str) -> &str {
    let mut is_fragment = false;
    let end = text.char_indices().find(|&(offset, c)| match c {
        '#' => std::mem::replace(&mut is_fragment, true),
        ',' | ';' => is_fragment || text[offset + 1..].starts_with("http"),
        // Markdown's escape inside a link.
        '\\' => !text[offset + 1..].starts_with(['_', '&']),
        _ => c.is_whitespace() || "\"'<>`()[]{}|（）【】《》「」“”，。；：、！？".contains(c),
    });
    &text[..end.map_or(text.len(), |(offset, _)| offset)]
}

/// The start of `text` that completes a share link that is cut off.
fn with_continuation<'a>(address: &str, text: &'a str) -> Option<&'a str> {
    let Err(LinkError::Truncated { missing: Some(missing) }) = link::decode(address) else {
        return None;
    };
    let mut characters = text[address.len()..]
        .char_indices()
        .take_while(|(_, c)| *c != '#')
        .filter(|(_, c)| c.is_ascii_alphanumeric() || "-_".contains(*c));
    let whole = &text[..=address.len() + characters.nth(missing - 1)?.0];
    link::decode(whole).is_ok().then_some(whole)
}
