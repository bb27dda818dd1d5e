//! `cargo xtask dist`: the playground as files that any server can give out, from any folder.
//!
//! All addresses are relative. The site adds posters; a page for each built-in scenario and lesson in each
//! language, for link previews, since no crawler sees a fragment; pictures for the previews of answers; a
//! sitemap; a service worker for offline use; the single HTML file; and the npm package.

use anyhow::{Context, Result, bail};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use xshell::cmd;

use crate::pkg::is_crate_file;
use crate::project::Project;
use crate::subjects::Subjects;
use crate::{manual, npm, scenarios, setup};

/// The default output folder.
pub const FOLDER: &str = "dist";

/// The pages, in the checkout and in the site.
const PAGES: [&str; 5] = ["index.html", "compare.html", "consistency.html", "programs.html", FRAME];
/// The page that others show in a frame of their own.
const FRAME: &str = "embed/index.html";
/// The front page's link preview shows the run that it opens with.
const FRONT_PICTURE: &str = "s/raft/who-leads/picture.png";

mod answers;
mod page;
mod version;

use page::{Kind, Page};

/// The files of the site: each path, relative to its folder and separated by `/`, with the file's content.
type Files = BTreeMap<String, Vec<u8>>;

/// The files that programs read, and no page fetches.
const FOR_PROGRAMS: [&str; 5] = [
    "pkg/sources.txt",
    "pkg/package.json",
    "pkg/consensus_playground.js",
    "pkg/node.js",
    "pkg/part_render.wasm",
];

/// The playground as one file.
const SINGLE: &str = "consensus-playground.html";

/// The address of a folder on a server, which ends in `/`.
pub struct Site(String);

impl Site {
    /// Parses and checks a site address given by the user.
    pub fn read(text: &str) -> Result<Site> {
        let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._~/:%".contains(c);
        match rest {
            Some(rest) if !rest.is_empty() && rest.chars().all(is_plain) => {
                Ok(Site(format!("{}/", text.trim_end_matches('/'))))
            }
            _ => bail!("`{text}` is no address; expected one like https://example.org/playground/"),
        }
    }
}

/// The site's address in the tests, and in the examples' sources.
pub const TEST_ADDRESS: &str = "https://playground.example/";

