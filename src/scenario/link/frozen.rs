//! Short links, which hold only a run's differences from a frozen version of a built-in run.
//!
//! An *archive* in `scenarios/frozen/` holds the packed contents, source code included, of a few built-in
//! runs of one *subject*, that is, one protocol or source file. Its name contains the checksum of those
//! bytes, so an archive never changes. A short link's content is the protocol (one byte), that checksum (four
//! bytes, little-endian) and a [delta](super::delta).
//!
//! Archives are made at a release. Until then a changed run has a longer delta, and a new subject's link is
//! self-contained.
//!
//! The archive is chosen by the run's bytes, not by its history. So a run gets a short link however it was
//! reached: through a lesson, a saved run, another link, or with another title.
//!
//! Each file is a JSON array of strings. An archive has run ids, then its deflated bytes in base64url.
//! `index.json` lists the archives that new links use, each as its [`subject_key`], a space and its name.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::pack::{Read, Reader, Writer};
use super::{CONTENT_BYTES_MAX, DELTA, LinkError, delta, sealed_with, unsealed};
use crate::protocols::{REGISTRY, python};
use stdx::{Say, phrase};

#[cfg(test)]
mod tests;

const INDEX: &str = "index";
/// A link up to this length fits an easily scanned QR code. It stays self-contained, which saves both its
/// sender and its receiver the download of an archive.
const SHORT_ENOUGH_CHARS: usize = 250;

/// The shortest link to the same run: a delta against a frozen run where that saves a quarter, else `link`.
///
/// # Errors
/// `link` is damaged.
pub fn shorten(link: &str) -> Result<String, LinkError> {
    let content = unsealed(link)?;
    if link.len() <= SHORT_ENOUGH_CHARS {
        return Ok(link.to_owned());
    }
    let candidates =
        candidates(&content).map_err(|what| LinkError::Invalid { what: what.said() })?;
    let links = candidates.iter().map(|archive| delta_link(&content, archive));
    let shortest = links.min_by_key(String::len).filter(|short| 4 * short.len() <= 3 * link.len());
    Ok(shortest.unwrap_or_else(|| link.to_owned()))
}

/// The content that a short link stands for.
pub(super) fn expand(bytes: &[u8]) -> Read<Vec<u8>> {
    let reader = &mut Reader::new(bytes);
    let protocol = reader.place("the protocol", REGISTRY)?;
    let mut checksum = [0; 4];
    checksum.copy_from_slice(reader.bytes("the archive's checksum", 4)?);
    delta::read(reader, &archive(&archive_name(protocol, u32::from_le_bytes(checksum)))?)
}

fn delta_link(content: &[u8], archive: &[u8]) -> String {
    let mut out = Writer::default();
    out.byte(content[0]);
    out.bytes(&crc32fast::hash(archive).to_le_bytes());
    delta::write(&mut out, content, archive);
    sealed_with(out.finish(), DELTA)
}

/// Loads the archives for the same protocol or source code as `content`, against which it can be encoded.
fn candidates(content: &[u8]) -> Read<Vec<Vec<u8>>> {
    let prefix = subject_key(content)? + " ";
    let index = file(INDEX).ok_or_else(|| unavailable(INDEX))?;
    // Request all archives before failing on a missing one, so that the page fetches them together.
    let archives: Vec<_> =
        index.iter().filter_map(|line| line.strip_prefix(&prefix)).map(archive).collect();
    archives.into_iter().collect()
}

/// The key under which the index lists the archives for this content: the protocol's id or, for source code,
/// the checksum of its first line, which most edits leave alone.
fn subject_key(content: &[u8]) -> Read<String> {
    let reader = &mut Reader::new(content);
    let id = REGISTRY[usize::from(reader.place("the protocol", REGISTRY)?)].id();
    if id != python::ID {
        return Ok(id.to_owned());
    }
    reader.number32("the version of the protocol's language", u32::MAX)?;
    let source = reader.lines("the protocol's source code", CONTENT_BYTES_MAX)?;
    let first_line = source.trim_start().lines().next().unwrap_or_default();
    Ok(format!("{:08x}", crc32fast::hash(first_line.as_bytes())))
}

fn archive_name(protocol: u8, checksum: u32) -> String {
    format!("{}-{checksum:08x}", REGISTRY[usize::from(protocol)].id())
}

fn archive(name: &str) -> Read<Vec<u8>> {
    file(name).and_then(|lines| unpack(name, &lines)).ok_or_else(|| unavailable(name).into())
}

/// Decodes an archive file; `None` unless its bytes match the checksum in its name.
fn unpack(name: &str, lines: &[String]) -> Option<Vec<u8>> {
    let deflated = URL_SAFE_NO_PAD.decode(lines.last()?).ok()?;
    let bytes =
        miniz_oxide::inflate::decompress_to_vec_with_limit(&deflated, CONTENT_BYTES_MAX).ok()?;
    name.ends_with(&format!("-{:08x}", crc32fast::hash(&bytes))).then_some(bytes)
}

fn unavailable(name: &str) -> String {
    phrase!(
        "scenarios/frozen/{0}.json is missing or damaged; use a newer playground, or ask for the \
         self-contained link",
        name
    )
    .to_string()
}

#[cfg(not(target_arch = "wasm32"))]
fn file(name: &str) -> Option<Vec<String>> {
    let file = crate::scenario::presets::folder().get_file(format!("frozen/{name}.json"))?;
    serde_json::from_slice(file.contents()).ok()
}

#[cfg(target_arch = "wasm32")]
use crate::lazy_modules::frozen::file;
