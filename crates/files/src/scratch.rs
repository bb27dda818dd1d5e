//! Temporary files for another program to read.

use std::path::Path;
use std::{fs, io};

use tempfile::TempDir;

/// A new temporary folder. Dropping it removes the folder.
pub struct Scratch(TempDir);

impl Scratch {
    /// Creates the folder with these files, by their relative paths.
    ///
    /// # Errors
    /// The system's temporary folder cannot be written.
    pub fn with<'a>(
        files: impl IntoIterator<Item = (&'a str, impl AsRef<[u8]>)>,
    ) -> io::Result<Self> {
        let folder = TempDir::with_prefix("consensus-playground-")?;
        for (name, content) in files {
            let path = folder.path().join(name);
            path.parent().map_or(Ok(()), fs::create_dir_all)?;
            fs::write(path, content)?;
        }
        Ok(Scratch(folder))
    }

    /// The folder's path.
    pub fn path(&self) -> &Path {
        self.0.path()
    }
}
