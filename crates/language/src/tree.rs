//! The syntax tree of a program. After name resolution, each name refers to a variable or constant by index.

use std::iter::once;
use std::sync::Arc;

use crate::format::Format;
use crate::problem::Spot;
use crate::value::Value;

/// A name used in a function, which resolves to a local variable or to a constant of the program.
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
    Power,
    ShiftLeft,
    ShiftRight,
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
    /// The operator `is`, which is allowed only before `None`, `True` or `False`.
    Is,
    IsNot,
}

#[derive(Clone, Debug)]
pub(crate) enum Expression {
    Constant(Value),
    Name(Name),
    /// The node's own number.
    Me,
    /// The node that runs: `my` without a field.
    My(Spot),
    /// A field of the node that runs.
    Own(Field),
    Field(Box<Expression>, Field),
    Item(Box<Expression>, Box<Expression>, Spot),
    Slice(Box<Expression>, Ends, Spot),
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
    /// A history variable, by its index.
    Ghost(Field),
    /// `a < b < c`.
    Comparisons(Box<Expression>, Vec<(Comparison, Expression, Spot)>),
    /// An f-string.
    Format(Vec<(Expression, Format)>, Spot),
    /// `name := value`.
    Walrus(Name, Box<Expression>),
    /// `*values`, among other values.
    Star(Box<Expression>, Spot),
    /// The `key` of a call that orders values.
    Lambda(Name, Box<Expression>),
}

/// The start, the end and the step of a slice.
pub(crate) type Ends = [Option<Box<Expression>>; 3];

#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub name: Arc<str>,
    pub spot: Spot,
    pub callee: Callee,
    pub arguments: Vec<Expression>,
    /// Keyword arguments. The resolver moves those of functions and messages to `arguments`.
    pub named: Vec<(Name, Expression)>,
    /// The input that each argument is for; empty if they are in order.
    pub order: Vec<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Callee {
    Unknown,
    /// A function of the program.
    Function(u16),
    /// A message of this kind is made.
    Message(u16),
    /// An instance of a dataclass that declares no message is made.
    Record(u16),
    Builtin(Builtin),
    /// Tests whether the rule with this index is enabled.
    Rule(u8),
    /// A timer is set or stopped, by its number.
    SetTimer(u8),
    StopTimer(u8),
    /// `.sort(…)` with keyword arguments; the list is the argument.
    Sort,
}

/// The kind of result of a comprehension.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Shape {
    List,
    Set,
    Dict,
    /// Its values go into a function, one by one: `any(… for … in …)`.
    Into(Builtin),
    /// A generator expression in parentheses, as the first argument of a call that iterates over it.
    Generator,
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
    Field(Expression, Field),
    Item(Expression, Expression, Spot),
    Many(Vec<Target>, Spot),
    Ghost(Field),
    Slice(Expression, Ends, Spot),
    /// A starred target `*rest` in an unpacking assignment.
    Rest(Name),
    /// `a = b = value`.
    Each(Vec<Target>),
}

/// Statements, each with its first line.
pub(crate) type Block = Vec<(u32, Statement)>;

