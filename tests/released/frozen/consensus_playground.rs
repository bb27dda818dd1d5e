//! The released items of `consensus_playground`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use consensus_playground::action::{ACTION_FORMS, Action, ActionCode, ActionForm, ActionKind, Input, Inputs}; };
    const _: () = { use consensus_playground::api::protocol::{APPEND, Added, Answer, CAS, Card, ClientId, Cluster, CommandKind, Context, DELETE, DEQUEUE, ENQUEUE, Endpoint, Execution, FaultKind, Field, Formula, GET, Invariant, LOCK, LOG_CELLS_MAX, LogCell, LogView, MessageKind, MessageLabel, Meter, Model, NODES_MAX, NodeId, NodeSet, NodeView, OPERATION_KINDS, Operation, OperationKind, Outcome, Owner, PROPOSE, PUT, Phrase, Protocol, Quorum, Remembered, Renaming, Reply, Request, Rule, RuleId, RuleSet, STAMP, Say, Setting, SettingRange, Shape, Sheet, Symmetry, TRANSFER, Tally, Text, TimerId, TimerKind, Tolerance, Tone, UNLOCK, WholeLog}; };
    const _: () = { use consensus_playground::api::{Caveat, Conclusion, Counterexample, Error, ErrorKind, HandlerReport, Outcome, PropertyReport, Reason, Run, Search, SearchEnd, SearchReport, SearchResult, SweepResult, Verdict, Violation, check_history, history_conclusion, protocol}; };
    const _: () = { use consensus_playground::budget::{Budget, MOST, Surprise}; };
    const _: () = { use consensus_playground::check::{QuickTest, REPRODUCED, RUN_LIMIT, Replay, sample_run}; };
    const _: () = { use consensus_playground::consistency::checker::{Answered, Checker, Judge, Strongest, decide, judge}; };
    const _: () = { use consensus_playground::consistency::formats::{BYTES_MAX, FORMATS, FileError, Format, HistoryFile, OPERATIONS_MAX, RUN_FILES, Reading, Recorded, SUBJECTS, Subject, client_name, history_in, is_table, named, read, read_as, write}; };
    const _: () = { use consensus_playground::consistency::history::{Answer, Cells, Command, Contents, Deed, History, LABEL_MAX, OBJECTS, Object, Record, Step, Text, Told, Value, label, label_width, perform, short}; };
    const _: () = { use consensus_playground::consistency::history_files::{AnomalyView, Answered, BYTES_MAX, Bar, Checker, CycleView, DRAWN_MAX, DependencyView, DrawnBar, FORMATS, Facts, FileError, Format, HistoryFile, JudgedFile, Judging, LABEL_MAX, Layout, Left, LevelView, ModelView, Models, OPERATIONS_MAX, OrderView, Overview, PictureView, RUN_FILES, Reading, Recorded, SUBJECTS, Standing, Strongest, Subject, Told, VerdictView, anomaly, client_name, escaped, history_in, judged, label, label_width, layout, models, named, read, read_as, short, shown, write}; };
    const _: () = { use consensus_playground::consistency::report::{AnomalyView, Bar, CycleView, DRAWN_MAX, DependencyView, DrawnBar, Facts, JudgedFile, Judging, Layout, Left, LevelView, ModelView, Models, OrderView, Overview, PictureView, Standing, Told, VerdictView, anomaly, escaped, judged, layout, models, shown}; };
    const _: () = { use consensus_playground::consistency::transactions::{Anomaly, BASES, Base, Dependency, Finding, Isolation, Judged, Kind, Reach, Transactions}; };
    const _: () = { use consensus_playground::consistency::{Answer, Availability, Bounds, Cells, Command, Contents, Deed, History, IMPLICATIONS, Invariant, Judge, Limits, MODELS, Model, ModelInfo, OBJECTS, Object, Order, Progress, Record, Step, TYPES, Text, Told, Value, Verdict, Violation, can_judge, checker, decide, formats, from_run, history, history_files, judge, judge_run, perform, report, set_judge, transactions}; };
    const _: () = { use consensus_playground::course::assignment::{Assignment, Grade, Refusal, Requirement, conclusion, difference, grade, grade_handout, grade_with_doubt, handout_conclusion, is_task, outline, read, review, search}; };
    const _: () = { use consensus_playground::course::bounds::{CHAPTER_BYTES_MAX, CHOICES_MAX, ITEMS_MAX, STEPS_MAX}; };
    const _: () = { use consensus_playground::course::shipped::{chapters, folder}; };
    const _: () = { use consensus_playground::course::{Challenge, Chapter, Choice, Complaint, Exercise, Item, Lesson, Question, Quiz, QuizKind, Step, StepReason, Task, Words, assignment, bounds, hint_request, parse, quiz, reached, reasons, shipped, validate_blocks, verify, verify_blocks}; };
    const _: () = { use consensus_playground::experiments::actions::{played_for, sample_run}; };
    const _: () = { use consensus_playground::experiments::failures::{Cell, Experiment, Latencies, Latency, Measures, Mood, Row, SEEDS, SEEDS_MAX, Spread, Table}; };
    const _: () = { use consensus_playground::experiments::partition_cost::{Tradeoff, tradeoff}; };
    const _: () = { use consensus_playground::experiments::survey::{ReadsAfter, Survey, survey}; };
    const _: () = { use consensus_playground::experiments::sweep::{Sweep, SweepRun, conclusion, rules_off, sweep_seed, sweep_seed_of}; };
    const _: () = { use consensus_playground::experiments::{actions, failures, partition_cost, survey, sweep}; };
    const _: () = { use consensus_playground::explore::spec::{Model, ModelSpace, Packed, PaxosModel, TwoPhaseCommitModel}; };
    const _: () = { use consensus_playground::explore::{ANSWERED, After, Breadth, Budget, CONVERGED, Caption, Counts, Evidence, Exploration, ExplorationView, Finding, FoundRun, Goal, HandlerReport, Hints, Hunt, Ladder, Limits, Move, OFFERS_MAX, PRUNED, Plan, Progress, Properties, PropertyReport, Pruned, Reductions, Request, Search, SearchFacts, SearchOptions, SearchReport, Situation, Space, Story, Strategy, Surprise, Threads, UNREPAIRED, Visit, VisitAwake, Visited, WAIT_MS, Way, Worlds, add_second_client, after, begin, goal_of, hunt, hunts, is_endless, minimise, open, options, run_along, run_caveats, run_of, search_caveats, search_report, searchable, spec, tell, tell_with, with_cycles, worlds_after}; };
    const _: () = { use consensus_playground::healing::{PROGRESS_MS, repairs, repairs_of_all}; };
    const _: () = { use consensus_playground::history::promise::{judge_promise}; };
    const _: () = { use consensus_playground::history::{Completion, History, OperationRecord, Staleness, can_judge, from_run, from_world, judge_is_ready, judge_run, promise, set_judge, staleness}; };
    const _: () = { use consensus_playground::history_files::{AnomalyView, Answered, BYTES_MAX, Bar, Checker, CycleView, DRAWN_MAX, DependencyView, DrawnBar, FORMATS, Facts, FileError, Format, HistoryFile, JudgedFile, Judging, LABEL_MAX, Layout, Left, LevelView, ModelView, Models, OPERATIONS_MAX, OrderView, Overview, PictureView, RUN_FILES, Reading, Recorded, SUBJECTS, Standing, Strongest, Subject, Told, VerdictView, anomaly, client_name, escaped, history_in, judged, label, label_width, layout, models, named, read, read_as, short, shown, write}; };
    const _: () = { use consensus_playground::ids::{CLIENTS_MAX, ClientId, Endpoint, MessageId, NODES_MAX, NodeId, NodeSet, OperationId, RuleId, RuleSet, TimerId}; };
    const _: () = { use consensus_playground::input::embed::{ATTRIBUTES, comparison_address, mistakes, scenario_address}; };
    const _: () = { use consensus_playground::input::find::{Claim, Found, claims}; };
    const _: () = { use consensus_playground::input::{are_ours, blocks_in, check_address, embed, find, protocol, run_in}; };
    const _: () = { use consensus_playground::lazy_modules::{Missing, NO_JUDGE, ask_for_judge, is_loaded, set_loaded, take_missing}; };
    const _: () = { use consensus_playground::loaded::{Missing, NO_JUDGE, ask_for_judge, is_loaded, judge_is_ready, set_loaded, take_missing}; };
    const _: () = { use consensus_playground::mix::{Purpose, StableHasher, draw, draw_between, hash_of, hash_reading, scramble}; };
    const _: () = { use consensus_playground::model::action::{ACTION_FORMS, Action, ActionCode, ActionForm, ActionKind, Input, Inputs}; };
    const _: () = { use consensus_playground::model::budget::{Budget, MOST, Surprise}; };
    const _: () = { use consensus_playground::model::card::{CARD_CELLS_MAX, Card, Tally}; };
    const _: () = { use consensus_playground::model::caveat::{Caveat}; };
    const _: () = { use consensus_playground::model::command::{Command, OUTCOMES_MAX}; };
    const _: () = { use consensus_playground::model::figure::{Figure}; };
    const _: () = { use consensus_playground::model::history::{Completion, History, OperationRecord}; };
    const _: () = { use consensus_playground::model::ids::{CLIENTS_MAX, ClientId, Endpoint, MessageId, NODES_MAX, NodeId, NodeSet, OperationId, RuleId, RuleSet, TimerId}; };
    const _: () = { use consensus_playground::model::initial_data::{Owner, Past, Remembered}; };
    const _: () = { use consensus_playground::model::lanes::{LaneAdditions}; };
    const _: () = { use consensus_playground::model::operation::{AMOUNT_MAX, APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, OPERATION_KINDS, Operation, OperationKind, Outcome, PROPOSE, PUT, STAMP, TEXT_BYTES_MAX, TRANSFER, Text, UNLOCK}; };
    const _: () = { use consensus_playground::model::phrase::{Phrase, Say}; };
    const _: () = { use consensus_playground::model::request::{Answer, Execution, Reply, Request, SESSION_BEFORE_THE_RUN}; };
    const _: () = { use consensus_playground::model::view::{Field, Formula, LOG_CELLS_MAX, LogCell, LogView, MessageLabel, Meter, NodeView, Quorum, Shape, WholeLog, larger_than_cluster}; };
    const _: () = { use consensus_playground::model::{action, budget, card, caveat, command, figure, history, ids, initial_data, lanes, operation, phrase, request, view}; };
    const _: () = { use consensus_playground::operation::{AMOUNT_MAX, APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, OPERATION_KINDS, Operation, OperationKind, Outcome, PROPOSE, PUT, STAMP, TEXT_BYTES_MAX, TRANSFER, Text, UNLOCK}; };
    const _: () = { use consensus_playground::page::qr::{modules}; };
    const _: () = { use consensus_playground::page::session::{About, ActionRequest, BranchView, CheckState, ClientFrame, CursorView, ExpectationView, Inspection, LabelView, LanguageWords, LastFrame, LastView, MetricsView, MissedView, NextView, NodeFrame, NoteView, OpenFrame, OperationView, PreventionView, ProtocolText, RuleState, Session, SessionError, SettingValue, TextProblem, TimerFrame, TradeoffView, ViolationView, WorkloadView, protocol_text, shipped_text}; };
    const _: () = { use consensus_playground::page::{qr, session}; };
    const _: () = { use consensus_playground::past::{Owner, Past, Remembered}; };
    const _: () = { use consensus_playground::protocol::symmetry::{Renaming, Symmetry}; };
    const _: () = { use consensus_playground::protocol::tolerance::{FaultKind, Tolerance}; };
    const _: () = { use consensus_playground::protocol::{Answer, ChoiceMade, Cluster, CommandKind, Context, Definition, Execution, Fault, Invariant, MessageKind, Name, Protocol, Reply, Request, Rule, SESSION_BEFORE_THE_RUN, Setting, SettingRange, Sheet, Source, TimerKind, Tone, symmetry, tolerance}; };
    const _: () = { use consensus_playground::protocols::abd::{Abd, Disk, Ghost, Known, Message, Node, Operation, Phase, Put, RETRANSMIT, Round, Tag, Version}; };
    const _: () = { use consensus_playground::protocols::bank::{COORDINATOR, Ghost, INVARIANTS, NODES_RANGE, OPERATIONS, PARTICIPANTS_ALL, Reads, Record, Refusal, Register, Shard, State, Tx, Vote, Write, accounts_of, activity, amount_of, cells, coordinator_activity, disk_view, fact, is_same, is_sound, parse_accounts, participants, participants_of_a_transfer, place_of, refuses, remembered, reply_all, shard_of, tx_list, whole_log}; };
    const _: () = { use consensus_playground::protocols::gossip::{Content, Disk, Ghost, Gossip, Items, Message, Node, ROUND, RUMOR, Rumor, Stamp, Version, Written}; };
    const _: () = { use consensus_playground::protocols::multi_paxos::{Ballot, Candidate, Command, Disk, ELECTION, Ghost, HEARTBEAT, Leader, Message, MultiPaxos, Node, Proposal, Pvalue, Quorums, Role, Slots}; };
    const _: () = { use consensus_playground::protocols::paxos::{Attempt, Ballot, Disk, Ghost, Message, Node, Paxos, Proposal, RETRY, Sizes}; };
    const _: () = { use consensus_playground::protocols::paxos_commit::{Accepted, Acceptor, Ballot, Disk, Ghost, IN_DOUBT, Leading, Message, Node, NodeIndex, PaxosCommit}; };
    const _: () = { use consensus_playground::protocols::primary_backup::{CHECK, Disk, FALL_BACK, Ghost, Held, History, Message, Node, PING, Primary, PrimaryBackup, RESEND, Role, Round, Service, Update, VIEW_SERVICE, View, Waiting}; };
    const _: () = { use consensus_playground::protocols::quorum::{Answered, Disk, Ghost, HAND_OFF, Made, Message, Node, Operation, Phase, Quorum, REAP, RETRANSMIT, Round, Stamp, Version}; };
    const _: () = { use consensus_playground::protocols::raft::{AppendResult, Change, Command, Configuration, Disk, ELECTION, Entry, Ghost, HEARTBEAT, Leader, Log, Message, Node, Raft, Role, Snapshot}; };
    const _: () = { use consensus_playground::protocols::shared_memory::{Access, AccessId, Answered, Content, Disk, Ghost, Memory, Message, Node, Place, REISSUE, SPIN, Seen, SharedMemory, Step, Task, Word, Work, Write}; };
    const _: () = { use consensus_playground::protocols::store::{STORE_OPERATIONS, Sessions, Store}; };
    const _: () = { use consensus_playground::protocols::three_phase_commit::{Disk, Ghost, IN_DOUBT, Message, Node, Quorums, ThreePhaseCommit, VOTES, Voting}; };
    const _: () = { use consensus_playground::protocols::total_order::{Cast, CastId, Collector, Disk, Entry, Ghost, HEARTBEAT, Log, Message, Node, RETRANSMIT, Recovery, Role, SUSPECT, Told, TotalOrder}; };
    const _: () = { use consensus_playground::protocols::two_phase_commit::{Disk, Ghost, IN_DOUBT, Message, Node, REPEAT, TwoPhaseCommit, VOTES, Voting}; };
    const _: () = { use consensus_playground::protocols::wasm::{BUILT_IN, FILE_BYTES_MAX, ID, add_module}; };
    const _: () = { use consensus_playground::protocols::written::{Code, DESIGNS, Disk, EXAMPLES, Message, Node, UNLISTED, Written, faults}; };
    const _: () = { use consensus_playground::protocols::{Entry, REGISTRY, WRITTEN, abd, bank, find, gossip, multi_paxos, paxos, paxos_commit, primary_backup, quorum, raft, shared_memory, store, three_phase_commit, total_order, two_phase_commit, wasm, written}; };
    const _: () = { use consensus_playground::qr::{modules}; };
    const _: () = { use consensus_playground::renaming::{Renaming, Symmetry}; };
    const _: () = { use consensus_playground::scenario::blocks::{Blocks}; };
    const _: () = { use consensus_playground::scenario::bounds::{ACTIONS_MAX, LINK_CHARS_MAX, STEPS_MAX, STEP_ACTIONS_MAX, TEXT_BYTES_MAX, WORDS_BYTES_MAX}; };
    const _: () = { use consensus_playground::scenario::expect::{Expectation, check, leader, status_word}; };
    const _: () = { use consensus_playground::scenario::link::{Link, LinkError, Recorded, decode, encode, encode_with_blocks, from_query, shorten, to_query}; };
    const _: () = { use consensus_playground::scenario::presets::{Preset, all, find, folder}; };
    const _: () = { use consensus_playground::scenario::program::{all_errors, read}; };
    const _: () = { use consensus_playground::scenario::run::{Driver, StepError, matching, selector_of, step, verb_on}; };
    const _: () = { use consensus_playground::scenario::text::{parse, parse_with_lines, print, print_network, print_step}; };
    const _: () = { use consensus_playground::scenario::transcript::{Report, excerpt, play, report, report_with_end}; };
    const _: () = { use consensus_playground::scenario::{Expectation, Language, MessageVerb, Pace, Scenario, Selector, Step, TextError, Words, blocks, bounds, default_config, expect, link, presets, print_network_of, print_workload, program, run, text, transcript, transfer}; };
    const _: () = { use consensus_playground::session::{About, ActionRequest, BranchView, CheckState, ClientFrame, CursorView, ExpectationView, Inspection, LabelView, LanguageWords, LastFrame, LastView, MetricsView, MissedView, NextView, NodeFrame, NoteView, OpenFrame, OperationView, PreventionView, ProtocolText, RuleState, Session, SessionError, SettingValue, TextProblem, TimerFrame, TradeoffView, ViolationView, WorkloadView, protocol_text, shipped_text}; };
    const _: () = { use consensus_playground::shared::{Shared}; };
    const _: () = { use consensus_playground::sorted::{Entry, Iter, SortedMap, SortedSet}; };
    const _: () = { use consensus_playground::store::{STORE_OPERATIONS, Sessions, Store}; };
    const _: () = { use consensus_playground::sweep::{Sweep, SweepRun, conclusion, rules_off, sweep_seed, sweep_seed_of}; };
    const _: () = { use consensus_playground::timeline::{BRANCHES_MAX, Branch, BranchId, EventRecord, ExpectationResult, Moment, Note, OpenError, Prevention, Timeline}; };
    const _: () = { use consensus_playground::tradeoff::{Tradeoff, tradeoff}; };
    const _: () = { use consensus_playground::view::{Field, Formula, LOG_CELLS_MAX, LogCell, LogView, MessageLabel, Meter, NodeView, Quorum, Shape, WholeLog, larger_than_cluster}; };
    const _: () = { use consensus_playground::why::picture::{Column, Picture, Target, draw, svg}; };
    const _: () = { use consensus_playground::why::report::{Distance, Escape, Event, Events, Jump, Message, MissingRule, Report, RunReport, Share}; };
    const _: () = { use consensus_playground::why::{Analysis, Escape, Events, FUTURES_MAX, Options, Remedy, Report, RunReport, STEPS_MAX, picture, report, violated_property}; };
    const _: () = { use consensus_playground::workload::{WORKLOADS, Workload, carried, find}; };
    const _: () = { use consensus_playground::world::bounds::{ACTION_WORK_MAX, CLOCK_MS_MAX, MESSAGES_MAX, OPERATIONS_MAX, RATE_PERMILLE_MAX, RECEIVER_MESSAGES_MAX, RUN_VALUES_MAX, RUN_WORK_MAX, SPAN_MS_MAX}; };
    const _: () = { use consensus_playground::world::repair::{PROGRESS_MS, repairs, repairs_of_all}; };
    const _: () = { use consensus_playground::world::workload::{WORKLOADS, Workload, carried, find}; };
    const _: () = { use consensus_playground::world::{ArmedTimer, Client, ClientConditions, ClientInfo, Clock, ClockConditions, Config, Coverage, LastAction, LinkConditions, MessageInfo, OpenOperation, REPLY_KIND, REQUEST_KIND, Refusal, Schedule, SetupError, Status, TimerInfo, Violation, WorkloadConditions, World, bounds, kind_name, kind_of_name, repair, workload}; };
    const _: () = { use consensus_playground::{action, api, budget, check, consistency, course, experiments, explore, healing, history, history_files, ids, input, lazy_modules, loaded, mix, model, operation, page, past, protocol, protocols, qr, renaming, scenario, session, shared, sorted, store, sweep, timeline, tradeoff, view, why, workload, world}; };
}

mod in_api {
    use crate::released::frozen::has_type;
    use consensus_playground::api::{Counterexample, Error, ErrorKind, Run, Search, SearchEnd, SearchResult, SweepResult, Verdict, Violation, check_history, history_conclusion};
    use consensus_playground::explore::{SearchReport};
    use consensus_playground::model::caveat::{Caveat};
    use consensus_playground::model::view::{NodeView};
    use consensus_playground::protocol::{Protocol};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    fn Counterexample_shape(value: &Counterexample) { let Counterexample { .. } = value; }
    fn Counterexample_traits(value: Counterexample) -> impl Clone + Debug + Send + Sync + Unpin { value }
    fn Counterexample_reason<'this>(a0: &'this Counterexample) -> &'this str { <Counterexample>::reason(a0) }
    fn Counterexample_run<'this>(a0: &'this Counterexample) -> &'this Run { <Counterexample>::run(a0) }
    fn Counterexample_link(a0: &Counterexample) -> Result<String, Error> { <Counterexample>::link(a0) }
    fn Error_shape(value: &Error) { let Error { .. } = value; }
    fn Error_traits(value: Error) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe + std::error::Error { value }
    fn Error_kind(a0: &Error) -> ErrorKind { <Error>::kind(a0) }
    fn Error_line(a0: &Error) -> Option<u32> { <Error>::line(a0) }
    fn Error_column(a0: &Error) -> Option<u32> { <Error>::column(a0) }
    fn ErrorKind_shape(value: &ErrorKind) { match value {
        ErrorKind::Scenario => {}
        ErrorKind::Step => {}
        ErrorKind::Expectation => {}
        ErrorKind::Link => {}
        ErrorKind::Search => {}
        ErrorKind::History => {}
        ErrorKind::Protocol => {}
        _ => {}
    } }
    fn ErrorKind_traits(value: ErrorKind) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Run_shape(value: &Run) { let Run { .. } = value; }
    fn Run_traits(value: Run) -> impl Clone + Debug + Send + Sync + Unpin { value }
    fn Run_check_history(a0: &Run, a1: &str) -> Result<Verdict, Error> { <Run>::check_history(a0, a1) }
    fn Run_parse(a0: &str) -> Result<Run, Error> { <Run>::parse(a0) }
    fn Run_parse_with<P: Protocol>(a0: &str) -> Result<Run, Error> { <Run>::parse_with::<P>(a0) }
    fn Run_from_module(a0: &[u8]) -> Result<Run, Error> { <Run>::from_module(a0) }
    fn Run_built_in(a0: &str) -> Result<Run, Error> { <Run>::built_in(a0) }
    fn Run_from_link(a0: &str) -> Result<Run, Error> { <Run>::from_link(a0) }
    fn Run_step(a0: &mut Run, a1: &str) -> Result<(), Error> { <Run>::step(a0, a1) }
    fn Run_actions(a0: &Run) -> u64 { <Run>::actions(a0) }
    fn Run_now_ms(a0: &Run) -> u64 { <Run>::now_ms(a0) }
    fn Run_node(a0: &Run, a1: &str) -> Option<NodeView> { <Run>::node(a0, a1) }
    fn Run_violations(a0: &Run) -> Vec<Violation> { <Run>::violations(a0) }
    fn Run_conclusion(a0: &Run) -> Conclusion { <Run>::conclusion(a0) }
    fn Run_warnings<'this>(a0: &'this Run) -> &'this [String] { <Run>::warnings(a0) }
    fn Run_text(a0: &Run) -> String { <Run>::text(a0) }
    fn Run_transcript(a0: &Run) -> String { <Run>::transcript(a0) }
    fn Run_link(a0: &Run) -> Result<String, Error> { <Run>::link(a0) }
    fn Run_explore<'this>(a0: &'this Run) -> Search<'this> { <Run>::explore(a0) }
    fn Run_sweep(a0: &Run, a1: impl IntoIterator<Item = u64>) -> Result<SweepResult, Error> { <Run>::sweep(a0, a1) }
    fn Search_shape<'a>(value: &Search<'a>) { let Search { .. } = value; }
    fn Search_traits<'a>(value: Search<'a>) -> impl Clone + Debug + Send + Sync + Unpin { value }
    fn Search_budget<'owner>(a0: Search<'owner>, a1: &str) -> Search<'owner> { <Search<'owner>>::budget(a0, a1) }
    fn Search_max_states<'owner>(a0: Search<'owner>, a1: u32) -> Search<'owner> { <Search<'owner>>::max_states(a0, a1) }
    fn Search_option<'owner>(a0: Search<'owner>, a1: &str, a2: &str) -> Search<'owner> { <Search<'owner>>::option(a0, a1, a2) }
    fn Search_finish<'owner>(a0: Search<'owner>) -> Result<SearchResult, Error> { <Search<'owner>>::finish(a0) }
    fn SearchEnd_shape(value: &SearchEnd) { match value {
        SearchEnd::Found => {}
        SearchEnd::Exhausted => {}
        SearchEnd::LimitReached => {}
        _ => {}
    } }
    fn SearchEnd_traits(value: SearchEnd) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn SearchResult_shape(value: &SearchResult) { let SearchResult { .. } = value; }
    fn SearchResult_traits(value: SearchResult) -> impl Clone + Debug + Send + Sync + Unpin { value }
    fn SearchResult_end(a0: &SearchResult) -> SearchEnd { <SearchResult>::end(a0) }
    fn SearchResult_holds(a0: &SearchResult) -> bool { <SearchResult>::holds(a0) }
    fn SearchResult_conclusion<'this>(a0: &'this SearchResult) -> &'this Conclusion { <SearchResult>::conclusion(a0) }
    fn SearchResult_report<'this>(a0: &'this SearchResult) -> &'this SearchReport { <SearchResult>::report(a0) }
    fn SearchResult_caveats<'this>(a0: &'this SearchResult) -> &'this [Caveat] { <SearchResult>::caveats(a0) }
    fn SearchResult_counterexample<'this>(a0: &'this SearchResult) -> Option<&'this Counterexample> { <SearchResult>::counterexample(a0) }
    fn SearchResult_violated<'this>(a0: &'this SearchResult) -> Option<&'this str> { <SearchResult>::violated(a0) }
    fn SearchResult_states(a0: &SearchResult) -> u64 { <SearchResult>::states(a0) }
    fn SearchResult_is_randomised(a0: &SearchResult) -> bool { <SearchResult>::is_randomised(a0) }
    fn SearchResult_undecided_histories(a0: &SearchResult) -> u64 { <SearchResult>::undecided_histories(a0) }
    fn SweepResult_shape(value: &SweepResult) { let SweepResult { failures, actions, answered, checked_histories, undecided_histories, caveats, .. } = value; has_type::<Vec<(u64, Counterexample)>>(failures); has_type::<u64>(actions); has_type::<u64>(answered); has_type::<u64>(checked_histories); has_type::<u64>(undecided_histories); has_type::<Vec<Caveat>>(caveats); }
    fn SweepResult_traits(value: SweepResult) -> impl Clone + Debug + Default + Send + Sync + Unpin { value }
    fn SweepResult_conclusion(a0: &SweepResult) -> Conclusion { <SweepResult>::conclusion(a0) }
    fn Verdict_shape(value: &Verdict) { match value {
        Verdict::Holds => {}
        Verdict::Violated { reason, lines, .. } => { has_type::<String>(reason); has_type::<Vec<u32>>(lines); }
        Verdict::Undecided { reason, .. } => { has_type::<String>(reason); }
        _ => {}
    } }
    fn Verdict_traits(value: Verdict) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Violation_shape(value: &Violation) { let Violation { invariant, reason, action, .. } = value; has_type::<String>(invariant); has_type::<String>(reason); has_type::<u64>(action); }
    fn Violation_traits(value: Violation) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn check_history_call(a0: &str, a1: &str) -> Result<Verdict, Error> { check_history(a0, a1) }
    fn history_conclusion_call(a0: &str, a1: &str) -> Result<Conclusion, Error> { history_conclusion(a0, a1) }
}

mod in_check {
    use crate::released::frozen::has_type;
    use consensus_playground::check::{QuickTest, REPRODUCED, RUN_LIMIT, Replay};
    use consensus_playground::scenario::link::{Recorded};
    use consensus_playground::scenario::transcript::{Report};
    use consensus_playground::scenario::{Scenario};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    fn QuickTest_shape(value: &QuickTest) { let QuickTest { conclusion, notes, .. } = value; has_type::<Conclusion>(conclusion); has_type::<Vec<String>>(notes); }
    fn QuickTest_traits(value: QuickTest) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn QuickTest_of(a0: &Scenario, a1: bool, a2: &dyn Fn() -> Option<String>) -> QuickTest { <QuickTest>::of(a0, a1, a2) }
    const fn REPRODUCED_type() { has_type::<&str>(const { &REPRODUCED }); }
    const fn RUN_LIMIT_type() { has_type::<&str>(const { &RUN_LIMIT }); }
    fn Replay_shape<'a>(value: &Replay<'a>) { let Replay { .. } = value; }
    fn Replay_traits<'a>(value: Replay<'a>) -> impl Send + Unpin { value }
    fn Replay_of<'a>(a0: &'a Scenario, a1: Option<&Recorded>) -> Replay<'a> { <Replay<'a>>::of(a0, a1) }
    fn Replay_report<'this, 'a>(a0: &'this Replay<'a>) -> &'this Report { <Replay<'a>>::report(a0) }
    fn Replay_failures<'a>(a0: &Replay<'a>) -> impl Iterator<Item = (Option<usize>, Conclusion)> { <Replay<'a>>::failures(a0) }
    fn Replay_conclusion<'a>(a0: &Replay<'a>) -> Conclusion { <Replay<'a>>::conclusion(a0) }
    fn Replay_as_test<'a>(a0: &Replay<'a>) -> Conclusion { <Replay<'a>>::as_test(a0) }
}

mod in_course {
    use crate::released::frozen::has_type;
    use consensus_playground::course::{Challenge, Chapter, Choice, Complaint, Exercise, Item, Lesson, Question, Quiz, QuizKind, Step, StepReason, Task, Words, hint_request, parse, quiz, reached, reasons, validate_blocks, verify, verify_blocks};
    use consensus_playground::model::view::{Field};
    use consensus_playground::scenario::blocks::{Blocks};
    use consensus_playground::scenario::{Scenario, TextError};
    use consensus_playground::timeline::{Timeline};
    use serde::ser::{Serialize};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Challenge_shape(value: &Challenge) { let Challenge { start, start_line, goal, hint, solution, solution_line } = value; has_type::<String>(start); has_type::<u32>(start_line); has_type::<String>(goal); has_type::<Words>(hint); has_type::<String>(solution); has_type::<u32>(solution_line); }
    fn Challenge_traits(value: Challenge) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Chapter_shape(value: &Chapter) { let Chapter { id, title, items } = value; has_type::<String>(id); has_type::<Words>(title); has_type::<Vec<Item>>(items); }
    fn Chapter_traits(value: Chapter) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Choice_shape(value: &Choice) { let Choice { say, when } = value; has_type::<Words>(say); has_type::<String>(when); }
    fn Choice_traits(value: Choice) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Complaint_shape(value: &Complaint) { let Complaint { line, message } = value; has_type::<u32>(line); has_type::<String>(message); }
    fn Complaint_traits(value: Complaint) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Exercise_shape(value: &Exercise) { let Exercise { program, program_line } = value; has_type::<String>(program); has_type::<u32>(program_line); }
    fn Exercise_traits(value: Exercise) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Item_shape(value: &Item) { let Item { id, line, title, about, task } = value; has_type::<String>(id); has_type::<u32>(line); has_type::<Words>(title); has_type::<Words>(about); has_type::<Task>(task); }
    fn Item_traits(value: Item) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Lesson_shape(value: &Lesson) { let Lesson { scenario, steps } = value; has_type::<String>(scenario); has_type::<Vec<Step>>(steps); }
    fn Lesson_traits(value: Lesson) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Question_shape(value: &Question) { let Question { line, ask, choices } = value; has_type::<u32>(line); has_type::<Words>(ask); has_type::<Vec<Choice>>(choices); }
    fn Question_traits(value: Question) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Quiz_shape(value: &Quiz) { let Quiz { kind, read, from, at, choices, right } = value; has_type::<QuizKind>(kind); has_type::<Option<(String, String)>>(read); has_type::<u64>(from); has_type::<u64>(at); has_type::<Vec<String>>(choices); has_type::<usize>(right); }
    fn Quiz_traits(value: Quiz) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn QuizKind_shape(value: &QuizKind) { match value {
        QuizKind::Leader => {}
        QuizKind::Read => {}
        QuizKind::Change => {}
    } }
    const _: () = assert!(QuizKind::Leader as i128 == 0 && QuizKind::Read as i128 == 1 && QuizKind::Change as i128 == 2);
    fn QuizKind_traits(value: QuizKind) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Step_shape(value: &Step) { let Step { at, line, say, claims, question } = value; has_type::<u64>(at); has_type::<u32>(line); has_type::<Words>(say); has_type::<Vec<String>>(claims); has_type::<Option<Question>>(question); }
    fn Step_traits(value: Step) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn StepReason_shape(value: &StepReason) { let StepReason { at, node, changes, sent, missed, needed_by, enables } = value; has_type::<u64>(at); has_type::<Option<String>>(node); has_type::<Vec<Field>>(changes); has_type::<Vec<&'static str>>(sent); has_type::<Vec<&'static str>>(missed); has_type::<Option<u32>>(needed_by); has_type::<bool>(enables); }
    fn StepReason_traits(value: StepReason) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Task_shape(value: &Task) { match value {
        Task::Lesson(f0) => { has_type::<Lesson>(f0); }
        Task::Challenge(f0) => { has_type::<Challenge>(f0); }
        Task::Exercise(f0) => { has_type::<Exercise>(f0); }
    } }
    fn Task_traits(value: Task) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Words_shape(value: &Words) { let Words { en, zh } = value; has_type::<String>(en); has_type::<String>(zh); }
    fn Words_traits(value: Words) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn hint_request_call(a0: &str, a1: &str, a2: &str) -> Result<String, String> { hint_request(a0, a1, a2) }
    fn parse_call(a0: &str) -> Result<Chapter, TextError> { parse(a0) }
    fn quiz_call(a0: &Timeline) -> Option<Quiz> { quiz(a0) }
    fn reached_call(a0: &Timeline, a1: &str, a2: u64) -> Result<Option<u64>, String> { reached(a0, a1, a2) }
    fn reasons_call(a0: &Scenario, a1: usize, a2: usize) -> Vec<StepReason> { reasons(a0, a1, a2) }
    fn validate_blocks_call(a0: &Scenario, a1: &Blocks) -> Result<(), TextError> { validate_blocks(a0, a1) }
    fn verify_call(a0: &Chapter) -> Vec<Complaint> { verify(a0) }
    fn verify_blocks_call(a0: &Scenario, a1: &Blocks) -> Vec<Complaint> { verify_blocks(a0, a1) }
}

