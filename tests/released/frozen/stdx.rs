//! The released items of `stdx`. Written by xtask/freeze/rust.mjs; do not edit.

mod paths {
    const _: () = { use stdx::added::{Added}; };
    const _: () = { use stdx::compact_sort::{by, by_number, numbers, pair, pairs, sort}; };
    const _: () = { use stdx::conclusion::{Conclusion, Findings, INTERRUPTED, LIMIT, NOTHING_CHECKED, Outcome, Reason}; };
    const _: () = { use stdx::delta_debugging::{Chunks}; };
    const _: () = { use stdx::fingerprint_table::{FingerprintTable}; };
    const _: () = { use stdx::mermaid::{Diagram}; };
    const _: () = { use stdx::meter::{Meter, add, left}; };
    const _: () = { use stdx::one_line::{shown}; };
    const _: () = { use stdx::scc::{Components}; };
    const _: () = { use stdx::separator::{joined, slice, split_once}; };
    const _: () = { use stdx::sorted_map::{Entry, Iter, SortedMap, SortedSet}; };
    const _: () = { use stdx::stable_hash::{Purpose, StableHasher, draw, draw_between, hash_of, hash_reading, scramble}; };
    const _: () = { use stdx::text_file::{decode, decode_lossy, plain}; };
    const _: () = { use stdx::wording::{counted, filled, holes, listed, of, printed, record}; };
    const _: () = { use stdx::{Phrase, Say, added, compact_sort, conclusion, delta_debugging, fingerprint_table, mermaid, meter, one_line, phrase, scc, separator, sorted_map, stable_hash, text_file, worded, wording}; };
}

