//! The released items of `language`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use language::symbolic::{Constraints, Dependencies, Term, TooHard, record}; };
    const _: () = { use language::trace::{Change, Condition, EFFECTS_MAX, LINES_MAX, Line, LineEffect, Trace, Tracer, VALUE_CHARS_MAX, Variable, abridged, fields}; };
    const _: () = { use language::{BUILTINS, Cells, Choice, Design, Done, Effect, Environment, Event, EventFields, FairChoice, Fairness, Footprint, Graph, Handler, Item, Location, METHODS, Message, MessageKind, NAMES_MAX, NODE_VALUES_MAX, Node, NodeField, NodeNumbers, Object, Patch, Problem, Program, Read, SHOWN, SOURCE_BYTES_MAX, STEPS_MAX, SentenceInputs, Snapshot, Spot, Step, Suggestion, Surroundings, Symmetry, TEXT_BYTES_MAX, VERSION, Value, Verdict, WORDS, WORK_MAX, deadlines_ms, modules, perhaps, symbolic, trace}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use language::symbolic::{Term};
    use language::{BUILTINS, Cells, Choice, Design, Done, Effect, Environment, Event, EventFields, FairChoice, Fairness, Footprint, Graph, Handler, Item, Location, METHODS, Message, MessageKind, NAMES_MAX, NODE_VALUES_MAX, Node, NodeField, NodeNumbers, Object, Patch, Problem, Program, Read, SHOWN, SOURCE_BYTES_MAX, STEPS_MAX, SentenceInputs, Snapshot, Spot, Step, Suggestion, Surroundings, Symmetry, TEXT_BYTES_MAX, VERSION, Value, Verdict, WORDS, WORK_MAX, deadlines_ms, modules, perhaps};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    const fn BUILTINS_type() { has_type::<&[&str]>(const { &BUILTINS }); }
    fn Cells_shape(value: &Cells) { let Cells { .. } = value; }
    fn Cells_traits(value: Cells) -> impl Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Cells_load(a0: &mut Cells, a1: &Program, a2: &Node) { <Cells>::load(a0, a1, a2) }
    fn Cells_read(a0: &Cells, a1: Location) -> u64 { <Cells>::read(a0, a1) }
    fn Cells_hash_after(a0: &mut Cells, a1: &Patch) -> Option<u64> { <Cells>::hash_after(a0, a1) }
    fn Cells_patched(a0: &mut Cells, a1: &Patch) -> Option<Node> { <Cells>::patched(a0, a1) }
    fn Choice_shape(value: &Choice) { let Choice { line, value, options, .. } = value; has_type::<u32>(line); has_type::<String>(value); has_type::<Vec<String>>(options); }
    fn Choice_traits(value: Choice) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Design_shape(value: &Design) { let Design { is_declared, nodes, roles, is_ordered, may_crash, stays_down, crash_loses_messages, has_ordered_timers, budget, actions, sometimes, has_asserts, has_choices, reads_clock, detects_failures, ghost, ghost_fields, largest_number, .. } = value; has_type::<bool>(is_declared); has_type::<Option<u16>>(nodes); has_type::<Vec<Arc<str>>>(roles); has_type::<bool>(is_ordered); has_type::<Option<Vec<u16>>>(may_crash); has_type::<bool>(stays_down); has_type::<Option<bool>>(crash_loses_messages); has_type::<bool>(has_ordered_timers); has_type::<Option<Vec<(Arc<str>, i64, Spot)>>>(budget); has_type::<usize>(actions); has_type::<Vec<Handler>>(sometimes); has_type::<bool>(has_asserts); has_type::<bool>(has_choices); has_type::<bool>(reads_clock); has_type::<bool>(detects_failures); has_type::<Option<Graph>>(ghost); has_type::<Vec<Arc<str>>>(ghost_fields); has_type::<i64>(largest_number); }
    fn Design_traits(value: Design) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Design_is_stream(a0: &Design) -> bool { <Design>::is_stream(a0) }
    fn Design_has_fair_choices(a0: &Design) -> bool { <Design>::has_fair_choices(a0) }
    fn Design_messages_outrun_timers(a0: &Design) -> bool { <Design>::messages_outrun_timers(a0) }
    fn Design_max_copies(a0: &Design) -> Option<u8> { <Design>::max_copies(a0) }
    fn Design_is_symmetric(a0: &Design) -> bool { <Design>::is_symmetric(a0) }
    fn Design_fairness(a0: &Design, a1: usize) -> Fairness { <Design>::fairness(a0, a1) }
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
    fn Environment_shape<'a>(value: &Environment<'a>) { let Environment { ghost, now_ms, symbolic_now, restarts, down, everyone, choose, traces_lines, names_options, .. } = value; has_type::<Option<&'a Graph>>(ghost); has_type::<i64>(now_ms); has_type::<Option<Value>>(symbolic_now); has_type::<u32>(restarts); has_type::<&'a [u16]>(down); has_type::<&'a [(&'a Node, bool)]>(everyone); has_type::<Option<&'a mut dyn FnMut(usize) -> usize>>(choose); has_type::<bool>(traces_lines); has_type::<bool>(names_options); }
    fn Environment_traits<'a>(value: Environment<'a>) -> impl Default + Unpin { value }
    fn Environment_trace_footprint<'owner>(a0: &mut Environment<'owner>) { <Environment<'owner>>::trace_footprint(a0) }
    fn Event_shape<'a>(value: &Event<'a>) { match value {
        Event::Start => {}
        Event::Message { from, message } => { has_type::<u16>(from); has_type::<&'a Message>(message); }
        Event::Timer(f0) => { has_type::<usize>(f0); }
        Event::Request { client, operation, arguments } => { has_type::<[i64; 4]>(client); has_type::<usize>(operation); has_type::<&'a [Value]>(arguments); }
        Event::Command { command, node } => { has_type::<usize>(command); has_type::<u16>(node); }
    } }
    fn Event_traits<'a>(value: Event<'a>) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn EventFields_shape<'a>(value: &EventFields<'a>) { let EventFields { .. } = value; }
    fn EventFields_new<'a>(a0: Vec<(&'a str, Value)>, a1: Option<&'a Message>) -> EventFields<'a> { <EventFields<'a>>::new(a0, a1) }
    fn FairChoice_shape(value: &FairChoice) { let FairChoice { .. } = value; }
    fn FairChoice_traits(value: FairChoice) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn FairChoice_outcomes<'this>(a0: &'this FairChoice) -> &'this [u64] { <FairChoice>::outcomes(a0) }
    fn FairChoice_taken(a0: &FairChoice) -> u64 { <FairChoice>::taken(a0) }
    fn Fairness_shape(value: &Fairness) { match value {
        Fairness::None => {}
        Fairness::Weak => {}
        Fairness::Strong => {}
        _ => {}
    } }
    fn Fairness_traits(value: Fairness) -> impl Clone + Copy + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Footprint_shape(value: &Footprint) { let Footprint { reads, patch, .. } = value; has_type::<Vec<Read>>(reads); has_type::<Patch>(patch); }
    fn Footprint_traits(value: Footprint) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Graph_shape(value: &Graph) { let Graph { roots, objects } = value; has_type::<Vec<Value>>(roots); has_type::<Vec<Arc<Object>>>(objects); }
    fn Graph_traits(value: Graph) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Graph_map_symbolic(a0: &Graph, a1: &mut dyn FnMut(&Term, i64) -> Value) -> Option<Graph> { <Graph>::map_symbolic(a0, a1) }
    fn Graph_size(a0: &Graph) -> usize { <Graph>::size(a0) }
    fn Graph_weight(a0: &Graph) -> u64 { <Graph>::weight(a0) }
    fn Handler_shape(value: &Handler) { let Handler { name, about, inputs, line, .. } = value; has_type::<Arc<str>>(name); has_type::<Option<Arc<str>>>(about); has_type::<Vec<Arc<str>>>(inputs); has_type::<u32>(line); }
    fn Handler_traits(value: Handler) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Handler_reads_messages(a0: &Handler) -> bool { <Handler>::reads_messages(a0) }
    fn Handler_reads_before(a0: &Handler) -> bool { <Handler>::reads_before(a0) }
    fn Handler_reads_everyone(a0: &Handler) -> bool { <Handler>::reads_everyone(a0) }
    fn Item_shape(value: &Item) { let Item { key, text, first } = value; has_type::<Option<String>>(key); has_type::<String>(text); has_type::<Option<i64>>(first); }
    fn Item_traits(value: Item) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Location_shape(value: &Location) { match value {
        Location::Field(f0) => { has_type::<u32>(f0); }
        Location::Object(f0) => { has_type::<u32>(f0); }
        _ => {}
    } }
    fn Location_traits(value: Location) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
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
    fn Object_is_set(a0: &Object) -> bool { <Object>::is_set(a0) }
    fn Object_is_record(a0: &Object) -> bool { <Object>::is_record(a0) }
    fn Patch_shape(value: &Patch) { let Patch { .. } = value; }
    fn Patch_traits(value: Patch) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Patch_is_empty(a0: &Patch) -> bool { <Patch>::is_empty(a0) }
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
    fn Program_unshared(a0: &Program, a1: &Node) -> Option<Node> { <Program>::unshared(a0, a1) }
    fn Program_has_lies(a0: &Program) -> bool { <Program>::has_lies(a0) }
    fn Program_lies<'a>(a0: &'a Program, a1: u16, a2: &[&Node], a3: Surroundings<'a>) -> Result<Vec<(String, Message)>, Problem> { <Program>::lies(a0, a1, a2, a3) }
    fn Program_present_name<'a>(a0: &'a Program, a1: &'a str) -> &'a str { <Program>::present_name(a0, a1) }
    fn Program_tolerated<'this>(a0: &'this Program, a1: &str) -> Option<&'this Value> { <Program>::tolerated(a0, a1) }
    fn Program_refusal(a0: &Program, a1: u16, a2: &[i64]) -> Option<String> { <Program>::refusal(a0, a1, a2) }
    fn Program_dataclasses<'this>(a0: &'this Program) -> impl Iterator<Item = (u16, &'this str, &'this [Arc<str>])> { <Program>::dataclasses(a0) }
    fn Program_counts_messages(a0: &Program, a1: &Handler) -> bool { <Program>::counts_messages(a0, a1) }
    fn Program_has_shared_actions(a0: &Program) -> bool { <Program>::has_shared_actions(a0) }
    fn Program_properties<'this>(a0: &'this Program) -> impl Iterator<Item = &'this Handler> { <Program>::properties(a0) }
    fn Program_evaluate_label<'a>(a0: &'a Program, a1: &str, a2: &Message, a3: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_label(a0, a1, a2, a3) }
    fn Program_nodes_in_field(a0: &Program, a1: usize) -> NodeNumbers { <Program>::nodes_in_field(a0, a1) }
    fn Program_nodes_in_message(a0: &Program, a1: usize, a2: usize) -> NodeNumbers { <Program>::nodes_in_message(a0, a1, a2) }
    fn Program_node_projection(a0: &Program, a1: &Node) -> u64 { <Program>::node_projection(a0, a1) }
    fn Program_reads_node(a0: &Program, a1: u16, a2: u16) -> bool { <Program>::reads_node(a0, a1, a2) }
    fn Program_message_projection(a0: &Program, a1: u16, a2: u16, a3: &Message) -> u64 { <Program>::message_projection(a0, a1, a2, a3) }
    fn Program_evaluate_sentence<'a>(a0: &'a Program, a1: &str, a2: &SentenceInputs<'_>, a3: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_sentence(a0, a1, a2, a3) }
    fn Program_show_calls<'this>(a0: &'this Program) -> impl Iterator<Item = &'this [(Arc<str>, Value)]> { <Program>::show_calls(a0) }
    fn Program_evaluate_shown<'a>(a0: &'a Program, a1: &str, a2: &Node, a3: &[&Node], a4: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_shown(a0, a1, a2, a3, a4) }
    fn Program_takes_message(a0: &Program, a1: &str) -> bool { <Program>::takes_message(a0, a1) }
    fn Program_evaluate_for<'a>(a0: &'a Program, a1: &str, a2: &Node, a3: u16, a4: &Message, a5: Surroundings<'a>) -> Option<Result<Graph, Box<Problem>>> { <Program>::evaluate_for(a0, a1, a2, a3, a4, a5) }
    fn Program_symmetry(a0: &Program, a1: u16, a2: &[i64], a3: bool) -> Result<Symmetry, Vec<Problem>> { <Program>::symmetry(a0, a1, a2, a3) }
    fn Program_unsent_messages(a0: &Program) -> Vec<(u32, Arc<str>)> { <Program>::unsent_messages(a0) }
    fn Program_handler_lines(a0: &Program) -> Vec<u32> { <Program>::handler_lines(a0) }
    fn Program_untested_asserts(a0: &Program, a1: &[u32]) -> Vec<u32> { <Program>::untested_asserts(a0, a1) }
    fn Program_start_line(a0: &Program) -> Option<u32> { <Program>::start_line(a0) }
    fn Program_fields_read_by(a0: &Program, a1: &Handler) -> Vec<usize> { <Program>::fields_read_by(a0, a1) }
    fn Program_ghosts_read_by(a0: &Program, a1: &Handler, a2: &Graph) -> Vec<(Arc<str>, String)> { <Program>::ghosts_read_by(a0, a1, a2) }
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
    fn Program_setting_options<'this>(a0: &'this Program, a1: usize) -> &'this [Arc<str>] { <Program>::setting_options(a0, a1) }
    fn Program_setting(a0: &Program, a1: &str) -> Option<usize> { <Program>::setting(a0, a1) }
    fn Program_check<'a>(a0: &'a Program, a1: &Handler, a2: &[&Node], a3: Surroundings<'a>) -> Result<Verdict, Problem> { <Program>::check(a0, a1, a2, a3) }
    fn Program_evaluate(a0: &Program, a1: &Handler, a2: &Snapshot<'_>, a3: Surroundings<'_>) -> Result<Verdict, Problem> { <Program>::evaluate(a0, a1, a2, a3) }
    fn Program_explain(a0: &Program, a1: &Handler, a2: &Node, a3: &Snapshot<'_>, a4: Surroundings<'_>) -> Option<Graph> { <Program>::explain(a0, a1, a2, a3, a4) }
    fn Read_shape(value: &Read) { match value {
        Read::Cell(f0) => { has_type::<Location>(f0); }
        Read::Node(f0) => { has_type::<u16>(f0); }
        Read::Choice => {}
        _ => {}
    } }
    fn Read_traits(value: Read) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn SHOWN_type() { has_type::<[&str; 6]>(const { &SHOWN }); }
    const fn SOURCE_BYTES_MAX_type() { has_type::<usize>(const { &SOURCE_BYTES_MAX }); }
    const fn STEPS_MAX_type() { has_type::<i64>(const { &STEPS_MAX }); }
    fn SentenceInputs_shape<'a>(value: &SentenceInputs<'a>) { let SentenceInputs { .. } = value; }
    fn SentenceInputs_new<'a>(a0: EventFields<'a>, a1: [&'a Node; 2], a2: Vec<EventFields<'a>>, a3: &'a [Arc<Node>]) -> SentenceInputs<'a> { <SentenceInputs<'a>>::new(a0, a1, a2, a3) }
    fn Snapshot_shape<'a>(value: &Snapshot<'a>) { let Snapshot { nodes, everyone, before, messages, ghost, now_ms, symbolic_now, .. } = value; has_type::<&'a [&'a Node]>(nodes); has_type::<&'a [(&'a Node, bool)]>(everyone); has_type::<&'a [(&'a Node, bool)]>(before); has_type::<&'a [(u16, u16, &'a Message)]>(messages); has_type::<Option<&'a Graph>>(ghost); has_type::<i64>(now_ms); has_type::<Option<&'a Value>>(symbolic_now); }
    fn Snapshot_traits<'a>(value: Snapshot<'a>) -> impl Clone + Copy + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Spot_shape(value: &Spot) { let Spot { line, column } = value; has_type::<u32>(line); has_type::<u32>(column); }
    fn Spot_traits(value: Spot) -> impl Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Step_shape(value: &Step) { let Step { result, is_failed_assert, ghost, others, printed, lines, choices, .. } = value; has_type::<Result<Done, Problem>>(result); has_type::<bool>(is_failed_assert); has_type::<Option<Graph>>(ghost); has_type::<Vec<(u16, Option<Node>)>>(others); has_type::<Vec<String>>(printed); has_type::<Vec<u32>>(lines); has_type::<Vec<Choice>>(choices); }
    fn Step_traits(value: Step) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Step_fair_choices<'this>(a0: &'this Step) -> &'this [FairChoice] { <Step>::fair_choices(a0) }
    fn Step_take_footprint(a0: &mut Step) -> Option<Footprint> { <Step>::take_footprint(a0) }
    fn Suggestion_shape<'a>(value: &Suggestion<'a>) { let Suggestion { .. } = value; }
    fn Suggestion_traits<'a>(value: Suggestion<'a>) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Suggestion_after<'owner>(a0: &Suggestion<'owner>, a1: String) -> String { <Suggestion<'owner>>::after(a0, a1) }
    fn Surroundings_shape<'a>(value: &Surroundings<'a>) { let Surroundings { nodes, rules, settings, random } = value; has_type::<u16>(nodes); has_type::<u64>(rules); has_type::<&'a [i64]>(settings); has_type::<&'a mut dyn FnMut(i64, i64) -> i64>(random); }
    fn Surroundings_traits<'a>(value: Surroundings<'a>) -> impl Unpin { value }
    fn Symmetry_shape(value: &Symmetry) { let Symmetry { .. } = value; }
    fn Symmetry_traits(value: Symmetry) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Symmetry_node(a0: &Symmetry, a1: &Node, a2: &[u16]) -> Graph { <Symmetry>::node(a0, a1, a2) }
    fn Symmetry_message(a0: &Symmetry, a1: &Message, a2: &[u16]) -> Graph { <Symmetry>::message(a0, a1, a2) }
    fn Symmetry_ghost(a0: &Symmetry, a1: &Graph, a2: &[u16]) -> Graph { <Symmetry>::ghost(a0, a1, a2) }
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
    fn Value_symbolic(a0: &Term, a1: i64) -> Value { <Value>::symbolic(a0, a1) }
    fn Value_as_symbolic(a0: &Value) -> Option<(Term, i64)> { <Value>::as_symbolic(a0) }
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
    fn modules_call() -> impl Iterator<Item = &'static str> { modules() }
    fn perhaps_call<'a>(a0: &str, a1: impl IntoIterator<Item = &'a str>) -> Suggestion<'a> { perhaps(a0, a1) }
}

