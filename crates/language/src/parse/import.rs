//! Imports. All names are built in, so an import is only checked, and may give a name an alias.

use std::sync::Arc;

use super::Parser;
use crate::problem::{Checked, perhaps, problem};
use crate::token::Token;
use crate::tree::Name;
use stdx::phrase;

const PLAYGROUND: &str = "consensus_playground";

/// The modules, and the names that can be imported from each.
const MODULES: [(&str, &[&str]); 3] = [
    (PLAYGROUND, PLAYGROUND_NAMES),
    ("dataclasses", &["dataclass", "field", "replace"]),
    ("itertools", &["combinations", "combinations_with_replacement", "permutations", "product"]),
];

/// The names that the language adds to Python, and the types in the Python package's type stubs.
#[rustfmt::skip]
const PLAYGROUND_NAMES: &[&str] = &[
    "Client", "Message", "Node", "aliases", "broadcast", "budget", "choose", "cluster", "designs", "disk",
    "fairness", "ghost", "is_restart", "is_up", "majority", "me", "memory", "my", "node_count", "nonce",
    "now", "random", "redirect", "reply", "rule", "send", "set_timer", "settings", "show", "stop_timer",
    "tolerates",
];

/// Annotations have no effect, so any name can be imported from these modules.
const ANNOTATION_MODULES: [&str; 3] = ["__future__", "collections.abc", "typing"];

/// Modules and members that the language lacks, and what to write in their place.
const REFUSED: [(&str, &str); 8] = [
    ("chain", "write “[x for part in parts for x in part]”"),
    ("collections", "write a list, a dictionary or a dataclass"),
    ("copy", "write “.copy()” at each level; messages are copies already"),
    ("enum", "write constants, as in “IDLE, BUSY = \"idle\", \"busy\"”"),
    ("math", "there are whole numbers only: write “//”"),
    ("pairwise", "write “zip(values, values[1:])”"),
    ("random", "write “choose(…)”"),
    ("time", "write “now()”"),
];

/// A name that an import has introduced.
pub(super) struct Import {
    alias: Arc<str>,
    module: Arc<str>,
    /// `None` if the alias stands for the module.
    member: Option<Arc<str>>,
}

impl Parser<'_> {
    /// Parses an import statement if one is next, and returns whether it did.
    pub(super) fn has_import(&mut self) -> Checked<bool> {
        if self.has_extension("from") {
            let module = self.module()?;
            self.expect("import")?;
            if !self.has("*") {
                self.members(&module.text)?;
            }
            return Ok(true);
        }
        if !self.has_extension("import") {
            return Ok(false);
        }
        loop {
            let Name { text: module, spot, .. } = self.module()?;
            if *module == *PLAYGROUND {
                return problem(spot, "write “from consensus_playground import send, my, …”");
            }
            let alias =
                if self.has("as") { self.name("a name")?.text } else { Arc::clone(&module) };
            self.imports.push(Import { alias, module, member: None });
            if !self.has(",") {
                return Ok(true);
            }
        }
    }

    fn module(&mut self) -> Checked<Name> {
        let mut name = self.name("a name")?;
        while self.has(".") {
            name.text = format!("{}.{}", name.text, self.name("a name")?.text).into();
        }
        check_known(&name, &modules().collect::<Vec<_>>())?;
        Ok(name)
    }

    fn members(&mut self, module: &Arc<str>) -> Checked<()> {
        let has_brackets = self.has("(");
        loop {
            let (spot, member) = (self.spot(), Some(self.module_member(module)?));
            if self.has("as") {
                if **module == *PLAYGROUND {
                    return problem(spot, "this name cannot have an alias: leave out “as”");
                }
                let alias = self.name("a name")?.text;
                self.imports.push(Import { alias, module: Arc::clone(module), member });
            }
            if !self.has(",") || *self.peek() == Token::Mark(")") {
                return if has_brackets { self.expect(")") } else { Ok(()) };
            }
        }
    }

    fn module_member(&mut self, module: &str) -> Checked<Arc<str>> {
        // Unlike other names, this one may be `my` or `me`.
        let Token::Name(text) = self.peek().clone() else { return self.unexpected("a name") };
        if let Some(known) = members_of(module) {
            if !known.contains(&&*text) && self.defined.contains(&format!("on_{text}").into()) {
                return problem(
                    self.spot(),
                    "a message is not imported: declare it with “@dataclass”",
                );
            }
            check_known(&Name::new(Arc::clone(&text), self.spot()), known)?;
        }
        self.next += 1;
        Ok(text)
    }

    /// Consumes `module.member` or an imported alias if one is next, and returns the member's name. With
    /// `is_call`, an opening parenthesis must follow, because a variable may shadow the imported name.
    pub(super) fn imported(&mut self, is_call: bool) -> Checked<Option<Arc<str>>> {
        let Some(Import { alias, module, member }) =
            self.imports.iter().rfind(|it| self.is_name(&it.alias))
        else {
            return Ok(None);
        };
        let (module, member) = (Arc::clone(module), member.clone());
        let ahead = |count: usize| self.words.get(self.next + count).map(|it| &it.0);
        let is_called = ahead(if member.is_some() { 1 } else { 3 }) == Some(&Token::Mark("("));
        let Some(known) = members_of(&module).filter(|_| is_called || !is_call) else {
            return Ok(None);
        };
        if member.is_some() {
            self.next += 1;
            return Ok(member);
        }
        let is_member = matches!(ahead(2), Some(Token::Name(name)) if known.contains(&&**name));
        if !self.is_before(".") || !(is_member || *alias == module) {
            return Ok(None);
        }
        self.next += 2;
        self.module_member(&module).map(Some)
    }

    /// Consumes a reference to this module member if one is next, however the member was imported.
    pub(super) fn has_imported(&mut self, member: &str) -> Checked<bool> {
        let first = self.next;
        if self.imported(false)?.is_some_and(|found| *found == *member) {
            return Ok(true);
        }
        self.next = first;
        Ok(self.has(member))
    }
}

/// The modules that source code can import.
pub fn modules() -> impl Iterator<Item = &'static str> {
    MODULES.iter().map(|it| it.0).chain(ANNOTATION_MODULES)
}

fn members_of(module: &str) -> Option<&'static [&'static str]> {
    MODULES.iter().find(|it| it.0 == module).map(|it| it.1)
}

fn check_known(name: &Name, known: &[&str]) -> Checked<()> {
    if known.contains(&&*name.text) {
        return Ok(());
    }
    let text = match REFUSED.iter().find(|it| *it.0 == *name.text) {
        Some((word, instead)) => phrase!("there is no “{0}”: {1}", word, instead),
        None => perhaps(&name.text, known.iter().copied()).after(phrase!(
            "cannot import “{0}”; expected one of: {1}",
            name.text,
            stdx::Phrase::choices(&known.join(", "))
        )),
    };
    problem(name.spot, text)
}
