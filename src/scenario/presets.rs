//! The scenarios that ship with the playground: each is preset, lesson and test in one file.

use include_dir::{Dir, File, include_dir};

static SCENARIOS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/scenarios");
/// The id of each scenario that the gallery lists, a line each.
const ORDER: &str = include_str!("../generated/listed_scenarios.txt");

/// The folder with all of them.
pub fn folder() -> &'static Dir<'static> {
    &SCENARIOS
}

/// A shipped scenario.
#[derive(Clone, Copy, Debug)]
pub struct Preset {
    /// `protocol/behaviour`, the path below `scenarios/` without its ending.
    pub id: &'static str,
    /// The text.
    pub text: &'static str,
}

impl Preset {
    /// False for a scenario that has a successor. Stored links name it, but no list offers it.
    pub fn is_listed(&self) -> bool {
        ORDER.lines().any(|line| line == self.id)
    }
}

/// All shipped scenarios, by folder and in the gallery's order; in each folder the unlisted ones come last.
pub fn all() -> Vec<Preset> {
    let mut presets = Vec::from_iter(SCENARIOS.dirs().flat_map(Dir::files).filter_map(preset));
    presets.sort_by_cached_key(|Preset { id, .. }| {
        let position = ORDER.lines().position(|line| line == *id);
        (id.split('/').next(), position.unwrap_or(usize::MAX), *id)
    });
    presets
}

/// The shipped scenario of that id.
pub fn find(id: &str) -> Option<Preset> {
    let mut presets = SCENARIOS.dirs().flat_map(Dir::files);
    presets.find(|file| id_of(file) == Some(id)).and_then(preset)
}

fn id_of(file: &File<'static>) -> Option<&'static str> {
    file.path().to_str()?.strip_suffix(".txt")
}

fn preset(file: &'static File<'static>) -> Option<Preset> {
    Some(Preset { id: id_of(file)?, text: file.contents_utf8()? })
}
