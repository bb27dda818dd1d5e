//! From a source to a program. Each stage goes on after a problem, so that all are found at once.

use std::collections::BTreeMap;
use std::mem::take;
use std::sync::{Arc, OnceLock};

use super::declared::{Declared, NODES_UNDECLARED};
use super::{ABSENT, Computed, Design, Mentions, NAMES_MAX, NodeField, Program, SOURCE_BYTES_MAX};
use crate::parse::{Class, DECLARATIONS, DESIGN_DECLARATIONS, FieldDefault, Line, parse};
use crate::problem::{Checked, Problems, Spot, problem};
use crate::resolve::{Known, Signature, resolve};
use crate::tree::{Builtin, Expression, Function, Name, Place, Statement};
use crate::value::{Graph, Object, Value};
use stdx::phrase;

const SETTING_OPTIONS_MAX: usize = 60;

const START: Spot = Spot { line: 1, column: 1 };

/// Builds a program from source code. The program may be run only if no error was added to `problems`.
pub(super) fn read(
    source: &str,
    symmetry: super::SymmetryCheck,
    problems: &mut Problems,
) -> Program {
    // Computing all constants together may take as much work as one function call.
    let _meter = stdx::meter::Meter::start(crate::WORK_MAX);
    let mut program = Program::empty();
    if source.len() > SOURCE_BYTES_MAX {
        problems
            .note::<()>(problem(START, format!("a protocol has at most {SOURCE_BYTES_MAX} bytes")));
        return program;
    }
    let parsed = parse(source, &mut program.names, problems);
    let mut reading = Reading::default();
    parsed.lines.into_iter().for_each(|line| reading.take(line, problems));
    program.design.largest_number = parsed.largest_number;
    let signatures = reading.signatures();
    let node = program.declare(&reading, problems);
    let initialisers = program.resolve(&mut reading, &signatures, &node, problems);
    for call in take(&mut reading.shown) {
        if !call.iter().any(|(_, value)| names_doubtful(value, problems)) {
            problems.note(program.take_show(call));
        }
    }
    for (name, value) in
        reading.tolerated.iter().filter(|it| !names_doubtful(&it.1, problems)).collect::<Vec<_>>()
    {
        problems.note(program.take_tolerated(name, value));
    }
    for (name, value) in &reading.aliases {
        problems.note(program.take_alias(name, value));
    }
    program.assumptions.requirements = take(&mut reading.requirements);
    program.take_new_kinds(problems);
    program.note_features();

    program.check_ghosts(problems);
    let declared = take(&mut reading.declared);
    program.take_cluster(&reading, &declared, problems);
    for (place, (name, _)) in reading.constants.iter().enumerate() {
        let result = program.compute(place, name).map_err(|problem| problem.or_at(name.spot));
        if let (None, Some(computed)) = (problems.note(result), &mut program.computed[place]) {
            computed.function.body = vec![(0, Statement::Broken)];
        }
    }
    let has_collection = program.constants.iter().any(|it| matches!(it.1, Value::Object(_)));
    program.settle_inputs(parsed.is_extended || reading.is_extended || has_collection);
    // A source without model-checking declarations or top-level asserts follows the language's first release:
    // each constant is computed once, for one node and the default settings.
    for computed in &mut program.computed {
        computed.take_if(|it| {
            it.may_vary &=
                program.design.is_declared || !program.assumptions.requirements.is_empty();
            !it.may_vary && it.usual.as_ref().is_some_and(|it| it.objects.is_empty())
        });
    }
    let mut design = program.design.clone();
    program.declare_rest(&mut design, &declared, program.usual_nodes, &[], problems);
    program.design = design;
    let [fields, ghost] = initialisers
        .each_ref()
        .map(|it| problems.note(program.members(it, program.usual_nodes, &[])));
    program.initial = fields.unwrap_or_default();
    program.initial.roots.insert(0, Value::Int(0));
    program.design.ghost = ghost.filter(|it| !it.roots.is_empty());
    program.initialisers = program.design.is_declared.then_some(initialisers);
    if program.design.is_symmetric() && problems.all.is_empty() {
        problems.all = symmetry(&program);
    }
    program.declared = Some(declared).filter(|it| !it.is_literal());
    program
}

