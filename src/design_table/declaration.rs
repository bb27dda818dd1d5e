//! Reads the blocks `table`, `design` and `circumstance`, from a scenario or from source code.

use stdx::conclusion::Outcome;
use stdx::{Phrase, phrase};

use crate::course::{Words, split_language, words};
use crate::explore::add_second_client;
use crate::model::action::ActionKind;
use crate::model::ids::RuleId;
use crate::scenario::blocks::{BlockKind, BlockLine, BlockLines, BlockScanner, Blocks};
use crate::scenario::line_reader::{Line, Lines, Parsed};
use crate::scenario::{Scenario, Step, TextError, is_header_word};

const DESIGNS_MAX: usize = 24;
const CIRCUMSTANCES_MAX: usize = 12;
/// The maximum number of header lines and search options in one row, column or `table` block.
const PARTS_MAX: usize = 100;
/// The maximum length of a row's or column's name. The two names together form the title of a cell's run.
const NAME_CHARS_MAX: usize = 200;
/// The options of the `explore` command that a table may use among its scenario header lines.
pub(super) const SEARCH_OPTIONS: [&str; 8] =
    ["allow", "property", "silent", "ask-leaders", "drop-stale", "wait", "depth", "states"];

/// An error in the declaration of a table of designs.
#[derive(Debug)]
pub struct TableError {
    pub error: TextError,
    /// True if the error's line number refers to the protocol's source code, rather than to the scenario.
    pub is_in_source: bool,
}

#[cfg(target_arch = "wasm32")]
impl TableError {
    pub fn with_line(&self) -> Phrase {
        let TextError { line, message, .. } = &self.error;
        match self.is_in_source {
            true => phrase!("source code, line {0}: {1}", line, message),
            false => phrase!("scenario, line {0}: {1}", line, message),
        }
    }
}

/// One scenario header line or search option in a table's declaration, such as `budget crashes 1`.
#[derive(Clone)]
pub(super) struct Part {
    pub text: String,
    /// The line and column at which `text` begins, stored as an error with an empty message.
    pub place: TextError,
}

impl Part {
    /// Splits the text into its first word and the rest.
    pub fn split(&self) -> (&str, &str) {
        let (keyword, rest) = self.text.split_once(char::is_whitespace).unwrap_or((&self.text, ""));
        (keyword, rest.trim())
    }

    /// Converts an error's position within `text` to a line and column in the table's declaration.
    pub fn placed(&self, error: TextError) -> TextError {
        TextError { line: self.place.line, column: self.place.column + error.column - 1, ..error }
    }

    pub fn error(&self, message: Phrase) -> TextError {
        TextError { message, ..self.place }
    }
}

/// The declaration of one row, of one column, or of the `table` block that applies to all cells.
#[derive(Default)]
pub(super) struct Heading {
    pub title: Words,
    pub about: Words,
    pub parts: Vec<Part>,
    /// The line number of the declaration; 0 for an implicit one, such as the default row "As written".
    pub line: u32,
    /// A row's expected verdict in each column, with `None` for `any`. Empty if the row has no `expect` line.
    pub expected: Vec<Option<Outcome>>,
    expect_line: u32,
}

/// A `fails` line: the short text to show in a cell that violates `property`.
pub(super) struct Failure {
    pub property: Part,
    pub words: Words,
}

pub struct Table {
    /// The searches begin after this scenario's steps.
    pub start: Scenario,
    /// Search options from the caller for every cell. They are applied before the table's own options.
    pub options: Vec<(&'static str, String)>,
    /// The scenario's blocks, which are copied into each cell's counterexample so that it shows the table
    /// too.
    pub(super) blocks: Blocks,
    pub(super) is_in_source: bool,
    pub(super) shared: Heading,
    pub(super) failures: Vec<Failure>,
    pub(super) designs: Vec<Heading>,
    pub(super) circumstances: Vec<Heading>,
}

impl Table {
    /// Parses the table that a scenario declares, or else the one in its source code; `None` if neither has
    /// one.
    pub fn read(scenario: &Scenario) -> Result<Option<Table>, TableError> {
        let blocks = &scenario.blocks;
        let is_in_source = !blocks.has(BlockKind::Table);
        let in_source = scenario.config.code().and_then(|code| code.program().designs());
        let wrong = |error| TableError { error, is_in_source };
        let declared = match in_source {
            _ if !is_in_source => blocks.clone(),
            Some((text, line)) => blocks_of_source(text, line).map_err(wrong)?,
            None => return Ok(None),
        };
        let mut start =
            scenario.start().map_err(|error| TableError { error, is_in_source: false })?;
        // A table in source code is independent of the open scenario, so it ignores that scenario's steps.
        start.steps.retain(|it| !is_in_source && !matches!(it, Step::Note(..) | Step::Expect(_)));
        take_switched_rules(&mut start, scenario);
        (start.title, start.about, start.open_at) = Default::default();
        if is_in_source && !blocks.has(BlockKind::Start) {
            add_second_client(&mut start);
        }
        let mut table = Table {
            start,
            options: Vec::new(),
            blocks: blocks.clone(),
            is_in_source,
            shared: Heading::default(),
            failures: Vec::new(),
            designs: Vec::new(),
            circumstances: Vec::new(),
        };
        let first_line = in_source.map_or(1, |(_, line)| line);
        let mut all = declared.of_kind(BlockKind::Table).into_iter();
        all.try_for_each(|block| table.add(block))
            .and_then(|()| table.finish(first_line))
            .map_err(wrong)?;
        Ok(Some(table))
    }

