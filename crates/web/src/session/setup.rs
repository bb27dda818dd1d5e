//! A run's configuration as form fields, for the settings panel and the form for a new run.
//!
//! Each value becomes a line of a scenario's header, so the scenario parser validates it and reports errors.

use serde::Serialize;

use super::annotations::words;
use super::template::from_template;
use super::{Session, SessionError};
use crate::fields::Fields;
use consensus_playground::protocol::Source;
use consensus_playground::scenario::Pace;
use consensus_playground::world::workload::{REST_MS, WORKLOADS};

/// The minimum and maximum pause in milliseconds between a client's operations, in the workload that is added
/// when two runs are compared. The pauses are short, so that both runs are busy.
const BUSY_REST_MS: (u32, u32) = (60, 180);

/// The network and workload settings of a run, formatted for the fields of the settings panel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Setup {
    /// The shortest delay of a message, in milliseconds.
    delay_low: String,
    /// The longest delay of a message, in milliseconds.
    delay_high: String,
    /// The percentage of messages that are lost.
    loss: String,
    /// The percentage of messages that arrive twice.
    duplicate: String,
    /// True if no message overtakes another on its link.
    ordered: bool,
    /// The workload's id; empty if there is none.
    workload: String,
    /// The shortest pause of a client between two operations, in milliseconds.
    rest_low: String,
    /// The longest pause of a client between two operations, in milliseconds.
    rest_high: String,
}

impl Setup {
    fn network_line(&self) -> String {
        let percent = |text: &str| match text.trim() {
            "" => "0".to_owned(),
            text => text.replace(',', "."),
        };
        format!(
            "network delay {}..{} loss {}% duplicate {}%{}",
            self.delay_low,
            self.delay_high,
            percent(&self.loss),
            percent(&self.duplicate),
            if self.ordered { " ordered" } else { "" }
        )
    }

    fn start_busy_workload(&mut self, id: &str) {
        self.workload = id.to_owned();
        (self.rest_low, self.rest_high) = (BUSY_REST_MS.0.to_string(), BUSY_REST_MS.1.to_string());
    }

    fn workload_line(&self) -> String {
        match self.workload.as_str() {
            "" => "workload none".to_owned(),
            id => format!("workload {id} every {}..{}", self.rest_low, self.rest_high),
        }
    }
}

/// Sets one end of a range. The other end follows if the two would cross.
fn move_end(low: &mut String, high: &mut String, is_low: bool, value: &str) {
    let (moved, other) = if is_low { (low, high) } else { (high, low) };
    if let (Ok(number), Ok(bound)) = (value.parse::<u64>(), other.parse::<u64>())
        && (number > bound) == is_low
    {
        *other = value.to_owned();
    }
    *moved = value.to_owned();
}

/// Adds a title and a description to the header of a scenario's text. They come from the form fields `title`,
/// `about`, `title.zh` and `about.zh`. Fails if one of the texts is too long.
pub(crate) fn described(text: &str, form: Fields<'_>) -> Result<String, SessionError> {
    let (protocol, rest) = text.split_once('\n').unwrap_or((text, ""));
    let mut lines = format!("{protocol}\n");
    for (keyword, chinese) in [("title", "title.zh"), ("about", "about.zh")] {
        for (language, line) in &words([form.get(keyword), form.get(chinese)])? {
            lines += &format!("{keyword}{} {line}\n", language.suffix());
        }
    }
    Ok(lines + rest)
}

impl Session {
    /// The scenario's network and workload settings, formatted for the settings panel.
    pub(crate) fn setup(&self) -> Setup {
        let config = &self.timeline.scenario().config;
        let percent = |permille: u32| match permille % 10 {
            0 => (permille / 10).to_string(),
            tenth => format!("{}.{tenth}", permille / 10),
        };
        let rest = config.workload.map_or(REST_MS, |it| (it.rest_min_ms, it.rest_max_ms));
        let workload = config.workload.map_or("", |it| WORKLOADS[usize::from(it.workload)].id);
        Setup {
            delay_low: config.network.delay_min_ms.to_string(),
            delay_high: config.network.delay_max_ms.to_string(),
            loss: percent(config.network.loss_permille),
            duplicate: percent(config.network.duplicate_permille),
            ordered: config.network.ordered,
            workload: workload.to_owned(),
            rest_low: rest.0.to_string(),
            rest_high: rest.1.to_string(),
        }
    }

