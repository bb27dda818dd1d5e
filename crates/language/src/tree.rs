//! The tree of a program. Names stand for places once it has been checked.

use std::sync::Arc;

use crate::problem::Spot;
use crate::value::Value;

/// A name in a function: a place of its own, or a number that the whole program knows.
#[derive(Clone, Debug)]
pub(crate) struct Name {
    pub text: Arc<str>,
    pub spot: Spot,
    pub place: Place,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Place {
    /// Not looked up yet.
    Unknown,
    /// A variable of the function.
    Local(u16),
    /// A constant of the program.
    Constant(u16),
}

/// A field of nodes and messages.
#[derive(Clone, Debug)]
pub(crate) struct Field {
    pub text: Arc<str>,
    pub spot: Spot,
    /// Its number among the names of all fields.
    pub number: u16,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Or,
    And,
    Either,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Comparison {
    Equal,
    Different,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    NotIn,
}

#[derive(Clone, Debug)]
pub(crate) enum Expression {
    Constant(Value),
    Name(Name),
    /// The node's own number.
    Me,
    /// A field of the node that runs.
    Own(Field),
    Field(Box<Expression>, Field),
    Item(Box<Expression>, Box<Expression>, Spot),
    Slice(Box<Expression>, [Option<Box<Expression>>; 2], Spot),
    List(Vec<Expression>),
    Tuple(Vec<Expression>),
    Set(Vec<Expression>, Spot),
    Dict(Vec<(Expression, Expression)>, Spot),
    Minus(Box<Expression>, Spot),
    Not(Box<Expression>),
    Binary(Operator, Box<Expression>, Box<Expression>, Spot),
    Compare(Comparison, Box<Expression>, Box<Expression>, Spot),
    Both(Box<Expression>, Box<Expression>),
    Any(Box<Expression>, Box<Expression>),
    If(Box<[Expression; 3]>),
    Call(Call),
    Method(Box<Expression>, Method, Vec<Expression>, Spot),
    Comprehension(Box<Comprehension>),
}

#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub name: Arc<str>,
    pub spot: Spot,
    pub callee: Callee,
    pub arguments: Vec<Expression>,
    /// `reverse = True`, the one argument that is named.
    pub is_reversed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Callee {
    Unknown,
    /// A function of the program.
    Function(u16),
    /// A message of this kind is made.
    Message(u16),
    Builtin(Builtin),
    /// A rule is asked for, by its number.
    Rule(u8),
    /// A timer is set or stopped, by its number.
    SetTimer(u8),
    StopTimer(u8),
}

/// The kind of result of a comprehension.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Shape {
    List,
    Set,
    Dict,
    /// Its values go into a function, one by one: `any(… for … in …)`.
    Into(Builtin, bool),
}

#[derive(Clone, Debug)]
pub(crate) struct Comprehension {
    pub shape: Shape,
    pub spot: Spot,
    pub value: Expression,
    /// The value of a dictionary's entry.
    pub second: Option<Expression>,
    pub clauses: Vec<Clause>,
}

#[derive(Clone, Debug)]
pub(crate) struct Clause {
    pub target: Target,
    pub of: Expression,
    pub only: Vec<Expression>,
    pub spot: Spot,
}

/// The target of an assignment.
#[derive(Clone, Debug)]
pub(crate) enum Target {
    Name(Name),
    Own(Field),
    Item(Expression, Expression, Spot),
    Many(Vec<Target>, Spot),
}

#[derive(Clone, Debug)]
pub(crate) enum Statement {
    Assign(Target, Expression, Spot),
    Change(Operator, Target, Expression, Spot),
    If(Vec<(Expression, Vec<Statement>)>, Vec<Statement>),
    For(Target, Expression, Vec<Statement>, Spot),
    Return(Expression),
    Break,
    Continue,
    Do(Expression),
    Pass,
}

/// A function of the program.
#[derive(Clone, Debug)]
pub(crate) struct Function {
    pub name: Arc<str>,
    pub spot: Spot,
    pub inputs: Vec<Name>,
    pub about: Option<Arc<str>>,
    pub body: Vec<Statement>,
    /// The number of its variables, inputs included.
    pub variables: u16,
}

macro_rules! words {
    ($(#[$about:meta])* $name:ident { $($variant:ident $word:literal),* $(,)? }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq)]
        pub(crate) enum $name { $($variant),* }

        impl $name {
            pub const WORDS: &'static [&'static str] = &[$($word),*];

            pub fn of(word: &str) -> Option<Self> {
                match word { $($word => Some($name::$variant),)* _ => None }
            }

        }
    };
}

words!(
    /// Functions that the language has; those from `send` on are not Python's.
    Builtin {
        Abs "abs", All "all", Any "any", Bool "bool", Dict "dict", Enumerate "enumerate", Int "int",
        Len "len", List "list", Max "max", Min "min", Range "range", Reversed "reversed", Set "set",
        Sorted "sorted", Str "str", Sum "sum", Tuple "tuple", Zip "zip",
        Send "send", Broadcast "broadcast", Reply "reply", SetTimer "set_timer", StopTimer "stop_timer",
        Rule "rule", Majority "majority", NodeCount "node_count", Random "random",
    }
);

words!(
    /// Methods of lists, sets, dictionaries and texts.
    Method {
        Add "add", Append "append", Clear "clear", Copy "copy", Count "count", Discard "discard",
        EndsWith "endswith", Extend "extend", Get "get", Index "index", Insert "insert", Items "items",
        Join "join", Keys "keys", Pop "pop", Remove "remove", SetDefault "setdefault", Sort "sort",
        Split "split", StartsWith "startswith", Union "union", Update "update", Values "values",
    }
);

impl Method {
    /// The word as it is written.
    pub fn word(self) -> &'static str {
        Self::WORDS[self as usize]
    }
}

