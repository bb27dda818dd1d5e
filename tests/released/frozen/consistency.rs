//! The released items of `consistency`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use consistency::checker::{Answered, Checker, Judge, Strongest, decide, judge}; };
    const _: () = { use consistency::formats::{BYTES_MAX, FORMATS, FileError, Format, HistoryFile, OPERATIONS_MAX, RUN_FILES, Reading, Recorded, SUBJECTS, Subject, client_name, history_in, is_table, named, read, read_as, write}; };
    const _: () = { use consistency::history::{Answer, Cells, Command, Contents, Deed, History, LABEL_MAX, OBJECTS, Object, Record, Step, Text, Told, Value, label, label_width, perform, short}; };
    const _: () = { use consistency::history_files::{AnomalyView, Answered, BYTES_MAX, Bar, Checker, CycleView, DRAWN_MAX, DependencyView, DrawnBar, FORMATS, Facts, FileError, Format, HistoryFile, JudgedFile, Judging, LABEL_MAX, Layout, Left, LevelView, ModelView, Models, OPERATIONS_MAX, OrderView, Overview, PictureView, RUN_FILES, Reading, Recorded, SUBJECTS, Standing, Strongest, Subject, Told, VerdictView, anomaly, client_name, escaped, history_in, judged, label, label_width, layout, models, named, read, read_as, short, shown, write}; };
    const _: () = { use consistency::report::{AnomalyView, Bar, CycleView, DRAWN_MAX, DependencyView, DrawnBar, Facts, JudgedFile, Judging, Layout, Left, LevelView, ModelView, Models, OrderView, Overview, PictureView, Standing, Told, VerdictView, anomaly, escaped, judged, layout, models, shown}; };
    const _: () = { use consistency::transactions::{Anomaly, BASES, Base, Dependency, Finding, Isolation, Judged, Kind, Reach, Transactions}; };
    const _: () = { use consistency::{Answer, Availability, Bounds, Cells, Command, Contents, Deed, History, IMPLICATIONS, Invariant, Judge, Limits, MODELS, Model, ModelInfo, OBJECTS, Object, Order, Progress, Record, Step, TYPES, Text, Told, Value, Verdict, Violation, checker, decide, formats, history, history_files, judge, perform, report, transactions}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use consistency::checker::{Answered};
    use consistency::history::{History};
    use consistency::{Availability, Bounds, IMPLICATIONS, Invariant, Limits, MODELS, Model, ModelInfo, Order, Progress, TYPES, Verdict, Violation};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Availability_shape(value: &Availability) { match value {
        Availability::Unavailable => {}
        Availability::Sticky => {}
        Availability::Total => {}
    } }
    const _: () = assert!(Availability::Unavailable as i128 == 0 && Availability::Sticky as i128 == 1 && Availability::Total as i128 == 2);
    fn Availability_traits(value: Availability) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Bounds_shape(value: &Bounds) { let Bounds { total, negative, group } = value; has_type::<Option<i64>>(total); has_type::<bool>(negative); has_type::<Option<usize>>(group); }
    fn Bounds_traits(value: Bounds) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn IMPLICATIONS_type() { has_type::<&[(Model, Model)]>(const { &IMPLICATIONS }); }
    fn Invariant_shape(value: &Invariant) { match value {
        Invariant::Total => {}
        Invariant::Counter => {}
        Invariant::Lasting => {}
        Invariant::Unique => {}
        Invariant::Unforked => {}
        Invariant::Gapless => {}
        Invariant::Foregone => {}
    } }
    const _: () = assert!(Invariant::Total as i128 == 0 && Invariant::Counter as i128 == 1 && Invariant::Lasting as i128 == 2 && Invariant::Unique as i128 == 3 && Invariant::Unforked as i128 == 4 && Invariant::Gapless as i128 == 5 && Invariant::Foregone as i128 == 6);
    fn Invariant_traits(value: Invariant) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Invariant_judge(a0: Invariant, a1: &History, a2: &Bounds) -> Verdict { <Invariant>::judge(a0, a1, a2) }
    fn Limits_shape(value: &Limits) { let Limits { steps, memory_bytes } = value; has_type::<u64>(steps); has_type::<u64>(memory_bytes); }
    fn Limits_traits(value: Limits) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn MODELS_type() { has_type::<&[ModelInfo]>(const { &MODELS }); }
    fn Model_shape(value: &Model) { match value {
        Model::Linearizable => {}
        Model::Sequential => {}
        Model::Causal => {}
        Model::Pram => {}
        Model::ReadYourWrites => {}
        Model::MonotonicReads => {}
        Model::MonotonicWrites => {}
        Model::WritesFollowReads => {}
        Model::Eventual => {}
        Model::StrongEventual => {}
        Model::StrictSerializable => {}
        Model::Serializable => {}
        Model::SnapshotIsolation => {}
        Model::ReadCommitted => {}
    } }
    const _: () = assert!(Model::Linearizable as i128 == 0 && Model::Sequential as i128 == 1 && Model::Causal as i128 == 2 && Model::Pram as i128 == 3 && Model::ReadYourWrites as i128 == 4 && Model::MonotonicReads as i128 == 5 && Model::MonotonicWrites as i128 == 6 && Model::WritesFollowReads as i128 == 7 && Model::Eventual as i128 == 8 && Model::StrongEventual as i128 == 9 && Model::StrictSerializable as i128 == 10 && Model::Serializable as i128 == 11 && Model::SnapshotIsolation as i128 == 12 && Model::ReadCommitted as i128 == 13);
    fn Model_traits(value: Model) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Model_info(a0: Model) -> &'static ModelInfo { <Model>::info(a0) }
    fn Model_of_id(a0: &str) -> Option<Model> { <Model>::of_id(a0) }
    fn Model_implies(a0: Model, a1: Model) -> bool { <Model>::implies(a0, a1) }
    fn ModelInfo_shape(value: &ModelInfo) { let ModelInfo { model, id, title, definition, source, availability } = value; has_type::<Model>(model); has_type::<&'static str>(id); has_type::<&'static str>(title); has_type::<&'static str>(definition); has_type::<&'static str>(source); has_type::<Availability>(availability); }
    fn ModelInfo_traits(value: ModelInfo) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Order_shape(value: &Order) { let Order { viewer, records } = value; has_type::<Option<(u32, u32)>>(viewer); has_type::<Vec<u32>>(records); }
    fn Order_traits(value: Order) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Progress_shape(value: &Progress) { match value {
        Progress::Running { done, parts, tried } => { has_type::<u32>(done); has_type::<u32>(parts); has_type::<u64>(tried); }
        Progress::Done(f0) => { has_type::<Verdict>(f0); }
    } }
    fn Progress_traits(value: Progress) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    const fn TYPES_type() { has_type::<&str>(const { &TYPES }); }
    fn Verdict_shape(value: &Verdict) { match value {
        Verdict::Holds(f0) => { has_type::<Vec<Order>>(f0); }
        Verdict::Violated(f0) => { has_type::<Violation>(f0); }
        Verdict::GaveUp(f0) => { has_type::<&'static str>(f0); }
        Verdict::NotApplicable(f0) => { has_type::<&'static str>(f0); }
    } }
    fn Verdict_traits(value: Verdict) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Verdict_traits1(value: Answered) -> impl From<Verdict> { value }
    fn Verdict_holds(a0: &Verdict) -> Option<bool> { <Verdict>::holds(a0) }
    fn Violation_shape(value: &Violation) { let Violation { culprits, at, explanation, longest, tried } = value; has_type::<Vec<u32>>(culprits); has_type::<u64>(at); has_type::<String>(explanation); has_type::<Order>(longest); has_type::<u64>(tried); }
    fn Violation_traits(value: Violation) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
}

mod in_checker {
    use crate::released::frozen::has_type;
    use consistency::checker::{Answered, Checker, Judge, Strongest, decide, judge};
    use consistency::formats::{HistoryFile};
    use consistency::history::{History, Object};
    use consistency::transactions::{Finding, Isolation};
    use consistency::{Limits, Model, Progress, Verdict};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Answered_shape(value: &Answered) { let Answered { verdict, finding, further, .. } = value; has_type::<Verdict>(verdict); has_type::<Option<Box<Finding>>>(finding); has_type::<Option<Box<Finding>>>(further); }
    fn Answered_traits(value: Answered) -> impl Clone + Debug + From<Verdict> + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Checker_shape<'a>(value: &Checker<'a>) { let Checker { .. } = value; }
    fn Checker_traits<'a>(value: Checker<'a>) -> impl Send + Unpin + UnwindSafe { value }
    fn Checker_new<'a>(a0: &'a HistoryFile, a1: Limits) -> Checker<'a> { <Checker<'a>>::new(a0, a1) }
    fn Checker_model<'a>(a0: &Checker<'a>, a1: Model) -> Answered { <Checker<'a>>::model(a0, a1) }
    fn Checker_level<'a>(a0: &Checker<'a>, a1: Isolation) -> Answered { <Checker<'a>>::level(a0, a1) }
    fn Checker_strongest<'a>(a0: &Checker<'a>) -> Option<Strongest> { <Checker<'a>>::strongest(a0) }
    fn Checker_strongest_briefly<'a>(a0: &Checker<'a>) -> Option<Strongest> { <Checker<'a>>::strongest_briefly(a0) }
    fn Judge_shape(value: &Judge) { let Judge { .. } = value; }
    fn Judge_traits(value: Judge) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Judge_new(a0: History, a1: Object, a2: Model, a3: Limits) -> Judge { <Judge>::new(a0, a1, a2, a3) }
    fn Judge_finding<'this>(a0: &'this Judge) -> Option<&'this Finding> { <Judge>::finding(a0) }
    fn Judge_advance(a0: &mut Judge, a1: u64) -> Progress { <Judge>::advance(a0, a1) }
    fn Strongest_shape(value: &Strongest) { let Strongest { holding, undecided, .. } = value; has_type::<Vec<String>>(holding); has_type::<Vec<String>>(undecided); }
    fn Strongest_traits(value: Strongest) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Strongest_covers(a0: &Strongest, a1: Isolation) -> bool { <Strongest>::covers(a0, a1) }
    fn Strongest_sentence(a0: &Strongest) -> String { <Strongest>::sentence(a0) }
    fn decide_call(a0: &History, a1: Object, a2: Model, a3: Limits) -> Verdict { decide(a0, a1, a2, a3) }
    fn judge_call(a0: &History, a1: Object, a2: Model, a3: Limits) -> Verdict { judge(a0, a1, a2, a3) }
}

