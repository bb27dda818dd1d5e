//! The page's files. They are built in, so the binary runs from any folder and without a network. For work
//! on the page they are read from a checkout instead, so that an edit needs no build.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use flate2::Compression;
use flate2::write::GzEncoder;
use include_dir::Dir;

use crate::embedded;
use consensus_playground::course::shipped;
use consensus_playground::scenario::presets;

/// The paths of the HTML pages. They lie outside www/, so that a plain file server serves them at the same
/// addresses.
pub const PAGES: [&str; 5] =
    ["/index.html", "/compare.html", "/consistency.html", "/programs.html", "/embed/index.html"];

/// The folders of bundled scripts and styles, as the pages refer to them. Each is paired with the relative
/// path from its page to the unbundled sources, which have the same file names.
const BUNDLES: [(&str, &str); 4] = [
    ("pkg/page/", ""),
    ("../pkg/embed/", ""),
    ("pkg/programs/", ""),
    ("pkg/consistency/", "pages/consistency/"),
];

/// The folders that are served under their own names. Every other path but a page's is below www/.
const FOLDERS: [&str; 3] = ["pkg", "scenarios", "q"];

/// The environment variable that names a checkout whose files are served instead of the built-in ones.
/// Browser tests set it.
const CHECKOUT_VARIABLE: &str = "CONSENSUS_PLAYGROUND_CHECKOUT";

/// The headers sent with every response.
pub const HEADERS: [(&str, &str); 4] = [
    ("X-Content-Type-Options", "nosniff"),
    // Another build may be served at this address a minute later.
    ("Cache-Control", "no-cache"),
    // A sandboxed iframe has no origin of its own, and modules are fetched with CORS.
    ("Access-Control-Allow-Origin", "*"),
    ("Vary", "Accept-Encoding"),
];

/// The files that a server answers with.
pub struct Site {
    built_in: BTreeMap<String, File>,
    /// A checkout from which files are read at each request, instead of using the built-in files.
    checkout: Option<PathBuf>,
    scripts: Scripts,
}

/// The form in which pages load their scripts and styles.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scripts {
    Bundled,
    Sources,
}

struct File {
    content: &'static [u8],
    /// The gzip-compressed content, computed on first request so that start-up costs nothing.
    gzip: OnceLock<Vec<u8>>,
}

/// An answer to a request for a file.
#[derive(Debug, PartialEq, Eq)]
pub struct Answer<'a> {
    /// The HTTP status.
    pub status: u16,
    /// The media type of the body.
    pub media_type: &'static str,
    /// True if the body is compressed with gzip.
    pub is_gzip: bool,
    /// The bytes to send.
    pub body: Cow<'a, [u8]>,
}

impl Site {
    /// The site with the built-in files and bundled scripts, as it is released.
    pub fn new() -> Site {
        Site::of(named_checkout(), Scripts::Bundled)
    }

    /// The site whose pages load their scripts and styles as they were written: from disk if the current
    /// folder is in a checkout.
    pub fn of_sources() -> Site {
        let around = || checkout_around(&std::env::current_dir().ok()?);
        Site::of(named_checkout().or_else(around), Scripts::Sources)
    }

    fn of(checkout: Option<PathBuf>, scripts: Scripts) -> Site {
        let mut site = Site { built_in: BTreeMap::new(), checkout, scripts };
        site.add("/scenarios/", presets::folder());
        // The course is not embedded with pkg/, whose published crate has no room for a second copy.
        site.add("/pkg/course/", shipped::folder());
        for (prefix, folder) in embedded::FOLDERS {
            site.add(prefix, folder);
        }
        site.built_in.retain(|path, _| !is_crate_file(path));
        site
    }

    fn add(&mut self, prefix: &str, folder: &'static Dir<'_>) {
        for file in folder.files() {
            // include_dir keeps the separators of the machine that built the binary.
            let path = format!("{prefix}{}", file.path().display()).replace('\\', "/");
            self.built_in.insert(path, File { content: file.contents(), gzip: OnceLock::new() });
        }
        for folder in folder.dirs() {
            self.add(prefix, folder);
        }
    }

    /// The paths of the built-in files, each starting with `/`.
    pub fn paths(&self) -> impl Iterator<Item = &str> {
        self.built_in.keys().map(String::as_str)
    }

    /// The checkout that files are read from, if any.
    pub fn checkout(&self) -> Option<&Path> {
        self.checkout.as_deref()
    }

