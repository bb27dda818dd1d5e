//! The answers in a file for `check --task`: source code, a list of links, or a table.

use std::cmp::Reverse;
use std::path::Path;

use files::Kind;
use stdx::wording::counted;
use tables::{DELIMITERS, LINES_ABOVE_MAX, Mapping, Row, Table, is_table_name, listed, title};

use super::source_of;
use crate::Diagnostic;
use crate::input::{Argument, Text};
use consensus_playground::input::check_address;
use consensus_playground::input::find::{self, Claim};
use consensus_playground::scenario::{Scenario, text};

/// The maximum length of a student's name, in characters.
const NAME_MAX: usize = 100;
const NO_CODE: &str = "expected a link with source code";
const NAME: &str = "name";
const LINK: &str = "link";
/// Substrings that identify the name column by its title. If no column matches, all cells other than the link
/// are taken as the student's name.
const NAME_TITLES: [&str; 3] = ["name", "student", "姓名"];
const LINK_TITLES: [&str; 3] = ["link", "url", "链接"];
/// The words that column titles are made of. A cell counts as a title if all its words are in this list,
/// which excludes “No link yet” and “Student A”.
const TITLE_WORDS: &str = "\
    name names surname username firstname lastname fullname nickname student students author user login \
    who id number email e mail address timestamp time date team group first last full given family link \
    links url answer answers solution submission homework share playground your the to of vorname \
    nachname wer antwort lösung nom prénom lien réponse nombre enlace respuesta nome имя фио ссылка \
    姓名 名字 学生 学生姓名 学号 链接 作业链接 答案 作业 提交时间 名前 氏名 リンク 이름 링크";
const MAY_BE_HEADER: &str =
    "if this line is the header, name its columns with --column name=TITLE,link=TITLE";

/// One student's answer within a file.
pub(super) struct Submission {
    pub line: usize,
    pub name: String,
    /// The answer's source code, or the reason why it has none.
    pub source: Result<String, String>,
}

/// The answers found in one file.
#[derive(Default)]
pub(super) struct Submissions {
    /// The answers. There is always at least one, so that every file gets a record in the output.
    pub all: Vec<Submission>,
    /// Messages about the lines and columns that belong to no answer.
    pub omissions: Vec<String>,
}

/// Rejects a column mapping that cannot apply to a table of students' answers.
pub(super) fn check_mapping(mapping: &Mapping) -> Result<(), String> {
    if mapping.words().next().is_some() {
        return Err("--word is for histories, and not for --task".to_owned());
    }
    if mapping.date_order.is_some() {
        return Err("--date-order is for histories, and not for --task".to_owned());
    }
    match mapping.columns().find(|(field, _)| ![NAME, LINK].contains(field)) {
        Some((field, _)) => {
            Err(format!("--column: expected name, link or ignore before `=`, found “{field}”"))
        }
        None => Ok(()),
    }
}

/// Reads the answers in a file. Without a column mapping, as for the teacher's file, a table is read like any
/// other text.
pub(super) fn read(file: &Path, mapping: Option<&Mapping>) -> Result<Submissions, Diagnostic> {
    let whole = |source| Submissions {
        all: vec![Submission { line: 1, name: String::new(), source }],
        omissions: Vec::new(),
    };
    let input = match Argument::open(file).and_then(Argument::into_text) {
        Ok(input) => input,
        Err(error) => return Ok(whole(Err(error.to_string()))),
    };
    let claims = find::claims(&input.name, &input.content);
    let is_bare_link = input.kind == Kind::Link && claims.is_empty();
    if matches!(input.kind, Kind::Source | Kind::Task) {
        return Ok(whole(Ok(input.content)));
    } else if is_bare_link || matches!(input.kind, Kind::Scenario | Kind::Export | Kind::Replay) {
        let run = Argument::Text(input).parse().map_err(|errors| errors[0].to_string());
        return Ok(whole(run.and_then(|run| code_of(&run.scenario))));
    }
    let table = mapping.map(|mapping| in_table(&input, mapping)).transpose()?.flatten();
    let is_column = mapping.is_some() && is_table_name(&input.name) && !claims.is_empty();
    let found = table.unwrap_or_else(|| in_lines(&input.content, &claims, is_column));
    if found.all.is_empty() {
        return Ok(whole(Err(format!("{}: expected source code or links", file.display()))));
    }
    Ok(found)
}

fn code_of(scenario: &Scenario) -> Result<String, String> {
    source_of(scenario).ok_or_else(|| NO_CODE.to_owned())
}

fn source_in(claim: &Claim) -> Result<String, String> {
    match claim {
        Claim::Address(address) => {
            code_of(&check_address(address).map_err(|it| it.to_string())?.ok_or(NO_CODE)?.scenario)
        }
        Claim::Text { text, .. } => code_of(&text::parse(text).map_err(|error| error.to_string())?),
        Claim::Mistake(message) => Err(message.to_string()),
    }
}

fn ignored_lines(lines: &[usize], reason: &str) -> Option<String> {
    let (count, numbers) =
        (counted(lines.len(), "line"), listed(lines.iter().map(usize::to_string)));
    (!lines.is_empty()).then(|| format!("Ignored {count} {reason}: {numbers}."))
}

