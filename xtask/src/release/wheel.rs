//! Builds the wheel, installs it into a new Python environment outside the checkout, and uses it as an
//! autograder and an editor do.

use anyhow::{Result, bail, ensure};
use std::path::{Path, PathBuf};
use xshell::{Shell, cmd};

use crate::pkg::LICENCES;
use crate::project::Project;
use crate::setup;

const TASK: &str = "\
#: task Count up to one, and no further.
#: nodes 1
#: budget commands=2
#: reach n1 count 1
memory(count = 0)
def command_add(node):
    #: solution
    my.count = 1
    #: end
def always_at_most_one(nodes):
    return all(a.count <= 1 for a in nodes)
";

/// Pyright with its own Node.js, so that pip can install it.
const PYRIGHT: &str = "basedpyright==1.40.2";
/// The pages of the manual whose first listing is a design with imports.
const PAGES: [&str; 2] = ["docs/tutorials/design.md", "docs/writing-protocols.md"];

/// Arguments, with the exit status and a part of the output that they must give.
const USES: [(&str, i32, &str); 4] = [
    ("explore spec_two_phase_commit --nodes 3", 0, "288 distinct states"),
    (
        "explore written/election --without one-vote-a-term --budget timers=2",
        1,
        "violated one-leader-a-term",
    ),
    ("check --task teacher.py right.py --csv", 0, r#""always invariants","passed""#),
    ("check --task teacher.py wrong.py --csv", 1, r#""always invariants","failed""#),
];

/// Fails unless the installed command searches and grades, and the stubs fit the manual.
pub fn check(project: &Project) -> Result<()> {
    let shell = &project.shell;
    let home = shell.create_temp_dir()?;
    let programs = setup::python_environment(project, &home.path().join("python"))?;
    let _there = shell.push_dir(home.path());
    let pip = programs.join("pip");
    let wheel = build(project, &pip)?;
    cmd!(shell, "{pip} install --no-index {wheel}").run()?;
    let installed = cmd!(shell, "{pip} show --files consensus-playground").read()?;
    ensure!(installed.contains(LICENCES), "the wheel lacks {LICENCES}:\n{installed}");
    try_out(shell, &programs.join("consensus-playground"))?;
    cmd!(shell, "{pip} install --quiet {PYRIGHT}").run()?;
    check_listings(project, &programs)
}

fn check_listings(project: &Project, programs: &Path) -> Result<()> {
    let (shell, ruff) = (&project.shell, setup::ruff(project)?);
    let [pyright, python] = ["basedpyright", "python"].map(|name| programs.join(name));
    shell.write_file("pyrightconfig.json", r#"{"typeCheckingMode": "standard"}"#)?;
    for page in PAGES {
        let text = shell.read_file(project.root.join(page))?;
        let Some(listing) = text.split("```").find_map(|it| it.strip_prefix("python\n")) else {
            bail!("{page} has no Python listing");
        };
        shell.write_file("design.py", listing)?;
        cmd!(shell, "{ruff} check --isolated --no-cache design.py").run()?;
        cmd!(shell, "{pyright} --warnings --pythonpath {python} design.py").run()?;
    }
    Ok(())
}

/// Builds the wheel. pip installs the maturin that pyproject.toml names into an isolated environment.
fn build(project: &Project, pip: &Path) -> Result<PathBuf> {
    let Project { shell, root, .. } = project;
    let out = project.target.join("xtask/wheel");
    shell.remove_path(&out)?;
    cmd!(shell, "{pip} wheel --no-deps --wheel-dir {out} {root}")
        .env("MATURIN_PEP517_ARGS", "--profile dev")
        .run()?;
    match &shell.read_dir(&out)?[..] {
        [wheel] => Ok(wheel.clone()),
        files => bail!("expected one wheel in {}, found {files:?}", out.display()),
    }
}

fn try_out(shell: &Shell, installed: &Path) -> Result<()> {
    shell.write_file("teacher.py", TASK)?;
    for (file, answer) in
        [("right.py", "my.count = max(my.count, 1)"), ("wrong.py", "my.count += 1")]
    {
        shell.write_file(file, TASK.replace("my.count = 1", answer))?;
    }
    for (arguments, status, part) in USES {
        // PATH is emptied, to prove that the installed command needs neither Rust nor Node.
        let command = cmd!(shell, "{installed}").args(arguments.split(' ')).env("PATH", "");
        let output = command.ignore_status().output()?;
        let printed = String::from_utf8([output.stdout, output.stderr].concat())?;
        ensure!(
            output.status.code() == Some(status) && printed.contains(part),
            "`{arguments}` from the wheel: expected status {status} and “{part}”, found {}:\n{printed}",
            output.status
        );
        println!("From the wheel, `{arguments}` exits with {status}, as expected.");
    }
    Ok(())
}
