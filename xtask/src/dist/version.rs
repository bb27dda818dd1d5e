//! A version of the site: everything that its pages fetch lies in one folder named after the version. So
//! during an upload or with a stale cache, a page gets either the files that it was built with or none, and
//! never those of another version. Pages, and the scripts that third-party pages load, keep fixed addresses
//! and refer to that folder.

use anyhow::{Result, bail};
use serde_json::{Map, Value};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::Files;

const WORKER: &str = include_str!("sw.js");
const OFFLINE: &str = include_str!("offline.js");
const ENTRY: &str = include_str!("entry.js");
/// The path of the script that waits for the version's folder to appear, and must therefore stay outside that
/// folder.
const REFRESH: &str = "pkg/page/refresh.js";

/// The scripts that third-party pages load from fixed addresses, each with the code that re-exports its
/// names.
const ENTRIES: [(&str, &str); 2] = [
    ("auto.js", ""),
    ("element.js", "export const { ConsensusPlayground, NAME, define } = there;\n"),
];

/// The files of a site: `parts` by their paths in the folder of the version, and `pages` by their own.
pub fn bind(parts: Files, pages: &[(&str, String)]) -> Result<Files> {
    let mut hasher = DefaultHasher::new();
    (&parts, pages, WORKER, OFFLINE, ENTRY).hash(&mut hasher);
    let version = format!("version-{:016x}", hasher.finish());

    let mut files = Files::new();
    for (path, text) in pages {
        let up = "../".repeat(path.matches('/').count());
        let package = format!("\"{up}pkg/");
        if !text.contains(&package) {
            bail!("{path} loads nothing from {up}pkg/");
        }
        let mut text = text
            .replace(&package, &format!("\"{up}{version}/pkg/"))
            .replace(&format!("{version}/{REFRESH}"), REFRESH);
        // Only top-level pages get offline support. The only page in a subfolder is the frame, which is
        // embedded in somebody else's page.
        if up.is_empty() {
            let script = "  <script type=\"module\" src=\"offline.js\"></script>\n</body>";
            text = text.replace("</body>", script);
        }
        files.insert((*path).to_owned(), text.into_bytes());
    }
    for (name, exports) in ENTRIES {
        let text = format!("{}{exports}", ENTRY.replace("VERSION", &version).replace("FILE", name));
        files.insert(format!("pkg/embed/{name}"), text.into_bytes());
    }
    files.insert("offline.js".to_owned(), OFFLINE.replace("VERSION", &version).into_bytes());
    if let Some(script) = parts.get(REFRESH) {
        // The version is added as a comment, because the service worker caches a file outside the version's
        // folder only if it contains the version.
        files.insert(REFRESH.to_owned(), [format!("// {version}\n").as_bytes(), script].concat());
    }
    let names: Vec<&String> = files.keys().collect();
    // A poster is shown only while files download, so offline use needs none.
    let kept = parts.iter().filter(|(path, _)| !path.starts_with("posters/"));
    let lengths: Map<String, Value> =
        kept.map(|(path, content)| (path.clone(), content.len().into())).collect();
    let worker = format!(
        "const VERSION = \"{version}\";\nconst PAGES = {};\nconst FILES = {};\n{WORKER}",
        serde_json::to_string(&names)?,
        Value::from(lengths),
    );
    files.insert("sw.js".to_owned(), worker.into_bytes());
    // Tells an open page why its folder is gone (www/lib/build.js).
    files.insert("build.txt".to_owned(), format!("{version}\n").into_bytes());
    if let Some(loader) = parts.get("pkg/embed/loader.js") {
        // The loader can be copied unchanged, because it refers only to the `auto.js` beside it.
        files.insert("pkg/embed/loader.js".to_owned(), loader.clone());
    }
    files.extend(parts.into_iter().map(|(path, content)| (format!("{version}/{path}"), content)));
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(part: &str) -> Files {
        let parts = Files::from([("pkg/page/main.js".to_owned(), part.into())]);
        let page = |path, up: &str| (path, format!("<script src=\"{up}pkg/page/main.js\"></body>"));
        bind(parts, &[page("index.html", ""), page("embed/index.html", "../")]).unwrap()
    }

    fn text<'a>(files: &'a Files, path: &str) -> &'a str {
        std::str::from_utf8(&files[path]).unwrap()
    }

    #[test]
    fn pages_lead_to_the_folder_of_their_version() {
        let files = site("1");
        let part = files.keys().find(|path| path.ends_with("/pkg/page/main.js")).unwrap();
        let version = part.split('/').next().unwrap();
        assert!(version.starts_with("version-"), "{version}");
        for (path, up) in [("index.html", ""), ("embed/index.html", "../")] {
            let page = text(&files, path);
            assert!(page.contains(&format!("\"{up}{version}/pkg/page/main.js\"")), "{page}");
            assert_eq!(page.contains("offline.js"), up.is_empty(), "{page}");
        }
        for entry in ["pkg/embed/auto.js", "pkg/embed/element.js"] {
            assert!(text(&files, entry).contains(&format!("../../{version}/{entry}")));
        }
        assert!(text(&files, "sw.js").contains("\"pkg/page/main.js\":1"));
    }

    #[test]
    fn another_file_is_another_version() {
        assert_eq!(site("1"), site("1"));
        assert_ne!(text(&site("1"), "index.html"), text(&site("2"), "index.html"));
    }

    #[test]
    fn a_page_that_loads_nothing_is_refused() {
        assert!(bind(Files::new(), &[("index.html", String::new())]).is_err());
    }
}
