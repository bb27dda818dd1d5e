//! The commands of the tests' programs in Python.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

pub fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

/// The interpreter itself. Where `python3` is a script that looks for one, it takes longer than the program.
static PYTHON: LazyLock<OsString> = LazyLock::new(|| {
    let asked = ["-c", "import sys; print(sys.executable, end='')"];
    let output = Command::new("python3").args(asked).output().unwrap();
    String::from_utf8(output.stdout).unwrap().into()
});

/// A program in Python, which finds the library beside the examples.
pub fn program(file: &str) -> Vec<OsString> {
    let library = folder("../../examples/nodes/python");
    let is_example = library.join(file).exists();
    let path = if is_example { library.join(file) } else { folder("tests/nodes").join(file) };
    let mut paths = OsString::from("PYTHONPATH=");
    paths.push(library);
    let compiled = concat!("PYTHONPYCACHEPREFIX=", env!("CARGO_TARGET_TMPDIR"));
    vec!["env".into(), compiled.into(), paths, PYTHON.clone(), "-S".into(), path.into()]
}
