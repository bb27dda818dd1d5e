//! Compares two protocols under the same requests and faults. This is the figure of [`super::bands`] for any
//! two protocols, called the *sides*, with measurements and a headline that sums them up.

mod contender;
#[cfg(test)]
mod fairness_tests;
mod headline;
mod import;
mod measures;
mod side;
#[cfg(test)]
mod tests;
mod timeouts;
mod trial;

use serde::Serialize;
use stdx::{Phrase, Say, phrase};

use super::bands::{Value, index_in};
use super::session::SessionError;
use consensus_playground::model::ids::{ClientId, NodeId};
use consensus_playground::model::operation::Operation;
use consensus_playground::scenario::bounds::LINK_CHARS_MAX;
use consensus_playground::scenario::comparison::{
    Comparison, Fault, FaultKind, Plan, QUESTIONS, Role, number,
};
use consensus_playground::scenario::link::address::Address;
use consensus_playground::scenario::link::{self, Link, LinkError};
use consensus_playground::timeline::{BranchId, Timeline};
use contender::Contender;
use headline::{Headline, SEEDS};
use measures::{Group, Period};
use side::Side;
use trial::Trial;

/// All data for drawing a comparison. Times count from the end of the warm-up, in which the clusters start.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Compared {
    /// Identifies the comparison in a URL: the name of a built-in one, or else an encoding that starts `c1.`.
    script: String,
    questions: Vec<&'static str>,
    origin_ms: u64,
    end_ms: u64,
    /// The time at which the figure opens: the URL's parameter `at`, or else the end.
    at_ms: u64,
    /// The scenario header lines that both sides share, such as the number of nodes.
    cluster: String,
    replicas: Vec<String>,
    /// Each client's name, and the index of the replica that it contacts first.
    clients: Vec<(String, usize)>,
    sites: Vec<SiteView>,
    /// The key whose value is drawn for each replica over time; `None` unless all requests use the same key.
    key: Option<String>,
    values: Vec<Value>,
    faults: Vec<FaultView>,
    calls: Vec<CallView>,
    /// False if the protocols have no request in common.
    takes_requests: bool,
    /// Imported scenario steps that are neither requests nor faults, with their times in milliseconds.
    steps: Vec<(u64, String)>,
    omitted: Vec<String>,
    period: Period,
    groups: Vec<Group>,
    /// The seed of the runs that are drawn.
    seed: String,
    /// The summary of the results; `None` if there are no requests.
    headline: Option<Headline>,
    /// The number of additional seeds that the headline needs. The page calls `trialsOf` once for each.
    other_seeds: usize,
    /// The name of each option that is enabled on only one side, and true if that is the first side.
    differing_switches: Vec<(&'static str, bool)>,
    panels: Vec<Side>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct SiteView {
    name: String,
    nodes: Vec<usize>,
    /// The round-trip time to each site that precedes this one in the list, in milliseconds.
    round_trips: Vec<u32>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct FaultView {
    #[cfg_attr(test, ts(type = r#""partition" | "crash" | "fail" | "loss""#))]
    kind: String,
    /// The fault's arguments: the names of nodes or sites, a role, or a percentage of lost messages.
    subjects: Vec<String>,
    role: Option<Role>,
    /// The indices of the nodes that the fault hits. If it names a role, such as the leader, these are the
    /// nodes on the first side.
    nodes: Vec<usize>,
    /// True if the partition also cuts off clients that `subjects` does not name.
    takes_clients: bool,
    from_ms: u64,
    to_ms: u64,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct CallView {
    client: usize,
    is_write: bool,
    at_ms: u64,
    /// The request as the page must write it in an edit command.
    text: String,
    /// The operation as text; `None` for a plain read or write of the figure's key.
    label: Option<String>,
    /// The value in the request, such as the value that a put writes.
    argument: Option<String>,
}

/// Computes the figure for `text` (a URL, a link or the name of a built-in comparison), after applying `edit`
/// (see [`Comparison::edited`]).
///
/// The headline needs runs with additional seeds. If `known` is `None`, they are all run here. A page that
/// must not block instead passes the concatenated results of its calls of [`trials_of`] so far.
pub fn compared(text: &str, edit: &str, known: Option<&str>) -> Result<Compared, SessionError> {
    let (comparison, at_ms) = open(text)?;
    let comparison = comparison.edited(edit).map_err(SessionError::text)?;
    let source = comparison.to_string();
    let script = match QUESTIONS.iter().find(|(_, known)| *known == source) {
        Some((id, _)) => (*id).to_owned(),
        None => comparison.encode()?,
    };
    figure(comparison, script, at_ms, known).map_err(SessionError::text)
}

/// Runs both sides with the additional seed at `index`, and encodes the results for [`compared`].
pub fn trials_of(text: &str, index: usize) -> Result<String, SessionError> {
    let (comparison, _) = open(text)?;
    let mut contenders = contenders(&comparison, &comparison.resolved());
    let seed = other_seeds(&comparison).nth(index).unwrap_or_default();
    let mut numbers = Vec::new();
    for trial in trials_with(&mut contenders, seed).into_iter().flatten() {
        trial.write(&mut numbers);
    }
    Ok(numbers.iter().map(|number| number.to_string() + " ").collect())
}

/// The additional seeds for the headline: the lowest ones except the seed that is drawn. So a user who tries
/// the seeds 1 to 10 in turn always gets the same headline.
fn other_seeds(comparison: &Comparison) -> impl Iterator<Item = u64> + use<> {
    let shown = comparison.headers[0].config.seed;
    (1..=SEEDS as u64).filter(move |seed| *seed != shown).take(SEEDS - 1)
}

fn contenders(comparison: &Comparison, plan: &Plan) -> [Contender; 2] {
    [0, 1].map(|side| Contender::of(comparison, plan, side))
}

/// Runs both sides with `seed`. Returns `None` if a run fails, as when it reaches the limit on work.
fn trials_with(contenders: &mut [Contender; 2], seed: u64) -> Option<[Trial; 2]> {
    let [first, second] = contenders.each_mut().map(|contender| {
        contender.header.config.seed = seed;
        let warm = contender.warmed_up().ok()?;
        let mut run = warm.clone();
        run.play(run.plan.end_ms).ok()?;
        Some(Trial::of(&warm, &run))
    });
    Some([first?, second?])
}

/// A share link to the run of side 0 or 1, which opens at the figure's time `at_ms`.
pub fn link_of_side(text: &str, side: usize, at_ms: u64) -> Result<String, SessionError> {
    let (comparison, _) = open(text)?;
    let plan = comparison.resolved();
    let warm = Contender::of(&comparison, &plan, side.min(1)).warmed_up();
    let mut run = warm.map_err(SessionError::text)?;
    // The first stop adds a step at exactly that time, so that the playground's clock shows it.
    for until_ms in [at_ms.min(plan.end_ms), plan.end_ms] {
        run.play(until_ms).map_err(SessionError::text)?;
    }
    let mut scenario = run.loaded.scenario;
    let timeline =
        Timeline::open(scenario.clone()).map_err(|error| SessionError::text(error.said()))?;
    let actions = (0..).map_while(|index| timeline.action(BranchId(0), index));
    scenario.open_at = actions.take_while(|it| it.at_ms <= plan.origin_ms + at_ms).count() as u64;
    let link = link::encode(&Link { scenario, recorded: None });
    if link.len() > LINK_CHARS_MAX {
        return Err(LinkError::TooLong { chars: link.len(), most: LINK_CHARS_MAX }.into());
    }
    Ok(link)
}

fn open(text: &str) -> Result<(Comparison, Option<u64>), SessionError> {
    let refusal = |message| SessionError { kind: "link", ..SessionError::text(message) };
    let address = Address::parse(text);
    let at_ms =
        address.get("at").map(|at| number(at, 0, 999_999_999)).transpose().map_err(refusal)?;
    let comparison = match &*address.fragment {
        "" if address.get("with").is_some() => {
            Err(phrase!("{0} needs the link of a run after `#`", "`with`"))
        }
        "" => {
            let name =
                Some(text).filter(|text| !text.is_empty() && !text.contains(['?', '.', '#']));
            let id = address.get("ready").or(name).unwrap_or(QUESTIONS[0].0);
            match QUESTIONS.iter().find(|(known, _)| *known == id) {
                Some((_, source)) => Comparison::parse(source),
                None => {
                    let ids = QUESTIONS.map(|(id, _)| id).join(" ");
                    Err(phrase!(
                        "there is no comparison “{0}”; the built-in ones are `{1}`",
                        id,
                        ids
                    ))
                }
            }
        }
        own if own.starts_with('c') && link::is_versioned(own) => Ok(Comparison::decode(own)?),
        run => import::import(&link::decode(run)?.scenario, &address, at_ms.unwrap_or(0)),
    };
    Ok((comparison.map_err(refusal)?, at_ms))
}

fn figure(
    comparison: Comparison,
    script: String,
    at_ms: Option<u64>,
    known: Option<&str>,
) -> Result<Compared, Phrase> {
    let (plan, upper) = (comparison.resolved(), &comparison.headers[0]);
    let mut contenders = contenders(&comparison, &plan);
    let (mut panels, mut shown) = (Vec::new(), <[Trial; 2]>::default());
    let (mut values, mut key) = (written_values(&plan), None);
    for (index, contender) in contenders.iter().enumerate() {
        let warm = contender.warmed_up()?;
        let mut run = warm.clone();
        run.record(values);
        run.play(plan.end_ms)?;
        shown[index] = Trial::of(&warm, &run);
        let side = Side::of(contender, &mut run, &shown[index], &comparison.sides[index]);
        panels.push(Side {
            choices: comparison.choices(index),
            replicas: side::replicas_of(&warm),
            ..side
        });
        (values, key) = (run.loaded.observer.values, run.loaded.observer.key);
    }
    let (period, groups) = measures::groups(&plan, &upper.config, &panels);
    for (side, trial) in panels.iter_mut().zip(&shown) {
        side.measures = groups.iter().map(|group| group.measure(&plan, side, trial)).collect();
    }
    let mut trials = vec![shown];
    if let Some(known) = known {
        let mut numbers = known.split(' ').filter_map(|word| word.parse().ok());
        let mut next = || Trial::read(&mut numbers, plan.calls.len());
        trials.extend(std::iter::from_fn(|| Some([next()?, next()?])));
    } else if !groups.is_empty() {
        trials
            .extend(other_seeds(&comparison).filter_map(|seed| trials_with(&mut contenders, seed)));
    }
    let all_sites = &upper.config.sites;
    let is_plain = |operation: &&Operation| {
        key.is_some() && matches!(operation, Operation::Get { .. } | Operation::Put { .. })
    };
    let calls = comparison.plan.calls.iter().zip(&plan.calls).map(|(call, resolved)| CallView {
        client: call.client.index(),
        is_write: call.is_write,
        at_ms: call.at_ms,
        text: call.text(),
        label: resolved.operation.as_ref().filter(|it| !is_plain(it)).map(Operation::to_string),
        argument: resolved.operation.as_ref().and_then(Operation::brief_value).map(str::to_owned),
    });
    let sites = all_sites.iter().enumerate().map(|(index, site)| SiteView {
        name: site.name.clone(),
        nodes: site.members.nodes().iter().map(NodeId::index).collect(),
        round_trips: site.round_trips.iter().take(index).copied().collect(),
    });
    let faults = comparison.plan.faults.iter().zip(&plan.faults).zip(&panels[0].targets);
    let homes = (0..).map(ClientId).zip(&plan.homes);
    Ok(Compared {
        script,
        questions: QUESTIONS.map(|(id, _)| id).to_vec(),
        origin_ms: plan.origin_ms,
        end_ms: plan.end_ms,
        at_ms: at_ms.map_or(plan.end_ms, |ms| ms.min(plan.end_ms)),
        replicas: (0..upper.config.nodes).map(|node| NodeId(node).to_string()).collect(),
        clients: homes.map(|(client, home)| (client.to_string(), home.index())).collect(),
        sites: sites.collect(),
        faults: faults
            .map(|((it, whole), hit)| {
                FaultView::of(it.kind.text(upper).as_str(), it.kind, whole, hit)
            })
            .collect(),
        calls: calls.collect(),
        key: key.as_deref().map(str::to_owned),
        values,
        takes_requests: comparison.vocabulary().is_some(),
        period,
        seed: upper.config.seed.to_string(),
        headline: Headline::of(&groups, &panels, &trials),
        other_seeds: if groups.is_empty() { 0 } else { SEEDS - 1 },
        differing_switches: side::differing_switches(&panels),
        groups,
        panels,
        cluster: comparison.cluster,
        steps: comparison.plan.steps,
        omitted: comparison.omitted,
    })
}

/// The values that the plan writes. A value's index decides its colour, so listing these first keeps the
/// colours stable while the user drags a fault.
fn written_values(plan: &Plan) -> Vec<Value> {
    let mut values = Vec::new();
    let called = plan.calls.iter().filter_map(|call| call.operation.as_ref());
    for text in plan.preparation.iter().chain(called).filter_map(Operation::brief_value) {
        index_in(&mut values, Value::Data { text: text.into() });
    }
    values
}

impl FaultView {
    fn of(text: &str, named: FaultKind, resolved: &Fault, hit: &[usize]) -> FaultView {
        let mut words = text.split(' ').map(str::to_owned);
        FaultView {
            kind: words.next().unwrap_or_default(),
            subjects: words.collect(),
            role: resolved.role(),
            nodes: hit.to_vec(),
            takes_clients: named != resolved.kind,
            from_ms: resolved.from_ms,
            to_ms: resolved.to_ms,
        }
    }
}
