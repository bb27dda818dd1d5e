//! Histories, the input of every checker, and the sequential specification of their operations.
//!
//! A [`History`] is a list of [`Record`]s, each a [`Command`] with its [`Answer`] and the times of its call
//! and return. An [`Object`] names the data type, and [`perform`] defines the effect of each operation.

pub(crate) mod compile;
pub(crate) mod evidence;
pub(crate) mod intern;
pub(crate) mod label;
mod object;
mod record;
mod semantics;
pub(crate) mod specification;
pub(crate) mod writers;

pub(crate) use label::label_width;
pub use label::{LABEL_MAX, label, short};
pub use object::{OBJECTS, Object};
pub use record::{Answer, Command, Contents, History, Record, Step, Text, Value};
pub use semantics::{Cells, Deed, Told, perform};
