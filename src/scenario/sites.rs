//! The `site` and `rtt` lines. They are read before all others, since any line may name a site.

use std::sync::OnceLock;

use super::blocks::BlockScanner;
use super::line_reader::{Line, Lines, Parsed, endpoint};
use super::{Scenario, TextError, default_network};
use crate::model::ids::{Endpoint, EndpointSet, NodeSet};
use crate::model::sites::{NAME_CHARS_MAX, SITES_MAX, Site, Sites};
use crate::world::Config;
use crate::world::bounds::SPAN_MS_MAX;
use stdx::{Phrase, phrase};

const ROUND_TRIP: &str = "a round trip in milliseconds";

type Reader = fn(&str, &mut Scenario) -> Parsed<()>;

/// The parser of `site` and `rtt` lines. It is called through a pointer, because a direct call would put its
/// code into the page's initial download.
static READER: OnceLock<Reader> = OnceLock::new();

/// Makes the reader available. The page calls this once it has fetched the code.
pub fn set_reader() {
    // Without `black_box` the optimiser would turn the pointer's only possible value into a direct call.
    READER.get_or_init(|| std::hint::black_box(read_lines as Reader));
}

/// Gives a new scenario the sites of its text, and the nodes, clients and default delay that they imply.
pub(super) fn read(text: &str, scenario: &mut Scenario) -> Parsed<()> {
    if !Lines::of(text).any(|line| matches!(line.peek(), Some("site" | "rtt"))) {
        return Ok(());
    }
    #[cfg(not(target_arch = "wasm32"))]
    set_reader();
    match READER.get() {
        Some(reader) => reader(text, scenario),
        None => Line::new(1, "").error(crate::lazy_modules::ask_for_part("sites")),
    }
}

/// The lines outside blocks that begin with `keyword`, each positioned just after the keyword.
pub(super) fn lines_of<'a>(text: &'a str, keyword: &'a str) -> impl Iterator<Item = Line<'a>> {
    let mut blocks = BlockScanner::default();
    Lines::of(text).filter_map(move |mut line| {
        (!line.is_empty() && blocks.classify(&line).is_none() && line.accept(keyword))
            .then_some(line)
    })
}

fn read_lines(text: &str, scenario: &mut Scenario) -> Parsed<()> {
    let declared = |keyword| lines_of(text, keyword).last()?.peek()?.parse::<u16>().ok();
    let (nodes, clients) = (declared("nodes"), declared("clients"));
    let (mut sites, mut places) = (Sites::default(), Vec::new());
    for mut line in lines_of(text, "site") {
        places.push(line.place_here());
        let name = name(&mut line, &sites)?;
        let members = members(&mut line, &sites, nodes, clients)?;
        sites.0.push(Site { name, members, round_trips: Vec::new() });
    }
    read_round_trips(text, &mut sites, &places)?;
    let Some(last) = places.pop() else { return Ok(()) };
    let (descriptor, config, members) =
        (scenario.descriptor(), &mut scenario.config, sites.members());
    count_members(&sites, config);
    let named = config.nodes;
    config.nodes = nodes.unwrap_or(named);
    let (low, high) = descriptor.nodes_range;
    let homeless = EndpointSet::from(NodeSet::all(config.nodes.min(high))).without(members);
    let message = match homeless.iter().next() {
        Some(node) => phrase!("{0} is in no site; expected every node in a `site` line", node),
        None if !(low..=high).contains(&named) => {
            phrase!(
                "{0} takes {1} to {2|node|nodes}, here are {3}",
                descriptor.title,
                low,
                high,
                named
            )
        }
        None => {
            config.sites = sites;
            config.network = default_network(config);
            return Ok(());
        }
    };
    Err(TextError { message, ..last })
}

/// Sets the numbers of nodes and clients that the sites imply.
pub(super) fn count_members(sites: &Sites, config: &mut Config) {
    for member in sites.members().iter() {
        match member {
            Endpoint::Node(node) => config.nodes = node.0 + 1,
            Endpoint::Client(client) => config.clients = client.0 + 1,
        }
    }
}

pub fn name(line: &mut Line<'_>, sites: &Sites) -> Parsed<String> {
    let name = line.word("the name of a site")?;
    let is_allowed = |it: char| it.is_alphanumeric() || "-_.".contains(it);
    if endpoint(name).is_some() {
        line.error(phrase!(
            "“{0}” names a node or client; expected a site's name, such as east",
            name
        ))
    } else if !name.chars().all(is_allowed) || name.chars().count() > NAME_CHARS_MAX {
        line.error(phrase!(
            "expected a site's name of at most {0} letters, digits, “-”, “_” or “.”, found “{1}”",
            NAME_CHARS_MAX,
            name
        ))
    } else if sites.iter().any(|site| site.name == name) {
        line.error(phrase!("there is already a site “{0}”; expected one line for each site", name))
    } else if sites.len() >= SITES_MAX.into() {
        line.error(phrase!("a scenario has at most {0} sites", SITES_MAX))
    } else {
        Ok(name.to_owned())
    }
}

