//! Ranks the verdicts on one history: the strongest models that hold, and the weakest that are violated.

use serde::Serialize;

use crate::verdict::Verdict;

/// The models that people ask about, from the weakest. A summary names the first of them that is violated.
const FAMILIAR: [&str; 7] = [
    "read-uncommitted",
    "read-committed",
    "snapshot-isolation",
    "serializable",
    "strong-session-serializable",
    "linearizable",
    "strict-serializable",
];

/// The verdicts on several consistency models or isolation levels, taken together. Each is named by its id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Ranking {
    /// The models that were ranked, each before those that it implies.
    pub ids: Vec<String>,
    /// The models that hold, without those that another of them implies.
    pub strongest: Vec<String>,
    /// The violated models, without those that imply another of them.
    pub weakest: Vec<String>,
    /// The models that no verdict settles. Of those that do not apply, only the first of `ids` is listed.
    pub undecided: Vec<String>,
    /// The violated model that a summary should name, if any is violated.
    pub broken: Option<String>,
}

impl Ranking {
    /// Ranks models, each given with its verdict if it has one yet, and before those that it implies.
    /// `implies` takes two indexes into `models`.
    pub(super) fn of(
        models: &[(&str, Option<&Verdict>)],
        implies: &dyn Fn(usize, usize) -> bool,
    ) -> Ranking {
        let all = || 0..models.len();
        let has = |index: usize, holds| models[index].1.and_then(Verdict::holds) == Some(holds);
        // Of two models that imply each other, the first stands for both.
        let is_implied = |index| (0..index).any(|other| has(other, true) && implies(other, index));
        let is_refuted =
            |index| all().skip(index + 1).any(|other| has(other, false) && implies(index, other));
        let ids = |keeps: &dyn Fn(usize) -> bool| {
            Vec::from_iter(
                all().filter(|index| keeps(*index)).map(|index| models[index].0.to_owned()),
            )
        };
        let weakest = ids(&|index| has(index, false) && !is_refuted(index));
        let is_violated =
            |id: &&str| all().any(|index| models[index].0 == *id && has(index, false));
        let familiar = FAMILIAR.into_iter().find(is_violated).map(str::to_owned);
        Ranking {
            ids: ids(&|_| true),
            strongest: ids(&|index| has(index, true) && !is_implied(index)),
            undecided: ids(&|index| {
                let applies = !matches!(models[index].1, Some(Verdict::NotApplicable(_)));
                let is_settled =
                    has(index, true) || has(index, false) || is_implied(index) || is_refuted(index);
                !is_settled && (applies || index == 0)
            }),
            broken: familiar.or_else(|| weakest.first().cloned()),
            weakest,
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::report::Judging;
    use crate::verdict::Limits;

    /// A write of 1, and then another client's read of this value.
    fn judging(found: &str) -> Judging {
        let text = format!(
            "{{\"client\":1,\"call\":0,\"return\":1,\"do\":\"write\",\"value\":\"1\"}}\n\
             {{\"client\":2,\"call\":2,\"return\":3,\"do\":\"read\",\"found\":{found}}}"
        );
        Judging::open(&text, None, None, "", Limits::default()).unwrap()
    }

    fn finished(mut judging: Judging) -> Judging {
        while judging.advance(1000).model.is_some() {}
        judging
    }

    #[test]
    fn before_any_verdict_every_model_is_undecided() {
        let ranking = judging("null").ranking();
        assert_eq!(ranking.ids[0], "linearizable");
        assert_eq!(ranking.undecided, ranking.ids);
        assert!(ranking.strongest.is_empty() && ranking.broken.is_none());
    }

    #[test]
    fn the_strongest_model_stands_for_all_that_it_implies() {
        let ranking = finished(judging("\"1\"")).ranking();
        assert_eq!(ranking.strongest, ["linearizable"]);
        assert!(ranking.weakest.is_empty() && ranking.undecided.is_empty(), "{ranking:?}");
    }

    #[test]
    fn a_stale_read_is_sequential_but_not_linearizable() {
        let ranking = finished(judging("null")).ranking();
        assert_eq!(ranking.broken.as_deref(), Some("linearizable"));
        assert_eq!(ranking.strongest[0], "sequential");
        assert!(!ranking.ids.iter().any(|id| id == "serializable"), "it has no transactions");
    }
}
