//! Writes the output files of a command without losing anything of the user's.
//!
//! A path is checked before the work starts, and nothing on disk changes until there is content. The content
//! goes to a temporary file beside the target, which is then renamed.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use same_file::Handle;
use tempfile::NamedTempFile;

use crate::authorship::{is_earlier_output, signed_history};
use crate::read::GZIP;
use crate::{Diagnostic, Kind, kind_of};

/// As in Linux.
const SYMLINKS_MAX: usize = 40;

/// The option whose path is `-`.
static STDOUT_OWNER: OnceLock<String> = OnceLock::new();

/// True if an output has the path `-`. Any other text on standard output would then damage it.
pub fn is_stdout_reserved() -> bool {
    STDOUT_OWNER.get().is_some()
}

/// The inputs of one command, and the outputs that it has reserved.
pub struct Outputs {
    inputs: Vec<PathBuf>,
    reserved: Vec<(String, PathBuf)>,
    expected: Option<Vec<u8>>,
}

/// A checked path. Dropping it changes nothing on disk.
#[derive(Debug)]
pub struct Output {
    /// The option and the path, for messages.
    label: String,
    target: Target,
    kind: Kind,
}

#[derive(Debug)]
enum Target {
    /// A regular file or a new one, with symbolic links resolved.
    File(PathBuf),
    /// A device, pipe or inherited descriptor, which a rename would not reach.
    Device(PathBuf),
    /// Opening it again would give a second offset into a redirected file.
    Stdout,
}

impl Outputs {
    /// Starts with the command's inputs. `-` is standard input; a word that names no file is ignored.
    pub fn new(inputs: impl IntoIterator<Item: AsRef<Path>>) -> Self {
        let inputs = inputs.into_iter().map(|path| path.as_ref().to_owned()).collect();
        Outputs { inputs, reserved: Vec::new(), expected: None }
    }

    /// Also accepts a file that already has this content, whoever wrote it.
    #[must_use]
    pub fn expecting(self, content: impl AsRef<[u8]>) -> Self {
        Outputs { expected: Some(content.as_ref().to_owned()), ..self }
    }

    /// Checks the path that `option` names for content of this kind.
    ///
    /// # Errors
    /// The path cannot be written, is an input or another output, or holds anything but an earlier output of
    /// this kind.
    pub fn reserve(&mut self, option: &str, path: &Path, kind: Kind) -> Result<Output, Diagnostic> {
        let label = format!("{option} {}", path.display());
        let target = Target::of(path).map_err(|error| unwritable(&label, &error))?;
        if path == Path::new("-") {
            let owner = STDOUT_OWNER.get_or_init(|| option.to_owned());
            if owner != option {
                return Err(format!(
                    "{label}: {owner} writes to standard output; choose another path"
                )
                .into());
            }
        }
        if let Target::File(file) = &target {
            if let Some(conflict) = self.conflict(file, kind) {
                return Err(format!("{label}: {conflict}; choose another path").into());
            }
            check_permission(file).map_err(|error| unwritable(&label, &error))?;
            self.reserved.push((option.to_owned(), file.clone()));
        }
        Ok(Output { label, target, kind })
    }

    fn conflict(&self, file: &Path, kind: Kind) -> Option<String> {
        let own = identity(file);
        let is_same = |other: &Path| other == file || own.is_some() && identity(other) == own;
        if self.inputs.iter().any(|input| is_same(input)) {
            return Some("this file is an input of the command".to_owned());
        }
        if let Some((option, _)) = self.reserved.iter().find(|(_, other)| is_same(other)) {
            return Some(format!("{option} writes to the same file"));
        }
        if own.is_some() && own == Handle::stdout().ok() {
            return Some("standard output goes to the same file".to_owned());
        }
        fs::metadata(file).ok().filter(|it| it.len() > 0)?;
        if self.expected.is_some() && fs::read(file).ok() == self.expected {
            return None;
        }
        let found = match kind_of(file) {
            _ if is_gzip(file) => "compressed data",
            found if found == kind && is_earlier_output(file, kind) => return None,
            found if found == kind => {
                let found = found.description();
                return Some(format!("this file holds {found} that may be yours, or was edited"));
            }
            found => found.description(),
        };
        Some(format!("this file holds {found}, and would be replaced by {}", kind.description()))
    }
}

impl Target {
    fn of(path: &Path) -> io::Result<Self> {
        let is_below = |folders: &[&str]| folders.iter().any(|folder| path.starts_with(folder));
        if path == Path::new("-") || is_below(&["/dev/stdout", "/dev/fd/1"]) {
            return Ok(Target::Stdout);
        }
        match fs::metadata(path) {
            Ok(found) if found.is_dir() => Err(ErrorKind::IsADirectory.into()),
            Ok(found) if !found.is_file() || is_below(&["/dev/stderr", "/dev/fd"]) => {
                Ok(Target::Device(path.to_owned()))
            }
            Ok(_) => fs::canonicalize(path).map(Target::File),
            Err(error) if error.kind() == ErrorKind::NotFound => {
                resolve_new(path).map(Target::File)
            }
            Err(error) => Err(error),
        }
    }
}

