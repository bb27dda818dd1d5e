//! The fields of a form as the page sends them. A lazily loaded function cannot take a JavaScript object, so
//! a form arrives as one string of `name=value` items, separated by NUL. A list repeats its name for each
//! element.

/// A form's fields, as `name=value` items separated by NUL.
#[derive(Clone, Copy)]
pub(crate) struct Fields<'a>(pub(crate) &'a str);

impl<'a> Fields<'a> {
    /// All values of the field `name`, in order: the elements of a list.
    #[inline(never)]
    pub(crate) fn all(self, name: &str) -> Vec<&'a str> {
        self.0.split('\0').filter_map(|field| field.strip_prefix(name)?.strip_prefix('=')).collect()
    }

    /// The elements of the list `name`, each split into a pair. JavaScript writes a pair as `key,value`.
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
