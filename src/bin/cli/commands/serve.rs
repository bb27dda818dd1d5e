//! `serve`: the page on a local port.

use clap::Args;

use crate::server::{self, site::Site};
use crate::{Diagnostic, Ending};

const AFTER_HELP: &str = "\
Examples:
  consensus-playground serve --port 9000 --open";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct ServeArguments {
    /// The port to listen on; 0 picks a free one.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Open the page in the browser.
    #[arg(long)]
    open: bool,
    /// Serve the page's sources instead of its bundle; in a checkout, read them from disk.
    #[arg(long)]
    sources: bool,
}

pub fn execute(arguments: &ServeArguments) -> Result<Ending, Diagnostic> {
    let site = if arguments.sources { Site::of_sources() } else { Site::new() };
    server::serve(site, arguments.port, "", arguments.open)
}
