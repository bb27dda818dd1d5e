//! Tracks which protocol rules are on at each node. In nearly every run all nodes have the same rules, but
//! they differ during a rolling upgrade.

use std::sync::Arc;

use super::{NodeSlot, World};
use crate::model::ids::{NodeId, RuleId, RuleSet};

impl World {
    /// The protocol rules that are on at one node or more.
    pub fn rules(&self) -> RuleSet {
        self.rules
    }

    /// The protocol rules that are on at this node.
    pub fn rules_of(&self, node: NodeId) -> RuleSet {
        kept(self.rules, &self.nodes[node.index()])
    }

    /// The rules that are switched off at all nodes. Fingerprints hash these rather than the rules that are
    /// on, so that a rule added to a protocol later is on in older runs and does not change their
    /// fingerprints.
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

    /// Switches a rule on or off at one node. If all nodes then agree, the rule is stored as globally on or
    /// off, so that equal states have the same representation.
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

    /// True if `is_so` holds for the rule set of each of these nodes. This is needed because a message's
    /// possible effects depend on the rules of its receiver, and on those of the nodes that produced its
    /// content.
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

/// The rules that are on at this node, given the `rules` that are on at one node or more.
pub(super) fn kept(rules: RuleSet, slot: &NodeSlot) -> RuleSet {
    RuleSet(rules.0 & !slot.rules_off.0)
}
