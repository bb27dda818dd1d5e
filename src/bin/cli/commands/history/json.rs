//! The results for a history as JSON.

use consistency::checker::Answered;
use consistency::formats::{client_name, named};
use consistency::history::label;
use consistency::transactions::{Dependency, Finding};
use consistency::{Order, Verdict};
use serde_json::{Value, json};
use stdx::conclusion::IGNORED;

use super::text::sentence;
use super::{Check, Checked, combined};
use crate::report;

pub(super) fn print(checked: &Checked) {
    let parts: Vec<_> = checked.checks.iter().map(|check| check.conclusion.clone()).collect();
    let conclusion = combined(&parts).omitting(IGNORED, checked.content.omissions.clone());
    report::json(object(checked), Some(&conclusion));
}

/// The JSON object for a checked history. Operations are identified by their index in call order, from 0.
fn object(Checked { content, checks, strongest }: &Checked) -> Value {
    let file = &content.file;
    let recorded = file.recorded();
    let records = &recorded.history.records;
    let operation = |place: &u32| {
        let record = &records[*place as usize];
        let (part, line) = content.place(recorded.lines[*place as usize]);
        let mut value = json!({
            "operation": place,
            "line": line,
            "client": client_name(recorded, record.client),
            "text": label(record),
        });
        if let Some(part) = part {
            value["file"] = part.into();
        }
        value
    };
    let one = |check: &Check| {
        let Answered { verdict, finding, further, .. } = &check.answered;
        let mut value = json!({
            "guarantee": check.name,
            "holds": verdict.holds(),
            "sentence": sentence(content, check),
        });
        match verdict {
            Verdict::Holds(orders) => {
                let order = |order: &Order| {
                    let viewer = order.viewer.map(|(viewer, session)| {
                        json!({ "client": client_name(recorded, viewer), "session": session })
                    });
                    json!({ "viewer": viewer, "operations": order.records })
                };
                value["orders"] = orders.iter().map(order).collect();
            }
            Verdict::Violated(violation) => {
                value["explanation"] = violation.explanation.as_str().into();
                value["culprits"] = violation.culprits.iter().map(operation).collect();
                value["longest"] = violation.longest.records.clone().into();
                value["tried"] = violation.tried.into();
            }
            Verdict::GaveUp(why) | Verdict::NotApplicable(why) => value["why"] = (*why).into(),
        }
        if let Some(finding) = finding {
            add_finding(&mut value, finding);
        }
        if let Some(further) = further {
            add_finding(&mut value["further"], further);
        }
        value
    };
    let strongest =
        strongest.as_ref().map(|one| json!({ "hold": one.holding, "undecided": one.undecided }));
    let (format, object) = (file.format().0, named(recorded).1);
    json!({
        "file": content.name,
        "format": format,
        "object": object,
        "operations": records.len(),
        "clients": recorded.history.clients(),
        "open": records.iter().filter(|record| record.returned.is_none()).count(),
        "failed": recorded.failed,
        "verdicts": checks.iter().map(one).collect::<Vec<_>>(),
        "strongest": strongest,
        "remarks": file.remarks(),
    })
}

fn add_finding(value: &mut Value, finding: &Finding) {
    value["anomaly"] = finding.name.as_str().into();
    value["also"] = finding.also.map(|also| also.name()).into();
    value["excludes"] = finding.excludes.iter().map(|level| level.name()).collect();
    let dependency = |one: &Dependency| {
        let kind = one.kind.name();
        json!({ "from": one.from, "to": one.to, "kind": kind, "why": one.why })
    };
    value["circle"] = finding.circle.iter().map(dependency).collect();
}
