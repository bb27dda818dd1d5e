//! A module's descriptor, checked and converted.

use guest::{Descriptor as Declaration, wire};

use super::invariants;
use crate::model::operation::{OPERATION_KINDS, OperationKind};
use crate::protocol::{
    CommandKind, Descriptor, MessageKind, Rule, Setting, SettingRange, TimerKind, Tone,
};
use crate::protocols::interned::{self, Lists, word};
use consistency::{MODELS, Model};
use stdx::{Phrase, phrase};

/// The protocol's name in scenarios.
pub const ID: &str = "wasm";
const NODES_MAX: u16 = 9;
/// The maximum length of a list in a descriptor, since sets of rules, timers and handlers are 64-bit masks.
const LIST_MAX: usize = 64;
const NAME_BYTES_MAX: usize = 40;
const SETTING_MAX: u32 = 1_000_000;

/// The descriptor before a module has been loaded.
pub static EMPTY: Descriptor = Descriptor {
    id: ID,
    title: "WebAssembly modules",
    source: "",
    guarantee: "It guarantees nothing to clients, so its invariants are all that is checked.",
    period: "",
    nodes_default: 3,
    nodes_range: (1, NODES_MAX),
    messages: &[],
    timers: &[],
    commands: &[],
    rules: &[],
    invariants: &[],
    settings: &[],
    operations: &[],
};

/// Converts a module's declaration into its descriptor and guaranteed consistency model, or returns the first
/// error.
pub fn of(declaration: &Declaration) -> Result<(&'static Descriptor, Option<Model>), Phrase> {
    let Declaration { name, messages, timers, commands, rules, settings, operations, .. } =
        declaration;
    check_names("name", vec![name])?;
    check_names("messages", messages.iter().map(|it| &it.name).collect())?;
    check_names("timers", timers.iter().map(|it| &it.0).collect())?;
    check_names("commands", commands.iter().map(|it| &it.0).collect())?;
    check_names("rules", rules.iter().map(|it| &it.name).collect())?;
    check_names("settings", settings.iter().map(|it| &it.name).collect())?;
    check_names("operations", operations.iter().collect())?;
    check_range("nodes", declaration.nodes.map(u32::from), (1, NODES_MAX.into()))?;
    let lists = Lists {
        messages: messages.iter().map(message).collect::<Result<_, _>>()?,
        timers: timers
            .iter()
            .map(|it| TimerKind { name: word(&it.0), text: line(&it.1) })
            .collect(),
        commands: (commands.iter())
            .map(|it| CommandKind { name: word(&it.0), text: line(&it.1) })
            .collect(),
        rules: rules.iter().map(rule).collect(),
        invariants: invariants::listed(&declaration.invariants)?,
        settings: settings.iter().map(setting).collect::<Result<_, _>>()?,
        operations: operations.iter().map(|it| operation(it)).collect::<Result<_, _>>()?,
    };
    let model = declaration.guarantee.as_deref().map(model).transpose()?;
    let claim = |model: Model| {
        word(&format!("{} as long as all rules hold, claims the module.", model.info().title))
    };
    let [fewest, nodes_default, most] = declaration.nodes;
    let descriptor = Descriptor {
        title: word(name),
        source: line(&declaration.about),
        guarantee: model.map_or(EMPTY.guarantee, claim),
        period: line(&declaration.epoch),
        nodes_default,
        nodes_range: (fewest, most),
        ..EMPTY
    };
    Ok((interned::descriptor(descriptor, lists), model))
}

/// True if `name` can be used as a name in a scenario's text.
pub fn is_name(name: &str) -> bool {
    (1..=NAME_BYTES_MAX).contains(&name.len())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

fn line(text: &str) -> &'static str {
    word(&text.replace(char::is_control, " "))
}

fn check_names(list: &str, names: Vec<&String>) -> Result<(), Phrase> {
    if names.len() > LIST_MAX {
        return Err(phrase!("{0}: expected at most {1}, found {2}", list, LIST_MAX, names.len()));
    }
    for (index, name) in names.iter().enumerate() {
        if !is_name(name) {
            return Err(phrase!(
                "{0}: expected 1 to {1} ASCII letters, digits, - or _, found “{2}”",
                list,
                NAME_BYTES_MAX,
                format!("{name:.60}")
            ));
        }
        if names[..index].contains(name) {
            return Err(phrase!("{0}: “{1}” occurs twice", list, name));
        }
    }
    Ok(())
}

fn check_range(name: &str, range: [u32; 3], (low, high): (u32, u32)) -> Result<(), Phrase> {
    let [least, default, greatest] = range;
    match [low, least, default, greatest, high].is_sorted() {
        true => Ok(()),
        false => {
            Err(phrase!("{0}: expected {1} ≤ least ≤ default ≤ greatest ≤ {2}", name, low, high))
        }
    }
}

fn message(kind: &wire::MessageKind) -> Result<MessageKind, Phrase> {
    if ["Request", "Reply"].contains(&&*kind.name) {
        return Err(phrase!("“{0}” names the clients' messages; expected another name", kind.name));
    }
    let tone = match kind.tone {
        guest::Tone::Append => Tone::Append,
        guest::Tone::Vote => Tone::Vote,
        guest::Tone::Client => Tone::Client,
        _ => Tone::Control,
    };
    Ok(MessageKind { name: word(&kind.name), tone, reply: kind.is_response })
}

fn rule(rule: &wire::Rule) -> Rule {
    let (text, without) = (line(&rule.text), line(&rule.without));
    Rule { id: word(&rule.name), source: "", text, without, protects: &[] }
}

fn setting(setting: &wire::Setting) -> Result<Setting, Phrase> {
    let (default, range) = match &setting.range {
        &wire::SettingRange::Number(range @ [least, default, greatest]) => {
            check_range(&setting.name, range, (0, SETTING_MAX))?;
            (default, SettingRange::Number(least, greatest))
        }
        wire::SettingRange::Choice(words) if !words.is_empty() => {
            check_names(&setting.name, words.iter().collect())?;
            (0, SettingRange::Choice(interned::words(words)))
        }
        _ => return Err(phrase!("{0}: expected at least one choice", setting.name)),
    };
    Ok(Setting { id: word(&setting.name), text: line(&setting.text), default, range })
}

fn operation(name: &str) -> Result<OperationKind, Phrase> {
    let names = OPERATION_KINDS.iter().map(|kind| kind.name).collect();
    Ok(OPERATION_KINDS[position("operations", name, names)?])
}

fn model(name: &str) -> Result<Model, Phrase> {
    let names = MODELS.iter().map(|info| info.id).collect();
    Ok(MODELS[position("guarantee", name, names)?].model)
}

fn position(list: &str, name: &str, names: Vec<&str>) -> Result<usize, Phrase> {
    let found = names.iter().position(|known| *known == name);
    found.ok_or_else(|| {
        phrase!(
            "{0}: expected one of {1}, found “{2}”",
            list,
            Phrase::choices(&names.join(", ")),
            name
        )
    })
}