/// True if a value of `show(…)` names something whose line could not be read.
fn names_doubtful(value: &Expression, problems: &Problems) -> bool {
    match value {
        Expression::Constant(Value::Text(text)) => ["", "on_", "timeout_"]
            .iter()
            .any(|prefix| problems.unless_doubtful(&format!("{prefix}{text}")).is_err()),
        Expression::List(all) => all.iter().any(|it| names_doubtful(it, problems)),
        _ => false,
    }
}

impl Program {
    fn empty() -> Self {
        Program {
            about: None,
            designs: None,
            fields: Vec::new(),
            messages: Vec::new(),
            timers: Vec::new(),
            operations: Vec::new(),
            commands: Vec::new(),
            invariants: Vec::new(),
            goals: Vec::new(),
            rules: Vec::new(),
            settings: Vec::new(),
            setting_options: Vec::new(),
            shown: Vec::new(),
            show_calls: Vec::new(),
            functions: Vec::new(),
            mentions: Vec::new(),
            classes: Vec::new(),
            places: Vec::new(),
            constants: Vec::new(),
            computed: Vec::new(),
            is_randomised: false,
            node_numbers: OnceLock::new(),
            kinds_with_identity: OnceLock::new(),
            projection: OnceLock::new(),
            start: None,
            lies: None,
            // The first field of a node is its number.
            names: vec!["id".into()],
            initial: Graph::default(),
            initialisers: None,
            usual_nodes: 1,
            design: Design::default(),
            declared: None,
            variants: OnceLock::new(),
            constraints: Vec::new(),
            assumptions: Default::default(),
        }
    }

    fn take_cluster(&mut self, reading: &Reading, declared: &Declared, problems: &mut Problems) {
        if !self.design.is_declared {
            return;
        }
        self.usual_nodes = NODES_UNDECLARED;
        // Until a setting is computed, its value is the list of its options. Problems are reported later.
        for (place, (name, value)) in reading.constants[..reading.settings].iter().enumerate() {
            if self.outside(value).is_ok_and(|it| !it.objects.is_empty()) {
                let _ = self.compute(place, name);
            }
        }
        self.take_constraints(declared);
        let mut design = self.design.clone();
        self.declare_cluster(&mut design, &declared.cluster, None, &[], problems);
        self.usual_nodes = design.nodes.unwrap_or(NODES_UNDECLARED);
        self.design = design;
    }

    /// Registers all declared names, and returns the numbers of a node's fields.
    fn declare(&mut self, reading: &Reading, problems: &mut Problems) -> Vec<u16> {
        let text = |name: &Name| Arc::clone(&name.text);
        self.about.clone_from(&reading.about);
        self.designs.clone_from(&reading.designs);
        for (place, (name, _)) in reading.fields.iter().enumerate() {
            let (is_durable, line) = (place < reading.durable, name.spot.line);
            self.fields.push(NodeField { name: text(name), is_durable, line });
        }
        self.constants = reading.constants.iter().map(|it| (text(&it.0), Value::None)).collect();
        self.settings =
            reading.constants[..reading.settings].iter().map(|it| (text(&it.0), 0)).collect();
        self.design.ghost_fields = reading.ghost.iter().map(|it| text(&it.0)).collect();
        self.design.field_spots =
            reading.fields.iter().chain(&reading.ghost).map(|it| it.0.spot).collect();
        self.design.is_declared = reading.is_design;
        self.design.budget = reading.has_budget.then(Vec::new);
        for (number, function) in (0..).zip(&reading.functions) {
            if problems.note(self.take_handler(number, function)).is_none() {
                problems.doubtful.push(Arc::clone(&function.name));
            }
        }
        for (number, function) in (0..).zip(&reading.functions) {
            if problems.unless_doubtful(&function.name.replacen("obsolete_", "on_", 1)).is_ok() {
                problems.note(self.take_obsolete(number, function));
            }
        }
        self.take_classes(&reading.classes, problems);
        let mut number_of = |name: &Arc<str>| {
            let known = self.names.iter().position(|other| other == name);
            known.unwrap_or_else(|| {
                self.names.push(Arc::clone(name));
                self.names.len() - 1
            }) as u16
        };
        let node = std::iter::once(0).chain(self.fields.iter().map(|it| number_of(&it.name)));
        let mut kinds: Vec<Vec<u16>> = vec![node.collect()];
        kinds.extend(self.messages.iter().map(|it| it.fields.iter().map(&mut number_of).collect()));
        let records = self.classes[kinds.len()..].iter().flatten();
        kinds.extend(records.map(|it| it.fields.iter().map(&mut number_of).collect()));
        self.places = kinds.iter().map(|kind| places(kind, self.names.len())).collect();
        kinds.swap_remove(0)
    }

