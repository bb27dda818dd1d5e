//! The binary: the library's command line, with the page's files. They are embedded here, so that an edit of
//! the page does not recompile the library. Exit statuses depend on the command; see `cli::report::status`.

use std::process::ExitCode;

use include_dir::{Dir, DirEntry, File, include_dir};

#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const PAGES: &[DirEntry<'_>] = &[
    DirEntry::File(File::new("index.html", include_bytes!("../index.html"))),
    DirEntry::File(File::new("compare.html", include_bytes!("../compare.html"))),
    DirEntry::File(File::new("consistency.html", include_bytes!("../consistency.html"))),
    DirEntry::File(File::new("programs.html", include_bytes!("../programs.html"))),
    DirEntry::File(File::new("embed/index.html", include_bytes!("../embed/index.html"))),
];

static FOLDERS: &[(&str, Dir<'_>)] = &[
    ("/", include_dir!("$CARGO_MANIFEST_DIR/www")),
    // After www/, which has an index.html of its own.
    ("/", Dir::new("", PAGES)),
    ("/words/", include_dir!("$CARGO_MANIFEST_DIR/words")),
    ("/q/", include_dir!("$CARGO_MANIFEST_DIR/q")),
    ("/pkg/", include_dir!("$PKG_FOLDER")),
    #[cfg(separate_crates)]
    ("/pkg/manual/", include_dir!("$MANUAL_FOLDER")),
    #[cfg(separate_crates)]
    ("/pkg/subjects/", include_dir!("$SUBJECTS_FOLDER")),
];

fn main() -> ExitCode {
    consensus_playground::run_command_line(FOLDERS)
}
