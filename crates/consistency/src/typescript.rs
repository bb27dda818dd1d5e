//! Generates TypeScript declarations of serialised types, so that tests can compare them with the
//! committed files.

use std::collections::BTreeMap;
use std::path::Path;

use ts_rs::{Config, TS, TypeVisitor};

/// The TypeScript declarations of the visited types and their dependencies, by type name.
pub struct Declared {
    config: Config,
    types: BTreeMap<String, String>,
}

impl Default for Declared {
    fn default() -> Self {
        // Declare 64-bit integers as `number`, not `bigint`: our counts stay far below 2^53.
        Declared { config: Config::new().with_large_int("number"), types: BTreeMap::new() }
    }
}

impl TypeVisitor for Declared {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let name = T::ident(&self.config);
        // Built-in types, such as numbers and strings, have no output path and need no declaration.
        if T::output_path().is_none() || self.types.contains_key(&name) {
            return;
        }
        let docs = T::docs().unwrap_or_default();
        // Put the closing brace on its own line, or wasm-bindgen keeps indenting the following declarations.
        let declaration = T::decl(&self.config).replace(", }", ",\n}");
        self.types.insert(name, format!("{docs}export {declaration}\n"));
        T::visit_dependencies(self);
    }
}

impl Declared {
    /// Asserts that the file at `path`, relative to the crate, holds these declarations. Under
    /// `cargo xtask update`, rewrites the file instead.
    pub fn check(&self, path: &str) {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
        let mut text = "// Written from the Rust types by their tests; do not edit.\n".to_owned();
        for declaration in self.types.values() {
            text.push('\n');
            for line in declaration.lines() {
                text.push_str(line.trim_end());
                text.push('\n');
            }
        }
        let written = std::fs::read_to_string(&path).unwrap_or_default();
        if written != text && std::env::var_os("UPDATE_GOLDENS").is_some_and(|value| value == "1") {
            return std::fs::write(&path, &text).unwrap();
        }
        assert!(
            written == text,
            "{} is not what the Rust types say: run `cargo xtask update`",
            path.display()
        );
    }
}
