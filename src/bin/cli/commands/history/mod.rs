//! `history`: checks recorded client histories.
//!
//! Each verdict is printed as soon as it is known. The same files give the same output: no time is printed.

mod arguments;
mod json;
mod page;
mod source;
mod text;

use consistency::checker::{Answered, Checker, Strongest};
use consistency::formats::{BYTES_MAX, HistoryFile, Mapping, Reading};
use consistency::{Bounds, Invariant, Limits, Model};
use files::{Diagnostic, Input, Kind, Outputs};
use serde_json::json;
use stdx::conclusion::{Conclusion, IGNORED};
use stdx::wording::counted;

use self::arguments::Guarantee;
pub use self::arguments::HistoryArguments;
use self::source::{Content, Source, Unchecked, located};
use crate::output::{self, say};
use crate::{Ending, child, report};

/// A history with the results of its checks.
struct Checked {
    content: Content,
    checks: Vec<Check>,
    /// The strongest models that the history satisfies. `None` if they were not computed, for example because
    /// the strongest of all was requested and holds.
    strongest: Option<Strongest>,
}

/// The result for one model, level or test.
struct Check {
    name: String,
    answered: Answered,
    conclusion: Conclusion,
}

/// The conclusions of the command's checks so far.
struct Tally {
    conclusions: Vec<Conclusion>,
    /// What was left unchecked in each history. These omissions apply to all checks of that history.
    omissions: Vec<String>,
    expected: usize,
}

impl Tally {
    fn add(&mut self, conclusion: Conclusion) {
        self.conclusions.push(conclusion);
        child::checkpoint(self.conclusion(), self.conclusions.len() == self.expected);
    }

    fn conclusion(&self) -> Conclusion {
        combined(&self.conclusions).omitting(IGNORED, self.omissions.clone())
    }
}

fn combined(parts: &[Conclusion]) -> Conclusion {
    let whole = Conclusion::of_all(parts);
    let alike = parts.iter().filter(|part| part.outcome() == whole.outcome()).count();
    let summary = match parts.len() {
        0 | 1 => return whole,
        all if whole.holds() => format!("All {all} checks passed."),
        all if whole.is_violated() => format!("{alike} of {all} checks found a violation."),
        all => format!("{alike} of {all} checks had no verdict."),
    };
    whole.with_summary(summary)
}

/// The conclusion on a history with the default options, for `check`.
pub fn conclusion_of(input: Input, mapping: &Mapping) -> Result<Conclusion, Diagnostic> {
    let name = input.name().to_owned();
    let text = input.text(BYTES_MAX, "a history")?;
    let file = match HistoryFile::read_mapped(&text, &Reading::default(), mapping, BYTES_MAX) {
        Ok(file) => file,
        Err(error) => {
            return error.conclusion().ok_or_else(|| located(&error, &name, &text, error.line));
        }
    };
    let (recorded, model) = (file.recorded(), Model::Linearizable);
    let verdict = match recorded.subject.invariant {
        Some(invariant) => invariant.judge(&recorded.history, &Bounds::default()),
        None => Checker::new(&file, Limits::default()).model(model).verdict,
    };
    Ok(file.bare_conclusion(model.info().id, &verdict).omitting(IGNORED, file.omissions()))
}

pub fn execute(arguments: &HistoryArguments) -> Result<Ending, Diagnostic> {
    let advice = "check a shorter history, or lower --memory-limit";
    child::supervised(advice, || check_all(arguments)).map(Ending::Concluded)
}