    /// Resolves all names. Returns the functions that compute a node's initial fields and the initial history
    /// variables.
    fn resolve(
        &mut self,
        reading: &mut Reading,
        functions: &[Signature],
        node: &[u16],
        problems: &mut Problems,
    ) -> [Function; 2] {
        let mut known = Known {
            program: self,
            functions,
            node,
            problems,
            rules: Vec::new(),
            mentions: Mentions::default(),
        };
        let (mut mentions, mut computed) = (Vec::new(), Vec::new());
        for function in &mut reading.functions {
            resolve(function, &mut known);
            mentions.push(take(&mut known.mentions));
        }
        let rules = take(&mut known.rules);
        if rules.len() > NAMES_MAX {
            known
                .problems
                .note::<()>(problem(START, format!("a protocol has at most {NAMES_MAX} rules")));
        }
        let is_randomised = mentions.iter().any(|it| it.calls(Builtin::Random));
        for (place, (_, function)) in (0..).zip(&mut reading.constants) {
            let (constants, calls, builtins) = (
                known.mentions.constants.len(),
                known.mentions.functions.len(),
                take(&mut known.mentions.builtins),
            );
            resolve(function, &mut known);
            let read = &known.mentions.constants[constants..];
            reading.is_extended |= read.iter().any(|other| *other >= place);
            let may_vary = !read.is_empty()
                || known.mentions.functions.len() > calls
                || known.mentions.builtins != 0;
            known.mentions.builtins |= builtins;
            computed.push(Some(Computed { function: function.clone(), usual: None, may_vary }));
        }
        // A statement reports at most one error, so each initial value is also resolved separately to find
        // them all.
        for (name, value) in reading.fields.iter_mut().chain(&mut reading.ghost) {
            known.mentions.has_me = false;
            resolve(&mut Function::of(value.clone()), &mut known);
            if known.mentions.has_me && reading.is_design {
                let text = "an initial value cannot use “me”: set the field in “on_start”";
                known.problems.note::<()>(problem(name.spot, text));
                *value = Expression::Constant(Value::None);
            }
        }
        let mut initialisers = [&mut reading.fields, &mut reading.ghost]
            .map(|all| Function::of(Expression::Tuple(all.drain(..).map(|it| it.1).collect())));
        let Declared { cluster, budget, fairness } = &mut reading.declared;
        let declared = cluster.iter_mut().chain(budget).chain(fairness).map(|it| &mut it.1);
        let declared = declared.chain(reading.requirements.iter_mut().flatten());
        declared.chain(&mut initialisers).for_each(|function| resolve(function, &mut known));
        if let Some(rule) = known.rules.first() {
            let text =
                format!("the rule “{rule}” is asked outside the functions, before any node runs");
            known.problems.note::<()>(problem(START, text));
        }
        mentions.push(known.mentions);
        reading.is_extended |= mentions.iter().any(|it| it.is_extended);
        (self.mentions, self.computed, self.rules) = (mentions, computed, rules);
        (self.functions, self.is_randomised) = (take(&mut reading.functions), is_randomised);
        initialisers
    }

