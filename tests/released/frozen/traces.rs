//! The released items of `traces`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use traces::mermaid::{Diagram}; };
    const _: () = { use traces::message::{Body, LINE_BYTES_MAX, Message, Name, shortened}; };
    const _: () = { use traces::picture::{lines, mermaid, verdict}; };
    const _: () = { use traces::readers::{read}; };
    const _: () = { use traces::trace::{EVENTS_MAX, Event, Header, Kind, NOTE, Phrase, Trace, VERSION, line, read, write_line}; };
    const _: () = { use traces::{conclude, mermaid, message, picture, readers, trace}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use stdx::conclusion::{Conclusion};
    use traces::trace::{Event};
    use traces::{conclude};
    fn conclude_call(a0: &[Event]) -> Conclusion { conclude(a0) }
}

mod in_message {
    use crate::released::frozen::has_type;
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use serde_json::{Value};
    use std::fmt::{Debug};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    use traces::message::{Body, LINE_BYTES_MAX, Message, Name, shortened};
    fn Body_shape(value: &Body) { let Body { .. } = value; }
    fn Body_traits(value: Body) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Body_traits1<'de>(value: Body) -> impl Deserialize<'de> { value }
    fn Body_new(a0: Value) -> Body { <Body>::new(a0) }
    fn Body_text<'this>(a0: &'this Body) -> &'this str { <Body>::text(a0) }
    fn Body_field<'this>(a0: &'this Body, a1: &str) -> &'this Value { <Body>::field(a0, a1) }
    fn Body_has(a0: &Body, a1: &str) -> bool { <Body>::has(a0, a1) }
    fn Body_names<'this>(a0: &'this Body) -> impl Iterator<Item = &'this str> { <Body>::names(a0) }
    fn Body_field_text(a0: &Body, a1: &str) -> Option<String> { <Body>::field_text(a0, a1) }
    fn Body_kind<'this>(a0: &'this Body) -> &'this str { <Body>::kind(a0) }
    fn Body_says_the_same(a0: &Body, a1: &Body) -> bool { <Body>::says_the_same(a0, a1) }
    fn Body_in_reply_to(a0: &Body) -> Option<u64> { <Body>::in_reply_to(a0) }
    const fn LINE_BYTES_MAX_type() { has_type::<usize>(const { &LINE_BYTES_MAX }); }
    fn Message_shape(value: &Message) { let Message { src, dest, body } = value; has_type::<Name>(src); has_type::<Name>(dest); has_type::<Body>(body); }
    fn Message_traits(value: Message) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Message_read(a0: &str) -> Result<Message, String> { <Message>::read(a0) }
    fn Message_line(a0: &Message, a1: Option<f64>) -> String { <Message>::line(a0, a1) }
    fn Message_numbered_line(a0: &Message, a1: Option<u64>, a2: Option<f64>) -> String { <Message>::numbered_line(a0, a1, a2) }
    fn Name_alias(value: &Name) { has_type::<Arc<str>>(value); }
    fn shortened_call(a0: &str) -> String { shortened(a0) }
}

mod in_picture {
    use crate::released::frozen::has_type;
    use std::ops::{RangeInclusive};
    use traces::picture::{lines, mermaid, verdict};
    use traces::trace::{Trace};
    fn lines_call(a0: &Trace, a1: RangeInclusive<f64>, a2: &mut dyn FnMut(&str)) { lines(a0, a1, a2) }
    fn mermaid_call(a0: &Trace, a1: RangeInclusive<f64>) -> Vec<String> { mermaid(a0, a1) }
    fn verdict_call(a0: Option<bool>, a1: &str) -> String { verdict(a0, a1) }
}

mod in_readers {
    use crate::released::frozen::has_type;
    use traces::readers::{read};
    use traces::trace::{Trace};
    fn read_call(a0: &str, a1: Option<&str>) -> Result<Trace, String> { read(a0, a1) }
}

