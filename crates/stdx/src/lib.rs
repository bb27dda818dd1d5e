//! Containers, hashes, algorithms, text formats and translatable messages that know nothing of protocols.

pub mod added;
pub mod compact_sort;
pub mod conclusion;
pub mod delta_debugging;
pub mod fingerprint_table;
pub mod mermaid;
pub mod meter;
pub mod one_line;
mod phrase;
pub mod scc;
pub mod sorted_map;
pub mod stable_hash;
pub mod text_file;
pub mod wording;

#[cfg(feature = "typescript")]
pub use phrase::Untranslated;
pub use phrase::{Composed, Marked, Phrase, Say, serialise_with_parts};
