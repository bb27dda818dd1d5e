//! Splitting and joining short texts. The standard library's ways pay only for long ones, and add 4 KB of
//! WebAssembly: a two-way search, and a copy of `join` for each type of text.

/// Like `join` of a slice.
#[must_use]
#[inline(never)]
pub fn joined(parts: &[impl AsRef<str>], separator: &str) -> String {
    let mut text = String::new();
    for (place, part) in parts.iter().enumerate() {
        text.push_str(if place == 0 { "" } else { separator });
        text.push_str(part.as_ref());
    }
    text
}

/// Like `str::split_once`, for a separator that is not empty.
#[must_use]
#[inline(never)]
pub fn split_once<'a>(text: &'a str, separator: &str) -> Option<(&'a str, &'a str)> {
    let is_it = |bytes: &[u8]| bytes == separator.as_bytes();
    let at = text.as_bytes().windows(separator.len()).position(is_it)?;
    Some((text.get(..at)?, text.get(at + separator.len()..)?))
}

/// Like `&text[from..to]`, whose message for a wrong place brings 3 KB of Unicode tables along.
///
/// # Panics
/// A place is outside the text or inside a character.
#[must_use]
#[inline(never)]
#[track_caller]
pub fn slice(text: &str, from: usize, to: usize) -> &str {
    text.get(from..to).expect("a text is cut between characters")
}

#[cfg(test)]
mod tests {
    #[test]
    fn it_joins_as_the_standard_library_does() {
        for parts in [&[][..], &[""], &["", "a"], &["a", "", "点"]] {
            assert_eq!(super::joined(parts, ", "), parts.join(", "));
        }
    }

    #[test]
    fn it_splits_where_the_standard_library_does() {
        for text in ["", "-", "->", "n1->n2", "a-->b->c", "节点->点", "a<->b", "a>-b"] {
            for separator in ["->", "<->", "点"] {
                assert_eq!(
                    super::split_once(text, separator),
                    text.split_once(separator),
                    "{text}"
                );
            }
        }
    }
}
