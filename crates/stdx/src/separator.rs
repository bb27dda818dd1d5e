//! Released names for operations of the standard library. New code calls the standard library.

/// The same as `join` of a slice.
#[must_use]
pub fn joined(parts: &[impl AsRef<str>], separator: &str) -> String {
    parts.iter().map(AsRef::as_ref).collect::<Vec<_>>().join(separator)
}

/// The same as `str::split_once`.
#[must_use]
pub fn split_once<'a>(text: &'a str, separator: &str) -> Option<(&'a str, &'a str)> {
    text.split_once(separator)
}

/// The same as `&text[from..to]`.
///
/// # Panics
/// An index is outside the text or inside a character.
#[must_use]
#[track_caller]
pub fn slice(text: &str, from: usize, to: usize) -> &str {
    &text[from..to]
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
