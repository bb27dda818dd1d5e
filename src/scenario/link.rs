//! The share link: a whole scenario in the fragment of an address.
//!
//! ```text
//! v1.  ABEHcmFmdCB…  x7Gq0Z
//! │    │             └ CRC-32 of all before it, as six characters of base 62, highest first
//! │    └ base64url without padding: length, flags, content
//! └ version of the format
//! ```
//!
//! Why it is so:
//!
//! - The state is in the fragment, so no server sees it and none refuses it for its length.
//! - Chats cut links short, and a link's last `_` or `.` is taken for punctuation. Hence the length
//!   at the start, which tells a link that was cut off from one that was altered, and the checksum
//!   at the end, which makes both an error and never another scenario, and whose characters are
//!   letters and digits. It covers text rather than bytes, so that a bit which base64 leaves unused
//!   cannot change unseen either.
//! - The content is packed by hand, since that is several times shorter than any
//!   general format: forty faults fit a QR code. It is deflated too where that saves a tenth.
//! - Numbers are for ever. They are written out in tables, and lists are only appended to; what
//!   this version makes, every later one must read. The golden links in `tests/stored/links` see to it.
//! - A link holds exactly what a scenario's text can say. What was read is printed and parsed
//!   again, so there is one definition of a valid scenario, and nothing that a hostile link holds
//!   gets past it.
//!
//! | bytes of the payload | what |
//! |---|---|
//! | length | how many bytes follow it, LEB128 |
//! | flags | bit 0: the content is deflated (RFC 1951); bit 1: the content is a delta, see `frozen.rs` |
//! | content | see `content.rs` and `steps.rs` |
//!
//! Beside it there is a form that people write, for scenarios without steps: [`from_query`].

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::bounds::LINK_CHARS_MAX;
use super::{Scenario, text};
use stdx::wording::counted;

mod actions;
pub mod address;
mod commands;
mod content;
mod delta;
mod error;
mod expectations;
mod frozen;
mod pack;
mod query;
pub mod script;
mod steps;
mod strip;

pub use error::LinkError;
pub use frozen::shorten;
pub use query::{from_query, to_query};
pub use strip::is_versioned;

use pack::{Read, Reader, Writer};
use stdx::{Phrase, phrase};

const PREFIX: &str = "v1.";
const VERSION: u32 = 1;
const DEFLATED: u8 = 1;
const DELTA: u8 = 2;
const CHECKSUM_CHARS: usize = 6;
/// The highest compression level of miniz_oxide, which is affordable because links are short.
const DEFLATE_LEVEL: u8 = 10;
/// The maximum size of a link's content after decompression: twice the maximum size of a scenario's text.
const CONTENT_BYTES_MAX: usize = 2 * super::bounds::TEXT_BYTES_MAX;

/// The content of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The scenario.
    pub scenario: Scenario,
    /// Fingerprints of the run from which the link was made, if it was made from a run.
    pub recorded: Option<Recorded>,
}

/// The run as it was when the link was made, so that a replay that diverges is noticed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// The run's fingerprint after its last action; see [`crate::world::World::fingerprint`].
    pub fingerprint: u64,
    /// The number of actions of the run.
    pub actions: u64,
    /// The lowest four bits of the run's fingerprint at evenly spaced steps, which show where a replay
    /// diverged. Higher bits are not stored, and no more digests are read than there are actions.
    pub digests: Vec<u8>,
}

/// Encodes a scenario as a link. The scenario must be expressible as scenario text. The result begins with
/// `v1.`, contains only ASCII letters, digits, `-`, `_` and that one `.`, and ends with a letter or digit.
///
/// The result may be longer than [`LINK_CHARS_MAX`], in which case [`decode`] refuses it, so check its length
/// before sharing it.
pub fn encode(link: &Link) -> String {
    sealed(content::write(link))
}

/// Wraps any content in the link format, which adds a version, the length, compression and a checksum.
pub(super) fn sealed(packed: Vec<u8>) -> String {
    sealed_with(packed, 0)
}

