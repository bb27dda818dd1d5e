//! The plan of requests and faults that a script stands for, the values that it writes, and its edits.

use super::{
    CALL_MS_MAX, CLIENTS, Call, END_MS, Partition, Script, ScriptError, call, number, partition,
    unreadable,
};
use crate::model::ids::{ClientId, EndpointSet, NodeId};
use crate::model::operation::Operation;
use crate::scenario::comparison::{self, Fault, FaultKind, Plan};

/// The simulation time at which the figure begins. The initial value reaches every replica before then.
pub const ORIGIN_MS: u64 = 1000;
const KEY: &str = "x";

/// The default script, used if the URL has none.
pub const FIRST: &str = "s1.cut-n3-100-500.A-write-140.B-read-300.B-read-800.end";

impl Script {
    pub fn plan(&self) -> Plan {
        let values = self.values();
        let write =
            |value: usize| Operation::Put { key: KEY.into(), value: values[value].as_str().into() };
        let calls = self.calls.iter().enumerate().map(|(index, call)| comparison::Call {
            at_ms: call.at_ms,
            client: ClientId(call.client as u8),
            is_write: call.is_write,
            operation: Some(
                self.written_by(index).map_or(Operation::Get { key: KEY.into() }, write),
            ),
            node: None,
        });
        let faults = self.partition.iter().map(|&Partition { replica, from_ms, to_ms }| Fault {
            kind: FaultKind::Partition(EndpointSet::of(NodeId(replica as u16))),
            from_ms,
            to_ms,
        });
        Plan {
            origin_ms: ORIGIN_MS,
            end_ms: END_MS,
            leader: None,
            fails_over: false,
            preparation: vec![write(0)],
            homes: CLIENTS.map(|(_, replica)| NodeId(replica as u16)).to_vec(),
            faults: faults.collect(),
            calls: calls.collect(),
            steps: Vec::new(),
        }
    }

    /// Applies an edit to the script. `set cut-n3-100-500` replaces the partition, and `set no-cut` removes
    /// it. `set 2 B-read-300` replaces the request at index 2, and `remove 2` removes it. `add B-read-300`
    /// adds a request at 300 ms, and `add B-read` adds one in that client's longest gap.
    pub fn edited(mut self, edit: &str) -> Result<Script, ScriptError> {
        let wrong = || unreadable(edit);
        let count = self.calls.len();
        let index =
            |word| number(word).map(|it| it as usize).filter(|it| *it < count).ok_or_else(wrong);
        match edit.split(' ').collect::<Vec<_>>()[..] {
            [""] => {}
            ["set", "no-cut"] => self.partition = None,
            ["set", part] => self.partition = Some(partition(part).ok_or_else(wrong)?),
            ["set", which, part] => self.calls[index(which)?] = call(part).ok_or_else(wrong)?,
            ["remove", which] => {
                self.calls.remove(index(which)?);
            }
            ["add", part] => {
                let untimed = || call(&format!("{part}-0")).map(|call| self.with_most_room(call));
                self.calls.push(call(part).or_else(untimed).ok_or_else(wrong)?);
            }
            _ => return Err(wrong()),
        }
        self.within_bounds()
    }

    /// Moves `call` to the middle of the longest interval in which its client has no other request.
    fn with_most_room(&self, call: Call) -> Call {
        let own = self.calls.iter().filter(|other| other.client == call.client);
        let room = |at_ms: &u64| {
            let taken = own.clone().map(|other| other.at_ms).chain([0, CALL_MS_MAX]);
            taken.map(|other| other.abs_diff(*at_ms)).min()
        };
        Call { at_ms: (0..CALL_MS_MAX).step_by(10).max_by_key(room).unwrap_or(0), ..call }
    }

    /// The indices into `calls`, sorted by the time of each request.
    pub fn in_order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.calls.len()).collect();
        stdx::compact_sort::by_number(&mut order, |index| self.calls[*index].at_ms);
        order
    }

    /// The names of the register's values: the initial value, then the value of each write in time order.
    pub fn values(&self) -> Vec<String> {
        let writes = self.writes();
        let name = |number| match number {
            0 => "old".to_owned(),
            _ if writes == 1 => "new".to_owned(),
            _ => format!("v{number}"),
        };
        (0..=writes).map(name).collect()
    }

    /// The value that the request at `index` writes, as an index into [`Script::values`]; `None` for a read.
    pub fn written_by(&self, index: usize) -> Option<usize> {
        let mut writes = self.in_order().into_iter().filter(|other| self.calls[*other].is_write);
        Some(writes.position(|other| other == index)? + 1)
    }
}
