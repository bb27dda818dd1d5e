//! Writes the TypeScript declarations of what is serialised, for tests that compare them with the
//! committed ones.

use std::collections::BTreeMap;
use std::path::Path;

use ts_rs::{Config, TS, TypeVisitor};

/// Declarations by name: types that were given, and all that they are made of.
pub struct Declared {
    config: Config,
    types: BTreeMap<String, String>,
}

impl Default for Declared {
    fn default() -> Self {
        // No count of ours comes near to what a JavaScript number cannot hold.
        Declared { config: Config::new().with_large_int("number"), types: BTreeMap::new() }
    }
}

impl TypeVisitor for Declared {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let name = T::ident(&self.config);
        // Numbers, texts and lists have no file and need no declaration.
        if T::output_path().is_none() || self.types.contains_key(&name) {
            return;
        }
        let docs = T::docs().unwrap_or_default();
        // wasm-bindgen indents after a line that ends with `{`, and stops only at one that begins with `}`.
        let declaration = T::decl(&self.config).replace(", }", ",\n}");
        self.types.insert(name, format!("{docs}export {declaration}\n"));
        T::visit_dependencies(self);
    }
}

impl Declared {
    /// Compares the declarations with a file below the crate's folder; writes it where it shall be new.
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
        if std::env::var_os("UPDATE_GOLDENS").is_some_and(|value| value == "1") {
            std::fs::write(&path, &text).unwrap();
        }
        let written = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(
            written == text,
            "{} is not what the Rust types say: run `UPDATE_GOLDENS=1 cargo test --workspace --lib types`",
            path.display()
        );
    }
}
