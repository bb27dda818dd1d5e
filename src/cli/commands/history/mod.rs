//! `history`: judges histories that others recorded.
//!
//! Each file has its verdicts or its error, in their order. The same files give the same output: no time is
//! printed.

mod page;
mod source;
mod told;

use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum, value_parser};
use consistency::history_files::{
    Answered, BYTES_MAX, Checker, FORMATS, Format, HistoryFile, Reading, SUBJECTS, Strongest,
    Subject, anomaly,
};
use consistency::transactions::{BASES, Isolation};
use consistency::{Bounds, Invariant, Limits, MODELS, Model};
use serde_json::json;

use self::page::Judged;
use self::source::{Content, Source};
use self::told::{facts, object_of, print, sentence};
use crate::cli::{Diagnostic, Ending, child, output, say};

/// The end of the help of `history`, below its options.
const ENDS: &str = "It ends with 0 if all histories pass, 1 if one fails, and 2 for bad input or an \
    undecided check.";

/// The largest value of `--max-size`: lines and events are counted in 32 bits.
const SIZE_MAX: u64 = 2_000;

/// The arguments of `history`.
#[derive(Args)]
#[command(after_help = ENDS)]
pub struct HistoryArguments {
    /// Files with one history each, or output folders of tests; `-` for standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The object type, or the test that recorded the history (default: guessed from the operations).
    #[arg(long, value_name = "OBJECT", value_parser = subject)]
    model: Option<&'static Subject>,
    /// The file format (default: guessed from the content).
    #[arg(long, value_parser = format)]
    format: Option<Format>,
    /// A consistency model to check; may be repeated (default: linearizable).
    #[arg(
        long,
        value_name = "MODEL",
        value_parser = guarantee,
        alias = "consistency-models",
        value_delimiter = ','
    )]
    guarantee: Vec<Guarantee>,
    /// The initial value of registers and keys (default: nil).
    #[arg(long, value_name = "VALUE")]
    initial: Option<String>,
    /// The meaning of a read that returned nil.
    #[arg(long, value_name = "MEANING")]
    nil: Option<Nil>,
    /// For bank tests: the sum of all balances (default: the sum in the first read).
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true)]
    total_amount: Option<i64>,
    /// For bank tests: allow negative balances.
    #[arg(long, alias = "negative-balances")]
    allow_negative_balances: bool,
    /// For long-fork tests: the number of keys that are read together (default: any).
    #[arg(long, value_name = "KEYS")]
    group_size: Option<usize>,
    /// The maximum number of search steps per check.
    #[arg(long, value_name = "STEPS", default_value_t = Limits::default().steps)]
    limit: u64,
    /// The memory limit for the search of one check, in MiB.
    #[arg(long, value_name = "MIB", default_value_t = Limits::default().memory_bytes >> 20)]
    memory: u64,
    /// The size limit of a history, in MiB. Each 64 MiB of it allow 1,000,000 operations.
    #[arg(
        long,
        value_name = "MIB",
        default_value_t = BYTES_MAX as u64 >> 20,
        value_parser = value_parser!(u64).range(1..=SIZE_MAX)
    )]
    max_size: u64,
    /// Print one JSON object per file instead of text.
    #[arg(long)]
    json: bool,
    /// Write an HTML page that shows the histories and verdicts.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
}

/// The meaning of a read that found nil.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Nil {
    /// The key had no value.
    Value,
    /// The result of the read is unknown.
    Unknown,
}

fn subject(word: &str) -> Result<&'static Subject, String> {
    let names = || SUBJECTS.iter().map(|subject| subject.name).collect();
    Subject::of(word).ok_or_else(|| one_of(names()))
}

fn format(word: &str) -> Result<Format, String> {
    let names = || FORMATS.iter().map(|(_, name, _)| *name).collect();
    let found = FORMATS.iter().find(|(_, name, _)| *name == word);
    found.map(|(format, _, _)| *format).ok_or_else(|| one_of(names()))
}

/// A question about a history: a consistency model, or a level of isolation between transactions.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Guarantee {
    Model(Model),
    Isolation(Isolation),
}