/// Collects the answers of a text line by line. In a table of one column (`is_column`), every line below the
/// title is somebody's answer, whereas other texts may also contain prose.
fn in_lines(content: &str, claims: &[find::Found], is_column: bool) -> Submissions {
    let lines: Vec<&str> = content.lines().collect();
    let at = |line: usize, source| {
        let name = lines.get(line.wrapping_sub(1)).map_or(String::new(), |line| name_in(line));
        Submission { line: line.max(1), name, source }
    };
    let mut all: Vec<Submission> =
        claims.iter().map(|it| at(it.line, source_in(&it.claim))).collect();
    let last_line = |found: &find::Found| match &found.claim {
        Claim::Address(wrapped) => found.line + wrapped.matches('\n').count(),
        Claim::Text { text, is_block: true } => found.line + text.lines().count() + 1,
        _ => found.line,
    };
    let spans: Vec<_> = claims.iter().map(|found| found.line..=last_line(found)).collect();
    let mut ignored = Vec::new();
    for (line, content) in (1..).zip(&lines) {
        if spans.iter().any(|span| span.contains(&line)) {
            continue;
        }
        // A truncated link still counts as somebody's answer.
        if content.contains("://") {
            all.push(at(line, Err(NO_CODE.to_owned())));
        } else if is_column
            && !(line == 1 && is_title(content))
            && content.contains(char::is_alphanumeric)
        {
            let name = content.trim().chars().take(NAME_MAX).collect();
            all.push(Submission { line, name, source: Err(NO_CODE.to_owned()) });
        } else if content.contains(char::is_alphanumeric) {
            ignored.push(line);
        }
    }
    all.sort_by_key(|submission| submission.line);
    Submissions { all, omissions: Vec::from_iter(ignored_lines(&ignored, "without a link")) }
}

/// Extracts a student's name from a line: the words before the link, or else after it, without list
/// punctuation.
fn name_in(line: &str) -> String {
    let Some(link) = line.find("://").or(line.find("#v")) else { return String::new() };
    let before =
        line[..link].rsplit_once([' ', '\t', ',', ';', '|', '(', '<']).unwrap_or_default().0;
    let before = before.trim_start().trim_start_matches("- ").trim_start_matches("* ");
    let after = line[link..].split_once([' ', '\t']).unwrap_or_default().1;
    let names =
        [before, after].map(|it| it.trim_matches([' ', '\t', ',', ';', ':', '|', '[', ']', '"']));
    let name = names
        .into_iter()
        .find(|name| name.contains(char::is_alphanumeric) && !name.contains("://"));
    name.unwrap_or(names[0]).chars().take(NAME_MAX).collect()
}

fn has_address(cell: &str) -> bool {
    cell.contains("://") || cell.contains("#v1.")
}

/// Parses a text as a table with links in its cells; `None` if it is not such a table.
fn rows_of<'a>(input: &'a Text, is_declared: bool) -> Result<Option<Table<'a>>, Diagnostic> {
    let usual = Table::shape(&input.content).map(|(delimiter, _)| delimiter);
    for delimiter in usual.into_iter().chain(DELIMITERS) {
        let table = match Table::read(&input.content, delimiter) {
            Ok(table) => table,
            Err(error) if is_declared && usual == Some(delimiter) => {
                let message =
                    Diagnostic::new("expected the end of a text in quotes, found the end");
                return Err(message.at(&input.name, &input.content, error.line, 0));
            }
            Err(_) => continue,
        };
        let is_link = |cell: &str| has_address(cell) && !cell.contains(' ');
        let from_link = table.rows.iter().skip_while(|row| !row.filled().any(has_address));
        let is_row = |row: &Row<'_>| {
            row.cells.len() > 1 && !["- ", "* "].iter().any(|it| row.text(0).starts_with(it))
        };
        let is_table = match is_declared {
            true => table.rows.iter().any(|row| row.cells.len() > 1),
            false => {
                from_link.clone().any(|row| row.filled().any(is_link))
                    && from_link.clone().all(is_row)
            }
        };
        if is_table {
            return Ok(Some(table));
        }
    }
    Ok(None)
}

fn has_part(title: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| title.contains(part))
}

/// True if a cell looks like a column title: all its words are in `TITLE_WORDS`, or it asks for “your” name
/// or link.
fn is_title(cell: &str) -> bool {
    let cell = cell.to_lowercase();
    let words = || cell.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let is_known = |word: &str| TITLE_WORDS.split_whitespace().any(|known| known == word);
    let is_question =
        words().any(|word| word == "your") && words().any(|it| [NAME, LINK].contains(&it));
    !cell.contains('@') && (is_question || words().any(|it| it.len() > 1) && words().all(is_known))
}

