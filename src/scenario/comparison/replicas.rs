//! Gives both sides of a comparison equally many replicas, although one of them may need a helper node.

use super::{Comparison, helpers_of, renumbered};
use crate::model::ids::NodeId;
use stdx::{Phrase, Say};

impl Comparison {
    fn helpers(&self, side: usize) -> Result<u16, Phrase> {
        let header = &self.headers[side];
        let world = header.entry().world(header.config.clone());
        Ok(helpers_of(&world.map_err(|error| error.said())?))
    }

    /// Gives both sides equally many replicas, by [`Comparison::with_extra_helpers`]. `None` if that fails,
    /// or would drop a fault or step that involves the first side's helper node.
    pub fn with_equal_replicas(&self) -> Option<Comparison> {
        let sites = &self.headers[0].config.sites;
        let is_hit = self.plan.faults.iter().any(|it| it.members(sites).contains(NodeId(0)));
        if is_hit && self.helpers(0).ok()? > 0 {
            return None;
        }
        self.with_extra_helpers(0).ok().filter(|it| it.omitted.len() == self.omitted.len())
    }

    /// Stops counting the helper node of `side` among the shared cluster's nodes. The other nodes are
    /// renumbered, and keep their faults and clients. Faults and steps that target the helper are dropped,
    /// and requests for it go to the first replica.
    pub(crate) fn with_extra_helpers(&self, side: usize) -> Result<Comparison, Phrase> {
        let taken = if self.has_extra_helpers { 0 } else { self.helpers(side)? };
        let mut text =
            format!("helpers extra\nboth nodes {}\n", self.headers[0].config.nodes - taken);
        for line in self.to_string().lines() {
            let new = renumbered(line, -i32::from(taken));
            let names_helper = new.split(|it: char| !it.is_alphanumeric()).any(|word| word == "n0");
            match line.split(' ').collect::<Vec<_>>()[..] {
                ["first" | "second", ..] => text += line,
                ["both", "nodes", ..] => continue,
                _ if taken == 0 || !names_helper => text += &new,
                ["both", "site", ..] => text += &new.replace(" n0", ""),
                ["home" | "request", ..] => text += &new.replace(" n0", " n1"),
                ["fault", _, _, "partition", ..] if new.matches(" n").count() > 1 => {
                    text += &new.replace(" n0", "");
                }
                ["fault", _, _, ref what @ ..] | ["step", _, ref what @ ..] => {
                    text += &format!("omitted {}", what.join(" "));
                }
                _ => continue,
            }
            text.push('\n');
        }
        Comparison::parse(&text)
    }
}
