//! Short lists of the lines or columns that a reader left out.

/// The most items that [`listed`] spells out.
pub const LISTED_MAX: usize = 8;

/// Joins the first items by commas, and ends with “…” if there are more.
pub fn listed(items: impl IntoIterator<Item = String>) -> String {
    let mut shown: Vec<String> = items.into_iter().take(LISTED_MAX + 1).collect();
    if let Some(last) = shown.get_mut(LISTED_MAX) {
        "…".clone_into(last);
    }
    shown.join(", ")
}
