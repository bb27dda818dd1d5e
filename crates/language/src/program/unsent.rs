//! Finds messages that are built and then discarded, which is a forgotten `send`. A message that is stored or
//! passed to a function may be sent later, and is not followed.

use std::sync::Arc;

use super::Program;
use crate::tree::{Block, Callee, Expression, Function, Name, Place, Statement, Target};

impl Program {
    /// The line and the kind of each message that handlers build and discard, ascending.
    pub fn unsent_messages(&self) -> Vec<(u32, Arc<str>)> {
        // Each discarded expression, paired with the index of the function that contains it.
        let mut discarded: Vec<(usize, &Expression)> = Vec::new();
        let is_reached = self.reached(self.handlers());
        for (number, function) in self.functions.iter().enumerate().filter(|it| is_reached[it.0]) {
            for statement in statements(function) {
                match statement {
                    Statement::Do(value) => discarded.push((number, value)),
                    Statement::Assign(Target::Name(name), value, _)
                        if self.reads(number, name) == 0 =>
                    {
                        discarded.push((number, value))
                    }
                    _ => {}
                }
            }
        }
        let mut is_followed = vec![false; self.functions.len()];
        let mut results = |number: u16| {
            let number = usize::from(number);
            let is_new = !std::mem::replace(&mut is_followed[number], true);
            let all = if is_new { statements(&self.functions[number]) } else { Vec::new() };
            all.into_iter().filter_map(move |statement| match statement {
                Statement::Return(value) => Some((number, value)),
                _ => None,
            })
        };
        // Nothing receives the result of a handler.
        discarded.extend(self.handlers().flat_map(&mut results));
        let mut unsent = Vec::new();
        while let Some((number, value)) = discarded.pop() {
            match value {
                Expression::Call(call) => match call.callee {
                    Callee::Message(_) => unsent.push((call.spot.line, Arc::clone(&call.name))),
                    Callee::Function(called) => discarded.extend(results(called)),
                    _ => {}
                },
                Expression::Name(name) if self.reads(number, name) == 1 => {
                    discarded.extend(assigned(&self.functions[number], name).map(|it| (number, it)))
                }
                other => discarded.extend(parts(other).into_iter().map(|it| (number, it))),
            }
        }
        unsent.sort();
        unsent.dedup();
        unsent
    }

    /// The number of expressions in a function that read a variable.
    fn reads(&self, function: usize, name: &Name) -> usize {
        let Place::Local(variable) = name.place else { return 0 };
        self.mentions[function].variables.iter().filter(|it| **it == variable).count()
    }
}

/// The statements that the source has in a function, at any depth.
pub(super) fn statements(function: &Function) -> Vec<&Statement> {
    fn of(block: &Block) -> impl Iterator<Item = &Statement> {
        block.iter().map(|it| &it.1)
    }
    let mut all: Vec<&Statement> =
        of(&function.body).skip(function.takes_record().into()).collect();
    let mut next = 0;
    while let Some(&statement) = all.get(next) {
        match statement {
            Statement::If(arms, other) => {
                all.extend(arms.iter().map(|it| &it.1).chain([other]).flat_map(of))
            }
            Statement::For(.., blocks, _) | Statement::While(_, blocks, _) => {
                all.extend(blocks.iter().flat_map(of))
            }
            _ => {}
        }
        next += 1;
    }
    all
}

/// The values that a function assigns to a variable.
fn assigned<'a>(function: &'a Function, name: &Name) -> impl Iterator<Item = &'a Expression> {
    statements(function).into_iter().filter_map(|statement| match statement {
        Statement::Assign(Target::Name(target), value, _) if target.place == name.place => {
            Some(value)
        }
        _ => None,
    })
}

/// The subexpressions whose values become the expression's result, or members of that result.
fn parts(expression: &Expression) -> Vec<&Expression> {
    match expression {
        Expression::List(all) | Expression::Tuple(all) => all.iter().collect(),
        Expression::If(parts) => parts[1..].iter().collect(),
        Expression::Both(_, last) | Expression::Any(_, last) => vec![last],
        Expression::Comprehension(comprehension) => vec![&comprehension.value],
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_reported(body: &str) -> bool {
        let others = "memory(last=None)\n@dataclass\nclass Ping: pass\ndef made(): return Ping()\n\
                      def sent():\n m = Ping()\n broadcast(m)\n return m\ndef uncalled(): Ping()";
        let source = format!("{others}\ndef on_Ping(sender, unread):\n {body}");
        !Program::read(&source).unwrap().unsent_messages().is_empty()
    }

    #[test]
    fn a_discarded_message_is_reported() {
        for body in [
            "Ping()",
            "for i in range(2):\n  if i: sender, Ping()",
            "m = Ping()",
            "return Ping()",
            "m = Ping(); return m",
            "made()",
            "[Ping() for i in range(2)]",
            "me and Ping()",
            "None if me else Ping()",
        ] {
            assert!(is_reported(body), "{body}");
        }
    }

    #[test]
    fn a_message_that_is_used_is_not_reported() {
        for body in
            ["pass", "sent()", "send(0, made())", "my.last = Ping()", "a = b; b = a; return a"]
        {
            assert!(!is_reported(body), "{body}");
        }
    }
}