    /// Computes a constant or a setting.
    fn compute(&mut self, place: usize, name: &Name) -> Checked<()> {
        let Some(computed) = &self.computed[place] else { return Ok(()) };
        let graph = self.outside(&computed.function)?;
        let mut value = graph.roots[0].clone();
        match (&value, self.settings.get_mut(place)) {
            (Value::Int(number), Some(setting)) => setting.1 = *number,
            (Value::Object(_), Some(_)) => {
                let options = setting_options(&graph, name)?;
                value = Value::Text(Arc::clone(&options[0]));
                self.setting_options.resize(self.settings.len(), Vec::new());
                self.setting_options[place] = options;
            }
            (_, Some(_)) => {
                return problem(
                    name.spot,
                    phrase!("expected a whole number for the setting “{0}”", name.text),
                );
            }
            _ => {}
        }
        self.design.largest_number = self.design.largest_number.max(value.number().unwrap_or(0));
        self.constants[place].1 = value;
        let kept = self.computed[place].take().filter(|_| place >= self.settings.len());
        self.computed[place] = kept.map(|it| Computed { usual: Some(graph), ..it });
        Ok(())
    }
}

/// The options of a setting such as `mode = ["fast", "safe"]`. Each must be one word of a scenario.
fn setting_options(graph: &Graph, setting: &Name) -> Checked<Vec<Arc<str>>> {
    let items = match &graph.objects[..] {
        [only] => {
            if let Object::List(items) = &**only {
                &items[..]
            } else {
                &[]
            }
        }
        _ => &[],
    };
    let is_word = |text: &str| {
        !text.is_empty() && text.bytes().all(|it| it.is_ascii_alphanumeric() || b"-_".contains(&it))
    };
    let mut options = Vec::new();
    for item in items.iter().take(SETTING_OPTIONS_MAX) {
        if let Value::Text(text) = item
            && is_word(text)
            && !options.contains(text)
        {
            options.push(Arc::clone(text));
        }
    }
    if options.is_empty() || options.len() < items.len() {
        let text = phrase!(
            "expected a whole number for the setting “{0}”, or a list of 1 to {1} different names \
             of letters, digits, “-” and “_”",
            setting.text,
            SETTING_OPTIONS_MAX
        );
        return problem(setting.spot, text);
    }
    Ok(options)
}

fn places(kind: &[u16], names: usize) -> Vec<u16> {
    let mut places = vec![ABSENT; names];
    for (place, name) in (0..).zip(kind) {
        places[usize::from(*name)] = place;
    }
    places
}

/// The top-level statements of a source, collected by kind as they are read.
#[derive(Default)]
struct Reading {
    about: Option<Arc<str>>,
    designs: Option<(Arc<str>, u32)>,
    /// A node's fields with their initial values. The first `durable` of them survive a crash.
    fields: Vec<(Name, Expression)>,
    durable: usize,
    ghost: Vec<(Name, Expression)>,
    shown: Vec<Vec<(Name, Expression)>>,
    /// The constants, each with the function that computes it. The list begins with the settings, whose count
    /// is `settings`.
    constants: Vec<(Name, Function)>,
    settings: usize,
    declared: Declared,
    requirements: Vec<[Function; 2]>,
    tolerated: Vec<(Name, Expression)>,
    aliases: Vec<(Name, Expression)>,
    has_budget: bool,
    is_design: bool,
    /// True if the first release of the language would reject these statements.
    is_extended: bool,
    functions: Vec<Function>,
    classes: Vec<Class>,
    /// The place at which each name outside the functions was defined.
    taken: BTreeMap<Arc<str>, Spot>,
}

