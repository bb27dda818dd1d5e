//! The page of a scenario or a lesson: the main page with the title, description and picture that a link
//! preview shows. The playground's own pages get the same tags.

use anyhow::{Context, Result};
use serde_json::Value;

/// The picture's name, beside the page.
pub const PICTURE: &str = "picture.png";
/// The name and the text of the script that turns such a page into the main page.
pub const OPEN: (&str, &str) = ("open.js", include_str!("open.js"));

/// A language of the pages.
#[derive(Clone, Copy)]
pub struct Language {
    /// The key of this language's texts in an entry of the list of scenarios or lessons.
    key: &'static str,
    tag: &'static str,
    /// The folder of its pages.
    prefix: &'static str,
    /// The suffix of the playground's query string that selects this language. It is empty for English, which
    /// leaves the choice to the reader.
    query: &'static str,
}

pub const LANGUAGES: [Language; 2] = [
    Language { key: "en", tag: "en", prefix: "", query: "" },
    Language { key: "zh", tag: "zh-Hans", prefix: "zh/", query: "&amp;lang=zh" },
];

/// The subject of a page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Scenario,
    /// A lesson or a challenge of the course.
    Lesson,
}

impl Kind {
    /// The folder of the site with the pages of this kind, a folder for each id.
    fn folder(self) -> &'static str {
        match self {
            Kind::Scenario => "s",
            Kind::Lesson => "l",
        }
    }

    /// The query of the playground's address.
    fn parameter(self) -> &'static str {
        match self {
            Kind::Scenario => "scenario",
            Kind::Lesson => "lesson",
        }
    }

    /// The name of the group that it belongs to: the protocol, the chapter.
    fn group(self) -> &'static str {
        match self {
            Kind::Scenario => "protocolTitle",
            Kind::Lesson => "group",
        }
    }
}

pub struct Page<'a> {
    pub kind: Kind,
    /// The page's entry in the list of scenarios or of lessons.
    pub entry: &'a Value,
    pub language: Language,
}