    fn add(&mut self, (mut line, body): BlockLines<'_>) -> Parsed<()> {
        let kind = line.word("a keyword")?;
        let mut heading = Heading { line: line.number_of_line(), ..Heading::default() };
        match kind {
            "table" if self.shared.line > 0 => {
                return line.error("expected this once, found it again");
            }
            "table" => line.end()?,
            _ => heading.read_name_and_parts(&line, kind)?,
        }
        for mut line in body {
            let (keyword, is_chinese) = split_language(line.peek().unwrap_or_default());
            if !["title", "about", "fails"].contains(&keyword) {
                heading.add_parts(&line, 0, kind)?;
                continue;
            }
            line.word("a keyword")?;
            let slot = match keyword {
                "title" => &mut heading.title,
                "about" => &mut heading.about,
                _ if kind == "table" => self.failure(&mut line)?,
                _ => return line.error(phrase!("expected `fails` below a line `table`")),
            };
            words(&mut line, slot, is_chinese)?;
        }
        heading.title.fill_missing_language();
        heading.about.fill_missing_language();
        let (headings, most) = match kind {
            "table" => {
                self.shared = heading;
                return Ok(());
            }
            "design" => (&mut self.designs, DESIGNS_MAX),
            _ => (&mut self.circumstances, CIRCUMSTANCES_MAX),
        };
        if let Some(other) = headings.iter().find(|other| other.title.en == heading.title.en) {
            return line.error_here(phrase!("line {0} has the same name", other.line));
        }
        if headings.len() == most {
            return line.error(phrase!(
                "a table has at most {0} designs and {1} circumstances",
                DESIGNS_MAX,
                CIRCUMSTANCES_MAX
            ));
        }
        headings.push(heading);
        Ok(())
    }

    /// Parses the property name of a `fails` line, and returns the entry in which to store the line's text.
    fn failure(&mut self, line: &mut Line<'_>) -> Parsed<&mut Words> {
        let property = Part { place: line.place_here(), text: line.word("a property")?.to_owned() };
        let known = self.failures.iter().position(|it| it.property.text == property.text);
        let index = known.unwrap_or(self.failures.len());
        self.failures
            .extend(known.is_none().then(|| Failure { property, words: Words::default() }));
        Ok(&mut self.failures[index].words)
    }

    /// Validates the table, and adds a default row or column if it has none. `first_line` is the line on
    /// which the table begins in source code, for error messages.
    fn finish(&mut self, first_line: u32) -> Parsed<()> {
        let at = |line, message| Err(TextError { line, column: 1, message });
        if self.designs.is_empty() && self.circumstances.is_empty() {
            let line = if self.shared.line > 0 { self.shared.line } else { first_line };
            return at(line, phrase!("expected a line `design NAME:` or `circumstance NAME:`"));
        }
        for headings in [&mut self.designs, &mut self.circumstances] {
            let title = Words { en: "As written".to_owned(), zh: "原样".to_owned() };
            headings.extend(headings.is_empty().then(|| Heading { title, ..Heading::default() }));
        }
        self.failures.iter_mut().for_each(|it| it.words.fill_missing_language());
        let columns = self.circumstances.len();
        match self.designs.iter().find(|it| ![0, columns].contains(&it.expected.len())) {
            Some(design) => at(
                design.expect_line,
                phrase!(
                    "expected {0|verdict|verdicts} after `expect`, one for each circumstance; found {1}",
                    columns,
                    design.expected.len()
                ),
            ),
            None => Ok(()),
        }
    }
}

impl Heading {
    /// Reads `design NAME: LINE; LINE`.
    fn read_name_and_parts(&mut self, line: &Line<'_>, kind: &str) -> Parsed<()> {
        let (text, after_keyword) = (line.text(), line.indent() + kind.len());
        let split = text[after_keyword..].split_once([':', '：']);
        let Some((name, rest)) = split.filter(|(name, _)| !name.trim().is_empty()) else {
            return line
                .error_here(phrase!("expected a name and a colon, as in `{0} NAME:`", kind));
        };
        if name.chars().count() > NAME_CHARS_MAX {
            return line.error_here(phrase!("a name has at most {0} characters", NAME_CHARS_MAX));
        }
        name.trim().clone_into(&mut self.title.en);
        self.add_parts(line, text.len() - rest.len(), kind)
    }

