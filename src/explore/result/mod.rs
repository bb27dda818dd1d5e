//! The results of a search: its progress, and the run that it found, minimised and converted into a scenario.
//! Also the preview of a single action's effect.

mod bounds;
mod caveats;
mod conclusion;
mod counterexample;
mod exploration;
mod found;
mod minimise;
mod preview;
mod report;
mod undecided;

pub use caveats::{run_caveats, search_caveats};
pub use conclusion::SearchFacts;
pub use counterexample::{
    Caption, Counterexample, FoundRun, add_second_client, captioned_counterexample_of,
    counterexample_of, searchable,
};
pub use exploration::{Exploration, ExplorationView, open, worlds_after};
#[cfg(not(target_arch = "wasm32"))]
pub use found::dead_end_run;
pub use found::run_of;
pub use minimise::minimise;
pub use preview::{After, after};
pub use report::{HandlerReport, PropertyReport, SearchReport, search_report};
