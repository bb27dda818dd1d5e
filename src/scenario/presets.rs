//! The scenarios that ship with the playground: each is preset, lesson and test in one file.

use include_dir::{Dir, File, include_dir};

static SCENARIOS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/scenarios");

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
        let (folder, name) = self.id.split_once('/').unwrap_or_default();
        let unlisted =
            SCENARIOS.get_file(format!("{folder}/UNLISTED")).and_then(File::contents_utf8);
        !unlisted.unwrap_or_default().lines().any(|line| line == name)
    }
}

/// All shipped scenarios, by protocol, in the order in which they are best met: that of the file
/// `ORDER` beside them; unlisted ones come last.
pub fn all() -> Vec<Preset> {
    let mut presets: Vec<(&str, usize, Preset)> = Vec::new();
    for dir in SCENARIOS.dirs() {
        let order = dir.get_file(dir.path().join("ORDER")).and_then(|file| file.contents_utf8());
        for file in dir.files() {
            let Some(preset) = preset(file) else { continue };
            let Some((protocol, name)) = preset.id.split_once('/') else { continue };
            let place = order.unwrap_or_default().lines().position(|line| line == name);
            presets.push((protocol, place.unwrap_or(usize::MAX), preset));
        }
    }
    presets.sort_by_key(|(protocol, place, preset)| (*protocol, *place, preset.id));
    presets.into_iter().map(|(_, _, preset)| preset).collect()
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
    fn every_scenario_has_its_place_in_the_order() {
        for dir in SCENARIOS.dirs() {
            let order =
                dir.get_file(dir.path().join("ORDER")).and_then(|file| file.contents_utf8());
            let mut listed: Vec<String> = order
                .unwrap_or_default()
                .lines()
                .map(|name| format!("{}/{name}", dir.path().display()))
                .collect();
            listed.sort();
            let mut found: Vec<String> = all()
                .into_iter()
                .filter(Preset::is_listed)
                .map(|preset| preset.id.to_owned())
                .filter(|id| id.starts_with(&format!("{}/", dir.path().display())))
                .collect();
            found.sort();
            assert_eq!(listed, found, "scenarios/{}/ORDER", dir.path().display());
        }
    }
}