mod in_course_assignment {
    use crate::released::frozen::has_type;
    use consensus_playground::course::assignment::{Assignment, Grade, Refusal, Requirement, conclusion, difference, grade, grade_handout, grade_with_doubt, handout_conclusion, is_task, outline, read, review, search};
    use consensus_playground::course::{Complaint, Words};
    use consensus_playground::explore::{Exploration};
    use consensus_playground::scenario::{TextError};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    fn Assignment_shape(value: &Assignment) { let Assignment { id, about, checksum, scenario, nodes, is_randomised, budget, requirements, handout } = value; has_type::<Option<String>>(id); has_type::<Words>(about); has_type::<String>(checksum); has_type::<String>(scenario); has_type::<u16>(nodes); has_type::<bool>(is_randomised); has_type::<Vec<(&'static str, u8)>>(budget); has_type::<Vec<Requirement>>(requirements); has_type::<Option<String>>(handout); }
    fn Assignment_traits(value: Assignment) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Grade_shape(value: &Grade) { match value {
        Grade::Met => {}
        Grade::Failed(f0) => { has_type::<String>(f0); }
        Grade::Undecided => {}
    } }
    fn Grade_traits(value: Grade) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Grade_of(a0: &dyn Exploration, a1: bool) -> (Grade, Option<String>) { <Grade>::of(a0, a1) }
    fn Refusal_shape(value: &Refusal) { match value {
        Refusal::Unreadable(f0) => { has_type::<TextError>(f0); }
        Refusal::Changed(f0) => { has_type::<TextError>(f0); }
        Refusal::Forbidden(f0) => { has_type::<TextError>(f0); }
        _ => {}
    } }
    fn Refusal_traits(value: Refusal) -> impl Clone + Debug + Eq + From<TextError> + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Refusal_traits1(value: TextError) -> impl From<Refusal> { value }
    fn Requirement_shape(value: &Requirement) { let Requirement { line, is_goal, subject, request } = value; has_type::<u32>(line); has_type::<bool>(is_goal); has_type::<String>(subject); has_type::<Vec<String>>(request); }
    fn Requirement_traits(value: Requirement) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Requirement_name(a0: &Requirement) -> String { <Requirement>::name(a0) }
    fn conclusion_call(a0: &dyn Exploration, a1: bool) -> Conclusion { conclusion(a0, a1) }
    fn difference_call<'a>(a0: &str, a1: &'a str) -> Option<(u32, Option<&'a str>)> { difference(a0, a1) }
    fn grade_call(a0: &Assignment, a1: &Requirement) -> Result<Grade, TextError> { grade(a0, a1) }
    fn grade_handout_call(a0: &Assignment) -> Option<Grade> { grade_handout(a0) }
    fn grade_with_doubt_call(a0: &Assignment, a1: &Requirement) -> Result<(Grade, Option<String>), TextError> { grade_with_doubt(a0, a1) }
    fn handout_conclusion_call(a0: &Assignment) -> Option<Conclusion> { handout_conclusion(a0) }
    fn is_task_call(a0: &str) -> bool { is_task(a0) }
    fn outline_call(a0: &str) -> Result<String, Refusal> { outline(a0) }
    fn read_call(a0: &str) -> Result<Assignment, TextError> { read(a0) }
    fn review_call(a0: &Assignment) -> Result<Vec<Complaint>, TextError> { review(a0) }
    fn search_call(a0: &Assignment, a1: &Requirement) -> Result<Box<dyn Exploration>, TextError> { search(a0, a1) }
}

mod in_course_bounds {
    use crate::released::frozen::has_type;
    use consensus_playground::course::bounds::{CHAPTER_BYTES_MAX, CHOICES_MAX, ITEMS_MAX, STEPS_MAX};
    const fn CHAPTER_BYTES_MAX_type() { has_type::<usize>(const { &CHAPTER_BYTES_MAX }); }
    const fn CHOICES_MAX_type() { has_type::<usize>(const { &CHOICES_MAX }); }
    const fn ITEMS_MAX_type() { has_type::<usize>(const { &ITEMS_MAX }); }
    const fn STEPS_MAX_type() { has_type::<usize>(const { &STEPS_MAX }); }
}

mod in_course_shipped {
    use crate::released::frozen::has_type;
    use consensus_playground::course::shipped::{chapters, folder};
    use include_dir::{Dir};
    fn chapters_call() -> Vec<(&'static str, &'static str)> { chapters() }
    fn folder_call() -> &'static Dir<'static> { folder() }
}

mod in_experiments_actions {
    use crate::released::frozen::has_type;
    use consensus_playground::experiments::actions::{played_for, sample_run};
    use consensus_playground::scenario::{Scenario};
    fn played_for_call(a0: Scenario, a1: u32) -> Scenario { played_for(a0, a1) }
    fn sample_run_call(a0: Scenario) -> Scenario { sample_run(a0) }
}

mod in_experiments_failures {
    use crate::released::frozen::has_type;
    use consensus_playground::experiments::failures::{Cell, Experiment, Latencies, Latency, Measures, Mood, Row, SEEDS, SEEDS_MAX, Spread, Table};
    use consensus_playground::scenario::{Scenario};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::{Phrase};
    fn Cell_shape(value: &Cell) { let Cell { text, details, mood, .. } = value; has_type::<Phrase>(text); has_type::<Vec<Phrase>>(details); has_type::<Mood>(mood); }
    fn Cell_traits(value: Cell) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Experiment_shape(value: &Experiment) { let Experiment { .. } = value; }
    fn Experiment_traits(value: Experiment) -> impl Send + Sync + Unpin { value }
    fn Experiment_new(a0: &Scenario, a1: u32) -> Result<Experiment, Phrase> { <Experiment>::new(a0, a1) }
    fn Experiment_is_same(a0: &Experiment, a1: &Experiment) -> bool { <Experiment>::is_same(a0, a1) }
    fn Experiment_seeds_done(a0: &Experiment) -> u32 { <Experiment>::seeds_done(a0) }
    fn Experiment_is_done(a0: &Experiment) -> bool { <Experiment>::is_done(a0) }
    fn Experiment_advance(a0: &mut Experiment) -> Result<u64, Phrase> { <Experiment>::advance(a0) }
    fn Experiment_table(a0: &Experiment) -> Option<Table> { <Experiment>::table(a0) }
    fn Experiment_scenario(a0: &Experiment, a1: usize, a2: u32, a3: &[&str]) -> Result<Scenario, Phrase> { <Experiment>::scenario(a0, a1, a2, a3) }
    fn Latencies_shape(value: &Latencies) { let Latencies { heading, sites, .. } = value; has_type::<Phrase>(heading); has_type::<Vec<Latency>>(sites); }
    fn Latencies_traits(value: Latencies) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Latency_shape(value: &Latency) { let Latency { text, total_ms, access_ms, .. } = value; has_type::<Phrase>(text); has_type::<Option<u64>>(total_ms); has_type::<Option<u64>>(access_ms); }
    fn Latency_traits(value: Latency) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Measures_shape(value: &Measures) { let Measures { writing_runs, stalled_runs, paused_runs, unchecked_runs, lost, at_risk, recovery_ms, violated, .. } = value; has_type::<Vec<usize>>(writing_runs); has_type::<usize>(stalled_runs); has_type::<usize>(paused_runs); has_type::<usize>(unchecked_runs); has_type::<usize>(lost); has_type::<usize>(at_risk); has_type::<Option<Spread>>(recovery_ms); has_type::<Option<&'static str>>(violated); }
    fn Measures_traits(value: Measures) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Mood_shape(value: &Mood) { match value {
        Mood::Plain => {}
        Mood::Good => {}
        Mood::Mixed => {}
        Mood::Bad => {}
        _ => {}
    } }
    fn Mood_traits(value: Mood) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Row_shape(value: &Row) { let Row { fault, site, name, cells, measures, seed, narration, healthy, latencies, .. } = value; has_type::<&'static str>(fault); has_type::<Option<usize>>(site); has_type::<Phrase>(name); has_type::<Vec<Cell>>(cells); has_type::<Measures>(measures); has_type::<u32>(seed); has_type::<Vec<Phrase>>(narration); has_type::<Latencies>(healthy); has_type::<Latencies>(latencies); }
    fn Row_traits(value: Row) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    const fn SEEDS_type() { has_type::<u32>(const { &SEEDS }); }
    const fn SEEDS_MAX_type() { has_type::<u32>(const { &SEEDS_MAX }); }
    fn Spread_shape(value: &Spread) { let Spread { min, median, max, .. } = value; has_type::<u64>(min); has_type::<u64>(median); has_type::<u64>(max); }
    fn Spread_traits(value: Spread) -> impl Clone + Copy + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Table_shape(value: &Table) { let Table { headings, rows, sites, latencies, remarks, runs, .. } = value; has_type::<Vec<Phrase>>(headings); has_type::<Vec<Row>>(rows); has_type::<Vec<String>>(sites); has_type::<Latencies>(latencies); has_type::<Vec<Phrase>>(remarks); has_type::<u32>(runs); }
    fn Table_traits(value: Table) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
}

mod in_experiments_partition_cost {
    use crate::released::frozen::has_type;
    use consensus_playground::experiments::partition_cost::{Tradeoff, tradeoff};
    use consensus_playground::scenario::{Scenario};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Tradeoff_shape(value: &Tradeoff) { let Tradeoff { asked, answered, reads, fresh } = value; has_type::<u32>(asked); has_type::<u32>(answered); has_type::<u32>(reads); has_type::<u32>(fresh); }
    fn Tradeoff_traits(value: Tradeoff) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn tradeoff_call(a0: &Scenario, a1: u16) -> Result<Tradeoff, String> { tradeoff(a0, a1) }
}

mod in_experiments_survey {
    use crate::released::frozen::has_type;
    use consensus_playground::experiments::survey::{ReadsAfter, Survey, survey};
    use consensus_playground::scenario::{Scenario};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn ReadsAfter_shape(value: &ReadsAfter) { let ReadsAfter { wait_ms, reads, stale } = value; has_type::<u64>(wait_ms); has_type::<u32>(reads); has_type::<u32>(stale); }
    fn ReadsAfter_traits(value: ReadsAfter) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Survey_shape(value: &Survey) { let Survey { writes_ms, reads_ms, staleness } = value; has_type::<Vec<u64>>(writes_ms); has_type::<Vec<u64>>(reads_ms); has_type::<Vec<ReadsAfter>>(staleness); }
    fn Survey_traits(value: Survey) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn survey_call(a0: &Scenario, a1: u32) -> Result<Survey, String> { survey(a0, a1) }
}

mod in_experiments_sweep {
    use crate::released::frozen::has_type;
    use consensus_playground::experiments::sweep::{Sweep, SweepRun, conclusion, rules_off, sweep_seed, sweep_seed_of};
    use consensus_playground::model::caveat::{Caveat};
    use consensus_playground::model::ids::{RuleId};
    use consensus_playground::scenario::{Scenario};
    use std::fmt::{Debug};
    use stdx::conclusion::{Conclusion};
    fn Sweep_shape<'a>(value: &Sweep<'a>) { let Sweep { .. } = value; }
    fn Sweep_traits<'a>(value: Sweep<'a>) -> impl Send + Sync + Unpin { value }
    fn Sweep_new<'a>(a0: &'a Scenario, a1: &'a [RuleId]) -> Sweep<'a> { <Sweep<'a>>::new(a0, a1) }
    fn Sweep_keep_nodes<'a>(a0: &mut Sweep<'a>) { <Sweep<'a>>::keep_nodes(a0) }
    fn Sweep_keep_settings<'a>(a0: &mut Sweep<'a>) { <Sweep<'a>>::keep_settings(a0) }
    fn Sweep_run<'a>(a0: &mut Sweep<'a>, a1: u64) -> Result<SweepRun, String> { <Sweep<'a>>::run(a0, a1) }
    fn Sweep_caveats<'a>(a0: &Sweep<'a>) -> Vec<Caveat> { <Sweep<'a>>::caveats(a0) }
    fn SweepRun_shape(value: &SweepRun) { let SweepRun { seed, actions, answered, failure, scenario, judged, unjudged } = value; has_type::<u64>(seed); has_type::<u64>(actions); has_type::<usize>(answered); has_type::<Option<String>>(failure); has_type::<Option<Scenario>>(scenario); has_type::<u32>(judged); has_type::<Vec<&'static str>>(unjudged); }
    fn SweepRun_traits(value: SweepRun) -> impl Debug + Send + Sync + Unpin { value }
    fn SweepRun_is_beyond_budget(a0: &SweepRun) -> bool { <SweepRun>::is_beyond_budget(a0) }
    fn conclusion_call<'a>(a0: impl IntoIterator<Item = (u64, &'a str)>, a1: u64, a2: &[Caveat]) -> Conclusion { conclusion(a0, a1, a2) }
    fn rules_off_call(a0: &Scenario) -> Vec<RuleId> { rules_off(a0) }
    fn sweep_seed_call(a0: u8, a1: u64, a2: &[RuleId]) -> Result<SweepRun, String> { sweep_seed(a0, a1, a2) }
    fn sweep_seed_of_call(a0: &Scenario, a1: u64, a2: &[RuleId]) -> Result<SweepRun, String> { sweep_seed_of(a0, a1, a2) }
}

mod in_explore {
    use crate::released::frozen::has_type;
    use consensus_playground::explore::{ANSWERED, After, Breadth, CONVERGED, Caption, Counts, Evidence, Exploration, ExplorationView, Finding, FoundRun, Goal, HandlerReport, Hints, Hunt, Ladder, Limits, Move, OFFERS_MAX, PRUNED, Plan, Progress, Properties, PropertyReport, Pruned, Reductions, Request, Search, SearchFacts, SearchOptions, SearchReport, Situation, Space, Story, Strategy, Threads, UNREPAIRED, Visit, VisitAwake, Visited, WAIT_MS, Way, Worlds, add_second_client, after, begin, goal_of, hunt, hunts, is_endless, minimise, open, options, run_along, run_caveats, run_of, search_caveats, search_report, searchable, tell, tell_with, with_cycles, worlds_after};
    use consensus_playground::model::action::{Action, ActionKind};
    use consensus_playground::model::budget::{Budget};
    use consensus_playground::model::caveat::{Caveat};
    use consensus_playground::model::ids::{ClientId, NodeId};
    use consensus_playground::model::operation::{Operation};
    use consensus_playground::protocol::{Sheet};
    use consensus_playground::scenario::expect::{Expectation};
    use consensus_playground::scenario::{Language, Scenario};
    use consensus_playground::world::{Refusal, Violation, World};
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    const fn ANSWERED_type() { has_type::<&str>(const { &ANSWERED }); }
    fn After_shape(value: &After) { let After { text, state, same, sent, violated } = value; has_type::<String>(text); has_type::<String>(state); has_type::<bool>(same); has_type::<usize>(sent); has_type::<Vec<&'static str>>(violated); }
    fn After_traits(value: After) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Breadth_shape<S: Space>(value: &Breadth<S>) { let Breadth { .. } = value; }
    fn Breadth_traits<S: Space>(value: Breadth<S>) -> impl Send where S: Send, <S as Space>::State: Send { value }
    fn Breadth_traits1<S: Space>(value: Breadth<S>) -> impl Sync where S: Sync, <S as Space>::State: Sync { value }
    fn Breadth_traits2<S: Space>(value: Breadth<S>) -> impl Unpin where S: Unpin, <S as Space>::State: Unpin { value }
    fn Breadth_traits3<S: Space>(value: Breadth<S>) -> impl UnwindSafe where S: UnwindSafe, <S as Space>::State: UnwindSafe { value }
    fn Breadth_traits4<S: Space>(value: Breadth<S>) -> impl RefUnwindSafe where S: RefUnwindSafe, <S as Space>::State: RefUnwindSafe { value }
    fn Breadth_traits5<S: Space>(value: Breadth<S>) -> impl Search<S> { value }
    fn Breadth_new<S: Space>(a0: S, a1: Limits) -> Breadth<S> { <Breadth<S>>::new(a0, a1) }
    fn Breadth_space<'this, S: Space>(a0: &'this Breadth<S>) -> &'this S { <Breadth<S>>::space(a0) }
    fn Breadth_counts<S: Space>(a0: &Breadth<S>) -> Counts { <Breadth<S>>::counts(a0) }
    fn Breadth_finding<'this, S: Space>(a0: &'this Breadth<S>) -> Option<&'this Finding> { <Breadth<S>>::finding(a0) }
    fn Breadth_progress<S: Space>(a0: &Breadth<S>) -> Progress { <Breadth<S>>::progress(a0) }
    fn Breadth_advance<S: Space>(a0: &mut Breadth<S>, a1: u64) -> Progress { <Breadth<S>>::advance(a0, a1) }
    fn Breadth_run<S: Space>(a0: &Breadth<S>) -> Option<(S::State, Vec<S::Step>)> { <Breadth<S>>::run(a0) }
    fn Breadth_run_to<S: Space>(a0: &Breadth<S>, a1: u64) -> Option<(S::State, Vec<S::Step>)> { <Breadth<S>>::run_to(a0, a1) }
    const fn CONVERGED_type() { has_type::<&str>(const { &CONVERGED }); }
    fn Caption_shape(value: &Caption) { let Caption { language, title, note } = value; has_type::<Language>(language); has_type::<String>(title); has_type::<String>(note); }
    fn Caption_traits(value: Caption) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Counts_shape(value: &Counts) { let Counts { distinct, generated, depth, frontier, frontier_max, pruned, table_bytes } = value; has_type::<u64>(distinct); has_type::<u64>(generated); has_type::<u32>(depth); has_type::<u64>(frontier); has_type::<u64>(frontier_max); has_type::<Pruned>(pruned); has_type::<u64>(table_bytes); }
    fn Counts_traits(value: Counts) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Counts_expected_collisions_millionths(a0: &Counts) -> u64 { <Counts>::expected_collisions_millionths(a0) }
    fn Evidence_shape(value: &Evidence) { let Evidence { .. } = value; }
    fn Evidence_traits(value: Evidence) -> impl Clone + Debug + Default + Send + Serialize + Sync + Unpin { value }
    fn Evidence_traits1<'de>(value: Evidence) -> impl Deserialize<'de> { value }
    fn Evidence_add(a0: &mut Evidence, a1: Evidence) { <Evidence>::add(a0, a1) }
    fn Evidence_judged(a0: &Evidence) -> usize { <Evidence>::judged(a0) }
    fn Evidence_undecided<'this>(a0: &'this Evidence) -> impl Iterator<Item = &'this str> { <Evidence>::undecided(a0) }
    struct ExplorationRequired<T>(T);
    impl<OwnMarker> Exploration for ExplorationRequired<(OwnMarker,)> {
        fn advance(self: &mut Self, _: u64) -> Progress { unreachable!() }
        fn view(self: &Self) -> ExplorationView { unreachable!() }
        fn run(self: &Self) -> Result<Option<FoundRun>, String> { unreachable!() }
        fn scenario(self: &Self) -> &Scenario { unreachable!() }
    }
    struct ExplorationWhole<T>(T);
    impl<OwnMarker> Exploration for ExplorationWhole<(OwnMarker,)> {
        fn advance(self: &mut Self, _: u64) -> Progress { unreachable!() }
        fn view(self: &Self) -> ExplorationView { unreachable!() }
        fn run(self: &Self) -> Result<Option<FoundRun>, String> { unreachable!() }
        fn scenario(self: &Self) -> &Scenario { unreachable!() }
        fn caveats(self: &Self) -> Vec<Caveat> { unreachable!() }
        fn report(self: &Self) -> Option<SearchReport> { unreachable!() }
    }
    fn Exploration_object(_: &dyn Exploration) {}
    fn ExplorationView_shape(value: &ExplorationView) { let ExplorationView { progress, distinct, generated, depth, frontier, table_bytes, pruned, collisions_millionths, budget, search, judged, property, why } = value; has_type::<&'static str>(progress); has_type::<u64>(distinct); has_type::<u64>(generated); has_type::<u32>(depth); has_type::<u64>(frontier); has_type::<u64>(table_bytes); has_type::<Vec<u64>>(pruned); has_type::<u64>(collisions_millionths); has_type::<String>(budget); has_type::<&'static str>(search); has_type::<(u64, u64)>(judged); has_type::<Option<String>>(property); has_type::<Option<String>>(why); }
    fn ExplorationView_traits(value: ExplorationView) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Finding_shape(value: &Finding) { match value {
        Finding::Violation { property, why } => { has_type::<String>(property); has_type::<String>(why); }
        Finding::Goal => {}
    } }
    fn Finding_traits(value: Finding) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn FoundRun_shape(value: &FoundRun) { let FoundRun { actions, finding, goal } = value; has_type::<Vec<Action>>(actions); has_type::<Finding>(finding); has_type::<Vec<Goal>>(goal); }
    fn FoundRun_traits(value: FoundRun) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn FoundRun_loop_start(a0: &FoundRun) -> Option<usize> { <FoundRun>::loop_start(a0) }
    fn Goal_shape(value: &Goal) { match value {
        Goal::Expect(f0) => { has_type::<Expectation>(f0); }
        Goal::Leaders(f0) => { has_type::<u16>(f0); }
        Goal::Candidates(f0) => { has_type::<u16>(f0); }
    } }
    fn Goal_traits(value: Goal) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Goal_is_reached(a0: &Goal, a1: &World) -> bool { <Goal>::is_reached(a0, a1) }
    fn HandlerReport_shape(value: &HandlerReport) { let HandlerReport { name, line, count, .. } = value; has_type::<String>(name); has_type::<u32>(line); has_type::<u64>(count); }
    fn HandlerReport_traits(value: HandlerReport) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    struct HintsRequired<T>(T);
    impl<OwnMarker> Hints for HintsRequired<(OwnMarker,)> where Self: Space {
        fn names(self: &Self, _: &Self::Step) -> [u64; 2] { unreachable!() }
        fn nearness(self: &Self, _: &Self::State) -> Option<u32> { unreachable!() }
        fn is_forbidden(self: &Self, _: &Self::State) -> bool { unreachable!() }
        fn outline(self: &Self, _: &Self::State) -> u64 { unreachable!() }
    }
    fn Hints_supertraits<Own: Hints>(value: Own) -> impl Space { value }
    fn Hunt_shape<'a>(value: &Hunt<'a>) { let Hunt { protocol, rule, is_larger, text, request, property, length, .. } = value; has_type::<&'a str>(protocol); has_type::<&'a str>(rule); has_type::<bool>(is_larger); has_type::<String>(text); has_type::<Vec<&'a str>>(request); has_type::<Option<&'a str>>(property); has_type::<u32>(length); }
    fn Hunt_traits<'a>(value: Hunt<'a>) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Hunt_control<'a>(a0: &Hunt<'a>) -> String { <Hunt<'a>>::control(a0) }
    fn Hunt_is_about<'a>(a0: &Hunt<'a>, a1: &Scenario) -> bool { <Hunt<'a>>::is_about(a0, a1) }
    fn Hunt_request<'a>(a0: &Hunt<'a>) -> String { <Hunt<'a>>::request(a0) }
    fn Hunt_found<'a>(a0: &Hunt<'a>) -> &'a str { <Hunt<'a>>::found(a0) }
    fn Ladder_shape(value: &Ladder) { let Ladder { .. } = value; }
    fn Ladder_traits(value: Ladder) -> impl Clone + Copy + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ladder_new(a0: Budget) -> Ladder { <Ladder>::new(a0) }
    fn Ladder_first(a0: Ladder) -> Budget { <Ladder>::first(a0) }
    fn Ladder_after(a0: Ladder, a1: Budget) -> Option<Budget> { <Ladder>::after(a0, a1) }
    fn Ladder_up_to_target(a0: Ladder) -> Vec<Budget> { <Ladder>::up_to_target(a0) }
    fn Ladder_covers(a0: Budget, a1: Budget) -> bool { <Ladder>::covers(a0, a1) }
    fn Limits_shape(value: &Limits) { let Limits { states, depth } = value; has_type::<u64>(states); has_type::<u32>(depth); }
    fn Limits_traits(value: Limits) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Move_shape(value: &Move) { match value {
        Move::Deliver(f0) => { has_type::<u64>(f0); }
        Move::Drop(f0) => { has_type::<u64>(f0); }
        Move::Duplicate(f0) => { has_type::<u64>(f0); }
        Move::Call { client, node, offer } => { has_type::<ClientId>(client); has_type::<NodeId>(node); has_type::<u8>(offer); }
        Move::Wait => {}
        Move::Act(f0) => { has_type::<ActionKind>(f0); }
    } }
    fn Move_traits(value: Move) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn OFFERS_MAX_type() { has_type::<usize>(const { &OFFERS_MAX }); }
    const fn PRUNED_type() { has_type::<[&str; 6]>(const { &PRUNED }); }
    fn Plan_shape(value: &Plan) { let Plan { budget, offers, acts, silent_timers, asks_leaders, is_timely, wait_ms, reductions, goal, properties } = value; has_type::<Budget>(budget); has_type::<Vec<Operation>>(offers); has_type::<Vec<ActionKind>>(acts); has_type::<u64>(silent_timers); has_type::<bool>(asks_leaders); has_type::<bool>(is_timely); has_type::<u32>(wait_ms); has_type::<Reductions>(reductions); has_type::<Vec<Goal>>(goal); has_type::<Properties>(properties); }
    fn Plan_traits(value: Plan) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Plan_usual(a0: &Sheet) -> Plan { <Plan>::usual(a0) }
    fn Progress_shape(value: &Progress) { match value {
        Progress::Running => {}
        Progress::Exhausted => {}
        Progress::Found => {}
        Progress::StatesReached => {}
        Progress::DepthReached => {}
    } }
    const _: () = assert!(Progress::Running as i128 == 0 && Progress::Exhausted as i128 == 1 && Progress::Found as i128 == 2 && Progress::StatesReached as i128 == 3 && Progress::DepthReached as i128 == 4);
    fn Progress_traits(value: Progress) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Progress_word(a0: Progress) -> &'static str { <Progress>::word(a0) }
    fn Properties_shape(value: &Properties) { let Properties { invariants, answered, unrepaired, converged, .. } = value; has_type::<bool>(invariants); has_type::<bool>(answered); has_type::<bool>(unrepaired); has_type::<bool>(converged); }
    fn Properties_traits(value: Properties) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Properties_USUAL() { has_type::<Properties>(&<Properties>::USUAL); }
    fn Properties_NONE() { has_type::<Properties>(&<Properties>::NONE); }
    fn Properties_names(a0: Properties) -> impl Iterator<Item = &'static str> { <Properties>::names(a0) }
    fn Properties_words() -> impl Iterator<Item = &'static str> { <Properties>::words() }
    fn Properties_add(a0: &mut Properties, a1: &str) -> bool { <Properties>::add(a0, a1) }
    fn Properties_has_models(a0: &Properties) -> bool { <Properties>::has_models(a0) }
    fn PropertyReport_shape(value: &PropertyReport) { let PropertyReport { name, kind, text, line, verdict, .. } = value; has_type::<String>(name); has_type::<&'static str>(kind); has_type::<String>(text); has_type::<u32>(line); has_type::<&'static str>(verdict); }
    fn PropertyReport_traits(value: PropertyReport) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Pruned_shape(value: &Pruned) { let Pruned { dead, idle, equal, reordered, budget, depth } = value; has_type::<u64>(dead); has_type::<u64>(idle); has_type::<u64>(equal); has_type::<u64>(reordered); has_type::<u64>(budget); has_type::<u64>(depth); }
    fn Pruned_traits(value: Pruned) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Pruned_add(a0: &mut Pruned, a1: Pruned) { <Pruned>::add(a0, a1) }
    fn Reductions_shape(value: &Reductions) { let Reductions { dead, idle, equal, clients, prompt, symmetry, values, sleep } = value; has_type::<bool>(dead); has_type::<bool>(idle); has_type::<bool>(equal); has_type::<bool>(clients); has_type::<bool>(prompt); has_type::<bool>(symmetry); has_type::<bool>(values); has_type::<bool>(sleep); }
    fn Reductions_traits(value: Reductions) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Reductions_ALL() { has_type::<Reductions>(&<Reductions>::ALL); }
    fn Reductions_USUAL() { has_type::<Reductions>(&<Reductions>::USUAL); }
    fn Reductions_NONE() { has_type::<Reductions>(&<Reductions>::NONE); }
    fn Reductions_NAMES() { has_type::<[&'static str; 7]>(&<Reductions>::NAMES); }
    fn Reductions_switch<'this>(a0: &'this mut Reductions, a1: &str) -> Option<&'this mut bool> { <Reductions>::switch(a0, a1) }
    fn Request_shape(value: &Request) { let Request { plan, way, limits, .. } = value; has_type::<Plan>(plan); has_type::<Way>(way); has_type::<Limits>(limits); }
    fn Request_traits(value: Request) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Request_usual(a0: &Scenario) -> Request { <Request>::usual(a0) }
    fn Request_dropped_budget(a0: &Request, a1: &Scenario) -> Option<Caveat> { <Request>::dropped_budget(a0, a1) }
    fn Request_parse(a0: &Scenario, a1: &str) -> Result<Request, String> { <Request>::parse(a0, a1) }
    fn Request_set(a0: &mut Request, a1: &Scenario, a2: &str, a3: &str) -> Result<(), String> { <Request>::set(a0, a1, a2, a3) }
    struct SearchRequired<T>(T);
    impl<S: Space, OwnMarker> Search<S> for SearchRequired<(OwnMarker,)> {
        fn go_on(self: &mut Self) { unreachable!() }
        fn progress(self: &Self) -> Progress { unreachable!() }
        fn space(self: &Self) -> &S { unreachable!() }
        fn counts(self: &Self) -> Counts { unreachable!() }
        fn finding(self: &Self) -> Option<&Finding> { unreachable!() }
        fn run(self: &Self) -> Option<(S::State, Vec<S::Step>)> { unreachable!() }
    }
    struct SearchWhole<T>(T);
    impl<S: Space, OwnMarker> Search<S> for SearchWhole<(OwnMarker,)> {
        fn go_on(self: &mut Self) { unreachable!() }
        fn advance(self: &mut Self, _: u64) -> Progress { unreachable!() }
        fn progress(self: &Self) -> Progress { unreachable!() }
        fn space(self: &Self) -> &S { unreachable!() }
        fn counts(self: &Self) -> Counts { unreachable!() }
        fn finding(self: &Self) -> Option<&Finding> { unreachable!() }
        fn run(self: &Self) -> Option<(S::State, Vec<S::Step>)> { unreachable!() }
    }
    fn Search_object<S: Space>(_: &dyn Search<S>) {}
    fn SearchFacts_shape(value: &SearchFacts) { let SearchFacts { .. } = value; }
    fn SearchFacts_traits(value: SearchFacts) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn SearchFacts_new(a0: Progress, a1: u64, a2: Option<Finding>, a3: Option<SearchReport>, a4: Vec<Caveat>) -> SearchFacts { <SearchFacts>::new(a0, a1, a2, a3, a4) }
    fn SearchFacts_of(a0: &dyn Exploration) -> SearchFacts { <SearchFacts>::of(a0) }
    fn SearchFacts_cut_short(a0: SearchFacts, a1: Option<(&'static str, String)>) -> SearchFacts { <SearchFacts>::cut_short(a0, a1) }
    fn SearchFacts_conclusion(a0: &SearchFacts) -> Conclusion { <SearchFacts>::conclusion(a0) }
    fn SearchOptions_shape(value: &SearchOptions) { let SearchOptions { budget, offers, timers, wait_ms, seed, states, searches, properties, reductions, unusual } = value; has_type::<Vec<(&'static str, u8)>>(budget); has_type::<Vec<String>>(offers); has_type::<Vec<&'static str>>(timers); has_type::<u32>(wait_ms); has_type::<u64>(seed); has_type::<u64>(states); has_type::<[&'static str; 6]>(searches); has_type::<Vec<&'static str>>(properties); has_type::<&'static [&'static str]>(reductions); has_type::<Vec<&'static str>>(unusual); }
    fn SearchOptions_traits(value: SearchOptions) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn SearchReport_shape(value: &SearchReport) { let SearchReport { properties, assumptions, not_tried, budget, absent_kinds, budget_sentences, handlers, unreached_lines, is_sampled, .. } = value; has_type::<Vec<PropertyReport>>(properties); has_type::<Vec<String>>(assumptions); has_type::<Vec<String>>(not_tried); has_type::<Vec<(&'static str, u8)>>(budget); has_type::<Vec<&'static str>>(absent_kinds); has_type::<Vec<String>>(budget_sentences); has_type::<Vec<HandlerReport>>(handlers); has_type::<Vec<u32>>(unreached_lines); has_type::<bool>(is_sampled); }
    fn SearchReport_traits(value: SearchReport) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn SearchReport_unreached<'a>(a0: &SearchReport, a1: &'a [Caveat]) -> Vec<&'a Caveat> { <SearchReport>::unreached(a0, a1) }
    fn Situation_shape(value: &Situation) { let Situation { .. } = value; }
    fn Situation_traits(value: Situation) -> impl Clone + Send + Sync + Unpin { value }
    fn Situation_left(a0: &Situation) -> Budget { <Situation>::left(a0) }
    fn Situation_called(a0: &Situation) -> u32 { <Situation>::called(a0) }
    fn Situation_world(a0: &Situation) -> World { <Situation>::world(a0) }
    struct SpaceRequired<T>(T);
    impl<OwnState: Clone, OwnStep: Clone + Debug, OwnMarker> Space for SpaceRequired<(OwnState, OwnStep, OwnMarker,)> {
        type State = OwnState;
        type Step = OwnStep;
        fn initial(self: &Self) -> Vec<Self::State> { unreachable!() }
        fn successors(self: &Self, _: &Self::State, _: Visit<'_, Self>) -> Pruned { unreachable!() }
        fn fingerprint(self: &Self, _: &Self::State) -> u64 { unreachable!() }
        fn finding(self: &Self, _: &Self::State) -> Option<Finding> { unreachable!() }
    }
    struct SpaceWhole<T>(T);
    impl<OwnState: Clone, OwnStep: Clone + Debug, OwnMarker> Space for SpaceWhole<(OwnState, OwnStep, OwnMarker,)> {
        type State = OwnState;
        type Step = OwnStep;
        fn initial(self: &Self) -> Vec<Self::State> { unreachable!() }
        fn successors(self: &Self, _: &Self::State, _: Visit<'_, Self>) -> Pruned { unreachable!() }
        fn awake(self: &Self, _: &Self::State, _: &[u64], _: VisitAwake<'_, Self>) -> Pruned { unreachable!() }
        fn set_counting(self: &Self, _: bool) { unreachable!() }
        fn prefetch(self: &Self, _: &[(u64, Self::State)]) { unreachable!() }
        fn fingerprint(self: &Self, _: &Self::State) -> u64 { unreachable!() }
        fn finding(self: &Self, _: &Self::State) -> Option<Finding> { unreachable!() }
    }
    fn Space_State<Own: Space>(value: Own::State) -> impl Clone { value }
    fn Space_Step<Own: Space>(value: Own::Step) -> impl Clone + Debug { value }
    fn Space_object(_: &dyn Space<State = (), Step = ()>) {}
    fn Story_shape(value: &Story) { let Story { scenario, text, link, lines } = value; has_type::<Scenario>(scenario); has_type::<String>(text); has_type::<String>(link); has_type::<Vec<String>>(lines); }
    fn Story_traits(value: Story) -> impl Clone + Debug + Send + Serialize + Sync + Unpin { value }
    fn Strategy_shape(value: &Strategy) { match value {
        Strategy::Breadth => {}
        Strategy::Depth => {}
        Strategy::Deepening => {}
        Strategy::Random => {}
        Strategy::Swarm => {}
        Strategy::Guided => {}
    } }
    const _: () = assert!(Strategy::Breadth as i128 == 0 && Strategy::Depth as i128 == 1 && Strategy::Deepening as i128 == 2 && Strategy::Random as i128 == 3 && Strategy::Swarm as i128 == 4 && Strategy::Guided as i128 == 5);
    fn Strategy_traits(value: Strategy) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Strategy_WORDS() { has_type::<[(Strategy, &'static str); 6]>(&<Strategy>::WORDS); }
    fn Strategy_of_word(a0: &str) -> Option<Strategy> { <Strategy>::of_word(a0) }
    fn Strategy_word(a0: Strategy) -> &'static str { <Strategy>::word(a0) }
    fn Strategy_finds_shortest(a0: Strategy) -> bool { <Strategy>::finds_shortest(a0) }
    fn Threads_shape<S: Space>(value: &Threads<S>) { let Threads { .. } = value; }
    fn Threads_traits<S: Space>(value: Threads<S>) -> impl Send where S: Send, <S as Space>::State: Send { value }
    fn Threads_traits1<S: Space>(value: Threads<S>) -> impl Sync where S: Sync, <S as Space>::State: Sync { value }
    fn Threads_traits2<S: Space>(value: Threads<S>) -> impl Unpin where S: Unpin, <S as Space>::State: Unpin { value }
    fn Threads_traits3<S: Space>(value: Threads<S>) -> impl UnwindSafe where S: UnwindSafe, <S as Space>::State: UnwindSafe { value }
    fn Threads_traits4<S: Space>(value: Threads<S>) -> impl RefUnwindSafe where S: RefUnwindSafe, <S as Space>::State: RefUnwindSafe { value }
    fn Threads_traits5<S: Space>(value: Threads<S>) -> impl Search<S> { value }
    fn Threads_new<S: Space>(a0: S, a1: Limits, a2: usize) -> Threads<S> { <Threads<S>>::new(a0, a1, a2) }
    const fn UNREPAIRED_type() { has_type::<&str>(const { &UNREPAIRED }); }
    fn Visit_alias<'a, S>(value: &Visit<'a, S>) where S: Space { has_type::<&'a mut dyn FnMut(&<S as Space>::Step, u64, &mut dyn FnMut() -> <S as Space>::State) -> bool>(value); }
    fn VisitAwake_alias<'a, S>(value: &VisitAwake<'a, S>) where S: Space { has_type::<&'a mut dyn FnMut(&<S as Space>::Step, u64, &mut dyn FnMut() -> <S as Space>::State, &dyn Fn() -> Vec<u64>) -> bool>(value); }
    fn Visited_shape(value: &Visited) { let Visited { .. } = value; }
    fn Visited_traits(value: Visited) -> impl Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Visited_len(a0: &Visited) -> u64 { <Visited>::len(a0) }
    fn Visited_is_empty(a0: &Visited) -> bool { <Visited>::is_empty(a0) }
    fn Visited_bytes(a0: &Visited) -> u64 { <Visited>::bytes(a0) }
    fn Visited_insert(a0: &mut Visited, a1: u64, a2: u64) -> bool { <Visited>::insert(a0, a1, a2) }
    fn Visited_parent(a0: &Visited, a1: u64) -> Option<u64> { <Visited>::parent(a0, a1) }
    const fn WAIT_MS_type() { has_type::<u32>(const { &WAIT_MS }); }
    fn Way_shape(value: &Way) { let Way { strategy, seed } = value; has_type::<Strategy>(strategy); has_type::<u64>(seed); }
    fn Way_traits(value: Way) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Worlds_shape(value: &Worlds) { let Worlds { .. } = value; }
    fn Worlds_traits(value: Worlds) -> impl Hints + Send + Space<State = Situation, Step = Move> + Sync + Unpin { value }
    fn Worlds_take_over(a0: &Worlds, a1: &Evidence) { <Worlds>::take_over(a0, a1) }
    fn Worlds_actions(a0: &Worlds, a1: &[Move]) -> Option<Vec<Action>> { <Worlds>::actions(a0, a1) }
    fn Worlds_new(a0: World, a1: Plan) -> Worlds { <Worlds>::new(a0, a1) }
    fn Worlds_origin<'this>(a0: &'this Worlds) -> &'this World { <Worlds>::origin(a0) }
    fn Worlds_plan<'this>(a0: &'this Worlds) -> &'this Plan { <Worlds>::plan(a0) }
    fn Worlds_liveness_evidence(a0: &Worlds) -> Evidence { <Worlds>::liveness_evidence(a0) }
    fn Worlds_judged(a0: &Worlds) -> (u64, u64, Option<String>) { <Worlds>::judged(a0) }
    fn Worlds_judged_histories(a0: &Worlds) -> Vec<(u64, Option<String>)> { <Worlds>::judged_histories(a0) }
    fn Worlds_evidence(a0: &Worlds) -> Evidence { <Worlds>::evidence(a0) }
    fn Worlds_ignored<'this>(a0: &'this Worlds) -> &'this [Violation] { <Worlds>::ignored(a0) }
    fn Worlds_finding_in(a0: &Worlds, a1: &World) -> Option<Finding> { <Worlds>::finding_in(a0, a1) }
    fn add_second_client_call(a0: &mut Scenario) { add_second_client(a0) }
    fn after_call(a0: &World, a1: ActionKind) -> Result<After, Refusal> { after(a0, a1) }
    fn begin_call<S: Hints + 'static>(a0: S, a1: Way, a2: Limits) -> Box<dyn Search<S>> { begin::<S>(a0, a1, a2) }
    fn goal_of_call(a0: &str, a1: &Scenario) -> Result<Goal, String> { goal_of(a0, a1) }
    fn hunt_call(a0: &str, a1: &str) -> Result<Option<Hunt<'static>>, String> { hunt(a0, a1) }
    fn hunts_call() -> Result<Vec<Hunt<'static>>, String> { hunts() }
    fn is_endless_call(a0: &Worlds, a1: &Counts, a2: Limits) -> bool { is_endless(a0, a1, a2) }
    fn minimise_call(a0: &Worlds, a1: &[Action]) -> Vec<Action> { minimise(a0, a1) }
    fn open_call(a0: &Scenario, a1: &str) -> Result<Box<dyn Exploration>, String> { open(a0, a1) }
    fn options_call(a0: &Scenario) -> SearchOptions { options(a0) }
    fn run_along_call<S: Space>(a0: &S, a1: Vec<u64>) -> Option<(S::State, Vec<S::Step>)> { run_along::<S>(a0, a1) }
    fn run_caveats_call(a0: &Worlds, a1: &FoundRun) -> Vec<Caveat> { run_caveats(a0, a1) }
    fn run_of_call(a0: &dyn Search<Worlds>) -> Result<Option<FoundRun>, String> { run_of(a0) }
    fn search_caveats_call(a0: &Worlds, a1: &Evidence) -> Vec<Caveat> { search_caveats(a0, a1) }
    fn search_report_call(a0: &Worlds, a1: &Evidence, a2: Progress, a3: Option<&Finding>) -> SearchReport { search_report(a0, a1, a2, a3) }
    fn searchable_call(a0: &Scenario) -> Scenario { searchable(a0) }
    fn tell_call(a0: &Scenario, a1: &FoundRun) -> Result<Story, String> { tell(a0, a1) }
    fn tell_with_call(a0: &Scenario, a1: &FoundRun, a2: Option<&Caption>) -> Result<Story, String> { tell_with(a0, a1, a2) }
    fn with_cycles_call(a0: Box<dyn Search<Worlds>>, a1: Limits) -> Box<dyn Search<Worlds>> { with_cycles(a0, a1) }
    fn worlds_after_call(a0: &Scenario, a1: Plan) -> Result<Worlds, String> { worlds_after(a0, a1) }
}

mod in_explore_spec {
    use crate::released::frozen::has_type;
    use consensus_playground::explore::spec::{Model, ModelSpace, Packed, PaxosModel, TwoPhaseCommitModel};
    use consensus_playground::explore::{Hints, Space};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    struct ModelRequired<T>(T);
    impl<OwnMarker> Model for ModelRequired<(OwnMarker,)> where Self: Sync {
        fn initial(self: &Self) -> Packed { unreachable!() }
        fn actions(self: &Self, _: Packed, _: &mut dyn FnMut(String, Packed)) { unreachable!() }
        fn violated(self: &Self, _: Packed) -> Option<(&'static str, String)> { unreachable!() }
    }
    fn Model_supertraits<Own: Model>(value: Own) -> impl Sync { value }
    fn Model_object(_: &dyn Model) {}
    fn ModelSpace_shape(value: &ModelSpace) { let ModelSpace(f0) = value; has_type::<Box<dyn Model>>(f0); }
    fn ModelSpace_traits(value: ModelSpace) -> impl Hints + Space<State = u128, Step = String> + Sync + Unpin { value }
    fn Packed_alias(value: &Packed) { has_type::<u128>(value); }
    fn PaxosModel_shape(value: &PaxosModel) { let PaxosModel { .. } = value; }
    fn PaxosModel_traits(value: PaxosModel) -> impl Clone + Debug + Model + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn PaxosModel_new(a0: u32, a1: u32, a2: u32) -> Result<PaxosModel, String> { <PaxosModel>::new(a0, a1, a2) }
    fn TwoPhaseCommitModel_shape(value: &TwoPhaseCommitModel) { let TwoPhaseCommitModel { .. } = value; }
    fn TwoPhaseCommitModel_traits(value: TwoPhaseCommitModel) -> impl Clone + Debug + Model + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TwoPhaseCommitModel_new(a0: u32) -> Result<TwoPhaseCommitModel, String> { <TwoPhaseCommitModel>::new(a0) }
}

mod in_history {
    use crate::released::frozen::has_type;
    use consensus_playground::history::{Staleness, can_judge, from_run, from_world, judge_is_ready, judge_run, set_judge, staleness};
    use consensus_playground::model::history::{OperationRecord};
    use consensus_playground::model::initial_data::{Past};
    use consensus_playground::world::{World};
    use consistency::history::{History, Object};
    use consistency::{Model, Verdict};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Staleness_shape(value: &Staleness) { let Staleness { reads, stale, behind_most } = value; has_type::<u32>(reads); has_type::<u32>(stale); has_type::<u32>(behind_most); }
    fn Staleness_traits(value: Staleness) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn can_judge_call() -> bool { can_judge() }
    fn from_run_call(a0: &[OperationRecord], a1: &Past) -> Result<(History, Object), &'static str> { from_run(a0, a1) }
    fn from_world_call(a0: &World) -> Result<(History, Object), &'static str> { from_world(a0) }
    fn judge_is_ready_call() -> Result<(), &'static str> { judge_is_ready() }
    fn judge_run_call(a0: &World, a1: Model) -> Result<Verdict, &'static str> { judge_run(a0, a1) }
    fn set_judge_call() { set_judge() }
    fn staleness_call(a0: &[OperationRecord]) -> Staleness { staleness(a0) }
}

mod in_history_promise {
    use crate::released::frozen::has_type;
    use consensus_playground::history::promise::{judge_promise};
    use consensus_playground::world::{World};
    use consistency::{Model, Verdict};
    fn judge_promise_call(a0: &World) -> Result<(Model, Verdict), &'static str> { judge_promise(a0) }
}

mod in_input {
    use crate::released::frozen::has_type;
    use consensus_playground::input::{are_ours, blocks_in, check_address, protocol, run_in};
    use consensus_playground::scenario::blocks::{Blocks};
    use consensus_playground::scenario::link::{Link};
    use consensus_playground::scenario::{Scenario};
    use files::{Kind};
    fn are_ours_call(a0: &[&str]) -> Vec<bool> { are_ours(a0) }
    fn blocks_in_call(a0: Kind, a1: &str) -> Blocks { blocks_in(a0, a1) }
    fn check_address_call(a0: &str) -> Result<Option<Link>, String> { check_address(a0) }
    fn protocol_call(a0: &str) -> Option<Scenario> { protocol(a0) }
    fn run_in_call(a0: Kind, a1: &str) -> Result<Link, String> { run_in(a0, a1) }
}

mod in_input_embed {
    use crate::released::frozen::has_type;
    use consensus_playground::input::embed::{ATTRIBUTES, comparison_address, mistakes, scenario_address};
    const fn ATTRIBUTES_type() { has_type::<&[&str]>(const { &ATTRIBUTES }); }
    fn comparison_address_call(a0: &str) -> String { comparison_address(a0) }
    fn mistakes_call(a0: &[(String, String)]) -> Vec<String> { mistakes(a0) }
    fn scenario_address_call(a0: &str) -> Option<String> { scenario_address(a0) }
}

mod in_input_find {
    use crate::released::frozen::has_type;
    use consensus_playground::input::find::{Claim, Found, claims};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Claim_shape(value: &Claim) { match value {
        Claim::Text { text, is_block } => { has_type::<String>(text); has_type::<bool>(is_block); }
        Claim::Address(f0) => { has_type::<String>(f0); }
        Claim::Mistake(f0) => { has_type::<String>(f0); }
        _ => {}
    } }
    fn Claim_traits(value: Claim) -> impl Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Found_shape(value: &Found) { let Found { line, column, claim, .. } = value; has_type::<usize>(line); has_type::<usize>(column); has_type::<Claim>(claim); }
    fn Found_traits(value: Found) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn claims_call(a0: &str, a1: &str) -> Vec<Found> { claims(a0, a1) }
}

mod in_lazy_modules {
    use crate::released::frozen::has_type;
    use consensus_playground::lazy_modules::{Missing, NO_JUDGE, ask_for_judge, is_loaded, set_loaded, take_missing};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Missing_shape(value: &Missing) { match value {
        Missing::Protocol(f0) => { has_type::<u8>(f0); }
        Missing::Judge => {}
    } }
    fn Missing_traits(value: Missing) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn NO_JUDGE_type() { has_type::<&str>(const { &NO_JUDGE }); }
    fn ask_for_judge_call() -> &'static str { ask_for_judge() }
    fn is_loaded_call(a0: u8) -> bool { is_loaded(a0) }
    fn set_loaded_call(a0: u8) { set_loaded(a0) }
    fn take_missing_call() -> Option<Missing> { take_missing() }
}

mod in_model_action {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{ACTION_FORMS, Action, ActionCode, ActionForm, ActionKind, Input, Inputs};
    use consensus_playground::model::ids::{ClientId, MessageId, NodeId, NodeSet, RuleId, TimerId};
    use consensus_playground::model::operation::{Operation, Text};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn ACTION_FORMS_type() { has_type::<&[ActionForm]>(const { &ACTION_FORMS }); }
    fn Action_shape(value: &Action) { let Action { at_ms, kind } = value; has_type::<u64>(at_ms); has_type::<ActionKind>(kind); }
    fn Action_traits(value: Action) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn ActionCode_shape(value: &ActionCode) { match value {
        ActionCode::Wait => {}
        ActionCode::Deliver => {}
        ActionCode::Drop => {}
        ActionCode::Duplicate => {}
        ActionCode::Delay => {}
        ActionCode::Fire => {}
        ActionCode::Crash => {}
        ActionCode::Restart => {}
        ActionCode::Pause => {}
        ActionCode::Resume => {}
        ActionCode::LoseDisk => {}
        ActionCode::HoldDisk => {}
        ActionCode::SyncDisk => {}
        ActionCode::Cut => {}
        ActionCode::Partition => {}
        ActionCode::Heal => {}
        ActionCode::HealAll => {}
        ActionCode::SetClockRate => {}
        ActionCode::JumpClock => {}
        ActionCode::SetRule => {}
        ActionCode::Invoke => {}
        ActionCode::Retry => {}
        ActionCode::GiveUp => {}
        ActionCode::Command => {}
        ActionCode::SetRuleAt => {}
        ActionCode::Corrupt => {}
        ActionCode::Lie => {}
    } }
    const _: () = assert!(ActionCode::Wait as i128 == 0 && ActionCode::Deliver as i128 == 1 && ActionCode::Drop as i128 == 2 && ActionCode::Duplicate as i128 == 3 && ActionCode::Delay as i128 == 4 && ActionCode::Fire as i128 == 5 && ActionCode::Crash as i128 == 6 && ActionCode::Restart as i128 == 7 && ActionCode::Pause as i128 == 8 && ActionCode::Resume as i128 == 9 && ActionCode::LoseDisk as i128 == 10 && ActionCode::HoldDisk as i128 == 11 && ActionCode::SyncDisk as i128 == 12 && ActionCode::Cut as i128 == 13 && ActionCode::Partition as i128 == 14 && ActionCode::Heal as i128 == 15 && ActionCode::HealAll as i128 == 16 && ActionCode::SetClockRate as i128 == 17 && ActionCode::JumpClock as i128 == 18 && ActionCode::SetRule as i128 == 19 && ActionCode::Invoke as i128 == 20 && ActionCode::Retry as i128 == 21 && ActionCode::GiveUp as i128 == 22 && ActionCode::Command as i128 == 23 && ActionCode::SetRuleAt as i128 == 24 && ActionCode::Corrupt as i128 == 25 && ActionCode::Lie as i128 == 26);
    fn ActionCode_traits(value: ActionCode) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ActionForm_shape(value: &ActionForm) { let ActionForm { code, word, line, inputs } = value; has_type::<ActionCode>(code); has_type::<&'static str>(word); has_type::<&'static str>(line); has_type::<&'static [Input]>(inputs); }
    fn ActionForm_traits(value: ActionForm) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn ActionForm_action(a0: &ActionForm, a1: Inputs) -> ActionKind { <ActionForm>::action(a0, a1) }
    fn ActionKind_shape(value: &ActionKind) { match value {
        ActionKind::Wait => {}
        ActionKind::Deliver(f0) => { has_type::<MessageId>(f0); }
        ActionKind::Drop(f0) => { has_type::<MessageId>(f0); }
        ActionKind::Duplicate(f0) => { has_type::<MessageId>(f0); }
        ActionKind::Delay { message, by_ms } => { has_type::<MessageId>(message); has_type::<u32>(by_ms); }
        ActionKind::Fire { node, timer } => { has_type::<NodeId>(node); has_type::<TimerId>(timer); }
        ActionKind::Crash(f0) => { has_type::<NodeId>(f0); }
        ActionKind::Restart(f0) => { has_type::<NodeId>(f0); }
        ActionKind::Pause(f0) => { has_type::<NodeId>(f0); }
        ActionKind::Resume(f0) => { has_type::<NodeId>(f0); }
        ActionKind::LoseDisk(f0) => { has_type::<NodeId>(f0); }
        ActionKind::HoldDisk(f0) => { has_type::<NodeId>(f0); }
        ActionKind::SyncDisk(f0) => { has_type::<NodeId>(f0); }
        ActionKind::Cut { from, to } => { has_type::<Box<NodeSet>>(from); has_type::<Box<NodeSet>>(to); }
        ActionKind::Partition(f0) => { has_type::<Box<NodeSet>>(f0); }
        ActionKind::Heal { from, to } => { has_type::<Box<NodeSet>>(from); has_type::<Box<NodeSet>>(to); }
        ActionKind::HealAll => {}
        ActionKind::SetClockRate { node, rate_permille } => { has_type::<NodeId>(node); has_type::<u32>(rate_permille); }
        ActionKind::JumpClock { node, ahead_ms } => { has_type::<NodeId>(node); has_type::<u32>(ahead_ms); }
        ActionKind::SetRule { rule, on } => { has_type::<RuleId>(rule); has_type::<bool>(on); }
        ActionKind::SetRuleAt { node, rule, on } => { has_type::<NodeId>(node); has_type::<RuleId>(rule); has_type::<bool>(on); }
        ActionKind::Invoke { client, node, operation } => { has_type::<ClientId>(client); has_type::<Option<NodeId>>(node); has_type::<Operation>(operation); }
        ActionKind::Retry(f0) => { has_type::<ClientId>(f0); }
        ActionKind::GiveUp(f0) => { has_type::<ClientId>(f0); }
        ActionKind::Command { node, command, argument } => { has_type::<NodeId>(node); has_type::<u8>(command); has_type::<NodeId>(argument); }
        ActionKind::Corrupt(f0) => { has_type::<NodeId>(f0); }
        ActionKind::Lie { node, to, claim } => { has_type::<NodeId>(node); has_type::<NodeId>(to); has_type::<Text>(claim); }
    } }
    fn ActionKind_traits(value: ActionKind) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn ActionKind_at(a0: ActionKind, a1: u64) -> Action { <ActionKind>::at(a0, a1) }
    fn ActionKind_code(a0: &ActionKind) -> ActionCode { <ActionKind>::code(a0) }
    fn ActionKind_inputs(a0: &ActionKind) -> Inputs { <ActionKind>::inputs(a0) }
    fn ActionKind_form(a0: &ActionKind) -> &'static ActionForm { <ActionKind>::form(a0) }
    fn Input_shape(value: &Input) { match value {
        Input::message => {}
        Input::by_ms => {}
        Input::node => {}
        Input::timer => {}
        Input::from => {}
        Input::to => {}
        Input::rate_permille => {}
        Input::ahead_ms => {}
        Input::rule => {}
        Input::on => {}
        Input::client => {}
        Input::asked => {}
        Input::operation => {}
        Input::command => {}
        Input::argument => {}
        Input::claim => {}
    } }
    const _: () = assert!(Input::message as i128 == 0 && Input::by_ms as i128 == 1 && Input::node as i128 == 2 && Input::timer as i128 == 3 && Input::from as i128 == 4 && Input::to as i128 == 5 && Input::rate_permille as i128 == 6 && Input::ahead_ms as i128 == 7 && Input::rule as i128 == 8 && Input::on as i128 == 9 && Input::client as i128 == 10 && Input::asked as i128 == 11 && Input::operation as i128 == 12 && Input::command as i128 == 13 && Input::argument as i128 == 14 && Input::claim as i128 == 15);
    fn Input_traits(value: Input) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Input_name(a0: Input) -> &'static str { <Input>::name(a0) }
    fn Inputs_shape(value: &Inputs) { let Inputs { message, by_ms, node, timer, from, to, rate_permille, ahead_ms, rule, on, client, asked, operation, command, argument, claim } = value; has_type::<MessageId>(message); has_type::<u32>(by_ms); has_type::<NodeId>(node); has_type::<TimerId>(timer); has_type::<Box<NodeSet>>(from); has_type::<Box<NodeSet>>(to); has_type::<u32>(rate_permille); has_type::<u32>(ahead_ms); has_type::<RuleId>(rule); has_type::<bool>(on); has_type::<ClientId>(client); has_type::<Option<NodeId>>(asked); has_type::<Operation>(operation); has_type::<u8>(command); has_type::<NodeId>(argument); has_type::<Text>(claim); }
    fn Inputs_traits(value: Inputs) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_model_budget {
    use crate::released::frozen::has_type;
    use consensus_playground::model::budget::{Budget, MOST, Surprise};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Budget_shape(value: &Budget) { let Budget { .. } = value; }
    fn Budget_traits(value: Budget) -> impl Clone + Copy + Debug + Default + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Budget_USUAL() { has_type::<&'static str>(&<Budget>::USUAL); }
    fn Budget_usual() -> Budget { <Budget>::usual() }
    fn Budget_words() -> impl Iterator<Item = &'static str> { <Budget>::words() }
    fn Budget_numbers(a0: &Budget) -> impl Iterator<Item = u8> { <Budget>::numbers(a0) }
    fn Budget_is_empty(a0: &Budget) -> bool { <Budget>::is_empty(a0) }
    fn Budget_of(a0: &Budget, a1: Surprise) -> u8 { <Budget>::of(a0, a1) }
    fn Budget_with(a0: Budget, a1: Surprise, a2: u8) -> Budget { <Budget>::with(a0, a1, a2) }
    fn Budget_of_numbers(a0: &[u8]) -> Budget { <Budget>::of_numbers(a0) }
    fn Budget_less(a0: Budget, a1: Surprise) -> Option<Budget> { <Budget>::less(a0, a1) }
    fn Budget_in_words(a0: &Budget) -> String { <Budget>::in_words(a0) }
    fn Budget_parse(a0: &str) -> Result<Budget, String> { <Budget>::parse(a0) }
    const fn MOST_type() { has_type::<u8>(const { &MOST }); }
    fn Surprise_shape(value: &Surprise) { match value {
        Surprise::Operation => {}
        Surprise::Timer => {}
        Surprise::Crash => {}
        Surprise::Duplicate => {}
        Surprise::Drop => {}
        Surprise::Cut => {}
        Surprise::Retry => {}
        Surprise::GiveUp => {}
        Surprise::Wait => {}
        Surprise::Command => {}
        Surprise::Hold => {}
        Surprise::Disk => {}
        Surprise::Jump => {}
        Surprise::Liar => {}
    } }
    const _: () = assert!(Surprise::Operation as i128 == 0 && Surprise::Timer as i128 == 1 && Surprise::Crash as i128 == 2 && Surprise::Duplicate as i128 == 3 && Surprise::Drop as i128 == 4 && Surprise::Cut as i128 == 5 && Surprise::Retry as i128 == 6 && Surprise::GiveUp as i128 == 7 && Surprise::Wait as i128 == 8 && Surprise::Command as i128 == 9 && Surprise::Hold as i128 == 10 && Surprise::Disk as i128 == 11 && Surprise::Jump as i128 == 12 && Surprise::Liar as i128 == 13);
    fn Surprise_traits(value: Surprise) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Surprise_of_word(a0: &str) -> Option<Surprise> { <Surprise>::of_word(a0) }
}

mod in_model_card {
    use crate::released::frozen::has_type;
    use consensus_playground::model::card::{CARD_CELLS_MAX, Card, Tally};
    use consensus_playground::model::view::{LogCell};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn CARD_CELLS_MAX_type() { has_type::<usize>(const { &CARD_CELLS_MAX }); }
    fn Card_shape(value: &Card) { let Card { activity, tally, cells, skipped } = value; has_type::<String>(activity); has_type::<Option<Tally>>(tally); has_type::<Vec<LogCell>>(cells); has_type::<u64>(skipped); }
    fn Card_traits(value: Card) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Card_of(a0: impl Into<String>) -> Card { <Card>::of(a0) }
    fn Card_counting(a0: impl Into<String>, a1: u32, a2: u32) -> Card { <Card>::counting(a0, a1, a2) }
    fn Card_with_log(a0: Card, a1: u64, a2: Vec<LogCell>) -> Card { <Card>::with_log(a0, a1, a2) }
    fn Card_with_data(a0: Card, a1: Vec<LogCell>) -> Card { <Card>::with_data(a0, a1) }
    fn Card_keep_newest(a0: &mut Card, a1: usize) { <Card>::keep_newest(a0, a1) }
    fn Tally_shape(value: &Tally) { let Tally { count, needed } = value; has_type::<u32>(count); has_type::<u32>(needed); }
    fn Tally_traits(value: Tally) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
}

mod in_model_caveat {
    use crate::released::frozen::has_type;
    use consensus_playground::model::caveat::{Caveat};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Caveat_shape(value: &Caveat) { let Caveat { kind, text, inconclusive, .. } = value; has_type::<&'static str>(kind); has_type::<String>(text); has_type::<bool>(inconclusive); }
    fn Caveat_traits(value: Caveat) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
}

mod in_model_command {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{ActionKind};
    use consensus_playground::model::command::{Command, OUTCOMES_MAX};
    use consensus_playground::model::ids::{NodeId};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Command_shape(value: &Command) { match value {
        Command::About(f0, f1) => { has_type::<u8>(f0); has_type::<NodeId>(f1); }
        Command::Plain(f0) => { has_type::<u8>(f0); }
        Command::Action(f0) => { has_type::<u8>(f0); }
        Command::Choice(f0) => { has_type::<u16>(f0); }
        Command::InitialChoice(f0) => { has_type::<u16>(f0); }
        Command::Loop => {}
        Command::Fail(f0) => { has_type::<u8>(f0); }
        Command::Recover(f0) => { has_type::<u8>(f0); }
        _ => {}
    } }
    fn Command_traits(value: Command) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Command_new(a0: u8, a1: NodeId) -> Command { <Command>::new(a0, a1) }
    fn Command_of(a0: &ActionKind) -> Option<Command> { <Command>::of(a0) }
    fn Command_at(a0: Command, a1: NodeId) -> ActionKind { <Command>::at(a0, a1) }
    fn Command_place(a0: Command) -> Option<u8> { <Command>::place(a0) }
    const fn OUTCOMES_MAX_type() { has_type::<u16>(const { &OUTCOMES_MAX }); }
}

mod in_model_figure {
    use crate::released::frozen::has_type;
    use consensus_playground::model::figure::{Figure};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Figure_shape(value: &Figure) { let Figure { .. } = value; }
    fn Figure_traits(value: Figure) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
}

mod in_model_history {
    use crate::released::frozen::has_type;
    use consensus_playground::model::history::{Completion, History, OperationRecord};
    use consensus_playground::model::ids::{ClientId, OperationId};
    use consensus_playground::model::operation::{Operation, Outcome};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Completion_shape(value: &Completion) { let Completion { outcome, return_ms, return_step, hops } = value; has_type::<Outcome>(outcome); has_type::<u64>(return_ms); has_type::<u64>(return_step); has_type::<u32>(hops); }
    fn Completion_traits(value: Completion) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn History_shape(value: &History) { let History { .. } = value; }
    fn History_traits(value: History) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn History_records<'this>(a0: &'this History) -> &'this [OperationRecord] { <History>::records(a0) }
    fn OperationRecord_shape(value: &OperationRecord) { let OperationRecord { id, client, session, operation, call_ms, call_step, completion, gave_up_step } = value; has_type::<OperationId>(id); has_type::<ClientId>(client); has_type::<u32>(session); has_type::<Operation>(operation); has_type::<u64>(call_ms); has_type::<u64>(call_step); has_type::<Option<Completion>>(completion); has_type::<Option<u64>>(gave_up_step); }
    fn OperationRecord_traits(value: OperationRecord) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_model_ids {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{CLIENTS_MAX, ClientId, Endpoint, MessageId, NODES_MAX, NodeId, NodeSet, OperationId, RuleId, RuleSet, TimerId};
    use serde::ser::{Serialize};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn CLIENTS_MAX_type() { has_type::<u8>(const { &CLIENTS_MAX }); }
    fn ClientId_shape(value: &ClientId) { let ClientId(f0) = value; has_type::<u8>(f0); }
    fn ClientId_traits(value: ClientId) -> impl Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ClientId_index(a0: ClientId) -> usize { <ClientId>::index(a0) }
    fn Endpoint_shape(value: &Endpoint) { match value {
        Endpoint::Node(f0) => { has_type::<NodeId>(f0); }
        Endpoint::Client(f0) => { has_type::<ClientId>(f0); }
    } }
    fn Endpoint_traits(value: Endpoint) -> impl Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Endpoint_code(a0: Endpoint) -> u16 { <Endpoint>::code(a0) }
    fn Endpoint_from_code(a0: u16) -> Option<Endpoint> { <Endpoint>::from_code(a0) }
    fn Endpoint_node(a0: Endpoint) -> Option<NodeId> { <Endpoint>::node(a0) }
    fn MessageId_shape(value: &MessageId) { let MessageId(f0) = value; has_type::<u32>(f0); }
    fn MessageId_traits(value: MessageId) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    const fn NODES_MAX_type() { has_type::<u16>(const { &NODES_MAX }); }
    fn NodeId_shape(value: &NodeId) { let NodeId(f0) = value; has_type::<u16>(f0); }
    fn NodeId_traits(value: NodeId) -> impl Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn NodeId_traits1(value: NodeSet) -> impl FromIterator<NodeId> { value }
    fn NodeId_index(a0: NodeId) -> usize { <NodeId>::index(a0) }
    fn NodeId_from_name(a0: &str, a1: u16) -> Option<NodeId> { <NodeId>::from_name(a0, a1) }
    fn NodeSet_shape(value: &NodeSet) { let NodeSet { .. } = value; }
    fn NodeSet_traits(value: NodeSet) -> impl Clone + Copy + Debug + Default + Display + Eq + FromIterator<NodeId> + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn NodeSet_of(a0: NodeId) -> NodeSet { <NodeSet>::of(a0) }
    fn NodeSet_all(a0: u16) -> NodeSet { <NodeSet>::all(a0) }
    fn NodeSet_from_bits(a0: u128) -> NodeSet { <NodeSet>::from_bits(a0) }
    fn NodeSet_bits(a0: NodeSet) -> u128 { <NodeSet>::bits(a0) }
    fn NodeSet_contains(a0: NodeSet, a1: NodeId) -> bool { <NodeSet>::contains(a0, a1) }
    fn NodeSet_insert(a0: &mut NodeSet, a1: NodeId) { <NodeSet>::insert(a0, a1) }
    fn NodeSet_remove(a0: &mut NodeSet, a1: NodeId) { <NodeSet>::remove(a0, a1) }
    fn NodeSet_union(a0: NodeSet, a1: NodeSet) -> NodeSet { <NodeSet>::union(a0, a1) }
    fn NodeSet_intersection(a0: NodeSet, a1: NodeSet) -> NodeSet { <NodeSet>::intersection(a0, a1) }
    fn NodeSet_without(a0: NodeSet, a1: NodeSet) -> NodeSet { <NodeSet>::without(a0, a1) }
    fn NodeSet_len(a0: NodeSet) -> u32 { <NodeSet>::len(a0) }
    fn NodeSet_is_empty(a0: NodeSet) -> bool { <NodeSet>::is_empty(a0) }
    fn NodeSet_iter(a0: NodeSet) -> impl Iterator<Item = NodeId> { <NodeSet>::iter(a0) }
    fn OperationId_shape(value: &OperationId) { let OperationId(f0) = value; has_type::<u32>(f0); }
    fn OperationId_traits(value: OperationId) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RuleId_shape(value: &RuleId) { let RuleId(f0) = value; has_type::<u8>(f0); }
    fn RuleId_traits(value: RuleId) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RuleSet_shape(value: &RuleSet) { let RuleSet(f0) = value; has_type::<u64>(f0); }
    fn RuleSet_traits(value: RuleSet) -> impl Clone + Copy + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RuleSet_contains(a0: RuleSet, a1: RuleId) -> bool { <RuleSet>::contains(a0, a1) }
    fn RuleSet_insert(a0: &mut RuleSet, a1: RuleId) { <RuleSet>::insert(a0, a1) }
    fn RuleSet_remove(a0: &mut RuleSet, a1: RuleId) { <RuleSet>::remove(a0, a1) }
    fn RuleSet_iter(a0: RuleSet) -> impl Iterator<Item = RuleId> { <RuleSet>::iter(a0) }
    fn TimerId_shape(value: &TimerId) { let TimerId(f0) = value; has_type::<u8>(f0); }
    fn TimerId_traits(value: TimerId) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
}

mod in_model_initial_data {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId};
    use consensus_playground::model::initial_data::{Owner, Past, Remembered};
    use consensus_playground::model::operation::{Operation, Text};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Owner_shape<'a>(value: &Owner<'a>) { let Owner { node, nodes, settings } = value; has_type::<NodeId>(node); has_type::<u16>(nodes); has_type::<&'a [u32]>(settings); }
    fn Owner_traits<'a>(value: Owner<'a>) -> impl Clone + Copy + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Past_shape(value: &Past) { let Past { held, open } = value; has_type::<Vec<(Text, Text)>>(held); has_type::<Vec<Operation>>(open); }
    fn Past_traits(value: Past) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Remembered_shape(value: &Remembered) { let Remembered { version, operation, is_only_copy } = value; has_type::<(u64, u64)>(version); has_type::<Operation>(operation); has_type::<bool>(is_only_copy); }
    fn Remembered_traits(value: Remembered) -> impl Clone + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Remembered_asked(a0: (u64, u64), a1: &Operation) -> Remembered { <Remembered>::asked(a0, a1) }
    fn Remembered_written(a0: (u64, u64), a1: &Text, a2: Option<&Text>) -> Remembered { <Remembered>::written(a0, a1, a2) }
    fn Remembered_alone(a0: &Text, a1: Text) -> Remembered { <Remembered>::alone(a0, a1) }
}

mod in_model_lanes {
    use crate::released::frozen::has_type;
    use consensus_playground::model::lanes::{LaneAdditions};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn LaneAdditions_shape(value: &LaneAdditions) { let LaneAdditions { .. } = value; }
    fn LaneAdditions_traits(value: LaneAdditions) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_model_operation {
    use crate::released::frozen::has_type;
    use consensus_playground::model::operation::{AMOUNT_MAX, APPEND, CAS, DELETE, DEQUEUE, ENQUEUE, GET, LOCK, OPERATION_KINDS, Operation, OperationKind, Outcome, PROPOSE, PUT, STAMP, TEXT_BYTES_MAX, TRANSFER, Text, UNLOCK};
    use serde::ser::{Serialize};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    const fn AMOUNT_MAX_type() { has_type::<u32>(const { &AMOUNT_MAX }); }
    const fn APPEND_type() { has_type::<OperationKind>(const { &APPEND }); }
    const fn CAS_type() { has_type::<OperationKind>(const { &CAS }); }
    const fn DELETE_type() { has_type::<OperationKind>(const { &DELETE }); }
    const fn DEQUEUE_type() { has_type::<OperationKind>(const { &DEQUEUE }); }
    const fn ENQUEUE_type() { has_type::<OperationKind>(const { &ENQUEUE }); }
    const fn GET_type() { has_type::<OperationKind>(const { &GET }); }
    const fn LOCK_type() { has_type::<OperationKind>(const { &LOCK }); }
    const fn OPERATION_KINDS_type() { has_type::<&[OperationKind]>(const { &OPERATION_KINDS }); }
    fn Operation_shape(value: &Operation) { match value {
        Operation::Get { key } => { has_type::<Text>(key); }
        Operation::Put { key, value } => { has_type::<Text>(key); has_type::<Text>(value); }
        Operation::Append { key, value } => { has_type::<Text>(key); has_type::<Text>(value); }
        Operation::Cas { key, expected, value } => { has_type::<Text>(key); has_type::<Text>(expected); has_type::<Text>(value); }
        Operation::Delete { key } => { has_type::<Text>(key); }
        Operation::Enqueue { queue, value } => { has_type::<Text>(queue); has_type::<Text>(value); }
        Operation::Dequeue { queue } => { has_type::<Text>(queue); }
        Operation::Lock { file } => { has_type::<Text>(file); }
        Operation::Unlock { file } => { has_type::<Text>(file); }
        Operation::Transfer { payer, payee, amount } => { has_type::<Text>(payer); has_type::<Text>(payee); has_type::<u32>(amount); }
        Operation::Propose { value } => { has_type::<Text>(value); }
        Operation::Stamp { key } => { has_type::<Text>(key); }
    } }
    fn Operation_traits(value: Operation) -> impl Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Operation_kind(a0: &Operation) -> OperationKind { <Operation>::kind(a0) }
    fn Operation_parts(a0: &Operation) -> Vec<String> { <Operation>::parts(a0) }
    fn Operation_is_read(a0: &Operation) -> bool { <Operation>::is_read(a0) }
    fn Operation_key<'this>(a0: &'this Operation) -> &'this Text { <Operation>::key(a0) }
    fn Operation_brief(a0: &Operation) -> String { <Operation>::brief(a0) }
    fn Operation_parse(a0: &[&str]) -> Result<Operation, String> { <Operation>::parse(a0) }
    fn OperationKind_shape(value: &OperationKind) { let OperationKind { name, parts } = value; has_type::<&'static str>(name); has_type::<&'static [&'static str]>(parts); }
    fn OperationKind_traits(value: OperationKind) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn OperationKind_number(a0: &OperationKind) -> u8 { <OperationKind>::number(a0) }
    fn OperationKind_form(a0: &OperationKind) -> String { <OperationKind>::form(a0) }
    fn Outcome_shape(value: &Outcome) { match value {
        Outcome::Done => {}
        Outcome::Found(f0) => { has_type::<Text>(f0); }
        Outcome::Absent => {}
        Outcome::Swapped => {}
        Outcome::NotSwapped => {}
        Outcome::Refused => {}
        Outcome::Aborted => {}
        Outcome::Siblings(f0) => { has_type::<Vec<Text>>(f0); }
    } }
    fn Outcome_traits(value: Outcome) -> impl Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn PROPOSE_type() { has_type::<OperationKind>(const { &PROPOSE }); }
    const fn PUT_type() { has_type::<OperationKind>(const { &PUT }); }
    const fn STAMP_type() { has_type::<OperationKind>(const { &STAMP }); }
    const fn TEXT_BYTES_MAX_type() { has_type::<usize>(const { &TEXT_BYTES_MAX }); }
    const fn TRANSFER_type() { has_type::<OperationKind>(const { &TRANSFER }); }
    fn Text_alias(value: &Text) { has_type::<Arc<str>>(value); }
    const fn UNLOCK_type() { has_type::<OperationKind>(const { &UNLOCK }); }
}

mod in_model_request {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{ClientId, NodeId};
    use consensus_playground::model::operation::{Operation, Outcome, Text};
    use consensus_playground::model::request::{Answer, Execution, Reply, Request, SESSION_BEFORE_THE_RUN};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::added::{Added};
    fn Answer_shape(value: &Answer) { match value {
        Answer::Done { outcome, as_of } => { has_type::<Outcome>(outcome); has_type::<u64>(as_of); }
        Answer::Redirect(f0) => { has_type::<Option<NodeId>>(f0); }
    } }
    fn Answer_traits(value: Answer) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Execution_shape(value: &Execution) { let Execution { slot, session, sequence } = value; has_type::<u64>(slot); has_type::<u32>(session); has_type::<u32>(sequence); }
    fn Execution_traits(value: Execution) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Reply_shape(value: &Reply) { let Reply { session, sequence, answer, context } = value; has_type::<u32>(session); has_type::<u32>(sequence); has_type::<Answer>(answer); has_type::<Added<Option<Text>>>(context); }
    fn Reply_traits(value: Reply) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Request_shape(value: &Request) { let Request { client, session, sequence, operation, context } = value; has_type::<ClientId>(client); has_type::<u32>(session); has_type::<u32>(sequence); has_type::<Operation>(operation); has_type::<Added<Option<Text>>>(context); }
    fn Request_traits(value: Request) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn SESSION_BEFORE_THE_RUN_type() { has_type::<u32>(const { &SESSION_BEFORE_THE_RUN }); }
}

mod in_model_view {
    use crate::released::frozen::has_type;
    use consensus_playground::model::view::{Field, Formula, LOG_CELLS_MAX, LogCell, LogView, MessageLabel, Meter, NodeView, Quorum, Shape, WholeLog, larger_than_cluster};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::string::{ToString};
    fn Field_shape(value: &Field) { let Field { name, value } = value; has_type::<String>(name); has_type::<String>(value); }
    fn Field_traits(value: Field) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Field_new(a0: impl Into<String>, a1: impl ToString) -> Field { <Field>::new(a0, a1) }
    fn Formula_shape(value: &Formula) { let Formula { text, filled, holds, meaning, quorums } = value; has_type::<&'static str>(text); has_type::<String>(filled); has_type::<bool>(holds); has_type::<String>(meaning); has_type::<Vec<Quorum>>(quorums); }
    fn Formula_traits(value: Formula) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Formula_quorums_meet(a0: &'static str, a1: u16, a2: [Quorum; 2], a3: impl FnOnce(Option<u32>) -> String) -> Formula { <Formula>::quorums_meet(a0, a1, a2, a3) }
    fn Formula_nodes_down(a0: u16, a1: u32) -> Formula { <Formula>::nodes_down(a0, a1) }
    const fn LOG_CELLS_MAX_type() { has_type::<usize>(const { &LOG_CELLS_MAX }); }
    fn LogCell_shape(value: &LogCell) { let LogCell { index, period, text, committed } = value; has_type::<u64>(index); has_type::<u64>(period); has_type::<String>(text); has_type::<bool>(committed); }
    fn LogCell_traits(value: LogCell) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn LogView_shape(value: &LogView) { let LogView { title, durable, cells, skipped } = value; has_type::<&'static str>(title); has_type::<bool>(durable); has_type::<Vec<LogCell>>(cells); has_type::<u64>(skipped); }
    fn LogView_traits(value: LogView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MessageLabel_shape(value: &MessageLabel) { let MessageLabel { short, fields } = value; has_type::<String>(short); has_type::<Vec<Field>>(fields); }
    fn MessageLabel_traits(value: MessageLabel) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MessageLabel_detail(a0: &MessageLabel) -> String { <MessageLabel>::detail(a0) }
    fn Meter_shape(value: &Meter) { let Meter { name, value, of } = value; has_type::<&'static str>(name); has_type::<u64>(value); has_type::<u64>(of); }
    fn Meter_traits(value: Meter) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn NodeView_shape(value: &NodeView) { let NodeView { role, shape, period, badges, durable, volatile, logs, data } = value; has_type::<&'static str>(role); has_type::<Shape>(shape); has_type::<u64>(period); has_type::<Vec<String>>(badges); has_type::<Vec<Field>>(durable); has_type::<Vec<Field>>(volatile); has_type::<Vec<LogView>>(logs); has_type::<Vec<Field>>(data); }
    fn NodeView_traits(value: NodeView) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Quorum_shape(value: &Quorum) { let Quorum { name, size } = value; has_type::<&'static str>(name); has_type::<u32>(size); }
    fn Quorum_traits(value: Quorum) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Shape_shape(value: &Shape) { match value {
        Shape::Plain => {}
        Shape::Double => {}
        Shape::Dashed => {}
        Shape::Dotted => {}
    } }
    const _: () = assert!(Shape::Plain as i128 == 0 && Shape::Double as i128 == 1 && Shape::Dashed as i128 == 2 && Shape::Dotted as i128 == 3);
    fn Shape_traits(value: Shape) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn WholeLog_shape(value: &WholeLog) { let WholeLog { periods, committed } = value; has_type::<Vec<u64>>(periods); has_type::<u64>(committed); }
    fn WholeLog_traits(value: WholeLog) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn larger_than_cluster_call(a0: &str, a1: u32, a2: u16) -> Option<String> { larger_than_cluster(a0, a1, a2) }
}

mod in_page_qr {
    use crate::released::frozen::has_type;
    use consensus_playground::page::qr::{modules};
    fn modules_call(a0: &str) -> Option<Vec<u8>> { modules(a0) }
}

mod in_page_session {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{ActionKind};
    use consensus_playground::model::card::{Card};
    use consensus_playground::model::view::{Field, Formula, Meter, NodeView};
    use consensus_playground::page::session::{About, ActionRequest, BranchView, CheckState, ClientFrame, CursorView, ExpectationView, Inspection, LabelView, LanguageWords, LastFrame, LastView, MetricsView, MissedView, NextView, NodeFrame, NoteView, OpenFrame, OperationView, PreventionView, ProtocolText, RuleState, Session, SessionError, SettingValue, TextProblem, TimerFrame, TradeoffView, ViolationView, WorkloadView, protocol_text, shipped_text};
    use consensus_playground::protocol::{Name, Sheet};
    use consensus_playground::scenario::link::{LinkError};
    use consensus_playground::scenario::{Pace, Scenario, TextError};
    use consensus_playground::timeline::{Timeline};
    use consensus_playground::world::{Refusal, Status};
    use serde::ser::{Serialize};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::{Phrase};
    fn About_shape(value: &About) { let About { protocol, title, about, nodes, clients, seed, pace, open_at, network, workload, workloads, settings, rules_off } = value; has_type::<&'static str>(protocol); has_type::<LanguageWords>(title); has_type::<LanguageWords>(about); has_type::<u16>(nodes); has_type::<u8>(clients); has_type::<String>(seed); has_type::<Pace>(pace); has_type::<u64>(open_at); has_type::<String>(network); has_type::<Option<String>>(workload); has_type::<Vec<WorkloadView>>(workloads); has_type::<Vec<SettingValue>>(settings); has_type::<Vec<&'static str>>(rules_off); }
    fn About_traits(value: About) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ActionRequest_shape(value: &ActionRequest) { let ActionRequest { word, message, node, timer, client, command, argument, amount, from, to, rule, on, operation } = value; has_type::<String>(word); has_type::<Option<u32>>(message); has_type::<Option<u32>>(node); has_type::<Option<u32>>(timer); has_type::<Option<u32>>(client); has_type::<Option<u32>>(command); has_type::<Option<u32>>(argument); has_type::<Option<u32>>(amount); has_type::<Vec<u32>>(from); has_type::<Vec<u32>>(to); has_type::<Option<String>>(rule); has_type::<bool>(on); has_type::<Option<String>>(operation); }
    fn ActionRequest_traits(value: ActionRequest) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn ActionRequest_kind(a0: &ActionRequest, a1: &Sheet) -> Result<(ActionKind, u32), String> { <ActionRequest>::kind(a0, a1) }
    fn BranchView_shape(value: &BranchView) { let BranchView { id, parent, at, length, end_ms } = value; has_type::<u32>(id); has_type::<Option<u32>>(parent); has_type::<u64>(at); has_type::<u64>(length); has_type::<u64>(end_ms); }
    fn BranchView_traits(value: BranchView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn CheckState_shape(value: &CheckState) { let CheckState { id, violated } = value; has_type::<&'static str>(id); has_type::<Option<ViolationView>>(violated); }
    fn CheckState_traits(value: CheckState) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ClientFrame_shape(value: &ClientFrame) { let ClientFrame { name, contact, open, last } = value; has_type::<String>(name); has_type::<u16>(contact); has_type::<Option<OpenFrame>>(open); has_type::<Option<LastFrame>>(last); }
    fn ClientFrame_traits(value: ClientFrame) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn CursorView_shape(value: &CursorView) { let CursorView { branch, index, length, now_ms, branches } = value; has_type::<u32>(branch); has_type::<u64>(index); has_type::<u64>(length); has_type::<u64>(now_ms); has_type::<usize>(branches); }
    fn CursorView_traits(value: CursorView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ExpectationView_shape(value: &ExpectationView) { let ExpectationView { index, text, ok, why } = value; has_type::<u64>(index); has_type::<String>(text); has_type::<Option<bool>>(ok); has_type::<Option<String>>(why); }
    fn ExpectationView_traits(value: ExpectationView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Inspection_shape(value: &Inspection) { let Inspection { now, before } = value; has_type::<NodeView>(now); has_type::<Option<NodeView>>(before); }
    fn Inspection_traits(value: Inspection) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn LabelView_shape(value: &LabelView) { let LabelView { short, fields, kind, period } = value; has_type::<String>(short); has_type::<Vec<Field>>(fields); has_type::<&'static str>(kind); has_type::<u64>(period); }
    fn LabelView_traits(value: LabelView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn LanguageWords_shape(value: &LanguageWords) { let LanguageWords { en, zh } = value; has_type::<Option<String>>(en); has_type::<Option<String>>(zh); }
    fn LanguageWords_traits(value: LanguageWords) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn LastFrame_shape(value: &LastFrame) { let LastFrame { text, brief, outcome } = value; has_type::<String>(text); has_type::<String>(brief); has_type::<Option<String>>(outcome); }
    fn LastFrame_traits(value: LastFrame) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn LastView_shape(value: &LastView) { let LastView { text, touched, applied, missed, refused, said, sent, violated } = value; has_type::<String>(text); has_type::<Option<u16>>(touched); has_type::<Vec<&'static str>>(applied); has_type::<Vec<&'static str>>(missed); has_type::<Option<String>>(refused); has_type::<Option<Phrase>>(said); has_type::<Vec<u32>>(sent); has_type::<Vec<&'static str>>(violated); }
    fn LastView_traits(value: LastView) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MetricsView_shape(value: &MetricsView) { let MetricsView { messages, called, answered, hops, latency_ms, reads, stale, behind_most } = value; has_type::<u32>(messages); has_type::<u32>(called); has_type::<u32>(answered); has_type::<u64>(hops); has_type::<u64>(latency_ms); has_type::<u32>(reads); has_type::<u32>(stale); has_type::<u32>(behind_most); }
    fn MetricsView_traits(value: MetricsView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MissedView_shape(value: &MissedView) { let MissedView { rule, count, at } = value; has_type::<&'static str>(rule); has_type::<usize>(count); has_type::<Vec<u64>>(at); }
    fn MissedView_traits(value: MissedView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn NextView_shape(value: &NextView) { let NextView { at_ms, text, message, node } = value; has_type::<u64>(at_ms); has_type::<String>(text); has_type::<Option<u32>>(message); has_type::<Option<u16>>(node); }
    fn NextView_traits(value: NextView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn NodeFrame_shape(value: &NodeFrame) { let NodeFrame { name, status, disk_held, clock_ms, clock_rate, timers, view, card } = value; has_type::<String>(name); has_type::<Status>(status); has_type::<bool>(disk_held); has_type::<u64>(clock_ms); has_type::<u32>(clock_rate); has_type::<Vec<TimerFrame>>(timers); has_type::<NodeView>(view); has_type::<Card>(card); }
    fn NodeFrame_traits(value: NodeFrame) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn NoteView_shape(value: &NoteView) { let NoteView { index, en, zh } = value; has_type::<u64>(index); has_type::<Option<String>>(en); has_type::<Option<String>>(zh); }
    fn NoteView_traits(value: NoteView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn OpenFrame_shape(value: &OpenFrame) { let OpenFrame { id, text, brief } = value; has_type::<u32>(id); has_type::<String>(text); has_type::<String>(brief); }
    fn OpenFrame_traits(value: OpenFrame) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn OperationView_shape(value: &OperationView) { let OperationView { client, text, call_index, call_ms, return_index, return_ms, outcome, gave_up_index } = value; has_type::<u8>(client); has_type::<String>(text); has_type::<u64>(call_index); has_type::<u64>(call_ms); has_type::<Option<u64>>(return_index); has_type::<Option<u64>>(return_ms); has_type::<Option<String>>(outcome); has_type::<Option<u64>>(gave_up_index); }
    fn OperationView_traits(value: OperationView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn PreventionView_shape(value: &PreventionView) { let PreventionView { rule, from, at } = value; has_type::<&'static str>(rule); has_type::<u64>(from); has_type::<Option<u64>>(at); }
    fn PreventionView_traits(value: PreventionView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ProtocolText_shape(value: &ProtocolText) { let ProtocolText { problem, names } = value; has_type::<Option<TextProblem>>(problem); has_type::<Vec<Name>>(names); }
    fn ProtocolText_traits(value: ProtocolText) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RuleState_shape(value: &RuleState) { let RuleState { id, on, off_at } = value; has_type::<&'static str>(id); has_type::<bool>(on); has_type::<Vec<u16>>(off_at); }
    fn RuleState_traits(value: RuleState) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Session_shape(value: &Session) { let Session { .. } = value; }
    fn Session_traits(value: Session) -> impl Send + Sync + Unpin { value }
    fn Session_act(a0: &mut Session, a1: &ActionRequest) -> Result<(), SessionError> { <Session>::act(a0, a1) }
    fn Session_refusal(a0: &Session, a1: &ActionRequest) -> Option<SessionError> { <Session>::refusal(a0, a1) }
    fn Session_formulas(a0: &Session) -> Vec<Formula> { <Session>::formulas(a0) }
    fn Session_meters(a0: &Session) -> Vec<Meter> { <Session>::meters(a0) }
    fn Session_metrics(a0: &Session) -> MetricsView { <Session>::metrics(a0) }
    fn Session_tradeoff(a0: &Session, a1: u16) -> Result<TradeoffView, SessionError> { <Session>::tradeoff(a0, a1) }
    fn Session_changed(a0: &Session, a1: &str) -> Result<String, SessionError> { <Session>::changed(a0, a1) }
    fn Session_for_protocol(a0: &Session, a1: &str) -> Result<String, SessionError> { <Session>::for_protocol(a0, a1) }
    fn Session_expectations(a0: &Session) -> Vec<ExpectationView> { <Session>::expectations(a0) }
    fn Session_text(a0: &Session) -> String { <Session>::text(a0) }
    fn Session_link(a0: &Session, a1: bool) -> Result<String, SessionError> { <Session>::link(a0, a1) }
    fn Session_query(a0: &Session) -> Option<String> { <Session>::query(a0) }
    fn Session_from_text(a0: &str) -> Result<Session, SessionError> { <Session>::from_text(a0) }
    fn Session_from_link(a0: &str) -> Result<Session, SessionError> { <Session>::from_link(a0) }
    fn Session_from_query(a0: &str) -> Result<Option<Session>, SessionError> { <Session>::from_query(a0) }
    fn Session_missed(a0: &Session) -> Vec<MissedView> { <Session>::missed(a0) }
    fn Session_preventions(a0: &Session, a1: &str) -> Vec<PreventionView> { <Session>::preventions(a0, a1) }
    fn Session_replay_with(a0: &mut Session, a1: &str, a2: u64) -> Result<(), SessionError> { <Session>::replay_with(a0, a1, a2) }
    fn Session_branch_like(a0: &mut Session, a1: Scenario, a2: u64) -> Result<(), String> { <Session>::branch_like(a0, a1, a2) }
    fn Session_next(a0: &Session) -> Option<NextView> { <Session>::next(a0) }
    fn Session_program<'this>(a0: &'this Session) -> Option<&'this str> { <Session>::program(a0) }
    fn Session_snapshot_cut(a0: &Session) -> Vec<u32> { <Session>::snapshot_cut(a0) }
    fn Session_rewritten(a0: &Session, a1: &str) -> Result<Session, SessionError> { <Session>::rewritten(a0, a1) }
    fn Session_timeline<'this>(a0: &'this Session) -> &'this Timeline { <Session>::timeline(a0) }
    fn Session_timeline_mut<'this>(a0: &'this mut Session) -> &'this mut Timeline { <Session>::timeline_mut(a0) }
    fn Session_divergence<'this>(a0: &'this Session) -> Option<&'this str> { <Session>::divergence(a0) }
    fn Session_about(a0: &Session) -> About { <Session>::about(a0) }
    fn Session_cursor(a0: &Session) -> CursorView { <Session>::cursor(a0) }
    fn Session_branches(a0: &Session) -> Vec<BranchView> { <Session>::branches(a0) }
    fn Session_messages(a0: &Session) -> Vec<i32> { <Session>::messages(a0) }
    fn Session_label(a0: &Session, a1: u32) -> Option<LabelView> { <Session>::label(a0, a1) }
    fn Session_nodes(a0: &Session) -> Vec<NodeFrame> { <Session>::nodes(a0) }
    fn Session_clients(a0: &Session) -> Vec<ClientFrame> { <Session>::clients(a0) }
    fn Session_cuts(a0: &Session) -> Vec<Vec<u16>> { <Session>::cuts(a0) }
    fn Session_last(a0: &Session) -> LastView { <Session>::last(a0) }
    fn Session_rules(a0: &Session) -> Vec<RuleState> { <Session>::rules(a0) }
    fn Session_checks(a0: &Session) -> Vec<CheckState> { <Session>::checks(a0) }
    fn Session_notes(a0: &Session) -> Vec<NoteView> { <Session>::notes(a0) }
    fn Session_note(a0: &Session) -> Option<NoteView> { <Session>::note(a0) }
    fn Session_inspect(a0: &Session, a1: u16) -> Option<Inspection> { <Session>::inspect(a0, a1) }
    fn Session_bounds(a0: &Session) -> Vec<String> { <Session>::bounds(a0) }
    fn Session_diagram(a0: &Session, a1: u32, a2: u64, a3: u64) -> Vec<i32> { <Session>::diagram(a0, a1, a2, a3) }
    fn Session_statuses(a0: &Session, a1: u32, a2: u64) -> Vec<u8> { <Session>::statuses(a0, a1, a2) }
    fn Session_operations(a0: &Session, a1: u32) -> Vec<OperationView> { <Session>::operations(a0, a1) }
    fn Session_history(a0: &Session) -> Result<String, SessionError> { <Session>::history(a0) }
    fn Session_describe(a0: &Session, a1: u32, a2: u64) -> String { <Session>::describe(a0, a1, a2) }
    fn Session_transcript(a0: &Session, a1: u64, a2: u64) -> Vec<String> { <Session>::transcript(a0, a1, a2) }
    fn SessionError_shape(value: &SessionError) { let SessionError { kind, code, message, line, column } = value; has_type::<&'static str>(kind); has_type::<String>(code); has_type::<String>(message); has_type::<Option<u32>>(line); has_type::<Option<u32>>(column); }
    fn SessionError_traits(value: SessionError) -> impl Clone + Debug + Display + Eq + Error + From<LinkError> + From<Refusal> + From<TextError> + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn SessionError_text(a0: String) -> SessionError { <SessionError>::text(a0) }
    fn SessionError_request(a0: String) -> SessionError { <SessionError>::request(a0) }
    fn SettingValue_shape(value: &SettingValue) { let SettingValue { id, value } = value; has_type::<&'static str>(id); has_type::<String>(value); }
    fn SettingValue_traits(value: SettingValue) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn TextProblem_shape(value: &TextProblem) { let TextProblem { line, column, message } = value; has_type::<u32>(line); has_type::<u32>(column); has_type::<String>(message); }
    fn TextProblem_traits(value: TextProblem) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn TimerFrame_shape(value: &TimerFrame) { let TimerFrame { timer, name, span_ms, due_ms } = value; has_type::<u8>(timer); has_type::<&'static str>(name); has_type::<u64>(span_ms); has_type::<Option<u64>>(due_ms); }
    fn TimerFrame_traits(value: TimerFrame) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn TradeoffView_shape(value: &TradeoffView) { let TradeoffView { asked, answered, reads, fresh } = value; has_type::<u32>(asked); has_type::<u32>(answered); has_type::<u32>(reads); has_type::<u32>(fresh); }
    fn TradeoffView_traits(value: TradeoffView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ViolationView_shape(value: &ViolationView) { let ViolationView { index, at_ms, why, said } = value; has_type::<u64>(index); has_type::<u64>(at_ms); has_type::<String>(why); has_type::<Phrase>(said); }
    fn ViolationView_traits(value: ViolationView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn WorkloadView_shape(value: &WorkloadView) { let WorkloadView { id, text } = value; has_type::<&'static str>(id); has_type::<&'static str>(text); }
    fn WorkloadView_traits(value: WorkloadView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn protocol_text_call(a0: &str) -> Result<ProtocolText, SessionError> { protocol_text(a0) }
    fn shipped_text_call(a0: &str) -> Result<String, SessionError> { shipped_text(a0) }
}

mod in_protocol {
    use crate::released::frozen::has_type;
    use consensus_playground::model::card::{Card};
    use consensus_playground::model::ids::{ClientId, NodeId, RuleId, RuleSet, TimerId};
    use consensus_playground::model::initial_data::{Owner, Remembered};
    use consensus_playground::model::lanes::{LaneAdditions};
    use consensus_playground::model::operation::{Operation, OperationKind, Text};
    use consensus_playground::model::request::{Answer, Execution, Reply, Request};
    use consensus_playground::model::view::{Field, Formula, MessageLabel, Meter, NodeView, WholeLog};
    use consensus_playground::protocol::symmetry::{Symmetry};
    use consensus_playground::protocol::tolerance::{FaultKind, Tolerance};
    use consensus_playground::protocol::{ChoiceMade, Cluster, CommandKind, Context, Definition, Fault, Invariant, MessageKind, Name, Protocol, Rule, Setting, SettingRange, Sheet, Source, TimerKind, Tone};
    use consistency::{Model};
    use language::{Design};
    use serde::ser::{Serialize};
    use std::any::{Any};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::{Phrase};
    fn ChoiceMade_shape(value: &ChoiceMade) { let ChoiceMade { node, count, outcome, is_drawn, is_random, line, value, options, .. } = value; has_type::<NodeId>(node); has_type::<u16>(count); has_type::<u16>(outcome); has_type::<bool>(is_drawn); has_type::<bool>(is_random); has_type::<u32>(line); has_type::<String>(value); has_type::<Vec<String>>(options); }
    fn ChoiceMade_traits(value: ChoiceMade) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Cluster_shape<'a, P: Protocol>(value: &Cluster<'a, P>) { let Cluster { rules, settings, .. } = value; has_type::<RuleSet>(rules); has_type::<&'a [u32]>(settings); }
    fn Cluster_traits<'a, P: Protocol>(value: Cluster<'a, P>) -> impl Unpin where P: Unpin { value }
    fn Cluster_node_count<'a, P: Protocol>(a0: &Cluster<'a, P>) -> u16 { <Cluster<'a, P>>::node_count(a0) }
    fn Cluster_ids<'a, P: Protocol>(a0: &Cluster<'a, P>) -> impl Iterator<Item = NodeId> + use<P> { <Cluster<'a, P>>::ids(a0) }
    fn Cluster_node<'a, P: Protocol>(a0: &Cluster<'a, P>, a1: NodeId) -> Option<&'a P::Node> { <Cluster<'a, P>>::node(a0, a1) }
    fn Cluster_disk<'a, P: Protocol>(a0: &Cluster<'a, P>, a1: NodeId) -> &'a P::Disk { <Cluster<'a, P>>::disk(a0, a1) }
    fn Cluster_boots<'a, P: Protocol>(a0: &Cluster<'a, P>, a1: NodeId) -> u32 { <Cluster<'a, P>>::boots(a0, a1) }
    fn Cluster_executions<'a, P: Protocol>(a0: &Cluster<'a, P>) -> &'a [Execution] { <Cluster<'a, P>>::executions(a0) }
    fn Cluster_replies<'a, P: Protocol>(a0: &Cluster<'a, P>) -> &'a [(ClientId, Reply)] { <Cluster<'a, P>>::replies(a0) }
    fn Cluster_floor<'a, P: Protocol>(a0: &Cluster<'a, P>, a1: ClientId, a2: &Reply) -> Option<u64> { <Cluster<'a, P>>::floor(a0, a1, a2) }
    fn CommandKind_shape(value: &CommandKind) { let CommandKind { name, text } = value; has_type::<&'static str>(name); has_type::<&'static str>(text); }
    fn CommandKind_traits(value: CommandKind) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Context_shape<'a, P: Protocol>(value: &Context<'a, P>) { let Context { me, node_count, now_ms, rules, settings, is_disk_held, .. } = value; has_type::<NodeId>(me); has_type::<u16>(node_count); has_type::<u64>(now_ms); has_type::<RuleSet>(rules); has_type::<&'a [u32]>(settings); has_type::<bool>(is_disk_held); }
    fn Context_traits<'a, P: Protocol>(value: Context<'a, P>) -> impl Send + Sync { value }
    fn Context_traits1<'a, P: Protocol>(value: Context<'a, P>) -> impl Unpin where P: Unpin { value }
    fn Context_enforces<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: RuleId) -> bool { <Context<'a, P>>::enforces(a0, a1) }
    fn Context_draw<'a, P: Protocol>(a0: &Context<'a, P>, a1: u64, a2: u64) -> u64 { <Context<'a, P>>::draw(a0, a1, a2) }
    fn Context_client<'a, P: Protocol>(a0: &Context<'a, P>, a1: i64) -> Option<ClientId> { <Context<'a, P>>::client(a0, a1) }
    fn Context_setting<'a, P: Protocol>(a0: &Context<'a, P>, a1: u8) -> u32 { <Context<'a, P>>::setting(a0, a1) }
    fn Context_others<'a, P: Protocol>(a0: &Context<'a, P>) -> impl Iterator<Item = NodeId> + use<P> { <Context<'a, P>>::others(a0) }
    fn Context_majority<'a, P: Protocol>(a0: &Context<'a, P>) -> u32 { <Context<'a, P>>::majority(a0) }
    fn Context_send<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: NodeId, a2: P::Message) { <Context<'a, P>>::send(a0, a1, a2) }
    fn Context_broadcast<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: &P::Message) { <Context<'a, P>>::broadcast(a0, a1) }
    fn Context_arm<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: TimerId, a2: u32, a3: u32) { <Context<'a, P>>::arm(a0, a1, a2, a3) }
    fn Context_disarm<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: TimerId) { <Context<'a, P>>::disarm(a0, a1) }
    fn Context_reply<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: &Request, a2: Answer) { <Context<'a, P>>::reply(a0, a1, a2) }
    fn Context_reply_to<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: ClientId, a2: (u32, u32), a3: Answer) { <Context<'a, P>>::reply_to(a0, a1, a2, a3) }
    fn Context_reply_with<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: &Request, a2: Answer, a3: Option<Text>) { <Context<'a, P>>::reply_with(a0, a1, a2, a3) }
    fn Context_refuse<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: Phrase) { <Context<'a, P>>::refuse(a0, a1) }
    fn Context_executed<'a, P: Protocol>(a0: &mut Context<'a, P>, a1: u64, a2: &Request) { <Context<'a, P>>::executed(a0, a1, a2) }
    fn Definition_shape(value: &Definition) { let Definition { .. } = value; }
    fn Definition_traits(value: Definition) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + Unpin { value }
    fn Definition_source<'this>(a0: &'this Definition) -> &'this Text { <Definition>::source(a0) }
    fn Definition_version(a0: &Definition) -> u32 { <Definition>::version(a0) }
    fn Definition_sheet(a0: &Definition) -> &'static Sheet { <Definition>::sheet(a0) }
    fn Definition_design<'this>(a0: &'this Definition) -> Option<&'this Design> { <Definition>::design(a0) }
    fn Definition_faults(a0: &Definition, a1: &str) -> Vec<Fault> { <Definition>::faults(a0, a1) }
    fn Definition_names<'this>(a0: &'this Definition) -> &'this [Name] { <Definition>::names(a0) }
    fn Definition_promised(a0: &Definition) -> Option<Model> { <Definition>::promised(a0) }
    fn Fault_shape(value: &Fault) { let Fault { line, column, message } = value; has_type::<u32>(line); has_type::<u32>(column); has_type::<String>(message); }
    fn Fault_traits(value: Fault) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Invariant_shape(value: &Invariant) { let Invariant { id, source, text } = value; has_type::<&'static str>(id); has_type::<&'static str>(source); has_type::<&'static str>(text); }
    fn Invariant_traits(value: Invariant) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MessageKind_shape(value: &MessageKind) { let MessageKind { name, tone, reply } = value; has_type::<&'static str>(name); has_type::<Tone>(tone); has_type::<bool>(reply); }
    fn MessageKind_traits(value: MessageKind) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Name_shape(value: &Name) { let Name { text, kind, form } = value; has_type::<String>(text); has_type::<&'static str>(kind); has_type::<String>(form); }
    fn Name_traits(value: Name) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    struct ProtocolRequired<T>(T);
    impl<OwnNode: Clone + Hash + Debug + Send + Sync, OwnDisk: Clone + Hash + Default + Debug + Send + Sync, OwnMessage: Clone + Hash + Debug + Send + Sync, OwnGhost: Clone + Hash + Default + Debug + Send + Sync, OwnMarker> Protocol for ProtocolRequired<(OwnNode, OwnDisk, OwnMessage, OwnGhost, OwnMarker,)> where Self: Clone + Default + Send + Sync + 'static {
        type Node = OwnNode;
        type Disk = OwnDisk;
        type Message = OwnMessage;
        type Ghost = OwnGhost;
        const SHEET: &'static Sheet = unreachable!();
        fn boot(self: &Self, _: &mut Context<'_, Self>, _: Self::Disk) -> Self::Node { unreachable!() }
        fn on_message(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: NodeId, _: &Self::Message) { unreachable!() }
        fn on_timer(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: TimerId) { unreachable!() }
        fn on_request(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: &Request) { unreachable!() }
        fn on_command(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: u8, _: NodeId) { unreachable!() }
        fn disk<'a>(self: &Self, _: &'a Self::Node) -> &'a Self::Disk { unreachable!() }
        fn surviving(self: &Self, _: &Self::Disk, _: RuleSet) -> Self::Disk { unreachable!() }
        fn waits_for_disk(self: &Self, _: &Self::Message, _: RuleSet) -> bool { unreachable!() }
        fn is_dead(self: &Self, _: &Self::Node, _: &Self::Message, _: RuleSet) -> bool { unreachable!() }
        fn view(self: &Self, _: &Self::Node) -> NodeView { unreachable!() }
        fn disk_view(self: &Self, _: &Self::Disk) -> NodeView { unreachable!() }
        fn label(self: &Self, _: &Self::Message) -> MessageLabel { unreachable!() }
        fn message_kind(self: &Self, _: &Self::Message) -> u8 { unreachable!() }
        fn parse_disk(self: &Self, _: &[&str], _: u16) -> Result<Self::Disk, String> { unreachable!() }
        fn remembers(self: &Self, _: &Self::Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> { unreachable!() }
    }
    struct ProtocolWhole<T>(T);
    impl<OwnNode: Clone + Hash + Debug + Send + Sync, OwnDisk: Clone + Hash + Default + Debug + Send + Sync, OwnMessage: Clone + Hash + Debug + Send + Sync, OwnGhost: Clone + Hash + Default + Debug + Send + Sync, OwnMarker> Protocol for ProtocolWhole<(OwnNode, OwnDisk, OwnMessage, OwnGhost, OwnMarker,)> where Self: Clone + Default + Send + Sync + 'static {
        type Node = OwnNode;
        type Disk = OwnDisk;
        type Message = OwnMessage;
        type Ghost = OwnGhost;
        const SHEET: &'static Sheet = unreachable!();
        fn sheet() -> &'static Sheet { unreachable!() }
        fn define(self: &Self, _: Source<'_>) -> Option<Result<Definition, Fault>> { unreachable!() }
        fn boot(self: &Self, _: &mut Context<'_, Self>, _: Self::Disk) -> Self::Node { unreachable!() }
        fn on_message(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: NodeId, _: &Self::Message) { unreachable!() }
        fn on_timer(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: TimerId) { unreachable!() }
        fn on_request(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: &Request) { unreachable!() }
        fn tells_repeats(self: &Self, _: &Operation) -> bool { unreachable!() }
        fn on_repeated_request(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: &Request) { unreachable!() }
        fn on_command(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node, _: u8, _: NodeId) { unreachable!() }
        fn overrules(self: &Self, _: u8) -> bool { unreachable!() }
        fn corrupt(self: &Self, _: &mut Context<'_, Self>, _: &mut Self::Node) { unreachable!() }
        fn is_liar(self: &Self, _: &Self::Disk) -> bool { unreachable!() }
        fn lies(self: &Self, _: &Cluster<'_, Self>, _: NodeId) -> Result<Vec<Text>, &'static str> { unreachable!() }
        fn forge(self: &Self, _: &Cluster<'_, Self>, _: NodeId, _: &str) -> Result<Self::Message, &'static str> { unreachable!() }
        fn disk<'a>(self: &Self, _: &'a Self::Node) -> &'a Self::Disk { unreachable!() }
        fn surviving(self: &Self, _: &Self::Disk, _: RuleSet) -> Self::Disk { unreachable!() }
        fn replaced(self: &Self, _: &Self::Disk) -> Self::Disk { unreachable!() }
        fn waits_for_disk(self: &Self, _: &Self::Message, _: RuleSet) -> bool { unreachable!() }
        fn reply_waits_for_disk(self: &Self, _: RuleSet) -> bool { unreachable!() }
        fn is_dead(self: &Self, _: &Self::Node, _: &Self::Message, _: RuleSet) -> bool { unreachable!() }
        fn is_late(self: &Self, _: &Self::Node, _: &Self::Message) -> bool { unreachable!() }
        fn symmetry(self: &Self) -> Option<&'static dyn Symmetry<Self>> { unreachable!() }
        fn check_invariants(self: &Self, _: &mut Self::Ghost, _: &Cluster<'_, Self>, _: NodeId, _: &mut dyn FnMut(u8, Phrase)) { unreachable!() }
        fn observe(self: &Self, _: &mut Self::Ghost, _: &Cluster<'_, Self>, _: NodeId, _: &mut dyn FnMut(u8, String)) { unreachable!() }
        fn values_in(self: &Self, _: &dyn Any) -> u64 { unreachable!() }
        fn hashes_all(self: &Self) -> bool { unreachable!() }
        fn are_same(self: &Self, _: &Self::Ghost, _: &Self::Ghost) -> bool { unreachable!() }
        fn view(self: &Self, _: &Self::Node) -> NodeView { unreachable!() }
        fn disk_view(self: &Self, _: &Self::Disk) -> NodeView { unreachable!() }
        fn card(self: &Self, _: &Owner<'_>, _: &Self::Disk, _: Option<&Self::Node>) -> Card { unreachable!() }
        // node_picture has a type without a public path.
        // figure has a type without a public path.
        // lane_additions has a type without a public path.
        // figure_failure has a type without a public path.
        // wording has a type without a public path.
        fn put_in_words(self: &Self, _: &mut NodeView, _: &Self::Disk, _: Option<&Self::Node>, _: u16) { unreachable!() }
        fn put_fields_in_words(self: &Self, _: &mut [Field], _: &Self::Message, _: u16) { unreachable!() }
        fn is_safety_rule(self: &Self, _: RuleId, _: &[u32]) -> Option<bool> { unreachable!() }
        fn whole_log(self: &Self, _: &Self::Disk, _: Option<&Self::Node>) -> Option<WholeLog> { unreachable!() }
        fn fact(self: &Self, _: &Self::Disk, _: &str) -> Option<String> { unreachable!() }
        fn keeps_copy(self: &Self, _: &Self::Node, _: &str, _: &Owner<'_>) -> bool { unreachable!() }
        fn label(self: &Self, _: &Self::Message) -> MessageLabel { unreachable!() }
        fn period_of(self: &Self, _: &Self::Message) -> u64 { unreachable!() }
        fn message_kind(self: &Self, _: &Self::Message) -> u8 { unreachable!() }
        fn promises(self: &Self, _: u16, _: &[u32]) -> Model { unreachable!() }
        fn tolerance(self: &Self, _: FaultKind, _: NodeId, _: &Cluster<'_, Self>) -> Tolerance { unreachable!() }
        fn refuses(self: &Self, _: u16, _: &[u32]) -> Option<String> { unreachable!() }
        fn formulas(self: &Self, _: u16, _: &[u32]) -> Vec<Formula> { unreachable!() }
        fn awaited(self: &Self, _: &Cluster<'_, Self>) -> Option<String> { unreachable!() }
        fn is_randomised(self: &Self, _: u16, _: &[u32]) -> bool { unreachable!() }
        fn meters(self: &Self, _: &Cluster<'_, Self>) -> Vec<Meter> { unreachable!() }
        fn parse_disk(self: &Self, _: &[&str], _: u16) -> Result<Self::Disk, String> { unreachable!() }
        fn parse_disk_of(self: &Self, _: &Self::Disk, _: &[&str], _: u16) -> Result<Self::Disk, String> { unreachable!() }
        fn remembers(self: &Self, _: &Self::Disk, _: &Owner<'_>) -> Option<Vec<Remembered>> { unreachable!() }
    }
    fn Protocol_supertraits<Own: Protocol>(value: Own) -> impl Clone + Default + Send + Sync + 'static { value }
    fn Protocol_Node<Own: Protocol>(value: Own::Node) -> impl Clone + Hash + Debug + Send + Sync { value }
    fn Protocol_Disk<Own: Protocol>(value: Own::Disk) -> impl Clone + Hash + Default + Debug + Send + Sync { value }
    fn Protocol_Message<Own: Protocol>(value: Own::Message) -> impl Clone + Hash + Debug + Send + Sync { value }
    fn Protocol_Ghost<Own: Protocol>(value: Own::Ghost) -> impl Clone + Hash + Default + Debug + Send + Sync { value }
    fn Rule_shape(value: &Rule) { let Rule { id, source, text, without, protects } = value; has_type::<&'static str>(id); has_type::<&'static str>(source); has_type::<&'static str>(text); has_type::<&'static str>(without); has_type::<&'static [&'static str]>(protects); }
    fn Rule_traits(value: Rule) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Setting_shape(value: &Setting) { let Setting { id, text, default, range } = value; has_type::<&'static str>(id); has_type::<&'static str>(text); has_type::<u32>(default); has_type::<SettingRange>(range); }
    fn Setting_traits(value: Setting) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Setting_parse(a0: &Setting, a1: &str) -> Result<u32, String> { <Setting>::parse(a0, a1) }
    fn Setting_print(a0: &Setting, a1: u32) -> String { <Setting>::print(a0, a1) }
    fn SettingRange_shape(value: &SettingRange) { match value {
        SettingRange::Number(f0, f1) => { has_type::<u32>(f0); has_type::<u32>(f1); }
        SettingRange::Choice(f0) => { has_type::<&'static [&'static str]>(f0); }
    } }
    fn SettingRange_traits(value: SettingRange) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Sheet_shape(value: &Sheet) { let Sheet { id, title, source, guarantee, period, nodes_default, nodes_range, messages, timers, commands, rules, invariants, settings, operations } = value; has_type::<&'static str>(id); has_type::<&'static str>(title); has_type::<&'static str>(source); has_type::<&'static str>(guarantee); has_type::<&'static str>(period); has_type::<u16>(nodes_default); has_type::<(u16, u16)>(nodes_range); has_type::<&'static [MessageKind]>(messages); has_type::<&'static [TimerKind]>(timers); has_type::<&'static [CommandKind]>(commands); has_type::<&'static [Rule]>(rules); has_type::<&'static [Invariant]>(invariants); has_type::<&'static [Setting]>(settings); has_type::<&'static [OperationKind]>(operations); }
    fn Sheet_traits(value: Sheet) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Sheet_all_rules(a0: &Sheet) -> RuleSet { <Sheet>::all_rules(a0) }
    fn Sheet_rule(a0: &Sheet, a1: &str) -> Option<RuleId> { <Sheet>::rule(a0, a1) }
    fn Sheet_timer(a0: &Sheet, a1: &str) -> Option<TimerId> { <Sheet>::timer(a0, a1) }
    fn Sheet_invariant(a0: &Sheet, a1: &str) -> Option<u8> { <Sheet>::invariant(a0, a1) }
    fn Sheet_setting(a0: &Sheet, a1: &str) -> Option<u8> { <Sheet>::setting(a0, a1) }
    fn Sheet_command(a0: &Sheet, a1: &str) -> Option<u8> { <Sheet>::command(a0, a1) }
    fn Sheet_message(a0: &Sheet, a1: &str) -> Option<u8> { <Sheet>::message(a0, a1) }
    fn Source_shape<'a>(value: &Source<'a>) { match value {
        Source::Text(f0, f1) => { has_type::<&'a str>(f0); has_type::<u32>(f1); }
        Source::Named(f0) => { has_type::<&'a str>(f0); }
        Source::Usual => {}
    } }
    fn Source_traits<'a>(value: Source<'a>) -> impl Clone + Copy + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TimerKind_shape(value: &TimerKind) { let TimerKind { name, text } = value; has_type::<&'static str>(name); has_type::<&'static str>(text); }
    fn TimerKind_traits(value: TimerKind) -> impl Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Tone_shape(value: &Tone) { match value {
        Tone::Append => {}
        Tone::Vote => {}
        Tone::Client => {}
        Tone::Control => {}
    } }
    const _: () = assert!(Tone::Append as i128 == 0 && Tone::Vote as i128 == 1 && Tone::Client as i128 == 2 && Tone::Control as i128 == 3);
    fn Tone_traits(value: Tone) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
}

mod in_protocol_symmetry {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{Endpoint, NodeId, NodeSet};
    use consensus_playground::model::operation::{Text};
    use consensus_playground::protocol::symmetry::{Renaming, Symmetry};
    use consensus_playground::protocol::{Protocol};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Renaming_shape(value: &Renaming) { let Renaming { .. } = value; }
    fn Renaming_traits(value: Renaming) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Renaming_node(a0: &Renaming, a1: NodeId) -> NodeId { <Renaming>::node(a0, a1) }
    fn Renaming_texts<'this>(a0: &'this Renaming) -> &'this [(Text, Text)] { <Renaming>::texts(a0) }
    fn Renaming_text<'a>(a0: &'a Renaming, a1: &'a Text) -> &'a Text { <Renaming>::text(a0, a1) }
    fn Renaming_endpoint(a0: &Renaming, a1: Endpoint) -> Endpoint { <Renaming>::endpoint(a0, a1) }
    fn Renaming_set(a0: &Renaming, a1: NodeSet) -> NodeSet { <Renaming>::set(a0, a1) }
    fn Renaming_list<T: Clone>(a0: &Renaming, a1: &[T]) -> Vec<T> { <Renaming>::list::<T>(a0, a1) }
    struct SymmetryRequired<T>(T);
    impl<P: Protocol, OwnMarker> Symmetry<P> for SymmetryRequired<(OwnMarker,)> where Self: Sync {
    }
    struct SymmetryWhole<T>(T);
    impl<P: Protocol, OwnMarker> Symmetry<P> for SymmetryWhole<(OwnMarker,)> where Self: Sync {
        fn are_alike(self: &Self, _: u16, _: &[u32]) -> bool { unreachable!() }
        fn is_like_others(self: &Self, _: &str, _: &[u32]) -> bool { unreachable!() }
        fn node(self: &Self, _: &P::Node, _: &Renaming) -> P::Node { unreachable!() }
        fn disk(self: &Self, _: &P::Disk, _: &Renaming) -> P::Disk { unreachable!() }
        fn message(self: &Self, _: &P::Message, _: &Renaming) -> P::Message { unreachable!() }
        fn ghost(self: &Self, _: &P::Ghost, _: &Renaming) -> P::Ghost { unreachable!() }
    }
    fn Symmetry_supertraits<P: Protocol, Own: Symmetry<P>>(value: Own) -> impl Sync { value }
    fn Symmetry_object<P: Protocol>(_: &dyn Symmetry<P>) {}
}

mod in_protocol_tolerance {
    use crate::released::frozen::has_type;
    use consensus_playground::protocol::tolerance::{FaultKind, Tolerance};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn FaultKind_shape(value: &FaultKind) { match value {
        FaultKind::Crash => {}
        FaultKind::DiskLoss => {}
        FaultKind::ClockSkew => {}
        _ => {}
    } }
    fn FaultKind_traits(value: FaultKind) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Tolerance_shape(value: &Tolerance) { match value {
        Tolerance::Undeclared => {}
        Tolerance::UpTo(f0) => { has_type::<u64>(f0); }
        Tolerance::Any => {}
        _ => {}
    } }
    fn Tolerance_traits(value: Tolerance) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols {
    use crate::released::frozen::has_type;
    use consensus_playground::protocol::{Definition, Fault, Sheet, Source};
    use consensus_playground::protocols::{Entry, REGISTRY, WRITTEN, find};
    use consensus_playground::world::{Config, SetupError, World};
    fn Entry_shape(value: &Entry) { let Entry { .. } = value; }
    fn Entry_traits(value: Entry) -> impl Clone + Copy + Send + Sync + Unpin { value }
    fn Entry_id(a0: &Entry) -> &'static str { <Entry>::id(a0) }
    fn Entry_sheet(a0: &Entry) -> &'static Sheet { <Entry>::sheet(a0) }
    fn Entry_ready(a0: &Entry) -> Result<(), SetupError> { <Entry>::ready(a0) }
    fn Entry_world(a0: &Entry, a1: Config) -> Result<World, SetupError> { <Entry>::world(a0, a1) }
    fn Entry_define(a0: &Entry, a1: Source<'_>) -> Option<Result<Definition, Fault>> { <Entry>::define(a0, a1) }
    fn Entry_refuses(a0: &Entry, a1: u16, a2: &[u32]) -> Option<String> { <Entry>::refuses(a0, a1, a2) }
    const fn REGISTRY_type() { has_type::<&[Entry]>(const { &REGISTRY }); }
    const fn WRITTEN_type() { has_type::<&str>(const { &WRITTEN }); }
    fn find_call(a0: &str) -> Option<(u8, Entry)> { find(a0) }
}

mod in_protocols_abd {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, RuleSet, TimerId};
    use consensus_playground::model::operation::{Outcome, Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::symmetry::{Symmetry};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::abd::{Abd, Disk, Ghost, Known, Message, Node, Operation, Phase, Put, RETRANSMIT, Round, Tag, Version};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Abd_shape(value: &Abd) { let Abd = value; }
    fn Abd_traits(value: Abd) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_shape(value: &Disk) { let Disk { starts, registers, puts } = value; has_type::<u32>(starts); has_type::<SortedMap<Text, Version>>(registers); has_type::<SortedMap<u32, Known>>(puts); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Known_shape(value: &Known) { let Known { sequence, tag } = value; has_type::<u32>(sequence); has_type::<Tag>(tag); }
    fn Known_traits(value: Known) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { match value {
        Message::Query { round, key, session } => { has_type::<Round>(round); has_type::<Text>(key); has_type::<Option<u32>>(session); }
        Message::QueryReply { round, version, known } => { has_type::<Round>(round); has_type::<Option<Version>>(version); has_type::<Option<Known>>(known); }
        Message::Store { round, key, version } => { has_type::<Round>(round); has_type::<Text>(key); has_type::<Version>(version); }
        Message::StoreReply { round } => { has_type::<Round>(round); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, operations, rounds, begun, answered } = value; has_type::<Disk>(disk); has_type::<Vec<Operation>>(operations); has_type::<u32>(rounds); has_type::<u32>(begun); has_type::<Option</* unnamed */ _>>(answered); for part in answered { has_type::</* unnamed */ _>(part); has_type::<u32>(&(part).number); has_type::<Request>(&(part).request); has_type::<Option<Version>>(&(part).version); has_type::<Outcome>(&(part).outcome); has_type::<u32>(&(part).stored_on); } }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk) -> Node { <Node>::starting(a0) }
    fn Node_next_round(a0: &mut Node) -> Round { <Node>::next_round(a0) }
    fn Operation_shape(value: &Operation) { let Operation { number, request, is_repeated, round, heard, phase } = value; has_type::<u32>(number); has_type::<Request>(request); has_type::<bool>(is_repeated); has_type::<Round>(round); has_type::<NodeSet>(heard); has_type::<Phase>(phase); }
    fn Operation_traits(value: Operation) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Phase_shape(value: &Phase) { match value {
        Phase::Query { highest, known } => { has_type::<Option<Version>>(highest); has_type::<Option<Known>>(known); }
        Phase::Store { version, outcome } => { has_type::<Version>(version); has_type::<Outcome>(outcome); }
    } }
    fn Phase_traits(value: Phase) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Put_shape(value: &Put) { let Put { session, sequence } = value; has_type::<u32>(session); has_type::<u32>(sequence); }
    fn Put_traits(value: Put) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Put_of(a0: &Request) -> Put { <Put>::of(a0) }
    const fn RETRANSMIT_type() { has_type::<TimerId>(const { &RETRANSMIT }); }
    fn Round_shape(value: &Round) { let Round { start, number } = value; has_type::<u32>(start); has_type::<u32>(number); }
    fn Round_traits(value: Round) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Tag_shape(value: &Tag) { let Tag { counter, writer } = value; has_type::<u64>(counter); has_type::<NodeId>(writer); }
    fn Tag_traits(value: Tag) -> impl Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Tag_compared(a0: Tag, a1: RuleSet) -> (u64, NodeId) { <Tag>::compared(a0, a1) }
    fn Version_shape(value: &Version) { let Version { tag, value, put } = value; has_type::<Tag>(tag); has_type::<Text>(value); has_type::<Put>(put); }
    fn Version_traits(value: Version) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_bank {
    use crate::released::frozen::has_type;
    use consensus_playground::model::card::{Card};
    use consensus_playground::model::ids::{ClientId, NodeId, NodeSet};
    use consensus_playground::model::initial_data::{Owner, Remembered};
    use consensus_playground::model::operation::{Operation, OperationKind, Outcome, Text};
    use consensus_playground::model::request::{Answer, Reply, Request};
    use consensus_playground::model::view::{LogCell, NodeView, WholeLog};
    use consensus_playground::protocol::{Context, Invariant, Protocol};
    use consensus_playground::protocols::bank::{COORDINATOR, Ghost, INVARIANTS, NODES_RANGE, OPERATIONS, PARTICIPANTS_ALL, Reads, Record, Refusal, Register, Shard, State, Tx, Vote, Write, accounts_of, activity, amount_of, cells, coordinator_activity, disk_view, fact, is_same, is_sound, parse_accounts, participants, participants_of_a_transfer, place_of, refuses, remembered, reply_all, shard_of, tx_list, whole_log};
    use consensus_playground::protocols::store::{Sessions};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    use stdx::{Phrase};
    const fn COORDINATOR_type() { has_type::<NodeId>(const { &COORDINATOR }); }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_look(a0: &mut Ghost, a1: NodeId, a2: &[&Shard], a3: &mut dyn FnMut(u8, Phrase)) { <Ghost>::look(a0, a1, a2, a3) }
    fn Ghost_begun(a0: &mut Ghost, a1: NodeId, a2: Tx, a3: &Request, a4: &mut dyn FnMut(u8, Phrase)) { <Ghost>::begun(a0, a1, a2, a3, a4) }
    fn Ghost_decided(a0: &mut Ghost, a1: NodeId, a2: Tx, a3: bool, a4: &mut dyn FnMut(u8, Phrase)) { <Ghost>::decided(a0, a1, a2, a3, a4) }
    fn Ghost_participants(a0: &Ghost, a1: Tx) -> NodeSet { <Ghost>::participants(a0, a1) }
    fn Ghost_look_at_reads(a0: &Ghost, a1: NodeId, a2: (&Shard, &Reads), a3: &[(ClientId, Reply)], a4: &mut dyn FnMut(u8, Phrase)) { <Ghost>::look_at_reads(a0, a1, a2, a3, a4) }
    fn Ghost_forgot(a0: &Ghost, a1: Tx, a2: impl Fn(NodeId) -> bool, a3: &mut dyn FnMut(u8, Phrase)) { <Ghost>::forgot(a0, a1, a2, a3) }
    const fn INVARIANTS_type() { has_type::<&[Invariant]>(const { &INVARIANTS }); }
    const fn NODES_RANGE_type() { has_type::<(u16, u16)>(const { &NODES_RANGE }); }
    const fn OPERATIONS_type() { has_type::<&[OperationKind]>(const { &OPERATIONS }); }
    const fn PARTICIPANTS_ALL_type() { has_type::<u32>(const { &PARTICIPANTS_ALL }); }
    fn Reads_shape(value: &Reads) { let Reads { waiting, last } = value; has_type::<Vec<Request>>(waiting); has_type::<Vec<Request>>(last); }
    fn Reads_traits(value: Reads) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Reads_ask(a0: &mut Reads, a1: &Shard, a2: &Request, a3: bool) -> Vec<(Request, Answer)> { <Reads>::ask(a0, a1, a2, a3) }
    fn Reads_freed(a0: &mut Reads, a1: &Shard) -> Vec<(Request, Answer)> { <Reads>::freed(a0, a1) }
    fn Record_shape(value: &Record) { let Record { request, participants, state, writes, early } = value; has_type::<Option<Request>>(request); has_type::<NodeSet>(participants); has_type::<State>(state); has_type::<Vec<Write>>(writes); has_type::<bool>(early); }
    fn Record_traits(value: Record) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Refusal_shape(value: &Refusal) { match value {
        Refusal::Locked => {}
        Refusal::TooLittle => {}
        Refusal::Aborted => {}
    } }
    const _: () = assert!(Refusal::Locked as i128 == 0 && Refusal::TooLittle as i128 == 1 && Refusal::Aborted as i128 == 2);
    fn Refusal_traits(value: Refusal) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Refusal_outcome(a0: Refusal) -> Outcome { <Refusal>::outcome(a0) }
    fn Refusal_words(a0: Refusal) -> &'static str { <Refusal>::words(a0) }
    fn Register_shape(value: &Register) { let Register { last, answered } = value; has_type::<u32>(last); has_type::<Sessions>(answered); }
    fn Register_traits(value: Register) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Register_replaced(a0: &Register) -> Register { <Register>::replaced(a0) }
    fn Register_new_number(a0: &mut Register) -> Tx { <Register>::new_number(a0) }
    fn Register_outcome_of(a0: &Register, a1: &Shard, a2: &Request) -> Option<Outcome> { <Register>::outcome_of(a0, a1, a2) }
    fn Register_settle(a0: &mut Register, a1: &Request, a2: &Outcome) -> bool { <Register>::settle(a0, a1, a2) }
    fn Shard_shape(value: &Shard) { let Shard { accounts, records } = value; has_type::<SortedMap<Text, u64>>(accounts); has_type::<SortedMap<Tx, Record>>(records); }
    fn Shard_traits(value: Shard) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Shard_state(a0: &Shard, a1: Tx) -> Option<State> { <Shard>::state(a0, a1) }
    fn Shard_undecided<'this>(a0: &'this Shard) -> impl Iterator<Item = (Tx, &'this Record)> { <Shard>::undecided(a0) }
    fn Shard_lock_on(a0: &Shard, a1: &str) -> Option<Tx> { <Shard>::lock_on(a0, a1) }
    fn Shard_vote(a0: &mut Shard, a1: (NodeId, u16), a2: Tx, a3: (&Request, NodeSet), a4: bool) -> Vote { <Shard>::vote(a0, a1, a2, a3, a4) }
    fn Shard_decide(a0: &mut Shard, a1: Tx, a2: bool) -> bool { <Shard>::decide(a0, a1, a2) }
    fn Shard_note(a0: &mut Shard, a1: Tx, a2: Option<Request>, a3: NodeSet, a4: State) { <Shard>::note(a0, a1, a2, a3, a4) }
    fn Shard_has_begun(a0: &Shard, a1: &Request) -> bool { <Shard>::has_begun(a0, a1) }
    fn Shard_outcome_of(a0: &Shard, a1: &Request) -> Option<Outcome> { <Shard>::outcome_of(a0, a1) }
    fn Shard_read(a0: &Shard, a1: &Text) -> Outcome { <Shard>::read(a0, a1) }
    fn Shard_step_back(a0: &mut Shard) { <Shard>::step_back(a0) }
    fn Shard_forget(a0: &mut Shard, a1: &[State]) { <Shard>::forget(a0, a1) }
    fn State_shape(value: &State) { match value {
        State::Begun => {}
        State::Prepared => {}
        State::PreCommitted => {}
        State::PreAborted => {}
        State::Committed => {}
        State::Aborted => {}
    } }
    const _: () = assert!(State::Begun as i128 == 0 && State::Prepared as i128 == 1 && State::PreCommitted as i128 == 2 && State::PreAborted as i128 == 3 && State::Committed as i128 == 4 && State::Aborted as i128 == 5);
    fn State_traits(value: State) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn State_is_decided(a0: State) -> bool { <State>::is_decided(a0) }
    fn State_word(a0: State) -> &'static str { <State>::word(a0) }
    fn State_of(a0: bool) -> State { <State>::of(a0) }
    fn Tx_shape(value: &Tx) { let Tx(f0) = value; has_type::<u32>(f0); }
    fn Tx_traits(value: Tx) -> impl Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Vote_alias(value: &Vote) { has_type::<Result<(), Refusal>>(value); }
    fn Write_shape(value: &Write) { let Write { account, before, after } = value; has_type::<Text>(account); has_type::<Option<u64>>(before); has_type::<u64>(after); }
    fn Write_traits(value: Write) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Write_gain(a0: &Write) -> i64 { <Write>::gain(a0) }
    fn accounts_of_call(a0: &Operation) -> Vec<&Text> { accounts_of(a0) }
    fn activity_call(a0: &Shard) -> Card { activity(a0) }
    fn amount_of_call(a0: &str) -> Option<u64> { amount_of(a0) }
    fn cells_call(a0: &Shard) -> Vec<LogCell> { cells(a0) }
    fn coordinator_activity_call(a0: &Shard) -> Card { coordinator_activity(a0) }
    fn disk_view_call(a0: &Shard, a1: &Register) -> NodeView { disk_view(a0, a1) }
    fn fact_call(a0: &Shard, a1: &str) -> Option<String> { fact(a0, a1) }
    fn is_same_call(a0: &Request, a1: &Request) -> bool { is_same(a0, a1) }
    fn is_sound_call(a0: &Operation) -> bool { is_sound(a0) }
    fn parse_accounts_call(a0: &[&str]) -> Result<Shard, String> { parse_accounts(a0) }
    fn participants_call(a0: &Operation, a1: u16, a2: u32) -> NodeSet { participants(a0, a1, a2) }
    fn participants_of_a_transfer_call(a0: u16, a1: &[u32]) -> u32 { participants_of_a_transfer(a0, a1) }
    fn place_of_call(a0: &Request, a1: u16) -> NodeId { place_of(a0, a1) }
    fn refuses_call(a0: u16) -> Option<String> { refuses(a0) }
    fn remembered_call(a0: &Shard, a1: &Owner<'_>) -> Vec<Remembered> { remembered(a0, a1) }
    fn reply_all_call<P: Protocol>(a0: &mut Context<'_, P>, a1: Vec<(Request, Answer)>) { reply_all::<P>(a0, a1) }
    fn shard_of_call(a0: &str, a1: u16) -> NodeId { shard_of(a0, a1) }
    fn tx_list_call(a0: impl Iterator<Item = Tx>) -> String { tx_list(a0) }
    fn whole_log_call(a0: &Shard) -> WholeLog { whole_log(a0) }
}

mod in_protocols_gossip {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, RuleSet, TimerId};
    use consensus_playground::model::operation::{Text};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::symmetry::{Symmetry};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::gossip::{Content, Disk, Ghost, Gossip, Items, Message, Node, ROUND, RUMOR, Rumor, Stamp, Version, Written};
    use consensus_playground::protocols::store::{Sessions};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Content_shape(value: &Content) { match value {
        Content::Value(f0) => { has_type::<Text>(f0); }
        Content::Deleted { at_ms } => { has_type::<u64>(at_ms); }
    } }
    fn Content_traits(value: Content) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_shape(value: &Disk) { let Disk { clock, choices, items, sessions } = value; has_type::<u64>(clock); has_type::<u64>(choices); has_type::<Items>(items); has_type::<Sessions>(sessions); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Gossip_shape(value: &Gossip) { let Gossip = value; }
    fn Gossip_traits(value: Gossip) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Items_alias(value: &Items) { has_type::<SortedMap<Text, Version>>(value); }
    fn Message_shape(value: &Message) { match value {
        Message::Pull { buckets } => { has_type::<u16>(buckets); }
        Message::Items { items, buckets, back } => { has_type::<Items>(items); has_type::<u16>(buckets); has_type::<bool>(back); }
        Message::Compare { level, hashes } => { has_type::<u8>(level); has_type::<Vec<(u8, u64)>>(hashes); }
        Message::Rumor { items } => { has_type::<Items>(items); }
        Message::RumorReply { known } => { has_type::<Vec<(Text, Stamp)>>(known); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, tree, hot, written, keeps_certificates } = value; has_type::<Disk>(disk); has_type::<Vec<u64>>(tree); has_type::<SortedMap<Text, Rumor>>(hot); has_type::<Option<Written>>(written); has_type::<bool>(keeps_certificates); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk) -> Node { <Node>::starting(a0) }
    const fn ROUND_type() { has_type::<TimerId>(const { &ROUND }); }
    const fn RUMOR_type() { has_type::<TimerId>(const { &RUMOR }); }
    fn Rumor_shape(value: &Rumor) { let Rumor { stamp, unnecessary } = value; has_type::<Stamp>(stamp); has_type::<u32>(unnecessary); }
    fn Rumor_traits(value: Rumor) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Stamp_shape(value: &Stamp) { let Stamp { time, node } = value; has_type::<u64>(time); has_type::<NodeId>(node); }
    fn Stamp_traits(value: Stamp) -> impl Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Stamp_compared(a0: Stamp, a1: RuleSet) -> (u64, NodeId) { <Stamp>::compared(a0, a1) }
    fn Version_shape(value: &Version) { let Version { stamp, content } = value; has_type::<Stamp>(stamp); has_type::<Content>(content); }
    fn Version_traits(value: Version) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Version_value<'this>(a0: &'this Version) -> Option<&'this Text> { <Version>::value(a0) }
    fn Written_shape(value: &Written) { let Written { key, stamp, deletes } = value; has_type::<Text>(key); has_type::<Stamp>(stamp); has_type::<bool>(deletes); }
    fn Written_traits(value: Written) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_multi_paxos {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::multi_paxos::{Ballot, Candidate, Command, Disk, ELECTION, Ghost, HEARTBEAT, Leader, Message, MultiPaxos, Node, Proposal, Pvalue, Quorums, Role, Slots};
    use consensus_playground::protocols::store::{Sessions, Store};
    use std::collections::{VecDeque};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    use stdx::sorted_map::{SortedMap, SortedSet};
    fn Ballot_shape(value: &Ballot) { let Ballot { round, node } = value; has_type::<u64>(round); has_type::<NodeId>(node); }
    fn Ballot_traits(value: Ballot) -> impl Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ballot_NONE() { has_type::<Ballot>(&<Ballot>::NONE); }
    fn Ballot_number(a0: Ballot) -> u64 { <Ballot>::number(a0) }
    fn Ballot_from_number(a0: u64) -> Option<Ballot> { <Ballot>::from_number(a0) }
    fn Candidate_shape(value: &Candidate) { let Candidate { ballot, first, promised, found } = value; has_type::<Ballot>(ballot); has_type::<u64>(first); has_type::<NodeSet>(promised); has_type::<SortedMap<u64, Arc<Pvalue>>>(found); }
    fn Candidate_traits(value: Candidate) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Command_shape(value: &Command) { match value {
        Command::NoOp => {}
        Command::Request(f0) => { has_type::<Request>(f0); }
    } }
    fn Command_traits(value: Command) -> impl Clone + Debug + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Command_is_for(a0: &Command, a1: &Request) -> bool { <Command>::is_for(a0, a1) }
    fn Disk_shape(value: &Disk) { let Disk { promised, accepted } = value; has_type::<Ballot>(promised); has_type::<Slots<Pvalue>>(accepted); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn ELECTION_type() { has_type::<TimerId>(const { &ELECTION }); }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn HEARTBEAT_type() { has_type::<TimerId>(const { &HEARTBEAT }); }
    fn Leader_shape(value: &Leader) { let Leader { ballot, proposals, next, waiting } = value; has_type::<Ballot>(ballot); has_type::<SortedMap<u64, Proposal>>(proposals); has_type::<u64>(next); has_type::<VecDeque<Request>>(waiting); }
    fn Leader_traits(value: Leader) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { match value {
        Message::Prepare { ballot, first } => { has_type::<Ballot>(ballot); has_type::<u64>(first); }
        Message::Promise { ballot, pvalues } => { has_type::<Ballot>(ballot); has_type::<Vec<(u64, Arc<Pvalue>)>>(pvalues); }
        Message::Accept { ballot, slot, command } => { has_type::<Ballot>(ballot); has_type::<u64>(slot); has_type::<Arc<Command>>(command); }
        Message::Accepted { ballot, slot } => { has_type::<Ballot>(ballot); has_type::<u64>(slot); }
        Message::Preempted { promised } => { has_type::<Ballot>(promised); }
        Message::Decision { first, commands } => { has_type::<u64>(first); has_type::<Vec<Arc<Command>>>(commands); }
        Message::Heartbeat { ballot, decided } => { has_type::<Ballot>(ballot); has_type::<u64>(decided); }
        Message::CatchUp { first } => { has_type::<u64>(first); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn MultiPaxos_shape(value: &MultiPaxos) { let MultiPaxos = value; }
    fn MultiPaxos_traits(value: MultiPaxos) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_shape(value: &Node) { let Node { disk, role, leader, seen, preempted, quorums, decided, executed, early, store, sessions } = value; has_type::<Disk>(disk); has_type::<Role>(role); has_type::<Option<NodeId>>(leader); has_type::<Ballot>(seen); has_type::<u32>(preempted); has_type::<Quorums>(quorums); has_type::<Slots<Command>>(decided); has_type::<u64>(executed); has_type::<SortedSet<u64>>(early); has_type::<Store>(store); has_type::<Sessions>(sessions); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: Quorums) -> Node { <Node>::starting(a0, a1) }
    fn Node_leading<'this>(a0: &'this mut Node) -> Option<&'this mut Leader> { <Node>::leading(a0) }
    fn Node_is_leader(a0: &Node) -> bool { <Node>::is_leader(a0) }
    fn Node_own_ballot(a0: &Node) -> Option<Ballot> { <Node>::own_ballot(a0) }
    fn Proposal_shape(value: &Proposal) { let Proposal { command, accepted, is_fresh } = value; has_type::<Arc<Command>>(command); has_type::<NodeSet>(accepted); has_type::<bool>(is_fresh); }
    fn Proposal_traits(value: Proposal) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Pvalue_shape(value: &Pvalue) { let Pvalue { ballot, command } = value; has_type::<Ballot>(ballot); has_type::<Arc<Command>>(command); }
    fn Pvalue_traits(value: Pvalue) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Quorums_shape(value: &Quorums) { let Quorums { phase_1, phase_2 } = value; has_type::<u32>(phase_1); has_type::<u32>(phase_2); }
    fn Quorums_traits(value: Quorums) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Quorums_of(a0: u16, a1: u32, a2: u32) -> Quorums { <Quorums>::of(a0, a1, a2) }
    fn Role_shape(value: &Role) { match value {
        Role::Replica => {}
        Role::Candidate(f0) => { has_type::<Candidate>(f0); }
        Role::Leader(f0) => { has_type::<Leader>(f0); }
    } }
    fn Role_traits(value: Role) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Slots_shape<T>(value: &Slots<T>) { let Slots { .. } = value; }
    fn Slots_traits<T>(value: Slots<T>) -> impl Send + Sync where T: Sync + Send { value }
    fn Slots_traits1<T>(value: Slots<T>) -> impl Default + Hash + Unpin { value }
    fn Slots_traits2<T>(value: Slots<T>) -> impl RefUnwindSafe + UnwindSafe where T: RefUnwindSafe { value }
    fn Slots_traits3<T: Clone>(value: Slots<T>) -> impl Clone { value }
    fn Slots_traits4<T: Debug>(value: Slots<T>) -> impl Debug { value }
    fn Slots_traits5<T: PartialEq>(value: Slots<T>) -> impl PartialEq { value }
    fn Slots_traits6<T: Eq>(value: Slots<T>) -> impl Eq { value }
    fn Slots_insert<T: Hash>(a0: &mut Slots<T>, a1: u64, a2: Arc<T>) { <Slots<T>>::insert(a0, a1, a2) }
    fn Slots_get<'this, T: Hash>(a0: &'this Slots<T>, a1: u64) -> Option<&'this Arc<T>> { <Slots<T>>::get(a0, a1) }
    fn Slots_last<T: Hash>(a0: &Slots<T>) -> u64 { <Slots<T>>::last(a0) }
    fn Slots_iter<'this, T: Hash>(a0: &'this Slots<T>) -> impl DoubleEndedIterator<Item = (u64, &'this Arc<T>)> { <Slots<T>>::iter(a0) }
    fn Slots_starting_at<'this, T: Hash>(a0: &'this Slots<T>, a1: u64) -> impl DoubleEndedIterator<Item = (u64, &'this Arc<T>)> { <Slots<T>>::starting_at(a0, a1) }
    fn Slots_run<T: Hash>(a0: &Slots<T>, a1: u64, a2: usize) -> Vec<Arc<T>> { <Slots<T>>::run(a0, a1, a2) }
    fn Slots_len<T: Hash>(a0: &Slots<T>) -> usize { <Slots<T>>::len(a0) }
    fn Slots_is_empty<T: Hash>(a0: &Slots<T>) -> bool { <Slots<T>>::is_empty(a0) }
    fn Slots_digest<T: Hash>(a0: &Slots<T>) -> u64 { <Slots<T>>::digest(a0) }
}

mod in_protocols_paxos {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::operation::{Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::symmetry::{Symmetry};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::paxos::{Attempt, Ballot, Disk, Ghost, Message, Node, Paxos, Proposal, RETRY, Sizes};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Attempt_shape(value: &Attempt) { match value {
        Attempt::Idle => {}
        Attempt::Waiting => {}
        Attempt::Preparing { ballot, promised, highest } => { has_type::<Ballot>(ballot); has_type::<NodeSet>(promised); has_type::<Option<Proposal>>(highest); }
        Attempt::Accepting { proposal } => { has_type::<Proposal>(proposal); }
    } }
    fn Attempt_traits(value: Attempt) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ballot_shape(value: &Ballot) { let Ballot { round, node } = value; has_type::<u64>(round); has_type::<Option<NodeId>>(node); }
    fn Ballot_traits(value: Ballot) -> impl Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ballot_NONE() { has_type::<Ballot>(&<Ballot>::NONE); }
    fn Ballot_number(a0: Ballot) -> u64 { <Ballot>::number(a0) }
    fn Ballot_from_number(a0: u32, a1: u16) -> Option<Ballot> { <Ballot>::from_number(a0, a1) }
    fn Disk_shape(value: &Disk) { let Disk { attempted, promised, accepted } = value; has_type::<Ballot>(attempted); has_type::<Ballot>(promised); has_type::<Option<Proposal>>(accepted); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { match value {
        Message::Prepare { ballot } => { has_type::<Ballot>(ballot); }
        Message::Promise { ballot, accepted } => { has_type::<Ballot>(ballot); has_type::<Option<Proposal>>(accepted); }
        Message::Accept { proposal } => { has_type::<Proposal>(proposal); }
        Message::Accepted { proposal } => { has_type::<Proposal>(proposal); }
        Message::Rejected { ballot, promised } => { has_type::<Ballot>(ballot); has_type::<Ballot>(promised); }
        Message::Chosen { value } => { has_type::<Text>(value); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, sizes, attempt, seen, refused, asked, requests, curious, heard, learned } = value; has_type::<Disk>(disk); has_type::<Sizes>(sizes); has_type::<Attempt>(attempt); has_type::<Ballot>(seen); has_type::<u32>(refused); has_type::<Option<Text>>(asked); has_type::<Vec<Request>>(requests); has_type::<NodeSet>(curious); has_type::<SortedMap<NodeId, Proposal>>(heard); has_type::<Option<Text>>(learned); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: Sizes) -> Node { <Node>::starting(a0, a1) }
    fn Node_ballot(a0: &Node) -> Option<Ballot> { <Node>::ballot(a0) }
    fn Node_has_heard(a0: &Node, a1: NodeId, a2: &Proposal) -> bool { <Node>::has_heard(a0, a1, a2) }
    fn Paxos_shape(value: &Paxos) { let Paxos = value; }
    fn Paxos_traits(value: Paxos) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Proposal_shape(value: &Proposal) { let Proposal { ballot, value } = value; has_type::<Ballot>(ballot); has_type::<Text>(value); }
    fn Proposal_traits(value: Proposal) -> impl Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn RETRY_type() { has_type::<TimerId>(const { &RETRY }); }
    fn Sizes_shape(value: &Sizes) { let Sizes { acceptors, proposers, phase_1, phase_2, tells_all } = value; has_type::<u16>(acceptors); has_type::<u16>(proposers); has_type::<u32>(phase_1); has_type::<u32>(phase_2); has_type::<bool>(tells_all); }
    fn Sizes_traits(value: Sizes) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Sizes_of(a0: u16, a1: &[u32]) -> Sizes { <Sizes>::of(a0, a1) }
    fn Sizes_acceptors(a0: Sizes) -> impl Iterator<Item = NodeId> { <Sizes>::acceptors(a0) }
    fn Sizes_is_acceptor(a0: Sizes, a1: NodeId) -> bool { <Sizes>::is_acceptor(a0, a1) }
    fn Sizes_meet(a0: Sizes, a1: u32) -> bool { <Sizes>::meet(a0, a1) }
}

mod in_protocols_paxos_commit {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::bank::{Ghost, Reads, Register, Shard, Tx, Vote};
    use consensus_playground::protocols::paxos_commit::{Accepted, Acceptor, Ballot, Disk, IN_DOUBT, Leading, Message, Node, NodeIndex, PaxosCommit};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Accepted_alias(value: &Accepted) { has_type::<SortedMap<NodeId, (Ballot, Vote)>>(value); }
    fn Acceptor_shape(value: &Acceptor) { let Acceptor { promised, accepted } = value; has_type::<Ballot>(promised); has_type::<Accepted>(accepted); }
    fn Acceptor_traits(value: Acceptor) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ballot_shape(value: &Ballot) { let Ballot { round, node } = value; has_type::<u32>(round); has_type::<NodeIndex>(node); }
    fn Ballot_traits(value: Ballot) -> impl Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ballot_ZERO() { has_type::<Ballot>(&<Ballot>::ZERO); }
    fn Ballot_leader(a0: Ballot) -> NodeId { <Ballot>::leader(a0) }
    fn Disk_shape(value: &Disk) { let Disk { shard, register, round, acceptors } = value; has_type::<Shard>(shard); has_type::<Register>(register); has_type::<u32>(round); has_type::<SortedMap<Tx, Acceptor>>(acceptors); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn IN_DOUBT_type() { has_type::<TimerId>(const { &IN_DOUBT }); }
    fn Leading_shape(value: &Leading) { let Leading { ballot, promised, proposes, found, accepted } = value; has_type::<Ballot>(ballot); has_type::<NodeSet>(promised); has_type::<bool>(proposes); has_type::<Accepted>(found); has_type::<SortedMap<NodeId, (Vote, NodeSet)>>(accepted); }
    fn Leading_traits(value: Leading) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { match value {
        Message::Prepare { tx, request, participants } => { has_type::<Tx>(tx); has_type::<Request>(request); has_type::<NodeSet>(participants); }
        Message::Phase1a { tx, ballot } => { has_type::<Tx>(tx); has_type::<Ballot>(ballot); }
        Message::Phase1b { tx, ballot, accepted } => { has_type::<Tx>(tx); has_type::<Ballot>(ballot); has_type::<Accepted>(accepted); }
        Message::Phase2a { tx, instance, ballot, vote } => { has_type::<Tx>(tx); has_type::<NodeId>(instance); has_type::<Ballot>(ballot); has_type::<Vote>(vote); }
        Message::Phase2b { tx, instance, ballot, vote } => { has_type::<Tx>(tx); has_type::<NodeId>(instance); has_type::<Ballot>(ballot); has_type::<Vote>(vote); }
        Message::Decision { tx, commit } => { has_type::<Tx>(tx); has_type::<bool>(commit); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_tx(a0: &Message) -> Tx { <Message>::tx(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, coordinates, leading, reads } = value; has_type::<Disk>(disk); has_type::<bool>(coordinates); has_type::<SortedMap<Tx, Leading>>(leading); has_type::<Reads>(reads); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: bool) -> Node { <Node>::starting(a0, a1) }
    fn NodeIndex_alias(value: &NodeIndex) { has_type::<u16>(value); }
    fn PaxosCommit_shape(value: &PaxosCommit) { let PaxosCommit = value; }
    fn PaxosCommit_traits(value: PaxosCommit) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_primary_backup {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::operation::{Operation, Outcome, Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::primary_backup::{CHECK, Disk, FALL_BACK, Ghost, Held, History, Message, Node, PING, Primary, PrimaryBackup, RESEND, Role, Round, Service, Update, VIEW_SERVICE, View, Waiting};
    use consensus_playground::protocols::store::{Sessions, Store};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    use stdx::added::{Added};
    use stdx::sorted_map::{SortedMap};
    const fn CHECK_type() { has_type::<TimerId>(const { &CHECK }); }
    fn Disk_shape(value: &Disk) { let Disk { starts, serves_views, view, acknowledged, history, discarded, is_new } = value; has_type::<u32>(starts); has_type::<bool>(serves_views); has_type::<View>(view); has_type::<u64>(acknowledged); has_type::<History>(history); has_type::<u64>(discarded); has_type::<Added<bool, 0>>(is_new); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_is_acknowledged(a0: &Disk) -> bool { <Disk>::is_acknowledged(a0) }
    const fn FALL_BACK_type() { has_type::<TimerId>(const { &FALL_BACK }); }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Held_shape(value: &Held) { let Held { acknowledged, place, view } = value; has_type::<u64>(acknowledged); has_type::<u64>(place); has_type::<View>(view); }
    fn Held_traits(value: Held) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn History_shape(value: &History) { let History { .. } = value; }
    fn History_traits(value: History) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn History_last(a0: &History) -> u64 { <History>::last(a0) }
    fn History_last_update<'this>(a0: &'this History) -> Option<&'this Arc<Update>> { <History>::last_update(a0) }
    fn History_chain_at(a0: &History, a1: u64) -> Option<u64> { <History>::chain_at(a0, a1) }
    fn History_after(a0: &History, a1: u64, a2: usize) -> Vec<Arc<Update>> { <History>::after(a0, a1, a2) }
    fn History_iter<'this>(a0: &'this History) -> impl DoubleEndedIterator<Item = (u64, &'this Arc<Update>)> { <History>::iter(a0) }
    fn History_push(a0: &mut History, a1: Arc<Update>) { <History>::push(a0, a1) }
    fn History_beyond(a0: &History, a1: &History) -> u64 { <History>::beyond(a0, a1) }
    fn Message_shape(value: &Message) { match value {
        Message::Ping { view, acknowledged, is_new } => { has_type::<u64>(view); has_type::<bool>(acknowledged); has_type::<Added<bool, 0>>(is_new); }
        Message::View { view, is_free } => { has_type::<View>(view); has_type::<Added<bool, 0>>(is_free); }
        Message::Initialise { view, state, round } => { has_type::<View>(view); has_type::<History>(state); has_type::<Round>(round); }
        Message::Notify { view, after, updates, round } => { has_type::<u64>(view); has_type::<u64>(after); has_type::<Vec<Arc<Update>>>(updates); has_type::<Round>(round); }
        Message::Acknowledge { view, place, round } => { has_type::<u64>(view); has_type::<u64>(place); has_type::<Round>(round); }
        Message::Inquire { view } => { has_type::<u64>(view); }
        Message::Report { view, held } => { has_type::<u64>(view); has_type::<Held>(held); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, role, store, sessions, rounds } = value; has_type::<Disk>(disk); has_type::<Role>(role); has_type::<Store>(store); has_type::<Sessions>(sessions); has_type::<u32>(rounds); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: Role) -> Node { <Node>::starting(a0, a1) }
    fn Node_rebuild(a0: &mut Node) { <Node>::rebuild(a0) }
    fn Node_apply(a0: &mut Node, a1: Arc<Update>) -> Outcome { <Node>::apply(a0, a1) }
    fn Node_visible(a0: &Node, a1: &Text) -> (Outcome, u64) { <Node>::visible(a0, a1) }
    fn Node_round(a0: &Node) -> Round { <Node>::round(a0) }
    fn Node_primary_mut<'this>(a0: &'this mut Node) -> Option<&'this mut Primary> { <Node>::primary_mut(a0) }
    const fn PING_type() { has_type::<TimerId>(const { &PING }); }
    fn Primary_shape(value: &Primary) { let Primary { initialised, acknowledged, confirmed, waiting, detected, stable, resends, watched, is_alone, unawaited } = value; has_type::<NodeSet>(initialised); has_type::<SortedMap<NodeId, u64>>(acknowledged); has_type::<SortedMap<NodeId, Round>>(confirmed); has_type::<Vec<Waiting>>(waiting); has_type::<Option<Operation>>(detected); has_type::<u64>(stable); has_type::<bool>(resends); has_type::<Added<u64, 0>>(watched); has_type::<Added<bool, 1>>(is_alone); has_type::<Added<u64, 2>>(unawaited); }
    fn Primary_traits(value: Primary) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Primary_count(a0: &Primary, a1: NodeSet, a2: u64, a3: Round) -> u32 { <Primary>::count(a0, a1, a2, a3) }
    fn Primary_holders(a0: &Primary, a1: NodeSet, a2: u64, a3: Round) -> NodeSet { <Primary>::holders(a0, a1, a2, a3) }
    fn PrimaryBackup_shape(value: &PrimaryBackup) { let PrimaryBackup = value; }
    fn PrimaryBackup_traits(value: PrimaryBackup) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn RESEND_type() { has_type::<TimerId>(const { &RESEND }); }
    fn Role_shape(value: &Role) { match value {
        Role::Service(f0) => { has_type::<Service>(f0); }
        Role::Primary(f0) => { has_type::<Primary>(f0); }
        Role::Backup => {}
        Role::Idle => {}
    } }
    fn Role_traits(value: Role) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Round_shape(value: &Round) { let Round { start, number } = value; has_type::<u32>(start); has_type::<u32>(number); }
    fn Round_traits(value: Round) -> impl Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Service_shape(value: &Service) { let Service { started_ms, heard, suspected, lost, held } = value; has_type::<u64>(started_ms); has_type::<SortedMap<NodeId, u64>>(heard); has_type::<NodeSet>(suspected); has_type::<Added<NodeSet, 0>>(lost); has_type::<Added<SortedMap<NodeId, Held>, 1>>(held); }
    fn Service_traits(value: Service) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Service_is_alive(a0: &Service, a1: NodeId, a2: u64, a3: u64) -> bool { <Service>::is_alive(a0, a1, a2, a3) }
    fn Service_is_dead(a0: &Service, a1: NodeId, a2: u64, a3: u64) -> bool { <Service>::is_dead(a0, a1, a2, a3) }
    fn Update_shape(value: &Update) { let Update { view, request, change } = value; has_type::<u64>(view); has_type::<Request>(request); has_type::<Operation>(change); }
    fn Update_traits(value: Update) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn VIEW_SERVICE_type() { has_type::<NodeId>(const { &VIEW_SERVICE }); }
    fn View_shape(value: &View) { let View { number, primary, backups } = value; has_type::<u64>(number); has_type::<Option<NodeId>>(primary); has_type::<NodeSet>(backups); }
    fn View_traits(value: View) -> impl Clone + Copy + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Waiting_shape(value: &Waiting) { let Waiting { request, outcome, place, round, excused } = value; has_type::<Request>(request); has_type::<Outcome>(outcome); has_type::<u64>(place); has_type::<Round>(round); has_type::<Added<NodeSet, 0>>(excused); }
    fn Waiting_traits(value: Waiting) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_quorum {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, TimerId};
    use consensus_playground::model::operation::{Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::symmetry::{Symmetry};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::quorum::{Answered, Disk, Ghost, HAND_OFF, Made, Message, Node, Operation, Phase, Quorum, REAP, RETRANSMIT, Round, Stamp, Version};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::added::{Added};
    use stdx::sorted_map::{SortedMap};
    fn Answered_shape(value: &Answered) { let Answered { number, request, versions } = value; has_type::<u32>(number); has_type::<Request>(request); has_type::<Vec<Version>>(versions); }
    fn Answered_traits(value: Answered) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_shape(value: &Disk) { let Disk { starts, last_ms, data, hints, buried } = value; has_type::<u32>(starts); has_type::<u64>(last_ms); has_type::<SortedMap<Text, Vec<Version>>>(data); has_type::<SortedMap<(NodeId, Text), Vec<Version>>>(hints); has_type::<Added<SortedMap<Text, u64>>>(buried); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_known(a0: &Disk, a1: &Text) -> Vec<Version> { <Disk>::known(a0, a1) }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn HAND_OFF_type() { has_type::<TimerId>(const { &HAND_OFF }); }
    fn Made_shape(value: &Made) { let Made { number, key, version, follows } = value; has_type::<u32>(number); has_type::<Text>(key); has_type::<Version>(version); has_type::<Vec<Version>>(follows); }
    fn Made_traits(value: Made) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { match value {
        Message::Read { round, key } => { has_type::<Round>(round); has_type::<Text>(key); }
        Message::ReadReply { round, versions } => { has_type::<Round>(round); has_type::<Vec<Version>>(versions); }
        Message::Write { round, key, version } => { has_type::<Round>(round); has_type::<Text>(key); has_type::<Version>(version); }
        Message::Hint { round, key, version, home } => { has_type::<Round>(round); has_type::<Text>(key); has_type::<Version>(version); has_type::<NodeId>(home); }
        Message::WriteReply { round, home } => { has_type::<Round>(round); has_type::<NodeId>(home); }
        Message::Repair { key, versions } => { has_type::<Text>(key); has_type::<Vec<Version>>(versions); }
        Message::HandOff { key, versions } => { has_type::<Text>(key); has_type::<Vec<Version>>(versions); }
        Message::HandOffReply { key, stamps } => { has_type::<Text>(key); has_type::<Vec<Stamp>>(stamps); }
        Message::WriteBack { round, key, versions } => { has_type::<Round>(round); has_type::<Text>(key); has_type::<Vec<Version>>(versions); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, operations, rounds, begun, made, answered, reaps } = value; has_type::<Disk>(disk); has_type::<Vec<Operation>>(operations); has_type::<u32>(rounds); has_type::<u32>(begun); has_type::<Option<Made>>(made); has_type::<Option<Answered>>(answered); has_type::<Added<bool>>(reaps); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: bool) -> Node { <Node>::starting(a0, a1) }
    fn Node_next_round(a0: &mut Node) -> Round { <Node>::next_round(a0) }
    fn Operation_shape(value: &Operation) { let Operation { number, request, round, is_young, tries, phase } = value; has_type::<u32>(number); has_type::<Request>(request); has_type::<Round>(round); has_type::<bool>(is_young); has_type::<u32>(tries); has_type::<Phase>(phase); }
    fn Operation_traits(value: Operation) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Phase_shape(value: &Phase) { match value {
        Phase::Reading(f0) => { has_type::<Vec<(NodeId, Vec<Version>)>>(f0); }
        Phase::Repairing(f0) => { has_type::<Vec<(NodeId, Vec<Version>)>>(f0); }
        Phase::Writing { version, holders, is_answered } => { has_type::<Version>(version); has_type::<Vec<(NodeId, NodeId)>>(holders); has_type::<bool>(is_answered); }
        Phase::WritingBack { found, replies } => { has_type::<Vec<Version>>(found); has_type::<Vec<(NodeId, Vec<Version>)>>(replies); }
    } }
    fn Phase_traits(value: Phase) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Quorum_shape(value: &Quorum) { let Quorum = value; }
    fn Quorum_traits(value: Quorum) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn REAP_type() { has_type::<TimerId>(const { &REAP }); }
    const fn RETRANSMIT_type() { has_type::<TimerId>(const { &RETRANSMIT }); }
    fn Round_shape(value: &Round) { let Round { start, number } = value; has_type::<u32>(start); has_type::<u32>(number); }
    fn Round_traits(value: Round) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Stamp_shape(value: &Stamp) { match value {
        Stamp::Time { at_ms, node } => { has_type::<u64>(at_ms); has_type::<NodeId>(node); }
        Stamp::Vector(f0) => { has_type::<Vec<(NodeId, u64)>>(f0); }
        Stamp::Dotted { vector, dots } => { has_type::<Vec<(NodeId, u64)>>(vector); has_type::<Vec<(NodeId, u64)>>(dots); }
    } }
    fn Stamp_traits(value: Stamp) -> impl Clone + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Stamp_covers(a0: &Stamp, a1: &Stamp) -> bool { <Stamp>::covers(a0, a1) }
    fn Stamp_greatest(a0: &Stamp, a1: NodeId) -> u64 { <Stamp>::greatest(a0, a1) }
    fn Stamp_read(a0: &str, a1: u16) -> Option<Stamp> { <Stamp>::read(a0, a1) }
    fn Stamp_period(a0: &Stamp) -> u64 { <Stamp>::period(a0) }
    fn Version_shape(value: &Version) { let Version { stamp, value } = value; has_type::<Stamp>(stamp); has_type::<Option<Text>>(value); }
    fn Version_traits(value: Version) -> impl Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_raft {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::symmetry::{Renaming, Symmetry};
    use consensus_playground::protocol::{Context, Protocol};
    use consensus_playground::protocols::raft::{AppendResult, Change, Command, Configuration, Disk, ELECTION, Entry, Ghost, HEARTBEAT, Leader, Log, Message, Node, Raft, Role, Snapshot};
    use consensus_playground::protocols::store::{Sessions, Store};
    use std::collections::{VecDeque};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    use stdx::added::{Added};
    use stdx::sorted_map::{SortedMap};
    fn AppendResult_shape(value: &AppendResult) { match value {
        AppendResult::Accepted { match_index } => { has_type::<u64>(match_index); }
        AppendResult::Rejected { conflict_index, conflict_term } => { has_type::<u64>(conflict_index); has_type::<Option<u64>>(conflict_term); }
    } }
    fn AppendResult_traits(value: AppendResult) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Change_shape(value: &Change) { let Change { target, is_wanted } = value; has_type::<Configuration>(target); has_type::<bool>(is_wanted); }
    fn Change_traits(value: Change) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Command_shape(value: &Command) { match value {
        Command::Blank => {}
        Command::Request(f0) => { has_type::<Request>(f0); }
        Command::Configuration(f0) => { has_type::<Arc<Configuration>>(f0); }
    } }
    fn Command_traits(value: Command) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Configuration_shape(value: &Configuration) { let Configuration { voters, outgoing, learners } = value; has_type::<NodeSet>(voters); has_type::<NodeSet>(outgoing); has_type::<NodeSet>(learners); }
    fn Configuration_traits(value: Configuration) -> impl Clone + Debug + Default + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Configuration_initial(a0: u32, a1: u16) -> Configuration { <Configuration>::initial(a0, a1) }
    fn Configuration_is_joint(a0: &Configuration) -> bool { <Configuration>::is_joint(a0) }
    fn Configuration_electorate(a0: &Configuration) -> NodeSet { <Configuration>::electorate(a0) }
    fn Configuration_members(a0: &Configuration) -> NodeSet { <Configuration>::members(a0) }
    fn Configuration_parts(a0: &Configuration) -> impl Iterator<Item = NodeSet> + use<> { <Configuration>::parts(a0) }
    fn Configuration_is_quorum(a0: &Configuration, a1: NodeSet) -> bool { <Configuration>::is_quorum(a0, a1) }
    fn Configuration_decides(a0: &Configuration, a1: &mut Context<'_, Raft>, a2: NodeSet) -> bool { <Configuration>::decides(a0, a1, a2) }
    fn Configuration_reached(a0: &Configuration, a1: &mut Context<'_, Raft>, a2: &[u64]) -> u64 { <Configuration>::reached(a0, a1, a2) }
    fn Disk_shape(value: &Disk) { let Disk { term, voted_for, log, snapshot, serial, commit, whole } = value; has_type::<u64>(term); has_type::<Option<NodeId>>(voted_for); has_type::<Log>(log); has_type::<Option<Arc<Snapshot>>>(snapshot); has_type::<Added<u32>>(serial); has_type::<Added<u64, 1>>(commit); has_type::<Added<Log, 2>>(whole); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_whole_log<'this>(a0: &'this Disk) -> &'this Log { <Disk>::whole_log(a0) }
    fn Disk_configuration_up_to<'this>(a0: &'this Disk, a1: u64) -> Option<(u64, &'this Arc<Configuration>)> { <Disk>::configuration_up_to(a0, a1) }
    const fn ELECTION_type() { has_type::<TimerId>(const { &ELECTION }); }
    fn Entry_shape(value: &Entry) { let Entry { term, command } = value; has_type::<u64>(term); has_type::<Command>(command); }
    fn Entry_traits(value: Entry) -> impl Clone + Debug + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn HEARTBEAT_type() { has_type::<TimerId>(const { &HEARTBEAT }); }
    fn Leader_shape(value: &Leader) { let Leader { next, matched, heard, round, answered, rounds, lease_until_ms, reads, transferee, transfer_until_ms, handed_over, change, queue, disks } = value; has_type::<Vec<u64>>(next); has_type::<Vec<u64>>(matched); has_type::<NodeSet>(heard); has_type::<u64>(round); has_type::<Vec<u64>>(answered); has_type::<VecDeque<(u64, u64)>>(rounds); has_type::<u64>(lease_until_ms); has_type::<Vec</* unnamed */ _>>(reads); for part in reads { has_type::</* unnamed */ _>(part); has_type::<Request>(&(part).request); has_type::<u64>(&(part).round); has_type::<Added<Option<NodeId>>>(&(part).by); } has_type::<Option<NodeId>>(transferee); has_type::<u64>(transfer_until_ms); has_type::<bool>(handed_over); has_type::<Option<Box<Change>>>(change); has_type::<Added<Vec<Change>, 1>>(queue); has_type::<Added<SortedMap<NodeId, u32>, 2>>(disks); }
    fn Leader_traits(value: Leader) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Leader_changes<'this>(a0: &'this Leader) -> impl DoubleEndedIterator<Item = &'this Change> { <Leader>::changes(a0) }
    fn Leader_beginning(a0: u16, a1: u64) -> Leader { <Leader>::beginning(a0, a1) }
    fn Log_shape(value: &Log) { let Log { .. } = value; }
    fn Log_traits(value: Log) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Log_after_snapshot(a0: u64, a1: u64, a2: u64) -> Log { <Log>::after_snapshot(a0, a1, a2) }
    fn Log_base(a0: &Log) -> u64 { <Log>::base(a0) }
    fn Log_renamed(a0: &Log, a1: &Renaming) -> Log { <Log>::renamed(a0, a1) }
    fn Log_last_index(a0: &Log) -> u64 { <Log>::last_index(a0) }
    fn Log_last_term(a0: &Log) -> u64 { <Log>::last_term(a0) }
    fn Log_get<'this>(a0: &'this Log, a1: u64) -> Option<&'this Arc<Entry>> { <Log>::get(a0, a1) }
    fn Log_term_at(a0: &Log, a1: u64) -> Option<u64> { <Log>::term_at(a0, a1) }
    fn Log_chain_at(a0: &Log, a1: u64) -> Option<u64> { <Log>::chain_at(a0, a1) }
    fn Log_after(a0: &Log, a1: u64, a2: usize) -> Vec<Arc<Entry>> { <Log>::after(a0, a1, a2) }
    fn Log_iter<'this>(a0: &'this Log) -> impl DoubleEndedIterator<Item = (u64, &'this Arc<Entry>)> { <Log>::iter(a0) }
    fn Log_push(a0: &mut Log, a1: Arc<Entry>) { <Log>::push(a0, a1) }
    fn Log_truncate(a0: &mut Log, a1: u64) { <Log>::truncate(a0, a1) }
    fn Log_compact(a0: &mut Log, a1: u64) { <Log>::compact(a0, a1) }
    fn Log_configuration_up_to<'this>(a0: &'this Log, a1: u64) -> Option<(u64, &'this Arc<Configuration>)> { <Log>::configuration_up_to(a0, a1) }
    fn Log_last_index_of_term(a0: &Log, a1: u64) -> Option<u64> { <Log>::last_index_of_term(a0, a1) }
    fn Log_first_index_of_run(a0: &Log, a1: u64) -> u64 { <Log>::first_index_of_run(a0, a1) }
    fn Log_is_covered_by(a0: &Log, a1: u64, a2: u64) -> bool { <Log>::is_covered_by(a0, a1, a2) }
    fn Message_shape(value: &Message) { match value {
        Message::PreVote { next_term, last_index, last_term, attempt } => { has_type::<u64>(next_term); has_type::<u64>(last_index); has_type::<u64>(last_term); has_type::<u64>(attempt); }
        Message::PreVoteReply { term, granted, attempt } => { has_type::<u64>(term); has_type::<bool>(granted); has_type::<u64>(attempt); }
        Message::RequestVote { term, last_index, last_term, transfer } => { has_type::<u64>(term); has_type::<u64>(last_index); has_type::<u64>(last_term); has_type::<bool>(transfer); }
        Message::RequestVoteReply { term, granted } => { has_type::<u64>(term); has_type::<bool>(granted); }
        Message::AppendEntries { term, prev_index, prev_term, entries, commit, round } => { has_type::<u64>(term); has_type::<u64>(prev_index); has_type::<u64>(prev_term); has_type::<Vec<Arc<Entry>>>(entries); has_type::<u64>(commit); has_type::<u64>(round); }
        Message::AppendReply { term, request_term, result, round, disk } => { has_type::<u64>(term); has_type::<u64>(request_term); has_type::<AppendResult>(result); has_type::<u64>(round); has_type::<Added<u32>>(disk); }
        Message::TimeoutNow { term } => { has_type::<u64>(term); }
        Message::InstallSnapshot { term, snapshot, round } => { has_type::<u64>(term); has_type::<Arc<Snapshot>>(snapshot); has_type::<u64>(round); }
        Message::InstallSnapshotReply { term, request_term, match_index, round, disk } => { has_type::<u64>(term); has_type::<u64>(request_term); has_type::<u64>(match_index); has_type::<u64>(round); has_type::<Added<u32>>(disk); }
        Message::ReadIndex { request } => { has_type::<Request>(request); }
        Message::ReadIndexReply { request, index } => { has_type::<Request>(request); has_type::<u64>(index); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { id, disk, role, leader, heard_ms, attempts, commit, applied, store, sessions, initial, reads } = value; has_type::<NodeId>(id); has_type::<Disk>(disk); has_type::<Role>(role); has_type::<Option<NodeId>>(leader); has_type::<Option<u64>>(heard_ms); has_type::<u64>(attempts); has_type::<u64>(commit); has_type::<u64>(applied); has_type::<Store>(store); has_type::<Sessions>(sessions); has_type::<Arc<Configuration>>(initial); has_type::<Added<Vec</* unnamed */ _>>>(reads); has_type::<Vec</* unnamed */ _>>(&reads.0); for part in &reads.0 { has_type::</* unnamed */ _>(part); has_type::<Request>(&(part).request); has_type::<Option<u64>>(&(part).index); } }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: NodeId, a1: Disk, a2: u64, a3: Configuration) -> Node { <Node>::starting(a0, a1, a2, a3) }
    fn Node_restore(a0: &mut Node) { <Node>::restore(a0) }
    fn Node_configuration_up_to<'this>(a0: &'this Node, a1: u64) -> (u64, &'this Arc<Configuration>) { <Node>::configuration_up_to(a0, a1) }
    fn Node_leader_mut<'this>(a0: &'this mut Node) -> Option<&'this mut Leader> { <Node>::leader_mut(a0) }
    fn Node_is_leader(a0: &Node) -> bool { <Node>::is_leader(a0) }
    fn Raft_shape(value: &Raft) { let Raft = value; }
    fn Raft_traits(value: Raft) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Role_shape(value: &Role) { match value {
        Role::Follower => {}
        Role::PreCandidate { granted } => { has_type::<NodeSet>(granted); }
        Role::Candidate { granted } => { has_type::<NodeSet>(granted); }
        Role::Leader(f0) => { has_type::<Leader>(f0); }
    } }
    fn Role_traits(value: Role) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Snapshot_shape(value: &Snapshot) { let Snapshot { last_index, last_term, chain, store, sessions, configuration } = value; has_type::<u64>(last_index); has_type::<u64>(last_term); has_type::<u64>(chain); has_type::<Store>(store); has_type::<Sessions>(sessions); has_type::<Option<Arc<Configuration>>>(configuration); }
    fn Snapshot_traits(value: Snapshot) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_shared_memory {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, TimerId};
    use consensus_playground::model::operation::{Outcome, Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::shared_memory::{Access, AccessId, Answered, Content, Disk, Ghost, Memory, Message, Node, Place, REISSUE, SPIN, Seen, SharedMemory, Step, Task, Word, Work, Write};
    use consensus_playground::protocols::store::{Sessions};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Access_shape(value: &Access) { match value {
        Access::Load(f0) => { has_type::<Place>(f0); }
        Access::Store(f0, f1) => { has_type::<Place>(f0); has_type::<Content>(f1); }
        Access::CompareAndSwap(f0, f1) => { has_type::<Option<NodeId>>(f0); has_type::<Option<NodeId>>(f1); }
    } }
    fn Access_traits(value: Access) -> impl Clone + Debug + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn AccessId_shape(value: &AccessId) { let AccessId { thread, start, number } = value; has_type::<NodeId>(thread); has_type::<u32>(start); has_type::<u32>(number); }
    fn AccessId_traits(value: AccessId) -> impl Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Answered_shape(value: &Answered) { let Answered { requests, seen } = value; has_type::<Vec<Request>>(requests); has_type::<Seen>(seen); }
    fn Answered_traits(value: Answered) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Content_shape(value: &Content) { match value {
        Content::Owner(f0) => { has_type::<Option<NodeId>>(f0); }
        Content::Count(f0) => { has_type::<u64>(f0); }
        Content::Word(f0) => { has_type::<Option<Word>>(f0); }
        Content::Stored => {}
    } }
    fn Content_traits(value: Content) -> impl Clone + Debug + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_shape(value: &Disk) { let Disk { starts, memory, writes, journal, sessions } = value; has_type::<u32>(starts); has_type::<Memory>(memory); has_type::<u64>(writes); has_type::<Option<Write>>(journal); has_type::<Sessions>(sessions); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Memory_shape(value: &Memory) { let Memory { registers, lock, counter, performed } = value; has_type::<SortedMap<Text, Vec<Option<Word>>>>(registers); has_type::<Option<NodeId>>(lock); has_type::<u64>(counter); has_type::<SortedMap<NodeId, (AccessId, Content)>>(performed); }
    fn Memory_traits(value: Memory) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { match value {
        Message::Access { id, access } => { has_type::<AccessId>(id); has_type::<Access>(access); }
        Message::Answer { id, content } => { has_type::<AccessId>(id); has_type::<Content>(content); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { me, disk, issued, pending, task, queue, copies, answered, answers, retries } = value; has_type::<NodeId>(me); has_type::<Disk>(disk); has_type::<u32>(issued); has_type::<Option<(AccessId, Access)>>(pending); has_type::<Option<Task>>(task); has_type::<Vec<Request>>(queue); has_type::<SortedMap<Text, Seen>>(copies); has_type::<Option<Answered>>(answered); has_type::<u32>(answers); has_type::<u32>(retries); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: NodeId, a1: Disk) -> Node { <Node>::starting(a0, a1) }
    fn Place_shape(value: &Place) { match value {
        Place::Lock => {}
        Place::Counter => {}
        Place::Word(f0, f1) => { has_type::<Text>(f0); has_type::<u32>(f1); }
    } }
    fn Place_traits(value: Place) -> impl Clone + Debug + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn REISSUE_type() { has_type::<TimerId>(const { &REISSUE }); }
    const fn SPIN_type() { has_type::<TimerId>(const { &SPIN }); }
    fn Seen_shape(value: &Seen) { let Seen { outcome, write, is_torn } = value; has_type::<Outcome>(outcome); has_type::<Option<u64>>(write); has_type::<bool>(is_torn); }
    fn Seen_traits(value: Seen) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Seen_of(a0: &[Option<Word>]) -> Seen { <Seen>::of(a0) }
    fn SharedMemory_shape(value: &SharedMemory) { let SharedMemory = value; }
    fn SharedMemory_traits(value: SharedMemory) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Step_shape(value: &Step) { match value {
        Step::Acquire => {}
        Step::Test => {}
        Step::Set => {}
        Step::Spin => {}
        Step::Before => {}
        Step::Odd => {}
        Step::Word => {}
        Step::After => {}
        Step::Release => {}
    } }
    const _: () = assert!(Step::Acquire as i128 == 0 && Step::Test as i128 == 1 && Step::Set as i128 == 2 && Step::Spin as i128 == 3 && Step::Before as i128 == 4 && Step::Odd as i128 == 5 && Step::Word as i128 == 6 && Step::After as i128 == 7 && Step::Release as i128 == 8);
    fn Step_traits(value: Step) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Task_shape(value: &Task) { let Task { work, step, loaded, next, holds, is_released, counter } = value; has_type::<Work>(work); has_type::<Step>(step); has_type::<Vec<Option<Word>>>(loaded); has_type::<u32>(next); has_type::<bool>(holds); has_type::<bool>(is_released); has_type::<Option<u64>>(counter); }
    fn Task_traits(value: Task) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Word_shape(value: &Word) { let Word { write, value } = value; has_type::<u64>(write); has_type::<Text>(value); }
    fn Word_traits(value: Word) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Work_shape(value: &Work) { match value {
        Work::Read(f0) => { has_type::<Vec<Request>>(f0); }
        Work::Write(f0) => { has_type::<Write>(f0); }
        Work::Mend => {}
    } }
    fn Work_traits(value: Work) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Write_shape(value: &Write) { let Write { number, request } = value; has_type::<u64>(number); has_type::<Request>(request); }
    fn Write_traits(value: Write) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_store {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{ClientId};
    use consensus_playground::model::operation::{Operation, OperationKind, Outcome, Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{Field};
    use consensus_playground::protocols::store::{STORE_OPERATIONS, Sessions, Store};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn STORE_OPERATIONS_type() { has_type::<&[OperationKind]>(const { &STORE_OPERATIONS }); }
    fn Sessions_shape(value: &Sessions) { let Sessions { .. } = value; }
    fn Sessions_traits(value: Sessions) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Sessions_earlier<'this>(a0: &'this Sessions, a1: &Request) -> Option<&'this Outcome> { <Sessions>::earlier(a0, a1) }
    fn Sessions_remember(a0: &mut Sessions, a1: &Request, a2: Outcome) { <Sessions>::remember(a0, a1, a2) }
    fn Sessions_len(a0: &Sessions) -> usize { <Sessions>::len(a0) }
    fn Sessions_is_empty(a0: &Sessions) -> bool { <Sessions>::is_empty(a0) }
    fn Store_shape(value: &Store) { let Store { .. } = value; }
    fn Store_traits(value: Store) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Store_execute(a0: &mut Store, a1: ClientId, a2: &Operation) -> Outcome { <Store>::execute(a0, a1, a2) }
    fn Store_read(a0: &Store, a1: &Text) -> Outcome { <Store>::read(a0, a1) }
    fn Store_set(a0: &mut Store, a1: &Text, a2: &Text) { <Store>::set(a0, a1, a2) }
    fn Store_fields(a0: &Store) -> Vec<Field> { <Store>::fields(a0) }
}

mod in_protocols_three_phase_commit {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::bank::{Ghost, Reads, Register, Shard, State, Tx, Vote};
    use consensus_playground::protocols::three_phase_commit::{Disk, IN_DOUBT, Message, Node, Quorums, ThreePhaseCommit, VOTES, Voting};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Disk_shape(value: &Disk) { let Disk { shard, register } = value; has_type::<Shard>(shard); has_type::<Register>(register); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn IN_DOUBT_type() { has_type::<TimerId>(const { &IN_DOUBT }); }
    fn Message_shape(value: &Message) { match value {
        Message::Prepare { tx, request, participants } => { has_type::<Tx>(tx); has_type::<Request>(request); has_type::<NodeSet>(participants); }
        Message::Vote { tx, vote } => { has_type::<Tx>(tx); has_type::<Vote>(vote); }
        Message::PreCommit { tx } => { has_type::<Tx>(tx); }
        Message::PreAbort { tx } => { has_type::<Tx>(tx); }
        Message::Acknowledge { tx, state } => { has_type::<Tx>(tx); has_type::<State>(state); }
        Message::Decision { tx, commit } => { has_type::<Tx>(tx); has_type::<bool>(commit); }
        Message::Inquiry { tx } => { has_type::<Tx>(tx); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_tx(a0: &Message) -> Tx { <Message>::tx(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, coordinates, voting, heard, reads } = value; has_type::<Disk>(disk); has_type::<bool>(coordinates); has_type::<SortedMap<Tx, Voting>>(voting); has_type::<SortedMap<Tx, SortedMap<NodeId, State>>>(heard); has_type::<Reads>(reads); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: bool) -> Node { <Node>::starting(a0, a1) }
    fn Quorums_shape(value: &Quorums) { let Quorums { sites, commit, abort } = value; has_type::<u32>(sites); has_type::<u32>(commit); has_type::<u32>(abort); }
    fn Quorums_traits(value: Quorums) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Quorums_of(a0: u32) -> Quorums { <Quorums>::of(a0) }
    fn ThreePhaseCommit_shape(value: &ThreePhaseCommit) { let ThreePhaseCommit = value; }
    fn ThreePhaseCommit_traits(value: ThreePhaseCommit) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn VOTES_type() { has_type::<TimerId>(const { &VOTES }); }
    fn Voting_shape(value: &Voting) { let Voting { yes, is_fresh } = value; has_type::<NodeSet>(yes); has_type::<bool>(is_fresh); }
    fn Voting_traits(value: Voting) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_total_order {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeId, NodeSet, TimerId};
    use consensus_playground::model::operation::{Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::store::{Sessions, Store};
    use consensus_playground::protocols::total_order::{Cast, CastId, Collector, Disk, Entry, Ghost, HEARTBEAT, Log, Message, Node, RETRANSMIT, Recovery, Role, SUSPECT, Told, TotalOrder};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    use stdx::added::{Added};
    use stdx::sorted_map::{SortedMap, SortedSet};
    fn Cast_shape(value: &Cast) { let Cast { id, request } = value; has_type::<CastId>(id); has_type::<Request>(request); }
    fn Cast_traits(value: Cast) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn CastId_shape(value: &CastId) { let CastId { origin, start, count } = value; has_type::<NodeId>(origin); has_type::<u32>(start); has_type::<u32>(count); }
    fn CastId_traits(value: CastId) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Collector_shape(value: &Collector) { let Collector { heard, installed, log } = value; has_type::<NodeSet>(heard); has_type::<u64>(installed); has_type::<Arc<Log>>(log); }
    fn Collector_traits(value: Collector) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Disk_shape(value: &Disk) { let Disk { epoch, installed, log, starts, is_new } = value; has_type::<u64>(epoch); has_type::<u64>(installed); has_type::<Log>(log); has_type::<u32>(starts); has_type::<Added<bool, 0>>(is_new); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Entry_shape(value: &Entry) { let Entry { number, epoch, cast, fixed } = value; has_type::<u64>(number); has_type::<u64>(epoch); has_type::<Cast>(cast); has_type::<Option<Text>>(fixed); }
    fn Entry_traits(value: Entry) -> impl Clone + Debug + Display + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn HEARTBEAT_type() { has_type::<TimerId>(const { &HEARTBEAT }); }
    fn Log_shape(value: &Log) { let Log { .. } = value; }
    fn Log_traits(value: Log) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Log_len(a0: &Log) -> u64 { <Log>::len(a0) }
    fn Log_is_empty(a0: &Log) -> bool { <Log>::is_empty(a0) }
    fn Log_get<'this>(a0: &'this Log, a1: u64) -> Option<&'this Arc<Entry>> { <Log>::get(a0, a1) }
    fn Log_last<'this>(a0: &'this Log) -> Option<&'this Arc<Entry>> { <Log>::last(a0) }
    fn Log_chain_at(a0: &Log, a1: u64) -> Option<u64> { <Log>::chain_at(a0, a1) }
    fn Log_iter<'this>(a0: &'this Log) -> impl DoubleEndedIterator<Item = &'this Arc<Entry>> { <Log>::iter(a0) }
    fn Log_push(a0: &mut Log, a1: Arc<Entry>) { <Log>::push(a0, a1) }
    fn Log_has(a0: &Log, a1: &Cast) -> bool { <Log>::has(a0, a1) }
    fn Message_shape(value: &Message) { match value {
        Message::Forward { cast } => { has_type::<Cast>(cast); }
        Message::Order { epoch, entry, stable } => { has_type::<u64>(epoch); has_type::<Arc<Entry>>(entry); has_type::<u64>(stable); }
        Message::Ack { epoch, received } => { has_type::<u64>(epoch); has_type::<u64>(received); }
        Message::Stable { epoch, last, stable } => { has_type::<u64>(epoch); has_type::<u64>(last); has_type::<u64>(stable); }
        Message::Resend { epoch, first } => { has_type::<u64>(epoch); has_type::<u64>(first); }
        Message::Collect { epoch } => { has_type::<u64>(epoch); }
        Message::Received { epoch, installed, log } => { has_type::<u64>(epoch); has_type::<u64>(installed); has_type::<Arc<Log>>(log); }
        Message::Begin { epoch, log } => { has_type::<u64>(epoch); has_type::<Arc<Log>>(log); }
        Message::Refused { epoch } => { has_type::<u64>(epoch); }
        Message::Recover { began_ms } => { has_type::<u64>(began_ms); }
        Message::Recovered { began_ms, told } => { has_type::<u64>(began_ms); has_type::<Told>(told); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, role, count, early, stable, delivered_up_to, delivered_early, delivered, casts, pending, store, sessions } = value; has_type::<Disk>(disk); has_type::<Role>(role); has_type::<u16>(count); has_type::<SortedMap<u64, Arc<Entry>>>(early); has_type::<u64>(stable); has_type::<u64>(delivered_up_to); has_type::<SortedSet<u64>>(delivered_early); has_type::<Log>(delivered); has_type::<u32>(casts); has_type::<Vec<Cast>>(pending); has_type::<Store>(store); has_type::<Sessions>(sessions); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: u16) -> Node { <Node>::starting(a0, a1) }
    fn Node_sequencer(a0: &Node) -> NodeId { <Node>::sequencer(a0) }
    fn Node_is_sequencer(a0: &Node) -> bool { <Node>::is_sequencer(a0) }
    const fn RETRANSMIT_type() { has_type::<TimerId>(const { &RETRANSMIT }); }
    fn Recovery_shape(value: &Recovery) { let Recovery { began_ms, told } = value; has_type::<u64>(began_ms); has_type::<SortedMap<NodeId, Told>>(told); }
    fn Recovery_traits(value: Recovery) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Role_shape(value: &Role) { match value {
        Role::Replica => {}
        Role::Collector(f0) => { has_type::<Collector>(f0); }
        Role::Sequencer { acked } => { has_type::<Vec<u64>>(acked); }
        Role::Recovering(f0) => { has_type::<Recovery>(f0); }
    } }
    fn Role_traits(value: Role) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn SUSPECT_type() { has_type::<TimerId>(const { &SUSPECT }); }
    fn Told_shape(value: &Told) { let Told { epoch, installed, log, is_sequencer } = value; has_type::<u64>(epoch); has_type::<u64>(installed); has_type::<Arc<Log>>(log); has_type::<bool>(is_sequencer); }
    fn Told_traits(value: Told) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TotalOrder_shape(value: &TotalOrder) { let TotalOrder = value; }
    fn TotalOrder_traits(value: TotalOrder) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_two_phase_commit {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{NodeSet, TimerId};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{MessageLabel};
    use consensus_playground::protocol::{Protocol};
    use consensus_playground::protocols::bank::{Reads, Register, Shard, Tx, Vote};
    use consensus_playground::protocols::two_phase_commit::{Disk, Ghost, IN_DOUBT, Message, Node, REPEAT, TwoPhaseCommit, VOTES, Voting};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Disk_shape(value: &Disk) { let Disk { shard, register, commits, by_hand } = value; has_type::<Shard>(shard); has_type::<Register>(register); has_type::<SortedMap<Tx, NodeSet>>(commits); has_type::</* unnamed */ _>(by_hand); }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Ghost_shape(value: &Ghost) { let Ghost { .. } = value; }
    fn Ghost_traits(value: Ghost) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn IN_DOUBT_type() { has_type::<TimerId>(const { &IN_DOUBT }); }
    fn Message_shape(value: &Message) { match value {
        Message::Prepare { tx, request, participants } => { has_type::<Tx>(tx); has_type::<Request>(request); has_type::<NodeSet>(participants); }
        Message::Vote { tx, vote } => { has_type::<Tx>(tx); has_type::<Vote>(vote); }
        Message::Decision { tx, commit } => { has_type::<Tx>(tx); has_type::<bool>(commit); }
        Message::Acknowledge { tx } => { has_type::<Tx>(tx); }
        Message::Inquiry { tx } => { has_type::<Tx>(tx); }
        Message::Uncertain { tx } => { has_type::<Tx>(tx); }
    } }
    fn Message_traits(value: Message) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_kind(a0: &Message) -> u8 { <Message>::kind(a0) }
    fn Message_tx(a0: &Message) -> Tx { <Message>::tx(a0) }
    fn Message_label(a0: &Message) -> MessageLabel { <Message>::label(a0) }
    fn Node_shape(value: &Node) { let Node { disk, coordinates, voting, acknowledged, in_doubt, reads } = value; has_type::<Disk>(disk); has_type::<bool>(coordinates); has_type::<SortedMap<Tx, Voting>>(voting); has_type::<SortedMap<Tx, NodeSet>>(acknowledged); has_type::<SortedMap<Tx, NodeSet>>(in_doubt); has_type::<Reads>(reads); }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_starting(a0: Disk, a1: bool) -> Node { <Node>::starting(a0, a1) }
    const fn REPEAT_type() { has_type::<TimerId>(const { &REPEAT }); }
    fn TwoPhaseCommit_shape(value: &TwoPhaseCommit) { let TwoPhaseCommit = value; }
    fn TwoPhaseCommit_traits(value: TwoPhaseCommit) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = Ghost> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn VOTES_type() { has_type::<TimerId>(const { &VOTES }); }
    fn Voting_shape(value: &Voting) { let Voting { request, participants, yes, is_fresh } = value; has_type::<Request>(request); has_type::<NodeSet>(participants); has_type::<NodeSet>(yes); has_type::<bool>(is_fresh); }
    fn Voting_traits(value: Voting) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_protocols_wasm {
    use crate::released::frozen::has_type;
    use consensus_playground::protocol::{Definition};
    use consensus_playground::protocols::wasm::{BUILT_IN, ID, add_module};
    const fn BUILT_IN_type() { has_type::<&str>(const { &BUILT_IN }); }
    const fn ID_type() { has_type::<&str>(const { &ID }); }
    fn add_module_call(a0: &[u8]) -> Result<Definition, String> { add_module(a0) }
}

mod in_protocols_written {
    use crate::released::frozen::has_type;
    use consensus_playground::protocol::{Fault, Protocol};
    use consensus_playground::protocols::written::{Code, DESIGNS, Disk, EXAMPLES, Message, Node, UNLISTED, Written, faults};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Code_shape(value: &Code) { let Code { .. } = value; }
    fn Code_traits(value: Code) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn DESIGNS_type() { has_type::<[(&str, &str); 8]>(const { &DESIGNS }); }
    fn Disk_shape(value: &Disk) { let Disk { .. } = value; }
    fn Disk_traits(value: Disk) -> impl Clone + Debug + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn EXAMPLES_type() { has_type::<&[(&str, &str)]>(const { &EXAMPLES }); }
    fn Message_shape(value: &Message) { let Message { .. } = value; }
    fn Message_traits(value: Message) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Node_shape(value: &Node) { let Node { .. } = value; }
    fn Node_traits(value: Node) -> impl Clone + Debug + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn UNLISTED_type() { has_type::<&[(&str, &str)]>(const { &UNLISTED }); }
    fn Written_shape(value: &Written) { let Written = value; }
    fn Written_traits(value: Written) -> impl Clone + Copy + Debug + Default + Protocol<Node = Node, Disk = Disk, Message = Message, Ghost = ()> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn faults_call(a0: &str) -> Vec<Fault> { faults(a0) }
}

mod in_scenario {
    use crate::released::frozen::has_type;
    use consensus_playground::course::assignment::{Refusal};
    use consensus_playground::model::action::{ActionKind};
    use consensus_playground::model::budget::{Budget};
    use consensus_playground::model::ids::{Endpoint};
    use consensus_playground::page::session::{SessionError};
    use consensus_playground::protocol::{Definition, Sheet};
    use consensus_playground::scenario::expect::{Expectation};
    use consensus_playground::scenario::{Language, MessageVerb, Pace, Scenario, Selector, Step, TextError, Words, default_config, print_network_of, print_workload, transfer};
    use consensus_playground::world::{Config, LinkConditions, Schedule, WorkloadConditions};
    use serde::ser::{Serialize};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    fn Language_shape(value: &Language) { match value {
        Language::En => {}
        Language::Zh => {}
    } }
    const _: () = assert!(Language::En as i128 == 0 && Language::Zh as i128 == 1);
    fn Language_traits(value: Language) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Language_ALL() { has_type::<[Language; 2]>(&<Language>::ALL); }
    fn Language_suffix(a0: Language) -> &'static str { <Language>::suffix(a0) }
    fn MessageVerb_shape(value: &MessageVerb) { match value {
        MessageVerb::Deliver => {}
        MessageVerb::Drop => {}
        MessageVerb::Duplicate => {}
        MessageVerb::Delay(f0) => { has_type::<u32>(f0); }
    } }
    fn MessageVerb_traits(value: MessageVerb) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn MessageVerb_word(a0: MessageVerb) -> &'static str { <MessageVerb>::word(a0) }
    fn Pace_shape(value: &Pace) { match value {
        Pace::ByTime => {}
        Pace::ByHand => {}
        Pace::AtRandom => {}
    } }
    const _: () = assert!(Pace::ByTime as i128 == 0 && Pace::ByHand as i128 == 1 && Pace::AtRandom as i128 == 2);
    fn Pace_traits(value: Pace) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Pace_ALL() { has_type::<[Pace; 3]>(&<Pace>::ALL); }
    fn Pace_word(a0: Pace) -> &'static str { <Pace>::word(a0) }
    fn Pace_schedule(a0: Pace) -> Schedule { <Pace>::schedule(a0) }
    fn Scenario_shape(value: &Scenario) { let Scenario { protocol, title, about, config, pace, budget, open_at, steps } = value; has_type::<u8>(protocol); has_type::<Words>(title); has_type::<Words>(about); has_type::<Config>(config); has_type::<Pace>(pace); has_type::<Option<Budget>>(budget); has_type::<u64>(open_at); has_type::<Vec<Step>>(steps); }
    fn Scenario_traits(value: Scenario) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + Unpin { value }
    fn Scenario_step_text(a0: &Scenario, a1: &Step) -> String { <Scenario>::step_text(a0, a1) }
    fn Scenario_new(a0: u8) -> Scenario { <Scenario>::new(a0) }
    fn Scenario_defined(a0: Definition) -> Scenario { <Scenario>::defined(a0) }
    fn Scenario_sheet(a0: &Scenario) -> &'static Sheet { <Scenario>::sheet(a0) }
    fn Scenario_is_randomised(a0: &Scenario) -> bool { <Scenario>::is_randomised(a0) }
    fn Scenario_name<'this>(a0: &'this Scenario) -> &'this str { <Scenario>::name(a0) }
    fn Selector_shape(value: &Selector) { let Selector { from, to, kind, nth } = value; has_type::<Option<Endpoint>>(from); has_type::<Option<Endpoint>>(to); has_type::<Option<u8>>(kind); has_type::<u32>(nth); }
    fn Selector_traits(value: Selector) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Selector_is_single(a0: &Selector) -> bool { <Selector>::is_single(a0) }
    fn Step_shape(value: &Step) { match value {
        Step::Note(f0, f1) => { has_type::<Language>(f0); has_type::<String>(f1); }
        Step::Expect(f0) => { has_type::<Expectation>(f0); }
        Step::Run(f0) => { has_type::<u32>(f0); }
        Step::At(f0) => { has_type::<u64>(f0); }
        Step::Steps(f0) => { has_type::<u32>(f0); }
        Step::Settle => {}
        Step::Wait(f0) => { has_type::<u32>(f0); }
        Step::Message(f0, f1) => { has_type::<MessageVerb>(f0); has_type::<Selector>(f1); }
        Step::Act(f0) => { has_type::<ActionKind>(f0); }
    } }
    fn Step_traits(value: Step) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TextError_shape(value: &TextError) { let TextError { line, column, message } = value; has_type::<u32>(line); has_type::<u32>(column); has_type::<String>(message); }
    fn TextError_traits(value: TextError) -> impl Clone + Debug + Display + Eq + Error + From<Refusal> + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn TextError_traits1(value: Refusal) -> impl From<TextError> { value }
    fn TextError_traits2(value: SessionError) -> impl From<TextError> { value }
    fn Words_alias(value: &Words) { has_type::<SortedMap<Language, String>>(value); }
    fn default_config_call(a0: &Sheet) -> Config { default_config(a0) }
    fn print_network_of_call(a0: &LinkConditions) -> String { print_network_of(a0) }
    fn print_workload_call(a0: &WorkloadConditions) -> String { print_workload(a0) }
    fn transfer_call(a0: &Scenario, a1: u8) -> Result<Scenario, String> { transfer(a0, a1) }
}

mod in_scenario_blocks {
    use crate::released::frozen::has_type;
    use consensus_playground::scenario::blocks::{Blocks};
    use consensus_playground::scenario::{Scenario};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Blocks_shape(value: &Blocks) { let Blocks { .. } = value; }
    fn Blocks_traits(value: Blocks) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Blocks_of_text(a0: &str) -> Blocks { <Blocks>::of_text(a0) }
    fn Blocks_is_empty(a0: &Blocks) -> bool { <Blocks>::is_empty(a0) }
    fn Blocks_print_with(a0: &Blocks, a1: &Scenario) -> String { <Blocks>::print_with(a0, a1) }
    fn Blocks_carried_over(a0: &Blocks, a1: &Scenario, a2: &Scenario) -> Blocks { <Blocks>::carried_over(a0, a1, a2) }
}

mod in_scenario_bounds {
    use crate::released::frozen::has_type;
    use consensus_playground::scenario::bounds::{ACTIONS_MAX, LINK_CHARS_MAX, STEPS_MAX, STEP_ACTIONS_MAX, TEXT_BYTES_MAX, WORDS_BYTES_MAX};
    const fn ACTIONS_MAX_type() { has_type::<u64>(const { &ACTIONS_MAX }); }
    const fn LINK_CHARS_MAX_type() { has_type::<usize>(const { &LINK_CHARS_MAX }); }
    const fn STEPS_MAX_type() { has_type::<usize>(const { &STEPS_MAX }); }
    const fn STEP_ACTIONS_MAX_type() { has_type::<u32>(const { &STEP_ACTIONS_MAX }); }
    const fn TEXT_BYTES_MAX_type() { has_type::<usize>(const { &TEXT_BYTES_MAX }); }
    const fn WORDS_BYTES_MAX_type() { has_type::<usize>(const { &WORDS_BYTES_MAX }); }
}

mod in_scenario_expect {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{ClientId, NodeId, RuleId};
    use consensus_playground::scenario::expect::{Expectation, check, leader, status_word};
    use consensus_playground::scenario::{Selector};
    use consensus_playground::world::{Status, World};
    use consistency::{Model};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Expectation_shape(value: &Expectation) { match value {
        Expectation::Leader(f0) => { has_type::<Option<NodeId>>(f0); }
        Expectation::Status(f0, f1) => { has_type::<NodeId>(f0); has_type::<Status>(f1); }
        Expectation::Fact { node, fact, value } => { has_type::<NodeId>(node); has_type::<String>(fact); has_type::<String>(value); }
        Expectation::Reply(f0, f1) => { has_type::<ClientId>(f0); has_type::<String>(f1); }
        Expectation::Invariant(f0, f1) => { has_type::<u8>(f0); has_type::<bool>(f1); }
        Expectation::AllHold => {}
        Expectation::Refused => {}
        Expectation::InFlight(f0, f1) => { has_type::<Selector>(f0); has_type::<bool>(f1); }
        Expectation::History(f0, f1) => { has_type::<Model>(f0); has_type::<bool>(f1); }
        Expectation::Rule(f0, f1) => { has_type::<RuleId>(f0); has_type::<bool>(f1); }
    } }
    fn Expectation_traits(value: Expectation) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn check_call(a0: &World, a1: &Expectation) -> Result<(), String> { check(a0, a1) }
    fn leader_call(a0: &World) -> Option<NodeId> { leader(a0) }
    fn status_word_call(a0: Status) -> &'static str { status_word(a0) }
}

mod in_scenario_link {
    use crate::released::frozen::has_type;
    use consensus_playground::page::session::{SessionError};
    use consensus_playground::scenario::blocks::{Blocks};
    use consensus_playground::scenario::link::{Link, LinkError, Recorded, decode, encode, encode_with_blocks, from_query, shorten, to_query};
    use consensus_playground::scenario::{Scenario};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Link_shape(value: &Link) { let Link { scenario, recorded } = value; has_type::<Scenario>(scenario); has_type::<Option<Recorded>>(recorded); }
    fn Link_traits(value: Link) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + Unpin { value }
    fn LinkError_shape(value: &LinkError) { match value {
        LinkError::Empty => {}
        LinkError::NotALink { found } => { has_type::<String>(found); }
        LinkError::Newer { version } => { has_type::<u32>(version); }
        LinkError::TooLong { chars, most } => { has_type::<usize>(chars); has_type::<usize>(most); }
        LinkError::Truncated { missing } => { has_type::<Option<usize>>(missing); }
        LinkError::Altered { expected, found } => { has_type::<String>(expected); has_type::<String>(found); }
        LinkError::BadCharacter { place, character } => { has_type::<usize>(place); has_type::<char>(character); }
        LinkError::Invalid { what } => { has_type::<String>(what); }
        LinkError::Parameter { name, what } => { has_type::<String>(name); has_type::<String>(what); }
        _ => {}
    } }
    fn LinkError_traits(value: LinkError) -> impl Clone + Debug + Display + Eq + Error + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn LinkError_traits1(value: SessionError) -> impl From<LinkError> { value }
    fn LinkError_code(a0: &LinkError) -> &'static str { <LinkError>::code(a0) }
    fn Recorded_shape(value: &Recorded) { let Recorded { fingerprint, actions, digests } = value; has_type::<u64>(fingerprint); has_type::<u64>(actions); has_type::<Vec<u8>>(digests); }
    fn Recorded_traits(value: Recorded) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn decode_call(a0: &str) -> Result<Link, LinkError> { decode(a0) }
    fn encode_call(a0: &Link) -> String { encode(a0) }
    fn encode_with_blocks_call(a0: &Link, a1: &Blocks) -> String { encode_with_blocks(a0, a1) }
    fn from_query_call(a0: &str) -> Result<Option<Scenario>, LinkError> { from_query(a0) }
    fn shorten_call(a0: &str) -> Result<String, LinkError> { shorten(a0) }
    fn to_query_call(a0: &Scenario) -> Option<String> { to_query(a0) }
}

mod in_scenario_presets {
    use crate::released::frozen::has_type;
    use consensus_playground::scenario::presets::{Preset, all, find, folder};
    use include_dir::{Dir};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Preset_shape(value: &Preset) { let Preset { id, text } = value; has_type::<&'static str>(id); has_type::<&'static str>(text); }
    fn Preset_traits(value: Preset) -> impl Clone + Copy + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Preset_is_listed(a0: &Preset) -> bool { <Preset>::is_listed(a0) }
    fn all_call() -> Vec<Preset> { all() }
    fn find_call(a0: &str) -> Option<Preset> { find(a0) }
    fn folder_call() -> &'static Dir<'static> { folder() }
}

mod in_scenario_program {
    use crate::released::frozen::has_type;
    use consensus_playground::scenario::program::{all_errors, read};
    use consensus_playground::scenario::{Scenario, TextError};
    fn all_errors_call(a0: &str, a1: TextError) -> Vec<TextError> { all_errors(a0, a1) }
    fn read_call(a0: &str) -> Result<Scenario, TextError> { read(a0) }
}

mod in_scenario_run {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{Action, ActionKind};
    use consensus_playground::model::ids::{MessageId};
    use consensus_playground::scenario::run::{Driver, StepError, matching, selector_of, step, verb_on};
    use consensus_playground::scenario::{MessageVerb, Pace, Selector, Step};
    use consensus_playground::world::{Refusal, World};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    struct DriverRequired<T>(T);
    impl<OwnMarker> Driver for DriverRequired<(OwnMarker,)> {
        fn world(self: &Self) -> &World { unreachable!() }
        fn apply(self: &mut Self, _: &Action) -> Result<(), Refusal> { unreachable!() }
    }
    fn Driver_object(_: &dyn Driver) {}
    fn StepError_shape(value: &StepError) { match value {
        StepError::Refused(f0) => { has_type::<Refusal>(f0); }
        StepError::NoMessage => {}
        StepError::FewerMessages(f0) => { has_type::<usize>(f0); }
        StepError::NothingLeft => {}
        StepError::NeverSettles => {}
        StepError::TooManyActions => {}
    } }
    fn StepError_traits(value: StepError) -> impl Clone + Debug + Display + Eq + From<Refusal> + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn matching_call(a0: &World, a1: &Selector) -> Vec<MessageId> { matching(a0, a1) }
    fn selector_of_call(a0: &World, a1: MessageId) -> Option<Selector> { selector_of(a0, a1) }
    fn step_call(a0: &mut dyn Driver, a1: Pace, a2: &Step) -> Result<(), StepError> { step(a0, a1, a2) }
    fn verb_on_call(a0: MessageVerb, a1: MessageId) -> ActionKind { verb_on(a0, a1) }
}

mod in_scenario_text {
    use crate::released::frozen::has_type;
    use consensus_playground::protocol::{Sheet};
    use consensus_playground::scenario::text::{parse, parse_with_lines, print, print_network, print_step};
    use consensus_playground::scenario::{Scenario, Step, TextError};
    use consensus_playground::world::{LinkConditions};
    fn parse_call(a0: &str) -> Result<Scenario, TextError> { parse(a0) }
    fn parse_with_lines_call(a0: &str) -> Result<(Scenario, Vec<u32>), TextError> { parse_with_lines(a0) }
    fn print_call(a0: &Scenario) -> String { print(a0) }
    fn print_network_call(a0: &LinkConditions, a1: &LinkConditions) -> String { print_network(a0, a1) }
    fn print_step_call(a0: &Sheet, a1: &Step) -> String { print_step(a0, a1) }
}

mod in_scenario_transcript {
    use crate::released::frozen::has_type;
    use consensus_playground::scenario::transcript::{Report, excerpt, play, report, report_with_end};
    use consensus_playground::scenario::{Scenario};
    use std::fmt::{Debug};
    use std::ops::{Range};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Report_shape(value: &Report) { let Report { lines, failures, expectations, actions, fingerprint } = value; has_type::<Vec<String>>(lines); has_type::<Vec<String>>(failures); has_type::<usize>(expectations); has_type::<u64>(actions); has_type::<u64>(fingerprint); }
    fn Report_traits(value: Report) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn excerpt_call(a0: &Scenario, a1: Range<usize>) -> Result<Vec<String>, String> { excerpt(a0, a1) }
    fn play_call(a0: &Scenario, a1: u32) -> Result<u64, String> { play(a0, a1) }
    fn report_call(a0: &Scenario) -> Report { report(a0) }
    fn report_with_end_call(a0: &Scenario) -> (Report, Option<(usize, usize)>) { report_with_end(a0) }
}

mod in_shared {
    use crate::released::frozen::has_type;
    use consensus_playground::shared::{Shared};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::ops::{Deref};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Shared_shape<T>(value: &Shared<T>) { let Shared { .. } = value; }
    fn Shared_traits<T>(value: Shared<T>) -> impl Send + Sync where T: Sync + Send { value }
    fn Shared_traits1<T>(value: Shared<T>) -> impl Deref<Target = T> + From<T> + Unpin { value }
    fn Shared_traits2<T>(value: Shared<T>) -> impl RefUnwindSafe + UnwindSafe where T: RefUnwindSafe { value }
    fn Shared_traits3<T: Clone>(value: Shared<T>) -> impl Clone { value }
    fn Shared_traits4<T: Debug>(value: Shared<T>) -> impl Debug { value }
    fn Shared_traits5<T: Default>(value: Shared<T>) -> impl Default { value }
    fn Shared_traits6<T: Hash>(value: Shared<T>) -> impl Hash { value }
    fn Shared_change<'this, T: Clone>(a0: &'this mut Shared<T>) -> &'this mut T { <Shared<T>>::change(a0) }
    fn Shared_is_same<T: Clone>(a0: &Shared<T>, a1: &Shared<T>) -> bool { <Shared<T>>::is_same(a0, a1) }
}

mod in_timeline {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{Action, ActionCode, ActionKind};
    use consensus_playground::model::ids::{RuleId, RuleSet};
    use consensus_playground::scenario::link::{Recorded};
    use consensus_playground::scenario::run::{Driver, StepError};
    use consensus_playground::scenario::{Pace, Scenario, Words};
    use consensus_playground::timeline::{BRANCHES_MAX, Branch, BranchId, EventRecord, ExpectationResult, Moment, Note, OpenError, Prevention, Timeline};
    use consensus_playground::world::{Refusal, SetupError, Status, World};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn BRANCHES_MAX_type() { has_type::<usize>(const { &BRANCHES_MAX }); }
    fn Branch_shape(value: &Branch) { let Branch { .. } = value; }
    fn Branch_traits(value: Branch) -> impl Send + Sync + Unpin { value }
    fn Branch_parent(a0: &Branch) -> Option<(BranchId, u64)> { <Branch>::parent(a0) }
    fn Branch_end_ms(a0: &Branch) -> u64 { <Branch>::end_ms(a0) }
    fn BranchId_shape(value: &BranchId) { let BranchId(f0) = value; has_type::<u32>(f0); }
    fn BranchId_traits(value: BranchId) -> impl Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn EventRecord_shape(value: &EventRecord) { let EventRecord { at_ms, code, first, second, kind, message, sent_step, violated, is_cut } = value; has_type::<u64>(at_ms); has_type::<ActionCode>(code); has_type::<i32>(first); has_type::<i32>(second); has_type::<i32>(kind); has_type::<i32>(message); has_type::<i32>(sent_step); has_type::<Option<u8>>(violated); has_type::<bool>(is_cut); }
    fn EventRecord_traits(value: EventRecord) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn ExpectationResult_shape(value: &ExpectationResult) { let ExpectationResult { step, index, text, failure } = value; has_type::<usize>(step); has_type::<u64>(index); has_type::<String>(text); has_type::<Option<String>>(failure); }
    fn ExpectationResult_traits(value: ExpectationResult) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Moment_shape(value: &Moment) { let Moment { branch, index } = value; has_type::<BranchId>(branch); has_type::<u64>(index); }
    fn Moment_traits(value: Moment) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Note_shape(value: &Note) { let Note { index, words } = value; has_type::<u64>(index); has_type::<Words>(words); }
    fn Note_traits(value: Note) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn OpenError_shape(value: &OpenError) { match value {
        OpenError::Setup(f0) => { has_type::<SetupError>(f0); }
        OpenError::Step { step, text, error } => { has_type::<usize>(step); has_type::<String>(text); has_type::<StepError>(error); }
    } }
    fn OpenError_traits(value: OpenError) -> impl Clone + Debug + Display + Eq + Error + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Prevention_shape(value: &Prevention) { let Prevention { rule, from, at } = value; has_type::<RuleId>(rule); has_type::<u64>(from); has_type::<Option<u64>>(at); }
    fn Prevention_traits(value: Prevention) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Timeline_shape(value: &Timeline) { let Timeline { .. } = value; }
    fn Timeline_traits(value: Timeline) -> impl Driver + Send + Sync + Unpin { value }
    fn Timeline_event<'this>(a0: &'this Timeline, a1: BranchId, a2: u64) -> Option<&'this EventRecord> { <Timeline>::event(a0, a1, a2) }
    fn Timeline_expectations<'this>(a0: &'this Timeline) -> &'this [ExpectationResult] { <Timeline>::expectations(a0) }
    fn Timeline_export(a0: &Timeline, a1: Moment) -> Scenario { <Timeline>::export(a0, a1) }
    fn Timeline_by_the_clock(a0: &Timeline) -> Scenario { <Timeline>::by_the_clock(a0) }
    fn Timeline_mermaid(a0: &Timeline, a1: BranchId, a2: &mut dyn FnMut(String) -> String) -> Vec<String> { <Timeline>::mermaid(a0, a1, a2) }
    fn Timeline_open(a0: Scenario) -> Result<Timeline, OpenError> { <Timeline>::open(a0) }
    fn Timeline_open_recorded(a0: Scenario, a1: &Recorded) -> Result<(Timeline, Option<String>), OpenError> { <Timeline>::open_recorded(a0, a1) }
    fn Timeline_notes(a0: &Timeline, a1: BranchId) -> Vec<Note> { <Timeline>::notes(a0, a1) }
    fn Timeline_end_narration(a0: &mut Timeline, a1: u64) { <Timeline>::end_narration(a0, a1) }
    fn Timeline_divergence(a0: &Timeline, a1: &Recorded) -> Option<String> { <Timeline>::divergence(a0, a1) }
    fn Timeline_record(a0: &Timeline, a1: Moment) -> Recorded { <Timeline>::record(a0, a1) }
    fn Timeline_missed(a0: &Timeline, a1: Moment) -> Vec<(u64, RuleSet)> { <Timeline>::missed(a0, a1) }
    fn Timeline_preventions(a0: &Timeline, a1: u8, a2: RuleSet) -> Vec<Prevention> { <Timeline>::preventions(a0, a1, a2) }
    fn Timeline_replay_with(a0: &mut Timeline, a1: RuleId, a2: u64) -> Result<(), Refusal> { <Timeline>::replay_with(a0, a1, a2) }
    fn Timeline_branch_like(a0: &mut Timeline, a1: Scenario, a2: u64) -> Result<(), String> { <Timeline>::branch_like(a0, a1, a2) }
    fn Timeline_scenario<'this>(a0: &'this Timeline) -> &'this Scenario { <Timeline>::scenario(a0) }
    fn Timeline_world<'this>(a0: &'this Timeline) -> &'this World { <Timeline>::world(a0) }
    fn Timeline_cursor(a0: &Timeline) -> Moment { <Timeline>::cursor(a0) }
    fn Timeline_branches<'this>(a0: &'this Timeline) -> &'this [Branch] { <Timeline>::branches(a0) }
    fn Timeline_length(a0: &Timeline, a1: BranchId) -> u64 { <Timeline>::length(a0, a1) }
    fn Timeline_is_at_end(a0: &Timeline) -> bool { <Timeline>::is_at_end(a0) }
    fn Timeline_action<'this>(a0: &'this Timeline, a1: BranchId, a2: u64) -> Option<&'this Action> { <Timeline>::action(a0, a1, a2) }
    fn Timeline_next(a0: &Timeline) -> Option<Action> { <Timeline>::next(a0) }
    fn Timeline_set_pace(a0: &mut Timeline, a1: Pace) { <Timeline>::set_pace(a0, a1) }
    fn Timeline_forward(a0: &mut Timeline) -> bool { <Timeline>::forward(a0) }
    fn Timeline_set_moment(a0: &mut Timeline, a1: u64) { <Timeline>::set_moment(a0, a1) }
    fn Timeline_moment_ms(a0: &Timeline) -> u64 { <Timeline>::moment_ms(a0) }
    fn Timeline_act(a0: &mut Timeline, a1: &Action) -> Result<(), Refusal> { <Timeline>::act(a0, a1) }
    fn Timeline_act_now(a0: &mut Timeline, a1: ActionKind) -> Result<(), Refusal> { <Timeline>::act_now(a0, a1) }
    fn Timeline_seek(a0: &mut Timeline, a1: BranchId, a2: u64) { <Timeline>::seek(a0, a1, a2) }
    fn Timeline_world_at(a0: &Timeline, a1: BranchId, a2: u64) -> World { <Timeline>::world_at(a0, a1, a2) }
    fn Timeline_run_until(a0: &mut Timeline, a1: u64) -> u64 { <Timeline>::run_until(a0, a1) }
    fn Timeline_shared_until(a0: &Timeline, a1: BranchId) -> u64 { <Timeline>::shared_until(a0, a1) }
    fn Timeline_own_length(a0: &Timeline) -> u64 { <Timeline>::own_length(a0) }
    fn Timeline_statuses(a0: &Timeline, a1: BranchId, a2: u64) -> Vec<Status> { <Timeline>::statuses(a0, a1, a2) }
}

mod in_why {
    use crate::released::frozen::has_type;
    use consensus_playground::scenario::{Scenario};
    use consensus_playground::timeline::{Timeline};
    use consensus_playground::why::report::{Escape, Events, Report};
    use consensus_playground::why::{Analysis, FUTURES_MAX, Options, Remedy, STEPS_MAX, violated_property};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    fn Analysis_shape(value: &Analysis) { let Analysis { .. } = value; }
    fn Analysis_traits(value: Analysis) -> impl Send + Unpin { value }
    fn Analysis_new(a0: &Scenario, a1: Option<&str>, a2: Options) -> Result<Analysis, String> { <Analysis>::new(a0, a1, a2) }
    fn Analysis_advance(a0: &mut Analysis, a1: u64) -> bool { <Analysis>::advance(a0, a1) }
    fn Analysis_conclusion(a0: &Analysis) -> Conclusion { <Analysis>::conclusion(a0) }
    fn Analysis_report(a0: &Analysis) -> Report { <Analysis>::report(a0) }
    fn Analysis_events<'this>(a0: &'this Analysis, a1: usize) -> &'this Events { <Analysis>::events(a0, a1) }
    fn Analysis_remedy<'this>(a0: &'this Analysis, a1: usize) -> Option<&'this Remedy> { <Analysis>::remedy(a0, a1) }
    fn Analysis_scenario<'this>(a0: &'this Analysis, a1: usize) -> &'this Scenario { <Analysis>::scenario(a0, a1) }
    fn Analysis_escape(a0: &Analysis, a1: usize, a2: u32) -> Option<Escape> { <Analysis>::escape(a0, a1, a2) }
    const fn FUTURES_MAX_type() { has_type::<u32>(const { &FUTURES_MAX }); }
    fn Options_shape(value: &Options) { let Options { futures, seed, .. } = value; has_type::<u32>(futures); has_type::<u32>(seed); }
    fn Options_traits(value: Options) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Remedy_shape(value: &Remedy) { let Remedy { rule, text, from, step, outcome, .. } = value; has_type::<String>(rule); has_type::<String>(text); has_type::<u32>(from); has_type::<Option<u32>>(step); has_type::<String>(outcome); }
    fn Remedy_traits(value: Remedy) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    const fn STEPS_MAX_type() { has_type::<u64>(const { &STEPS_MAX }); }
    fn violated_property_call(a0: &Timeline) -> Option<String> { violated_property(a0) }
}

mod in_why_picture {
    use crate::released::frozen::has_type;
    use consensus_playground::why::picture::{Column, Picture, Target, draw, svg};
    use consensus_playground::why::report::{Events, RunReport};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Column_shape(value: &Column) { let Column { step, x, text, .. } = value; has_type::<u32>(step); has_type::<i32>(x); has_type::<String>(text); }
    fn Column_traits(value: Column) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Picture_shape(value: &Picture) { let Picture { markup, top, bottom, columns, .. } = value; has_type::<String>(markup); has_type::<i32>(top); has_type::<i32>(bottom); has_type::<Vec<Column>>(columns); }
    fn Picture_traits(value: Picture) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Target_shape(value: &Target) { match value {
        Target::File => {}
        Target::Page { width, height } => { has_type::<u32>(width); has_type::<u32>(height); }
        _ => {}
    } }
    fn Target_traits(value: Target) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn draw_call(a0: &RunReport, a1: &Events, a2: Target, a3: &dyn Fn(&str) -> String) -> Picture { draw(a0, a1, a2, a3) }
    fn svg_call(a0: &RunReport, a1: &Events) -> String { svg(a0, a1) }
}

mod in_why_report {
    use crate::released::frozen::has_type;
    use consensus_playground::why::report::{Distance, Escape, Event, Events, Jump, Message, MissingRule, Report, RunReport, Share};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Distance_shape(value: &Distance) { let Distance { step, steps, is_exact, .. } = value; has_type::<u32>(step); has_type::<u32>(steps); has_type::<bool>(is_exact); }
    fn Distance_traits(value: Distance) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Escape_shape(value: &Escape) { let Escape { from, summary, text, .. } = value; has_type::<u32>(from); has_type::<String>(summary); has_type::<String>(text); }
    fn Escape_traits(value: Escape) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Event_shape(value: &Event) { let Event { lane, text, label, is_fault, is_stopped, is_cause, .. } = value; has_type::<Option<usize>>(lane); has_type::<String>(text); has_type::<String>(label); has_type::<bool>(is_fault); has_type::<bool>(is_stopped); has_type::<bool>(is_cause); }
    fn Event_traits(value: Event) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Event_is_choice(a0: &Event) -> bool { <Event>::is_choice(a0) }
    fn Event_changes<'this>(a0: &'this Event) -> &'this [String] { <Event>::changes(a0) }
    fn Events_shape(value: &Events) { let Events { lanes, nodes, steps, messages, .. } = value; has_type::<Vec<String>>(lanes); has_type::<usize>(nodes); has_type::<Vec<Event>>(steps); has_type::<Vec<Message>>(messages); }
    fn Events_traits(value: Events) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Events_role<'this>(a0: &'this Events, a1: usize) -> Option<&'this str> { <Events>::role(a0, a1) }
    fn Jump_shape(value: &Jump) { let Jump { step, before, after, text, .. } = value; has_type::<u32>(step); has_type::<u32>(before); has_type::<u32>(after); has_type::<String>(text); }
    fn Jump_traits(value: Jump) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Message_shape(value: &Message) { let Message { from, to, sent, ended, is_lost, text, period, .. } = value; has_type::<usize>(from); has_type::<usize>(to); has_type::<u32>(sent); has_type::<Option<u32>>(ended); has_type::<bool>(is_lost); has_type::<String>(text); has_type::<u64>(period); }
    fn Message_traits(value: Message) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MissingRule_shape(value: &MissingRule) { let MissingRule { step, rule, text, .. } = value; has_type::<u32>(step); has_type::<String>(rule); has_type::<String>(text); }
    fn MissingRule_traits(value: MissingRule) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Report_shape(value: &Report) { let Report { property, seed, phase, shortest, runs, .. } = value; has_type::<String>(property); has_type::<u32>(seed); has_type::<String>(phase); has_type::<u32>(shortest); has_type::<Vec<RunReport>>(runs); }
    fn Report_traits(value: Report) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RunReport_shape(value: &RunReport) { let RunReport { is_reduced, length, reason, summary, sample, fault_model, curve, jumps, suspect, no_escape_from, is_rare, distances, search_model, missing_rules, .. } = value; has_type::<bool>(is_reduced); has_type::<u32>(length); has_type::<String>(reason); has_type::<String>(summary); has_type::<String>(sample); has_type::<String>(fault_model); has_type::<Vec<Share>>(curve); has_type::<Vec<Jump>>(jumps); has_type::<u32>(suspect); has_type::<Option<u32>>(no_escape_from); has_type::<bool>(is_rare); has_type::<Vec<Distance>>(distances); has_type::<String>(search_model); has_type::<Vec<MissingRule>>(missing_rules); }
    fn RunReport_traits(value: RunReport) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RunReport_turning_step(a0: &RunReport) -> Option<u32> { <RunReport>::turning_step(a0) }
    fn Share_shape(value: &Share) { let Share { step, futures, failed, .. } = value; has_type::<u32>(step); has_type::<u32>(futures); has_type::<u32>(failed); }
    fn Share_traits(value: Share) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Share_percent(a0: Share) -> u32 { <Share>::percent(a0) }
}

mod in_world {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{Action, ActionKind};
    use consensus_playground::model::card::{Card};
    use consensus_playground::model::caveat::{Caveat};
    use consensus_playground::model::command::{Command};
    use consensus_playground::model::history::{History};
    use consensus_playground::model::ids::{ClientId, Endpoint, MessageId, NodeId, NodeSet, OperationId, RuleSet, TimerId};
    use consensus_playground::model::initial_data::{Past};
    use consensus_playground::model::operation::{Operation, Text};
    use consensus_playground::model::request::{Request};
    use consensus_playground::model::view::{Field, Formula, MessageLabel, Meter, NodeView};
    use consensus_playground::page::session::{SessionError};
    use consensus_playground::protocol::{ChoiceMade, Definition, Sheet};
    use consensus_playground::scenario::run::{Driver, StepError};
    use consensus_playground::world::{ArmedTimer, Client, ClientConditions, ClientInfo, Clock, ClockConditions, Config, Coverage, LastAction, LinkConditions, MessageInfo, OpenOperation, REPLY_KIND, REQUEST_KIND, Refusal, Schedule, SetupError, Status, TimerInfo, Violation, WorkloadConditions, World, kind_name, kind_of_name};
    use consistency::{Model};
    use language::{Design};
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use std::error::{Error};
    use std::fmt::{Debug, Display};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::sorted_map::{SortedMap};
    use stdx::{Phrase};
    fn ArmedTimer_shape(value: &ArmedTimer) { let ArmedTimer { timer, armed_local_ms, due_local_ms } = value; has_type::<TimerId>(timer); has_type::<u64>(armed_local_ms); has_type::<u64>(due_local_ms); }
    fn ArmedTimer_traits(value: ArmedTimer) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Client_shape(value: &Client) { let Client { .. } = value; }
    fn Client_traits(value: Client) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Client_contact(a0: &Client) -> NodeId { <Client>::contact(a0) }
    fn Client_open<'this>(a0: &'this Client) -> Option<&'this OpenOperation> { <Client>::open(a0) }
    fn ClientConditions_shape(value: &ClientConditions) { let ClientConditions { retry_ms, patience_ms } = value; has_type::<u32>(retry_ms); has_type::<u32>(patience_ms); }
    fn ClientConditions_traits(value: ClientConditions) -> impl Clone + Copy + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn ClientInfo_shape(value: &ClientInfo) { let ClientInfo { contact, open } = value; has_type::<NodeId>(contact); has_type::<Option<(OperationId, Operation)>>(open); }
    fn ClientInfo_traits(value: ClientInfo) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Clock_shape(value: &Clock) { let Clock { .. } = value; }
    fn Clock_traits(value: Clock) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Clock_new(a0: u32, a1: u32) -> Clock { <Clock>::new(a0, a1) }
    fn Clock_local_ms(a0: &Clock, a1: u64) -> u64 { <Clock>::local_ms(a0, a1) }
    fn Clock_true_ms(a0: &Clock, a1: u64) -> u64 { <Clock>::true_ms(a0, a1) }
    fn Clock_rate_permille(a0: &Clock) -> u32 { <Clock>::rate_permille(a0) }
    fn Clock_set_rate(a0: &mut Clock, a1: u64, a2: u32) { <Clock>::set_rate(a0, a1, a2) }
    fn Clock_jump(a0: &mut Clock, a1: u32) { <Clock>::jump(a0, a1) }
    fn ClockConditions_shape(value: &ClockConditions) { let ClockConditions { rate_permille, ahead_ms } = value; has_type::<u32>(rate_permille); has_type::<u32>(ahead_ms); }
    fn ClockConditions_traits(value: ClockConditions) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Config_shape(value: &Config) { let Config { nodes, clients, seed, network, links, client, workload, clocks, rules, rules_off_at, settings, disks, definition } = value; has_type::<u16>(nodes); has_type::<u8>(clients); has_type::<u64>(seed); has_type::<LinkConditions>(network); has_type::<SortedMap<(NodeId, NodeId), LinkConditions>>(links); has_type::<ClientConditions>(client); has_type::<Option<WorkloadConditions>>(workload); has_type::<SortedMap<NodeId, ClockConditions>>(clocks); has_type::<RuleSet>(rules); has_type::<SortedMap<NodeId, RuleSet>>(rules_off_at); has_type::<Vec<u32>>(settings); has_type::<SortedMap<NodeId, String>>(disks); has_type::<Option<Definition>>(definition); }
    fn Config_traits(value: Config) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + Unpin { value }
    fn Config_has_only_invariants(a0: &Config) -> bool { <Config>::has_only_invariants(a0) }
    fn Config_ignored_directives(a0: &Config) -> Option<Caveat> { <Config>::ignored_directives(a0) }
    fn Config_source_caveats(a0: &Config) -> Vec<Caveat> { <Config>::source_caveats(a0) }
    fn Config_design<'this>(a0: &'this Config) -> Option<&'this Design> { <Config>::design(a0) }
    fn Config_is_design(a0: &Config) -> bool { <Config>::is_design(a0) }
    fn Config_role<'this>(a0: &'this Config, a1: NodeId) -> Option<&'this str> { <Config>::role(a0, a1) }
    fn Config_may_crash(a0: &Config, a1: NodeId) -> bool { <Config>::may_crash(a0, a1) }
    fn Config_restarts(a0: &Config) -> bool { <Config>::restarts(a0) }
    fn Config_command(a0: &Config, a1: u8, a2: NodeId) -> Command { <Config>::command(a0, a1, a2) }
    fn Config_has_lies(a0: &Config) -> bool { <Config>::has_lies(a0) }
    fn Coverage_shape(value: &Coverage) { let Coverage { .. } = value; }
    fn Coverage_traits(value: Coverage) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Coverage_traits1<'de>(value: Coverage) -> impl Deserialize<'de> { value }
    fn Coverage_add(a0: &mut Coverage, a1: Coverage) { <Coverage>::add(a0, a1) }
    fn Coverage_caveats(a0: &Coverage, a1: &Sheet, a2: &Config, a3: RuleSet) -> Vec<Caveat> { <Coverage>::caveats(a0, a1, a2, a3) }
    fn LastAction_shape(value: &LastAction) { let LastAction { touched, sent, applied, missed, overflow, refused, refusal } = value; has_type::<Option<NodeId>>(touched); has_type::<Vec<MessageId>>(sent); has_type::<RuleSet>(applied); has_type::<RuleSet>(missed); has_type::<u64>(overflow); has_type::<Option<String>>(refused); has_type::<Option<Phrase>>(refusal); }
    fn LastAction_traits(value: LastAction) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn LinkConditions_shape(value: &LinkConditions) { let LinkConditions { delay_min_ms, delay_max_ms, loss_permille, duplicate_permille, ordered } = value; has_type::<u32>(delay_min_ms); has_type::<u32>(delay_max_ms); has_type::<u32>(loss_permille); has_type::<u32>(duplicate_permille); has_type::<bool>(ordered); }
    fn LinkConditions_traits(value: LinkConditions) -> impl Clone + Copy + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn MessageInfo_shape(value: &MessageInfo) { let MessageInfo { id, from, to, kind, sent_ms, due_ms, sent_step, lost } = value; has_type::<MessageId>(id); has_type::<Endpoint>(from); has_type::<Endpoint>(to); has_type::<u8>(kind); has_type::<u64>(sent_ms); has_type::<u64>(due_ms); has_type::<u64>(sent_step); has_type::<bool>(lost); }
    fn MessageInfo_traits(value: MessageInfo) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn OpenOperation_shape(value: &OpenOperation) { let OpenOperation { .. } = value; }
    fn OpenOperation_traits(value: OpenOperation) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn OpenOperation_id(a0: &OpenOperation) -> OperationId { <OpenOperation>::id(a0) }
    fn OpenOperation_request<'this>(a0: &'this OpenOperation) -> &'this Request { <OpenOperation>::request(a0) }
    const fn REPLY_KIND_type() { has_type::<u8>(const { &REPLY_KIND }); }
    const fn REQUEST_KIND_type() { has_type::<u8>(const { &REQUEST_KIND }); }
    fn Refusal_shape(value: &Refusal) { match value {
        Refusal::NoSuchNode(f0) => { has_type::<NodeId>(f0); }
        Refusal::NoSuchClient(f0) => { has_type::<ClientId>(f0); }
        Refusal::NoSuchMessage => {}
        Refusal::TimerNotArmed(f0) => { has_type::<NodeId>(f0); }
        Refusal::NoSuchName => {}
        Refusal::NotUp(f0, f1) => { has_type::<NodeId>(f0); has_type::<Status>(f1); }
        Refusal::NotDown(f0) => { has_type::<NodeId>(f0); }
        Refusal::NotPaused(f0) => { has_type::<NodeId>(f0); }
        Refusal::LinkCut(f0, f1) => { has_type::<Endpoint>(f0); has_type::<Endpoint>(f1); }
        Refusal::DiskHeld(f0) => { has_type::<NodeId>(f0); }
        Refusal::DiskNotHeld(f0) => { has_type::<NodeId>(f0); }
        Refusal::ClientBusy(f0) => { has_type::<ClientId>(f0); }
        Refusal::ClientIdle(f0) => { has_type::<ClientId>(f0); }
        Refusal::Bound(f0, f1) => { has_type::<&'static str>(f0); has_type::<u64>(f1); }
        Refusal::NothingToDo => {}
        Refusal::NoLies => {}
        Refusal::Honest(f0) => { has_type::<NodeId>(f0); }
        Refusal::NoSuchLie(f0) => { has_type::<&'static str>(f0); }
    } }
    fn Refusal_traits(value: Refusal) -> impl Clone + Debug + Display + Eq + Error + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Refusal_traits1(value: SessionError) -> impl From<Refusal> { value }
    fn Refusal_traits2(value: StepError) -> impl From<Refusal> { value }
    fn Refusal_code(a0: &Refusal) -> &'static str { <Refusal>::code(a0) }
    fn Schedule_shape(value: &Schedule) { match value {
        Schedule::ByTime => {}
        Schedule::Random => {}
    } }
    const _: () = assert!(Schedule::ByTime as i128 == 0 && Schedule::Random as i128 == 1);
    fn Schedule_traits(value: Schedule) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn SetupError_shape(value: &SetupError) { match value {
        SetupError::Disk { node, expected } => { has_type::<NodeId>(node); has_type::<String>(expected); }
        SetupError::Refused(f0) => { has_type::<String>(f0); }
        SetupError::NotLoaded(f0) => { has_type::<&'static str>(f0); }
    } }
    fn SetupError_traits(value: SetupError) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Status_shape(value: &Status) { match value {
        Status::Up => {}
        Status::Paused => {}
        Status::Down => {}
    } }
    const _: () = assert!(Status::Up as i128 == 0 && Status::Paused as i128 == 1 && Status::Down as i128 == 2);
    fn Status_traits(value: Status) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn TimerInfo_shape(value: &TimerInfo) { let TimerInfo { timer, span_ms, due_ms } = value; has_type::<TimerId>(timer); has_type::<u64>(span_ms); has_type::<Option<u64>>(due_ms); }
    fn TimerInfo_traits(value: TimerInfo) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Violation_shape(value: &Violation) { let Violation { invariant, step, at_ms, why, said } = value; has_type::<u8>(invariant); has_type::<u64>(step); has_type::<u64>(at_ms); has_type::<String>(why); has_type::<Phrase>(said); }
    fn Violation_traits(value: Violation) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn WorkloadConditions_shape(value: &WorkloadConditions) { let WorkloadConditions { workload, rest_min_ms, rest_max_ms } = value; has_type::<u8>(workload); has_type::<u32>(rest_min_ms); has_type::<u32>(rest_max_ms); }
    fn WorkloadConditions_traits(value: WorkloadConditions) -> impl Clone + Copy + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn World_shape(value: &World) { let World { .. } = value; }
    fn World_traits(value: World) -> impl Clone + Driver + Send + Sync + Unpin { value }
    fn World_apply(a0: &mut World, a1: &Action) -> Result<(), Refusal> { <World>::apply(a0, a1) }
    fn World_check(a0: &World, a1: &ActionKind) -> Result<(), Refusal> { <World>::check(a0, a1) }
    fn World_coverage(a0: &World) -> Coverage { <World>::coverage(a0) }
    fn World_describe(a0: &World, a1: &ActionKind) -> String { <World>::describe(a0, a1) }
    fn World_summary(a0: &World, a1: NodeId) -> String { <World>::summary(a0, a1) }
    fn World_printed<'this>(a0: &'this World) -> &'this [String] { <World>::printed(a0) }
    fn World_choices<'this>(a0: &'this World) -> &'this [ChoiceMade] { <World>::choices(a0) }
    fn World_ghost_fields(a0: &World) -> Vec<Field> { <World>::ghost_fields(a0) }
    fn World_reached(a0: &World) -> Vec<(String, bool)> { <World>::reached(a0) }
    fn World_possible_actions(a0: &World) -> Vec<ActionKind> { <World>::possible_actions(a0) }
    fn World_status(a0: &World, a1: NodeId) -> Status { <World>::status(a0, a1) }
    fn World_is_disk_held(a0: &World, a1: NodeId) -> bool { <World>::is_disk_held(a0, a1) }
    fn World_node_view(a0: &World, a1: NodeId) -> NodeView { <World>::node_view(a0, a1) }
    fn World_node_card(a0: &World, a1: NodeId) -> Card { <World>::node_card(a0, a1) }
    fn World_refused(a0: &World, a1: &ActionKind) -> Option<String> { <World>::refused(a0, a1) }
    fn World_changes_nothing(a0: &World, a1: &ActionKind) -> bool { <World>::changes_nothing(a0, a1) }
    fn World_timers(a0: &World, a1: NodeId) -> Vec<TimerInfo> { <World>::timers(a0, a1) }
    fn World_clock(a0: &World, a1: NodeId) -> (u64, u32) { <World>::clock(a0, a1) }
    fn World_for_each_message(a0: &World, a1: &mut dyn FnMut(&MessageInfo)) { <World>::for_each_message(a0, a1) }
    fn World_message(a0: &World, a1: MessageId) -> Option<MessageInfo> { <World>::message(a0, a1) }
    fn World_message_period(a0: &World, a1: MessageId) -> u64 { <World>::message_period(a0, a1) }
    fn World_message_label(a0: &World, a1: MessageId) -> Option<MessageLabel> { <World>::message_label(a0, a1) }
    fn World_is_dead(a0: &World, a1: MessageId) -> bool { <World>::is_dead(a0, a1) }
    fn World_client(a0: &World, a1: ClientId) -> Option<ClientInfo> { <World>::client(a0, a1) }
    fn World_cuts<'this>(a0: &'this World) -> &'this [NodeSet] { <World>::cuts(a0) }
    fn World_messages_sent(a0: &World) -> u32 { <World>::messages_sent(a0) }
    fn World_overflow(a0: &World) -> u64 { <World>::overflow(a0) }
    fn World_overrules(a0: &World, a1: &ActionKind) -> bool { <World>::overrules(a0, a1) }
    fn World_promises(a0: &World) -> Model { <World>::promises(a0) }
    fn World_awaited(a0: &World) -> Option<String> { <World>::awaited(a0) }
    fn World_formulas(a0: &World) -> Vec<Formula> { <World>::formulas(a0) }
    fn World_meters(a0: &World) -> Vec<Meter> { <World>::meters(a0) }
    fn World_is_liar(a0: &World, a1: NodeId) -> bool { <World>::is_liar(a0, a1) }
    fn World_lies(a0: &World, a1: NodeId) -> Result<Vec<Text>, Refusal> { <World>::lies(a0, a1) }
    fn World_rules(a0: &World) -> RuleSet { <World>::rules(a0) }
    fn World_rules_of(a0: &World, a1: NodeId) -> RuleSet { <World>::rules_of(a0, a1) }
    fn World_next_action(a0: &World, a1: Schedule) -> Option<Action> { <World>::next_action(a0, a1) }
    fn World_sheet(a0: &World) -> &'static Sheet { <World>::sheet(a0) }
    fn World_config<'this>(a0: &'this World) -> &'this Config { <World>::config(a0) }
    fn World_past(a0: &World) -> Past { <World>::past(a0) }
    fn World_now_ms(a0: &World) -> u64 { <World>::now_ms(a0) }
    fn World_step(a0: &World) -> u64 { <World>::step(a0) }
    fn World_history<'this>(a0: &'this World) -> &'this History { <World>::history(a0) }
    fn World_violations<'this>(a0: &'this World) -> &'this [Violation] { <World>::violations(a0) }
    fn World_last<'this>(a0: &'this World) -> &'this LastAction { <World>::last(a0) }
    fn World_cluster_fingerprint(a0: &World) -> u64 { <World>::cluster_fingerprint(a0) }
    fn World_fingerprint(a0: &World) -> u64 { <World>::fingerprint(a0) }
    fn kind_name_call(a0: &Sheet, a1: u8) -> &'static str { kind_name(a0, a1) }
    fn kind_of_name_call(a0: &Sheet, a1: &str) -> Option<u8> { kind_of_name(a0, a1) }
}

mod in_world_bounds {
    use crate::released::frozen::has_type;
    use consensus_playground::world::bounds::{ACTION_WORK_MAX, CLOCK_MS_MAX, MESSAGES_MAX, OPERATIONS_MAX, RATE_PERMILLE_MAX, RECEIVER_MESSAGES_MAX, RUN_VALUES_MAX, RUN_WORK_MAX, SPAN_MS_MAX};
    const fn ACTION_WORK_MAX_type() { has_type::<u64>(const { &ACTION_WORK_MAX }); }
    const fn CLOCK_MS_MAX_type() { has_type::<u64>(const { &CLOCK_MS_MAX }); }
    const fn MESSAGES_MAX_type() { has_type::<usize>(const { &MESSAGES_MAX }); }
    const fn OPERATIONS_MAX_type() { has_type::<usize>(const { &OPERATIONS_MAX }); }
    const fn RATE_PERMILLE_MAX_type() { has_type::<u32>(const { &RATE_PERMILLE_MAX }); }
    const fn RECEIVER_MESSAGES_MAX_type() { has_type::<usize>(const { &RECEIVER_MESSAGES_MAX }); }
    const fn RUN_VALUES_MAX_type() { has_type::<u64>(const { &RUN_VALUES_MAX }); }
    const fn RUN_WORK_MAX_type() { has_type::<u64>(const { &RUN_WORK_MAX }); }
    const fn SPAN_MS_MAX_type() { has_type::<u32>(const { &SPAN_MS_MAX }); }
}

mod in_world_repair {
    use crate::released::frozen::has_type;
    use consensus_playground::model::action::{ActionKind};
    use consensus_playground::world::repair::{PROGRESS_MS, repairs, repairs_of_all};
    use consensus_playground::world::{World};
    const fn PROGRESS_MS_type() { has_type::<u32>(const { &PROGRESS_MS }); }
    fn repairs_call(a0: &World) -> Vec<ActionKind> { repairs(a0) }
    fn repairs_of_all_call(a0: &World) -> Vec<ActionKind> { repairs_of_all(a0) }
}

mod in_world_workload {
    use crate::released::frozen::has_type;
    use consensus_playground::model::ids::{ClientId};
    use consensus_playground::model::operation::{Operation, OperationKind};
    use consensus_playground::protocol::{Sheet};
    use consensus_playground::world::workload::{WORKLOADS, Workload, carried, find};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    const fn WORKLOADS_type() { has_type::<&[Workload]>(const { &WORKLOADS }); }
    fn Workload_shape(value: &Workload) { let Workload { id, text, operations, .. } = value; has_type::<&'static str>(id); has_type::<&'static str>(text); has_type::<&'static [OperationKind]>(operations); }
    fn Workload_traits(value: Workload) -> impl Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Workload_is_carried_by(a0: &Workload, a1: &Sheet) -> bool { <Workload>::is_carried_by(a0, a1) }
    fn Workload_operation(a0: &Workload, a1: u64, a2: ClientId, a3: u32, a4: u8) -> Operation { <Workload>::operation(a0, a1, a2, a3, a4) }
    fn carried_call(a0: &Sheet) -> impl Iterator<Item = &'static Workload> { carried(a0) }
    fn find_call(a0: &str) -> Option<(u8, &'static Workload)> { find(a0) }
}