#[derive(Clone, Debug)]
pub(crate) enum Statement {
    Assign(Target, Expression, Spot),
    Change(Operator, Target, Expression, Spot),
    If(Vec<(Expression, Block)>, Block),
    /// The blocks of a loop are its body and its `else`.
    For(Target, Expression, [Block; 2], Spot),
    While(Expression, [Block; 2], Spot),
    Delete(Target, Spot),
    /// The condition and the reason.
    Assert(Expression, Expression, Spot),
    /// A statement that sees the history variables, and so may not change the node.
    Ghostly {
        inner: Box<Statement>,
        writes: bool,
        spot: Spot,
    },
    /// Stands for code whose error has been reported.
    Broken,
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
    /// The default values of the last parameters.
    pub defaults: Vec<Expression>,
    /// The names that `:=` assigns in the function.
    pub bound: Vec<Name>,
    pub about: Option<Arc<str>>,
    pub body: Block,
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
    /// Functions that the language has.
    Builtin {
        Abs "abs", All "all", Any "any", Bool "bool", Dict "dict", Enumerate "enumerate", Int "int",
        Len "len", List "list", Max "max", Min "min", Range "range", Reversed "reversed", Set "set",
        Sorted "sorted", Str "str", Sum "sum", Tuple "tuple", Zip "zip",
        Send "send", Broadcast "broadcast", Reply "reply", SetTimer "set_timer", StopTimer "stop_timer",
        Rule "rule", Majority "majority", NodeCount "node_count", Random "random",
        Choose "choose", IsUp "is_up", Now "now", Chr "chr", DivMod "divmod", IsInstance "isinstance",
        Iter "iter", Next "next", Ord "ord", Pow "pow", Print "print", Repr "repr",
        IsRestart "is_restart", Redirect "redirect", Nonce "nonce",
        Frozenset "frozenset", Replace "replace", Combinations "combinations", Permutations "permutations",
        Product "product", CombinationsWithReplacement "combinations_with_replacement",
    }
);

words!(
    /// Methods of lists, sets, dictionaries and texts.
    Method {
        Add "add", Append "append", Clear "clear", Copy "copy", Count "count", Discard "discard",
        EndsWith "endswith", Extend "extend", Get "get", Index "index", Insert "insert", Items "items",
        Join "join", Keys "keys", Pop "pop", Remove "remove", SetDefault "setdefault", Sort "sort",
        Split "split", StartsWith "startswith", Union "union", Update "update", Values "values",
        Difference "difference", DifferenceUpdate "difference_update", Find "find",
        Intersection "intersection", IntersectionUpdate "intersection_update", IsDisjoint "isdisjoint",
        IsSubset "issubset", IsSuperset "issuperset", Lower "lower", PopItem "popitem",
        RemovePrefix "removeprefix", Replace "replace", Reverse "reverse", Strip "strip",
        SymmetricDifference "symmetric_difference", Upper "upper",
    }
);

words!(
    /// What a property can ask for by the names of its inputs.
    Input { Nodes "nodes", Everyone "everyone", Messages "messages", Before "before" }
);

impl Builtin {
    /// True if the language's first release lacks this built-in function, so that a source may use its name
    /// for something else.
    pub(crate) fn is_extension(self) -> bool {
        self as u8 > Builtin::Random as u8
    }

    /// True for the functions of `itertools`.
    pub(crate) fn is_combinatoric(self) -> bool {
        use Builtin::{Combinations, CombinationsWithReplacement, Permutations, Product};
        matches!(self, Combinations | CombinationsWithReplacement | Permutations | Product)
    }

    /// True if nothing else may have this name.
    pub fn reserves(name: &str) -> bool {
        Self::of(name).is_some_and(|it| !it.is_extension())
    }
}

impl Call {
    pub fn new(name: Arc<str>, spot: Spot, callee: Callee, arguments: Vec<Expression>) -> Self {
        Call { name, spot, callee, arguments, named: Vec::new(), order: Vec::new() }
    }

    /// A keyword argument.
    pub fn keyword(&self, word: &str) -> Option<&Expression> {
        self.named.iter().find(|(name, _)| *name.text == *word).map(|(_, value)| value)
    }
}

impl Name {
    pub fn new(text: Arc<str>, spot: Spot) -> Self {
        Name { text, spot, place: Place::Unknown }
    }
}

impl Target {
    /// The individual targets that this target consists of, with nested ones flattened.
    pub fn leaves(&self) -> Vec<&Target> {
        match self {
            Target::Many(all, _) | Target::Each(all) => all.iter().flat_map(Self::leaves).collect(),
            one => vec![one],
        }
    }