    /// Answers a request for a path; `may_read` is whether the method is GET or HEAD.
    pub fn answer(&self, may_read: bool, path: &str, accepts_gzip: bool) -> Answer<'_> {
        if !may_read {
            return plain(405, b"Only GET and HEAD are answered.\n");
        }
        let index = if path.ends_with('/') { "index.html" } else { "" };
        let path = format!("{path}{index}");
        let content = match self.scripts {
            Scripts::Bundled => self.read(&path),
            Scripts::Sources => self.read_source(&path),
        };
        let Some(body) = content else {
            // The relative links of a folder's page need the slash.
            if path.starts_with('/') && self.read(&format!("{path}/index.html")).is_some() {
                return plain(302, b"The address of a folder ends with a slash.\n");
            }
            return plain(404, b"There is no such file.\n");
        };
        let media_type = media_type(&path);
        // Only what never changes is worth compressing once.
        let is_fixed = self.checkout.is_none() && self.scripts == Scripts::Bundled;
        let is_gzip = is_fixed && accepts_gzip && shrinks(media_type);
        let body = match self.built_in.get(&path) {
            Some(file) if is_gzip => file.gzip.get_or_init(|| gzip(file.content)).into(),
            _ => body,
        };
        Answer { status: 200, media_type, is_gzip, body }
    }

    /// The content of a file, by a path that starts with `/`.
    pub fn read(&self, path: &str) -> Option<Cow<'static, [u8]>> {
        match &self.checkout {
            Some(checkout) => std::fs::read(checkout.join(file_of(path)?)).ok().map(Cow::Owned),
            None => self.built_in.get(path).map(|file| Cow::Borrowed(file.content)),
        }
    }

    /// A file as a browser needs it to run the page from its sources.
    fn read_source(&self, path: &str) -> Option<Cow<'static, [u8]>> {
        let content = self.read(path)?;
        if is_page(path) {
            let page = String::from_utf8_lossy(&content).into_owned();
            let page =
                BUNDLES.iter().fold(page, |page, (bundle, sources)| page.replace(bundle, sources));
            return Some(page.into_bytes().into());
        }
        // A browser cannot import an npm package by name. So a script that imports one only re-exports from
        // it, and is replaced by the bundle's file of the same name, which contains the package.
        let is_source = path.ends_with(".js") && !path.starts_with("/pkg/");
        if is_source && imports_package(&String::from_utf8_lossy(&content)) {
            return self.read_chunk(path.rsplit('/').next()?);
        }
        Some(content)
    }

    /// Reads the file of the page's bundle whose name is a hash followed by `name`.
    fn read_chunk(&self, name: &str) -> Option<Cow<'static, [u8]>> {
        let paths: Vec<String> = match &self.checkout {
            Some(checkout) => {
                let entries = std::fs::read_dir(checkout.join("pkg/page")).ok()?.flatten();
                entries
                    .map(|it| format!("/pkg/page/{}", it.file_name().to_string_lossy()))
                    .collect()
            }
            None => self.paths().map(str::to_owned).collect(),
        };
        self.read(paths.iter().find(|path| chunk_name(path) == Some(name))?)
    }
}

/// The name that follows the hash in the path of a file of the page's bundle.
fn chunk_name(path: &str) -> Option<&str> {
    Some(path.strip_prefix("/pkg/page/")?.split_once('.')?.1)
}

/// The Content Security Policy of the file at a path.
pub fn policy(path: &str) -> String {
    // mdBook writes scripts and styles into its pages, and frames its contents where scripts are off.
    let (inline, frames) = if path.starts_with("/pkg/manual/") {
        (" 'unsafe-inline'", "; frame-src 'self'")
    } else {
        ("", "")
    };
    format!(
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'{inline}; style-src 'self'{inline}; \
         img-src 'self' data: blob:; connect-src 'self'; font-src 'self'; worker-src 'self' blob:; \
         base-uri 'none'; form-action 'none'{frames}"
    )
}

fn is_page(path: &str) -> bool {
    PAGES.contains(&path)
}

/// True for the files that turn pkg/ and its subfolders into crates, and for those that Cargo adds to a
/// crate.
fn is_crate_file(path: &str) -> bool {
    let Some(("/pkg" | "/pkg/manual" | "/pkg/page" | "/pkg/subjects", name)) =
        path.rsplit_once('/')
    else {
        return false;
    };
    [".cargo", "Cargo.", "LICENSE-", "README.", "lib.rs"]
        .iter()
        .any(|start| name.starts_with(start))
}

fn named_checkout() -> Option<PathBuf> {
    std::env::var_os(CHECKOUT_VARIABLE).map(PathBuf::from)
}

