//! Serialisable descriptions of models, progress and verdicts, for user interfaces.

use serde::Serialize;

use super::anomaly::AnomalyView;
use crate::model::{Availability, IMPLICATIONS, MODELS, ModelInfo};

/// The facts of a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Facts {
    /// The word of the format it was read in.
    pub format: &'static str,
    /// The word of the object it is about.
    pub object: &'static str,
    /// The number of operations.
    pub operations: u32,
    /// The number of clients.
    pub clients: u32,
    /// The models it is judged by, in this order.
    pub models: Vec<&'static str>,
}

/// The progress of judging.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Standing {
    /// The number of models that have a verdict.
    pub judged: u32,
    /// Of how many.
    pub of: u32,
    /// The model of the verdict, or that is being judged.
    pub model: Option<&'static str>,
    /// Its parts that are done.
    pub done: u32,
    /// Its parts in all.
    pub parts: u32,
    /// Orders tried in the present part.
    pub tried: u64,
    /// The verdict, where this call came to one.
    pub verdict: Option<VerdictView>,
}

/// A verdict as plain data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct VerdictView {
    /// `holds`, `violated`, `gave-up` or `not-applicable`.
    pub state: &'static str,
    /// Why it does not hold, or why that is not known; where it holds, what was not checked.
    pub why: String,
    /// The operations that cannot be ordered, by their calls.
    pub culprits: Vec<Told>,
    /// The number of further culprits.
    pub more: usize,
    /// The operation whose return shows it first, by its place.
    pub at: Option<u32>,
    /// The orders that explain the answers: one for all, or one for each session. Of what is
    /// violated the longest that could be made.
    pub orders: Vec<OrderView>,
    /// The number of further orders.
    pub more_orders: usize,
    /// The number of partial orders tried.
    pub tried: u64,
    /// The anomaly of transactions that it is, where their dependencies show one.
    pub anomaly: Option<AnomalyView>,
}

/// A level of isolation with the verdict on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LevelView {
    /// Its name.
    pub id: String,
    /// The names of the other levels that it implies.
    pub implies: Vec<String>,
    /// The verdict, without its orders.
    pub verdict: VerdictView,
}

/// An operation in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Told {
    /// Its place in the history.
    pub place: u32,
    /// The client's name.
    pub client: String,
    /// The operation and its answer.
    pub text: String,
    /// The line on which it is called.
    pub line: u32,
}

/// An order of operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OrderView {
    /// The client whose view it is, where it is not everybody's.
    pub client: Option<String>,
    /// The session of that client.
    pub session: u32,
    /// The operations by their places.
    pub places: Vec<u32>,
}

/// All models and how they hang together.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Models {
    /// The models.
    pub models: Vec<ModelView>,
    /// Direct implications between models, by their ids.
    pub implications: Vec<[&'static str; 2]>,
}

/// A model in words.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ModelView {
    /// Its word.
    pub id: &'static str,
    /// Its name.
    pub title: &'static str,
    /// The definition.
    pub definition: &'static str,
    /// The source of the definition.
    pub source: &'static str,
    /// The answers that it allows while the network is cut: `none`, `sticky` or `total`.
    pub availability: &'static str,
}

/// The map of models.
pub fn models() -> Models {
    let view = |info: &ModelInfo| ModelView {
        id: info.id,
        title: info.title,
        definition: info.definition,
        source: info.source,
        availability: match info.availability {
            Availability::Unavailable => "none",
            Availability::Sticky => "sticky",
            Availability::Total => "total",
        },
    };
    Models {
        models: MODELS.iter().map(view).collect(),
        implications: IMPLICATIONS
            .iter()
            .map(|(from, to)| [from.info().id, to.info().id])
            .collect(),
    }
}
