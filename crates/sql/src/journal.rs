//! The rows that a store reports while it executes a statement, and the point at which it pauses.

use std::cell::RefCell;

use crate::reply::Stop;
use crate::value::Row;

/// The events from one start or resumption of a statement until it ends, waits or pauses.
#[derive(Debug, Default)]
pub(crate) struct Journal {
    /// The number of locks after which the statement pauses.
    pub pause: Option<usize>,
    /// The row of each lock. A row with several indexes appears several times.
    pub locked: RefCell<Vec<Row>>,
    /// The rows from which the reply was computed.
    pub returned: RefCell<Vec<Row>>,
    /// The rows that were deleted or to which assignments were applied, with their former values.
    pub updated: RefCell<Vec<Row>>,
}

impl Journal {
    /// Logs that a row is about to be locked, and pauses the statement if a pause is due. A store must call
    /// this in a state from which it can resume as after a lock wait.
    pub fn before_lock(&self, row: &Row) -> Result<(), Stop> {
        let mut locked = self.locked.borrow_mut();
        if self.pause == Some(locked.len()) {
            return Err(Stop::Pause);
        }
        locked.push(row.clone());
        Ok(())
    }

    pub fn note_update(&self, old: &Row) {
        self.updated.borrow_mut().push(old.clone());
    }
}
