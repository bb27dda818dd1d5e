//! The command line as tests call it.

use std::io::Write;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// Runs the binary with an input, to its end. Unless the test sets a time limit, `check` gets one that only a
/// hang reaches: with the default, a busy machine could make a verdict inconclusive.
pub fn playground(arguments: &[&str], input: Option<&[u8]>) -> Output {
    let mut arguments = arguments.to_vec();
    let has_limit = arguments.iter().any(|word| word.starts_with("--time-limit"));
    if arguments.len() > 1 && arguments[0] == "check" && !has_limit {
        arguments.insert(1, "--time-limit=300");
    }
    verbatim(&arguments, input)
}

/// Runs the binary with exactly these arguments.
pub fn verbatim(arguments: &[&str], input: Option<&[u8]>) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_consensus-playground"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // It may refuse before it reads.
    let _ = child.stdin.take().unwrap().write_all(input.unwrap_or_default());
    child.wait_with_output().unwrap()
}

/// The output of a command that must end with this code.
pub fn ends(code: i32, arguments: &[&str], input: Option<&str>) -> String {
    let output = playground(arguments, input.map(str::as_bytes));
    let errors = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(code), "{arguments:?}: {errors}");
    if code < 2 {
        assert_eq!(errors, "", "{arguments:?}");
    }
    String::from_utf8(output.stdout).unwrap()
}

/// The one error of a command that must find its input bad, in the form of [`concise`].
pub fn complains(arguments: &[&str], input: &[u8]) -> String {
    let output = playground(arguments, Some(input));
    let errors = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2), "{arguments:?}: {errors}");
    assert_eq!(String::from_utf8(output.stdout).unwrap(), "", "{arguments:?}");
    let errors = concise(&errors);
    assert_eq!(errors.lines().count(), 1, "{arguments:?}: {errors}");
    assert!(errors.starts_with("error: "), "{errors:?}");
    errors
}

/// Output with each diagnostic on one line, as `error: FILE:LINE:COLUMN: message`, and without the pointer to
/// the manual.
pub fn concise(output: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for line in output.lines().filter(|line| !line.starts_with("help: ")) {
        let gutter = line.trim_start_matches(|c: char| c == ' ' || c.is_ascii_digit());
        if let (Some(position), Some(title)) = (gutter.strip_prefix("--> "), lines.last_mut()) {
            *title = title.replacen(": ", &format!(": {position}: "), 1);
        } else if !gutter.starts_with('|') {
            lines.push(line.to_owned());
        }
    }
    lines.into_iter().map(|line| line + "\n").collect()
}

/// One object on one line.
pub fn json(text: &str) -> Value {
    assert_eq!(text.lines().count(), 1, "{text}");
    serde_json::from_str(text).unwrap()
}

/// True, after saying what is skipped, if Node.js is not installed. `cargo test` needs only Rust, whereas
/// `cargo xtask test` refuses to start without Node.js.
pub fn lacks_node(skipped: &str) -> bool {
    let is_missing = Command::new("node").arg("--version").output().is_err();
    if is_missing {
        // The harness would hide the output of `eprintln!`.
        let message = format!("skipped, because Node.js is not installed: {skipped}\n");
        std::io::stderr().write_all(message.as_bytes()).unwrap();
    }
    is_missing
}