mod in_formats {
    use crate::released::frozen::has_type;
    use consistency::formats::{BYTES_MAX, FORMATS, FileError, Format, HistoryFile, OPERATIONS_MAX, RUN_FILES, Reading, Recorded, SUBJECTS, Subject, client_name, history_in, is_table, named, read, read_as, write};
    use consistency::history::{History, Object};
    use consistency::{Invariant, Verdict};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    const fn BYTES_MAX_type() { has_type::<usize>(const { &BYTES_MAX }); }
    const fn FORMATS_type() { has_type::<&[(Format, &str, &str)]>(const { &FORMATS }); }
    fn FileError_shape(value: &FileError) { let FileError { line, message } = value; has_type::<u32>(line); has_type::<String>(message); }
    fn FileError_traits(value: FileError) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn FileError_conclusion(a0: &FileError) -> Option<Conclusion> { <FileError>::conclusion(a0) }
    fn FileError_column(a0: &FileError, a1: &str) -> Option<u32> { <FileError>::column(a0, a1) }
    fn Format_shape(value: &Format) { match value {
        Format::Etcd => {}
        Format::Kv => {}
        Format::Edn => {}
        Format::Jsonl => {}
        Format::Log => {}
        Format::Json => {}
        Format::Robustness => {}
    } }
    const _: () = assert!(Format::Etcd as i128 == 0 && Format::Kv as i128 == 1 && Format::Edn as i128 == 2 && Format::Jsonl as i128 == 3 && Format::Log as i128 == 4 && Format::Json as i128 == 5 && Format::Robustness as i128 == 6);
    fn Format_traits(value: Format) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn HistoryFile_shape(value: &HistoryFile) { let HistoryFile { .. } = value; }
    fn HistoryFile_traits(value: HistoryFile) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn HistoryFile_conclusion(a0: &HistoryFile, a1: &str, a2: &Verdict) -> Conclusion { <HistoryFile>::conclusion(a0, a1, a2) }
    fn HistoryFile_read(a0: &str, a1: &Reading<'_>, a2: usize) -> Result<HistoryFile, FileError> { <HistoryFile>::read(a0, a1, a2) }
    fn HistoryFile_recorded<'this>(a0: &'this HistoryFile) -> &'this Recorded { <HistoryFile>::recorded(a0) }
    fn HistoryFile_format(a0: &HistoryFile) -> (&'static str, &'static str) { <HistoryFile>::format(a0) }
    fn HistoryFile_remarks(a0: &HistoryFile) -> Vec<String> { <HistoryFile>::remarks(a0) }
    const fn OPERATIONS_MAX_type() { has_type::<usize>(const { &OPERATIONS_MAX }); }
    const fn RUN_FILES_type() { has_type::<&str>(const { &RUN_FILES }); }
    fn Reading_shape<'a>(value: &Reading<'a>) { let Reading { format, subject, initial, nil_is_unknown } = value; has_type::<Option<Format>>(format); has_type::<Option<&'a Subject>>(subject); has_type::<Option<&'a str>>(initial); has_type::<Option<bool>>(nil_is_unknown); }
    fn Reading_traits<'a>(value: Reading<'a>) -> impl Clone + Copy + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Recorded_shape(value: &Recorded) { let Recorded { format, object, subject, history, lines, failed } = value; has_type::<Format>(format); has_type::<Object>(object); has_type::<Subject>(subject); has_type::<History>(history); has_type::<Vec<u32>>(lines); has_type::<u32>(failed); }
    fn Recorded_traits(value: Recorded) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Recorded_is_idle(a0: &Recorded) -> bool { <Recorded>::is_idle(a0) }
    const fn SUBJECTS_type() { has_type::<&[Subject]>(const { &SUBJECTS }); }
    fn Subject_shape(value: &Subject) { let Subject { name, object, invariant, nil_is_unknown, reads_lists } = value; has_type::<&'static str>(name); has_type::<Object>(object); has_type::<Option<Invariant>>(invariant); has_type::<bool>(nil_is_unknown); has_type::<Option<bool>>(reads_lists); }
    fn Subject_traits(value: Subject) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Subject_of(a0: &str) -> Option<&'static Subject> { <Subject>::of(a0) }
    fn Subject_of_object(a0: Object) -> &'static Subject { <Subject>::of_object(a0) }
    fn client_name_call(a0: &Recorded, a1: u32) -> String { client_name(a0, a1) }
    fn history_in_call(a0: &[&str]) -> Vec<usize> { history_in(a0) }
    fn is_table_call(a0: &str) -> bool { is_table(a0) }
    fn named_call(a0: &Recorded) -> (&'static str, &'static str) { named(a0) }
    fn read_call(a0: &str, a1: Option<Format>, a2: Option<Object>) -> Result<Recorded, FileError> { read(a0, a1, a2) }
    fn read_as_call(a0: &str, a1: &Reading<'_>) -> Result<Recorded, FileError> { read_as(a0, a1) }
    fn write_call(a0: &History, a1: Object) -> String { write(a0, a1) }
}

mod in_history {
    use crate::released::frozen::has_type;
    use consistency::history::{Answer, Cells, Command, Contents, Deed, History, LABEL_MAX, OBJECTS, Object, Record, Step, Text, Told, Value, label, label_width, perform, short};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    fn Answer_shape(value: &Answer) { match value {
        Answer::Unknown => {}
        Answer::Done => {}
        Answer::Refused => {}
        Answer::Aborted => {}
        Answer::Found(f0) => { has_type::<Value>(f0); }
        Answer::Items(f0) => { has_type::<Vec<Text>>(f0); }
        Answer::Present(f0) => { has_type::<bool>(f0); }
    } }
    fn Answer_traits(value: Answer) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    struct CellsRequired<T>(T);
    impl<OwnHeld: Clone + Default + PartialEq, OwnMarker> Cells for CellsRequired<(OwnHeld, OwnMarker,)> {
        type Held = OwnHeld;
        fn joined(self: &mut Self, _: &Self::Held, _: &Self::Held) -> Option<Self::Held> { unreachable!() }
        fn pushed(self: &mut Self, _: &Self::Held, _: &Self::Held) -> Option<Self::Held> { unreachable!() }
        fn popped(self: &mut Self, _: &Self::Held) -> (Self::Held, Self::Held) { unreachable!() }
        fn balance(self: &Self, _: &Self::Held) -> Option<u64> { unreachable!() }
        fn amount(self: &mut Self, _: u64) -> Self::Held { unreachable!() }
    }
    fn Cells_Held<Own: Cells>(value: Own::Held) -> impl Clone + Default + PartialEq { value }
    fn Cells_object(_: &dyn Cells<Held = ()>) {}
    fn Command_shape(value: &Command) { match value {
        Command::Read => {}
        Command::Write(f0) => { has_type::<Value>(f0); }
        Command::Cas(f0, f1) => { has_type::<Value>(f0); has_type::<Value>(f1); }
        Command::Append(f0) => { has_type::<Text>(f0); }
        Command::Add(f0) => { has_type::<Text>(f0); }
        Command::Remove(f0) => { has_type::<Text>(f0); }
        Command::Contains(f0) => { has_type::<Text>(f0); }
        Command::ReadAll => {}
        Command::Enqueue(f0) => { has_type::<Text>(f0); }
        Command::Dequeue => {}
        Command::Lock => {}
        Command::Unlock => {}
        Command::Transaction(f0) => { has_type::<Vec<Step>>(f0); }
        Command::Propose(f0) => { has_type::<Text>(f0); }
    } }
    fn Command_traits(value: Command) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Contents_shape(value: &Contents) { match value {
        Contents::Items(f0) => { has_type::<Vec<Text>>(f0); }
        Contents::Holder(f0) => { has_type::<u32>(f0); }
    } }
    fn Contents_traits(value: Contents) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Deed_shape<H>(value: &Deed<H>) { match value {
        Deed::Read => {}
        Deed::Write(f0) => { has_type::<H>(f0); }
        Deed::Append(f0) => { has_type::<H>(f0); }
        Deed::Cas(f0, f1) => { has_type::<H>(f0); has_type::<H>(f1); }
        Deed::Enqueue(f0) => { has_type::<H>(f0); }
        Deed::Dequeue => {}
        Deed::Lock(f0) => { has_type::<H>(f0); }
        Deed::Unlock(f0) => { has_type::<H>(f0); }
        Deed::Pay(f0) => { has_type::<u64>(f0); }
        Deed::Receive(f0) => { has_type::<u64>(f0); }
    } }
    fn Deed_traits<H>(value: Deed<H>) -> impl Send where H: Send { value }
    fn Deed_traits1<H>(value: Deed<H>) -> impl Sync where H: Sync { value }
    fn Deed_traits2<H>(value: Deed<H>) -> impl Unpin where H: Unpin { value }
    fn Deed_traits3<H>(value: Deed<H>) -> impl UnwindSafe where H: UnwindSafe { value }
    fn Deed_traits4<H>(value: Deed<H>) -> impl RefUnwindSafe where H: RefUnwindSafe { value }
    fn Deed_traits5<H: Clone>(value: Deed<H>) -> impl Clone { value }
    fn Deed_traits6<H: Copy>(value: Deed<H>) -> impl Copy { value }
    fn Deed_traits7<H: Debug>(value: Deed<H>) -> impl Debug { value }
    fn Deed_traits8<H: PartialEq>(value: Deed<H>) -> impl PartialEq { value }
    fn Deed_traits9<H: Eq>(value: Deed<H>) -> impl Eq { value }
    fn History_shape(value: &History) { let History { records, initial, contents, names } = value; has_type::<Vec<Record>>(records); has_type::<Vec<(Text, Text)>>(initial); has_type::<Vec<(Text, Contents)>>(contents); has_type::<Vec<(u32, Text)>>(names); }
    fn History_traits(value: History) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn History_lack_of_evidence(a0: &History) -> Option<&'static str> { <History>::lack_of_evidence(a0) }
    fn History_begins_as(a0: &History, a1: Object) -> bool { <History>::begins_as(a0, a1) }
    fn History_name<'this>(a0: &'this History, a1: u32) -> Option<&'this Text> { <History>::name(a0, a1) }
    fn History_clients(a0: &History) -> usize { <History>::clients(a0) }
    const fn LABEL_MAX_type() { has_type::<usize>(const { &LABEL_MAX }); }
    const fn OBJECTS_type() { has_type::<&[(Object, &str)]>(const { &OBJECTS }); }
    fn Object_shape(value: &Object) { match value {
        Object::Register => {}
        Object::Kv => {}
        Object::Set => {}
        Object::Queue => {}
        Object::List => {}
        Object::Lock => {}
        Object::Bank => {}
        Object::Store => {}
        Object::Consensus => {}
        Object::Mutex => {}
        Object::Bag => {}
    } }
    const _: () = assert!(Object::Register as i128 == 0 && Object::Kv as i128 == 1 && Object::Set as i128 == 2 && Object::Queue as i128 == 3 && Object::List as i128 == 4 && Object::Lock as i128 == 5 && Object::Bank as i128 == 6 && Object::Store as i128 == 7 && Object::Consensus as i128 == 8 && Object::Mutex as i128 == 9 && Object::Bag as i128 == 10);
    fn Object_traits(value: Object) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Record_shape(value: &Record) { let Record { client, session, key, command, answer, call, returned } = value; has_type::<u32>(client); has_type::<u32>(session); has_type::<Text>(key); has_type::<Command>(command); has_type::<Answer>(answer); has_type::<u64>(call); has_type::<Option<u64>>(returned); }
    fn Record_traits(value: Record) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Step_shape(value: &Step) { match value {
        Step::Read(f0, f1) => { has_type::<Text>(f0); has_type::<Option<Value>>(f1); }
        Step::Write(f0, f1) => { has_type::<Text>(f0); has_type::<Value>(f1); }
        Step::Append(f0, f1) => { has_type::<Text>(f0); has_type::<Text>(f1); }
        Step::ReadList(f0, f1) => { has_type::<Text>(f0); has_type::<Option<Vec<Text>>>(f1); }
        Step::Transfer(f0, f1, f2) => { has_type::<Text>(f0); has_type::<Text>(f1); has_type::<u64>(f2); }
    } }
    fn Step_traits(value: Step) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Text_alias(value: &Text) { has_type::<Arc<str>>(value); }
    fn Told_shape<H>(value: &Told<H>) { match value {
        Told::Done => {}
        Told::Refused => {}
        Told::Found(f0) => { has_type::<H>(f0); }
        Told::Empty => {}
    } }
    fn Told_traits<H>(value: Told<H>) -> impl Send where H: Send { value }
    fn Told_traits1<H>(value: Told<H>) -> impl Sync where H: Sync { value }
    fn Told_traits2<H>(value: Told<H>) -> impl Unpin where H: Unpin { value }
    fn Told_traits3<H>(value: Told<H>) -> impl UnwindSafe where H: UnwindSafe { value }
    fn Told_traits4<H>(value: Told<H>) -> impl RefUnwindSafe where H: RefUnwindSafe { value }
    fn Told_traits5<H: Clone>(value: Told<H>) -> impl Clone { value }
    fn Told_traits6<H: Copy>(value: Told<H>) -> impl Copy { value }
    fn Told_traits7<H: Debug>(value: Told<H>) -> impl Debug { value }
    fn Told_traits8<H: PartialEq>(value: Told<H>) -> impl PartialEq { value }
    fn Told_traits9<H: Eq>(value: Told<H>) -> impl Eq { value }
    fn Value_alias(value: &Value) { has_type::<Option<Text>>(value); }
    fn label_call(a0: &Record) -> String { label(a0) }
    fn label_width_call(a0: &str) -> u32 { label_width(a0) }
    fn perform_call<C: Cells>(a0: &mut C, a1: C::Held, a2: Deed<C::Held>) -> (C::Held, Told<C::Held>) { perform::<C>(a0, a1, a2) }
    fn short_call(a0: &str, a1: usize) -> String { short(a0, a1) }
}

