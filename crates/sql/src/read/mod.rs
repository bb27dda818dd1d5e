//! Reads pasted text into a [`Script`].

mod attribution;
mod binder;
mod clauses;
mod columns;
mod connections;
mod control;
mod data_types;
mod definitions;
mod functions;
mod labels;
mod meaning;
mod operators;
mod remarks;
mod select;
mod split;
mod tokens;
mod transcripts;
mod unmodelled;
mod variables;
mod writes;

use stdx::phrase;

use self::attribution::Label;
use self::binder::Binder;
use self::clauses::Reader;
use self::split::Piece;
use self::tokens::Tokens;
use self::variables::Shape;
use crate::level::Database;
use crate::limits::{
    CHARACTERS_MAX, CONNECTIONS_MAX, ROWS_MAX, SETUP_STATEMENTS_MAX, STATEMENTS_MAX,
};
use crate::refusal::{Position, Refusal};
use crate::schema::Table;
use crate::script::{Edition, Script, Statement};
use crate::statement::{Action, Command, Control, Modes};

/// Statements that come with dumps and transcripts, and change no result.
const PREAMBLE: [&str; 9] = [
    "SHOW",
    "DESC",
    "DESCRIBE",
    "CREATE DATABASE",
    "CREATE SCHEMA",
    "SET NAMES",
    "SET GLOBAL innodb_print_all_deadlocks",
    "COMMENT ON",
    "DROP DATABASE",
];

pub(crate) fn script(text: &str, database: Database, edition: Edition) -> Result<Script, Refusal> {
    if text.chars().count() > CHARACTERS_MAX {
        return Err(
            Position::START.refuse(phrase!("a script has at most {0} characters", CHARACTERS_MAX))
        );
    }
    let (tables, others) = definitions(split::split(text, database)?, database)?;
    let mut script = Script {
        database,
        tables,
        setup: Vec::new(),
        statements: Vec::new(),
        connections: Vec::new(),
        timing: None,
        edition: Edition::First,
    };
    let mut earlier = vec![Vec::new(); CONNECTIONS_MAX];
    let mut rows = 0;
    for (label, mut tokens) in others {
        let at = tokens.start;
        let connection = label
            .map(|label| connections::find_or_add(&mut script.connections, label, at))
            .transpose()?;
        let known = connection.map_or(&[][..], |connection| &earlier[connection]);
        let (statement, shape) = statement(&mut tokens, &script.tables, known)?;
        if let Command::Data(data) = &statement.command
            && let Action::Insert(insert) = &data.action
        {
            rows += insert.rows.len();
        }
        if rows > ROWS_MAX {
            return Err(at.refuse(phrase!("a script inserts at most {0} rows", ROWS_MAX)));
        }
        match connection {
            Some(_) if script.statements.len() == STATEMENTS_MAX => {
                return Err(at.refuse(phrase!(
                    "a script has at most {0} labelled statements",
                    STATEMENTS_MAX
                )));
            }
            Some(connection) => {
                earlier[connection].push((script.statements.len(), shape));
                script.statements.push(Statement { connection, ..statement });
            }
            None if script.statements.is_empty() && is_setup(&statement) => {
                script.setup.push(statement)
            }
            None => {
                return Err(at.refuse(phrase!(
                    "this statement has no connection; put T1: or T2: before it"
                )));
            }
        }
    }
    if script.statements.is_empty() {
        let at = script.setup.last().map_or(Position::START, |last| last.position);
        return Err(at.refuse(phrase!(
            "no statement has a connection; put T1: or T2: before each statement of a transaction"
        )));
    }
    connections::sort(&mut script);
    meaning::complete(&mut script, edition)?;
    connections::mark_steps(&mut script);
    Ok(script)
}

/// The statements that are no definitions, with their labels.
type Others = Vec<(Option<Label>, Tokens)>;

