//! Serialisable descriptions of models, progress and verdicts, for user interfaces.

use serde::Serialize;
use stdx::Phrase;

use super::anomaly::AnomalyView;
use crate::model::{Availability, IMPLICATIONS, MODELS, ModelInfo};

/// The format, type and size of a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Facts {
    /// The identifier of the file's format, such as `edn`.
    pub format: &'static str,
    /// The name of the object type or workload, such as `register`.
    pub object: &'static str,
    /// The number of operations.
    pub operations: u32,
    /// The number of clients.
    pub clients: u32,
    /// The ids of the models to be checked, in order.
    pub models: Vec<&'static str>,
}

/// The progress of checking a history against a list of models.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Standing {
    /// The number of models that have a verdict.
    pub judged: u32,
    /// The total number of models to check.
    pub of: u32,
    /// The id of the model that is being checked, or that has just got its verdict.
    pub model: Option<&'static str>,
    /// The number of the current model's subproblems (keys or sessions) checked so far.
    pub done: u32,
    /// The total number of the current model's subproblems (keys or sessions).
    pub parts: u32,
    /// The number of partial orders that the search has tried in the current subproblem.
    pub tried: u64,
    /// The current model's verdict, if its check has just finished.
    pub verdict: Option<VerdictView>,
}

/// A verdict, prepared for display.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct VerdictView {
    /// The outcome: `holds`, `violated`, `gave-up` or `not-applicable`.
    pub state: &'static str,
    /// The explanation of a violation or an inconclusive check. For a pass, remarks on input that was
    /// not checked.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub why: Phrase,
    /// The operations that together prove the violation, in call order.
    pub culprits: Vec<Told>,
    /// The number of operations omitted from `culprits` because the list was too long.
    pub more: usize,
    /// The index of the operation at whose return the violation shows.
    pub at: Option<u32>,
    /// For a pass, the order that explains all results, or one order per session. For a violation, the
    /// longest legal prefix.
    pub orders: Vec<OrderView>,
    /// The number of orders omitted from `orders` to limit its size.
    pub more_orders: usize,
    /// The number of partial orders that the search tried.
    pub tried: u64,
    /// The transaction anomaly behind the violation, if the dependency graph showed one.
    pub anomaly: Option<AnomalyView>,
}

/// A level of isolation with the verdict on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LevelView {
    /// The isolation level's name, such as `read-committed`.
    pub id: String,
    /// The names of the weaker levels that this level implies.
    pub implies: Vec<String>,
    /// The verdict on this level, with its list of orders left empty.
    pub verdict: VerdictView,
}

/// An operation, prepared for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Told {
    /// The operation's index in the history.
    pub place: u32,
    /// The client's name.
    pub client: String,
    /// A description of the operation and its result.
    pub text: String,
    /// The line of the file on which the operation is called.
    pub line: u32,
}

/// A sequence of operations that explains their results, prepared for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OrderView {
    /// The client that sees this order; `None` if the order is common to all.
    pub client: Option<String>,
    /// The number of the client's session that sees this order; 0 if the order is common to all.
    pub session: u32,
    /// The operations in order, as indices into the history.
    pub places: Vec<u32>,
}

/// All consistency models, and the implications between them.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Models {
    /// The description of each consistency model.
    pub models: Vec<ModelView>,
    /// The direct implications, as pairs of model ids: the first implies the second.
    pub implications: Vec<[&'static str; 2]>,
}

/// A consistency model, prepared for display.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ModelView {
    /// The model's identifier, such as `read-your-writes`.
    pub id: &'static str,
    /// The model's display name.
    pub title: &'static str,
    /// The model's definition, in one sentence.
    pub definition: &'static str,
    /// The publication that defines the model.
    pub source: &'static str,
    /// The availability that the model permits during a network partition: `none`, `sticky` or `total`.
    pub availability: &'static str,
}

/// Describes all consistency models and the implications between them.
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
