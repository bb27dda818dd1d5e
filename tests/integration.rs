//! The integration tests, in one binary: each further binary would compile the shared code and link again.

mod api;
mod command;
mod common;
mod consistency;
mod explore;
mod history_files;
mod interfaces;
mod lints;
mod protocols;
mod scenario;
mod stored;