impl Guarantee {
    fn name(self) -> String {
        match self {
            Guarantee::Model(model) => model.info().id.to_owned(),
            Guarantee::Isolation(isolation) => isolation.name(),
        }
    }
}

fn guarantee(word: &str) -> Result<Guarantee, String> {
    let model = Model::of_id(word).map(Guarantee::Model);
    model.or_else(|| Isolation::of(word).map(Guarantee::Isolation)).ok_or_else(|| {
        let models = MODELS.iter().map(|info| info.id);
        let levels =
            BASES.iter().map(|(_, name)| *name).filter(|name| Model::of_id(name).is_none());
        one_of(models.chain(levels).collect())
            + "; levels of isolation also with strong-session- or strong- before them"
    })
}

fn one_of(names: Vec<&str>) -> String {
    format!("expected one of: {}", names.join(", "))
}

/// A file: what was read of it, and the verdicts on that.
struct Judgement {
    name: String,
    content: Content,
    file: HistoryFile,
    /// The verdicts, each with the word of what was asked.
    verdicts: Vec<(String, Answered)>,
    /// What does hold, unless the strongest model was asked for and does.
    strongest: Option<Strongest>,
}

/// Judges each file.
pub fn history(arguments: &HistoryArguments) -> Result<Ending, Diagnostic> {
    child::with_memory_guard("check a shorter history, or lower --memory")?;
    let mut asked: Vec<Guarantee> = Vec::new();
    for guarantee in &arguments.guarantee {
        // Twice the same question has one answer.
        if !asked.contains(guarantee) {
            asked.push(*guarantee);
        }
    }
    let mut sources: Vec<(String, Result<Source, Diagnostic>)> = Vec::new();
    for file in &arguments.files {
        let source = Source::of(file);
        // All clients of a run are one history, whichever of them are named.
        let is_known = |(_, known): &(String, Result<Source, Diagnostic>)| match (known, &source) {
            (Ok(known), Ok(source)) => source.has_parts() && known == source,
            _ => false,
        };
        if !sources.iter().any(is_known) {
            sources.push((file.display().to_string(), source));
        }
    }
    let mut outcomes = Vec::new();
    for (name, source) in sources {
        let outcome = source.and_then(|source| judgement(&source, &asked, arguments));
        // A page that cannot be written is bad input, of which nothing is told but that.
        if arguments.html.is_none() {
            tell(&name, &outcome, arguments);
        }
        outcomes.push((name, outcome));
    }
    if let Some(page) = &arguments.html {
        let judged: Vec<&Judgement> =
            outcomes.iter().filter_map(|(_, outcome)| outcome.as_ref().ok()).collect();
        if !judged.is_empty() {
            write_page(page, &judged, arguments)?;
        }
        for (name, outcome) in &outcomes {
            tell(name, outcome, arguments);
        }
    }
    let (mut judged, mut errors) = (Vec::new(), Vec::new());
    for (_, outcome) in outcomes {
        match outcome {
            Ok(judgement) => judged.push(judgement),
            Err(error) => errors.push(error),
        }
    }
    if let Some(last) = errors.pop() {
        errors.iter().for_each(|Diagnostic { message: error, .. }| {
            output::complain(&format!("error: {error}"))
        });
        return Err(last);
    }
    let all = || judged.iter().flat_map(|one| &one.verdicts).map(|(_, one)| one.verdict.holds());
    Ok(if all().any(|holds| holds == Some(false)) {
        Ending::Failed
    } else if all().any(|holds| holds.is_none()) {
        Ending::Undecided
    } else {
        Ending::Held
    })
}

/// Prints what became of a file. An error that stands alone is told by the command's end.
fn tell(name: &str, outcome: &Result<Judgement, Diagnostic>, arguments: &HistoryArguments) {
    match outcome {
        Ok(judgement) if arguments.json => say!("{}", object_of(judgement)),
        Ok(judgement) => print(judgement, arguments),
        Err(error) if arguments.json && arguments.files.len() > 1 => {
            say!("{}", json!({ "file": name, "error": error.message }));
        }
        Err(_) => {}
    }
}

