//! The result of a run, as text and as JSON.

use files::Diagnostic;
use serde_json::{Value, json};
use stdx::conclusion::{Conclusion, Outcome};

use crate::command::Plan;
use crate::figures;
use crate::host::{Fault, Run, Stop};

/// A run that has ended.
pub(super) struct Summary {
    pub run: Run,
    pub notes: Vec<String>,
}

impl Summary {
    /// A run that bad input has stopped is an error.
    pub(super) fn of(run: Run, plan: &Plan) -> Result<Self, Diagnostic> {
        if let Some(Stop::Input(error)) = &run.report.stop {
            return Err(match plan.steps_file.as_ref().zip(error.strip_prefix("steps, ")) {
                Some((file, error)) => file.locate(error),
                None => Diagnostic::new(error),
            });
        }
        Ok(Summary { notes: [&run.notes[..], &plan.options.notes].concat(), run })
    }

    fn fault(&self) -> Option<&Fault> {
        match &self.run.report.stop {
            Some(Stop::Fault(fault)) => Some(fault),
            _ => None,
        }
    }

    pub(super) fn json(&self, Plan { settings, .. }: &Plan) -> Value {
        let mut object = figures::fields(settings.workload, &self.run);
        object["workload"] = json!(settings.workload.name());
        object["nodes"] = json!(settings.nodes);
        object["seed"] = json!(settings.seed);
        object["why"] = self.run.conclusion.reasons().iter().map(|it| &*it.text).collect();
        object["notes"] = json!(self.notes);
        object["log"] = self.fault().iter().flat_map(|fault| fault.log.clone()).collect();
        with_conclusion(object, &self.run.conclusion)
    }

    /// Prints the details that the line of the conclusion lacks.
    pub(super) fn print(&self, say: &mut dyn FnMut(&str)) {
        if let Some(Fault { node, log, .. }) = self.fault().filter(|it| !it.log.is_empty()) {
            say(&format!("  the last lines that {node} logged:"));
            log.iter().for_each(|line| say(&format!("  | {line}")));
        }
        print_details(&self.run.conclusion, &self.notes, say);
    }
}

pub(super) fn print_details(conclusion: &Conclusion, notes: &[String], say: &mut dyn FnMut(&str)) {
    if conclusion.reasons().len() > 1 {
        conclusion.reasons().iter().for_each(|reason| say(&format!("  - {}", reason.text)));
    }
    notes.iter().for_each(|note| say(&format!("  note: {note}")));
}

/// Adds `conclusion`, and the released field `holds`.
pub(super) fn with_conclusion(mut object: Value, conclusion: &Conclusion) -> Value {
    let is_decided = conclusion.outcome() != Outcome::Inconclusive;
    object["holds"] = json!(is_decided.then(|| conclusion.holds()));
    object["conclusion"] = json!(conclusion);
    object
}