    /// The scenario's text with one form field changed. `field` is one of the following: a field of
    /// [`Setup`]; `nodes`, `clients`, `seed` or `network`; `rest`, for both ends of the clients' pause;
    /// `busyWorkload`, for a workload that starts with short pauses; `setting.` followed by the id of a
    /// protocol setting; `level`, for the user's actions at another isolation level; `steps`, for another
    /// order of SQL statements; or `site.` followed by an edit of [`Session::with_sites`].
    ///
    /// # Errors
    ///
    /// The value is invalid, or the resulting scenario cannot be run.
    pub(crate) fn with_setup(&self, field: &str, value: &str) -> Result<String, SessionError> {
        let text = self.with_field(field, value)?;
        let keeps_title = field == "steps" && self.timeline.scenario().has_default_title();
        Ok(if keeps_title { text } else { self.with_changed_title(&text) })
    }

    fn with_field(&self, field: &str, value: &str) -> Result<String, SessionError> {
        if let Some(edit) = field.strip_prefix("site.") {
            return self.with_sites(edit, value);
        }
        let mut setup = self.setup();
        match field {
            "nodes" | "clients" if !self.world().config().sites.is_empty() => {
                return self.with_sites(field, value);
            }
            "delayLow" | "delayHigh" => {
                move_end(&mut setup.delay_low, &mut setup.delay_high, field == "delayLow", value);
            }
            "restLow" | "restHigh" => {
                move_end(&mut setup.rest_low, &mut setup.rest_high, field == "restLow", value);
            }
            "level" => return self.at_level(value),
            "steps" => return self.with_scripted_steps(value),
            "loss" => setup.loss = value.to_owned(),
            "duplicate" => setup.duplicate = value.to_owned(),
            "ordered" => setup.ordered = value == "true",
            "busyWorkload" if setup.workload.is_empty() => setup.start_busy_workload(value),
            "workload" | "busyWorkload" => setup.workload = value.to_owned(),
            "rest" => return self.changed(&format!("workload {} every {value}", setup.workload)),
            _ => return self.changed(&format!("{} {value}", field.replace("setting.", "set "))),
        }
        let is_workload = matches!(field, "workload" | "busyWorkload" | "restLow" | "restHigh");
        self.changed(&if is_workload { setup.workload_line() } else { setup.network_line() })
    }

    /// The text of this SQL scenario with other steps. `value` lists numbers separated by spaces: the
    /// isolation level, the step at which to open, and then for each step its connection and the server's
    /// choice.
    fn with_scripted_steps(&self, value: &str) -> Result<String, SessionError> {
        let scenario = self.timeline.scenario();
        let numbers = value.split(' ').map(|it| it.parse().ok()).collect::<Option<Vec<u16>>>();
        let (Some([level, shown, steps @ ..]), Some(_)) =
            (numbers.as_deref(), scenario.config.scripted())
        else {
            return Err(SessionError::request(
                format!("“{value}” are no steps of this run").into(),
            ));
        };
        let steps = Vec::from_iter(steps.chunks_exact(2).map(|step| (step[0] as u8, step[1])));
        let mut other = scenario.with_scripted_steps((*level).into(), &steps, (*shown).into());
        // A stored run may use an older version of the SQL model, but a run derived from it uses the latest.
        let source = scenario.config.text().map(|it| Source::New(it.source()));
        if let Some(Ok(latest)) = source.and_then(|it| scenario.entry().define(it)) {
            other.config.definition = Some(latest);
        }
        Ok(self.text_of(other))
    }