/// The checkout of this project that contains a folder.
fn checkout_around(folder: &Path) -> Option<PathBuf> {
    let marks = ["www/main.js", "pkg/consensus_playground_bg.wasm"];
    let is_checkout = |folder: &&Path| marks.iter().all(|mark| folder.join(mark).is_file());
    folder.ancestors().find(is_checkout).map(Path::to_owned)
}

/// The file of a request's path, relative to a checkout. Only plain names are accepted, so that no path
/// leaves the served folders or reaches a hidden file.
fn file_of(path: &str) -> Option<PathBuf> {
    let names: Vec<&str> = path.strip_prefix('/')?.split('/').collect();
    let is_plain = |name: &&str| {
        name.starts_with(|first: char| first != '.')
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
    };
    let folder = if is_page(path) || FOLDERS.contains(&names[0]) { "" } else { "www" };
    let is_served = names.iter().all(is_plain) && !is_crate_file(path);
    is_served.then(|| [folder].iter().chain(&names).collect())
}

/// True if a formatted script imports from an npm package.
fn imports_package(script: &str) -> bool {
    let is_import =
        |line: &&str| ["import ", "export ", "} "].iter().any(|it| line.starts_with(it));
    let mut sources = script.lines().filter(is_import).filter_map(|it| it.split_once(" from \""));
    sources.any(|(_, source)| source.ends_with("\";") && !source.starts_with(['.', '/']))
}

