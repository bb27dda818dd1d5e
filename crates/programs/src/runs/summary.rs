//! The result of a run, as text and as JSON.

use files::Diagnostic;
use serde_json::{Value, json};
use stdx::conclusion::{Conclusion, Outcome};

use crate::command::Plan;
use crate::figures;
use crate::host::{Fault, Report, Stop};

/// Adds the plan's notes to a report. A run that bad input has stopped is an error.
pub(super) fn completed(mut report: Report, plan: &Plan) -> Result<Report, Diagnostic> {
    match (&report.stop, &plan.steps_file) {
        (Some(Stop::Input(why)), _) => Err(Diagnostic::new(why)),
        (Some(Stop::Step(error)), Some(file)) => Err(file.locate(error)),
        (Some(Stop::Step(error)), None) => Err(format!("steps, {error}").into()),
        _ => {
            report.notes.extend_from_slice(&plan.notes);
            Ok(report)
        }
    }
}

fn fault_of(report: &Report) -> Option<&Fault> {
    match &report.stop {
        Some(Stop::Fault(fault)) => Some(fault),
        _ => None,
    }
}

pub(super) fn json(report: &Report, Plan { settings, .. }: &Plan) -> Value {
    let mut object = figures::fields(settings.workload, report);
    object["workload"] = json!(settings.workload.name());
    object["nodes"] = json!(settings.nodes);
    object["seed"] = json!(settings.seed);
    object["why"] = report.conclusion.reasons().iter().map(|it| it.text.as_str()).collect();
    object["notes"] = json!(report.notes);
    object["log"] = fault_of(report).iter().flat_map(|fault| fault.log.clone()).collect();
    with_conclusion(object, &report.conclusion)
}

/// Prints the details of a report that its one-line conclusion leaves out.
pub(super) fn print(report: &Report, say: &mut dyn FnMut(&str)) {
    if let Some(Fault { node, log, .. }) = fault_of(report).filter(|it| !it.log.is_empty()) {
        say(&format!("  the last lines that {node} logged:"));
        log.iter().for_each(|line| say(&format!("  | {line}")));
    }
    print_details(&report.conclusion, &report.notes, say);
}

pub(super) fn print_details(conclusion: &Conclusion, notes: &[String], say: &mut dyn FnMut(&str)) {
    if conclusion.reasons().len() > 1 {
        conclusion.reasons().iter().for_each(|reason| say(&format!("  - {}", reason.text)));
    }
    notes.iter().for_each(|note| say(&format!("  note: {note}")));
}

/// Adds the fields `conclusion` and `holds`.
pub(super) fn with_conclusion(mut object: Value, conclusion: &Conclusion) -> Value {
    let is_decided = conclusion.outcome() != Outcome::Inconclusive;
    object["holds"] = json!(is_decided.then(|| conclusion.holds()));
    object["conclusion"] = json!(conclusion);
    object
}