/// The ids of the scenarios, lessons and answers that get a poster and a preview picture; `None` for all.
type Pictured<'a> = Option<&'a [&'a str]>;

/// Writes the site to a folder that is empty or holds an earlier build of it. `site` is the address at which
/// it will be published, which is used for the links of the single HTML file and for the addresses of the
/// preview pictures.
pub fn write(project: &Project, out: &Path, site: Option<&Site>) -> Result<()> {
    write_from(project, &project.root.join("pkg"), out, site, None)
}

/// The folder of the site that the tests open.
pub fn test_folder(project: &Project) -> PathBuf {
    project.target.join("xtask").join(FOLDER)
}

/// Writes the site that the tests open, from the package in `pkg`.
pub fn write_for_tests(project: &Project, pkg: &Path) -> Result<()> {
    // Only a few pictures are drawn, because drawing all would take as long as the tests. The examples of
    // tests/docs/ need their posters.
    let pictured = [
        "raft/figure-8",
        "raft/who-leads",
        "raft/leader-election",
        "raft/leader-crash",
        "raft/log-replication",
        "two_phase_commit/commit",
        "gossip/hundred-nodes",
        "written/chain-head-to-tail",
        "election",
        "two-leaders",
        "q/lost-write-on-failover",
    ];
    let site = Site::read(TEST_ADDRESS)?;
    write_from(project, pkg, &test_folder(project), Some(&site), Some(&pictured))
}

fn write_from(
    project: &Project,
    pkg: &Path,
    out: &Path,
    site: Option<&Site>,
    pictured: Pictured<'_>,
) -> Result<()> {
    let shell = &project.shell;
    let is_empty = shell.read_dir(out).map_or(true, |entries| entries.is_empty());
    if !is_empty && !out.join("sw.js").is_file() {
        bail!("{} holds something else; name an empty folder with --out", out.display());
    }
    let files = make(project, pkg, site, pictured)?;
    shell.remove_path(out)?;
    for (name, content) in &files {
        shell.write_file(out.join(name), content)?;
    }
    manual::build_for_site(project, out)?;
    let bytes: usize = files.values().map(Vec::len).sum();
    println!("{} files of {bytes} bytes, and the manual, in {}", files.len(), out.display());
    Ok(())
}

fn make(
    project: &Project,
    pkg: &Path,
    site: Option<&Site>,
    pictured: Pictured<'_>,
) -> Result<Files> {
    let shell = &project.shell;
    let page = |path| Ok((path, shell.read_file(project.root.join(path))?));
    let pages = PAGES.into_iter().map(page).collect::<Result<Vec<_>>>()?;
    let mut parts = Files::new();
    for name in ["pkg", "scenarios"] {
        let folder = if name == "pkg" { pkg.to_owned() } else { project.root.join(name) };
        for path in files_below(project, &folder)? {
            let below = Path::new(name).join(path.strip_prefix(&folder)?);
            let below = below.to_string_lossy().replace('\\', "/");
            // Type declarations, node modules and the files that only programs import are left out, because
            // no page fetches them. So is pkg/manual/, because the site has its own manual.
            let is_for_others = below.ends_with(".d.ts")
                || FOR_PROGRAMS.contains(&below.as_str())
                || below.starts_with("pkg/manual/")
                || below.starts_with("pkg/npm/")
                || below.starts_with("pkg/render/")
                || below.strip_prefix("pkg/").is_some_and(is_crate_file)
                || below == "pkg/index.html"
                || below.starts_with("pkg/modules/") && below.ends_with(".wasm");
            if !is_for_others {
                parts.insert(below, shell.read_binary_file(&path)?);
            }
        }
    }
    parts.extend(posters(project, pkg, pictured)?);
    let mut files = version::bind(parts, &pages)?;
    let main = String::from_utf8(files["index.html"].clone())?;
    let pictures = pictures(project, pictured)?;
    let shown = [(Kind::Scenario, scenarios(project)?), (Kind::Lesson, lessons(project)?)];
    for (kind, entry) in shown.iter().flat_map(|(kind, all)| all.iter().map(|one| (*kind, one))) {
        for language in page::LANGUAGES {
            let page = Page { kind, entry, language };
            let own = page.folder();
            let picture = pictures.as_ref().map(|folder| folder.join(format!("{own}.png")));
            let picture = picture.filter(|file| file.is_file());
            let html = page.html(&main, address(site), picture.is_some())?;
            files.insert(format!("{own}/index.html"), html.into_bytes());
            if let Some(file) = picture {
                files.insert(format!("{own}/{}", page::PICTURE), shell.read_binary_file(file)?);
            }
        }
    }
    for path in PAGES.into_iter().filter(|path| *path != FRAME) {
        let picture = (path == "index.html" && files.contains_key(FRONT_PICTURE))
            .then(|| format!("{}{FRONT_PICTURE}", address(site).unwrap_or_default()));
        let html = page::with_preview(str::from_utf8(&files[path])?, picture.as_deref());
        files.insert(path.to_owned(), html.context(path)?.into_bytes());
    }
    files.extend(answers::files(project, address(site), pictures.as_deref())?);
    if let Some(site) = address(site) {
        files.insert("sitemap.xml".to_owned(), sitemap(site, &files).into_bytes());
    }
    files.insert(page::OPEN.0.to_owned(), page::OPEN.1.into());
    files.insert(SINGLE.to_owned(), single(project, site)?);
    let (name, package) = npm::pack(project, &npm::folder(project, address(site))?)?;
    files.insert(name, package);
    // Otherwise GitHub Pages would put the site through a generator.
    files.insert(".nojekyll".to_owned(), Vec::new());
    Ok(files)
}

/// Lists every page outside the manual, except the frame of embedded runs and the page that needs a program.
fn sitemap(site: &str, files: &Files) -> String {
    let is_listed = |path: &&String| {
        path.ends_with(".html")
            && !path.starts_with("version-")
            && ![FRAME, "programs.html"].contains(&path.as_str())
    };
    let entry = |path: &String| format!("<url><loc>{}</loc></url>\n", page_address(site, path));
    let entries = String::from_iter(files.keys().filter(is_listed).map(entry));
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{entries}</urlset>\n"
    )
}

