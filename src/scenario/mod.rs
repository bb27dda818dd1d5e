//! A scenario: one document with a protocol, its configuration, and the steps of a run.
//!
//! The same type serves as built-in example, lesson, regression test and share link. People write it as text
//! ([`text`]), links carry it in a packed form ([`link`]), and [`run`] turns its steps into actions.

use crate::model::action::{ActionKind, Input};
use crate::model::budget::Budget;
use crate::model::ids::{ClientId, Endpoint, EndpointSet, NodeId};
use crate::protocol::{Definition, Descriptor};
use crate::protocols::{self, Entry, REGISTRY};
use crate::world::{ClientConditions, Config, LinkConditions, Schedule};
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, Say, phrase};

pub mod blocks;
pub mod comparison;
pub mod expect;
mod header;
pub mod line_reader;
pub mod link;
mod parse;
#[cfg(not(target_arch = "wasm32"))]
pub mod presets;
mod print;
pub mod program;
pub mod run;
mod scripted;
pub mod sites;
pub mod text;
pub mod transcript;

pub use blocks::Blocks;
pub use expect::Expectation;
pub(crate) use header::budget as read_budget;
pub(crate) use parse::is_header_word;
pub use print::{print_network_of, print_workload};

/// The size limits of a scenario. A scenario that exceeds one is refused with an error that names the limit.
pub mod bounds {
    /// Steps in a scenario.
    pub const STEPS_MAX: usize = 10_000;
    /// Bytes of a scenario's text.
    pub const TEXT_BYTES_MAX: usize = 262_144;
    /// Bytes of one title, description or note.
    pub const WORDS_BYTES_MAX: usize = 2_000;
    /// The maximum number of actions that a scenario's steps may expand to.
    pub const ACTIONS_MAX: u64 = 1_000_000;
    /// The maximum number of actions that one `step` line may ask for.
    pub const STEP_ACTIONS_MAX: u32 = 100_000;
    /// The maximum number of network links with their own conditions: one for each pair of 100 nodes.
    pub(crate) const LINKS_MAX: usize = 10_000;
    /// The maximum number of characters in a share link.
    pub const LINK_CHARS_MAX: usize = 32_000;
}

/// A language that titles and notes can be in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Language {
    /// English.
    En,
    /// Simplified Chinese.
    Zh,
}

impl Language {
    /// All languages, English first.
    pub const ALL: [Language; 2] = [Language::En, Language::Zh];

    /// The suffix that marks this language on the keywords `title` and `note`, as in `title.zh`.
    pub fn suffix(self) -> &'static str {
        match self {
            Language::En => "",
            Language::Zh => ".zh",
        }
    }
}

/// A text in several languages.
pub type Words = SortedMap<Language, String>;

/// The note, in each language, that marks where a shared run departs from the run for which the earlier notes
/// were written.
pub const DEPARTURE: [&str; 2] =
    ["From here on this run goes a way of its own.", "从这里起，这个运行走上了自己的路。"];

/// The scheduling mode in which a run continues after the scenario's steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Pace {
    /// Messages arrive and timers fire when they are due.
    #[default]
    ByTime,
    /// Manual mode: nothing happens unless the user triggers it.
    ByHand,
    /// The seed picks any message or timer as the next event, and no time passes. So every order of events
    /// can occur, however unlikely it would be in real time.
    AtRandom,
}

impl Pace {
    /// All paces.
    pub const ALL: [Pace; 3] = [Pace::ByTime, Pace::ByHand, Pace::AtRandom];

    /// The word in a scenario.
    pub(crate) fn keyword(self) -> &'static str {
        if self == Pace::ByHand { "manual" } else { self.word() }
    }

    /// The word in JSON and in the page's requests. Stored scenarios have it too.
    pub fn word(self) -> &'static str {
        match self {
            Pace::ByTime => "by-time",
            Pace::ByHand => "by-hand",
            Pace::AtRandom => "at-random",
        }
    }

    /// The schedule that picks the actions of a scenario's `step` line. In manual mode they are picked by due
    /// time.
    pub fn schedule(self) -> Schedule {
        match self {
            Pace::ByTime | Pace::ByHand => Schedule::ByTime,
            Pace::AtRandom => Schedule::Random,
        }
    }
}

