//! Standard output and standard error: verbosity, colour, and write errors.
//!
//! Control characters in text from files, links and names are escaped, since a terminal would obey them.

use std::fmt::Display;
use std::io::{self, ErrorKind, Write};
use std::sync::OnceLock;

use anstream::ColorChoice;
use clap::builder::styling::{AnsiColor, Style};
use clap::{Arg, ArgAction, ArgMatches, Command};
use stdx::one_line::shown;

pub const GOOD: Style = AnsiColor::Green.on_default().bold();
pub const BAD: Style = AnsiColor::Red.on_default().bold();
pub const WARNING: Style = AnsiColor::Yellow.on_default().bold();
pub const NOTE: Style = AnsiColor::Cyan.on_default().bold();
/// The heading in `--help` of the options that choose what is printed or written.
pub const HEADING: &str = "Output";

/// The commands that end with a verdict.
const CHECKING: [&str; 9] =
    ["run", "check", "explore", "sweep", "why", "history", "nodes", "test", "trace"];

/// How much a command prints, and for whom.
#[derive(Clone, Copy, Default)]
pub struct Mode {
    pub is_quiet: bool,
    pub is_verbose: bool,
    pub is_json: bool,
    /// True for JSON, CSV, Mermaid and Markdown, to which no line of text may be added.
    pub is_data: bool,
}

static MODE: OnceLock<Mode> = OnceLock::new();
static WRITE_ERROR: OnceLock<io::Error> = OnceLock::new();

/// Prints a line, unless `--quiet` is given.
macro_rules! say {
    ($($part:tt)*) => { $crate::output::line(&format!($($part)*)) };
}
pub(crate) use say;

/// Adds `--color` to a command, and `--quiet` and `--verbose` if it has a verdict.
pub fn with_options(command: Command) -> Command {
    let option = |name: &'static str, help: &'static str| {
        Arg::new(name).long(name).help(help).help_heading(HEADING)
    };
    let switch = |name, short, help| option(name, help).short(short).action(ArgAction::SetTrue);
    let command = match CHECKING.contains(&command.get_name()) {
        true => command
            .arg(switch("quiet", 'q', "Print only the verdict").conflicts_with("verbose"))
            .arg(switch("verbose", 'v', "Also print statistics")),
        false => command,
    };
    let colour = option("color", "When to use colour").alias("colour").value_name("WHEN");
    command.arg(colour.value_parser(["auto", "always", "never"]))
}

/// Applies the options of [`with_options`].
pub fn configure(matches: &ArgMatches) {
    let matches = matches.subcommand().map_or(matches, |(_, inner)| inner);
    let has = |name| matches!(matches.try_get_one(name), Ok(Some(true)));
    match matches.try_get_one::<String>("color").ok().flatten().map(String::as_str) {
        Some("always") => ColorChoice::Always.write_global(),
        Some("never") => ColorChoice::Never.write_global(),
        _ => {}
    }
    MODE.get_or_init(|| Mode {
        is_quiet: has("quiet"),
        is_verbose: has("verbose"),
        is_json: has("json"),
        is_data: ["json", "csv", "mermaid", "markdown"].into_iter().any(has),
    });
}

pub fn mode() -> Mode {
    MODE.get().copied().unwrap_or_default()
}

/// The function behind [`say`].
pub fn line(text: &str) {
    if !mode().is_quiet {
        write(io::stdout(), format_args!("{}\n", shown(text)));
    }
}

/// Like [`line`], with a style for the first part.
pub fn styled(style: Style, start: &str, rest: &str) {
    if !mode().is_quiet {
        raw(format_args!("{style}{}{style:#}{}\n", shown(start), shown(rest)));
    }
}

/// Prints escaped text with its styles, even with `--quiet`.
pub fn raw(text: impl Display) {
    write(anstream::stdout(), text);
}

/// Like [`raw`], to standard error. A failure there has no place to be reported.
pub fn raw_error(text: impl Display) {
    let _ = write!(anstream::stderr(), "{text}");
}

/// A command continues after a failed write, so that its files and its exit status are still right.
fn write(mut stream: impl Write, text: impl Display) {
    if files::is_stdout_reserved() {
        raw_error(text);
    } else if WRITE_ERROR.get().is_none()
        && let Err(error) = write!(stream, "{text}").and_then(|()| stream.flush())
    {
        WRITE_ERROR.get_or_init(|| error);
    }
}

/// The error that left standard output incomplete, if any. A reader that closed the pipe, as `head` does,
/// does not count as an error.
pub fn write_error() -> Option<&'static io::Error> {
    WRITE_ERROR.get().filter(|error| error.kind() != ErrorKind::BrokenPipe)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_on_a_line_stays_the_same() {
        let object = serde_json::json!({ "title": "\u{9b}1m\u{202e}\x1b" });
        let line = object.to_string();
        assert!(!shown(&line).contains(['\u{9b}', '\u{202e}', '\x1b']));
        assert_eq!(serde_json::from_str::<serde_json::Value>(&shown(&line)).unwrap(), object);
    }
}