    /// The variable's name, if this target is a single variable.
    pub fn name(&self) -> Option<&Name> {
        match self {
            Target::Name(name) | Target::Rest(name) => Some(name),
            _ => None,
        }
    }
}

impl Method {
    /// True if the language's first release lacks this method.
    pub(crate) fn is_extension(self) -> bool {
        self as u8 > Method::Values as u8
    }

    /// The word as it is written.
    pub fn word(self) -> &'static str {
        Self::WORDS[self as usize]
    }
}

impl Expression {
    /// The expression's position in the source, as precisely as it is known.
    pub fn spot(&self) -> Spot {
        match self {
            Expression::Name(name) | Expression::Walrus(name, _) | Expression::Lambda(name, _) => {
                name.spot
            }
            Expression::Own(field) | Expression::Ghost(field) | Expression::Field(_, field) => {
                field.spot
            }
            Expression::Item(_, _, spot)
            | Expression::My(spot)
            | Expression::Slice(_, _, spot)
            | Expression::Set(_, spot)
            | Expression::Format(_, spot)
            | Expression::Star(_, spot)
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
            Expression::Not(one)
            | Expression::Comparisons(one, _)
            | Expression::Both(one, _)
            | Expression::Any(one, _) => one.spot(),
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

    /// The expressions directly in it.
    pub fn operands(&self) -> Vec<&Expression> {
        use Expression as E;
        match self {
            E::Constant(_) | E::Name(_) | E::Me | E::My(_) | E::Own(_) | E::Ghost(_) => Vec::new(),
            E::Field(one, _)
            | E::Minus(one, _)
            | E::Not(one)
            | E::Walrus(_, one)
            | E::Star(one, _)
            | E::Lambda(_, one) => vec![one],
            E::Item(one, other, _)
            | E::Binary(_, one, other, _)
            | E::Compare(_, one, other, _)
            | E::Both(one, other)
            | E::Any(one, other) => vec![one, other],
            E::Slice(of, ends, _) => {
                once(of).chain(ends.iter().flatten()).map(|it| &**it).collect()
            }
            E::List(all) | E::Tuple(all) | E::Set(all, _) => all.iter().collect(),
            E::Dict(all, _) => all.iter().flat_map(|(key, value)| [key, value]).collect(),
            E::If(parts) => parts.iter().collect(),
            E::Call(call) => {
                call.arguments.iter().chain(call.named.iter().map(|it| &it.1)).collect()
            }
            E::Method(of, _, arguments, _) => once(&**of).chain(arguments).collect(),
            E::Comparisons(first, rest) => {
                once(&**first).chain(rest.iter().map(|it| &it.1)).collect()
            }
            E::Format(pieces, _) => pieces.iter().map(|it| &it.0).collect(),
            E::Comprehension(it) => {
                let clauses = it.clauses.iter().flat_map(|it| once(&it.of).chain(&it.only));
                clauses.chain([&it.value]).chain(&it.second).collect()
            }
        }
    }

    /// The expression's comprehension, if it is a generator expression.
    pub fn generator(&self) -> Option<&Comprehension> {
        match self {
            Expression::Comprehension(it) if it.shape == Shape::Generator => Some(it),
            _ => None,
        }
    }

    pub fn is_name(&self, word: &str) -> bool {
        matches!(self, Expression::Name(name) if *name.text == *word)
    }

    pub(crate) fn is_star(&self) -> bool {
        matches!(self, Expression::Star(..))
    }

    /// True if it gives an iterator in Python, which is neither a list nor compared as one.
    pub(crate) fn is_iterator(&self) -> bool {
        match self {
            Expression::Call(Call { callee: Callee::Builtin(it), .. }) => {
                matches!(it, Builtin::Enumerate | Builtin::Reversed | Builtin::Zip | Builtin::Iter)
                    || it.is_combinatoric()
            }
            Expression::Method(_, method, ..) => {
                matches!(method, Method::Keys | Method::Values | Method::Items)
            }
            _ => false,
        }
    }
}
