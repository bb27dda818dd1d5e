//! The released items of `language`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use language::trace::{Change, Condition, EFFECTS_MAX, LINES_MAX, Line, LineEffect, Trace, Tracer, VALUE_CHARS_MAX, Variable, abridged, fields}; };
    const _: () = { use language::{BUILTINS, Choice, Design, Done, Effect, Environment, Event, Graph, Handler, Item, METHODS, Message, MessageKind, NAMES_MAX, NODE_VALUES_MAX, Node, NodeField, NodeNumbers, Object, Problem, Program, SHOWN, SOURCE_BYTES_MAX, STEPS_MAX, Snapshot, Spot, Step, Suggestion, Surroundings, TEXT_BYTES_MAX, VERSION, Value, Verdict, WORDS, WORK_MAX, deadlines_ms, perhaps, trace}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use language::{BUILTINS, Choice, Design, Done, Effect, Environment, Event, Graph, Handler, Item, METHODS, Message, MessageKind, NAMES_MAX, NODE_VALUES_MAX, Node, NodeField, NodeNumbers, Object, Problem, Program, SHOWN, SOURCE_BYTES_MAX, STEPS_MAX, Snapshot, Spot, Step, Suggestion, Surroundings, TEXT_BYTES_MAX, VERSION, Value, Verdict, WORDS, WORK_MAX, deadlines_ms, perhaps};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    const fn BUILTINS_type() { has_type::<&[&str]>(const { &BUILTINS }); }
    fn Choice_shape(value: &Choice) { let Choice { line, value, options, .. } = value; has_type::<u32>(line); has_type::<String>(value); has_type::<Vec<String>>(options); }
    fn Choice_traits(value: Choice) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Design_shape(value: &Design) { let Design { is_declared, nodes, roles, is_ordered, may_crash, stays_down, crash_loses_messages, has_ordered_timers, budget, actions, sometimes, has_asserts, has_choices, reads_clock, detects_failures, ghost, ghost_fields, largest_number, .. } = value; has_type::<bool>(is_declared); has_type::<Option<u16>>(nodes); has_type::<Vec<Arc<str>>>(roles); has_type::<bool>(is_ordered); has_type::<Option<Vec<u16>>>(may_crash); has_type::<bool>(stays_down); has_type::<Option<bool>>(crash_loses_messages); has_type::<bool>(has_ordered_timers); has_type::<Option<Vec<(Arc<str>, i64, Spot)>>>(budget); has_type::<usize>(actions); has_type::<Vec<Handler>>(sometimes); has_type::<bool>(has_asserts); has_type::<bool>(has_choices); has_type::<bool>(reads_clock); has_type::<bool>(detects_failures); has_type::<Option<Graph>>(ghost); has_type::<Vec<Arc<str>>>(ghost_fields); has_type::<i64>(largest_number); }
    fn Design_traits(value: Design) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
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
    fn Effect_REDIRECT() { has_type::<i64>(&<Effect>::REDIRECT); }
    fn Environment_shape<'a>(value: &Environment<'a>) { let Environment { ghost, now_ms, restarts, down, choose, traces_lines, names_options, .. } = value; has_type::<Option<&'a Graph>>(ghost); has_type::<i64>(now_ms); has_type::<u32>(restarts); has_type::<&'a [u16]>(down); has_type::<Option<&'a mut dyn FnMut(usize) -> usize>>(choose); has_type::<bool>(traces_lines); has_type::<bool>(names_options); }
    fn Environment_traits<'a>(value: Environment<'a>) -> impl Default + Unpin { value }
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
    fn Graph_weight(a0: &Graph) -> u64 { <Graph>::weight(a0) }
    fn Handler_shape(value: &Handler) { let Handler { name, about, inputs, line, .. } = value; has_type::<Arc<str>>(name); has_type::<Option<Arc<str>>>(about); has_type::<Vec<Arc<str>>>(inputs); has_type::<u32>(line); }
    fn Handler_traits(value: Handler) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Handler_reads_messages(a0: &Handler) -> bool { <Handler>::reads_messages(a0) }
    fn Handler_reads_before(a0: &Handler) -> bool { <Handler>::reads_before(a0) }
    fn Handler_reads_everyone(a0: &Handler) -> bool { <Handler>::reads_everyone(a0) }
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
    fn NodeNumbers_shape(value: &NodeNumbers) { let NodeNumbers { .. } = value; }
    fn NodeNumbers_traits(value: NodeNumbers) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn NodeNumbers_is_node(a0: &NodeNumbers) -> bool { <NodeNumbers>::is_node(a0) }
    fn NodeNumbers_key(a0: &NodeNumbers) -> NodeNumbers { <NodeNumbers>::key(a0) }
    fn NodeNumbers_member(a0: &NodeNumbers, a1: usize) -> NodeNumbers { <NodeNumbers>::member(a0, a1) }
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
    fn Program_node_in(a0: &Program, a1: u16, a2: Option<&Node>, a3: u16, a4: &[i64]) -> Result<Node, Problem> { <Program>::node_in(a0, a1, a2, a3, a4) }
    fn Program_ghost_in(a0: &Program, a1: u16, a2: &[i64]) -> Result<Option<Graph>, Problem> { <Program>::ghost_in(a0, a1, a2) }
    fn Program_disk_with(a0: &Program, a1: &str) -> Result<Node, Problem> { <Program>::disk_with(a0, a1) }
    fn Program_disk(a0: &Program, a1: &Node) -> Node { <Program>::disk(a0, a1) }
    fn Program_happen<'a>(a0: &'a Program, a1: &Node, a2: &Event<'_>, a3: Surroundings<'a>) -> Result<Done, Problem> { <Program>::happen(a0, a1, a2, a3) }
    fn Program_step(a0: &Program, a1: &Node, a2: &Event<'_>, a3: Surroundings<'_>, a4: Environment<'_>) -> Step { <Program>::step(a0, a1, a2, a3, a4) }
    fn Program_is_obsolete<'a>(a0: &'a Program, a1: &Node, a2: &Message, a3: Surroundings<'a>) -> bool { <Program>::is_obsolete(a0, a1, a2, a3) }
    fn Program_items(a0: &Program, a1: &Node, a2: usize) -> Option<Vec<Item>> { <Program>::items(a0, a1, a2) }
    fn Program_printed(a0: &Program, a1: &Node, a2: usize) -> String { <Program>::printed(a0, a1, a2) }
    fn Program_has_lies(a0: &Program) -> bool { <Program>::has_lies(a0) }
    fn Program_lies<'a>(a0: &'a Program, a1: u16, a2: &[&Node], a3: Surroundings<'a>) -> Result<Vec<(String, Message)>, Problem> { <Program>::lies(a0, a1, a2, a3) }
    fn Program_present_name<'a>(a0: &'a Program, a1: &'a str) -> &'a str { <Program>::present_name(a0, a1) }
    fn Program_tolerated<'this>(a0: &'this Program, a1: &str) -> Option<&'this Value> { <Program>::tolerated(a0, a1) }
    fn Program_refusal(a0: &Program, a1: u16, a2: &[i64]) -> Option<String> { <Program>::refusal(a0, a1, a2) }
    fn Program_properties<'this>(a0: &'this Program) -> impl Iterator<Item = &'this Handler> { <Program>::properties(a0) }
    fn Program_evaluate_label<'a>(a0: &'a Program, a1: &str, a2: &Message, a3: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_label(a0, a1, a2, a3) }
    fn Program_nodes_in_field(a0: &Program, a1: usize) -> NodeNumbers { <Program>::nodes_in_field(a0, a1) }
    fn Program_nodes_in_message(a0: &Program, a1: usize, a2: usize) -> NodeNumbers { <Program>::nodes_in_message(a0, a1, a2) }
    fn Program_node_projection(a0: &Program, a1: &Node) -> u64 { <Program>::node_projection(a0, a1) }
    fn Program_reads_node(a0: &Program, a1: u16, a2: u16) -> bool { <Program>::reads_node(a0, a1, a2) }
    fn Program_message_projection(a0: &Program, a1: u16, a2: u16, a3: &Message) -> u64 { <Program>::message_projection(a0, a1, a2, a3) }
    fn Program_show_calls<'this>(a0: &'this Program) -> impl Iterator<Item = &'this [(Arc<str>, Value)]> { <Program>::show_calls(a0) }
    fn Program_evaluate_shown<'a>(a0: &'a Program, a1: &str, a2: &Node, a3: &[&Node], a4: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_shown(a0, a1, a2, a3, a4) }
    fn Program_takes_message(a0: &Program, a1: &str) -> bool { <Program>::takes_message(a0, a1) }
    fn Program_evaluate_for<'a>(a0: &'a Program, a1: &str, a2: &Node, a3: u16, a4: &Message, a5: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_for(a0, a1, a2, a3, a4, a5) }
    fn Program_handler_lines(a0: &Program) -> Vec<u32> { <Program>::handler_lines(a0) }
    fn Program_untested_asserts(a0: &Program, a1: &[u32]) -> Vec<u32> { <Program>::untested_asserts(a0, a1) }
    fn Program_start_line(a0: &Program) -> Option<u32> { <Program>::start_line(a0) }
    fn Program_fields_read_by(a0: &Program, a1: &Handler) -> Vec<usize> { <Program>::fields_read_by(a0, a1) }
    fn Program_uncalled(a0: &Program) -> Vec<(Arc<str>, bool)> { <Program>::uncalled(a0) }
    fn Program_unread_constants(a0: &Program) -> Vec<Arc<str>> { <Program>::unread_constants(a0) }
    fn Program_has_obsolete(a0: &Program) -> bool { <Program>::has_obsolete(a0) }
    fn Program_with_fields(a0: &Program, a1: &Graph, a2: &Graph, a3: &[usize]) -> Graph { <Program>::with_fields(a0, a1, a2, a3) }
    fn Program_read(a0: &str) -> Result<Program, Problem> { <Program>::read(a0) }
    fn Program_problems(a0: &str) -> Vec<Problem> { <Program>::problems(a0) }
    fn Program_problems_with(a0: &str, a1: &dyn Fn(&Program) -> Vec<Problem>) -> Vec<Problem> { <Program>::problems_with(a0, a1) }
    fn Program_design<'this>(a0: &'this Program) -> &'this Design { <Program>::design(a0) }
    fn Program_functions<'this>(a0: &'this Program) -> impl Iterator<Item = (&'this str, Vec<&'this str>)> { <Program>::functions(a0) }
    fn Program_constant<'this>(a0: &'this Program, a1: &str) -> Option<&'this str> { <Program>::constant(a0, a1) }
    fn Program_setting(a0: &Program, a1: &str) -> Option<usize> { <Program>::setting(a0, a1) }
    fn Program_check<'a>(a0: &'a Program, a1: &Handler, a2: &[&Node], a3: Surroundings<'a>) -> Result<Verdict, Problem> { <Program>::check(a0, a1, a2, a3) }
    fn Program_evaluate(a0: &Program, a1: &Handler, a2: &Snapshot<'_>, a3: Surroundings<'_>) -> Result<Verdict, Problem> { <Program>::evaluate(a0, a1, a2, a3) }
    const fn SHOWN_type() { has_type::<[&str; 6]>(const { &SHOWN }); }
    const fn SOURCE_BYTES_MAX_type() { has_type::<usize>(const { &SOURCE_BYTES_MAX }); }
    const fn STEPS_MAX_type() { has_type::<i64>(const { &STEPS_MAX }); }
    fn Snapshot_shape<'a>(value: &Snapshot<'a>) { let Snapshot { nodes, everyone, before, messages, ghost, now_ms, .. } = value; has_type::<&'a [&'a Node]>(nodes); has_type::<&'a [(&'a Node, bool)]>(everyone); has_type::<&'a [(&'a Node, bool)]>(before); has_type::<&'a [(u16, u16, &'a Message)]>(messages); has_type::<Option<&'a Graph>>(ghost); has_type::<i64>(now_ms); }
    fn Snapshot_traits<'a>(value: Snapshot<'a>) -> impl Clone + Copy + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Spot_shape(value: &Spot) { let Spot { line, column } = value; has_type::<u32>(line); has_type::<u32>(column); }
    fn Spot_traits(value: Spot) -> impl Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Step_shape(value: &Step) { let Step { result, is_failed_assert, ghost, printed, lines, choices, .. } = value; has_type::<Result<Done, Problem>>(result); has_type::<bool>(is_failed_assert); has_type::<Option<Graph>>(ghost); has_type::<Vec<String>>(printed); has_type::<Vec<u32>>(lines); has_type::<Vec<Choice>>(choices); }
    fn Step_traits(value: Step) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Suggestion_shape<'a>(value: &Suggestion<'a>) { let Suggestion { .. } = value; }
    fn Suggestion_traits<'a>(value: Suggestion<'a>) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Suggestion_after<'owner>(a0: &Suggestion<'owner>, a1: String) -> String { <Suggestion<'owner>>::after(a0, a1) }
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
    const fn WORK_MAX_type() { has_type::<u64>(const { &WORK_MAX }); }
    fn deadlines_ms_call(a0: bool, a1: &mut dyn FnMut(bool)) -> Vec<u64> { deadlines_ms(a0, a1) }
    fn perhaps_call<'a>(a0: &str, a1: impl IntoIterator<Item = &'a str>) -> Suggestion<'a> { perhaps(a0, a1) }
}