/// Reads all definitions first, because an index may be created after its table's rows.
fn definitions(pieces: Vec<Piece>, database: Database) -> Result<(Vec<Table>, Others), Refusal> {
    // The label checks compare statements with each other, so the number of statements is limited first.
    if let Some(excess) = pieces.get(SETUP_STATEMENTS_MAX + 2 * STATEMENTS_MAX) {
        let message = phrase!(
            "a script has at most {0} labelled statements, and {1} without a label",
            STATEMENTS_MAX,
            SETUP_STATEMENTS_MAX
        );
        return Err(excess.position.refuse(message));
    }
    let pieces = Vec::from_iter(attribution::labels(&pieces)?.into_iter().zip(pieces));
    if let Some((_, excess)) = pieces.iter().filter(|it| it.0.is_none()).nth(SETUP_STATEMENTS_MAX) {
        let message =
            phrase!("a script has at most {0} statements without a label", SETUP_STATEMENTS_MAX);
        return Err(excess.position.refuse(message));
    }
    let (mut tables, mut others, mut has_begun) = (Vec::new(), Others::new(), false);
    let mut schemas = Vec::<(Option<Label>, String)>::new();
    for (label, piece) in pieces {
        if piece.is_versioned {
            check_versioned(&piece, label.is_some())?;
            continue;
        }
        let mut tokens = Tokens::new(&piece, database)?;
        if tokens.take("USE") {
            schemas.push((label, tokens.name()?));
            continue;
        }
        let selected = schemas.iter().rfind(|it| it.0 == label || it.0.is_none());
        tokens.schema = selected.map(|it| it.1.clone());
        if PREAMBLE.iter().any(|words| tokens.sees(words))
            || is_harmless_drop(&mut tokens, &tables)?
        {
            continue;
        }
        if has_begun && (tokens.sees("CREATE") || tokens.sees("ALTER")) {
            let message =
                phrase!("definitions are modelled only before the first labelled statement");
            return Err(tokens.start.refuse(message));
        }
        if !definitions::define(&mut tokens, &mut tables)? {
            has_begun |= label.is_some();
            others.push((label, tokens));
        }
    }
    if database.is_mysql() {
        tables.iter_mut().for_each(definitions::cluster);
    }
    Ok((tables, others))
}

/// A dump wraps statements in `/*! … */`. Those that only prepare its own connection change no result.
fn check_versioned(piece: &Piece, has_label: bool) -> Result<(), Refusal> {
    let sql = piece.sql.to_ascii_uppercase();
    let is_setting = piece.verb() == "set" && !sql.contains("GLOBAL") && !sql.contains("PERSIST");
    match !has_label && (is_setting || piece.verb() == "alter" && sql.contains("ABLE KEYS")) {
        true => Ok(()),
        false => Err(piece.position.refuse(split::executed_comment())),
    }
}

/// True for `DROP TABLE` before the table's definition.
fn is_harmless_drop(tokens: &mut Tokens, tables: &[Table]) -> Result<bool, Refusal> {
    if !tokens.take("DROP TABLE") {
        return Ok(false);
    }
    tokens.take("IF EXISTS");
    let is_defined =
        tokens.list(|tokens| Ok(definitions::find_table(tokens, tables).is_ok()))?.contains(&true);
    if is_defined {
        return Err(tokens
            .start
            .refuse(phrase!("DROP TABLE is modelled only before the table's definition")));
    }
    Ok(true)
}

fn is_setup(statement: &Statement) -> bool {
    let plain_begin = Control::Begin { modes: Modes::default(), takes_snapshot: false };
    match statement.command {
        Command::Control(control) => control == Control::Commit || control == plain_begin,
        Command::Data(_) => statement.guard.is_none(),
    }
}

fn statement(
    tokens: &mut Tokens,
    tables: &[Table],
    earlier: &[(usize, Shape)],
) -> Result<(Statement, Shape), Refusal> {
    let mut binder = Binder::new(tokens.database, tokens.start);
    binder.earlier = earlier;
    let mut guard = None;
    if tokens.take("IF") {
        guard = Some(binder.condition(&tokens.expression()?)?);
        tokens.expect("THEN")?;
    }
    let mut reader = Reader { tokens, tables, binder, shape: Shape::default() };
    let command = command(&mut reader)?;
    let Reader { tokens, binder, mut shape, .. } = reader;
    tokens.expect_end()?;
    shape.is_write = matches!(&command, Command::Data(data) if data.is_write());
    let statement = Statement {
        position: tokens.start,
        connection: 0,
        text: std::mem::take(&mut tokens.text),
        command,
        guard,
        variables: binder.variables,
        time_slots: binder.time_slots,
        stores_row: !shape.into.is_empty(),
        is_step: true,
        implies_begin: false,
        search: 0,
        blind: Vec::new(),
    };
    Ok((statement, shape))
}

fn command(reader: &mut Reader<'_>) -> Result<Command, Refusal> {
    let data = if reader.tokens.take("SELECT") {
        reader.select()?
    } else if reader.tokens.take("INSERT") {
        reader.insert()?
    } else if reader.tokens.take("UPDATE") {
        reader.update()?
    } else if reader.tokens.take("DELETE") {
        reader.delete()?
    } else {
        return control::control(reader.tokens)?.map(Command::Control).ok_or_else(|| {
            reader
                .tokens
                .expected(phrase!("SELECT, INSERT, UPDATE, DELETE, BEGIN, COMMIT, ROLLBACK or SET"))
        });
    };
    Ok(Command::Data(Box::new(data)))
}