/// Reads a file and judges it.
fn judgement(
    source: &Source,
    asked: &[Guarantee],
    arguments: &HistoryArguments,
) -> Result<Judgement, Diagnostic> {
    let name = source.name.clone();
    let bytes_max = (arguments.max_size << 20) as usize;
    let mut content = source.read(bytes_max)?;
    let reading = Reading {
        format: arguments.format,
        subject: arguments.model,
        initial: arguments.initial.as_deref(),
        nil_is_unknown: arguments.nil.map(|nil| nil == Nil::Unknown),
    };
    let file = HistoryFile::read(&std::mem::take(&mut content.text), &reading, bytes_max)
        .map_err(|error| content.wrong(&name, &error))?;
    let recorded = file.recorded();
    for (is_given, option, invariant, test) in [
        (arguments.total_amount.is_some(), "--total-amount", Invariant::Total, "transfers"),
        (arguments.group_size.is_some(), "--group-size", Invariant::Unforked, "--model long-fork"),
    ] {
        if is_given && recorded.subject.invariant != Some(invariant) {
            return Err(Diagnostic::new(format!(
                "{name}: {option} is for a test with {test}, and this is none"
            )));
        }
    }
    let mut strongest = None;
    let verdicts = match recorded.subject.invariant {
        Some(_) if !asked.is_empty() => {
            return Err(Diagnostic::new(format!(
                "{name}: {} has a rule of its own, and no --guarantee",
                recorded.subject.name
            )));
        }
        Some(invariant) => {
            let bounds = Bounds {
                total: arguments.total_amount,
                negative: arguments.allow_negative_balances,
                group: arguments.group_size,
            };
            vec![(
                recorded.subject.name.to_owned(),
                invariant.judge(&recorded.history, &bounds).into(),
            )]
        }
        None => {
            let limits = Limits {
                steps: arguments.limit,
                memory_bytes: arguments.memory.saturating_mul(1 << 20),
            };
            let asked = match asked {
                [] => &[Guarantee::Model(Model::Linearizable)][..],
                asked => asked,
            };
            let checker = Checker::new(&file, limits);
            let answer = |guarantee: &Guarantee| match *guarantee {
                Guarantee::Model(model) => (guarantee.name(), checker.model(model)),
                Guarantee::Isolation(level) => (guarantee.name(), checker.level(level)),
            };
            let verdicts: Vec<(String, Answered)> = asked.iter().map(answer).collect();
            let is_top = |name: &str| ["linearizable", "strict-serializable"].contains(&name);
            if !verdicts.iter().any(|(name, one)| is_top(name) && one.verdict.holds() == Some(true))
            {
                strongest = checker.strongest();
            }
            verdicts
        }
    };
    Ok(Judgement { name, content, file, verdicts, strongest })
}

fn write_page(
    page: &Path,
    files: &[&Judgement],
    arguments: &HistoryArguments,
) -> Result<(), Diagnostic> {
    let mut judged = Vec::new();
    for judgement @ Judgement { name, content, file, verdicts, .. } in files {
        let recorded = file.recorded();
        for (guarantee, Answered { verdict, finding, further, .. }) in verdicts {
            judged.push(Judged {
                name,
                recorded,
                line: Box::new(|line| content.line(line)),
                model: Model::of_id(guarantee),
                verdict,
                anomaly: further
                    .as_deref()
                    .or(finding.as_deref())
                    .map(|finding| anomaly(recorded, finding)),
                sentence: capital(&sentence(guarantee, verdict)),
                facts: facts(judgement, arguments).join(" "),
            });
        }
    }
    std::fs::write(page, page::page(&judged))
        .map_err(|error| Diagnostic::new(format!("{}: {error}", page.display())))
}

/// Capitalises a sentence.
fn capital(sentence: &str) -> String {
    let mut rest = sentence.chars();
    rest.next().map(|first| first.to_uppercase().chain(rest).collect()).unwrap_or_default()
}
