//! No module of the core imports one that src/lib.rs declares after it. Between crates, Cargo ensures that.

use super::sources;

/// The top-level modules that a source names through `crate::`, outside its comments and its tests.
fn imports(source: &str) -> Vec<String> {
    let lines = source.lines().take_while(|line| *line != "mod tests {");
    let code = String::from_iter(lines.filter(|line| !line.trim_start().starts_with("//")));
    let name = |path: &str| {
        path.trim_start()
            .split(|it: char| !it.is_alphanumeric() && it != '_')
            .next()
            .map(str::to_owned)
    };
    let names = code.split("crate::").skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(group) => Vec::from_iter(group.split(';').next().unwrap().split(',').filter_map(name)),
        None => Vec::from_iter(name(rest)),
    });
    names.collect()
}

#[test]
fn imports_are_found_in_paths_and_groups() {
    let source = "use crate::world::World;\n// crate::why\nuse crate::{\n    course, model::ids};\n\
                  mod tests {\n    use crate::explore;";
    assert_eq!(imports(source), ["world", "course", "model"]);
}

#[test]
fn no_import_climbs_a_layer() {
    let declared = include_str!("../../src/lib.rs").lines();
    let layers = Vec::from_iter(
        declared.filter_map(|line| line.strip_prefix("pub mod ")?.strip_suffix(';')),
    );
    let height = |module: &str| layers.iter().position(|layer| *layer == module);
    let (mut wrong, mut count) = (Vec::new(), 0);
    for source in sources().iter().filter(|it| it.ends(&[".rs"]) && !it.path.contains("tests")) {
        let module =
            source.path.strip_prefix("src/").and_then(|path| path.split(['/', '.']).next());
        let Some(own) = module.and_then(height) else { continue };
        for import in imports(&source.text) {
            count += 1;
            if height(&import) > Some(own) {
                wrong.push(format!("{} imports {import}", source.path));
            }
        }
    }
    assert!(count > 1000, "{count} imports");
    assert!(wrong.is_empty(), "move what both need into the lower layer:\n{}", wrong.join("\n"));
}
