//! `cluster(…)`, `budget(…)` and `fairness(…)`, whose values may depend on the settings and on
//! `node_count()`.

use std::sync::OnceLock;

use super::{Design, Handler, Program};
use crate::problem::{Problem, Problems, problem};
use crate::tree::{Expression, Function, Name, Statement};
use crate::value::Value;
use stdx::phrase;

/// The value of `node_count()` while `nodes` itself is computed.
pub(super) const NODES_UNDECLARED: u16 = 3;

/// The keyword arguments of `cluster(…)`, `budget(…)` and `fairness(…)`, each with the function that computes
/// its value.
#[derive(Debug, Default)]
pub(super) struct Declared {
    pub cluster: Vec<(Name, Function)>,
    pub budget: Vec<(Name, Function)>,
    pub fairness: Vec<(Name, Function)>,
}

/// The evaluated declarations for one cluster size and set of settings, cached in a linked list. The list
/// only grows, so a reference lasts as long as the program.
#[derive(Debug)]
pub(super) struct Variant {
    nodes: u16,
    settings: Vec<u32>,
    design: Result<Design, Problem>,
    next: OnceLock<Box<Variant>>,
}

impl Declared {
    pub(crate) fn is_literal(&self) -> bool {
        fn is_literal(value: &Expression) -> bool {
            !matches!(value, Expression::Name(_) | Expression::Call(_))
                && value.operands().into_iter().all(is_literal)
        }
        let values = self.cluster.iter().chain(&self.budget).chain(&self.fairness);
        values.into_iter().all(|(_, function)| returned(function).is_some_and(is_literal))
    }
}

/// The expression of a keyword's value.
fn returned(function: &Function) -> Option<&Expression> {
    match &function.body[..] {
        [(_, Statement::Return(value))] => Some(value),
        _ => None,
    }
}

impl Program {
    /// The declarations for these nodes and settings. Where they are invalid, those of [`Program::design`]
    /// apply, so that a stored run still opens; [`Program::declaration_problem`] has the reason.
    #[inline]
    pub fn design_for(&self, nodes: u16, settings: &[u32]) -> &Design {
        match &self.declared {
            None => &self.design,
            Some(declared) => self.variant(declared, nodes, settings).unwrap_or(&self.design),
        }
    }

    /// The function that a design's `cluster(constraint=…)` names.
    pub fn constraint(&self, design: &Design) -> Option<&Handler> {
        let name = design.constraint()?;
        self.constraints.iter().find(|it| *it.name == *name)
    }

    /// Makes a property of each function that `constraint` can name. Those are the functions whose names
    /// stand in its value, and the one that the source's own settings select.
    pub(super) fn take_constraints(&mut self, declared: &Declared) {
        let Some((_, value)) = declared.cluster.iter().find(|it| *it.0.text == *"constraint")
        else {
            return;
        };
        let mut names = Vec::from_iter(self.outside(value).map(|mut it| it.roots.swap_remove(0)));
        let mut waiting = Vec::from_iter(returned(value));
        while let Some(expression) = waiting.pop() {
            match expression {
                Expression::Constant(name) => names.push(name.clone()),
                other => waiting.extend(other.operands()),
            }
        }
        let functions = (0..).zip(&self.functions);
        let named = functions.filter(|(_, it)| names.contains(&Value::Text(it.name.clone())));
        self.constraints = named.filter_map(|(number, it)| Handler::property(number, it)).collect();
    }

    /// The reason why the declarations are invalid for these nodes and settings.
    pub fn declaration_problem(&self, nodes: u16, settings: &[u32]) -> Option<&Problem> {
        self.variant(self.declared.as_ref()?, nodes, settings).err()
    }

    fn variant(
        &self,
        declared: &Declared,
        nodes: u16,
        settings: &[u32],
    ) -> Result<&Design, &Problem> {
        let mut slot = &self.variants;
        loop {
            let variant = slot.get_or_init(|| {
                let numbers: Vec<i64> = settings.iter().map(|it| i64::from(*it)).collect();
                let design = self.evaluated(declared, nodes, &numbers);
                Box::new(Variant {
                    nodes,
                    settings: settings.to_vec(),
                    design,
                    next: OnceLock::new(),
                })
            });
            if variant.nodes == nodes && variant.settings == settings {
                return variant.design.as_ref();
            }
            slot = &variant.next;
        }
    }

    fn evaluated(
        &self,
        declared: &Declared,
        nodes: u16,
        settings: &[i64],
    ) -> Result<Design, Problem> {
        let _meter = stdx::meter::Meter::start(crate::WORK_MAX);
        let (mut design, mut problems) = (self.design.without_declarations(), Problems::default());
        self.declare_cluster(&mut design, &declared.cluster, Some(nodes), settings, &mut problems);
        self.declare_rest(&mut design, declared, nodes, settings, &mut problems);
        problems.all.into_iter().next().map_or(Ok(design), Err)
    }

    /// Evaluates `cluster(…)` into `design`. If `nodes` is `None`, `node_count()` is the declared number.
    pub(super) fn declare_cluster(
        &self,
        design: &mut Design,
        keywords: &[(Name, Function)],
        nodes: Option<u16>,
        settings: &[i64],
        problems: &mut Problems,
    ) {
        // `nodes` is evaluated first, because `may_crash` needs the roles that it declares.
        let (own, others): (Vec<_>, Vec<_>) =
            keywords.iter().partition(|it| *it.0.text == *"nodes");
        for (name, value) in own {
            let value = self.value_in(value, NODES_UNDECLARED, settings);
            if problems.note(value.and_then(|value| design.take(name, &value, 0))).is_none() {
                return;
            }
        }
        let count = nodes.or(design.nodes).unwrap_or(NODES_UNDECLARED);
        for (name, value) in others {
            let value = self.value_in(value, count, settings);
            problems.note(value.and_then(|value| design.take(name, &value, count)));
        }
        if let Some((name, spot)) = &design.constraint
            && problems.unless_doubtful(name).is_ok()
            && self.constraint(design).is_none()
        {
            let text = phrase!(
                "expected the name of a function such as “def {0}(everyone):”, in quotation marks",
                name
            );
            problems.note::<()>(problem(*spot, text));
        }
    }

    /// Evaluates `budget(…)` and `fairness(…)` into `design`.
    pub(super) fn declare_rest(
        &self,
        design: &mut Design,
        declared: &Declared,
        nodes: u16,
        settings: &[i64],
        problems: &mut Problems,
    ) {
        for (name, value) in &declared.budget {
            let value = self.value_in(value, nodes, settings);
            problems.note(value.and_then(|value| design.take_budget(name, &value)));
        }
        for (name, value) in &declared.fairness {
            if problems.unless_doubtful(&format!("action_{}", name.text)).is_ok() {
                let value = || self.value_in(value, nodes, settings);
                design.fairness.extend(problems.note(self.fairness_of(name, &value)));
            }
        }
    }
}