impl Expression {
    /// The place of the expression, as near as it is known.
    pub fn spot(&self) -> Spot {
        match self {
            Expression::Name(name) => name.spot,
            Expression::Own(field) | Expression::Field(_, field) => field.spot,
            Expression::Item(_, _, spot)
            | Expression::Slice(_, _, spot)
            | Expression::Set(_, spot)
            | Expression::Dict(_, spot)
            | Expression::Minus(_, spot)
            | Expression::Binary(_, _, _, spot)
            | Expression::Compare(_, _, _, spot)
            | Expression::Method(_, _, _, spot) => *spot,
            Expression::Call(call) => call.spot,
            Expression::Comprehension(comprehension) => comprehension.spot,
            Expression::List(all) | Expression::Tuple(all) => {
                all.first().map_or(Spot::default(), Self::spot)
            }
            Expression::Not(one) | Expression::Both(one, _) | Expression::Any(one, _) => one.spot(),
            Expression::If(parts) => parts[0].spot(),
            Expression::Constant(_) | Expression::Me => Spot::default(),
        }
    }

    /// The operand that is computed first, if the expression is a link of a chain such as `a + b + c`.
    pub fn head(&self) -> Option<&Expression> {
        match self {
            Expression::Field(head, _)
            | Expression::Item(head, ..)
            | Expression::Slice(head, ..)
            | Expression::Method(head, ..)
            | Expression::Binary(_, head, ..)
            | Expression::Both(head, _)
            | Expression::Any(head, _) => Some(head),
            _ => None,
        }
    }

    /// True if it gives an iterator in Python, which is neither a list nor compared as one.
    pub fn is_iterator(&self) -> bool {
        match self {
            Expression::Call(call) => matches!(
                call.callee,
                Callee::Builtin(Builtin::Enumerate | Builtin::Reversed | Builtin::Zip)
            ),
            Expression::Method(_, method, ..) => {
                matches!(method, Method::Keys | Method::Values | Method::Items)
            }
            _ => false,
        }
    }
}
