//! The built-in manual: the command that opens it, and the page that an error points to.

use clap::Args;

use crate::cli::server::site::Site;
use crate::cli::{Diagnostic, Ending, names, server};

/// The manual's folder on the built-in server.
const FOLDER: &str = "pkg/manual/";

#[derive(Args)]
pub struct ManualArguments {
    /// The page to open, such as scenarios or protocols/raft.
    #[arg(default_value = "index")]
    page: String,
    /// Only print the address.
    #[arg(long)]
    no_open: bool,
}

/// Serves the manual on a free port, since the playground may be running already.
pub fn open(arguments: &ManualArguments) -> Result<Ending, Diagnostic> {
    let site = Site::new();
    let pages = pages(&site);
    let name = arguments.page.as_str();
    if !pages.contains(&name) {
        let hint = match names::near(name, &pages) {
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
const OF_FILES: [(&str, &str); 4] = [
    (".py:", "writing-protocols"),
    (".wasm:", "modules"),
    (".md:", "embedding"),
    (".txt:", "scenarios"),
];

/// The page for any other error of a command, and whether the command reads those kinds of files.
const OF_COMMANDS: [(&str, &str, bool); 12] = [
    ("run", "scenarios", true),
    ("link", "scenarios", true),
    ("check", "command-line", true),
    ("show", "sharing", true),
    ("explore", "exploring", true),
    ("sweep", "sweeping", true),
    ("why", "why", true),
    ("list", "protocols", false),
    ("history", "histories", false),
    ("nodes", "programs", false),
    ("test", "programs", false),
    ("trace", "programs", false),
];

/// The end of an error message, which names the page to read. An error in a file starts with `FILE:`.
pub fn pointer(command: &str, message: &str) -> Option<String> {
    let (_, usual, reads_files) = OF_COMMANDS.iter().find(|(name, ..)| *name == command)?;
    let of_file = OF_FILES.iter().find(|(ending, _)| *reads_files && message.contains(ending));
    let page = of_file.map_or(usual, |(_, page)| page);
    Some(format!(" (help: `consensus-playground manual {page}`)"))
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
            assert!(crate::cli::command().find_subcommand(name).is_some(), "{name}");
        }
    }
}