fn check_all(arguments: &HistoryArguments) -> Result<Conclusion, Diagnostic> {
    let mapping = arguments.mapping.read()?;
    let sources = Source::all(&arguments.files);
    let mut outputs = Outputs::new(sources.iter().flat_map(Source::files));
    let reserve = |path| outputs.reserve("--html", path, Kind::Report);
    let html = arguments.html.as_deref().map(reserve).transpose()?;
    let expected = sources.len() * arguments.guarantees().len().max(1);
    let mut tally = Tally { conclusions: Vec::new(), omissions: Vec::new(), expected };
    let (mut for_page, mut unreadable) = (Vec::new(), 0);
    for source in &sources {
        let name = &source.name;
        let prefix = if sources.len() > 1 { format!("{name}: ") } else { String::new() };
        let checked = source.read(arguments, &mapping).and_then(|content| {
            tally.omissions.extend(content.omissions.iter().map(|it| format!("{prefix}{it}")));
            Ok(check(content, arguments, &mut tally)?)
        });
        match checked {
            Ok(checked) => {
                match arguments.json {
                    true => json::print(&checked),
                    false => text::print_facts(&checked, arguments),
                }
                for_page.extend(html.is_some().then_some(checked));
            }
            Err(Unchecked::Empty(error, conclusion)) => {
                match arguments.json {
                    true => {
                        report::json(json!({ "file": name, "error": error }), Some(&conclusion))
                    }
                    false => say!("{name}: {error}."),
                }
                tally.add(conclusion);
            }
            Err(Unchecked::Bad(error)) if arguments.files.len() == 1 => return Err(error),
            Err(Unchecked::Bad(error)) => {
                let conclusion = Conclusion::inconclusive("unreadable", error.to_string());
                if arguments.json {
                    report::json(
                        json!({ "file": name, "error": error.to_string() }),
                        Some(&conclusion),
                    );
                }
                child::report_error(&error);
                tally.add(conclusion);
                unreadable += 1;
            }
        }
    }
    let conclusion = tally.conclusion();
    if let Some(html) = html.filter(|_| !for_page.is_empty()) {
        html.replace(page::page(&for_page, &conclusion, arguments))?;
    }
    match unreadable {
        0 => Ok(conclusion),
        _ => {
            Err(format!("could not check {unreadable} of {}", counted(sources.len(), "history"))
                .into())
        }
    }
}

fn check(
    content: Content,
    arguments: &HistoryArguments,
    tally: &mut Tally,
) -> Result<Checked, Diagnostic> {
    refuse_idle_options(&content, arguments)?;
    let (recorded, mut checks) = (content.file.recorded(), Vec::new());
    let mut add = |name: String, answered: Answered| {
        let conclusion = content.file.bare_conclusion(&name, &answered.verdict);
        tally.add(conclusion.clone());
        let check = Check { name, answered, conclusion };
        if !arguments.json {
            text::print_check(&content, &check, arguments);
        }
        checks.push(check);
    };
    if let Some(invariant) = recorded.subject.invariant {
        let verdict = invariant.judge(&recorded.history, &arguments.bounds());
        add(recorded.subject.name.to_owned(), verdict.into());
        return Ok(Checked { content, checks, strongest: None });
    }
    let checker = Checker::new(&content.file, arguments.limits());
    let mut guarantees = arguments.guarantees();
    if guarantees.is_empty() {
        guarantees.push(Guarantee::Model(Model::Linearizable));
    }
    for guarantee in guarantees {
        let answered = match guarantee {
            Guarantee::Model(model) => checker.model(model),
            Guarantee::Isolation(level) => checker.level(level),
        };
        add(guarantee.name(), answered);
    }
    let is_top = |check: &Check| ["linearizable", "strict-serializable"].contains(&&*check.name);
    let strongest = match output::mode() {
        _ if checks.iter().any(|check| is_top(check) && check.conclusion.holds()) => None,
        mode if mode.is_quiet && arguments.html.is_none() => None,
        mode if mode.is_verbose => checker.strongest(),
        _ => checker.strongest_briefly(),
    };
    Ok(Checked { content, checks, strongest })
}

/// Refuses options that would have no effect on this history.
fn refuse_idle_options(content: &Content, arguments: &HistoryArguments) -> Result<(), String> {
    let (name, subject, bounds) =
        (&content.name, content.file.recorded().subject, arguments.bounds());
    for (is_given, option, invariant, test) in [
        (bounds.total.is_some(), "--total-amount", Invariant::Total, "transfers"),
        (bounds.group.is_some(), "--group-size", Invariant::Unforked, "--model long-fork"),
    ] {
        if is_given && subject.invariant != Some(invariant) {
            return Err(format!("{name}: {option} is for a test with {test}, and this is none"));
        }
    }
    if subject.invariant.is_some() && !arguments.guarantees().is_empty() {
        let test = subject.name;
        return Err(format!("{name}: {test} has a rule of its own, and no --consistency-model"));
    }
    Ok(())
}