/// A scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// An index into [`REGISTRY`].
    pub protocol: u8,
    /// The title.
    pub title: Words,
    /// A description of the scenario, in a sentence or two.
    pub about: Words,
    /// The configuration of its world.
    pub config: Config,
    /// The scheduling mode in which the run continues after the steps.
    pub pace: Pace,
    /// The budget of events for a search that starts after the steps; `None` for the default budget. Nothing
    /// but searches depends on it.
    pub budget: Option<Budget>,
    /// The number of actions already applied when the page opens the scenario. The user can play the rest.
    pub open_at: u64,
    /// The steps, in order.
    pub steps: Vec<Step>,
    /// Its moves, challenges and table of designs. They change no run.
    pub blocks: Blocks,
}

/// One step of a scenario: a note, an expectation, or something that happens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Narration for this moment.
    Note(Language, String),
    /// An assertion about the state at this point of the run.
    Expect(Expectation),
    /// Everything due within this many milliseconds happens.
    Run(u32),
    /// Everything due until this moment, in milliseconds, happens.
    At(u64),
    /// This many further actions happen, picked by the scenario's schedule.
    Steps(u32),
    /// Every message in flight is delivered, oldest first, and so are those sent meanwhile; timers
    /// do not fire and no time passes.
    Settle,
    /// That many milliseconds pass and nothing happens.
    Wait(u32),
    /// Something happens to messages in flight.
    Message(MessageVerb, Selector),
    /// Any other action. Actions on messages always use `Step::Message` instead.
    Act(ActionKind),
}

/// What a step does to a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageVerb {
    /// It arrives.
    Deliver,
    /// It is lost.
    Drop,
    /// It is copied.
    Duplicate,
    /// It arrives so many milliseconds later.
    Delay(u32),
}

impl MessageVerb {
    /// The word in a scenario.
    pub fn word(self) -> &'static str {
        match self {
            MessageVerb::Deliver => "deliver",
            MessageVerb::Drop => "drop",
            MessageVerb::Duplicate => "duplicate",
            MessageVerb::Delay(_) => "delay",
        }
    }
}

/// Messages in flight, by link and kind, as in `n3->n4 AppendEntries`. `None` stands for any.
/// Where all three are given it means the oldest such message, or the `nth` oldest; otherwise
/// every message that fits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Selector {
    /// The sender.
    pub from: Option<Endpoint>,
    /// The receiver.
    pub to: Option<Endpoint>,
    /// The kind of message.
    pub kind: Option<u8>,
    /// The index among the matching messages, where the oldest is zero.
    pub nth: u32,
}

impl Selector {
    /// True if it means one message only.
    pub fn is_single(&self) -> bool {
        self.from.is_some() && self.to.is_some() && self.kind.is_some()
    }
}

impl Scenario {
    /// An empty scenario of a protocol, with its defaults.
    pub fn new(protocol: u8) -> Self {
        let entry = REGISTRY[usize::from(protocol)];
        Scenario::of(protocol, entry.usual())
    }

    /// An empty scenario of a user-defined protocol.
    pub fn defined(definition: Definition) -> Self {
        let is_module = definition.declarations.module.is_some();
        let id = if is_module { protocols::wasm::ID } else { protocols::PYTHON };
        let protocol = protocols::find(id).map_or(0, |(place, _)| place);
        Scenario::of(protocol, Some(definition))
    }

    pub(crate) fn of(protocol: u8, definition: Option<Definition>) -> Self {
        let descriptor = match &definition {
            Some(definition) => definition.descriptor(),
            None => REGISTRY[usize::from(protocol)].descriptor(),
        };
        let mut config = Config { definition, ..default_config(descriptor) };
        config.nodes = config.design().and_then(|design| design.nodes).unwrap_or(config.nodes);
        // Stored links rely on the default number of clients, so it may change only for protocols with
        // declarations that no source code in an older link has.
        let is_declared = config.module().is_some()
            || config.scripted().is_some()
            || config.design().is_some_and(|it| it.nodes.is_some() || it.budget.is_some());
        config.clients = u8::from(!is_declared || !descriptor.operations.is_empty());
        config.network = default_network(&config);
        Scenario {
            protocol,
            title: Words::new(),
            about: Words::new(),
            config,
            pace: Pace::ByTime,
            budget: None,
            open_at: 0,
            steps: Vec::new(),
            blocks: Blocks::default(),
        }
    }

