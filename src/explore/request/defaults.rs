//! The default bounds of a search, which apply where the user has declared none. The main search uses them,
//! and a later search lifts them.

use language::Value;

use super::plan::{OFFERS_MAX, Plan, usual_budget};
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::operation::Operation;
use crate::protocol::tolerance::FaultKind;
use crate::scenario::Scenario;

/// The bounds of a search plan that come from defaults rather than from the user.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Defaults {
    /// The default number of each kind of event that nobody has bounded; zero for the others.
    pub budget: Budget,
    /// True if only the simulator's limit bounds the length of a clock's jump.
    pub has_default_jump: bool,
    /// True if no option names the operations that clients may call.
    pub has_usual_offers: bool,
}

impl Defaults {
    /// The kinds of event whose default bound a later search lifts, allowing any number of them. The bound on
    /// Byzantine nodes stays, because no protocol tolerates any number of those.
    pub fn widened(&self) -> impl Iterator<Item = BudgetedEvent> {
        BudgetedEvent::all()
            .filter(|kind| self.budget.of(*kind) > 0 && *kind != BudgetedEvent::Liar)
    }
}

/// Extends the operations that clients may call, cycling through their kinds, until the plan has `OFFERS_MAX`
/// allowed operations and actions. Each added `put` or `propose` gets a new value, since invariants may rely
/// on values being unique.
pub(in crate::explore) fn add_further_offers(plan: &mut Plan) {
    let usual = &plan.offers;
    let is_first = |(index, it): &(usize, &Operation)| {
        usual[..*index].iter().all(|other| other.kind() != it.kind())
    };
    let kinds = usual.iter().enumerate().filter(is_first).map(|(_, it)| it);
    let further = (usual.len()..OFFERS_MAX - plan.acts.len()).zip(kinds.cycle());
    let fresh = |(number, offer): (usize, &Operation)| {
        let mut offer = offer.clone();
        if let Operation::Put { value, .. } | Operation::Propose { value } = &mut offer {
            *value = (10 + number).to_string().as_str().into();
        }
        offer
    };
    let further: Vec<Operation> = further.map(fresh).collect();
    plan.offers.extend(further);
}

/// The part of a protocol's usual budget that its source code does not declare.
pub(super) fn undeclared_budget(scenario: &Scenario) -> Budget {
    let (config, usual) = (&scenario.config, usual_budget(scenario));
    match config.design().and_then(|design| design.budget.as_ref()) {
        Some(named) if named.iter().any(|(kind, ..)| **kind == *"waits") => Budget::default(),
        Some(_) => Budget::default().with(BudgetedEvent::Wait, usual.of(BudgetedEvent::Wait)),
        None => {
            let program = config.code().map(|code| code.program());
            match program.and_then(|it| it.tolerated(FaultKind::Crash.word())) {
                None | Some(Value::Bool(true)) => usual,
                Some(_) => usual.with(BudgetedEvent::Crash, 0),
            }
        }
    }
}
