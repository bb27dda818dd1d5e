//! Sweeps of a scenario with sites: every seed keeps the deployment, and whole sites fail too.

use super::{Chaos, tolerance};
use crate::model::action::ActionKind;
use crate::timeline::Timeline;
use crate::world::Config;
use stdx::Phrase;

/// Copies the sites and links of `original`, with its clients and their timeouts, which must fit the round
/// trips.
pub(super) fn keep_deployment(config: &mut Config, original: &Config) {
    config.sites.clone_from(&original.sites);
    config.links.clone_from(&original.links);
    config.clients = config.clients.max(original.clients);
    config.client = original.client;
}

/// With a small probability, makes a random site fail, recover or become cut off. Returns the errors of
/// [`tolerance::inject`].
pub(super) fn disturb(timeline: &mut Timeline, chaos: &mut Chaos) -> Result<(), Phrase> {
    let world = timeline.world();
    let site = chaos.below(world.sites().len() as u64) as usize;
    let action = match (chaos.below(60), world.has_failed(site)) {
        (0, _) => ActionKind::Partition(Box::new(world.sites()[site].members)),
        (1, false) => ActionKind::FailSite(site as u8),
        (1..=8, true) => ActionKind::RecoverSite(site as u8),
        _ => return Ok(()),
    };
    // Without restarts, a failed site's clients would stay down and could not show progress at the end.
    if action.is_about_site() && !world.config().restarts() {
        return Ok(());
    }
    for part in world.prelude(&action) {
        let step = timeline.world().step();
        tolerance::inject(timeline, part)?;
        // The action was not taken, so the protocol's fault model does not allow the whole site's change.
        if timeline.world().step() == step {
            return Ok(());
        }
    }
    tolerance::inject(timeline, action)
}
