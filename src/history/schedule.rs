//! From a schedule to a history. It keeps what the sessions saw: values and outcomes, but no versions,
//! snapshots or locks. So the checker's verdict is independent of the store.

use crate::model::schedule::{ScheduleStep, StepKind};
use consistency::{Answer, Command, History, Record, Step, Text};

pub fn from_schedule(steps: &[ScheduleStep]) -> History {
    let mut history = History::default();
    for (position, step) in (0..).zip(steps) {
        let (client, key) = (u32::from(step.transaction), Text::from(&*step.key));
        let value = (!step.value.is_empty()).then(|| Text::from(&*step.value));
        if client == 0 {
            history.initial.extend(value.map(|value| (key, value)));
            continue;
        }
        if matches!(step.kind, StepKind::Skip | StepKind::Statement) {
            continue;
        }
        if history.name(client).is_none() {
            history.names.push((client, format!("T{client}").into()));
        }
        let records = &mut history.records;
        let open = records.iter().position(|it| it.client == client && it.returned.is_none());
        let place = open.unwrap_or_else(|| {
            records.push(Record {
                client,
                session: 0,
                key: Text::default(),
                command: Command::Transaction(Vec::new()),
                answer: Answer::Unknown,
                call: 2 * position,
                returned: None,
            });
            records.len() - 1
        });
        let Record { command: Command::Transaction(own), answer, returned, .. } =
            &mut records[place]
        else {
            continue;
        };
        match step.kind {
            StepKind::Read => own.push(Step::Read(key, Some(value))),
            StepKind::Write => own.push(Step::Write(key, value)),
            StepKind::Commit => (*answer, *returned) = (Answer::Done, Some(2 * position + 1)),
            StepKind::Abort => (*answer, *returned) = (Answer::Aborted, Some(2 * position + 1)),
            _ => {}
        }
    }
    history
}