impl Page<'_> {
    /// The page's folder in the site.
    pub fn folder(&self) -> String {
        format!("{}{}/{}", self.language.prefix, self.kind.folder(), self.text("id"))
    }

    fn text(&self, key: &str) -> String {
        escape(self.entry[key].as_str().unwrap_or_default())
    }

    fn words(&self, key: &str) -> String {
        let words = &self.entry[key];
        escape(words[self.language.key].as_str().or(words["en"].as_str()).unwrap_or_default())
    }

    /// The page, made from the site's `index.html`. Where the site's address is known, crawlers get whole
    /// addresses.
    pub fn html(&self, main: &str, site: Option<&str>, has_picture: bool) -> Result<String> {
        let (own, about) = (self.folder(), self.words("about"));
        let mut title = self.words("title");
        // Only an English title gets the name of its protocol or chapter, because those names are not
        // translated.
        if self.language.key == "en" {
            title += &format!(" · {}", self.text(self.kind.group()));
        }
        let up = "../".repeat(1 + own.matches('/').count());
        let address = format!("{}{own}/", site.unwrap_or_default());
        let mut head = vec![
            format!(r#"<base href="{up}">"#),
            format!("<title>{title} · Consensus Playground</title>"),
            format!(r#"<meta name="description" content="{about}">"#),
        ];
        if let Some(site) = site {
            head.push(format!(r#"<link rel="canonical" href="{address}">"#));
            head.push(property("url", &address));
            for language in LANGUAGES {
                let (tag, folder) = (language.tag, Page { language, ..*self }.folder());
                head.push(format!(
                    r#"<link rel="alternate" hreflang="{tag}" href="{site}{folder}/">"#
                ));
            }
        }
        // A crawler resolves a relative address against the page's own address, and ignores its `<base>`.
        let picture = format!("{}{PICTURE}", if site.is_some() { &address } else { "" });
        head.extend(preview(&title, &about, has_picture.then_some(&picture)));
        let query = format!("{}={}{}", self.kind.parameter(), self.text("id"), self.language.query);
        head.push(format!(r#"<script src="{}" data-query="{query}"></script>"#, OPEN.0));

        let replacements = [
            ("<html lang=\"", "\">", format!("<html lang=\"{}", self.language.tag)),
            ("<title>", "<meta name=\"color-scheme\"", head.join("\n  ") + "\n  "),
            (POSTER_TITLE, "</p>", POSTER_TITLE.to_owned()),
            ("<div class=\"poster-words\">", "<div class=\"poster-bar\">", EMPTY_POSTER.to_owned()),
        ];
        replacements.into_iter().try_fold(main.to_owned(), |mut page, (from, until, text)| {
            let start = page.find(from).with_context(|| format!("index.html has no {from}"))?;
            let length = page[start..].find(until);
            let end = start + length.with_context(|| format!("index.html has no {until}"))?;
            page.replace_range(start..end, &text);
            Ok(page)
        })
    }
}

/// One of the playground's own pages, with a link preview of its title and description. It names no address
/// as its own, because a shared link to this page holds a run in its query or fragment.
pub fn with_preview(page: &str, picture: Option<&str>) -> Result<String> {
    let between = |from: &str, until: &str| {
        let text = page.split_once(from).and_then(|(_, rest)| rest.split_once(until));
        text.map(|(text, _)| text).with_context(|| format!("the page has no {from}"))
    };
    let title = between("<title>", "</title>")?;
    let about = between(r#"<meta name="description" content=""#, "\"")?;
    let tags = preview(title, about, picture).join("\n  ");
    Ok(page.replacen("</title>", &format!("</title>\n  {tags}"), 1))
}

/// The tags of a link preview, from texts that are escaped already.
fn preview(title: &str, about: &str, picture: Option<&str>) -> Vec<String> {
    let mut tags =
        vec![property("type", "website"), property("title", title), property("description", about)];
    if let Some(picture) = picture {
        tags.extend([
            r#"<meta name="twitter:card" content="summary_large_image">"#.to_owned(),
            property("image", picture),
            property("image:alt", &format!("{title}: {about}")),
            property("image:width", "1200"),
            property("image:height", "630"),
        ]);
    }
    tags
}

fn property(name: &str, value: &str) -> String {
    format!(r#"<meta property="og:{name}" content="{value}">"#)
}

const POSTER_TITLE: &str = r#"<p class="poster-title">"#;
/// The markup that replaces the poster of the front page's run; www/first.js fills it.
const EMPTY_POSTER: &str = r#"<div class="poster-words">
        <div class="poster-caption"><p class="sentence-words"></p></div>
      </div>
      <div class="poster-picture"></div>
      "#;

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    const MAIN: &str = include_str!("../../../index.html");
    const SITE: Option<&str> = Some("https://example.org/x/");

    fn page(kind: Kind, entry: &Value, language: usize) -> Page<'_> {
        Page { kind, entry, language: LANGUAGES[language] }
    }

    #[test]
    fn a_scenario_s_page_says_what_it_is_in_its_language() {
        let entry = json!({
            "id": "a/b", "protocolTitle": "A & B", "title": { "en": "Who \"won\"?", "zh": "谁" },
            "about": { "en": "x < y", "zh": "一" },
        });
        let [english, chinese] =
            [0, 1].map(|it| page(Kind::Scenario, &entry, it).html(MAIN, None, false).unwrap());
        for expected in [
            "<title>Who &quot;won&quot;? · A &amp; B · Consensus Playground</title>",
            r#"name="description" content="x &lt; y""#,
            r#"<base href="../../../">"#,
            r#"data-query="scenario=a/b">"#,
        ] {
            assert!(english.contains(expected), "{expected}");
        }
        for expected in [
            r#"<html lang="zh-Hans">"#,
            r#"og:title" content="谁""#,
            r#"og:description" content="一""#,
            r#"<base href="../../../../">"#,
            r#"data-query="scenario=a/b&amp;lang=zh">"#,
        ] {
            assert!(chinese.contains(expected), "{expected}");
        }
        assert!(!english.contains("og:image") && !english.contains("canonical"));
        assert_eq!(english.matches("<title>").count(), 1);
        assert!(MAIN.contains("role=\"img\"") && !english.contains("role=\"img\""));
    }

    #[test]
    fn a_page_has_the_elements_of_the_front_page_s_poster_but_not_its_words() {
        let html = page(Kind::Scenario, &json!({ "id": "a" }), 0).html(MAIN, None, false).unwrap();
        let classes = |html: &'_ str| -> Vec<String> {
            let rests = html.split(r#"class="poster-"#).skip(1);
            rests.map(|rest| rest.split('"').next().unwrap().to_owned()).collect()
        };
        assert_eq!(classes(&html), classes(MAIN));
        assert!(html.contains(&format!("{POSTER_TITLE}</p>")));
    }

    #[test]
    fn a_picture_has_a_whole_address_where_the_site_is_known() {
        let entry = json!({ "id": "a/b" });
        let html = |site, has_picture| {
            page(Kind::Scenario, &entry, 1).html(MAIN, site, has_picture).unwrap()
        };
        let whole = html(SITE, true);
        assert!(whole.contains(r#"image" content="https://example.org/x/zh/s/a/b/picture.png""#));
        assert!(whole.contains(r#"canonical" href="https://example.org/x/zh/s/a/b/""#));
        assert!(html(None, true).contains(r#"og:image" content="picture.png""#));
        assert!(!html(SITE, false).contains("og:image"));
    }

    #[test]
    fn a_page_names_itself_and_its_translation() {
        let entry = json!({ "id": "a" });
        for (kind, folder) in [(Kind::Scenario, "s"), (Kind::Lesson, "l")] {
            for language in [0, 1] {
                let html = page(kind, &entry, language).html(MAIN, SITE, false).unwrap();
                for expected in [
                    format!(r#"hreflang="en" href="https://example.org/x/{folder}/a/""#),
                    format!(r#"hreflang="zh-Hans" href="https://example.org/x/zh/{folder}/a/""#),
                ] {
                    assert!(html.contains(&expected), "{expected}");
                }
            }
        }
    }

    #[test]
    fn the_front_page_has_a_preview_that_leaves_a_shared_address_alone() {
        let html = with_preview(MAIN, Some("https://example.org/x/a.png")).unwrap();
        let (head, _) = html.split_once("</head>").unwrap();
        for expected in [
            r#"og:title" content="Consensus Playground""#,
            r#"og:description" content="See, "#,
            r#"og:image" content="https://example.org/x/a.png""#,
        ] {
            assert!(head.contains(expected), "{expected}");
        }
        assert!(!html.contains("og:url") && !html.contains("canonical"));
    }

    #[test]
    fn a_lesson_has_a_short_address_of_its_own() {
        let entry = json!({ "id": "log", "group": "Raft", "title": { "en": "The log" } });
        let html = page(Kind::Lesson, &entry, 0).html(MAIN, SITE, true).unwrap();
        assert!(html.contains("<title>The log · Raft · Consensus Playground</title>"));
        assert!(html.contains(r#"canonical" href="https://example.org/x/l/log/""#));
        assert!(html.contains(r#"data-query="lesson=log">"#));
    }
}
