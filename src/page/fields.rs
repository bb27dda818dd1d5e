//! The fields of a form as the page sends them. A function in a lazily loaded part takes no JavaScript
//! object, so a form arrives as one string: `name=value` for each field, or for each member of a list, with
//! NUL between them.

/// A form's fields.
#[derive(Clone, Copy)]
pub(crate) struct Fields<'a>(pub(crate) &'a str);

impl<'a> Fields<'a> {
    /// The members of a list.
    #[inline(never)]
    pub(crate) fn all(self, name: &str) -> Vec<&'a str> {
        self.0.split('\0').filter_map(|field| field.strip_prefix(name)?.strip_prefix('=')).collect()
    }

    /// The members of a list of pairs, which JavaScript writes as `key,value`.
    pub(crate) fn pairs(self, name: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.all(name).into_iter().filter_map(|pair| pair.split_once(','))
    }

    /// A field's value; empty if there is no such field.
    pub(crate) fn get(self, name: &str) -> &'a str {
        self.all(name).pop().unwrap_or_default()
    }

    /// True if a checkbox is ticked.
    pub(crate) fn is_on(self, name: &str) -> bool {
        self.get(name) == "true"
    }
}
