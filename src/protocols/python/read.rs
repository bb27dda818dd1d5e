//! Turns source code into a protocol. In addition to the language's own checks, the playground requires that
//! clients can call its operations and that its names are not already taken.

use std::sync::{Arc, OnceLock};

use language::{Design, Handler, Problem, Program, Spot, VERSION, perhaps};

use super::comments::is_word_in;
use super::descriptor::{self, SETTING_MAX};
use super::state::{Code, Disk};
use super::{examples, symmetry};
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::operation::{OPERATION_KINDS, OperationKind};
use crate::protocol::definition::Declarations;
use crate::protocol::{Definition, Fault, Name, Source};
use consistency::{MODELS, Model};
use stdx::{Phrase, phrase};

/// The name of the constant with which source code declares the consistency model that it guarantees to
/// clients.
const PROMISES: &str = "promises";

/// All errors in the source code, sorted by line.
pub fn faults(text: &str) -> Vec<Fault> {
    let problem =
        |Fault { line, column, message }| Problem { spot: Spot { line, column }, text: message };
    let check = |program: &Program| misfits(program, text).into_iter().map(problem).collect();
    Program::problems_using(text, symmetry::check, &check).into_iter().map(fault_of).collect()
}

pub(super) fn fault_of(Problem { spot, text }: Problem) -> Fault {
    Fault { line: spot.line.max(1), column: spot.column.max(1), message: text }
}

/// Parses source code from any origin into a protocol definition.
pub fn define(source: Source<'_>) -> Result<Definition, Fault> {
    static USUAL: OnceLock<Definition> = OnceLock::new();
    let at_start = |message: Phrase| Fault { line: 1, column: 1, message };
    match source {
        Source::Text(text, VERSION) | Source::New(text) => read(text),
        Source::Text(_, version) => Err(at_start(format!(
            "this protocol is written in version {version} of its language, and this playground reads \
             version {VERSION}: open it in a newer one"
        ).into())),
        Source::Named(name) => match examples::source(name) {
            Some(text) => read(text),
            None if examples::exists(name) => {
                Err(at_start("this part of the core has not been fetched".into()))
            }
            None => {
                let names = Phrase::choices(&Vec::from_iter(examples::listed()).join(", "));
                let message =
                    phrase!("there is no example “{0}”; expected one of: {1}", name, names);
                Err(at_start(perhaps(name, examples::listed()).after(message)))
            }
        },
        Source::Usual => match USUAL.get() {
            Some(usual) => Ok(usual.clone()),
            None => define(Source::Named(examples::DEFAULT))
                .map(|usual| USUAL.get_or_init(|| usual).clone()),
        },
    }
}

/// The errors in a program that the language accepts but the playground cannot run.
fn misfits(program: &Program, text: &str) -> Vec<Fault> {
    let mut faults: Vec<Fault> =
        program.operations.iter().filter_map(|it| operation(it).err()).collect();
    faults.extend(
        [promised(program, text).err(), budget(program.design()).err()].into_iter().flatten(),
    );
    for kind in &program.messages {
        if ["Request", "Reply"].contains(&&*kind.name) {
            let message = format!(
                "“{0}” is a message between clients and nodes: take another name, such as “My{0}”",
                kind.name
            );
            faults.push(Fault { line: kind.line, column: 1, message: message.into() });
        }
    }
    if let Some((name, value)) =
        program.settings.iter().find(|(_, value)| !(0..=i64::from(SETTING_MAX)).contains(value))
    {
        let message = format!("“{name}” is {value}; a setting is a number from 0 to {SETTING_MAX}");
        faults.push(Fault { line: line_naming(text, name), column: 1, message: message.into() });
    }
    let (_, (least, most)) = descriptor::NODES;
    if let Some(nodes) = program.design().nodes.filter(|nodes| !(least..=most).contains(nodes)) {
        let message = phrase!("expected {0} to {1|node|nodes}, found {2}", least, most, nodes);
        faults.push(Fault { line: line_naming(text, "cluster"), column: 1, message });
    }
    // Invariants are identified by one byte, and the playground adds two of its own.
    if let Some(last) = program.invariants.get(254).filter(|_| program.design().has_asserts) {
        let message = "a protocol with an assert has at most 254 invariants".to_owned();
        faults.push(Fault { line: last.line, column: 1, message: message.into() });
    }
    stdx::compact_sort::by_number(&mut faults, |fault| fault.line.into());
    faults
}

/// The search budget that the source code declares with `budget(…)`, if any.
pub(super) fn budget(design: &Design) -> Result<Option<Budget>, Fault> {
    let Some(kinds) = &design.budget else { return Ok(None) };
    // A design that reads the clock gets two waits by default: unless time passes, no deadline is ever
    // reached.
    let mut budget = Budget::default().with(BudgetedEvent::Wait, 2 * u8::from(design.reads_clock));
    let mut text = format!("{budget},");
    for (kind, number, spot) in kinds {
        text += &format!("{}={number},", kind.replace('_', "-"));
        let fault = |expected| {
            fault_of(Problem {
                spot: *spot,
                text: phrase!("expected {0}", Phrase::choices(&expected)),
            })
        };
        budget = Budget::parse(&text).map_err(fault)?;
    }
    Ok(Some(budget))
}

