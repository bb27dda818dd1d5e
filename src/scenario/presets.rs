//! The built-in scenarios. Each is one file that serves as example, lesson and test.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use include_dir::{Dir, File, include_dir};

static SCENARIOS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/scenarios");
/// The position of each scenario that the gallery lists, by its id.
static POSITIONS: LazyLock<BTreeMap<&str, usize>> = LazyLock::new(|| {
    let lines = include_str!("../generated/listed_scenarios.txt").lines();
    lines.filter(|line| !line.starts_with('#')).zip(0..).collect()
});

/// The embedded folder that holds all built-in scenarios.
pub fn folder() -> &'static Dir<'static> {
    &SCENARIOS
}

/// A built-in scenario.
#[derive(Clone, Copy, Debug)]
pub struct Preset {
    /// `protocol/behaviour`, the path below `scenarios/` without its ending.
    pub id: &'static str,
    /// The text.
    pub text: &'static str,
}

impl Preset {
    /// False for a scenario that another has superseded. It is kept for stored links, but appears in no list.
    pub fn is_listed(&self) -> bool {
        POSITIONS.contains_key(self.id)
    }
}

/// All shipped scenarios, by folder and in the gallery's order; in each folder the unlisted ones come last.
pub fn all() -> Vec<Preset> {
    let mut presets = Vec::from_iter(SCENARIOS.dirs().flat_map(Dir::files).filter_map(preset));
    presets.sort_by_cached_key(|Preset { id, .. }| {
        let position = POSITIONS.get(id).copied();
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_scenario_exists_and_has_its_place_in_the_order() {
        let listed = all().into_iter().filter(Preset::is_listed);
        let positions = Vec::from_iter(listed.map(|preset| POSITIONS[preset.id]));
        assert_eq!(positions, Vec::from_iter(0..POSITIONS.len()));
        assert!(positions.len() > 700, "{}", positions.len());
    }
}
