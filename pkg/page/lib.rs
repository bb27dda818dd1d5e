//! Tells the build script of `consensus-playground` where Cargo has unpacked this crate's files.

/// The folder of this crate.
pub const FOLDER: &str = env!("CARGO_MANIFEST_DIR");
