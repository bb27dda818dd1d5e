//! The options of `history`.

use std::path::PathBuf;

use clap::{Args, ValueEnum, value_parser};
use consistency::formats::{BYTES_MAX, FORMATS, Format, Reading, SUBJECTS, Subject};
use consistency::transactions::{BASES, Isolation};
use consistency::{Bounds, Limits, MODELS, Model};

use crate::mapping::MappingOptions;
use crate::output::HEADING;
use crate::suggest;

const AFTER_HELP: &str = "\
Examples:
  consensus-playground history history.edn
  consensus-playground history ops.csv --consistency-model sequential,causal
  consensus-playground history export.csv --column call=start,return=end,do=op
  consensus-playground history store/latest --model bank --html report.html

Exit status:
  0  holds: every history satisfies every requested model
  1  violated
  2  inconclusive, or bad input";

const CHECK: &str = "What to check";
const INPUT: &str = "Input";
const TESTS: &str = "Rules of tests";
const LIMITS: &str = "Limits";

/// The largest value of `--max-size`: lines and events are counted in 32 bits.
const SIZE_MAX: u64 = 2_000;

/// The arguments of `history`.
#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct HistoryArguments {
    /// Histories, output folders of tests, or `-` for standard input
    #[arg(required = true, value_name = "FILE")]
    pub(super) files: Vec<PathBuf>,
    /// A consistency model or isolation level [default: linearizable]
    ///
    /// Such as sequential, causal, serializable or snapshot-isolation. Levels also take the prefixes
    /// strong- and strong-session-. Repeat the option or use commas to check several.
    #[arg(long, value_name = "MODEL", value_parser = guarantee, value_delimiter = ',')]
    #[arg(aliases = ["consistency-models", "property"], help_heading = CHECK)]
    consistency_model: Vec<Guarantee>,
    /// The object type, or the test that was recorded [default: guessed]
    ///
    /// Such as register, kv, queue, list-append or bank. The name of a consistency model counts as
    /// --consistency-model, except for sequential, which is a test of Jepsen.
    #[arg(long, value_name = "OBJECT", value_parser = model, help_heading = CHECK)]
    model: Option<ModelName>,
    /// The file format, such as edn, jsonl or csv [default: guessed]
    #[arg(long, value_parser = format, help_heading = INPUT)]
    pub(super) format: Option<Format>,
    #[command(flatten)]
    pub(super) mapping: MappingOptions,
    /// The initial value of registers and keys [default: nil]
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true, help_heading = INPUT)]
    pub(super) initial: Option<String>,
    /// The meaning of a read that returned nil
    #[arg(long, value_name = "MEANING", help_heading = INPUT)]
    pub(super) nil: Option<Nil>,
    /// bank: the sum of all balances [default: that of the first read]
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true, help_heading = TESTS)]
    total_amount: Option<i64>,
    /// bank: allow negative balances
    #[arg(long, help_heading = TESTS)]
    allow_negative_balances: bool,
    /// long-fork: the number of keys that are read together
    #[arg(long, value_name = "KEYS", help_heading = TESTS)]
    group_size: Option<usize>,
    /// The most search steps for one check
    #[arg(long, value_name = "STEPS", default_value_t = Limits::default().steps, help_heading = LIMITS)]
    limit: u64,
    /// The most memory for the search of one check
    #[arg(long, value_name = "MIB", help_heading = LIMITS)]
    #[arg(default_value_t = Limits::default().memory_bytes >> 20)]
    memory_limit: u64,
    /// The largest history, after decompression
    ///
    /// Each 64 MiB allow 1,000,000 operations.
    #[arg(long, value_name = "MIB", default_value_t = BYTES_MAX as u64 >> 20)]
    #[arg(value_parser = value_parser!(u64).range(1..=SIZE_MAX), help_heading = LIMITS)]
    max_size: u64,
    /// Print one JSON object for each history
    #[arg(long, help_heading = HEADING)]
    pub(super) json: bool,
    /// Write a page that shows the histories and verdicts
    #[arg(long, value_name = "FILE", help_heading = HEADING)]
    pub(super) html: Option<PathBuf>,
}

impl HistoryArguments {
    /// The requested models and levels, each once.
    pub(super) fn guarantees(&self) -> Vec<Guarantee> {
        let mut distinct = match self.model {
            Some(ModelName::Guarantee(guarantee)) => vec![guarantee],
            _ => Vec::new(),
        };
        for guarantee in &self.consistency_model {
            if !distinct.contains(guarantee) {
                distinct.push(*guarantee);
            }
        }
        distinct
    }

    pub(super) fn reading(&self) -> Reading<'_> {
        Reading {
            format: self.format,
            subject: match self.model {
                Some(ModelName::Subject(subject)) => Some(subject),
                _ => None,
            },
            initial: self.initial.as_deref(),
            nil_is_unknown: self.nil.map(|nil| nil == Nil::Unknown),
        }
    }

    pub(super) fn bounds(&self) -> Bounds {
        Bounds {
            total: self.total_amount,
            negative: self.allow_negative_balances,
            group: self.group_size,
        }
    }

    pub(super) fn limits(&self) -> Limits {
        Limits { steps: self.limit, memory_bytes: self.memory_limit.saturating_mul(1 << 20) }
    }

    pub(super) fn bytes_max(&self) -> usize {
        (self.max_size << 20) as usize
    }
}

/// The meaning of a read that found nil.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum Nil {
    /// The key had no value.
    Value,
    /// The result of the read is unknown.
    Unknown,
}

/// The value of `--model`.
#[derive(Clone, Copy)]
enum ModelName {
    Subject(&'static Subject),
    Guarantee(Guarantee),
}

fn model(word: &str) -> Result<ModelName, String> {
    let subject = Subject::of(word).map(ModelName::Subject);
    let found = subject.or_else(|| guarantee(word).ok().map(ModelName::Guarantee));
    found.ok_or_else(|| one_of(word, SUBJECTS.iter().map(|subject| subject.name).collect()))
}

fn format(word: &str) -> Result<Format, String> {
    let names = || FORMATS.iter().map(|(_, name, _)| *name).collect();
    let found = FORMATS.iter().find(|(_, name, _)| *name == word);
    found.map(|(format, _, _)| *format).ok_or_else(|| one_of(word, names()))
}

/// A question about a history: a consistency model, or a level of isolation between transactions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Guarantee {
    Model(Model),
    Isolation(Isolation),
}

impl Guarantee {
    pub(super) fn name(self) -> String {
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
        one_of(word, models.chain(levels).collect())
    })
}

fn one_of(word: &str, known: Vec<&str>) -> String {
    match suggest::closest(word, &known) {
        Some(name) => format!("did you mean {name}?"),
        None => format!("expected one of: {}", known.join(", ")),
    }
}
