//! The words that users have put into a run, which a page must not translate.

use super::Timeline;
use crate::model::action::ActionKind;

/// In the description of a disk, a word with one of these holds data: `1.n1:x=old`, `"tea"`.
const DATA_MARKS: [char; 4] = ['=', ':', '"', '\''];

impl Timeline {
    /// The keys, values and site names that no earlier call has returned. A page asks in every frame.
    pub fn new_user_words(&mut self) -> Vec<String> {
        let mut words = Vec::new();
        if self.actions_read.is_empty() {
            for site in self.origin.sites().iter() {
                words.push(site.name.to_string());
            }
            for disk in self.scenario.config.disks.values() {
                for data in disk.split(' ').filter(|word| word.contains(DATA_MARKS)) {
                    data.split(DATA_MARKS).for_each(|word| words.push(word.to_owned()));
                }
            }
        }
        self.actions_read.resize(self.branches.len(), 0);
        for (branch, read) in self.branches.iter().zip(&mut self.actions_read) {
            for action in branch.actions.iter().skip(*read) {
                if let ActionKind::Invoke { operation, .. } = &action.kind {
                    words.append(&mut operation.parts());
                }
            }
            *read = branch.actions.len();
        }
        words
    }
}