mod in_trace {
    use crate::released::frozen::has_type;
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use std::collections::{BTreeMap};
    use std::fmt::{Debug, Display};
    use std::io::{BufRead, Write};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion};
    use traces::message::{Body, Name};
    use traces::trace::{EVENTS_MAX, Event, Header, Kind, NOTE, Phrase, Trace, VERSION, line, read, write_line};
    const fn EVENTS_MAX_type() { has_type::<usize>(const { &EVENTS_MAX }); }
    fn Event_shape(value: &Event) { let Event { at, kind, node, src, to, msg, of, by, due, times, sides, body, why, text, phrase, was, holds } = value; has_type::<f64>(at); has_type::<Kind>(kind); has_type::<Option<Name>>(node); has_type::<Option<Name>>(src); has_type::<Option<Name>>(to); has_type::<Option<u64>>(msg); has_type::<Option<u64>>(of); has_type::<Option<u64>>(by); has_type::<Option<f64>>(due); has_type::<Option<f64>>(times); has_type::<Option<[Vec<Name>; 2]>>(sides); has_type::<Option<Body>>(body); has_type::<Option<String>>(why); has_type::<Option<String>>(text); has_type::<Option<Box<Phrase>>>(phrase); has_type::<Option<Body>>(was); has_type::<Option<bool>>(holds); }
    fn Event_traits(value: Event) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Event_traits1<'de>(value: Event) -> impl Deserialize<'de> { value }
    fn Event_new(a0: f64, a1: Kind) -> Event { <Event>::new(a0, a1) }
    fn Event_saying(a0: Event, a1: &str, a2: &str, a3: &[(&str, &dyn Display)]) -> Event { <Event>::saying(a0, a1, a2, a3) }
    fn Event_result(a0: &Event) -> Option<bool> { <Event>::result(a0) }
    fn Header_shape(value: &Header) { let Header { trace, workload, nodes, seed, clients, requests, source, untimed } = value; has_type::<u32>(trace); has_type::<String>(workload); has_type::<Vec<Name>>(nodes); has_type::<u64>(seed); has_type::<Option<u16>>(clients); has_type::<Vec<Vec<String>>>(requests); has_type::<String>(source); has_type::<bool>(untimed); }
    fn Header_traits(value: Header) -> impl Clone + Debug + Default + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Header_traits1<'de>(value: Header) -> impl Deserialize<'de> { value }
    fn Kind_shape(value: &Kind) { match value {
        Kind::Start => {}
        Kind::Say => {}
        Kind::Arrive => {}
        Kind::Lost => {}
        Kind::Copy => {}
        Kind::Delay => {}
        Kind::Edit => {}
        Kind::Hold => {}
        Kind::Release => {}
        Kind::Pace => {}
        Kind::Call => {}
        Kind::Return => {}
        Kind::Cut => {}
        Kind::Heal => {}
        Kind::Crash => {}
        Kind::Pause => {}
        Kind::Resume => {}
        Kind::LoseDisk => {}
        Kind::Exit => {}
        Kind::Log => {}
        Kind::View => {}
        Kind::Remark => {}
        Kind::Step => {}
        Kind::Verdict => {}
        Kind::Late => {}
        Kind::Replay => {}
        Kind::Differs => {}
        Kind::Replayed => {}
        Kind::Other => {}
    } }
    const _: () = assert!(Kind::Start as i128 == 0 && Kind::Say as i128 == 1 && Kind::Arrive as i128 == 2 && Kind::Lost as i128 == 3 && Kind::Copy as i128 == 4 && Kind::Delay as i128 == 5 && Kind::Edit as i128 == 6 && Kind::Hold as i128 == 7 && Kind::Release as i128 == 8 && Kind::Pace as i128 == 9 && Kind::Call as i128 == 10 && Kind::Return as i128 == 11 && Kind::Cut as i128 == 12 && Kind::Heal as i128 == 13 && Kind::Crash as i128 == 14 && Kind::Pause as i128 == 15 && Kind::Resume as i128 == 16 && Kind::LoseDisk as i128 == 17 && Kind::Exit as i128 == 18 && Kind::Log as i128 == 19 && Kind::View as i128 == 20 && Kind::Remark as i128 == 21 && Kind::Step as i128 == 22 && Kind::Verdict as i128 == 23 && Kind::Late as i128 == 24 && Kind::Replay as i128 == 25 && Kind::Differs as i128 == 26 && Kind::Replayed as i128 == 27 && Kind::Other as i128 == 28);
    fn Kind_traits(value: Kind) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Kind_traits1<'de>(value: Kind) -> impl Deserialize<'de> { value }
    const fn NOTE_type() { has_type::<&str>(const { &NOTE }); }
    fn Phrase_shape(value: &Phrase) { let Phrase { key, values } = value; has_type::<String>(key); has_type::<BTreeMap<String, String>>(values); }
    fn Phrase_traits(value: Phrase) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Phrase_traits1<'de>(value: Phrase) -> impl Deserialize<'de> { value }
    fn Trace_shape(value: &Trace) { let Trace { header, events } = value; has_type::<Header>(header); has_type::<Vec<Event>>(events); }
    fn Trace_traits(value: Trace) -> impl Clone + Debug + PartialEq + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Trace_conclusion(a0: &Trace) -> Conclusion { <Trace>::conclusion(a0) }
    fn Trace_verdict<'this>(a0: &'this Trace) -> Option<&'this Event> { <Trace>::verdict(a0) }
    fn Trace_lines(a0: &Trace) -> impl Iterator<Item = String> { <Trace>::lines(a0) }
    const fn VERSION_type() { has_type::<u32>(const { &VERSION }); }
    fn line_call(a0: &impl Serialize) -> String { line(a0) }
    fn read_call(a0: impl BufRead) -> Result<Trace, String> { read(a0) }
    fn write_line_call(a0: &mut impl Write, a1: &impl Serialize) -> std::io::Result<()> { write_line(a0, a1) }
}