mod in_root {
    use crate::released::frozen::has_type;
    use serde::ser::{Serialize};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::{Phrase, Say};
    fn Phrase_shape(value: &Phrase) { match value {
        Phrase::Plain(f0) => { has_type::<String>(f0); }
        Phrase::Sentence { template, values } => { has_type::<&'static str>(template); has_type::<Vec<Phrase>>(values); }
    } }
    fn Phrase_traits(value: Phrase) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Say + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Phrase_sentence(a0: &'static str, a1: &[&dyn Say]) -> Phrase { <Phrase>::sentence(a0, a1) }
    fn Phrase_list(a0: &[impl Say]) -> Phrase { <Phrase>::list(a0) }
    fn Phrase_english(a0: &Phrase) -> String { <Phrase>::english(a0) }
    struct SayRequired<T>(T);
    impl<OwnMarker> Say for SayRequired<(OwnMarker,)> {
        fn said(self: &Self) -> Phrase { unreachable!() }
    }
    fn Say_object(_: &dyn Say) {}
    fn Say_traits<T: Display>(value: T) -> impl Say { value }
}

mod in_added {
    use crate::released::frozen::has_type;
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::ops::{Deref, DerefMut};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::added::{Added};
    fn Added_shape<T, const PLACE: u8>(value: &Added<T, PLACE>) { let Added(f0) = value; has_type::<T>(f0); }
    fn Added_traits<T, const PLACE: u8>(value: Added<T, PLACE>) -> impl Send where T: Send { value }
    fn Added_traits1<T, const PLACE: u8>(value: Added<T, PLACE>) -> impl Sync where T: Sync { value }
    fn Added_traits2<T, const PLACE: u8>(value: Added<T, PLACE>) -> impl Unpin where T: Unpin { value }
    fn Added_traits3<T, const PLACE: u8>(value: Added<T, PLACE>) -> impl UnwindSafe where T: UnwindSafe { value }
    fn Added_traits4<T, const PLACE: u8>(value: Added<T, PLACE>) -> impl RefUnwindSafe where T: RefUnwindSafe { value }
    fn Added_traits5<T: Clone, const PLACE: u8>(value: Added<T, PLACE>) -> impl Clone { value }
    fn Added_traits6<T: Copy, const PLACE: u8>(value: Added<T, PLACE>) -> impl Copy { value }
    fn Added_traits7<T: Debug, const PLACE: u8>(value: Added<T, PLACE>) -> impl Debug { value }
    fn Added_traits8<T: Default, const PLACE: u8>(value: Added<T, PLACE>) -> impl Default { value }
    fn Added_traits9<T: PartialEq, const PLACE: u8>(value: Added<T, PLACE>) -> impl PartialEq { value }
    fn Added_traits10<T: Eq, const PLACE: u8>(value: Added<T, PLACE>) -> impl Eq { value }
    fn Added_traits11<T: PartialOrd, const PLACE: u8>(value: Added<T, PLACE>) -> impl PartialOrd { value }
    fn Added_traits12<T: Ord, const PLACE: u8>(value: Added<T, PLACE>) -> impl Ord { value }
    fn Added_traits13<T: Default + PartialEq + Hash, const PLACE: u8>(value: Added<T, PLACE>) -> impl Hash { value }
    fn Added_traits14<T, const PLACE: u8>(value: Added<T, PLACE>) -> impl Deref<Target = T> + DerefMut { value }
}

mod in_compact_sort {
    use crate::released::frozen::has_type;
    use std::cmp::{Ordering};
    use stdx::compact_sort::{by, by_number, numbers, pair, pairs, sort};
    fn by_call<T>(a0: &mut Vec<T>, a1: impl Fn(&T, &T) -> Ordering) { by::<T>(a0, a1) }
    fn by_number_call<T>(a0: &mut Vec<T>, a1: impl Fn(&T) -> u64) { by_number::<T>(a0, a1) }
    fn numbers_call(a0: &mut Vec<u32>) { numbers(a0) }
    fn pair_call(a0: u32, a1: u32) -> u64 { pair(a0, a1) }
    fn pairs_call(a0: &mut Vec<(u32, u32)>) { pairs(a0) }
    fn sort_call(a0: &mut [(u64, u32)]) { sort(a0) }
}

mod in_conclusion {
    use crate::released::frozen::has_type;
    use serde::de::{Deserialize};
    use serde::ser::{Serialize};
    use std::fmt::{Debug, Display};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::conclusion::{Conclusion, Findings, INTERRUPTED, LIMIT, NOTHING_CHECKED, Outcome, Reason};
    fn Conclusion_shape(value: &Conclusion) { let Conclusion { .. } = value; }
    fn Conclusion_traits(value: Conclusion) -> impl Clone + Debug + Display + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Conclusion_traits1<'de>(value: Conclusion) -> impl Deserialize<'de> { value }
    fn Conclusion_violated(a0: &str, a1: impl Into<String>) -> Conclusion { <Conclusion>::violated(a0, a1) }
    fn Conclusion_inconclusive(a0: &str, a1: impl Into<String>) -> Conclusion { <Conclusion>::inconclusive(a0, a1) }
    fn Conclusion_of_all<'a>(a0: impl IntoIterator<Item = &'a Conclusion>) -> Conclusion { <Conclusion>::of_all(a0) }
    fn Conclusion_with_summary(a0: Conclusion, a1: impl Into<String>) -> Conclusion { <Conclusion>::with_summary(a0, a1) }
    fn Conclusion_outcome(a0: &Conclusion) -> Outcome { <Conclusion>::outcome(a0) }
    fn Conclusion_holds(a0: &Conclusion) -> bool { <Conclusion>::holds(a0) }
    fn Conclusion_is_violated(a0: &Conclusion) -> bool { <Conclusion>::is_violated(a0) }
    fn Conclusion_summary<'this>(a0: &'this Conclusion) -> &'this str { <Conclusion>::summary(a0) }
    fn Conclusion_reasons<'this>(a0: &'this Conclusion) -> &'this [Reason] { <Conclusion>::reasons(a0) }
    fn Findings_shape(value: &Findings) { let Findings { .. } = value; }
    fn Findings_traits(value: Findings) -> impl Clone + Debug + Default + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Findings_evidence<'this>(a0: &'this mut Findings, a1: u64, a2: impl Into<String>) -> &'this mut Findings { <Findings>::evidence(a0, a1, a2) }
    fn Findings_gap<'this>(a0: &'this mut Findings, a1: &str, a2: impl Into<String>) -> &'this mut Findings { <Findings>::gap(a0, a1, a2) }
    fn Findings_violation<'this>(a0: &'this mut Findings, a1: &str, a2: impl Into<String>) -> &'this mut Findings { <Findings>::violation(a0, a1, a2) }
    fn Findings_include<'this>(a0: &'this mut Findings, a1: &Conclusion) -> &'this mut Findings { <Findings>::include(a0, a1) }
    fn Findings_conclude(a0: &Findings) -> Conclusion { <Findings>::conclude(a0) }
    const fn INTERRUPTED_type() { has_type::<&str>(const { &INTERRUPTED }); }
    const fn LIMIT_type() { has_type::<&str>(const { &LIMIT }); }
    const fn NOTHING_CHECKED_type() { has_type::<&str>(const { &NOTHING_CHECKED }); }
    fn Outcome_shape(value: &Outcome) { match value {
        Outcome::Holds => {}
        Outcome::Violated => {}
        Outcome::Inconclusive => {}
        _ => {}
    } }
    fn Outcome_traits(value: Outcome) -> impl Clone + Copy + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Outcome_traits1<'de>(value: Outcome) -> impl Deserialize<'de> { value }
    fn Outcome_word(a0: Outcome) -> &'static str { <Outcome>::word(a0) }
    fn Reason_shape(value: &Reason) { let Reason { kind, text, .. } = value; has_type::<String>(kind); has_type::<String>(text); }
    fn Reason_traits(value: Reason) -> impl Clone + Debug + Eq + PartialEq + RefUnwindSafe + Send + Serialize + Sync + Unpin + UnwindSafe { value }
    fn Reason_traits1<'de>(value: Reason) -> impl Deserialize<'de> { value }
}

