//! `render`: runs the npm package's command from the built-in files, because the layouts are JavaScript.
//! That command checks the values of the options.

use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::PathBuf;
use std::process::ExitStatus;

use clap::Args;
use files::Scratch;
use tokio::process::Command;

use crate::server::site::Site;
use crate::{Diagnostic, Ending, output};

const SCRIPT: &str = "pkg/render/main.js";
/// Tells the script not to look for libraries around its own folder.
const UNPACKED: &str = "CONSENSUS_PLAYGROUND_UNPACKED";
const NO_NODE: &str = "`render` needs Node.js 20 or later, and there is no `node` on the PATH; install it \
    from https://nodejs.org";

const AFTER_HELP: &str = "\
Examples:
  consensus-playground render raft/figure-8 -o figure.svg
  consensus-playground render raft/figure-8 --animate -o animation.svg";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct RenderArguments {
    /// A built-in name, a link, a file, or - for standard input.
    input: PathBuf,
    /// The step, or a time such as 300ms; by default the step that the title is about.
    #[arg(long, value_name = "STEP")]
    at: Option<OsString>,
    /// The picture: figure, circle or lanes.
    #[arg(long)]
    view: Option<OsString>,
    /// The language: en (the default) or zh.
    #[arg(long)]
    lang: Option<OsString>,
    /// The colours: light (the default), dark, or auto for an SVG that follows its reader.
    #[arg(long)]
    theme: Option<OsString>,
    /// The width, from 320 to 4000.
    #[arg(long, value_name = "PIXELS")]
    width: Option<OsString>,
    /// The height, from 200 to 2000.
    #[arg(long, value_name = "PIXELS")]
    height: Option<OsString>,
    /// The file of a WebAssembly module that the run names.
    #[arg(long = "module", value_name = "FILE")]
    modules: Vec<OsString>,
    /// The encoding of a file that is not UTF-8, such as gbk or windows-1252.
    #[arg(long, value_name = "NAME")]
    encoding: Option<OsString>,
    /// A font for PNG and PDF, used before the installed ones.
    #[arg(long = "font", value_name = "FILE")]
    fonts: Vec<OsString>,
    /// The file to write: .svg, .png or .pdf, or .md for a Markdown file.
    #[arg(short, long, value_name = "FILE", help_heading = output::HEADING)]
    output: OsString,
    /// Write an SVG that plays without scripts.
    #[arg(long, help_heading = output::HEADING)]
    animate: bool,
    /// Write a PDF page, or a numbered picture, for each note.
    #[arg(long, help_heading = output::HEADING)]
    slides: bool,
    /// The format of a Markdown file's pictures: svg (the default), png or pdf.
    #[arg(long, help_heading = output::HEADING)]
    format: Option<OsString>,
    /// The playground that a Markdown file's pictures link to.
    #[arg(long, value_name = "URL", help_heading = output::HEADING)]
    site: Option<OsString>,
}

impl RenderArguments {
    fn words(&self) -> Vec<OsString> {
        let options = [
            ("--output=", std::slice::from_ref(&self.output)),
            ("--at=", self.at.as_slice()),
            ("--view=", self.view.as_slice()),
            ("--lang=", self.lang.as_slice()),
            ("--theme=", self.theme.as_slice()),
            ("--width=", self.width.as_slice()),
            ("--height=", self.height.as_slice()),
            ("--format=", self.format.as_slice()),
            ("--site=", self.site.as_slice()),
            ("--encoding=", self.encoding.as_slice()),
            ("--module=", &self.modules),
            ("--font=", &self.fonts),
        ];
        let mut words: Vec<OsString> = Vec::new();
        for (name, values) in options {
            words.extend(
                values.iter().map(|value| OsString::from_iter([name.into(), value.clone()])),
            );
        }
        words.extend(self.animate.then(|| "--animate".into()));
        words.extend(self.slides.then(|| "--slides".into()));
        words.extend(["--".into(), self.input.clone().into()]);
        words
    }
}

pub fn execute(arguments: &RenderArguments) -> Result<Ending, Diagnostic> {
    let site = Site::new();
    let needed = site.paths().filter(|path| is_needed(path));
    let folder = Scratch::with(needed.filter_map(|path| Some((&path[1..], site.read(path)?))))
        .map_err(|error| format!("the temporary files for Node.js cannot be written: {error}"))?;
    let mut node = Command::new("node");
    node.env(UNPACKED, "1");
    let status = wait_for(node.arg(folder.path().join(SCRIPT)).args(arguments.words()));
    let status = status.map_err(|error| match error.kind() {
        ErrorKind::NotFound => NO_NODE.to_owned(),
        _ => format!("Node.js cannot be started: {error}"),
    })?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    code.map(Ending::Delegated).ok_or_else(|| format!("Node.js was stopped ({status})").into())
}

fn is_needed(path: &str) -> bool {
    ["/pkg/render/", "/pkg/subjects/", "/pkg/course/", "/pkg/words/", "/scenarios/"]
        .iter()
        .any(|folder| path.starts_with(folder))
        || path.strip_prefix("/pkg/").is_some_and(|name| !name.contains('/'))
}

fn wait_for(command: &mut Command) -> io::Result<ExitStatus> {
    tokio::runtime::Builder::new_current_thread().enable_io().build()?.block_on(async {
        // Ctrl-C ends the child. This process must outlive the child to remove the temporary files.
        tokio::spawn(tokio::signal::ctrl_c());
        command.status().await
    })
}
