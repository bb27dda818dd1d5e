//! Splitting a short text at a separator, without the standard library's two-way search: that is 2.5 KB of
//! WebAssembly, and pays only in long texts.

/// Like `str::split_once`, for a separator that is not empty.
#[must_use]
#[inline(never)]
pub fn split_once<'a>(text: &'a str, separator: &str) -> Option<(&'a str, &'a str)> {
    let is_it = |bytes: &[u8]| bytes == separator.as_bytes();
    let at = text.as_bytes().windows(separator.len()).position(is_it)?;
    Some((text.get(..at)?, text.get(at + separator.len()..)?))
}

#[cfg(test)]
mod tests {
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
