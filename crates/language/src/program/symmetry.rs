//! `cluster(symmetric=True)`: checks that code treats all nodes alike, and finds the numbers in a state that
//! stand for nodes.
//!
//! A node number is a *scalarset* (Ip and Dill, *Better verification through symmetry*, 1996): code may store
//! it, test it for equality, use it as an index, and loop over nodes if the iterations commute. The language
//! declares no types, so they are inferred by unification, which also follows aliases and flows backwards,
//! from a use to a literal. (The types of [`super::NodeNumbers`] are guesses for display, made for any code.)
//!
//! [`walk`] visits each handler and property, with calls inlined, and collects types, [`checks`] and the
//! accesses of [`loops`]. These are judged once the [`types`] are solved.

mod calls;
mod checks;
mod expressions;
mod idioms;
mod literals;
mod loops;
mod methods;
mod rename;
mod statements;
#[cfg(test)]
mod tests;
mod types;
mod walk;

use super::Program;
use crate::problem::{Problem, Problems};
pub use rename::Symmetry;
use walk::Walk;

impl Program {
    /// Checks that the code is symmetric for this cluster size and these settings, and returns the `Symmetry`
    /// that renames nodes in its states. With `has_ordered_links`, the order in which messages are sent
    /// matters.
    ///
    /// # Errors
    /// The source positions at which the code distinguishes nodes, in order; at least one.
    pub fn symmetry(
        &self,
        nodes: u16,
        settings: &[i64],
        has_ordered_links: bool,
    ) -> Result<Symmetry, Vec<Problem>> {
        let _meter = stdx::meter::Meter::start(crate::WORK_MAX);
        let numbers: Vec<u32> = settings.iter().map(|it| *it as u32).collect();
        let (design, mut problems) = (self.design_for(nodes, &numbers), Problems::default());
        let spot = design.symmetric.unwrap_or_default();
        let refusal = |text: &str| Err(vec![Problem { spot, text: text.into() }]);
        if design.roles.iter().any(|role| *role != design.roles[0]) {
            return refusal("symmetric nodes cannot have different roles: give “nodes” a number");
        }
        if design.may_crash.as_ref().is_some_and(|it| !it.is_empty() && it.len() < nodes.into()) {
            return refusal("of symmetric nodes all may crash, or none: leave out “may_crash”");
        }
        let mut walk = Walk::new(self, nodes, settings, has_ordered_links);
        walk.program();
        if walk.is_exhausted() || !walk.solve() {
            return refusal(
                "this code is too large to be checked for symmetry: leave out “symmetric”",
            );
        }
        let symmetry = Symmetry::new(&walk);
        walk.problems(&symmetry).into_iter().for_each(|it| problems.add(*Box::new(it).or_at(spot)));
        if problems.all.is_empty() { Ok(symmetry) } else { Err(problems.all) }
    }

    /// An error for each position at which the code distinguishes nodes, with the source's default cluster
    /// size.
    pub fn asymmetries(&self) -> Vec<Problem> {
        self.symmetry(self.usual_nodes, &[], self.design.is_ordered).err().unwrap_or_default()
    }
}