/// Parses the members of a site. `nodes` and `clients` are the counts that the header declares.
fn members(
    line: &mut Line<'_>,
    sites: &Sites,
    nodes: Option<u16>,
    clients: Option<u16>,
) -> Parsed<EndpointSet> {
    const MEMBER: &str = "a node such as n1 or a client such as A";
    let mut members = EndpointSet::default();
    while line.peek().is_some() {
        let Some(member) = endpoint(line.word(MEMBER)?) else { return line.unexpected(MEMBER) };
        if let Some(other) = sites.locate(member) {
            return line.error(phrase!(
                "{0} is already in the site “{1}”; expected each node and client in one site",
                member,
                sites[other].name
            ));
        }
        match (member, nodes, clients) {
            (Endpoint::Node(node), Some(count), _) if node.0 >= count => {
                return line.error(phrase!("there is no {0}: {1|node|nodes}", node, count));
            }
            (Endpoint::Client(client), _, Some(count)) if u16::from(client.0) >= count => {
                return line.error(phrase!(
                    "there is no client {0}: {1|client|clients}",
                    client,
                    count
                ));
            }
            _ => members.insert(member),
        }
    }
    Ok(members)
}

/// A round-trip time that was written with a decimal point, rounded to the simulator's whole milliseconds.
struct FractionalMs {
    rounded: u32,
    is_exact: bool,
}

/// Rounds to the nearest millisecond, but not to 0: a message between two sites takes some time.
fn fractional_ms(word: &str) -> Option<FractionalMs> {
    let (whole, fraction) = word.strip_suffix("ms").unwrap_or(word).split_once('.')?;
    if !whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let whole: u32 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    let is_exact = fraction.bytes().all(|byte| byte == b'0');
    let rounds_up = fraction.bytes().next()? >= b'5' || whole == 0 && !is_exact;
    let rounded = whole.saturating_add(rounds_up.into());
    (rounded <= SPAN_MS_MAX).then_some(FractionalMs { rounded, is_exact })
}

/// A line number and a note for each round-trip time in the text that had to be rounded.
pub fn rounding_notes(text: &str) -> Vec<(u32, Phrase)> {
    let note = |mut line: Line<'_>| {
        let mut word = || line.word(ROUND_TRIP).ok();
        let (one, other, written) = (word()?, word()?, word()?.trim_end_matches("ms"));
        let ms = fractional_ms(written).filter(|ms| !ms.is_exact)?;
        let note = phrase!(
            "The round trip between {0} and {1} is rounded from {2} to {3} ms.",
            one,
            other,
            written,
            ms.rounded
        );
        Some((line.number_of_line(), note))
    };
    lines_of(text, "rtt").filter_map(note).collect()
}

/// Parses the `rtt` lines. `places` holds the position of each site's name, for error messages.
fn read_round_trips(text: &str, sites: &mut Sites, places: &[TextError]) -> Parsed<()> {
    let mut given: Vec<Vec<Option<u32>>> =
        (1..=sites.len()).map(|count| vec![None; count]).collect();
    for line in lines_of(text, "rtt") {
        let mut line = line.with_sites(sites);
        let (one, other) = (line.site()?, line.site()?);
        let ms = match line.peek().and_then(fractional_ms) {
            Some(ms) => line.word(ROUND_TRIP).map(|_| ms.rounded)?,
            None => line.number(ROUND_TRIP, 0, SPAN_MS_MAX.into())? as u32,
        };
        let earlier = given[one.max(other)][one.min(other)].replace(ms);
        if let Some(earlier) = earlier.filter(|earlier| *earlier != ms) {
            return line.error(phrase!(
                "an earlier line gives this round trip as {0} ms; expected one `rtt` line for each pair",
                earlier
            ));
        }
        line.accept("ms");
        line.end()?;
    }
    for (index, row) in given.into_iter().enumerate() {
        if let Some(other) = row[..index].iter().position(Option::is_none) {
            let message = phrase!(
                "the round trip between {0} and {1} is missing; expected a line such as `rtt {0} {1} 70`",
                sites[other].name,
                sites[index].name
            );
            return Err(TextError { message, ..places[index].clone() });
        }
        sites.0[index].round_trips = row.into_iter().flatten().collect();
    }
    Ok(())
}

pub(super) fn print(sites: &Sites) -> Vec<String> {
    let line = |site: &Site| format!("site {} {}", site.name, site.members).trim_end().to_owned();
    let mut lines: Vec<String> = sites.iter().map(line).collect();
    for site in sites.iter() {
        let pairs = sites.iter().zip(&site.round_trips);
        lines.extend(pairs.map(|(other, ms)| format!("rtt {} {} {ms}", other.name, site.name)));
    }
    lines
}