mod in_delta_debugging {
    use crate::released::frozen::has_type;
    use std::fmt::{Debug};
    use std::ops::{Range};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::delta_debugging::{Chunks};
    fn Chunks_shape(value: &Chunks) { let Chunks { .. } = value; }
    fn Chunks_traits(value: Chunks) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Chunks_forward(a0: usize) -> Chunks { <Chunks>::forward(a0) }
    fn Chunks_backward(a0: usize) -> Chunks { <Chunks>::backward(a0) }
    fn Chunks_size(a0: &Chunks) -> usize { <Chunks>::size(a0) }
    fn Chunks_next(a0: &mut Chunks, a1: usize) -> Option<Range<usize>> { <Chunks>::next(a0, a1) }
    fn Chunks_next_in_pass(a0: &mut Chunks, a1: usize) -> Option<Range<usize>> { <Chunks>::next_in_pass(a0, a1) }
    fn Chunks_removed(a0: &mut Chunks) { <Chunks>::removed(a0) }
    fn Chunks_halve(a0: &mut Chunks, a1: usize) { <Chunks>::halve(a0, a1) }
}

mod in_fingerprint_table {
    use crate::released::frozen::has_type;
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::fingerprint_table::{FingerprintTable};
    fn FingerprintTable_shape<V>(value: &FingerprintTable<V>) { let FingerprintTable { .. } = value; }
    fn FingerprintTable_traits<V>(value: FingerprintTable<V>) -> impl Send where V: Send { value }
    fn FingerprintTable_traits1<V>(value: FingerprintTable<V>) -> impl Sync where V: Sync { value }
    fn FingerprintTable_traits2<V>(value: FingerprintTable<V>) -> impl Unpin where V: Unpin { value }
    fn FingerprintTable_traits3<V>(value: FingerprintTable<V>) -> impl UnwindSafe where V: UnwindSafe { value }
    fn FingerprintTable_traits4<V>(value: FingerprintTable<V>) -> impl RefUnwindSafe where V: RefUnwindSafe { value }
    fn FingerprintTable_traits5<V>(value: FingerprintTable<V>) -> impl Default { value }
    fn FingerprintTable_len<V>(a0: &FingerprintTable<V>) -> usize { <FingerprintTable<V>>::len(a0) }
    fn FingerprintTable_is_empty<V>(a0: &FingerprintTable<V>) -> bool { <FingerprintTable<V>>::is_empty(a0) }
    fn FingerprintTable_bytes<V>(a0: &FingerprintTable<V>) -> usize { <FingerprintTable<V>>::bytes(a0) }
    fn FingerprintTable_get<'this, V>(a0: &'this FingerprintTable<V>, a1: u64) -> Option<&'this V> { <FingerprintTable<V>>::get(a0, a1) }
    fn FingerprintTable_get_mut<'this, V>(a0: &'this mut FingerprintTable<V>, a1: u64) -> Option<&'this mut V> { <FingerprintTable<V>>::get_mut(a0, a1) }
    fn FingerprintTable_insert<V>(a0: &mut FingerprintTable<V>, a1: u64, a2: V) -> bool { <FingerprintTable<V>>::insert(a0, a1, a2) }
    fn FingerprintTable_get_or_make<'this, V>(a0: &'this mut FingerprintTable<V>, a1: u64, a2: impl FnOnce() -> V) -> &'this V { <FingerprintTable<V>>::get_or_make(a0, a1, a2) }
    fn FingerprintTable_get_or_make_within<'this, V>(a0: &'this mut FingerprintTable<V>, a1: usize, a2: u64, a3: impl FnOnce() -> V) -> &'this V { <FingerprintTable<V>>::get_or_make_within(a0, a1, a2, a3) }
    fn FingerprintTable_clear<V>(a0: &mut FingerprintTable<V>) { <FingerprintTable<V>>::clear(a0) }
    fn FingerprintTable_retain<V>(a0: &mut FingerprintTable<V>, a1: impl FnMut(&mut V) -> bool) { <FingerprintTable<V>>::retain(a0, a1) }
}

