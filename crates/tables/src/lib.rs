//! Tables as databases and spreadsheets export them.
#![doc = include_str!("../README.md")]

pub mod cell;
mod listing;
mod mapping;
mod rows;
mod table;
mod time;

pub use listing::{LISTED_MAX, listed};
pub use mapping::{IGNORE, Mapping};
pub use rows::{Cell, Row, UnclosedQuote};
pub use table::{DELIMITERS, LINES_ABOVE_MAX, Table, is_table_name, title};
pub use time::{Clock, DateOrder, TimeError, Timestamp, timestamp};
