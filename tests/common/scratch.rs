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

/// A folder that is gone when it is dropped.
pub struct Folder(PathBuf);

impl Folder {
    /// A folder with these files, each by its relative path.
    pub fn with(files: &[(&str, &str)]) -> Folder {
        let folder = Folder(unused_path("folder"));
        std::fs::create_dir(&folder.0).unwrap();
        for (name, content) in files {
            let path = folder.0.join(name);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, content).unwrap();
        }
        folder
    }

    pub fn path(&self, name: &str) -> String {
        self.0.join(name).to_str().unwrap().to_owned()
    }

    pub fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.0.join(name)).unwrap()
    }

    /// The exit status, standard output and standard error of a line for `sh`, in which `$P` is the binary.
    #[cfg(unix)]
    pub fn shell(&self, line: &str) -> (i32, String, String) {
        let mut shell = std::process::Command::new("sh");
        shell
            .args(["-c", line])
            .current_dir(&self.0)
            .env("P", env!("CARGO_BIN_EXE_consensus-playground"));
        let output = shell.output().unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

#[test]
fn two_files_of_one_name_do_not_meet() {
    let kept = Scratch::new("same.txt", b"kept");
    drop(Scratch::new("same.txt", b"dropped"));
    assert_eq!(std::fs::read(kept.path()).unwrap(), b"kept");
}
