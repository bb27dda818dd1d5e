//! Files that only one test has.

use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};

/// A new path that ends with a name. Tests are threads of one process, and may ask for the same name.
pub fn unused_path(name: &str) -> PathBuf {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let name = format!("{}-{}-{name}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
    PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name)
}

/// A file that is gone when it is dropped.
pub struct Scratch(PathBuf);

impl Scratch {
    pub fn new(name: &str, bytes: &[u8]) -> Scratch {
        let path = unused_path(name);
        std::fs::write(&path, bytes).unwrap();
        Scratch(path)
    }

    pub fn path(&self) -> &str {
        self.0.to_str().unwrap()
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

#[test]
fn two_files_of_one_name_do_not_meet() {
    let kept = Scratch::new("same.txt", b"kept");
    drop(Scratch::new("same.txt", b"dropped"));
    assert_eq!(std::fs::read(kept.path()).unwrap(), b"kept");
}
