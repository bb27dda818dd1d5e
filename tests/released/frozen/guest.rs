//! The released items of `guest`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use guest::driver::{Driver, panic_message}; };
    const _: () = { use guest::wire::{ByteBuf, Call, Effect, Event, Log, Message, MessageKind, Outcome, Request, Rule, Setting, SettingRange, VERSION, Value, decode, encode, try_decode}; };
    const _: () = { use guest::{Configuration, Context, Descriptor, Disk, EntryContent, Invariant, Message, Node, NodeId, Outcome, RaftRole, RaftState, Request, Store, Tone, View, decode, digest, driver, encode, export, wire}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use guest::wire::{Log, Message, MessageKind, Outcome, Request, Rule, Setting};
    use guest::{Configuration, Context, Descriptor, Disk, EntryContent, Invariant, Node, NodeId, RaftRole, RaftState, Store, Tone, View, digest};
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use std::collections::{BTreeMap};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::string::{ToString};
    fn Configuration_shape(value: &Configuration) { let Configuration { voters, outgoing, learners, .. } = value; has_type::<u16>(voters); has_type::<u16>(outgoing); has_type::<u16>(learners); }
    fn Configuration_traits(value: Configuration) -> impl Clone + Copy + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Configuration_traits1<'de>(value: Configuration) -> impl Deserialize<'de> { value }
    fn Context_shape(value: &Context) { let Context { .. } = value; }
    fn Context_traits(value: Context) -> impl Default + RefUnwindSafe + Unpin + UnwindSafe { value }
    fn Context_me(a0: &Context) -> NodeId { <Context>::me(a0) }
    fn Context_nodes(a0: &Context) -> u16 { <Context>::nodes(a0) }
    fn Context_others(a0: &Context) -> impl Iterator<Item = NodeId> + use<> { <Context>::others(a0) }
    fn Context_now_ms(a0: &Context) -> u64 { <Context>::now_ms(a0) }
    fn Context_setting(a0: &Context, a1: &str) -> u32 { <Context>::setting(a0, a1) }
    fn Context_is_on(a0: &Context, a1: &str) -> bool { <Context>::is_on(a0, a1) }
    fn Context_enforces(a0: &mut Context, a1: &str) -> bool { <Context>::enforces(a0, a1) }
    fn Context_send<'this>(a0: &'this mut Context, a1: NodeId, a2: &str, a3: Vec<u8>) -> &'this mut Message { <Context>::send(a0, a1, a2, a3) }
    fn Context_arm(a0: &mut Context, a1: &str, a2: u32, a3: u32) { <Context>::arm(a0, a1, a2, a3) }
    fn Context_disarm(a0: &mut Context, a1: &str) { <Context>::disarm(a0, a1) }
    fn Context_reply(a0: &mut Context, a1: &Request, a2: Outcome, a3: u64) { <Context>::reply(a0, a1, a2, a3) }
    fn Context_redirect(a0: &mut Context, a1: &Request, a2: Option<NodeId>) { <Context>::redirect(a0, a1, a2) }
    fn Context_refuse(a0: &mut Context, a1: &str) { <Context>::refuse(a0, a1) }
    fn Context_write(a0: &mut Context, a1: u64, a2: Vec<u8>) { <Context>::write(a0, a1, a2) }
    fn Context_delete(a0: &mut Context, a1: u64) { <Context>::delete(a0, a1) }
    fn Context_defer_sync(a0: &mut Context) { <Context>::defer_sync(a0) }
    fn Context_show(a0: &mut Context, a1: View) { <Context>::show(a0, a1) }
    fn Context_leads(a0: &mut Context, a1: u64) { <Context>::leads(a0, a1) }
    fn Context_decides(a0: &mut Context, a1: u64, a2: impl Into<String>) { <Context>::decides(a0, a1, a2) }
    fn Context_raft_state(a0: &mut Context, a1: RaftState) { <Context>::raft_state(a0, a1) }
    fn Context_raft_entry(a0: &mut Context, a1: u64, a2: u64, a3: EntryContent) { <Context>::raft_entry(a0, a1, a2, a3) }
    fn Context_executes(a0: &mut Context, a1: u64, a2: &Request) { <Context>::executes(a0, a1, a2) }
    fn Descriptor_shape(value: &Descriptor) { let Descriptor { name, about, epoch, nodes, messages, timers, commands, rules, settings, operations, invariants, guarantee, reads_clock, .. } = value; has_type::<String>(name); has_type::<String>(about); has_type::<String>(epoch); has_type::<[u16; 3]>(nodes); has_type::<Vec<MessageKind>>(messages); has_type::<Vec<(String, String)>>(timers); has_type::<Vec<(String, String)>>(commands); has_type::<Vec<Rule>>(rules); has_type::<Vec<Setting>>(settings); has_type::<Vec<String>>(operations); has_type::<Vec<Invariant>>(invariants); has_type::<Option<String>>(guarantee); has_type::<bool>(reads_clock); }
    fn Descriptor_traits(value: Descriptor) -> impl Default + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Descriptor_traits1<'de>(value: Descriptor) -> impl Deserialize<'de> { value }
    fn Descriptor_new(a0: &str, a1: &str) -> Descriptor { <Descriptor>::new(a0, a1) }
    fn Descriptor_epoch(a0: Descriptor, a1: &str) -> Descriptor { <Descriptor>::epoch(a0, a1) }
    fn Descriptor_nodes(a0: Descriptor, a1: [u16; 3]) -> Descriptor { <Descriptor>::nodes(a0, a1) }
    fn Descriptor_message(a0: Descriptor, a1: &str, a2: Tone, a3: &[&str]) -> Descriptor { <Descriptor>::message(a0, a1, a2, a3) }
    fn Descriptor_response(a0: Descriptor, a1: &str, a2: Tone, a3: &[&str]) -> Descriptor { <Descriptor>::response(a0, a1, a2, a3) }
    fn Descriptor_timer(a0: Descriptor, a1: &str, a2: &str) -> Descriptor { <Descriptor>::timer(a0, a1, a2) }
    fn Descriptor_command(a0: Descriptor, a1: &str, a2: &str) -> Descriptor { <Descriptor>::command(a0, a1, a2) }
    fn Descriptor_rule(a0: Descriptor, a1: &str, a2: &str, a3: &str) -> Descriptor { <Descriptor>::rule(a0, a1, a2, a3) }
    fn Descriptor_number(a0: Descriptor, a1: &str, a2: [u32; 3], a3: &str) -> Descriptor { <Descriptor>::number(a0, a1, a2, a3) }
    fn Descriptor_choice(a0: Descriptor, a1: &str, a2: &[&str], a3: &str) -> Descriptor { <Descriptor>::choice(a0, a1, a2, a3) }
    fn Descriptor_operations(a0: Descriptor, a1: &[&str]) -> Descriptor { <Descriptor>::operations(a0, a1) }
    fn Descriptor_invariant(a0: Descriptor, a1: Invariant) -> Descriptor { <Descriptor>::invariant(a0, a1) }
    fn Descriptor_guarantee(a0: Descriptor, a1: &str) -> Descriptor { <Descriptor>::guarantee(a0, a1) }
    fn Descriptor_reads_clock(a0: Descriptor) -> Descriptor { <Descriptor>::reads_clock(a0) }
    fn Disk_alias(value: &Disk) { has_type::<BTreeMap<u64, Vec<u8>>>(value); }
    fn EntryContent_shape(value: &EntryContent) { match value {
        EntryContent::NoOp => {}
        EntryContent::Request(f0) => { has_type::<Request>(f0); }
        EntryContent::Configuration(f0) => { has_type::<Configuration>(f0); }
        _ => {}
    } }
    fn EntryContent_traits(value: EntryContent) -> impl Clone + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn EntryContent_traits1<'de>(value: EntryContent) -> impl Deserialize<'de> { value }
    fn Invariant_shape(value: &Invariant) { match value {
        Invariant::ElectionSafety => {}
        Invariant::Agreement => {}
        Invariant::Raft => {}
        _ => {}
    } }
    fn Invariant_traits(value: Invariant) -> impl Clone + Copy + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Invariant_traits1<'de>(value: Invariant) -> impl Deserialize<'de> { value }
    struct NodeRequired<T>(T);
    impl<OwnMarker> Node for NodeRequired<(OwnMarker,)> where Self: Sized + 'static {
        fn descriptor() -> Descriptor { unreachable!() }
        fn boot(_: &mut Context, _: Disk) -> Self { unreachable!() }
        fn on_message(self: &mut Self, _: &mut Context, _: NodeId, _: &str, _: &[u8]) { unreachable!() }
    }
    struct NodeWhole<T>(T);
    impl<OwnMarker> Node for NodeWhole<(OwnMarker,)> where Self: Sized + 'static {
        fn descriptor() -> Descriptor { unreachable!() }
        fn boot(_: &mut Context, _: Disk) -> Self { unreachable!() }
        fn on_message(self: &mut Self, _: &mut Context, _: NodeId, _: &str, _: &[u8]) { unreachable!() }
        fn on_timer(self: &mut Self, _: &mut Context, _: &str) { unreachable!() }
        fn on_request(self: &mut Self, _: &mut Context, _: Request) { unreachable!() }
        fn on_command(self: &mut Self, _: &mut Context, _: &str, _: NodeId) { unreachable!() }
        fn after_step(self: &mut Self, _: &mut Context) { unreachable!() }
        fn digest(self: &Self) -> Option<u64> { unreachable!() }
    }
    fn Node_supertraits<Own: Node>(value: Own) -> impl Sized + 'static { value }
    fn NodeId_alias(value: &NodeId) { has_type::<u16>(value); }
    fn RaftRole_shape(value: &RaftRole) { match value {
        RaftRole::Follower => {}
        RaftRole::PreCandidate(f0) => { has_type::<u16>(f0); }
        RaftRole::Candidate(f0) => { has_type::<u16>(f0); }
        RaftRole::Leader { progress, active, transferee } => { has_type::<Vec<(u64, u64)>>(progress); has_type::<u16>(active); has_type::<Option<NodeId>>(transferee); }
        _ => {}
    } }
    fn RaftRole_traits(value: RaftRole) -> impl Clone + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RaftRole_traits1<'de>(value: RaftRole) -> impl Deserialize<'de> { value }
    fn RaftState_shape(value: &RaftState) { let RaftState { term, voted_for, role, leader, commit, applied, configuration, .. } = value; has_type::<u64>(term); has_type::<Option<NodeId>>(voted_for); has_type::<RaftRole>(role); has_type::<Option<NodeId>>(leader); has_type::<u64>(commit); has_type::<u64>(applied); has_type::<Configuration>(configuration); }
    fn RaftState_traits(value: RaftState) -> impl Clone + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn RaftState_traits1<'de>(value: RaftState) -> impl Deserialize<'de> { value }
    fn Store_shape(value: &Store) { let Store { .. } = value; }
    fn Store_traits(value: Store) -> impl Clone + Default + Hash + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Store_OPERATIONS() { has_type::<&[&str]>(&<Store>::OPERATIONS); }
    fn Store_has_applied(a0: &Store, a1: &Request) -> bool { <Store>::has_applied(a0, a1) }
    fn Store_apply(a0: &mut Store, a1: &Request) -> Option<Outcome> { <Store>::apply(a0, a1) }
    fn Store_get(a0: &Store, a1: &str) -> Outcome { <Store>::get(a0, a1) }
    fn Store_data(a0: &Store) -> Vec<(String, String)> { <Store>::data(a0) }
    fn Tone_shape(value: &Tone) { match value {
        Tone::Append => {}
        Tone::Vote => {}
        Tone::Client => {}
        Tone::Control => {}
        _ => {}
    } }
    fn Tone_traits(value: Tone) -> impl Clone + Copy + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Tone_traits1<'de>(value: Tone) -> impl Deserialize<'de> { value }
    fn View_shape(value: &View) { let View { role, epoch, fields, data, log, .. } = value; has_type::<String>(role); has_type::<u64>(epoch); has_type::<Vec<(String, String)>>(fields); has_type::<Vec<(String, String)>>(data); has_type::<Option<Log>>(log); }
    fn View_traits(value: View) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn View_traits1<'de>(value: View) -> impl Deserialize<'de> { value }
    fn View_new(a0: &str, a1: u64) -> View { <View>::new(a0, a1) }
    fn View_field(a0: View, a1: &str, a2: impl ToString) -> View { <View>::field(a0, a1, a2) }
    fn View_data(a0: View, a1: Vec<(String, String)>) -> View { <View>::data(a0, a1) }
    fn View_log(a0: View, a1: u32, a2: Vec<(u64, String)>, a3: u32) -> View { <View>::log(a0, a1, a2, a3) }
    fn digest_call<T: Hash + ?Sized>(a0: &T) -> u64 { digest::<T>(a0) }
}

