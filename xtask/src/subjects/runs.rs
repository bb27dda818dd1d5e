//! Relates the files of scenarios/ to their subjects, and lists them in the gallery's order.

use anyhow::{Context, Result, bail};
use xshell::Shell;

use super::declaration::UNLISTED;
use super::{Subject, names_in, read_text};

/// Gives each subject the scenarios that name it: first those of its field `runs`, then the others by name.
pub fn assign(shell: &Shell, subjects: &mut [Subject]) -> Result<()> {
    for folder in names_in(shell, "scenarios")? {
        for file in names_in(shell, &format!("scenarios/{folder}"))? {
            let Some(run) = file.strip_suffix(".txt") else { continue };
            let path = format!("scenarios/{folder}/{file}");
            let text = read_text(shell, &path)?;
            let named = text.lines().find_map(|line| line.strip_prefix("protocol "));
            let named =
                named.with_context(|| format!("{path}: expected a line “protocol NAME”"))?;
            match subjects.iter_mut().find(|subject| subject.reference() == named.trim()) {
                Some(subject) if subject.run_folder() == folder => {
                    subject.runs.push(run.to_owned())
                }
                Some(subject) => bail!("{path}: expected in scenarios/{}/", subject.run_folder()),
                None => bail!(
                    "{path}: “protocol {named}” names no subject; expected a built-in protocol, or \
                     “protocol written NAME” with a folder content/subjects/NAME/"
                ),
            }
        }
    }
    for Subject { runs, declaration, folder, .. } in subjects {
        if let Some(run) = declaration.runs.iter().find(|run| !runs.contains(run)) {
            bail!(
                "{folder}/subject.json: `runs` names “{run}”; expected one of: {}",
                runs.join(", ")
            );
        }
        runs.sort_by_key(|run| {
            declaration.runs.iter().position(|it| it == run).unwrap_or(usize::MAX)
        });
    }
    Ok(())
}

/// The id of each scenario, and whether the gallery lists it: by folder, with the listed ones first.
pub fn ordered(subjects: &[Subject]) -> Vec<(String, bool)> {
    let mut subjects =
        Vec::from_iter(subjects.iter().map(|it| (it, it.declaration.family != UNLISTED)));
    subjects.sort_by_key(|(subject, is_listed)| (subject.run_folder(), !is_listed));
    let runs = subjects.into_iter().flat_map(|(subject, is_listed)| {
        subject.runs.iter().map(move |run| (format!("{}/{run}", subject.run_folder()), is_listed))
    });
    runs.collect()
}