    /// The configuration before any header line is applied. Texts and links omit values equal to these.
    fn defaults(&self) -> Config {
        Scenario::of(self.protocol, self.config.definition.clone()).config
    }

    /// The protocol's registry entry, which creates the worlds for this scenario.
    pub fn entry(&self) -> Entry {
        REGISTRY[usize::from(self.protocol)].for_config(&self.config)
    }

    /// True if the protocol is supplied by a Rust program that uses this library.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn is_native(&self) -> bool {
        self.config.definition.as_ref().and_then(Definition::machine).is_some()
    }

    /// The protocol's descriptor.
    pub fn descriptor(&self) -> &'static Descriptor {
        match &self.config.definition {
            Some(definition) => definition.descriptor(),
            None => REGISTRY[usize::from(self.protocol)].descriptor(),
        }
    }

    /// True if the protocol makes random choices. The report of a search says if it tried all outcomes.
    pub fn is_randomised(&self) -> bool {
        self.entry().is_randomised(&self.config)
    }

    /// The title, in English where there is one.
    pub fn name(&self) -> &str {
        self.title.values().next().map_or("untitled", String::as_str)
    }
}

/// The configuration of a scenario that says nothing else.
pub fn default_config(descriptor: &Descriptor) -> Config {
    Config {
        nodes: descriptor.nodes_default,
        sites: Default::default(),
        clients: 1,
        seed: 1,
        network: LinkConditions::default(),
        links: SortedMap::new(),
        client: ClientConditions::default(),
        workload: None,
        clocks: SortedMap::new(),
        rules: descriptor.all_rules(),
        rules_off_at: SortedMap::new(),
        settings: descriptor.settings.iter().map(|setting| setting.default).collect(),
        disks: SortedMap::new(),
        definition: None,
    }
}

/// The network of a scenario without a `network` line. With sites, its delay applies within a site.
pub fn default_network(config: &Config) -> LinkConditions {
    let ordered = config.design().is_some_and(|design| design.is_ordered);
    let network = LinkConditions { ordered, ..LinkConditions::default() };
    match !config.sites.is_empty() {
        true => LinkConditions { delay_min_ms: 1, delay_max_ms: 1, ..network },
        false => network,
    }
}

/// Something wrong with a scenario's text: where, and what was expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextError {
    /// The line, from one.
    pub line: u32,
    /// The column, from one, in characters.
    pub column: u32,
    /// The value found and the expected one.
    pub message: Phrase,
}

impl Say for TextError {
    fn said(&self) -> Phrase {
        phrase!("line {0}, column {1}: {2}", self.line, self.column, self.message)
    }
}

stdx::printed_as_said!(TextError);

impl std::error::Error for TextError {}

/// The name of the first node or client that the step refers to but the cluster does not have, if any.
pub(crate) fn unknown_participant(config: &Config, step: &Step) -> Option<Phrase> {
    let node = |id: NodeId| (id.0 >= config.nodes).then(|| id.said());
    let client = |id: ClientId| (id.0 >= config.clients).then(|| phrase!("client {0}", id));
    let endpoint = |end: Option<Endpoint>| match end? {
        Endpoint::Node(id) => node(id),
        Endpoint::Client(id) => client(id),
    };
    let nodes = |set: EndpointSet| set.iter().find_map(|member| endpoint(Some(member)));
    match step {
        Step::Message(_, selector) => endpoint(selector.from).or_else(|| endpoint(selector.to)),
        Step::Expect(expectation) => match expectation {
            Expectation::Leader(leader) => leader.and_then(node),
            Expectation::Status(id, _) | Expectation::Fact { node: id, .. } => node(*id),
            Expectation::Reply(id, _) => client(*id),
            Expectation::InFlight(selector, _) => {
                endpoint(selector.from).or_else(|| endpoint(selector.to))
            }
            Expectation::Invariant(..)
            | Expectation::AllHold
            | Expectation::Refused
            | Expectation::History(..)
            | Expectation::Rule(..) => None,
        },
        Step::Act(kind) => {
            let inputs = kind.inputs();
            kind.form().inputs.iter().find_map(|input| match input {
                Input::node => node(inputs.node),
                Input::argument => node(inputs.argument),
                Input::asked => inputs.asked.and_then(node),
                Input::from => nodes(*inputs.from),
                Input::to => nodes(*inputs.to),
                Input::client => client(inputs.client),
                _ => None,
            })
        }
        _ => None,
    }
}