fn sealed_with(packed: Vec<u8>, flags: u8) -> String {
    let deflated = miniz_oxide::deflate::compress_to_vec(&packed, DEFLATE_LEVEL);
    let pays = deflated.len() * 10 <= packed.len() * 9;
    let (flags, content) = if pays { (flags | DEFLATED, deflated) } else { (flags, packed) };
    let mut payload = Writer::default();
    payload.count(content.len() + 1);
    payload.byte(flags);
    payload.bytes(&content);
    let mut text = format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(payload.finish()));
    let checksum = checksum(&text);
    text.push_str(&checksum);
    text
}

/// Unpacks a link as people paste it: bare, behind `#`, or in a whole address; percent-encoded
/// up to three times; in brackets or in a sentence; wrapped over lines; with padding or tracking
/// parameters; with `+` and `/` for `-` and `_`.
///
/// # Errors
/// A link that was cut off or altered anywhere, or that does not hold a valid scenario.
pub fn decode(text: &str) -> Result<Link, LinkError> {
    let invalid = |what| LinkError::Invalid { what };
    let link = content::read(&unsealed(text)?).map_err(invalid)?;
    // Blocks are not validated here: their own parsers report mistakes, and the run still opens.
    check(&link.scenario.without_blocks()).map_err(invalid)?;
    Ok(link)
}

/// Extracts the SQL from a link without parsing it. This works even if the SQL parser needs a clarification
/// from the user, which makes [`decode`] fail.
pub fn script_of(text: &str) -> Option<String> {
    content::script(&unsealed(text).ok()?).map(str::to_owned)
}