mod in_mermaid {
    use crate::released::frozen::has_type;
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::mermaid::{Diagram};
    fn Diagram_shape(value: &Diagram) { let Diagram { .. } = value; }
    fn Diagram_traits(value: Diagram) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Diagram_new(a0: Vec<String>) -> Diagram { <Diagram>::new(a0) }
    fn Diagram_is_full(a0: &Diagram) -> bool { <Diagram>::is_full(a0) }
    fn Diagram_arrow(a0: &mut Diagram, a1: &str, a2: &str, a3: &str, a4: bool) { <Diagram>::arrow(a0, a1, a2, a3, a4) }
    fn Diagram_note(a0: &mut Diagram, a1: Option<&str>, a2: &str) { <Diagram>::note(a0, a1, a2) }
    fn Diagram_lines(a0: Diagram) -> Vec<String> { <Diagram>::lines(a0) }
}

mod in_meter {
    use crate::released::frozen::has_type;
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::meter::{Meter, add, left};
    fn Meter_shape(value: &Meter) { let Meter { .. } = value; }
    fn Meter_traits(value: Meter) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Meter_start(a0: u64) -> Meter { <Meter>::start(a0) }
    fn Meter_stop(a0: Meter) -> u64 { <Meter>::stop(a0) }
    fn add_call(a0: u64) { add(a0) }
    fn left_call() -> u64 { left() }
}

mod in_one_line {
    use crate::released::frozen::has_type;
    use std::borrow::{Cow};
    use stdx::one_line::{shown};
    fn shown_call(a0: &str) -> Cow<'_, str> { shown(a0) }
}

mod in_scc {
    use crate::released::frozen::has_type;
    use std::ops::{Range};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use stdx::scc::{Components};
    fn Components_shape(value: &Components) { let Components { .. } = value; }
    fn Components_traits(value: Components) -> impl RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn Components_new(a0: usize, a1: impl Fn(u32) -> Range<usize>, a2: impl Fn(u32, usize) -> Option<u32>) -> Components { <Components>::new(a0, a1, a2) }
    fn Components_ids<'this>(a0: &'this Components) -> &'this [u32] { <Components>::ids(a0) }
    fn Components_iter<'this>(a0: &'this Components) -> impl Iterator<Item = &'this [u32]> { <Components>::iter(a0) }
    fn Components_joins(a0: &Components, a1: u32, a2: u32) -> bool { <Components>::joins(a0, a1, a2) }
    fn Components_has_cycle(a0: &Components) -> bool { <Components>::has_cycle(a0) }
    fn Components_is_on_cycle(a0: &Components, a1: u32) -> bool { <Components>::is_on_cycle(a0, a1) }
}