fn read(text: &str) -> Result<Definition, Fault> {
    let program = Program::read_using(text, symmetry::check).map_err(fault_of)?;
    if let Some(first) = misfits(&program, text).into_iter().next() {
        return Err(first);
    }
    let operations = program.operations.iter().map(operation).collect::<Result<_, _>>()?;
    let promised = promised(&program, text)?;
    let source: Arc<str> = text.into();
    let descriptor = descriptor::of(&program, text, operations, promised);
    let names = names(&program);
    let (has_lies, is_randomised) =
        (program.has_lies(), program.is_randomised || program.design().has_choices);
    let cut = program.shown.iter().find(|(way, _)| **way == *"cut").map(|(_, field)| field.clone());
    let code = Arc::new(Code { program, descriptor });
    let declarations = Arc::new(declarations(&code));
    let disk = Arc::new(Disk { code: Some(code), ..Disk::default() });
    Ok(Definition {
        source,
        version: VERSION,
        descriptor,
        promised,
        has_lies,
        is_randomised,
        cut,
        names,
        declarations,
        disk,
        #[cfg(not(target_arch = "wasm32"))]
        machine: None,
    })
}

fn declarations(code: &Arc<Code>) -> Declarations {
    let (program, design) = (&code.program, code.program.design());
    let mut declarations = Declarations {
        code: Some(code.clone()),
        reads_messages: program.properties().any(|property| property.reads_messages()),
        reads_before: program.properties().any(|property| property.reads_before()),
        reads_clock: design.reads_clock,
        has_nonces: program.has_nonces(),
        detects_failures: design.detects_failures,
        has_shared_actions: program.has_shared_actions(),
        has_liveness: !program.goals.is_empty(),
        has_obsolete: program.has_obsolete(),
        lasting: program.goals.iter().filter(suggests_lasting).map(|it| it.name.clone()).collect(),
        ..Declarations::default()
    };
    for (name, is_property) in program.uncalled() {
        match is_property {
            true => declarations.misnamed.push(name),
            false => declarations.uncalled.push(name),
        }
    }
    let is_misnamed = |name: &Arc<str>| match program.constant(name) {
        Some(word) => **name != *PROMISES && Model::of_id(word).is_some(),
        None => **name == *PROMISES,
    };
    declarations.misnamed.extend(program.unread_constants().into_iter().filter(is_misnamed));
    declarations
}

fn suggests_lasting(goal: &&Handler) -> bool {
    let is_lasting = |word| matches!(word, "always" | "forever" | "never" | "stays");
    !goal.name.starts_with("always_") && goal.name.split('_').any(is_lasting)
}

/// The names that the editor can complete, with those defined in the source code first.
fn names(program: &Program) -> Arc<[Name]> {
    let name = |text: &str, kind, form: String| Name { text: text.to_owned(), kind, form };
    let plain =
        |kind| move |text: &str| Name { text: text.to_owned(), kind, form: text.to_owned() };
    let fields =
        program.fields.iter().map(|field| name(&field.name, "field", format!("my.{}", field.name)));
    let messages = program.messages.iter().map(|kind| {
        name(&kind.name, "message", format!("{}({})", kind.name, kind.fields.join(", ")))
    });
    let functions = program.functions().map(|(function, inputs)| {
        name(function, "function", format!("{function}({})", inputs.join(", ")))
    });
    let records =
        program.dataclasses().filter(|it| program.messages.iter().all(|kind| *kind.name != *it.1));
    let records = records.map(|(_, class, fields)| {
        name(class, "function", format!("{class}({})", fields.join(", ")))
    });
    fields
        .chain(program.dataclasses().flat_map(|it| it.2).map(|field| plain("member")(field)))
        .chain(messages)
        .chain(records)
        .chain(program.timers.iter().map(|timer| plain("timer")(&timer.name)))
        .chain(program.rules.iter().map(|rule| plain("rule")(rule)))
        .chain(program.settings.iter().map(|(setting, _)| plain("number")(setting)))
        .chain(functions)
        .chain(language::BUILTINS.iter().map(|word| plain("builtin")(word)))
        .chain(language::METHODS.iter().map(|word| plain("method")(word)))
        .chain(language::modules().map(|word| plain("module")(word)))
        .chain(language::WORDS.iter().map(|word| plain("word")(word)))
        .collect()
}

/// The client operation that a `client_` function handles. The function's parameters are the operation's
/// arguments.
fn operation(handler: &Handler) -> Result<OperationKind, Fault> {
    let fault = |message| Fault { line: handler.line, column: 1, message };
    let Some(kind) = OPERATION_KINDS.iter().find(|kind| *kind.name == *handler.name) else {
        let names: Vec<&str> = OPERATION_KINDS.iter().map(|kind| kind.name).collect();
        let near = perhaps(&handler.name, names.iter().copied());
        let (name, names) = (&handler.name, names.join(", "));
        return Err(fault(near.after(phrase!(
            "no client calls “{0}”; expected one of: {1}",
            name,
            Phrase::choices(&names)
        ))));
    };
    if handler.inputs.len() != kind.parts.len() + 1 {
        let inputs: Vec<&str> = ["client"].iter().chain(kind.parts).copied().collect();
        let inputs = inputs.join(", ");
        return Err(fault(phrase!(
            "expected “def client_{0}({1}):”",
            kind.name,
            Phrase::data(&inputs)
        )));
    }
    Ok(*kind)
}

fn promised(program: &Program, text: &str) -> Result<Option<Model>, Fault> {
    let Some(word) = program.constant(PROMISES) else { return Ok(None) };
    Model::of_id(word).map(Some).ok_or_else(|| {
        let names = MODELS.iter().map(|info| info.id).collect::<Vec<_>>().join(", ");
        let message = phrase!(
            "there is no consistency model “{0}”; expected one of: {1}",
            word,
            Phrase::choices(&names)
        );
        Fault { line: line_naming(text, PROMISES), column: 1, message }
    })
}

/// The number of the first line that contains `name`.
fn line_naming(text: &str, name: &str) -> u32 {
    text.lines().position(|line| is_word_in(name, line)).map_or(1, |place| place as u32 + 1)
}