    /// Parses the semicolon-separated header lines and options in `line`, starting at the offset `byte`.
    fn add_parts(&mut self, line: &Line<'_>, mut byte: usize, kind: &str) -> Parsed<()> {
        const SEMICOLONS: [char; 2] = [';', '；'];
        for whole in
            Line::new(0, &line.text()[byte..]).without_comment().split_inclusive(SEMICOLONS)
        {
            let piece = whole.trim_end_matches(SEMICOLONS);
            let start = byte + piece.len() - piece.trim_start().len();
            byte += whole.len();
            let column = line.text()[..start].chars().count() as u32 + 1;
            let place =
                TextError { line: line.number_of_line(), column, message: Phrase::default() };
            self.add_part(Part { text: piece.trim().to_owned(), place }, kind)?;
        }
        Ok(())
    }

    fn add_part(&mut self, part: Part, kind: &str) -> Parsed<()> {
        match part.split().0 {
            "" => {}
            "expect" if kind == "design" && self.expected.is_empty() => {
                self.expect_line = part.place.line;
                self.expected = verdicts(&part.text).map_err(|error| part.placed(error))?;
            }
            "expect" => {
                return Err(part.error(phrase!("only a design has `expect`, and only once")));
            }
            _ if self.parts.len() == PARTS_MAX => {
                return Err(part.error(phrase!("a block has at most {0} header lines", PARTS_MAX)));
            }
            "network" | "link"
                if part.text.split(' ').any(|it| ["loss", "duplicate"].contains(&it)) =>
            {
                return Err(part.error(phrase!(
                    "a search loses and copies messages by its budget, not by chance; expected \
                         `budget drops 1` or `budget duplicates 1`"
                )));
            }
            keyword if is_header_word(keyword) || SEARCH_OPTIONS.contains(&keyword) => {
                self.parts.push(part);
            }
            keyword => {
                return Err(part.error(phrase!(
                    "expected a header line, such as set, without or budget, or an option of the search \
                     ({0}); found “{1}”",
                    Phrase::choices(&SEARCH_OPTIONS.join(", ")),
                    keyword
                )));
            }
        }
        Ok(())
    }
}

/// The rules that the scenario's steps switch, in order, each with true for on and false for off.
pub(super) fn switches(scenario: &Scenario) -> impl Iterator<Item = (RuleId, bool)> {
    scenario.steps.iter().filter_map(|step| match step {
        Step::Act(ActionKind::SetRule { rule, on }) => Some((*rule, *on)),
        _ => None,
    })
}

/// Applies the rule switches among the steps of `run` to the configuration of `start`, except for rules that
/// the steps of `start` switch themselves.
fn take_switched_rules(start: &mut Scenario, run: &Scenario) {
    let own: Vec<RuleId> = switches(start).map(|(rule, _)| rule).collect();
    // Rule ids are indexes, so they carry over only if both protocols have the same list of rules.
    let is_alike = start.descriptor().rules.iter().map(|it| it.id).eq(run
        .descriptor()
        .rules
        .iter()
        .map(|it| it.id));
    for (rule, is_on) in switches(run).filter(|(rule, _)| is_alike && !own.contains(rule)) {
        match is_on {
            true => start.config.rules.insert(rule),
            false => start.config.rules.remove(rule),
        }
    }
}

/// Parses a line such as `expect holds violated any`, with `None` for `any`.
fn verdicts(text: &str) -> Parsed<Vec<Option<Outcome>>> {
    const EXPECTED: &str = "holds, violated, any";
    let (mut line, mut verdicts) = (Line::new(1, text), Vec::new());
    line.accept("expect");
    while verdicts.is_empty() || line.peek().is_some() {
        verdicts.push(match line.word(EXPECTED)? {
            "holds" => Some(Outcome::Holds),
            "violated" => Some(Outcome::Violated),
            "any" => None,
            _ => return line.unexpected(EXPECTED),
        });
    }
    Ok(verdicts)
}

/// Splits the table text from source code into blocks, and rejects anything that is not part of a table. The
/// text begins on the source line `first_line`.
fn blocks_of_source(text: &str, first_line: u32) -> Parsed<Blocks> {
    let text = "\n".repeat(first_line as usize - 1) + text;
    let mut scanner = BlockScanner::default();
    for mut line in Lines::of(&text).filter(|line| !line.is_empty()) {
        let is_body = scanner.classify(&line) == Some(BlockLine::Body);
        if !is_body && BlockKind::of(&line) != Some(BlockKind::Table) {
            line.word("a keyword")?;
            return line.unexpected("table, design, circumstance");
        }
    }
    Ok(Blocks::of_text(&text))
}
