//! The released items of `programs`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use programs::command::{Audience, Completion, Console, ENDS, Ending, NodesArguments, Plan, TEST_ENDS, TestArguments, TraceArguments, nodes, recorded_conclusion, test, trace}; };
    const _: () = { use programs::host::{Asked, Deed, Fault, Order, Report, Stop, live, run}; };
    const _: () = { use programs::message::{Body, LINE_BYTES_MAX, Message, Name, shortened}; };
    const _: () = { use programs::services::{SERVICES, Services}; };
    const _: () = { use programs::settings::{Latency, NODES_MAX, Settings, Spread, Topology}; };
    const _: () = { use programs::steps::{Line, Place, STEPS_MAX, Selector, Step, StepError, TEXT_BYTES_MAX, node_names, parse}; };
    const _: () = { use programs::trace::{EVENTS_MAX, Event, Header, Kind, NOTE, Phrase, Trace, VERSION, line, read, write_line}; };
    const _: () = { use programs::workload::{Operation, Outcome, Request, Requests, Verdict, Workload}; };
    const _: () = { use programs::{command, host, message, services, settings, steps, trace, workload}; };
}

mod in_command {
    use crate::released::frozen::has_type;
    use clap::{Args, FromArgMatches};
    use files::{Diagnostic, Input};
    use programs::command::{Audience, Completion, Console, ENDS, Ending, NodesArguments, Plan, TEST_ENDS, TestArguments, TraceArguments, nodes, recorded_conclusion, test, trace};
    use programs::host::{Asked};
    use programs::settings::{Settings, Topology};
    use programs::workload::{Workload};
    use std::ffi::{OsString};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::path::{PathBuf};
    use std::sync::mpsc::{Receiver};
    use stdx::conclusion::{Conclusion};
    fn Audience_shape<'a>(value: &Audience<'a>) { let Audience { orders, show } = value; has_type::<&'a Receiver<Asked>>(orders); has_type::<&'a mut dyn FnMut(String)>(show); }
    fn Audience_traits<'a>(value: Audience<'a>) -> impl Unpin { value }
    fn Completion_shape(value: &Completion) { let Completion { conclusion, write_errors, .. } = value; has_type::<Conclusion>(conclusion); has_type::<Vec<Diagnostic>>(write_errors); }
    fn Completion_traits(value: Completion) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Console_shape<'a>(value: &Console<'a>) { let Console { say, progress, is_stopped, audience } = value; has_type::<&'a mut dyn FnMut(&str)>(say); has_type::<&'a mut dyn FnMut(&str)>(progress); has_type::<&'a dyn Fn() -> bool>(is_stopped); has_type::<Option<Audience<'a>>>(audience); }
    fn Console_traits<'a>(value: Console<'a>) -> impl Unpin { value }
    const fn ENDS_type() { has_type::<&str>(const { &ENDS }); }
    fn Ending_shape(value: &Ending) { match value {
        Ending::Held => {}
        Ending::Failed => {}
        Ending::Undecided => {}
    } }
    const _: () = assert!(Ending::Held as i128 == 0 && Ending::Failed as i128 == 1 && Ending::Undecided as i128 == 2);
    fn Ending_traits(value: Ending) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn NodesArguments_shape(value: &NodesArguments) { let NodesArguments { workload, node_count, bin, play, rate, time_limit, concurrency, latency, latency_dist, loss, nemesis, nemesis_interval, topology, consistency_models, availability, seed, seeds, live, no_open, real_time, record, history, log_stderr, json, command } = value; has_type::<Workload>(workload); has_type::<Option<u16>>(node_count); has_type::<Option<PathBuf>>(bin); has_type::<Option<PathBuf>>(play); has_type::<Option<f64>>(rate); has_type::<Option<f64>>(time_limit); has_type::<String>(concurrency); has_type::<String>(latency); has_type::<Option<String>>(latency_dist); has_type::<f64>(loss); has_type::<Vec</* unnamed */ _>>(nemesis); for part in nemesis { has_type::</* unnamed */ _>(part); } has_type::<Option<f64>>(nemesis_interval); has_type::<Topology>(topology); has_type::<Option<String>>(consistency_models); has_type::<Option<f64>>(availability); has_type::<u64>(seed); has_type::<Option<String>>(seeds); has_type::<bool>(live); has_type::<bool>(no_open); has_type::<bool>(real_time); has_type::<Option<PathBuf>>(record); has_type::<Option<PathBuf>>(history); has_type::<bool>(log_stderr); has_type::<bool>(json); has_type::<Vec<OsString>>(command); }
    fn NodesArguments_traits(value: NodesArguments) -> impl Args + Clone + Debug + FromArgMatches + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn NodesArguments_is_live(a0: &NodesArguments, a1: bool) -> bool { <NodesArguments>::is_live(a0, a1) }
    fn NodesArguments_settings(a0: &NodesArguments) -> Result<Settings, String> { <NodesArguments>::settings(a0) }
    fn NodesArguments_plan(a0: &NodesArguments) -> Result<Plan, Diagnostic> { <NodesArguments>::plan(a0) }
    fn Plan_shape(value: &Plan) { let Plan { .. } = value; }
    fn Plan_traits(value: Plan) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Plan_verbose(a0: Plan, a1: bool) -> Plan { <Plan>::verbose(a0, a1) }
    fn Plan_run(a0: Plan, a1: &mut Console<'_>) -> Result<Completion, Diagnostic> { <Plan>::run(a0, a1) }
    const fn TEST_ENDS_type() { has_type::<&str>(const { &TEST_ENDS }); }
    fn TestArguments_shape(value: &TestArguments) { let TestArguments { .. } = value; }
    fn TestArguments_traits(value: TestArguments) -> impl Args + Clone + Debug + FromArgMatches + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TestArguments_plan(a0: &TestArguments) -> Result<Plan, Diagnostic> { <TestArguments>::plan(a0) }
    fn TraceArguments_shape(value: &TraceArguments) { let TraceArguments { file, expression, json, mermaid, from, to } = value; has_type::<PathBuf>(file); has_type::<Option<String>>(expression); has_type::<bool>(json); has_type::<bool>(mermaid); has_type::<f64>(from); has_type::<f64>(to); }
    fn TraceArguments_traits(value: TraceArguments) -> impl Args + Clone + Debug + FromArgMatches + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TraceArguments_print(a0: &TraceArguments, a1: &mut dyn FnMut(&str)) -> Result<Conclusion, Diagnostic> { <TraceArguments>::print(a0, a1) }
    fn nodes_call(a0: &NodesArguments, a1: &mut Console<'_>) -> Result<Ending, String> { nodes(a0, a1) }
    fn recorded_conclusion_call(a0: Input) -> Result<Conclusion, Diagnostic> { recorded_conclusion(a0) }
    fn test_call(a0: &TestArguments, a1: &mut Console<'_>) -> Result<Ending, String> { test(a0, a1) }
    fn trace_call(a0: &TraceArguments, a1: &mut dyn FnMut(&str)) -> Result<Ending, String> { trace(a0, a1) }
}

mod in_host {
    use crate::released::frozen::has_type;
    use programs::host::{Asked, Deed, Fault, Order, Report, Stop, live, run};
    use programs::settings::{Settings};
    use programs::workload::{Operation, Verdict};
    use serde::de::{Deserialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::mpsc::{Receiver};
    use traces::message::{Body, Name};
    use traces::trace::{Event};
    fn Asked_shape(value: &Asked) { let Asked { order, answer } = value; has_type::<Order>(order); has_type::<Box<dyn FnOnce(Result<(), String>) + Send>>(answer); }
    fn Asked_traits(value: Asked) -> impl Send + Unpin { value }
    fn Deed_shape(value: &Deed) { match value {
        Deed::Step => {}
        Deed::Deliver => {}
        Deed::Drop => {}
        Deed::Copy => {}
        Deed::Edit => {}
        Deed::Hold => {}
        Deed::Release => {}
        Deed::Ask => {}
        Deed::Rest => {}
        Deed::Pace => {}
        Deed::Replay => {}
        Deed::End => {}
    } }
    const _: () = assert!(Deed::Step as i128 == 0 && Deed::Deliver as i128 == 1 && Deed::Drop as i128 == 2 && Deed::Copy as i128 == 3 && Deed::Edit as i128 == 4 && Deed::Hold as i128 == 5 && Deed::Release as i128 == 6 && Deed::Ask as i128 == 7 && Deed::Rest as i128 == 8 && Deed::Pace as i128 == 9 && Deed::Replay as i128 == 10 && Deed::End as i128 == 11);
    fn Deed_traits(value: Deed) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Deed_traits1<'de>(value: Deed) -> impl Deserialize<'de> { value }
    fn Fault_shape(value: &Fault) { let Fault { node, sentence, log } = value; has_type::<Name>(node); has_type::<String>(sentence); has_type::<Vec<String>>(log); }
    fn Fault_traits(value: Fault) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Order_shape(value: &Order) { let Order { deed, text, msg, body, times, events } = value; has_type::<Deed>(deed); has_type::<Option<String>>(text); has_type::<Option<u64>>(msg); has_type::<Option<Body>>(body); has_type::<Option<f64>>(times); has_type::<Option<usize>>(events); }
    fn Order_traits(value: Order) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Order_traits1<'de>(value: Order) -> impl Deserialize<'de> { value }
    fn Order_new(a0: Deed) -> Order { <Order>::new(a0) }
    fn Report_shape(value: &Report) { let Report { stop, verdict, operations, messages, between, is_repeatable, late, duration } = value; has_type::<Option<Stop>>(stop); has_type::<Option<Verdict>>(verdict); has_type::<Vec<Operation>>(operations); has_type::<u64>(messages); has_type::<u64>(between); has_type::<bool>(is_repeatable); has_type::<u64>(late); has_type::<u64>(duration); }
    fn Report_traits(value: Report) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Stop_shape(value: &Stop) { match value {
        Stop::Fault(f0) => { has_type::<Fault>(f0); }
        Stop::Interrupted => {}
        Stop::Limit(f0) => { has_type::<String>(f0); }
        Stop::Input(f0) => { has_type::<String>(f0); }
    } }
    fn Stop_traits(value: Stop) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn live_call(a0: &Settings, a1: &Receiver<Asked>, a2: &mut dyn FnMut(&Event), a3: &dyn Fn() -> bool) -> Report { live(a0, a1, a2, a3) }
    fn run_call(a0: &Settings, a1: &mut dyn FnMut(&Event), a2: &dyn Fn() -> bool) -> Report { run(a0, a1, a2) }
}

mod in_services {
    use crate::released::frozen::has_type;
    use programs::services::{SERVICES, Services};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use traces::message::{Body, Name};
    const fn SERVICES_type() { has_type::<[&str; 4]>(const { &SERVICES }); }
    fn Services_shape(value: &Services) { let Services { .. } = value; }
    fn Services_traits(value: Services) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Services_new(a0: u64) -> Services { <Services>::new(a0) }
    fn Services_answer(a0: &mut Services, a1: &str, a2: &Name, a3: &Body) -> Body { <Services>::answer(a0, a1, a2, a3) }
}

mod in_settings {
    use crate::released::frozen::has_type;
    use programs::settings::{Latency, NODES_MAX, Settings, Spread, Topology};
    use programs::steps::{Line};
    use programs::workload::{Workload};
    use std::ffi::{OsString};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use traces::trace::{Header};
    fn Latency_shape(value: &Latency) { let Latency { low, high, spread } = value; has_type::<u64>(low); has_type::<u64>(high); has_type::<Spread>(spread); }
    fn Latency_traits(value: Latency) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn NODES_MAX_type() { has_type::<u16>(const { &NODES_MAX }); }
    fn Settings_shape(value: &Settings) { let Settings { command, nodes, workload, model, availability, seed, latency, loss_permille, clients, rate, duration_ms, patience_ms, start_ms, recovery_ms, topology, steps, offers_clock } = value; has_type::<Vec<OsString>>(command); has_type::<u16>(nodes); has_type::<Workload>(workload); has_type::<Option<String>>(model); has_type::<Option<f64>>(availability); has_type::<u64>(seed); has_type::<Latency>(latency); has_type::<u32>(loss_permille); has_type::<u16>(clients); has_type::<u64>(rate); has_type::<u64>(duration_ms); has_type::<u64>(patience_ms); has_type::<u64>(start_ms); has_type::<u64>(recovery_ms); has_type::<Topology>(topology); has_type::<Vec<Line>>(steps); has_type::<bool>(offers_clock); }
    fn Settings_traits(value: Settings) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Settings_new(a0: Workload, a1: Vec<OsString>) -> Settings { <Settings>::new(a0, a1) }
    fn Settings_header(a0: &Settings) -> Header { <Settings>::header(a0) }
    fn Spread_shape(value: &Spread) { match value {
        Spread::Even => {}
        Spread::Exponential => {}
    } }
    const _: () = assert!(Spread::Even as i128 == 0 && Spread::Exponential as i128 == 1);
    fn Spread_traits(value: Spread) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Topology_shape(value: &Topology) { match value {
        Topology::Grid => {}
        Topology::Line => {}
        Topology::Total => {}
        Topology::Tree(f0) => { has_type::<usize>(f0); }
    } }
    fn Topology_traits(value: Topology) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Topology_of(a0: &str) -> Option<Topology> { <Topology>::of(a0) }
    fn Topology_joins(a0: Topology, a1: usize, a2: usize, a3: usize) -> bool { <Topology>::joins(a0, a1, a2, a3) }
}

mod in_steps {
    use crate::released::frozen::has_type;
    use programs::steps::{Line, Place, STEPS_MAX, Selector, Step, StepError, TEXT_BYTES_MAX, node_names, parse};
    use programs::workload::{Workload};
    use serde_json::{Value};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use traces::message::{Name};
    fn Line_shape(value: &Line) { let Line { number, text, steps } = value; has_type::<usize>(number); has_type::<String>(text); has_type::<Vec<Step>>(steps); }
    fn Line_traits(value: Line) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Place_alias(value: &Place) { has_type::<String>(value); }
    const fn STEPS_MAX_type() { has_type::<usize>(const { &STEPS_MAX }); }
    fn Selector_shape(value: &Selector) { let Selector { from, to, kind } = value; has_type::<Option<Place>>(from); has_type::<Option<Place>>(to); has_type::<Option<String>>(kind); }
    fn Selector_traits(value: Selector) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Step_shape(value: &Step) { match value {
        Step::Run(f0) => { has_type::<u64>(f0); }
        Step::At(f0) => { has_type::<u64>(f0); }
        Step::UntilMessage(f0) => { has_type::<Selector>(f0); }
        Step::UntilReply(f0) => { has_type::<String>(f0); }
        Step::Note(f0) => { has_type::<String>(f0); }
        Step::Deliver(f0) => { has_type::<Selector>(f0); }
        Step::Drop(f0) => { has_type::<Selector>(f0); }
        Step::Duplicate(f0) => { has_type::<Selector>(f0); }
        Step::Delay(f0, f1) => { has_type::<Selector>(f0); has_type::<u64>(f1); }
        Step::Cut(f0, f1, f2) => { has_type::<Vec<Place>>(f0); has_type::<Vec<Place>>(f1); has_type::<bool>(f2); }
        Step::Heal(f0, f1, f2) => { has_type::<Vec<Place>>(f0); has_type::<Vec<Place>>(f1); has_type::<bool>(f2); }
        Step::HealAll => {}
        Step::Partition(f0) => { has_type::<Vec<Place>>(f0); }
        Step::Crash(f0) => { has_type::<Vec<Place>>(f0); }
        Step::Restart(f0) => { has_type::<Vec<Place>>(f0); }
        Step::Pause(f0) => { has_type::<Vec<Place>>(f0); }
        Step::Resume(f0) => { has_type::<Vec<Place>>(f0); }
        Step::LoseDisk(f0) => { has_type::<Vec<Place>>(f0); }
        Step::Invoke { client, request, to } => { has_type::<String>(client); has_type::<Value>(request); has_type::<Option<Place>>(to); }
    } }
    fn Step_traits(value: Step) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn StepError_shape(value: &StepError) { let StepError { .. } = value; }
    fn StepError_traits(value: StepError) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn TEXT_BYTES_MAX_type() { has_type::<usize>(const { &TEXT_BYTES_MAX }); }
    fn node_names_call(a0: u16) -> Vec<Name> { node_names(a0) }
    fn parse_call(a0: &str, a1: Workload, a2: u16) -> Result<Vec<Line>, StepError> { parse(a0, a1, a2) }
}

mod in_workload {
    use crate::released::frozen::has_type;
    use programs::workload::{Operation, Outcome, Request, Requests, Verdict, Workload};
    use serde_json::{Value};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use traces::message::{Body, Name};
    fn Operation_shape(value: &Operation) { let Operation { client, session, node, request, called, returned, outcome, is_final } = value; has_type::<Name>(client); has_type::<u32>(session); has_type::<Name>(node); has_type::<Value>(request); has_type::<u64>(called); has_type::<Option<u64>>(returned); has_type::<Outcome>(outcome); has_type::<bool>(is_final); }
    fn Operation_traits(value: Operation) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Operation_kind<'this>(a0: &'this Operation) -> &'this str { <Operation>::kind(a0) }
    fn Operation_answer<'this>(a0: &'this Operation) -> Option<&'this Body> { <Operation>::answer(a0) }
    fn Outcome_shape(value: &Outcome) { match value {
        Outcome::Done(f0) => { has_type::<Body>(f0); }
        Outcome::Failed(f0) => { has_type::<u64>(f0); }
        Outcome::Open => {}
    } }
    fn Outcome_traits(value: Outcome) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Request_shape(value: &Request) { let Request { kind, fields, answer } = value; has_type::<&'static str>(kind); has_type::<&'static [&'static str]>(fields); has_type::<Option<&'static str>>(answer); }
    fn Request_traits(value: Request) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Requests_shape(value: &Requests) { let Requests { .. } = value; }
    fn Requests_traits(value: Requests) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Requests_new(a0: Workload, a1: u64) -> Requests { <Requests>::new(a0, a1) }
    fn Requests_draw(a0: &mut Requests, a1: u64) -> u64 { <Requests>::draw(a0, a1) }
    fn Requests_next(a0: &mut Requests, a1: &Name) -> Value { <Requests>::next(a0, a1) }
    fn Requests_answered(a0: &mut Requests, a1: &Name, a2: &Body) { <Requests>::answered(a0, a1, a2) }
    fn Verdict_shape(value: &Verdict) { let Verdict { holds, sentences } = value; has_type::<Option<bool>>(holds); has_type::<Vec<String>>(sentences); }
    fn Verdict_traits(value: Verdict) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Workload_shape(value: &Workload) { match value {
        Workload::Echo => {}
        Workload::UniqueIds => {}
        Workload::Broadcast => {}
        Workload::GSet => {}
        Workload::GCounter => {}
        Workload::PnCounter => {}
        Workload::LinKv => {}
        Workload::TxnListAppend => {}
        Workload::TxnRwRegister => {}
        Workload::Kafka => {}
    } }
    const _: () = assert!(Workload::Echo as i128 == 0 && Workload::UniqueIds as i128 == 1 && Workload::Broadcast as i128 == 2 && Workload::GSet as i128 == 3 && Workload::GCounter as i128 == 4 && Workload::PnCounter as i128 == 5 && Workload::LinKv as i128 == 6 && Workload::TxnListAppend as i128 == 7 && Workload::TxnRwRegister as i128 == 8 && Workload::Kafka as i128 == 9);
    fn Workload_traits(value: Workload) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Workload_ALL() { has_type::<&[Workload]>(&<Workload>::ALL); }
    fn Workload_name(a0: Workload) -> &'static str { <Workload>::name(a0) }
    fn Workload_requests(a0: Workload) -> &'static [Request] { <Workload>::requests(a0) }
    fn Workload_of(a0: &str) -> Option<Workload> { <Workload>::of(a0) }
    fn Workload_history(a0: Workload, a1: &[Operation]) -> Result<String, String> { <Workload>::history(a0, a1) }
    fn Workload_request(a0: Workload, a1: &str) -> Option<&'static Request> { <Workload>::request(a0, a1) }
    fn Workload_must_agree(a0: Workload) -> bool { <Workload>::must_agree(a0) }
    fn Workload_last_requests(a0: Workload, a1: &[Operation]) -> Vec<Value> { <Workload>::last_requests(a0, a1) }
    fn Workload_judge(a0: Workload, a1: &[Operation], a2: Option<&str>) -> Result<Verdict, String> { <Workload>::judge(a0, a1, a2) }
}
