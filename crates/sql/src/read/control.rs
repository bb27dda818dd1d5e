//! Statements about transactions and sessions.

use stdx::phrase;

use super::tokens::Tokens;
use crate::level::Database::{MySql, PostgreSql};
use crate::level::Isolation;
use crate::refusal::Refusal;
use crate::statement::{Control, Modes};

/// Parses a statement that controls a transaction or the session; `None` if the statement is of another kind.
pub(super) fn control(tokens: &mut Tokens) -> Result<Option<Control>, Refusal> {
    if tokens.take("START TRANSACTION") {
        return begin(tokens).map(Some);
    }
    if tokens.take("SET") {
        return set(tokens).map(Some);
    }
    let control = if tokens.take("BEGIN") {
        Control::Begin { modes: Modes::default(), takes_snapshot: false }
    } else if tokens.take("COMMIT")
        || !tokens.sees("END IF") && tokens.take_for(PostgreSql, "END")?
    {
        Control::Commit
    } else if tokens.take("ROLLBACK") || tokens.take_for(PostgreSql, "ABORT")? {
        Control::Rollback
    } else {
        return Ok(None);
    };
    if !tokens.take("WORK") {
        tokens.take_for(PostgreSql, "TRANSACTION")?;
    }
    match control {
        Control::Begin { .. } if tokens.database == PostgreSql || tokens.sees("ISOLATION") => {
            begin(tokens).map(Some)
        }
        _ => Ok(Some(control)),
    }
}

fn begin(tokens: &mut Tokens) -> Result<Control, Refusal> {
    if tokens.database == MySql && tokens.sees("ISOLATION") {
        let message =
            phrase!("MySQL takes the level before BEGIN, in SET TRANSACTION ISOLATION LEVEL");
        return Err(tokens.position().refuse(message));
    }
    let before = modes(tokens)?;
    let takes_snapshot = tokens.take_for(MySql, "WITH CONSISTENT SNAPSHOT")?;
    tokens.take(",");
    Ok(Control::Begin { modes: modes(tokens)?.or(before), takes_snapshot })
}

fn modes(tokens: &mut Tokens) -> Result<Modes, Refusal> {
    let mut modes = Modes::default();
    loop {
        if tokens.take("ISOLATION LEVEL") {
            let level =
                Isolation::ALL.into_iter().find(|it| tokens.take(&it.id().replace('-', " ")));
            modes.isolation = Some(level.ok_or_else(|| tokens.expected(a_level()))?);
        } else if tokens.take("READ ONLY") {
            modes.is_read_only = Some(true);
        } else if tokens.take("READ WRITE") {
            modes.is_read_only = Some(false);
        } else {
            return Ok(modes);
        }
        tokens.take(",");
    }
}

fn a_level() -> stdx::Phrase {
    phrase!("READ UNCOMMITTED, READ COMMITTED, REPEATABLE READ or SERIALIZABLE")
}

fn set(tokens: &mut Tokens) -> Result<Control, Refusal> {
    if tokens.take_for(PostgreSql, "SESSION CHARACTERISTICS AS TRANSACTION")? {
        return modes(tokens).map(Control::SetSession);
    }
    let is_mysql = tokens.database == MySql;
    let names_session = tokens.take_any(&["SESSION", "LOCAL", "@@SESSION ."]);
    // In PostgreSQL, the word SESSION does not make this outlast the transaction.
    let scoped =
        |is_session| if is_session { Control::SetSession } else { Control::SetTransaction };
    if tokens.take("TRANSACTION") {
        return modes(tokens).map(scoped(is_mysql && names_session));
    }
    if tokens.take_for(MySql, "autocommit")? || tokens.take("@@autocommit") {
        let read = |value: &str| match value.to_ascii_lowercase().as_str() {
            "1" | "on" | "true" => Some(true),
            "0" | "off" | "false" => Some(false),
            _ => None,
        };
        return value(tokens, read, phrase!("0 or 1")).map(Control::SetAutocommit);
    }
    let is_session = if tokens.take_for(PostgreSql, "default_transaction_isolation")? {
        true
    } else if tokens.take("transaction_isolation") || tokens.take_for(MySql, "tx_isolation")? {
        is_mysql
    } else if tokens.take_any(&["@@transaction_isolation", "@@tx_isolation"]) {
        false
    } else {
        return Err(tokens.expected(phrase!("TRANSACTION, transaction_isolation or autocommit")));
    };
    let isolation = Some(value(tokens, Isolation::named, a_level())?);
    Ok(scoped(is_session)(Modes { isolation, is_read_only: None }))
}

fn value<T>(
    tokens: &mut Tokens,
    read: impl Fn(&str) -> Option<T>,
    expected: stdx::Phrase,
) -> Result<T, Refusal> {
    if !tokens.take_for(PostgreSql, "TO")? {
        tokens.expect("=")?;
    }
    let refusal = tokens.expected(expected);
    read(&tokens.setting()?).ok_or(refusal)
}