impl Output {
    /// Replaces the file atomically. A history gets a checksum, by which a later command recognises it.
    ///
    /// # Errors
    /// The content could not be written; an earlier file is then unchanged.
    pub fn replace(&self, content: impl AsRef<[u8]>) -> Result<(), Diagnostic> {
        let signed =
            (self.kind == Kind::History).then(|| signed_history(content.as_ref())).flatten();
        let content = signed.as_ref().map_or(content.as_ref(), String::as_bytes);
        let written = self.open(content).and_then(|mut file| file.flush());
        self.check(written)
    }

    /// Replaces the file atomically by the start of a log, and returns it for appending, unbuffered. So an
    /// interrupted log keeps what was written. Pass the results of writing to [`Output::check`].
    ///
    /// # Errors
    /// The start could not be written; an earlier file is then unchanged.
    pub fn open(&self, start: &[u8]) -> io::Result<Box<dyn Write + Send>> {
        let mut stream: Box<dyn Write + Send> = match &self.target {
            Target::Stdout => Box::new(io::stdout()),
            Target::Device(path) => Box::new(File::options().append(true).open(path)?),
            Target::File(path) => match write_and_rename(path, start) {
                // A file that is mounted into a container, or lies in a read-only folder.
                Err(error) if forbids_rename(&error) => Box::new(File::create(path)?),
                renamed => return Ok(Box::new(renamed?)),
            },
        };
        stream.write_all(start)?;
        Ok(stream)
    }

    /// Turns the result of writing into a message. A closed pipe is no error.
    ///
    /// # Errors
    /// The option, the path and the cause.
    pub fn check(&self, result: io::Result<()>) -> Result<(), Diagnostic> {
        match result {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => {
                Err(unwritable(&self.label, &error))
            }
            _ => Ok(()),
        }
    }
}

fn forbids_rename(error: &io::Error) -> bool {
    use ErrorKind::{PermissionDenied, ReadOnlyFilesystem, ResourceBusy};
    matches!(error.kind(), PermissionDenied | ReadOnlyFilesystem | ResourceBusy)
}

fn write_and_rename(path: &Path, content: &[u8]) -> io::Result<File> {
    let mut temporary = temporary_beside(path)?;
    if let Ok(earlier) = fs::metadata(path) {
        // Some file systems have no permissions.
        let _ = temporary.as_file().set_permissions(earlier.permissions());
    }
    temporary.as_file_mut().write_all(content)?;
    temporary.as_file().sync_all()?;
    temporary.persist(path).map_err(|failure| failure.error)
}

/// The file gets the usual permissions, where `tempfile` by itself would make it private.
fn temporary_beside(path: &Path) -> io::Result<NamedTempFile> {
    tempfile::Builder::new().make_in(path.parent().unwrap_or(path), |name| File::create_new(name))
}

fn check_permission(file: &Path) -> io::Result<()> {
    match file.exists() {
        true => File::options().write(true).open(file).map(drop),
        false => temporary_beside(file).map(drop),
    }
}

/// The canonical path of a file that does not exist yet. A dangling symbolic link is followed.
fn resolve_new(path: &Path) -> io::Result<PathBuf> {
    if path.to_string_lossy().ends_with(std::path::is_separator) {
        return Err(ErrorKind::IsADirectory.into());
    }
    let mut path = std::path::absolute(path)?;
    for _ in 0..SYMLINKS_MAX {
        let Ok(target) = fs::read_link(&path) else { break };
        path.pop();
        path.push(target);
    }
    let (folder, name) = path.parent().zip(path.file_name()).ok_or(ErrorKind::NotFound)?;
    Ok(fs::canonicalize(folder)?.join(name))
}

/// Equal for two names of one file. Only regular files are opened, since opening a pipe would block.
fn identity(path: &Path) -> Option<Handle> {
    match path == Path::new("-") {
        true => Handle::stdin().ok(),
        false => path.is_file().then(|| Handle::from_path(path).ok())?,
    }
}

fn is_gzip(file: &Path) -> bool {
    let mut start = [0; GZIP.len()];
    File::open(file).and_then(|mut file| file.read_exact(&mut start)).is_ok() && start == GZIP
}

fn unwritable(label: &str, error: &io::Error) -> Diagnostic {
    Diagnostic::new(match error.kind() {
        ErrorKind::NotFound => format!("{label}: there is no such folder"),
        ErrorKind::IsADirectory => format!("{label}: expected a file, found a folder"),
        _ => format!("{label}: could not write: {error}"),
    })
}