/// Finds the index of the header row: of the rows above the first link, the one with the most titles. A first
/// student without a link looks like a header, so a row qualifies only if it has a known title or one that
/// the user named.
fn header_of(table: &Table<'_>, mapping: &Mapping) -> Option<usize> {
    let is_mapped = |cell: &str| mapping.columns().any(|(_, name)| name == title(cell));
    let above =
        table.rows.iter().take(LINES_ABOVE_MAX).take_while(|row| !row.filled().any(has_address));
    let ranked = above.enumerate().filter_map(|(index, row)| {
        let is_named = |cell: &&str| is_mapped(cell) || mapping.ignores(&title(cell), true);
        let (named, filled) = (row.filled().filter(is_named).count(), row.filled().count());
        let titles = row.filled().filter(|cell| is_title(cell)).count();
        (filled > 1 && named + titles > 0).then_some((named, titles, filled, Reverse(index)))
    });
    ranked.max().map(|(.., Reverse(index))| index)
}

/// The columns of a class list, by their use.
struct Columns {
    links: Vec<usize>,
    names: Vec<usize>,
}

impl Columns {
    fn of(table: &Table<'_>, mapping: &Mapping) -> Result<Self, String> {
        if let Some((_, name)) =
            mapping.columns().find(|(_, name)| !table.names.iter().any(|it| it == name))
        {
            return Err(format!("the table has no column `{name}`"));
        }
        let width = table.rows.iter().map(|row| row.cells.len()).chain([table.names.len()]).max();
        let title = |column: usize| table.names.get(column).map_or("", String::as_str);
        let first_of = |tests: &[&dyn Fn(usize) -> bool]| {
            let wanted =
                (0..width.unwrap_or(0)).filter(|column| !mapping.ignores(title(*column), true));
            let mut found =
                tests.iter().map(|test| Vec::from_iter(wanted.clone().filter(|it| test(*it))));
            found.find(|columns| !columns.is_empty()).unwrap_or_default()
        };
        let is_mapped =
            |field, column| mapping.columns().any(|pair| pair == (field, title(column)));
        let any_cell = |column, test: &dyn Fn(&str) -> bool| {
            table.rows.iter().any(|row| test(row.text(column)))
        };
        let links = first_of(&[
            &|column| is_mapped(LINK, column),
            &|column| any_cell(column, &|cell| !find::claims("", cell).is_empty()),
            &|column| has_part(title(column), &LINK_TITLES),
            &|column| any_cell(column, &has_address),
        ]);
        let is_beside =
            |column| !links.contains(&column) && any_cell(column, &|cell| !cell.is_empty());
        let names = first_of(&[
            &|column| is_mapped(NAME, column),
            &|column| title(column) == NAME,
            &|column| is_beside(column) && has_part(title(column), &NAME_TITLES),
            &|column| is_beside(column) && links.first().is_some_and(|first| column < *first),
            &is_beside,
        ]);
        Ok(Columns { links, names })
    }
}

/// Collects the answers in a table: one for each link, and one for each row without a link. `None` if the
/// text is not a table with links.
fn in_table(input: &Text, mapping: &Mapping) -> Result<Option<Submissions>, Diagnostic> {
    let is_declared = is_table_name(&input.name) || mapping.columns().next().is_some();
    let Some(mut table) = rows_of(input, is_declared)? else { return Ok(None) };
    if let Some(index) = header_of(&table, mapping) {
        table = table.with_header(index);
    }
    let Columns { links, names } = Columns::of(&table, mapping).map_err(|message| {
        Diagnostic::new(message).at(&input.name, &input.content, table.header_line.max(1), 0)
    })?;
    if links.is_empty() {
        return Ok(None);
    }
    let mut all = Vec::new();
    for row in &table.rows {
        let name = names.iter().map(|column| row.text(*column)).filter(|cell| !cell.is_empty());
        let name: String = Vec::from_iter(name).join(" ").chars().take(NAME_MAX).collect();
        let claims = links.iter().flat_map(|column| find::claims("", row.text(*column)));
        let mut sources: Vec<_> = claims.map(|found| source_in(&found.claim)).collect();
        if sources.is_empty() {
            let may_be_header = table.header_line == 0 && all.is_empty();
            sources.push(Err(if may_be_header {
                format!("{NO_CODE}; {MAY_BE_HEADER}")
            } else {
                NO_CODE.to_owned()
            }));
        }
        let line = row.line as usize;
        all.extend(sources.into_iter().map(|source| Submission {
            line,
            name: name.clone(),
            source,
        }));
    }
    let omissions = omissions(&table, &[links, names].concat());
    Ok(Some(Submissions { all, omissions }))
}

fn omissions(table: &Table<'_>, used: &[usize]) -> Vec<String> {
    let captions: Vec<usize> = table.captions.iter().map(|row| row.line as usize).collect();
    let width = table.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let is_filled = |column: &usize| table.rows.iter().any(|row| !row.text(*column).is_empty());
    let name = |column: usize| {
        format!("`{}`", table.names.get(column).cloned().unwrap_or(format!("#{}", column + 1)))
    };
    let others: Vec<String> =
        (0..width).filter(|it| !used.contains(it)).filter(is_filled).map(name).collect();
    let sentences = [
        ignored_lines(&captions, "outside the table"),
        (!others.is_empty())
            .then(|| format!("Ignored columns without the name or the link: {}.", listed(others))),
    ];
    sentences.into_iter().flatten().collect()
}
