//! The kinds of record. Kind 0 is the node, then come the messages, and then the other dataclasses.

use std::sync::Arc;

use super::{NAMES_MAX, Program};
use crate::parse::Class;
use crate::problem::{Problems, problem};
use stdx::phrase;

impl Program {
    /// Gives each dataclass its kind, once the messages are known.
    pub(super) fn take_classes(&mut self, classes: &[Class], problems: &mut Problems) {
        self.classes = vec![None; 1 + self.messages.len()];
        if let Some(class) = classes.get(NAMES_MAX) {
            let text = phrase!("a protocol has at most {0} dataclasses", NAMES_MAX);
            problems.note::<()>(problem(class.name.spot, text));
        }
        for class in classes {
            match self.messages.iter().position(|it| it.name == class.name.text) {
                Some(index) => {
                    // The fields differ only if the handler has been refused.
                    self.messages[index].fields.clone_from(&class.fields);
                    self.classes[index + 1] = Some(class.clone());
                }
                None => self.classes.push(Some(class.clone())),
            }
        }
    }

    /// The dataclass that declares a kind of record.
    pub(crate) fn class(&self, kind: u16) -> Option<&Class> {
        self.classes.get(usize::from(kind))?.as_ref()
    }

    pub(crate) fn is_message(&self, kind: u16) -> bool {
        (1..=self.messages.len()).contains(&kind.into())
    }

    /// The dataclasses: for each, its kind in [`crate::Object::Record`], its name and its fields.
    pub fn dataclasses(&self) -> impl Iterator<Item = (u16, &str, &[Arc<str>])> {
        let classes = (0..).zip(&self.classes).filter_map(|(kind, it)| Some((kind, it.as_ref()?)));
        classes.map(|(kind, class)| (kind, &*class.name.text, &class.fields[..]))
    }

    pub(crate) fn is_dataclass_field(&self, field: &Arc<str>) -> bool {
        self.dataclasses().any(|it| it.2.contains(field))
    }

    /// Source code that declares the same dataclasses with the same kinds, but without defaults.
    pub(crate) fn class_declarations(&self) -> String {
        let mut source = String::new();
        for (kind, class) in self.classes.iter().enumerate().skip(1) {
            let Some(Class { name, fields, is_frozen, .. }) = class else {
                source += &format!("def on_M{kind}_(sender): pass\n");
                continue;
            };
            let (name, options) = (&name.text, if *is_frozen { "frozen=True" } else { "" });
            source += &format!("@dataclass({options})\nclass {name}:\n pass\n");
            fields.iter().for_each(|field| source += &format!(" {field}: object\n"));
            if self.is_message(kind as u16) {
                source += &format!("def on_{name}(sender, _record: {name}): pass\n");
            }
        }
        source
    }
}
