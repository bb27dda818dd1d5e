//! The messages for common SQL that the model lacks.

use sqlparser::tokenizer::Token;
use stdx::{Phrase, phrase};

use super::tokens::Tokens;

pub(super) fn subquery() -> Phrase {
    phrase!(
        "subqueries are not modelled; a separate query would take other locks, and could hide a deadlock"
    )
}

pub(super) fn join() -> Phrase {
    phrase!("joins are not modelled; a statement uses one table")
}

/// The explanation for the user, if the next tokens begin a common SQL construct that is not modelled.
pub(super) fn advice(tokens: &Tokens) -> Option<Phrase> {
    let sees = |all: &[&'static str]| all.iter().copied().find(|words| tokens.sees(words));
    if sees(&["JOIN", "INNER", "LEFT", "RIGHT", "FULL", "CROSS", "NATURAL", "STRAIGHT_JOIN"])
        .is_some()
    {
        return Some(join());
    }
    if sees(&["REFERENCES", "FOREIGN KEY"]).is_some() {
        return Some(phrase!(
            "foreign keys are not modelled, and leaving one out can hide a deadlock, because it locks the \
             row that it refers to"
        ));
    }
    if *tokens.peek() == Token::Char('`') {
        return Some(phrase!("backquotes are the syntax of MySQL, not of PostgreSQL"));
    }
    if tokens.sees("REPLACE") {
        return Some(phrase!(
            "REPLACE is not modelled, and it takes other locks than INSERT … ON DUPLICATE KEY UPDATE"
        ));
    }
    let clause = sees(&[
        "GROUP BY",
        "HAVING",
        "DISTINCT",
        "UNION",
        "INTERSECT",
        "EXCEPT",
        "WITH",
        "SAVEPOINT",
        "TO SAVEPOINT",
        "MERGE",
        "TRUNCATE",
        "LOCK TABLE",
        "LOCK TABLES",
        "KEY SHARE",
        "DEFERRABLE",
        "PARTITION",
        "TRIGGER",
        "AND CHAIN",
        "END IF",
        "ELSE",
    ])?;
    Some(phrase!("{0} is not modelled", clause))
}