mod in_report {
    use crate::released::frozen::has_type;
    use consistency::formats::{Recorded};
    use consistency::history::{Record};
    use consistency::report::{AnomalyView, Bar, CycleView, DRAWN_MAX, DependencyView, DrawnBar, Facts, JudgedFile, Judging, Layout, Left, LevelView, ModelView, Models, OrderView, Overview, PictureView, Standing, Told, VerdictView, anomaly, escaped, judged, layout, models, shown};
    use consistency::transactions::{Finding};
    use consistency::{Limits, Model};
    use serde::ser::{Serialize};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    fn AnomalyView_shape(value: &AnomalyView) { let AnomalyView { name, also, excludes, circle, more } = value; has_type::<String>(name); has_type::<Option<&'static str>>(also); has_type::<Vec<String>>(excludes); has_type::<Vec<DependencyView>>(circle); has_type::<usize>(more); }
    fn AnomalyView_traits(value: AnomalyView) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn AnomalyView_cycle(a0: &AnomalyView, a1: &Recorded, a2: &dyn Fn(u32) -> String) -> CycleView { <AnomalyView>::cycle(a0, a1, a2) }
    fn Bar_shape(value: &Bar) { let Bar { record, lane, from, to, point } = value; has_type::<usize>(record); has_type::<usize>(lane); has_type::<u32>(from); has_type::<u32>(to); has_type::<Option<u32>>(point); }
    fn Bar_traits(value: Bar) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn CycleView_shape(value: &CycleView) { let CycleView { markup, texts, .. } = value; has_type::<String>(markup); has_type::<Vec<String>>(texts); }
    fn CycleView_traits(value: CycleView) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    const fn DRAWN_MAX_type() { has_type::<usize>(const { &DRAWN_MAX }); }
    fn DependencyView_shape(value: &DependencyView) { let DependencyView { place, client, text, line, why, kind } = value; has_type::<u32>(place); has_type::<String>(client); has_type::<String>(text); has_type::<u32>(line); has_type::<String>(why); has_type::<&'static str>(kind); }
    fn DependencyView_traits(value: DependencyView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn DrawnBar_shape(value: &DrawnBar) { let DrawnBar { place, lane, from, to, point, number, label, text, line, open, culprit } = value; has_type::<u32>(place); has_type::<usize>(lane); has_type::<u32>(from); has_type::<u32>(to); has_type::<Option<u32>>(point); has_type::<Option<u32>>(number); has_type::<String>(label); has_type::<String>(text); has_type::<u32>(line); has_type::<bool>(open); has_type::<bool>(culprit); }
    fn DrawnBar_traits(value: DrawnBar) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Facts_shape(value: &Facts) { let Facts { format, object, operations, clients, models } = value; has_type::<&'static str>(format); has_type::<&'static str>(object); has_type::<u32>(operations); has_type::<u32>(clients); has_type::<Vec<&'static str>>(models); }
    fn Facts_traits(value: Facts) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn JudgedFile_shape(value: &JudgedFile) { let JudgedFile { format, object, operations, clients, holds, why, culprits } = value; has_type::<&'static str>(format); has_type::<&'static str>(object); has_type::<u32>(operations); has_type::<u32>(clients); has_type::<Option<bool>>(holds); has_type::<String>(why); has_type::<Vec<u32>>(culprits); }
    fn JudgedFile_traits(value: JudgedFile) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Judging_shape(value: &Judging) { let Judging { .. } = value; }
    fn Judging_traits(value: Judging) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Judging_open(a0: &str, a1: Option<&str>, a2: Option<&str>, a3: &str, a4: Limits) -> Result<Judging, (Option<u32>, String)> { <Judging>::open(a0, a1, a2, a3, a4) }
    fn Judging_facts(a0: &Judging) -> Facts { <Judging>::facts(a0) }
    fn Judging_advance(a0: &mut Judging, a1: u64) -> Standing { <Judging>::advance(a0, a1) }
    fn Judging_levels(a0: &mut Judging) -> Vec<LevelView> { <Judging>::levels(a0) }
    fn Judging_conclusion(a0: &Judging) -> Conclusion { <Judging>::conclusion(a0) }
    fn Judging_picture(a0: &Judging, a1: &str) -> PictureView { <Judging>::picture(a0, a1) }
    fn Judging_cycle(a0: &Judging, a1: &str) -> CycleView { <Judging>::cycle(a0, a1) }
    fn Judging_overview(a0: &Judging, a1: &str) -> Overview { <Judging>::overview(a0, a1) }
    fn Layout_shape(value: &Layout) { let Layout { bars, lanes, width } = value; has_type::<Vec<Bar>>(bars); has_type::<Vec<u32>>(lanes); has_type::<u32>(width); }
    fn Layout_traits(value: Layout) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Left_shape(value: &Left) { match value {
        Left::Nothing => {}
        Left::OtherKeys(f0) => { has_type::<String>(f0); }
        Left::Far { from, of } => { has_type::<usize>(from); has_type::<usize>(of); }
    } }
    fn Left_traits(value: Left) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn LevelView_shape(value: &LevelView) { let LevelView { id, implies, verdict, .. } = value; has_type::<String>(id); has_type::<Vec<String>>(implies); has_type::<VerdictView>(verdict); }
    fn LevelView_traits(value: LevelView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn ModelView_shape(value: &ModelView) { let ModelView { id, title, definition, source, availability } = value; has_type::<&'static str>(id); has_type::<&'static str>(title); has_type::<&'static str>(definition); has_type::<&'static str>(source); has_type::<&'static str>(availability); }
    fn ModelView_traits(value: ModelView) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Models_shape(value: &Models) { let Models { models, implications } = value; has_type::<Vec<ModelView>>(models); has_type::<Vec<[&'static str; 2]>>(implications); }
    fn Models_traits(value: Models) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn OrderView_shape(value: &OrderView) { let OrderView { client, session, places } = value; has_type::<Option<String>>(client); has_type::<u32>(session); has_type::<Vec<u32>>(places); }
    fn OrderView_traits(value: OrderView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Overview_shape(value: &Overview) { let Overview { succeeded, failed, unknown, strip, culprits, .. } = value; has_type::<u32>(succeeded); has_type::<u32>(failed); has_type::<u32>(unknown); has_type::<String>(strip); has_type::<String>(culprits); }
    fn Overview_traits(value: Overview) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn PictureView_shape(value: &PictureView) { let PictureView { lanes, width, bars, left } = value; has_type::<Vec<String>>(lanes); has_type::<u32>(width); has_type::<Vec<DrawnBar>>(bars); has_type::<Left>(left); }
    fn PictureView_traits(value: PictureView) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn PictureView_markup(a0: &PictureView, a1: bool, a2: &dyn Fn(&DrawnBar) -> Option<String>) -> String { <PictureView>::markup(a0, a1, a2) }
    fn PictureView_of(a0: &Recorded, a1: &[usize], a2: &[u32], a3: &[u32]) -> PictureView { <PictureView>::of(a0, a1, a2, a3) }
    fn Standing_shape(value: &Standing) { let Standing { judged, of, model, done, parts, tried, verdict } = value; has_type::<u32>(judged); has_type::<u32>(of); has_type::<Option<&'static str>>(model); has_type::<u32>(done); has_type::<u32>(parts); has_type::<u64>(tried); has_type::<Option<VerdictView>>(verdict); }
    fn Standing_traits(value: Standing) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Told_shape(value: &Told) { let Told { place, client, text, line } = value; has_type::<u32>(place); has_type::<String>(client); has_type::<String>(text); has_type::<u32>(line); }
    fn Told_traits(value: Told) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn VerdictView_shape(value: &VerdictView) { let VerdictView { state, why, culprits, more, at, orders, more_orders, tried, anomaly } = value; has_type::<&'static str>(state); has_type::<String>(why); has_type::<Vec<Told>>(culprits); has_type::<usize>(more); has_type::<Option<u32>>(at); has_type::<Vec<OrderView>>(orders); has_type::<usize>(more_orders); has_type::<u64>(tried); has_type::<Option<AnomalyView>>(anomaly); }
    fn VerdictView_traits(value: VerdictView) -> impl Clone + Debug + Default + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn anomaly_call(a0: &Recorded, a1: &Finding) -> AnomalyView { anomaly(a0, a1) }
    fn escaped_call(a0: &str) -> String { escaped(a0) }
    fn judged_call(a0: &str, a1: Option<&str>, a2: Option<&str>, a3: &str) -> Result<JudgedFile, String> { judged(a0, a1, a2, a3) }
    fn layout_call(a0: &[Record], a1: &[usize], a2: impl Fn(usize) -> u32, a3: &[u32]) -> Layout { layout(a0, a1, a2, a3) }
    fn models_call() -> Models { models() }
    fn shown_call(a0: &Recorded, a1: Model, a2: &[u32]) -> (Vec<usize>, Left) { shown(a0, a1, a2) }
}

mod in_transactions {
    use crate::released::frozen::has_type;
    use consistency::history::{History};
    use consistency::transactions::{Anomaly, BASES, Base, Dependency, Finding, Isolation, Judged, Kind, Reach, Transactions};
    use consistency::{Model, Violation};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Anomaly_shape(value: &Anomaly) { match value {
        Anomaly::G0 => {}
        Anomaly::G1a => {}
        Anomaly::G1b => {}
        Anomaly::G1c => {}
        Anomaly::GSingle => {}
        Anomaly::GNonadjacent => {}
        Anomaly::G2Item => {}
        Anomaly::LostUpdate => {}
        Anomaly::WriteSkew => {}
        Anomaly::LongFork => {}
        Anomaly::FracturedRead => {}
        Anomaly::Vanishing => {}
        Anomaly::Internal => {}
        Anomaly::GarbageRead => {}
        Anomaly::FutureRead => {}
        Anomaly::DuplicateElements => {}
        Anomaly::IncompatibleOrder => {}
        Anomaly::DirtyUpdate => {}
    } }
    const _: () = assert!(Anomaly::G0 as i128 == 0 && Anomaly::G1a as i128 == 1 && Anomaly::G1b as i128 == 2 && Anomaly::G1c as i128 == 3 && Anomaly::GSingle as i128 == 4 && Anomaly::GNonadjacent as i128 == 5 && Anomaly::G2Item as i128 == 6 && Anomaly::LostUpdate as i128 == 7 && Anomaly::WriteSkew as i128 == 8 && Anomaly::LongFork as i128 == 9 && Anomaly::FracturedRead as i128 == 10 && Anomaly::Vanishing as i128 == 11 && Anomaly::Internal as i128 == 12 && Anomaly::GarbageRead as i128 == 13 && Anomaly::FutureRead as i128 == 14 && Anomaly::DuplicateElements as i128 == 15 && Anomaly::IncompatibleOrder as i128 == 16 && Anomaly::DirtyUpdate as i128 == 17);
    fn Anomaly_traits(value: Anomaly) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Anomaly_name(a0: Anomaly) -> &'static str { <Anomaly>::name(a0) }
    const fn BASES_type() { has_type::<&[(Base, &str)]>(const { &BASES }); }
    fn Base_shape(value: &Base) { match value {
        Base::ReadUncommitted => {}
        Base::ReadCommitted => {}
        Base::CursorStability => {}
        Base::MonotonicAtomicView => {}
        Base::ReadAtomic => {}
        Base::ParallelSnapshotIsolation => {}
        Base::SnapshotIsolation => {}
        Base::UpdateSerializable => {}
        Base::RepeatableRead => {}
        Base::Serializable => {}
    } }
    const _: () = assert!(Base::ReadUncommitted as i128 == 0 && Base::ReadCommitted as i128 == 1 && Base::CursorStability as i128 == 2 && Base::MonotonicAtomicView as i128 == 3 && Base::ReadAtomic as i128 == 4 && Base::ParallelSnapshotIsolation as i128 == 5 && Base::SnapshotIsolation as i128 == 6 && Base::UpdateSerializable as i128 == 7 && Base::RepeatableRead as i128 == 8 && Base::Serializable as i128 == 9);
    fn Base_traits(value: Base) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Dependency_shape(value: &Dependency) { let Dependency { from, to, kind, why } = value; has_type::<u32>(from); has_type::<u32>(to); has_type::<Kind>(kind); has_type::<String>(why); }
    fn Dependency_traits(value: Dependency) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Dependency_is_about(a0: &Dependency, a1: &str) -> bool { <Dependency>::is_about(a0, a1) }
    fn Finding_shape(value: &Finding) { let Finding { anomaly, also, name, circle, culprits, explanation, excludes } = value; has_type::<Anomaly>(anomaly); has_type::<Option<Anomaly>>(also); has_type::<String>(name); has_type::<Vec<Dependency>>(circle); has_type::<Vec<u32>>(culprits); has_type::<String>(explanation); has_type::<Vec<Isolation>>(excludes); }
    fn Finding_traits(value: Finding) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Finding_violation(a0: &Finding, a1: &History) -> Violation { <Finding>::violation(a0, a1) }
    fn Isolation_shape(value: &Isolation) { let Isolation { base, reach } = value; has_type::<Base>(base); has_type::<Reach>(reach); }
    fn Isolation_traits(value: Isolation) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Isolation_of(a0: &str) -> Option<Isolation> { <Isolation>::of(a0) }
    fn Isolation_name(a0: Isolation) -> String { <Isolation>::name(a0) }
    fn Isolation_of_model(a0: Model) -> Option<Isolation> { <Isolation>::of_model(a0) }
    fn Judged_shape(value: &Judged) { match value {
        Judged::Holds(f0) => { has_type::<Vec<u32>>(f0); }
        Judged::Broken(f0) => { has_type::<Box<Finding>>(f0); }
        Judged::Unclear(f0) => { has_type::<&'static str>(f0); }
    } }
    fn Judged_traits(value: Judged) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Kind_shape(value: &Kind) { match value {
        Kind::Write => {}
        Kind::Read => {}
        Kind::Anti => {}
        Kind::Session => {}
        Kind::Time => {}
        Kind::Through => {}
    } }
    const _: () = assert!(Kind::Write as i128 == 0 && Kind::Read as i128 == 1 && Kind::Anti as i128 == 2 && Kind::Session as i128 == 3 && Kind::Time as i128 == 4 && Kind::Through as i128 == 5);
    fn Kind_traits(value: Kind) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Kind_sign(a0: Kind) -> &'static str { <Kind>::sign(a0) }
    fn Kind_name(a0: Kind) -> &'static str { <Kind>::name(a0) }
    fn Reach_shape(value: &Reach) { match value {
        Reach::Nothing => {}
        Reach::Session => {}
        Reach::Time => {}
    } }
    const _: () = assert!(Reach::Nothing as i128 == 0 && Reach::Session as i128 == 1 && Reach::Time as i128 == 2);
    fn Reach_traits(value: Reach) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Transactions_shape<'a>(value: &Transactions<'a>) { let Transactions { .. } = value; }
    fn Transactions_traits<'a>(value: Transactions<'a>) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Transactions_new<'a>(a0: &'a History) -> Result<Transactions<'a>, &'static str> { <Transactions<'a>>::new(a0) }
    fn Transactions_judge<'a>(a0: &Transactions<'a>, a1: Isolation) -> Judged { <Transactions<'a>>::judge(a0, a1) }
}