impl Reading {
    fn take(&mut self, line: Line, problems: &mut Problems) {
        match line {
            Line::About(about) => self.about = Some(about),
            Line::Designs(text, spot) => {
                problems.note(self.claim(&"designs(…)".into(), spot));
                self.designs = Some((text, spot.line));
            }
            Line::Requirement(requirement) => self.requirements.push(requirement),
            Line::Constant(name, value) => {
                problems.note(self.claim(&name.text, name.spot));
                self.constants.push((name, value));
            }
            Line::Class(class) => {
                if problems.note(self.claim(&class.name.text, class.name.spot)).is_some() {
                    self.classes.push(class);
                }
            }
            Line::Function(function) => {
                problems.note(self.claim(&function.name, function.spot));
                self.functions.push(function);
            }
            Line::Declared(word, all) if *word == *"show" => self.shown.push(all),
            Line::Declared(word, all) => {
                self.is_design |= DESIGN_DECLARATIONS.contains(&&*word);
                self.has_budget |= *word == *"budget";
                for (name, value) in all {
                    problems.note(self.declare(&word, name, value));
                }
            }
        }
    }

    fn declare(&mut self, word: &str, name: Name, value: Expression) -> Checked<()> {
        match word {
            "disk" | "memory"
                if *name.text == *"id" || self.fields.iter().any(|it| it.0.text == name.text) =>
            {
                return problem(name.spot, phrase!("a node has a field “{0}” already", name.text));
            }
            "disk" => {
                self.is_extended |= self.fields.len() > self.durable;
                self.fields.insert(self.durable, (name, value));
                self.durable += 1;
            }
            "memory" => self.fields.push((name, value)),
            "settings" => {
                self.claim(&name.text, name.spot)?;
                self.is_extended |=
                    self.constants.len() > self.settings || !self.functions.is_empty();
                self.constants.insert(self.settings, (name, Function::of(value)));
                self.settings += 1;
            }
            _ => {
                self.claim(&format!("{word}({}=…)", name.text).into(), name.spot)?;
                match word {
                    "ghost" => self.ghost.push((name, value)),
                    "tolerates" => self.tolerated.push((name, value)),
                    "aliases" => self.aliases.push((name, value)),
                    "budget" => self.declared.budget.push((name, Function::of(value))),
                    "fairness" => self.declared.fairness.push((name, Function::of(value))),
                    _ => self.declared.cluster.push((name, Function::of(value))),
                }
            }
        }
        Ok(())
    }

    /// The signatures of the functions, followed by those of the dataclass constructors.
    fn signatures(&mut self) -> Vec<Signature> {
        // Each default becomes a constant without a name: as in Python, it is computed once.
        let mut constant = |value, spot| {
            let (name, place) =
                (Name::new("".into(), spot), Place::Constant(self.constants.len() as u16));
            self.constants.push((name.clone(), Function::of(value)));
            Expression::Name(Name { place, ..name })
        };
        let mut all = Vec::new();
        for function in &mut self.functions {
            all.push(Signature {
                name: Arc::clone(&function.name),
                inputs: function.inputs.iter().map(|input| Arc::clone(&input.text)).collect(),
                defaults: function
                    .defaults
                    .drain(..)
                    .map(|it| constant(it, function.spot))
                    .collect(),
                takes_record: function.takes_record(),
            });
        }
        for Class { name, fields, defaults, .. } in &mut self.classes {
            let defaults = defaults.drain(..).map(|default| match default {
                FieldDefault::Constant(value) => constant(value, name.spot),
                FieldDefault::Factory(call) => Expression::Call(call),
            });
            all.push(Signature {
                name: Arc::clone(&name.text),
                inputs: fields.clone(),
                defaults: defaults.collect(),
                takes_record: false,
            });
        }
        all
    }

    fn claim(&mut self, name: &Arc<str>, spot: Spot) -> Checked<()> {
        if DECLARATIONS.contains(&&**name) || Builtin::reserves(name) {
            return problem(spot, phrase!("“{0}” has a meaning already: take another name", name));
        }
        match self.taken.insert(Arc::clone(name), spot) {
            Some(other) => {
                problem(spot, phrase!("“{0}” is there already, on line {1}", name, other.line))
            }
            None => Ok(()),
        }
    }
}
