//! Finds scenarios in the code blocks and literal blocks of reStructuredText.

use super::{Block, CODE_DIRECTIVES, LANGUAGE};

/// Guesses from its content whether a document is reStructuredText, for when its file name does not tell.
pub(super) fn is_rst(document: &str) -> bool {
    let lines = || document.lines().map(str::trim);
    lines().any(|line| directive(line).is_some() || line.ends_with("::"))
        && !lines().any(|line| {
            line.starts_with("```") || line.starts_with("~~~") && line.contains(LANGUAGE)
        })
}

/// `before` is the number of the document's lines before this part.
pub(super) fn blocks(rst: &str, before: usize) -> Vec<Block> {
    let lines: Vec<&str> = rst.lines().collect();
    let mut found = Vec::new();
    let mut default_language = "";
    let mut next = 0;
    while let Some(line) = lines.get(next) {
        next += 1;
        let content = line.trim_start_matches([' ', '\t', '-', '*', '+']).trim_end();
        let language = match directive(content) {
            Some(("highlight", language)) => {
                default_language = language;
                continue;
            }
            Some((name, "")) if CODE_DIRECTIVES.contains(&name) => default_language,
            Some((name, language)) if CODE_DIRECTIVES.contains(&name) => language,
            None if content.ends_with("::") => default_language,
            _ => continue,
        };
        next += lines[next..].iter().take_while(|line| line.trim_start().starts_with(':')).count();
        next += lines[next..].iter().take_while(|line| line.trim().is_empty()).count();
        let Some(margin) = lines.get(next).map(|first| indentation(first)) else { break };
        if margin <= indentation(line) {
            continue;
        }
        let is_inside = |line: &&&str| line.trim().is_empty() || indentation(line) >= margin;
        let body: Vec<&str> = lines[next..]
            .iter()
            .take_while(is_inside)
            .map(|line| line.get(margin..).unwrap_or_default())
            .collect();
        let text = format!("{}\n", body.join("\n").trim_end());
        if language == LANGUAGE || files::opens_scenario(&text) {
            found.push(Block {
                opening: before + next,
                last: before + next + body.len(),
                text,
                fence: None,
            });
        }
        next += body.len();
    }
    found
}

/// The name and the argument of `.. name:: argument`.
fn directive(line: &str) -> Option<(&str, &str)> {
    let (name, argument) = line.strip_prefix(".. ")?.split_once("::")?;
    Some((name.trim(), argument.trim()))
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches([' ', '\t']).len()
}
