//! The pages of answers, with the tags that need the site's address or a picture. q/ has the rest.

use anyhow::Result;
use std::path::Path;

use super::{Files, files_below, page_address};
use crate::project::Project;

const FOLDER: &str = "q";
/// The script by which an answer that was opened is kept for offline use.
const OFFLINE: &str = r#"<script type="module" src="../offline.js"></script>"#;

/// The folder q/ of the site. `pictures` has the previews that xtask/social.mjs drew.
pub fn files(project: &Project, site: Option<&str>, pictures: Option<&Path>) -> Result<Files> {
    let mut files = Files::new();
    for path in files_below(project, &project.root.join(FOLDER))? {
        let name = path.strip_prefix(&project.root)?.to_string_lossy().replace('\\', "/");
        let mut content = project.shell.read_binary_file(&path)?;
        if let Some(page) = name.strip_suffix(".html") {
            let own = format!("{page}.png");
            let picture = pictures.map(|folder| folder.join(&own)).filter(|file| file.is_file());
            let head = format!("{}{OFFLINE}\n</head>", tags(page, site, picture.is_some()));
            content = String::from_utf8(content)?.replacen("</head>", &head, 1).into_bytes();
            if let Some(file) = picture {
                files.insert(own, project.shell.read_binary_file(file)?);
            }
        }
        files.insert(name, content);
    }
    Ok(files)
}

/// The lines for the head of `page`, which is a path without its `.html`.
fn tags(page: &str, site: Option<&str>, has_picture: bool) -> String {
    let mut tags = Vec::new();
    if let Some(site) = site {
        let address = |page: &str| page_address(site, &format!("{page}.html"));
        tags.push(format!(r#"<link rel="canonical" href="{}">"#, address(page)));
        tags.push(format!(r#"<meta property="og:url" content="{}">"#, address(page)));
        for (language, suffix) in [("en", ""), ("zh-Hans", ".zh")] {
            let other = address(&format!("{}{suffix}", page.trim_end_matches(".zh")));
            tags.push(format!(r#"<link rel="alternate" hreflang="{language}" href="{other}">"#));
        }
    }
    if has_picture {
        let picture = format!("{}{page}.png", site.unwrap_or("../"));
        tags.push(format!(r#"<meta property="og:image" content="{picture}">"#));
        tags.push(r#"<meta name="twitter:card" content="summary_large_image">"#.to_owned());
    }
    tags.into_iter().map(|tag| tag + "\n").collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_names_its_address_its_translation_and_its_picture() {
        let head = tags("q/cap.zh", Some("https://example.org/x/"), true);
        for expected in [
            r#"canonical" href="https://example.org/x/q/cap.zh.html""#,
            r#"hreflang="en" href="https://example.org/x/q/cap.html""#,
            r#"og:image" content="https://example.org/x/q/cap.zh.png""#,
        ] {
            assert!(head.contains(expected), "{expected}");
        }
        assert_eq!(tags("q/cap", None, false), "");
    }
}
