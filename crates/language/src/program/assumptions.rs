//! What a source says about its use: the configurations that it refuses, the faults that it tolerates, and
//! its former names. Nothing here can change a run.

use std::sync::Arc;

use super::Program;
use crate::problem::{Checked, perhaps, problem};
use crate::resolve::unknown_keyword;
use crate::tree::{Expression, Function, Name};
use crate::value::Value;
use stdx::{Phrase, Say, phrase};

const FAULTS: [&str; 3] = ["crash", "disk_loss", "clock_skew"];

#[derive(Clone, Debug, Default)]
pub(crate) struct Assumptions {
    /// The condition and the reason of each `assert` outside the functions.
    pub requirements: Vec<[Function; 2]>,
    /// The keyword arguments of `tolerates(…)`.
    pub tolerated: Vec<(Arc<str>, Value)>,
    /// Each former name with the present one.
    aliases: Vec<(Arc<str>, Arc<str>)>,
}

impl Program {
    pub(super) fn take_tolerated(&mut self, name: &Name, value: &Expression) -> Checked<()> {
        if !FAULTS.contains(&&*name.text) {
            return unknown_keyword("tolerates", name, &FAULTS);
        }
        let value = match value {
            Expression::Constant(value @ Value::Text(source)) => {
                self.check_source(name, source)?;
                value
            }
            Expression::Constant(value @ (Value::Bool(_) | Value::Int(0..))) => value,
            _ => {
                let values = "True, False, 0, 1, 2, …, \"function\"";
                let text =
                    phrase!("“{0}” takes one of these: {1}", name.text, Phrase::choices(&values));
                return problem(name.spot, text);
            }
        };
        self.assumptions.tolerated.push((Arc::clone(&name.text), value.clone()));
        Ok(())
    }

    pub(super) fn take_alias(&mut self, old: &Name, value: &Expression) -> Checked<()> {
        let Expression::Constant(Value::Text(new)) = value else {
            let text = phrase!("expected a name in quotation marks for “{0}”", old.text);
            return problem(old.spot, text);
        };
        let messages = self.messages.iter().map(|kind| &*kind.name);
        let names: Vec<&str> = messages.chain(self.fields.iter().map(|it| &*it.name)).collect();
        if names.contains(&&*old.text) {
            let text = phrase!("“{0}” has a meaning already: take another name", old.text);
            return problem(old.spot, text);
        }
        if !names.contains(&&**new) {
            let text = phrase!("there is no message or field “{0}”", new);
            return problem(old.spot, perhaps(new, names).after(text));
        }
        self.assumptions.aliases.push((Arc::clone(&old.text), Arc::clone(new)));
        Ok(())
    }

    /// The current name of a message kind or field: its replacement in `aliases(…)`, or else `name` itself.
    pub fn present_name<'a>(&'a self, name: &'a str) -> &'a str {
        self.assumptions.aliases.iter().find(|(old, _)| **old == *name).map_or(name, |(_, new)| new)
    }

    /// The value that `tolerates(…)` gives for a kind of fault. A string value names a field, a constant or a
    /// function.
    pub fn tolerated(&self, fault: &str) -> Option<&Value> {
        self.assumptions.tolerated.iter().find(|(word, _)| **word == *fault).map(|(_, value)| value)
    }

    /// The reason of the first `assert` outside the functions that this configuration makes false.
    pub fn refusal(&self, nodes: u16, settings: &[i64]) -> Option<Phrase> {
        let _meter = stdx::meter::Meter::start(crate::WORK_MAX);
        let check = |[condition, reason]: &[Function; 2]| -> Checked<Option<Phrase>> {
            let truth = self.run_outside(condition, nodes, settings, |run, value| {
                run.graph_of(Value::Bool(run.is_true(&value)))
            })?;
            if truth.roots[0] == Value::Bool(true) {
                return Ok(None);
            }
            let reason = self.run_outside(reason, nodes, settings, |run, it| run.graph_of(it))?;
            Ok(Some(self.printed(&reason, 0).into()))
        };
        let mut all = self.assumptions.requirements.iter();
        all.find_map(|it| check(it).unwrap_or_else(|problem| Some(problem.said())))
    }
}
