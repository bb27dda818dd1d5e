//! The built-in manual: the command that opens it, and the page that an error points to.

use clap::Args;
use files::Kind;

use crate::server::site::Site;
use crate::{Diagnostic, Ending, server, suggest};

/// The manual's folder on the built-in server.
const FOLDER: &str = "pkg/manual/";

const AFTER_HELP: &str = "\
Examples:
  consensus-playground manual protocols/raft";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct ManualArguments {
    /// The page to open, such as scenarios or protocols/raft.
    #[arg(default_value = "index")]
    page: String,
    /// Only print the address.
    #[arg(long)]
    no_open: bool,
}

/// Serves the manual on a free port, since the playground may be running already.
pub fn execute(arguments: &ManualArguments) -> Result<Ending, Diagnostic> {
    let site = Site::new();
    let pages = pages(&site);
    let name = arguments.page.as_str();
    if !pages.contains(&name) {
        let hint = match suggest::closest(name, &pages) {
            Some(page) => format!("did you mean {page}?"),
            None => "expected one like scenarios, or no name for the first page".to_owned(),
        };
        return Err(format!("the manual has no page “{name}”; {hint}").into());
    }
    server::serve(site, 0, &format!("{FOLDER}{name}.html"), !arguments.no_open)
}

fn pages(site: &Site) -> Vec<&str> {
    site.paths().filter_map(|path| path[1..].strip_prefix(FOLDER)?.strip_suffix(".html")).collect()
}

/// The page for an error in a file of this kind, whichever command read it.
const OF_FILES: [(Kind, &str); 7] = [
    (Kind::Sql, "transactions"),
    (Kind::Source, "writing-protocols"),
    (Kind::Task, "tasks"),
    (Kind::Module, "modules"),
    (Kind::Document, "embedding"),
    (Kind::Scenario, "scenarios"),
    (Kind::Link, "sharing"),
];

/// The page for any other error of a command.
const OF_COMMANDS: [(&str, &str); 14] = [
    ("sql", "transactions"),
    ("run", "scenarios"),
    ("link", "scenarios"),
    ("check", "command-line"),
    ("show", "sharing"),
    ("explore", "exploring"),
    ("sweep", "sweeping"),
    ("why", "why"),
    ("failures", "sites"),
    ("list", "protocols"),
    ("history", "histories"),
    ("nodes", "programs"),
    ("test", "programs"),
    ("trace", "programs"),
];

/// The page to read after an error of a command, given the kind of the input that it could not read.
pub fn page_for(command: &str, unreadable: Option<Kind>) -> Option<&'static str> {
    let of_file = OF_FILES.iter().find(|(kind, _)| Some(*kind) == unreadable).map(|it| it.1);
    of_file.or_else(|| Some(OF_COMMANDS.iter().find(|(name, _)| *name == command)?.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_point_to_pages_that_exist() {
        let site = Site::new();
        for page in OF_FILES.map(|it| it.1).into_iter().chain(OF_COMMANDS.map(|it| it.1)) {
            assert!(pages(&site).contains(&page), "{page}");
        }
        for (name, ..) in OF_COMMANDS {
            assert!(crate::command().find_subcommand(name).is_some(), "{name}");
        }
    }
}