/// The address of the page in the file `path`. A folder's page has the address of its folder.
fn page_address(site: &str, path: &str) -> String {
    let address = format!("{site}{path}");
    address.strip_suffix("/index.html").map(|folder| format!("{folder}/")).unwrap_or(address)
}

fn address(site: Option<&Site>) -> Option<&str> {
    site.map(|Site(address)| address.as_str())
}

/// The posters of the scenarios, and the scripts that look for them, by their paths in a version.
fn posters(project: &Project, pkg: &Path, pictured: Pictured<'_>) -> Result<Files> {
    setup::npm_packages(project)?;
    let shell = &project.shell;
    let work = shell.create_temp_dir()?;
    let (folder, ids) = (work.path(), pictured.unwrap_or_default());
    cmd!(shell, "node xtask/posters.mjs {pkg} {folder} {ids...}").run()?;
    let read = |path: PathBuf| {
        let name = path.strip_prefix(folder)?.to_string_lossy().replace('\\', "/");
        Ok((name, shell.read_binary_file(&path)?))
    };
    files_below(project, folder)?.into_iter().map(read).collect()
}

/// Draws the preview pictures of scenarios, lessons and answers. Returns their folder, or `None` if none
/// could be drawn.
fn pictures(project: &Project, pictured: Pictured<'_>) -> Result<Option<PathBuf>> {
    let Some(chromium) = setup::chromium_if_there(project)? else {
        println!("No Chromium found: the link previews have no pictures.");
        return Ok(None);
    };
    let shell = &project.shell;
    let folder = project.target.join("xtask/pictures");
    shell.remove_path(&folder)?;
    let ids = pictured.unwrap_or_default();
    cmd!(shell, "node xtask/social.mjs {folder} {chromium} {ids...}").run()?;
    Ok(Some(folder))
}

/// The playground as one file.
fn single(project: &Project, site: Option<&Site>) -> Result<Vec<u8>> {
    setup::npm_packages(project)?;
    let shell = &project.shell;
    // The folder may not exist yet, because this can be the first thing that is built.
    shell.create_dir(project.target.join("xtask"))?;
    let out = project.target.join("xtask").join(SINGLE);
    let site = address(site);
    cmd!(shell, "node xtask/packed.mjs {out} {site...}").run()?;
    Ok(shell.read_binary_file(&out)?)
}

fn scenarios(project: &Project) -> Result<Vec<Value>> {
    Ok(serde_json::from_str(&scenarios::list(project, &Subjects::read(&project.shell)?)?)?)
}

fn lessons(project: &Project) -> Result<Vec<Value>> {
    Ok(serde_json::from_str(&cmd!(project.shell, "node xtask/lessons.mjs").read()?)?)
}

fn files_below(project: &Project, folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for path in project.shell.read_dir(folder)? {
        if path.is_dir() {
            found.extend(files_below(project, &path)?);
        } else {
            found.push(path);
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sitemap_shortens_only_the_page_of_a_folder() {
        let paths = ["index.html", "q/index.html", "q/no-index.html", "q/no-index.png"];
        let map = sitemap("https://a/", &paths.map(|path| (path.to_owned(), Vec::new())).into());
        let listed = map.split("<loc>").filter_map(|rest| Some(rest.split_once("</loc>")?.0));
        assert_eq!(
            Vec::from_iter(listed),
            ["https://a/", "https://a/q/", "https://a/q/no-index.html"]
        );
    }

    #[test]
    fn a_site_is_an_address_that_ends_in_a_slash() {
        for given in ["https://example.org/a", "https://example.org/a/", "https://example.org/a//"]
        {
            assert_eq!(Site::read(given).unwrap().0, "https://example.org/a/");
        }
        for wrong in [
            "",
            "https://",
            "example.org",
            "javascript:alert(1)",
            "https://a/\"><b>",
            "https://a b",
        ] {
            assert!(Site::read(wrong).is_err(), "{wrong}");
        }
    }
}
