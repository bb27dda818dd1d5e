//! The formats of `subject.json` and `content/subjects/gallery.json`. docs/internals/subjects.md explains the
//! fields.

use anyhow::{Context, Result, ensure};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::Subject;

/// The name of the family of models that the editor offers as starting points.
pub const DESIGNS: &str = "designs";
/// The family of models that scenarios can name, but that no list offers.
pub const UNLISTED: &str = "unlisted";
/// The family of a subject's further models. Each names that subject in `of`.
pub const PART: &str = "part";
/// A longer English name does not fit on the gallery's tile.
const NAME_CHARS_MAX: usize = 18;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Declaration {
    pub family: String,
    pub of: Option<String>,
    pub order: Option<u32>,
    pub name: Option<Words>,
    pub about: Option<Words>,
    #[serde(default)]
    pub said: Vec<String>,
    pub picture: Option<Picture>,
    pub nodes: Option<u16>,
    #[serde(default)]
    pub runs: Vec<String>,
    #[serde(default)]
    pub terms: Vec<Term>,
    // The manual's generator and the tests read the remaining fields.
    #[serde(rename = "summary")]
    _summary: Option<String>,
    #[serde(rename = "harms")]
    _harms: Option<IgnoredAny>,
    #[serde(rename = "sweep")]
    _sweep: Option<IgnoredAny>,
    #[serde(rename = "assumesSynchrony")]
    _assumes_synchrony: Option<bool>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Words {
    en: String,
    zh: String,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Picture {
    scenario: String,
    at: u32,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    said: Vec<String>,
    shown: Vec<String>,
}

#[derive(Deserialize)]
pub struct Gallery {
    pub families: Vec<Family>,
    pub terms: Vec<Term>,
    /// The page gets the other fields unchanged.
    #[serde(flatten)]
    pub others: Map<String, Value>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Family {
    pub id: String,
    pub name: Words,
    pub said: Vec<String>,
}

/// Checks the fields that the subject's family requires.
pub fn check(subject: &Subject, families: &[&str], all: &[Subject]) -> Result<()> {
    let Declaration { family, of, name, about, picture, nodes, .. } = &subject.declaration;
    ensure!(
        families.contains(&family.as_str()),
        "there is no family “{family}”; expected one of: {}",
        families.join(", ")
    );
    ensure!(
        of.is_some() == (family == PART),
        "expected the field `of` with the family “{PART}”, and only there"
    );
    if family == UNLISTED {
        return Ok(());
    }
    let name = name.as_ref().context("missing field `name`")?;
    if let Some(of) = of {
        let is_whole =
            |it: &Subject| it.id == *of && it.is_python() && it.declaration.picture.is_some();
        ensure!(
            all.iter().any(is_whole),
            "`of` names “{of}”; expected a Python subject of the gallery"
        );
        ensure!(subject.is_python(), "a part must be a Python model");
        return Ok(());
    }
    ensure!(about.is_some(), "missing field `about`");
    if family == DESIGNS {
        return Ok(());
    }
    ensure!(
        name.en.chars().count() <= NAME_CHARS_MAX,
        "the name “{}” is too long for the gallery; expected at most {NAME_CHARS_MAX} characters",
        name.en
    );
    ensure!(nodes.is_some() || !subject.is_python(), "missing field `nodes`");
    let Picture { scenario, .. } = picture.as_ref().context("missing field `picture`")?;
    let folder = subject.run_folder();
    ensure!(
        subject.runs.iter().any(|run| *scenario == format!("{folder}/{run}")),
        "`picture` names “{scenario}”; expected “{folder}/RUN”, where scenarios/{folder}/RUN.txt has the \
         line “protocol {}”",
        subject.reference()
    );
    Ok(())
}