/// The inverse of [`sealed`].
pub(super) fn unsealed(text: &str) -> Result<Vec<u8>, LinkError> {
    let too_long = |chars| LinkError::TooLong { chars, most: LINK_CHARS_MAX };
    // Percent-encoding twice turns one character into up to five, and the rest of a URL precedes the link.
    if text.len() > 6 * LINK_CHARS_MAX {
        return Err(too_long(text.chars().count()));
    }
    let link = strip::strip(text);
    let body = body(&link)?;
    let is_stranger = |c: &char| !(c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
    if let Some((place, character)) = body.chars().enumerate().find(|(_, c)| is_stranger(c)) {
        return Err(LinkError::BadCharacter { place: PREFIX.len() + place + 1, character });
    }
    if link.len() > LINK_CHARS_MAX {
        return Err(too_long(link.len()));
    }
    unpack(&checked_payload(&link, body)?).map_err(|what| LinkError::Invalid { what })
}

/// The part of the link after `v1.`. It is ASCII if the link is valid.
fn body(link: &str) -> Result<&str, LinkError> {
    if link.is_empty() {
        return Err(LinkError::Empty);
    }
    let beginning = || LinkError::NotALink { found: excerpt(link) };
    let rest = link.strip_prefix('v').ok_or_else(beginning)?;
    let (digits, body) = match rest.split_once('.') {
        Some((digits, body)) => (digits, Some(body)),
        None => (rest, None),
    };
    if digits.is_empty() && body.is_none() {
        return Err(LinkError::Truncated { missing: None });
    }
    let is_number = digits.bytes().all(|byte| byte.is_ascii_digit()) && !digits.starts_with('0');
    let version = digits.parse::<u32>().ok().filter(|_| is_number).ok_or_else(beginning)?;
    match (version, body) {
        (VERSION, Some(body)) => Ok(body),
        (VERSION, None) => Err(LinkError::Truncated { missing: None }),
        (version, _) => Err(LinkError::Newer { version }),
    }
}

/// The length that the start of a link declares for the whole of it.
fn declared_chars(link: &str) -> Option<usize> {
    // Four base64 characters decode to three bytes, which is enough for the length field of any link.
    let head = URL_SAFE_NO_PAD.decode(link.strip_prefix(PREFIX)?.get(..4)?).ok()?;
    let mut reader = Reader::new(&head);
    let length = reader.number("the length", LINK_CHARS_MAX as u64).ok()? as usize;
    let bytes = head.len() - reader.rest().len() + length;
    Some(PREFIX.len() + base64::encoded_len(bytes, false)? + CHECKSUM_CHARS)
}

/// Verifies the link's length and checksum, and returns the payload that follows the length field.
fn checked_payload(link: &str, body: &str) -> Result<Vec<u8>, LinkError> {
    if body.len() <= CHECKSUM_CHARS {
        return Err(LinkError::Truncated { missing: None });
    }
    if let Some(due) = declared_chars(link).filter(|due| *due > link.len()) {
        let missing = due - link.len();
        return Err(LinkError::Truncated { missing: Some(missing) });
    }
    let (text, found) = link.split_at(link.len() - CHECKSUM_CHARS);
    let expected = checksum(text);
    if expected != found {
        return Err(LinkError::Altered { expected: expected.into(), found: found.to_owned() });
    }
    // The checksum matches, so the errors below can only come from a faulty encoder, not from damage.
    let invalid = |what: Phrase| LinkError::Invalid { what };
    let payload = URL_SAFE_NO_PAD
        .decode(&text[PREFIX.len()..])
        .map_err(|error| invalid(format!("expected base64url: {error}").into()))?;
    let mut reader = Reader::new(&payload);
    let length = reader.number("the length", LINK_CHARS_MAX as u64).map_err(invalid)?;
    let rest = reader.rest();
    if length != rest.len() as u64 {
        return Err(invalid(
            format!("its length is {length}, but it has {}", counted(rest.len(), "byte")).into(),
        ));
    }
    Ok(rest.to_vec())
}

fn unpack(payload: &[u8]) -> Read<Vec<u8>> {
    let mut reader = Reader::new(payload);
    let flags = reader.byte("the flags")?;
    let content = match flags & !DELTA {
        0 => reader.rest().to_vec(),
        DEFLATED => {
            let inflate = miniz_oxide::inflate::decompress_to_vec_with_limit;
            inflate(reader.rest(), CONTENT_BYTES_MAX).map_err(|_| {
                format!("its content does not unfold to {CONTENT_BYTES_MAX} bytes or fewer")
            })?
        }
        _ => return Err(format!("its flags are {flags}, expected 0 to 3").into()),
    };
    if flags & DELTA == 0 { Ok(content) } else { frozen::expand(&content) }
}

/// Checks that the scenario is expressible as text: printing and parsing it must give the same scenario.
fn check(scenario: &Scenario) -> Result<(), Phrase> {
    let printed = text::print(scenario);
    let mut parsed = text::parse(&printed).map_err(|error| {
        let line = printed.lines().nth((error.line as usize).saturating_sub(1)).unwrap_or_default();
        phrase!("“{0}”: {1}", excerpt(line), error.message)
    })?;
    // Parsing trims the blank lines around source code, but a link keeps them, so ignore that difference.
    if parsed.config.definition.is_some() {
        parsed.config.definition.clone_from(&scenario.config.definition);
    }
    if parsed == *scenario {
        return Ok(());
    }
    // A step can fail the round trip with, for example, a note that begins with a space or a two-word key.
    let mut steps = scenario.steps.iter().zip(&parsed.steps).zip(1..);
    Err(match steps.find(|((packed, said), _)| packed != said) {
        Some(((packed, _), place)) => {
            let step = excerpt(scenario.step_text(packed).as_str());
            format!("step {place}, “{step}”, is not what its text says").into()
        }
        None => "what comes before its steps is not what its text says".into(),
    })
}

/// The CRC-32 of a text, as six characters of base 62.
fn checksum(text: &str) -> String {
    const DIGITS: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    let mut rest = crc32fast::hash(text.as_bytes()) as usize;
    let mut digits = ['0'; CHECKSUM_CHARS];
    for digit in digits.iter_mut().rev() {
        *digit = char::from(DIGITS[rest % DIGITS.len()]);
        rest /= DIGITS.len();
    }
    digits.iter().collect()
}

/// The beginning of a text, for an error.
fn excerpt(text: &str) -> String {
    const CHARS_MAX: usize = 40;
    let mut chars = text.chars();
    let beginning: String = chars.by_ref().take(CHARS_MAX).collect();
    if chars.next().is_some() { beginning + "…" } else { beginning }
}
