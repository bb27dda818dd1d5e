//! Finds out why a program cannot start. The system's error does not say which file is missing.

use std::fs::File;
use std::io::Read;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

/// The most bytes of a `#!` line that Linux reads.
const FIRST_LINE_BYTES_MAX: u64 = 256;

/// Checks that the program and its interpreter exist and are executable.
pub(crate) fn check(program: &Path) -> Result<(), String> {
    let problem = match find(program) {
        Ok(file) => interpreter_problem(&file),
        Err(problem) => Some(format!("the program {problem}")),
    };
    problem.map_or(Ok(()), |it| Err(format!("{} cannot be started: {it}", program.display())))
}

fn find(program: &Path) -> Result<PathBuf, &'static str> {
    let is_executable = |file: &Path| {
        file.metadata().is_ok_and(|it| it.is_file() && it.permissions().mode() & 0o111 != 0)
    };
    if program.components().count() == 1 {
        // Without PATH, the system searches its own default folders, so the program is not looked up here.
        let Some(folders) = std::env::var_os("PATH") else { return Ok(program.to_owned()) };
        let mut files = std::env::split_paths(&folders).map(|folder| folder.join(program));
        files.find(|file| is_executable(file)).ok_or(match program.is_file() {
            true => "is not in PATH; write ./ before the name of a file in this folder",
            false => "is not in PATH",
        })
    } else if is_executable(program) {
        Ok(program.to_owned())
    } else if program.is_dir() {
        Err("is a folder")
    } else if program.exists() {
        Err("is not executable; try `chmod +x`")
    } else {
        Err("does not exist")
    }
}

fn interpreter_problem(script: &Path) -> Option<String> {
    let mut start = Vec::new();
    File::open(script).ok()?.take(FIRST_LINE_BYTES_MAX).read_to_end(&mut start).ok()?;
    let start = String::from_utf8_lossy(&start);
    let (line, _) = start.strip_prefix("#!")?.split_once('\n')?;
    let words: Vec<&str> = line.split([' ', '\t']).filter(|word| !word.is_empty()).collect();
    let is_name =
        |word: &str| !word.starts_with('-') && !word.contains(['=', '$', '"', '\'', '\\']);
    let through_env = match words[..] {
        [env, "-S", name, ..] if env.ends_with("/env") => Some(name.trim_end()),
        [env, name, ..] if env.ends_with("/env") => Some(name),
        _ => None,
    };
    words.first().copied().into_iter().chain(through_env.filter(|it| is_name(it))).find_map(
        |name| {
            let problem = find(Path::new(name)).err()?;
            Some(match name.strip_suffix('\r') {
                Some(name) => {
                    format!("a carriage return follows its interpreter {name}; use Unix line ends")
                }
                None => format!("its interpreter {name}, named after `#!`, {problem}"),
            })
        },
    )
}
