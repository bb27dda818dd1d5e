//! The page's files, which the binary embeds.

use include_dir::{Dir, DirEntry, File, include_dir};

macro_rules! page {
    ($path:literal) => {
        DirEntry::File(File::new($path, include_bytes!(concat!("../../../", $path))))
    };
}

const PAGES: &[DirEntry<'_>] = &[
    page!("index.html"),
    page!("compare.html"),
    page!("consistency.html"),
    page!("programs.html"),
    page!("embed/index.html"),
];

/// Folders, each with the path at which it is served. A later file replaces an earlier one of the same path.
pub static FOLDERS: &[(&str, Dir<'_>)] = &[
    ("/", include_dir!("$CARGO_MANIFEST_DIR/www")),
    // This must come after www/, so that it replaces the index.html in that folder.
    ("/", Dir::new("", PAGES)),
    ("/q/", include_dir!("$CARGO_MANIFEST_DIR/q")),
    ("/pkg/", include_dir!("$PKG_FOLDER")),
    #[cfg(separate_crates)]
    ("/pkg/manual/", include_dir!("$MANUAL_FOLDER")),
    #[cfg(separate_crates)]
    ("/pkg/page/", include_dir!("$PAGE_FOLDER")),
    #[cfg(separate_crates)]
    ("/pkg/subjects/", include_dir!("$SUBJECTS_FOLDER")),
];

/// A text file that the binary is known to have, by a path that starts with `/`.
pub fn text(path: &str) -> &'static str {
    let file =
        FOLDERS.iter().rev().find_map(|(at, folder)| folder.get_file(path.strip_prefix(at)?));
    file.and_then(|file| file.contents_utf8()).unwrap_or_else(|| panic!("{path} is not embedded"))
}
