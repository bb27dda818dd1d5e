//! Fetches what a machine with only Rust, Node and npm lacks, and says what it fetches. Everything goes into
//! the checkout or the user's caches; no system package is installed.

use anyhow::{Context, Result, bail, ensure};
use std::path::{Path, PathBuf};
use xshell::cmd;

use crate::project::{Project, WASM};

#[cfg(windows)]
/// The name of npm's executable on Windows.
pub const NPM: &str = "npm.cmd";
#[cfg(not(windows))]
/// The name of npm's executable on systems other than Windows.
pub const NPM: &str = "npm";

/// The name of Python 3.
const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };
const RUFF_VERSION: &str = "0.17.8";

/// The advice for a machine without a browser.
pub const NO_CHROMIUM: &str = "\
No browser was found, and Playwright could not download one that runs. Install Chromium or Chrome
(on Debian: `sudo apt-get install chromium-headless-shell`), or set CHROMIUM_PATH to its executable.";

/// The executable names under which Chromium is looked for. The headless shell comes first, because without
/// windows and toolbars the browser tests take two thirds of the time.
const CHROMIUM_NAMES: [&str; 6] = [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "chrome",
];

/// Makes sure that Rust can compile for the browser.
pub fn wasm_target(project: &Project) -> Result<()> {
    rust_target(project, WASM)
}

/// Makes sure that Rust can compile for a target.
pub fn rust_target(project: &Project, target: &str) -> Result<()> {
    let shell = &project.shell;
    // Looked up in the sysroot rather than asked of rustup, for toolchains that did not come from it.
    let sysroot = cmd!(shell, "rustc --print sysroot").quiet().read()?;
    if Path::new(&sysroot).join("lib/rustlib").join(target).join("lib").exists() {
        return Ok(());
    }
    println!("Rust cannot compile for {target} yet: adding that target.");
    cmd!(shell, "rustup target add {target}").run().with_context(|| {
        format!(
            "could not add the Rust target {target}; install it the way Rust itself was installed"
        )
    })
}

/// Fails unless Node is installed.
pub fn node(project: &Project) -> Result<()> {
    ensure!(runs(project, "node".as_ref()), "Node is missing: install Node 20 or newer, with npm");
    Ok(())
}

/// Fails unless Python is installed.
pub fn python(project: &Project) -> Result<()> {
    ensure!(runs(project, PYTHON.as_ref()), "`{PYTHON}` is missing: install Python 3");
    Ok(())
}

/// The folder of a Python environment's programs.
fn python_programs(environment: &Path) -> PathBuf {
    environment.join(if cfg!(windows) { "Scripts" } else { "bin" })
}

/// Makes an empty Python environment, and returns the folder of its programs.
pub fn python_environment(project: &Project, folder: &Path) -> Result<PathBuf> {
    cmd!(project.shell, "{PYTHON} -m venv --clear {folder}")
        .run()
        .context("this step needs Python 3 with venv (on Debian: the package python3-venv)")?;
    Ok(python_programs(folder))
}

/// Ruff, which is installed below the target folder on first use.
pub fn ruff(project: &Project) -> Result<PathBuf> {
    let environment = project.target.join(format!("xtask/ruff-{RUFF_VERSION}"));
    let ruff = python_programs(&environment).join("ruff");
    if !runs(project, &ruff) {
        let pip = python_environment(project, &environment)?.join("pip");
        cmd!(
            project.shell,
            "{pip} install --quiet --disable-pip-version-check ruff=={RUFF_VERSION}"
        )
        .run()?;
    }
    Ok(ruff)
}

/// Makes sure that node_modules/ holds what package-lock.json names.
pub fn npm_packages(project: &Project) -> Result<()> {
    let shell = &project.shell;
    node(project)?;
    // npm writes this file last, so a broken installation counts as none.
    let installed = modified(&project.root.join("node_modules/.package-lock.json"));
    let wanted = modified(&project.root.join("package-lock.json"));
    if installed.is_some() && installed >= wanted {
        return Ok(());
    }
    println!("node_modules/ is missing or older than package-lock.json: installing.");
    // npm does not repeat a download whose connection breaks in the middle.
    let install = || cmd!(shell, "{NPM} ci --no-audit --no-fund").run();
    install()
        .or_else(|_| install())
        .or_else(|_| install())
        .context("`npm ci` failed; the message above says why")
}

/// Finds or fetches Chromium, and fails without one.
pub fn chromium(project: &Project) -> Result<PathBuf> {
    find_or_fetch_chromium(project)?.context(NO_CHROMIUM)
}

/// Finds Chromium, or tries to download it into Playwright's cache.
pub fn find_or_fetch_chromium(project: &Project) -> Result<Option<PathBuf>> {
    if let Some(path) = std::env::var_os("CHROMIUM_PATH") {
        let path = PathBuf::from(path);
        if !runs(project, &path) {
            bail!("CHROMIUM_PATH names {}, which is no browser that runs", path.display());
        }
        return Ok(Some(path));
    }
    if let Some(path) = installed_chromium(project) {
        return Ok(Some(path));
    }
    println!("No Chromium found (CHROMIUM_PATH, PATH): downloading one into Playwright's cache.");
    npm_packages(project)?;
    let playwright = project.npm_tool("playwright-core/cli.js");
    cmd!(project.shell, "node {playwright} install --no-shell chromium").ignore_status().run()?;
    Ok(installed_chromium(project))
}

/// Finds Chromium if it is available, and then also installs the npm packages that drive it.
pub fn chromium_if_there(project: &Project) -> Result<Option<PathBuf>> {
    npm_packages(project)?;
    let named = std::env::var_os("CHROMIUM_PATH").map(PathBuf::from);
    Ok(named.filter(|path| runs(project, path)).or_else(|| installed_chromium(project)))
}

fn installed_chromium(project: &Project) -> Option<PathBuf> {
    let search_path = std::env::var_os("PATH").unwrap_or_default();
    for folder in std::env::split_paths(&search_path) {
        for name in CHROMIUM_NAMES {
            let path = folder.join(format!("{name}{}", std::env::consts::EXE_SUFFIX));
            if path.exists() && runs(project, &path) {
                return Some(path);
            }
        }
    }
    npm_packages(project).ok()?;
    let ask = "console.log(require('playwright-core').chromium.executablePath())";
    let path = cmd!(project.shell, "node --eval {ask}").quiet().ignore_stderr().read().ok()?;
    let path = PathBuf::from(path);
    runs(project, &path).then_some(path)
}

/// True if a program answers `--version`.
pub fn runs(project: &Project, program: &Path) -> bool {
    cmd!(project.shell, "{program} --version").quiet().ignore_stdout().ignore_stderr().run().is_ok()
}

fn modified(path: &Path) -> Option<std::time::SystemTime> {
    path.metadata().ok()?.modified().ok()
}