    /// Builds a scenario's text from the form for a new run. Absent fields keep the protocol's defaults.
    ///
    /// `start` names a built-in Python model. Without it, a protocol defined by source code keeps the current
    /// run's source. `network` holds network conditions, or `by-hand` for manual scheduling. If `template`
    /// holds a scenario's text, the run starts from that scenario, whose values replace the protocol's
    /// defaults.
    ///
    /// # Errors
    ///
    /// The title or description is too long, or the template cannot be combined with the form's values.
    pub(crate) fn new_run(&self, form: Fields<'_>) -> Result<String, SessionError> {
        let (protocol, start) = (form.get("protocol"), form.get("start"));
        let mut lines = vec![format!("protocol {protocol} {start}").trim_end().to_owned()];
        for name in ["nodes", "clients", "seed"] {
            lines.extend(form.all(name).iter().map(|value| format!("{name} {value}")));
        }
        match form.get("network") {
            "" => {}
            pace if pace == Pace::ByHand.word() => lines.push("pace manual".to_owned()),
            conditions => lines.push(format!("network {conditions}")),
        }
        let mut setup = Setup { workload: form.get("workload").to_owned(), ..self.setup() };
        if !form.get("template").is_empty() {
            (setup.rest_low, setup.rest_high) = (REST_MS.0.to_string(), REST_MS.1.to_string());
        }
        if let Some(id) = form.all("busyWorkload").pop() {
            setup.start_busy_workload(id);
        }
        if !setup.workload.is_empty() {
            lines.push(setup.workload_line());
        }
        lines.extend(form.pairs("settings").map(|(id, value)| format!("set {id} {value}")));
        let off = form.all("rulesOff");
        if !off.is_empty() {
            lines.push(format!("without {}", off.join(" ")));
        }
        if let Some(template) = form.all("template").pop().filter(|text| !text.is_empty()) {
            let has = |field| !form.all(field).is_empty();
            let has_title = has("title") || has("title.zh");
            let replaced = [
                ("title", has_title),
                ("title.zh", has_title),
                ("pace", has("network")),
                ("workload", has("workload")),
            ];
            lines.extend(
                replaced.iter().filter(|(_, is)| *is).map(|(keyword, _)| (*keyword).to_owned()),
            );
            return described(&from_template(template, &lines[1..])?, form);
        }
        let is_present = start.is_empty() && protocol == self.world().descriptor().id;
        let source = self.program().filter(|_| is_present);
        lines.push(source.map_or(String::new(), |source| format!("\nprogram\n{source}")));
        described(&lines.join("\n"), form)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RUN: &str =
        "protocol raft\nnetwork delay 10..30 loss 0.5%\nworkload queue every 50..70\n";

    #[test]
    fn a_field_changes_its_value_and_keeps_the_others() {
        let session = Session::from_text(RUN).unwrap();
        assert_eq!((session.setup().loss, session.setup().rest_high), ("0.5".into(), "70".into()));
        for (field, value, line) in [
            ("delayLow", "20", "network delay 20..30 loss 0.5%"),
            ("delayLow", "40", "network delay 40..40 loss 0.5%"),
            ("delayHigh", "5", "network delay 5..5 loss 0.5%"),
            ("duplicate", " 2,5 ", "network loss 0.5% duplicate 2.5%"),
            ("ordered", "true", "network loss 0.5% ordered"),
            ("restHigh", "90", "workload queue every 50..90"),
            ("restLow", "80", "workload queue every 80..80"),
            ("workload", "database", "workload database every 50..70"),
            ("busyWorkload", "database", "workload database every 50..70"),
            ("rest", "10..20", "workload queue every 10..20"),
            ("network", "delay 1..2", "network delay 1..2"),
            ("nodes", "3", "nodes 3"),
            ("setting.reads", "lease", "set reads lease"),
        ] {
            let text = session.with_setup(field, value).unwrap();
            assert!(text.lines().any(|found| found == line), "{field} {value}: {text}");
        }
        assert!(!session.with_setup("workload", "").unwrap().contains("workload"));
        assert!(!session.with_setup("loss", "").unwrap().contains("network"));
    }

    #[test]
    fn a_busy_workload_starts_with_short_rests() {
        let session = Session::from_text("protocol raft\n").unwrap();
        let expected = "protocol raft\nworkload queue every 60..180\n";
        assert_eq!(session.with_setup("busyWorkload", "queue").unwrap(), expected);
        assert_eq!(session.new_run(Fields("protocol=raft\0busyWorkload=queue")).unwrap(), expected);
    }

    #[test]
    fn a_description_stays_on_its_own_lines_of_the_header() {
        let form = Fields("title=Two\ncrash n1\0title.zh=两行\0about.zh=关于");
        let expected = "protocol raft\ntitle Two crash n1\ntitle.zh 两行\nabout.zh 关于\nnodes 3\n";
        assert_eq!(described("protocol raft\nnodes 3\n", form).unwrap(), expected);
        assert_eq!(described("protocol raft", Fields("")).unwrap(), "protocol raft\n");
    }

    #[test]
    fn a_wrong_value_is_named_with_what_was_expected() {
        let error = Session::from_text(RUN).unwrap().with_setup("loss", "many").unwrap_err();
        assert!(error.message.as_str().ends_with("such as 5% or 0.5%, found “many%”"), "{error}");
    }

    #[test]
    fn a_new_run_has_what_its_form_says() {
        let session = Session::from_text(RUN).unwrap();
        let form = "protocol=raft\0title.zh=新\0nodes=3\0seed=7\0network=by-hand\0\
                    workload=database\0settings=reads,lease\0rulesOff=vote-once-per-term";
        let expected = "protocol raft\ntitle.zh 新\nnodes 3\nseed 7\npace manual\n\
                        workload database every 50..70\nset reads lease\nwithout vote-once-per-term\n";
        assert_eq!(session.new_run(Fields(form)).unwrap(), expected);
    }

    #[test]
    fn a_new_run_keeps_the_present_source_unless_it_names_another() {
        let session = Session::from_text("protocol written election\n").unwrap();
        let kept =
            Session::from_text(&session.new_run(Fields("protocol=written")).unwrap()).unwrap();
        assert_eq!(kept.program(), session.program());
        assert_eq!(
            session.new_run(Fields("protocol=written\0start=pbft")).unwrap(),
            "protocol written pbft\n"
        );
        assert_eq!(session.new_run(Fields("protocol=raft")).unwrap(), "protocol raft\n");
    }
}
