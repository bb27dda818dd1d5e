//! Errors of links.

use stdx::{Phrase, Say, phrase};

/// Why there is no scenario in a link, or in the query of an address.
///
/// Each is shown as one sentence that says where, what was found and what was expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The input is empty.
    Empty,
    /// The input does not begin with a link's version prefix.
    NotALink {
        /// Its beginning.
        found: String,
    },
    /// It was made by a newer version of the format than this one.
    Newer {
        /// The version it names.
        version: u32,
    },
    /// It is longer than any link.
    TooLong {
        /// The number of its characters.
        chars: usize,
        /// The most that a link may have.
        most: usize,
    },
    /// Its end is missing.
    Truncated {
        /// The number of missing characters; `None` where too little is left to tell.
        missing: Option<usize>,
    },
    /// The link was altered: its checksum does not match.
    Altered {
        /// The checksum computed from the rest of the link.
        expected: Phrase,
        /// The checksum found in the link's last six characters.
        found: String,
    },
    /// It has a character that no link has.
    BadCharacter {
        /// The character's position, counted from 1 at the `v` that begins the link.
        place: usize,
        /// The character.
        character: char,
    },
    /// The link is intact, but its content is not a scenario that this version understands.
    Invalid {
        /// The place, the value found and the expected one.
        what: Phrase,
    },
    /// A parameter of a query is unknown, or its value is.
    Parameter {
        /// The parameter's name.
        name: String,
        /// The value found and the expected one.
        what: Phrase,
    },
}

impl LinkError {
    /// A stable word for the kind of error, for translation.
    pub fn code(&self) -> &'static str {
        match self {
            LinkError::Empty => "empty",
            LinkError::NotALink { .. } => "not-a-link",
            LinkError::Newer { .. } => "newer",
            LinkError::TooLong { .. } => "too-long",
            LinkError::Truncated { .. } => "truncated",
            LinkError::Altered { .. } => "altered",
            LinkError::BadCharacter { .. } => "bad-character",
            LinkError::Invalid { .. } => "invalid",
            LinkError::Parameter { .. } => "parameter",
        }
    }
}

impl Say for LinkError {
    fn said(&self) -> Phrase {
        match self {
            LinkError::Empty => "the link is empty: expected `v1.` and a packed scenario".into(),
            LinkError::NotALink { found } => {
                phrase!("this is not a link to a scenario: expected `v1.…`, found “{0}”", found)
            }
            LinkError::Newer { version } => phrase!(
                "this link was made by a newer version of the playground: it begins with \
                 `v{0}.`, and this one knows `v1.` only",
                version
            ),
            LinkError::TooLong { chars, most } => phrase!(
                "the link is too long: it has {0|character|characters}, expected {1} at most",
                chars,
                most
            ),
            LinkError::Truncated { missing: Some(missing) } => phrase!(
                "the link is cut off: {0|character is|characters are} missing, copy it whole",
                missing
            ),
            LinkError::Truncated { missing: None } => {
                "the link is cut off just after its beginning, copy it whole".into()
            }
            LinkError::Altered { expected, found } => phrase!(
                "the link was altered on its way: its last characters are “{0}”, the others \
                 call for “{1}”",
                found,
                expected
            ),
            LinkError::BadCharacter { place, character } => phrase!(
                "character {0} of the link is {1}: expected letters, digits, `-` and `_`",
                place,
                format!("{character:?}")
            ),
            LinkError::Invalid { what } => {
                phrase!("the link is whole, but its scenario is not valid here: {0}", what)
            }
            LinkError::Parameter { name, what } => {
                phrase!("the parameter `{0}` of the address: {1}", name, what)
            }
        }
    }
}

stdx::printed_as_said!(LinkError);

impl std::error::Error for LinkError {}
