//! The released items of `language`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use language::{BUILTINS, Done, Effect, Event, Graph, Handler, Item, METHODS, Message, MessageKind, NAMES_MAX, NODE_VALUES_MAX, Node, NodeField, Object, Problem, Program, SHOWN, SOURCE_BYTES_MAX, STEPS_MAX, Spot, Suggestion, Surroundings, TEXT_BYTES_MAX, VERSION, Value, Verdict, WORDS, perhaps}; };
}

mod in_root {
    use crate::frozen::has_type;
    use language::{BUILTINS, Done, Effect, Event, Graph, Handler, Item, METHODS, Message, MessageKind, NAMES_MAX, NODE_VALUES_MAX, Node, NodeField, Object, Problem, Program, SHOWN, SOURCE_BYTES_MAX, STEPS_MAX, Spot, Suggestion, Surroundings, TEXT_BYTES_MAX, VERSION, Value, Verdict, WORDS, perhaps};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    const fn BUILTINS_type() { has_type::<&[&str]>(const { &BUILTINS }); }
    fn Done_shape(value: &Done) { let Done { node, effects, applied, missed } = value; has_type::<Node>(node); has_type::<Vec<Effect>>(effects); has_type::<u64>(applied); has_type::<u64>(missed); }
    fn Done_traits(value: Done) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Effect_shape(value: &Effect) { match value {
        Effect::Send { to, message } => { has_type::<u16>(to); has_type::<Message>(message); }
        Effect::Broadcast { message } => { has_type::<Message>(message); }
        Effect::SetTimer { timer, least, most } => { has_type::<u8>(timer); has_type::<u32>(least); has_type::<u32>(most); }
        Effect::StopTimer { timer } => { has_type::<u8>(timer); }
        Effect::Reply { client, answer } => { has_type::<[i64; 4]>(client); has_type::<Graph>(answer); }
    } }
    fn Effect_traits(value: Effect) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Event_shape<'a>(value: &Event<'a>) { match value {
        Event::Start => {}
        Event::Message { from, message } => { has_type::<u16>(from); has_type::<&'a Message>(message); }
        Event::Timer(f0) => { has_type::<usize>(f0); }
        Event::Request { client, operation, arguments } => { has_type::<[i64; 4]>(client); has_type::<usize>(operation); has_type::<&'a [Value]>(arguments); }
        Event::Command { command, node } => { has_type::<usize>(command); has_type::<u16>(node); }
    } }
    fn Event_traits<'a>(value: Event<'a>) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Graph_shape(value: &Graph) { let Graph { roots, objects } = value; has_type::<Vec<Value>>(roots); has_type::<Vec<Arc<Object>>>(objects); }
    fn Graph_traits(value: Graph) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Graph_size(a0: &Graph) -> usize { <Graph>::size(a0) }
    fn Handler_shape(value: &Handler) { let Handler { name, about, inputs, line, .. } = value; has_type::<Arc<str>>(name); has_type::<Option<Arc<str>>>(about); has_type::<Vec<Arc<str>>>(inputs); has_type::<u32>(line); }
    fn Handler_traits(value: Handler) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Item_shape(value: &Item) { let Item { key, text, first } = value; has_type::<Option<String>>(key); has_type::<String>(text); has_type::<Option<i64>>(first); }
    fn Item_traits(value: Item) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn METHODS_type() { has_type::<&[&str]>(const { &METHODS }); }
    fn Message_shape(value: &Message) { let Message { kind, fields } = value; has_type::<u16>(kind); has_type::<Graph>(fields); }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_text<'this>(a0: &'this Message, a1: usize) -> Option<&'this Arc<str>> { <Message>::text(a0, a1) }
    fn MessageKind_shape(value: &MessageKind) { let MessageKind { name, fields, line, .. } = value; has_type::<Arc<str>>(name); has_type::<Vec<Arc<str>>>(fields); has_type::<u32>(line); }
    fn MessageKind_traits(value: MessageKind) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn NAMES_MAX_type() { has_type::<usize>(const { &NAMES_MAX }); }
    const fn NODE_VALUES_MAX_type() { has_type::<usize>(const { &NODE_VALUES_MAX }); }
    fn Node_alias(value: &Node) { has_type::<Graph>(value); }
    fn NodeField_shape(value: &NodeField) { let NodeField { name, is_durable } = value; has_type::<Arc<str>>(name); has_type::<bool>(is_durable); }
    fn NodeField_traits(value: NodeField) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Object_shape(value: &Object) { match value {
        Object::List(f0) => { has_type::<Vec<Value>>(f0); }
        Object::Tuple(f0) => { has_type::<Vec<Value>>(f0); }
        Object::Set(f0) => { has_type::<Vec<Value>>(f0); }
        Object::Dict(f0) => { has_type::<Vec<(Value, Value)>>(f0); }
        Object::Record(f0, f1) => { has_type::<u16>(f0); has_type::<Vec<Value>>(f1); }
        Object::Range(f0, f1, f2) => { has_type::<i64>(f0); has_type::<i64>(f1); has_type::<i64>(f2); }
    } }
    fn Object_traits(value: Object) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Object_len(a0: &Object) -> usize { <Object>::len(a0) }
    fn Object_is_empty(a0: &Object) -> bool { <Object>::is_empty(a0) }
    fn Problem_shape(value: &Problem) { let Problem { spot, text } = value; has_type::<Spot>(spot); has_type::<String>(text); }
    fn Problem_traits(value: Problem) -> impl Clone + Debug + Display + Eq + Error + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Program_shape(value: &Program) { let Program { about, fields, messages, timers, operations, commands, invariants, goals, rules, is_randomised, settings, shown, .. } = value; has_type::<Option<Arc<str>>>(about); has_type::<Vec<NodeField>>(fields); has_type::<Vec<MessageKind>>(messages); has_type::<Vec<Handler>>(timers); has_type::<Vec<Handler>>(operations); has_type::<Vec<Handler>>(commands); has_type::<Vec<Handler>>(invariants); has_type::<Vec<Handler>>(goals); has_type::<Vec<Arc<str>>>(rules); has_type::<bool>(is_randomised); has_type::<Vec<(Arc<str>, i64)>>(settings); has_type::<Vec<(Arc<str>, Arc<str>)>>(shown); }
    fn Program_traits(value: Program) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Program_node(a0: &Program, a1: u16, a2: Option<&Node>) -> Node { <Program>::node(a0, a1, a2) }
    fn Program_disk_with(a0: &Program, a1: &str) -> Result<Node, Problem> { <Program>::disk_with(a0, a1) }
    fn Program_disk(a0: &Program, a1: &Node) -> Node { <Program>::disk(a0, a1) }
    fn Program_happen<'a>(a0: &'a Program, a1: &Node, a2: &Event<'_>, a3: Surroundings<'a>) -> Result<Done, Problem> { <Program>::happen(a0, a1, a2, a3) }
    fn Program_is_obsolete<'a>(a0: &'a Program, a1: &Node, a2: &Message, a3: Surroundings<'a>) -> bool { <Program>::is_obsolete(a0, a1, a2, a3) }
    fn Program_check<'a>(a0: &'a Program, a1: &Handler, a2: &[&Node], a3: Surroundings<'a>) -> Result<Verdict, Problem> { <Program>::check(a0, a1, a2, a3) }
    fn Program_items(a0: &Program, a1: &Node, a2: usize) -> Option<Vec<Item>> { <Program>::items(a0, a1, a2) }
    fn Program_printed(a0: &Program, a1: &Node, a2: usize) -> String { <Program>::printed(a0, a1, a2) }
    fn Program_has_lies(a0: &Program) -> bool { <Program>::has_lies(a0) }
    fn Program_lies<'a>(a0: &'a Program, a1: u16, a2: &[&Node], a3: Surroundings<'a>) -> Result<Vec<(String, Message)>, Problem> { <Program>::lies(a0, a1, a2, a3) }
    fn Program_read(a0: &str) -> Result<Program, Problem> { <Program>::read(a0) }
    fn Program_functions<'this>(a0: &'this Program) -> impl Iterator<Item = (&'this str, Vec<&'this str>)> { <Program>::functions(a0) }
    fn Program_constant<'this>(a0: &'this Program, a1: &str) -> Option<&'this str> { <Program>::constant(a0, a1) }
    fn Program_setting(a0: &Program, a1: &str) -> Option<usize> { <Program>::setting(a0, a1) }
    const fn SHOWN_type() { has_type::<[&str; 6]>(const { &SHOWN }); }
    const fn SOURCE_BYTES_MAX_type() { has_type::<usize>(const { &SOURCE_BYTES_MAX }); }
    const fn STEPS_MAX_type() { has_type::<i64>(const { &STEPS_MAX }); }
    fn Spot_shape(value: &Spot) { let Spot { line, column } = value; has_type::<u32>(line); has_type::<u32>(column); }
    fn Spot_traits(value: Spot) -> impl Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Suggestion_shape<'a>(value: &Suggestion<'a>) { let Suggestion { .. } = value; }
    fn Suggestion_traits<'a>(value: Suggestion<'a>) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Suggestion_after(a0: &Suggestion<'_>, a1: String) -> String { <Suggestion<'_>>::after(a0, a1) }
    fn Surroundings_shape<'a>(value: &Surroundings<'a>) { let Surroundings { nodes, rules, settings, random } = value; has_type::<u16>(nodes); has_type::<u64>(rules); has_type::<&'a [i64]>(settings); has_type::<&'a mut dyn FnMut(i64, i64) -> i64>(random); }
    fn Surroundings_traits<'a>(value: Surroundings<'a>) -> impl Unpin { value }
    const fn TEXT_BYTES_MAX_type() { has_type::<usize>(const { &TEXT_BYTES_MAX }); }
    const fn VERSION_type() { has_type::<u32>(const { &VERSION }); }
    fn Value_shape(value: &Value) { match value {
        Value::None => {}
        Value::Bool(f0) => { has_type::<bool>(f0); }
        Value::Int(f0) => { has_type::<i64>(f0); }
        Value::Text(f0) => { has_type::<Arc<str>>(f0); }
        Value::Object(f0) => { has_type::<u32>(f0); }
    } }
    fn Value_traits(value: Value) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Value_text(a0: &str) -> Value { <Value>::text(a0) }
    fn Value_number(a0: &Value) -> Option<i64> { <Value>::number(a0) }
    fn Verdict_shape(value: &Verdict) { match value {
        Verdict::Holds => {}
        Verdict::Broken(f0) => { has_type::<String>(f0); }
    } }
    fn Verdict_traits(value: Verdict) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn WORDS_type() { has_type::<&[&str]>(const { &WORDS }); }
    fn perhaps_call<'a>(a0: &str, a1: impl IntoIterator<Item = &'a str>) -> Suggestion<'a> { perhaps(a0, a1) }
}