mod in_symbolic {
    use crate::released::frozen::has_type;
    use language::symbolic::{Constraints, Dependencies, Term, TooHard, record};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Constraints_shape(value: &Constraints) { let Constraints { .. } = value; }
    fn Constraints_traits(value: Constraints) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Constraints_solution<'this>(a0: &'this Constraints) -> &'this [i128] { <Constraints>::solution(a0) }
    fn Constraints_next_variable(a0: &Constraints) -> Term { <Constraints>::next_variable(a0) }
    fn Constraints_and(a0: &Constraints, a1: &[Term]) -> Result<Option<Constraints>, TooHard> { <Constraints>::and(a0, a1) }
    fn Constraints_delayed(a0: &Constraints, a1: usize) -> Option<Constraints> { <Constraints>::delayed(a0, a1) }
    fn Constraints_undo_delay(a0: &Constraints, a1: usize, a2: &mut [i128]) { <Constraints>::undo_delay(a0, a1, a2) }
    fn Dependencies_shape(value: &Dependencies) { let Dependencies { guards, exact, delays, .. } = value; has_type::<Vec<Term>>(guards); has_type::<Vec<Term>>(exact); has_type::<Vec<[Term; 2]>>(delays); }
    fn Dependencies_traits(value: Dependencies) -> impl Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Term_shape(value: &Term) { let Term { .. } = value; }
    fn Term_traits(value: Term) -> impl Clone + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Term_constant(a0: impl Into<i128>) -> Term { <Term>::constant(a0) }
    fn Term_as_constant(a0: &Term) -> Option<i128> { <Term>::as_constant(a0) }
    fn Term_as_variable(a0: &Term) -> Option<usize> { <Term>::as_variable(a0) }
    fn Term_mentions(a0: &Term, a1: usize) -> bool { <Term>::mentions(a0, a1) }
    fn Term_value(a0: &Term, a1: &[i128]) -> i128 { <Term>::value(a0, a1) }
    fn Term_plus(a0: &Term, a1: &Term) -> Term { <Term>::plus(a0, a1) }
    fn Term_minus(a0: &Term, a1: &Term) -> Term { <Term>::minus(a0, a1) }
    fn Term_offset(a0: &Term, a1: i128) -> Term { <Term>::offset(a0, a1) }
    fn Term_times(a0: &Term, a1: i128) -> Term { <Term>::times(a0, a1) }
    fn Term_divided(a0: &Term, a1: i128) -> Term { <Term>::divided(a0, a1) }
    fn Term_complement(a0: &Term) -> Term { <Term>::complement(a0) }
    fn TooHard_shape(value: &TooHard) { let TooHard { .. } = value; }
    fn TooHard_traits(value: TooHard) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn record_call(a0: &mut dyn FnMut()) -> Dependencies { record(a0) }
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