mod in_separator {
    use crate::released::frozen::has_type;
    use stdx::separator::{joined, slice, split_once};
    fn joined_call(a0: &[impl AsRef<str>], a1: &str) -> String { joined(a0, a1) }
    fn slice_call(a0: &str, a1: usize, a2: usize) -> &str { slice(a0, a1, a2) }
    fn split_once_call<'a>(a0: &'a str, a1: &str) -> Option<(&'a str, &'a str)> { split_once(a0, a1) }
}

mod in_sorted_map {
    use crate::released::frozen::has_type;
    use std::borrow::{Borrow};
    use std::fmt::{Debug};
    use std::hash::{Hash};
    use std::iter::{FusedIterator};
    use std::ops::{RangeBounds};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::vec::{IntoIter};
    use stdx::sorted_map::{Entry, Iter, SortedMap, SortedSet};
    fn Entry_shape<'a, K, V>(value: &Entry<'a, K, V>) { let Entry { .. } = value; }
    fn Entry_traits<'a, K, V>(value: Entry<'a, K, V>) -> impl Send where K: Send, V: Send { value }
    fn Entry_traits1<'a, K, V>(value: Entry<'a, K, V>) -> impl Sync where K: Sync, V: Sync { value }
    fn Entry_traits2<'a, K, V>(value: Entry<'a, K, V>) -> impl Unpin where K: Unpin { value }
    fn Entry_traits3<'a, K, V>(value: Entry<'a, K, V>) -> impl RefUnwindSafe where K: RefUnwindSafe, V: RefUnwindSafe { value }
    fn Entry_or_insert_with<'a, K, V>(a0: Entry<'a, K, V>, a1: impl FnOnce() -> V) -> &'a mut V { <Entry<'a, K, V>>::or_insert_with(a0, a1) }
    fn Entry_or_insert<'a, K, V>(a0: Entry<'a, K, V>, a1: V) -> &'a mut V { <Entry<'a, K, V>>::or_insert(a0, a1) }
    fn Entry_or_default<'a, K, V>(a0: Entry<'a, K, V>) -> &'a mut V where V: Default { <Entry<'a, K, V>>::or_default(a0) }
    fn Iter_shape<'a, K, V>(value: &Iter<'a, K, V>) { let Iter { .. } = value; }
    fn Iter_traits<'a, K, V>(value: Iter<'a, K, V>) -> impl Send + Sync where K: Sync, V: Sync { value }
    fn Iter_traits1<'a, K, V>(value: Iter<'a, K, V>) -> impl Iterator<Item = (&'a K, &'a V)> + Unpin { value }
    fn Iter_traits2<'a, K, V>(value: Iter<'a, K, V>) -> impl RefUnwindSafe + UnwindSafe where K: RefUnwindSafe, V: RefUnwindSafe { value }
    fn Iter_traits3<K, V>(value: Iter<'static, K, V>) -> impl Clone + DoubleEndedIterator + ExactSizeIterator + FusedIterator { value }
    fn SortedMap_shape<K, V>(value: &SortedMap<K, V>) { let SortedMap { .. } = value; }
    fn SortedMap_traits<K, V>(value: SortedMap<K, V>) -> impl Send where K: Send, V: Send { value }
    fn SortedMap_traits1<K, V>(value: SortedMap<K, V>) -> impl Sync where K: Sync, V: Sync { value }
    fn SortedMap_traits2<K, V>(value: SortedMap<K, V>) -> impl Unpin where K: Unpin, V: Unpin { value }
    fn SortedMap_traits3<K, V>(value: SortedMap<K, V>) -> impl UnwindSafe where K: UnwindSafe, V: UnwindSafe { value }
    fn SortedMap_traits4<K, V>(value: SortedMap<K, V>) -> impl RefUnwindSafe where K: RefUnwindSafe, V: RefUnwindSafe { value }
    fn SortedMap_traits5<K: Clone, V: Clone>(value: SortedMap<K, V>) -> impl Clone { value }
    fn SortedMap_traits6<K: PartialEq, V: PartialEq>(value: SortedMap<K, V>) -> impl PartialEq { value }
    fn SortedMap_traits7<K: Eq, V: Eq>(value: SortedMap<K, V>) -> impl Eq { value }
    fn SortedMap_traits8<K: PartialOrd, V: PartialOrd>(value: SortedMap<K, V>) -> impl PartialOrd { value }
    fn SortedMap_traits9<K: Ord, V: Ord>(value: SortedMap<K, V>) -> impl Ord { value }
    fn SortedMap_traits10<'a, K, V>(value: &'a SortedMap<K, V>) -> impl IntoIterator<Item = (&'a K, &'a V), IntoIter = Iter<'a, K, V>> { value }
    fn SortedMap_traits11<K, V>(value: SortedMap<K, V>) -> impl Default + IntoIterator<Item = (K, V), IntoIter = IntoIter<(K, V)>> { value }
    fn SortedMap_traits12<K: Ord, V>(value: SortedMap<K, V>) -> impl Extend<(K, V)> + FromIterator<(K, V)> { value }
    fn SortedMap_traits13<K: Hash, V: Hash>(value: SortedMap<K, V>) -> impl Hash { value }
    fn SortedMap_traits14<K: Debug, V: Debug>(value: SortedMap<K, V>) -> impl Debug { value }
    const fn SortedMap_new<K, V>() -> SortedMap<K, V> { <SortedMap<K, V>>::new() }
    fn SortedMap_len<K, V>(a0: &SortedMap<K, V>) -> usize { <SortedMap<K, V>>::len(a0) }
    fn SortedMap_is_empty<K, V>(a0: &SortedMap<K, V>) -> bool { <SortedMap<K, V>>::is_empty(a0) }
    fn SortedMap_clear<K, V>(a0: &mut SortedMap<K, V>) { <SortedMap<K, V>>::clear(a0) }
    fn SortedMap_iter<'this, K, V>(a0: &'this SortedMap<K, V>) -> Iter<'this, K, V> { <SortedMap<K, V>>::iter(a0) }
    fn SortedMap_iter_mut<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> impl DoubleEndedIterator<Item = (&'this K, &'this mut V)> + ExactSizeIterator { <SortedMap<K, V>>::iter_mut(a0) }
    fn SortedMap_keys<'this, K, V>(a0: &'this SortedMap<K, V>) -> impl DoubleEndedIterator<Item = &'this K> + ExactSizeIterator + Clone { <SortedMap<K, V>>::keys(a0) }
    fn SortedMap_values<'this, K, V>(a0: &'this SortedMap<K, V>) -> impl DoubleEndedIterator<Item = &'this V> + ExactSizeIterator + Clone { <SortedMap<K, V>>::values(a0) }
    fn SortedMap_values_mut<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> impl DoubleEndedIterator<Item = &'this mut V> + ExactSizeIterator { <SortedMap<K, V>>::values_mut(a0) }
    fn SortedMap_into_values<K, V>(a0: SortedMap<K, V>) -> impl DoubleEndedIterator<Item = V> + ExactSizeIterator { <SortedMap<K, V>>::into_values(a0) }
    fn SortedMap_first_key_value<'this, K, V>(a0: &'this SortedMap<K, V>) -> Option<(&'this K, &'this V)> { <SortedMap<K, V>>::first_key_value(a0) }
    fn SortedMap_last_key_value<'this, K, V>(a0: &'this SortedMap<K, V>) -> Option<(&'this K, &'this V)> { <SortedMap<K, V>>::last_key_value(a0) }
    fn SortedMap_pop_first<K, V>(a0: &mut SortedMap<K, V>) -> Option<(K, V)> { <SortedMap<K, V>>::pop_first(a0) }
    fn SortedMap_in_order_of<K, V, N: Ord>(a0: &SortedMap<K, V>, a1: impl Fn(&K) -> N) -> SortedMap<K, V> where SortedMap<K, V>: Clone { <SortedMap<K, V>>::in_order_of::<N>(a0, a1) }
    fn SortedMap_retain<K, V>(a0: &mut SortedMap<K, V>, a1: impl FnMut(&K, &mut V) -> bool) { <SortedMap<K, V>>::retain(a0, a1) }
    fn SortedMap_get<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this SortedMap<K, V>, a1: &Q) -> Option<&'this V> where K: Borrow<Q> { <SortedMap<K, V>>::get::<Q>(a0, a1) }
    fn SortedMap_get_mut<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut SortedMap<K, V>, a1: &Q) -> Option<&'this mut V> where K: Borrow<Q> { <SortedMap<K, V>>::get_mut::<Q>(a0, a1) }
    fn SortedMap_contains_key<K: Ord, V, Q: Ord + ?Sized>(a0: &SortedMap<K, V>, a1: &Q) -> bool where K: Borrow<Q> { <SortedMap<K, V>>::contains_key::<Q>(a0, a1) }
    fn SortedMap_insert<K: Ord, V>(a0: &mut SortedMap<K, V>, a1: K, a2: V) -> Option<V> { <SortedMap<K, V>>::insert(a0, a1, a2) }
    fn SortedMap_remove<K: Ord, V, Q: Ord + ?Sized>(a0: &mut SortedMap<K, V>, a1: &Q) -> Option<V> where K: Borrow<Q> { <SortedMap<K, V>>::remove::<Q>(a0, a1) }
    fn SortedMap_entry<'this, K: Ord, V>(a0: &'this mut SortedMap<K, V>, a1: K) -> Entry<'this, K, V> { <SortedMap<K, V>>::entry(a0, a1) }
    fn SortedMap_range<'this, K: Ord, V>(a0: &'this SortedMap<K, V>, a1: impl RangeBounds<K>) -> Iter<'this, K, V> { <SortedMap<K, V>>::range(a0, a1) }
    fn SortedSet_shape<T>(value: &SortedSet<T>) { let SortedSet { .. } = value; }
    fn SortedSet_traits<T>(value: SortedSet<T>) -> impl Send where T: Send { value }
    fn SortedSet_traits1<T>(value: SortedSet<T>) -> impl Sync where T: Sync { value }
    fn SortedSet_traits2<T>(value: SortedSet<T>) -> impl Unpin where T: Unpin { value }
    fn SortedSet_traits3<T>(value: SortedSet<T>) -> impl UnwindSafe where T: UnwindSafe { value }
    fn SortedSet_traits4<T>(value: SortedSet<T>) -> impl RefUnwindSafe where T: RefUnwindSafe { value }
    fn SortedSet_traits5<T: Clone>(value: SortedSet<T>) -> impl Clone { value }
    fn SortedSet_traits6<T: PartialEq>(value: SortedSet<T>) -> impl PartialEq { value }
    fn SortedSet_traits7<T: Eq>(value: SortedSet<T>) -> impl Eq { value }
    fn SortedSet_traits8<T: PartialOrd>(value: SortedSet<T>) -> impl PartialOrd { value }
    fn SortedSet_traits9<T: Ord>(value: SortedSet<T>) -> impl Extend<T> + FromIterator<T> + Ord { value }
    fn SortedSet_traits10<T: Hash>(value: SortedSet<T>) -> impl Hash { value }
    fn SortedSet_traits11<T>(value: SortedSet<T>) -> impl Default { value }
    fn SortedSet_traits12<T: Debug>(value: SortedSet<T>) -> impl Debug { value }
    const fn SortedSet_new<T>() -> SortedSet<T> { <SortedSet<T>>::new() }
    fn SortedSet_len<T>(a0: &SortedSet<T>) -> usize { <SortedSet<T>>::len(a0) }
    fn SortedSet_is_empty<T>(a0: &SortedSet<T>) -> bool { <SortedSet<T>>::is_empty(a0) }
    fn SortedSet_iter<'this, T>(a0: &'this SortedSet<T>) -> impl DoubleEndedIterator<Item = &'this T> + ExactSizeIterator + Clone { <SortedSet<T>>::iter(a0) }
    fn SortedSet_in_order_of<T, N: Ord>(a0: &SortedSet<T>, a1: impl Fn(&T) -> N) -> SortedSet<T> where T: Clone { <SortedSet<T>>::in_order_of::<N>(a0, a1) }
    fn SortedSet_last<'this, T>(a0: &'this SortedSet<T>) -> Option<&'this T> { <SortedSet<T>>::last(a0) }
    fn SortedSet_contains<T: Ord, Q: Ord + ?Sized>(a0: &SortedSet<T>, a1: &Q) -> bool where T: Borrow<Q> { <SortedSet<T>>::contains::<Q>(a0, a1) }
    fn SortedSet_insert<T: Ord>(a0: &mut SortedSet<T>, a1: T) -> bool { <SortedSet<T>>::insert(a0, a1) }
    fn SortedSet_remove<T: Ord, Q: Ord + ?Sized>(a0: &mut SortedSet<T>, a1: &Q) -> bool where T: Borrow<Q> { <SortedSet<T>>::remove::<Q>(a0, a1) }
}