mod in_driver {
    use crate::released::frozen::has_type;
    use guest::driver::{Driver, panic_message};
    use guest::{Node};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Driver_shape<N>(value: &Driver<N>) { let Driver { .. } = value; }
    fn Driver_traits<N>(value: Driver<N>) -> impl Unpin where N: Unpin { value }
    fn Driver_traits1<N>(value: Driver<N>) -> impl UnwindSafe where N: UnwindSafe { value }
    fn Driver_traits2<N>(value: Driver<N>) -> impl RefUnwindSafe where N: RefUnwindSafe { value }
    fn Driver_traits3<N: Node>(value: Driver<N>) -> impl Default { value }
    fn Driver_input<N: Node>(a0: &mut Driver<N>, a1: usize) -> *mut u8 { <Driver<N>>::input(a0, a1) }
    fn Driver_step<N: Node>(a0: &mut Driver<N>) -> u64 { <Driver<N>>::step(a0) }
    fn panic_message_call() -> u64 { panic_message() }
}

mod in_wire {
    use crate::released::frozen::has_type;
    use guest::wire::{Call, Effect, Event, Log, Message, MessageKind, Outcome, Request, Rule, Setting, SettingRange, VERSION, Value, decode, encode, try_decode};
    use guest::{EntryContent, NodeId, RaftState, Tone, View};
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use serde_bytes::{ByteBuf};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    fn Call_shape(value: &Call) { match value {
        Call::Describe => {}
        Call::Step { rules, now_ms, event } => { has_type::<u64>(rules); has_type::<Option<u64>>(now_ms); has_type::<Event>(event); }
        _ => {}
    } }
    fn Call_traits(value: Call) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Call_traits1<'de>(value: Call) -> impl Deserialize<'de> { value }
    fn Effect_shape(value: &Effect) { match value {
        Effect::Send(f0, f1) => { has_type::<NodeId>(f0); has_type::<Message>(f1); }
        Effect::Arm(f0, f1, f2) => { has_type::<u8>(f0); has_type::<u32>(f1); has_type::<u32>(f2); }
        Effect::Disarm(f0) => { has_type::<u8>(f0); }
        Effect::Reply(f0, f1, f2) => { has_type::<Request>(f0); has_type::<Outcome>(f1); has_type::<u64>(f2); }
        Effect::Redirect(f0, f1) => { has_type::<Request>(f0); has_type::<Option<NodeId>>(f1); }
        Effect::Refuse(f0) => { has_type::<String>(f0); }
        Effect::Write(f0, f1) => { has_type::<u64>(f0); has_type::<ByteBuf>(f1); }
        Effect::Delete(f0) => { has_type::<u64>(f0); }
        Effect::DeferSync => {}
        Effect::Enforces(f0) => { has_type::<u8>(f0); }
        Effect::Leads(f0) => { has_type::<u64>(f0); }
        Effect::Decides(f0, f1) => { has_type::<u64>(f0); has_type::<String>(f1); }
        Effect::Executes(f0, f1) => { has_type::<u64>(f0); has_type::<Request>(f1); }
        Effect::RaftState(f0) => { has_type::<RaftState>(f0); }
        Effect::RaftEntry(f0, f1, f2) => { has_type::<u64>(f0); has_type::<u64>(f1); has_type::<EntryContent>(f2); }
        Effect::Show(f0) => { has_type::<View>(f0); }
        Effect::Digest(f0) => { has_type::<[u8; 8]>(f0); }
        _ => {}
    } }
    fn Effect_traits(value: Effect) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Effect_traits1<'de>(value: Effect) -> impl Deserialize<'de> { value }
    fn Event_shape(value: &Event) { match value {
        Event::Boot { me, nodes, settings, disk } => { has_type::<NodeId>(me); has_type::<u16>(nodes); has_type::<Vec<u32>>(settings); has_type::<Vec<(u64, ByteBuf)>>(disk); }
        Event::Message { from, kind, bytes } => { has_type::<NodeId>(from); has_type::<u8>(kind); has_type::<ByteBuf>(bytes); }
        Event::Timer(f0) => { has_type::<u8>(f0); }
        Event::Request(f0) => { has_type::<Request>(f0); }
        Event::Command(f0, f1) => { has_type::<u8>(f0); has_type::<NodeId>(f1); }
        _ => {}
    } }
    fn Event_traits(value: Event) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Event_traits1<'de>(value: Event) -> impl Deserialize<'de> { value }
    fn Log_shape(value: &Log) { let Log { skipped, entries, decided, .. } = value; has_type::<u32>(skipped); has_type::<Vec<(u64, String)>>(entries); has_type::<u32>(decided); }
    fn Log_traits(value: Log) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Log_traits1<'de>(value: Log) -> impl Deserialize<'de> { value }
    fn Message_shape(value: &Message) { let Message { kind, bytes, epoch, label, values, .. } = value; has_type::<u8>(kind); has_type::<ByteBuf>(bytes); has_type::<u64>(epoch); has_type::<String>(label); has_type::<Vec<Value>>(values); }
    fn Message_traits(value: Message) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Message_traits1<'de>(value: Message) -> impl Deserialize<'de> { value }
    fn Message_epoch<'this>(a0: &'this mut Message, a1: u64) -> &'this mut Message { <Message>::epoch(a0, a1) }
    fn Message_label<'this>(a0: &'this mut Message, a1: impl Into<String>) -> &'this mut Message { <Message>::label(a0, a1) }
    fn Message_number<'this>(a0: &'this mut Message, a1: u64) -> &'this mut Message { <Message>::number(a0, a1) }
    fn Message_text<'this>(a0: &'this mut Message, a1: impl Into<String>) -> &'this mut Message { <Message>::text(a0, a1) }
    fn MessageKind_shape(value: &MessageKind) { let MessageKind { name, tone, is_response, fields, .. } = value; has_type::<String>(name); has_type::<Tone>(tone); has_type::<bool>(is_response); has_type::<Vec<String>>(fields); }
    fn MessageKind_traits(value: MessageKind) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn MessageKind_traits1<'de>(value: MessageKind) -> impl Deserialize<'de> { value }
    fn Outcome_shape(value: &Outcome) { match value {
        Outcome::Done => {}
        Outcome::Found(f0) => { has_type::<String>(f0); }
        Outcome::Absent => {}
        Outcome::Swapped => {}
        Outcome::NotSwapped => {}
        Outcome::Refused => {}
        _ => {}
    } }
    fn Outcome_traits(value: Outcome) -> impl Clone + Debug + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Outcome_traits1<'de>(value: Outcome) -> impl Deserialize<'de> { value }
    fn Request_shape(value: &Request) { let Request { client, session, sequence, operation, .. } = value; has_type::<u8>(client); has_type::<u32>(session); has_type::<u32>(sequence); has_type::<String>(operation); }
    fn Request_traits(value: Request) -> impl Clone + Debug + Default + Eq + Hash + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Request_traits1<'de>(value: Request) -> impl Deserialize<'de> { value }
    fn Request_words<'this>(a0: &'this Request) -> Vec<&'this str> { <Request>::words(a0) }
    fn Rule_shape(value: &Rule) { let Rule { name, text, without, .. } = value; has_type::<String>(name); has_type::<String>(text); has_type::<String>(without); }
    fn Rule_traits(value: Rule) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Rule_traits1<'de>(value: Rule) -> impl Deserialize<'de> { value }
    fn Setting_shape(value: &Setting) { let Setting { name, text, range, .. } = value; has_type::<String>(name); has_type::<String>(text); has_type::<SettingRange>(range); }
    fn Setting_traits(value: Setting) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Setting_traits1<'de>(value: Setting) -> impl Deserialize<'de> { value }
    fn SettingRange_shape(value: &SettingRange) { match value {
        SettingRange::Number(f0) => { has_type::<[u32; 3]>(f0); }
        SettingRange::Choice(f0) => { has_type::<Vec<String>>(f0); }
        _ => {}
    } }
    fn SettingRange_traits(value: SettingRange) -> impl RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn SettingRange_traits1<'de>(value: SettingRange) -> impl Deserialize<'de> { value }
    const fn VERSION_type() { has_type::<u32>(const { &VERSION }); }
    fn Value_shape(value: &Value) { match value {
        Value::Number(f0) => { has_type::<u64>(f0); }
        Value::Text(f0) => { has_type::<String>(f0); }
        _ => {}
    } }
    fn Value_traits(value: Value) -> impl Clone + Debug + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Value_traits1<'de>(value: Value) -> impl Deserialize<'de> { value }
    fn decode_call<'a, T: Deserialize<'a>>(a0: &'a [u8]) -> T { decode::<T>(a0) }
    fn encode_call<T: Serialize + ?Sized>(a0: &T) -> Vec<u8> { encode::<T>(a0) }
    fn try_decode_call<'a, T: Deserialize<'a>>(a0: &'a [u8]) -> Option<T> { try_decode::<T>(a0) }
}
