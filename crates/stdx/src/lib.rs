//! Containers, hashes, sorts and text formats that know nothing of protocols.

pub mod added;
pub mod compact_sort;
pub mod fingerprint_table;
pub mod mermaid;
pub mod sorted_map;
pub mod stable_hash;
pub mod text_file;
pub mod wording;
