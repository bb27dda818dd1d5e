//! The rules that hold at each node. In nearly every run all nodes keep the same ones; while a cluster is
//! upgraded they do not.

use std::sync::Arc;

use super::{NodeSlot, World};
use crate::model::ids::{NodeId, RuleId, RuleSet};

impl World {
    /// The rules that hold now, at some node at least.
    pub fn rules(&self) -> RuleSet {
        self.rules
    }

    /// The rules that a node keeps now.
    pub fn rules_of(&self, node: NodeId) -> RuleSet {
        kept(self.rules, &self.nodes[node.index()])
    }

    /// The rules that are switched off everywhere. A state is told by these: a rule that a protocol gets
    /// later is on in every run of before, and changes none of them.
    pub(super) fn rules_off(&self) -> RuleSet {
        RuleSet(self.descriptor.all_rules().0 & !self.rules.0)
    }

    /// Switches a rule at all nodes.
    pub(super) fn set_rule(&mut self, rule: RuleId, on: bool) {
        if self.rules_split.contains(rule) {
            self.forget_split(rule);
        }
        if on { self.rules.insert(rule) } else { self.rules.remove(rule) }
    }

    /// Switches a rule at one node. Equal states are held equally: a rule that no node keeps is off, and one
    /// that all keep is split no longer.
    pub(super) fn set_rule_at(&mut self, node: NodeId, rule: RuleId, on: bool) {
        if self.rules_of(node).contains(rule) == on {
            return;
        }
        let (was_on, mut still_on) = (self.rules.contains(rule), 0);
        self.rules.insert(rule);
        for (id, slot) in (0..).map(NodeId).zip(&mut self.nodes) {
            let holds = if id == node { on } else { was_on && !slot.rules_off.contains(rule) };
            still_on += usize::from(holds);
            if slot.rules_off.contains(rule) == holds {
                let slot = Arc::make_mut(slot);
                if holds {
                    slot.rules_off.remove(rule)
                } else {
                    slot.rules_off.insert(rule)
                }
                slot.touch();
            }
        }
        self.rules_split.insert(rule);
        if still_on == 0 || still_on == self.nodes.len() {
            self.set_rule(rule, still_on > 0);
        }
    }

    fn forget_split(&mut self, rule: RuleId) {
        self.rules_split.remove(rule);
        for slot in self.nodes.iter_mut().filter(|slot| slot.rules_off.contains(rule)) {
            let slot = Arc::make_mut(slot);
            slot.rules_off.remove(rule);
            slot.touch();
        }
    }

    /// True if something is so under the rules of each of these nodes: what a message may still do depends on
    /// those of its receiver, and on those of whoever wrote what is in it.
    pub(super) fn under_all_rules(
        &self,
        nodes: &[Arc<NodeSlot>],
        mut is_so: impl FnMut(RuleSet) -> bool,
    ) -> bool {
        match self.rules_split.0 {
            0 => is_so(self.rules),
            _ => nodes.iter().all(|slot| is_so(kept(self.rules, slot))),
        }
    }
}

/// The rules that a node keeps, of those that hold somewhere.
pub(super) fn kept(rules: RuleSet, slot: &NodeSlot) -> RuleSet {
    RuleSet(rules.0 & !slot.rules_off.0)
}
