//! The schedule of transactions that the first node reports.

use std::sync::Arc;

use language::Value;
use stdx::Phrase;

use super::super::{Code, Python};
use super::datum::Datum;
use super::sources::Call;
use super::tile::described;
use crate::model::ids::NodeId;
use crate::model::schedule::{AnomalyTest, LevelName, Schedule, ScheduleStep, StepKind};
use crate::protocol::Cluster;

/// The most isolation levels that are compared.
const LEVELS_MAX: usize = 12;
const TESTS_MAX: usize = 24;
const TRANSACTIONS_MAX: usize = 3;
const MALFORMED: &str =
    "a schedule is a list of (transaction, kind, key, value), with numbers and strings";
const MALFORMED_TEST: &str =
    "a test of an anomaly is (abbreviation, option of the setting, digits of the actions)";

/// Formats a key or a value without shortening it, so that the checker does not mistake two long ones for the
/// same.
fn whole(datum: &Datum) -> Option<String> {
    match &datum.value {
        Value::Text(text) => Some(text.to_string()),
        Value::Object(_) => None,
        _ => Some(datum.words(false).to_string()),
    }
}

fn step(datum: &Datum) -> Option<ScheduleStep> {
    let [transaction, word, key, value, rest @ ..] = &datum.first(7)[..] else { return None };
    let number = |datum: &Datum| u8::try_from(datum.number()?).ok();
    let word = whole(word)?;
    let (writer, matching) = match (&*word, rest) {
        ("read", [writer]) => (Some(number(writer)?), None),
        ("miss", [writer, values]) if values.object().is_some() => {
            let values = values.first(usize::MAX).iter().map(whole).collect::<Option<_>>()?;
            (Some(number(writer)?), Some(values))
        }
        (word, []) if word != "miss" => (None, None),
        _ => return None,
    };
    let kind = StepKind::of(&word)?;
    let value = whole(value)
        .or_else(|| (kind == StepKind::Statement).then(|| value.words(false).to_string()))?;
    Some(ScheduleStep {
        transaction: number(transaction)?,
        kind,
        key: whole(key)?,
        value,
        writer,
        matching,
    })
}

fn level_name(datum: &Datum) -> LevelName {
    match &datum.first(3)[..] {
        // A tuple that begins with a template is one phrase.
        [family, name] if !family.words(false).as_str().contains('{') => {
            LevelName { family: family.words(false), name: name.words(false) }
        }
        _ => LevelName { family: Phrase::default(), name: datum.words(false) },
    }
}

fn anomaly_test(datum: &Datum, setting: usize, options: &[Arc<str>]) -> Option<AnomalyTest> {
    let [anomaly, option, order] = &datum.first(4)[..] else { return None };
    let option = whole(option)?;
    let value = options.iter().position(|it| **it == option)? as u32;
    let actions = whole(order)?.bytes().map(|it| it.checked_sub(b'1')).collect::<Option<_>>()?;
    Some(AnomalyTest { anomaly: whole(anomaly)?.into(), setting: (setting, value), actions })
}

/// The schedule of transactions at this step; `None` if the protocol's source code shows none.
pub(crate) fn of(
    code: &Code,
    cluster: &Cluster<'_, Python>,
) -> Option<Result<Schedule, &'static str>> {
    let name = |word| code.program.show_calls().find_map(|call| Call(call).text(word));
    let list = |word, most| {
        let datum = Datum::root(Arc::new(code.value_at(name(word)?, NodeId(0), cluster).ok()?), 0)?;
        datum.object().is_some().then(|| datum.first(most))
    };
    name("schedule")?;
    let steps = list("schedule", usize::MAX).and_then(|all| all.iter().map(step).collect());
    let setting = |word| {
        let call = code.program.show_calls().find(|call| Call(call).text(word).is_some())?;
        code.program.settings.iter().position(|it| Some(&*it.0) == Call(call).text("setting"))
    };
    let items = |word, most| list(word, most).unwrap_or_default();
    let test = |datum: &Datum| {
        let place = setting("anomalies")?;
        anomaly_test(datum, place, code.program.setting_options(place))
    };
    let Some(tests) = items("anomalies", TESTS_MAX).iter().map(test).collect() else {
        return Some(Err(MALFORMED_TEST));
    };
    Some(steps.ok_or(MALFORMED).map(|steps| {
        Schedule {
            steps,
            titles: items("titles", TRANSACTIONS_MAX).iter().map(|it| it.words(false)).collect(),
            gauge: items("gauge", 2).iter().map(described).collect(),
            levels: setting("levels")
                .map(|place| (place, items("levels", LEVELS_MAX).iter().map(level_name).collect())),
            tests,
        }
    }))
}