mod in_stable_hash {
    use crate::released::frozen::has_type;
    use std::fmt::{Debug};
    use std::hash::{Hash, Hasher};
    use std::panic::{RefUnwindSafe, UnwindSafe};
    use std::sync::{Arc};
    use stdx::stable_hash::{Purpose, StableHasher, draw, draw_between, hash_of, hash_reading, scramble};
    fn Purpose_shape(value: &Purpose) { match value {
        Purpose::Delay => {}
        Purpose::Loss => {}
        Purpose::Duplication => {}
        Purpose::Timer => {}
        Purpose::Schedule => {}
        Purpose::Workload => {}
        Purpose::Handler => {}
    } }
    const _: () = assert!(Purpose::Delay as i128 == 1 && Purpose::Loss as i128 == 2 && Purpose::Duplication as i128 == 3 && Purpose::Timer as i128 == 4 && Purpose::Schedule as i128 == 5 && Purpose::Workload as i128 == 6 && Purpose::Handler as i128 == 7);
    fn Purpose_traits(value: Purpose) -> impl Clone + Copy + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn StableHasher_shape<'a>(value: &StableHasher<'a>) { let StableHasher { .. } = value; }
    fn StableHasher_traits<'a>(value: StableHasher<'a>) -> impl Clone + Debug + RefUnwindSafe + Send + Sync + Unpin + UnwindSafe { value }
    fn StableHasher_traits1(value: StableHasher<'static>) -> impl Default + Hasher { value }
    fn StableHasher_reading<'a>(a0: &'a [(Arc<str>, Arc<str>)]) -> StableHasher<'a> { <StableHasher<'a>>::reading(a0) }
    fn draw_call(a0: u64, a1: Purpose, a2: [u64; 3]) -> u64 { draw(a0, a1, a2) }
    fn draw_between_call(a0: u64, a1: Purpose, a2: [u64; 3], a3: u64, a4: u64) -> u64 { draw_between(a0, a1, a2, a3, a4) }
    fn hash_of_call<T: Hash + ?Sized>(a0: &T) -> u64 { hash_of::<T>(a0) }
    fn hash_reading_call<T: Hash + ?Sized>(a0: &T, a1: &[(Arc<str>, Arc<str>)]) -> u64 { hash_reading::<T>(a0, a1) }
    fn scramble_call(a0: u64) -> u64 { scramble(a0) }
}

mod in_text_file {
    use crate::released::frozen::has_type;
    use std::borrow::{Cow};
    use stdx::text_file::{decode, decode_lossy, plain};
    fn decode_call(a0: Vec<u8>) -> Result<String, u32> { decode(a0) }
    fn decode_lossy_call(a0: &[u8]) -> Cow<'_, str> { decode_lossy(a0) }
    fn plain_call(a0: &str) -> Cow<'_, str> { plain(a0) }
}

mod in_wording {
    use crate::released::frozen::has_type;
    use std::fmt::{Display};
    use stdx::wording::{counted, filled, holes, listed, of, printed, record};
    fn counted_call(a0: impl Display, a1: &str) -> String { counted(a0, a1) }
    fn filled_call(a0: &str, a1: Vec<String>) -> String { filled(a0, a1) }
    const fn holes_call(a0: &str) -> usize { holes(a0) }
    fn listed_call(a0: &[String]) -> String { listed(a0) }
    fn of_call(a0: &str) -> Vec<String> { of(a0) }
    fn printed_call(a0: &str, a1: &[&dyn Display]) -> String { printed(a0, a1) }
    fn record_call() { record() }
}
