//! Reads histories from text, and writes them as JSON lines.
//!
//! [`read`] detects Jepsen's EDN, JSON and logs, Porcupine's key-value lines, etcd's robustness reports,
//! Plume's text, and this crate's own JSON lines and CSV. Errors name their line. The module does no IO.

mod coverage;
mod csv;
mod csv_values;
mod detection;
mod edn_json;
mod error;
mod etcd_robustness;
mod events;
mod fields;
mod file;
mod folder;
mod jepsen_history;
mod jepsen_log;
mod jepsen_maps;
mod jsonl;
mod jsonl_writer;
mod maps;
mod object_types;
mod operations;
mod plume;
mod preview;
mod recorded;
mod subjects;
mod timestamps;
mod unknown_fields;
mod value_types;

pub use csv::is_table;
pub use error::FileError;
pub use file::{BYTES_MAX, HistoryFile, OPERATIONS_MAX, Reading, read, read_as};
pub use folder::{RUN_FILES, history_in, omitted_from};
pub use jsonl_writer::write;
pub use preview::Preview;
pub use recorded::{FORMATS, Format, Recorded, client_name, named};
pub use subjects::{SUBJECTS, Subject};
pub use tables::Mapping;