fn plain(status: u16, body: &'static [u8]) -> Answer<'static> {
    Answer { status, media_type: "text/plain; charset=utf-8", is_gzip: false, body: body.into() }
}

/// True if an `Accept-Encoding` header allows gzip; `gzip;q=0` does not.
pub fn allows_gzip(value: &str) -> bool {
    value.split(',').any(|coding| {
        let (name, weight) = coding.split_once(';').unwrap_or((coding, "q=1"));
        let weight = weight.trim().strip_prefix("q=").and_then(|weight| weight.parse::<f32>().ok());
        name.trim().eq_ignore_ascii_case("gzip") && weight != Some(0.0)
    })
}

fn media_type(path: &str) -> &'static str {
    match path.rsplit_once('.').map_or("", |(_, extension)| extension) {
        "html" => "text/html; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "json" | "map" => "application/json",
        "webmanifest" => "application/manifest+json",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" | "md" | "ts" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

/// True if gzip is worthwhile for a media type. Images and fonts are already compressed.
fn shrinks(media_type: &str) -> bool {
    media_type.starts_with("text/")
        || media_type.starts_with("application/") && media_type != "application/octet-stream"
        || media_type == "image/svg+xml"
}

fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder
        .write_all(content)
        .and_then(|()| encoder.finish())
        .expect("writing to memory does not fail")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn on_disk(scripts: Scripts) -> Site {
        Site::of(Some(env!("CARGO_MANIFEST_DIR").into()), scripts)
    }

    #[test]
    fn a_chunk_is_named_by_everything_after_its_hash() {
        assert_eq!(chunk_name("/pkg/page/847f5a85.editor.js"), Some("editor.js"));
        assert_eq!(chunk_name("/pkg/page/847f5a85.zh.editor.js"), Some("zh.editor.js"));
        assert_eq!(chunk_name("/www/vendor/editor.js"), None);
    }

    #[test]
    fn the_page_and_the_module_are_there() {
        let site = Site::new();
        for (path, media_type) in [
            ("/", "text/html; charset=utf-8"),
            ("/pkg/consensus_playground.js", "text/javascript; charset=utf-8"),
            ("/pkg/page/main.js", "text/javascript; charset=utf-8"),
            ("/pkg/consistency/main.css", "text/css; charset=utf-8"),
            ("/pkg/consensus_playground_bg.wasm", "application/wasm"),
            ("/pkg/course/consistency.txt", "text/plain; charset=utf-8"),
            ("/pkg/words/zh/common.json", "application/json"),
        ] {
            let answer = site.answer(true, path, false);
            assert_eq!((answer.status, answer.media_type), (200, media_type), "{path}");
        }
    }

    #[test]
    fn pages_load_the_bundle_or_the_sources_and_both_are_there() {
        for (site, is_bundle) in [
            (Site::new(), true),
            (on_disk(Scripts::Bundled), true),
            (Site::of(None, Scripts::Sources), false),
            (on_disk(Scripts::Sources), false),
        ] {
            for (folder, name, loads) in [
                ("/", "index", 5),
                ("/", "compare", 4),
                ("/", "consistency", 4),
                ("/", "programs", 4),
                ("/embed/", "index", 4),
            ] {
                let page = site.answer(true, &format!("{folder}{name}.html"), false);
                let page = String::from_utf8(page.body.to_vec()).unwrap();
                let parts =
                    page.split('"').filter(|part| part.ends_with("js") || part.ends_with("css"));
                let parts: Vec<&str> = parts.collect();
                assert_eq!(parts.len(), loads, "{folder}{name}.html loads {parts:?}");
                for part in parts {
                    let is_bundled = BUNDLES.iter().any(|(bundle, _)| part.contains(bundle));
                    assert_eq!(is_bundled, is_bundle, "{folder}{name}.html loads {part}");
                    let path = part.strip_prefix("../").map(|below| format!("/{below}"));
                    let path = path.unwrap_or_else(|| format!("{folder}{part}"));
                    assert_eq!(site.answer(true, &path, false).status, 200, "{path}");
                }
            }
        }
    }

    #[test]
    fn no_page_is_served_a_script_that_names_packages() {
        for site in [Site::of(None, Scripts::Sources), on_disk(Scripts::Sources)] {
            let mut replaced = 0;
            for (path, file) in site.built_in.iter().filter(|(path, _)| path.ends_with(".js")) {
                let script = site.answer(true, path, false);
                assert_eq!(script.status, 200, "{path} imports a package, and pkg/page/ lacks it");
                assert!(!String::from_utf8_lossy(&script.body).contains("from \"@"), "{path}");
                replaced += usize::from(script.body != file.content);
            }
            assert!(replaced > 0, "CodeMirror is served bundled");
        }
    }

    #[test]
    fn an_import_of_a_package_is_told_from_one_of_a_file() {
        assert!(imports_package("export { html } from \"lit-html\";"));
        assert!(imports_package("export {\n  keymap,\n} from \"@codemirror/view\";"));
        assert!(!imports_package("import { html } from \"../lib/lit.js\";"));
        assert!(!imports_package("// import { html } from \"lit-html\";"));
    }

    #[test]
    fn a_checkout_is_read_at_each_request() {
        let checkout = std::env::temp_dir().join(format!("checkout-{}", std::process::id()));
        std::fs::create_dir_all(checkout.join("www")).unwrap();
        let site = Site::of(Some(checkout.clone()), Scripts::Sources);
        for style in ["a {}", "b {}"] {
            std::fs::write(checkout.join("www/new.css"), style).unwrap();
            assert_eq!(site.answer(true, "/new.css", true).body, style.as_bytes());
        }
        std::fs::remove_dir_all(checkout).unwrap();
    }

    #[test]
    fn a_checkout_is_found_from_a_folder_in_it() {
        let checkout = Path::new(env!("CARGO_MANIFEST_DIR"));
        assert_eq!(checkout_around(&checkout.join("src/bin")).as_deref(), Some(checkout));
        assert_eq!(checkout_around(checkout.parent().unwrap()), None);
    }

    #[test]
    fn nothing_else_is() {
        let paths =
            ["/nothing", "/../Cargo.toml", "/pkg/../Cargo.toml", "//etc/passwd", "/pkg/page", ""];
        let of_crates = [
            "/Cargo.toml",
            "/..\\Cargo.toml",
            "/pkg/Cargo.toml",
            "/pkg/manual/lib.rs",
            "/pkg/page/lib.rs",
            "/pkg/subjects/lib.rs",
        ];
        for site in [Site::new(), on_disk(Scripts::Sources)] {
            for path in paths.into_iter().chain(of_crates) {
                assert_eq!(site.answer(true, path, true).status, 404, "{path}");
            }
        }
    }

    #[test]
    fn only_the_manual_may_have_inline_scripts() {
        assert!(policy("/pkg/manual/").contains("'wasm-unsafe-eval' 'unsafe-inline'"));
        for page in PAGES {
            assert!(!policy(page).contains("unsafe-inline"), "{page}");
        }
    }

    #[test]
    fn only_reading_is_allowed() {
        assert_eq!(Site::new().answer(false, "/", false).status, 405);
    }

    #[test]
    fn gzip_is_sent_to_those_who_accept_it() {
        let site = Site::new();
        let path = "/pkg/consensus_playground_bg.wasm";
        let (packed, whole) = (site.answer(true, path, true), site.answer(true, path, false));
        assert!(packed.is_gzip && !whole.is_gzip);
        assert!(packed.body.len() < whole.body.len());

        assert!(allows_gzip("br, gzip;q=0.8"));
        assert!(allows_gzip("GZIP"));
        assert!(!allows_gzip("br, deflate"));
        assert!(!allows_gzip("gzip;q=0"));
    }
}
