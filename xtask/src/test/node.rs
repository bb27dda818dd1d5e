//! Selects the tests of a folder for Node's test runner.

use anyhow::{Context, Result, ensure};
use std::path::PathBuf;

use super::smoke;
use super::tier::Tier;
use crate::project::Project;

/// The end of a title that puts a test of the browser or the manual into the short tier. Unlike an option of
/// the test, a tag can be found without running the file, which would start a browser.
const SHORT_TAG: &str = "@short";

/// Makes `node --test` report in the format of Rust's tests.
pub const REPORTER: &str = "--test-reporter=./xtask/test-reporter.mjs";

/// The tests of a folder, listed here because Node's own search in a folder changed between its versions.
pub fn test_files(project: &Project, folder: &str) -> Result<Vec<PathBuf>> {
    let mut files =
        project.shell.read_dir(folder).with_context(|| format!("there is no folder {folder}/"))?;
    files.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    // No test at all must not look like a success.
    ensure!(!files.is_empty(), "{folder}/ holds no file named *.test.mjs");
    Ok(files)
}

/// The test files of a folder from which a tier takes tests.
pub fn files_of_tier(project: &Project, folder: &str, tier: Tier) -> Result<Vec<PathBuf>> {
    let names: &[&str] = match (tier, folder) {
        (Tier::Smoke, "tests/wasm") => &smoke::IN_NODE,
        (Tier::Smoke, "tests/browser") => &smoke::IN_CHROMIUM,
        _ => return test_files(project, folder),
    };
    Ok(names.iter().map(|name| project.root.join(format!("{folder}/{name}.test.mjs"))).collect())
}

/// The arguments of `node --test` for a tier of a folder whose short tests are tagged.
pub fn selection(project: &Project, folder: &str, tier: Tier) -> Result<Vec<PathBuf>> {
    if !tier.is_sampled() {
        return test_files(project, folder);
    }
    let mut arguments = vec![format!("--test-name-pattern={SHORT_TAG}$").into()];
    arguments.extend(short_tests(project, folder, tier)?.into_iter().map(|(file, _)| file));
    arguments.dedup();
    Ok(arguments)
}

/// The file and title of each tagged test.
pub fn short_tests(project: &Project, folder: &str, tier: Tier) -> Result<Vec<(PathBuf, String)>> {
    let mut tests = Vec::new();
    for file in files_of_tier(project, folder, tier)? {
        let source = project.shell.read_file(&file)?;
        let file = file.strip_prefix(&project.root)?;
        tests.extend(
            source.lines().filter_map(short_title).map(|title| (file.into(), title.into())),
        );
    }
    ensure!(!tests.is_empty(), "no test of {folder}/ has a title that ends with {SHORT_TAG}");
    Ok(tests)
}

/// True if a file of tests/wasm/ uses the whole core, which these two helpers load, and no simulated page.
pub fn can_share_core(source: &str) -> bool {
    let has_any = |words: &[&str]| words.iter().any(|word| source.contains(word));
    has_any(&["./drawn.mjs", "/xtask/picture.mjs"]) && !has_any(&["./app.mjs", "globalThis"])
}

fn short_title(line: &str) -> Option<&str> {
    let (before, after) = line.split_once(SHORT_TAG)?;
    let quote = after.chars().next().filter(|quote| "\"'`".contains(*quote))?;
    Some(before.split_once(quote)?.1.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_end_of_a_title_is_a_tag() {
        assert_eq!(short_title(r#"test("a node's menu @short", () => {"#), Some("a node's menu"));
        assert_eq!(short_title("  test(`in ${language} @short`, () => {"), Some("in ${language}"));
        for line in [r#"test("plain", () => {"#, r#"test("@shortest", () => {"#, "// @short"] {
            assert_eq!(short_title(line), None, "{line}");
        }
    }
}