mod in_trace {
    use crate::released::frozen::has_type;
    use language::trace::{Change, Condition, EFFECTS_MAX, LINES_MAX, Line, LineEffect, Trace, Tracer, VALUE_CHARS_MAX, Variable, abridged, fields};
    use language::{Environment, Event, Graph, Handler, Node, Program, Snapshot, Spot, Step, Surroundings};
    use std::fmt::{Debug};
    use std::ops::{RangeInclusive};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    fn Change_shape(value: &Change) { let Change { name, old, new, .. } = value; has_type::<Arc<str>>(name); has_type::<String>(old); has_type::<String>(new); }
    fn Change_traits(value: Change) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Change_new(a0: &str, a1: &str, a2: &str) -> Change { <Change>::new(a0, a1, a2) }
    fn Condition_shape(value: &Condition) { let Condition { start, end, holds, detail, rule, .. } = value; has_type::<Spot>(start); has_type::<Spot>(end); has_type::<bool>(holds); has_type::<Option<String>>(detail); has_type::<Option<(u8, bool)>>(rule); }
    fn Condition_traits(value: Condition) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn EFFECTS_MAX_type() { has_type::<usize>(const { &EFFECTS_MAX }); }
    const fn LINES_MAX_type() { has_type::<usize>(const { &LINES_MAX }); }
    fn Line_shape(value: &Line) { let Line { line, end_line, depth, skipped, kind, taken, value, variables, witnesses, conditions, calls, rules, changes, effects, error, .. } = value; has_type::<u32>(line); has_type::<u32>(end_line); has_type::<usize>(depth); has_type::<usize>(skipped); has_type::<&'static str>(kind); has_type::<Option<bool>>(taken); has_type::<Option<String>>(value); has_type::<Vec<Variable>>(variables); has_type::<Vec<Variable>>(witnesses); has_type::<Vec<Condition>>(conditions); has_type::<Vec<u32>>(calls); has_type::<Vec<(u8, bool)>>(rules); has_type::<Vec<Change>>(changes); has_type::<Vec<LineEffect>>(effects); has_type::<Option<String>>(error); }
    fn Line_traits(value: Line) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn LineEffect_shape(value: &LineEffect) { let LineEffect { kind, text, detail, client, .. } = value; has_type::<&'static str>(kind); has_type::<String>(text); has_type::<Option<String>>(detail); has_type::<Option<i64>>(client); }
    fn LineEffect_traits(value: LineEffect) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Trace_shape(value: &Trace) { let Trace { name, lines, effects, is_abridged, .. } = value; has_type::<Arc<str>>(name); has_type::<Vec<Line>>(lines); has_type::<Vec<LineEffect>>(effects); has_type::<bool>(is_abridged); }
    fn Trace_traits(value: Trace) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Tracer_shape(value: &Tracer) { let Tracer { .. } = value; }
    fn Tracer_traits(value: Tracer) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Tracer_new(a0: &Program, a1: &str) -> Tracer { <Tracer>::new(a0, a1) }
    fn Tracer_step(a0: &Tracer, a1: &Program, a2: (&Node, &Event<'_>), a3: Surroundings<'_>, a4: Environment<'_>, a5: bool) -> (Step, Trace) { <Tracer>::step(a0, a1, a2, a3, a4, a5) }
    fn Tracer_property(a0: &Tracer, a1: &Program, a2: &Handler, a3: &Snapshot<'_>, a4: Surroundings<'_>) -> Trace { <Tracer>::property(a0, a1, a2, a3, a4) }
    fn Tracer_functions<'a>(a0: &Tracer, a1: &'a Program) -> Vec<(&'a str, RangeInclusive<u32>)> { <Tracer>::functions(a0, a1) }
    fn Tracer_highlights(a0: &Tracer) -> Vec<(&'static str, Spot, u32)> { <Tracer>::highlights(a0) }
    fn Tracer_statement_at(a0: &Tracer, a1: u32) -> Option<u32> { <Tracer>::statement_at(a0, a1) }
    const fn VALUE_CHARS_MAX_type() { has_type::<usize>(const { &VALUE_CHARS_MAX }); }
    fn Variable_alias(value: &Variable) { has_type::<(Arc<str>, String)>(value); }
    fn abridged_call(a0: &str) -> String { abridged(a0) }
    fn fields_call(a0: &Program, a1: u16, a2: &Node, a3: Option<&Graph>) -> Vec<Variable> { fields(a0, a1, a2, a3) }
}
