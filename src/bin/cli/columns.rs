//! Tables in a terminal.

use super::say;

/// Prints rows with the same number of cells as aligned columns, followed by an empty line.
pub(super) fn print_columns(lines: &[Vec<String>]) {
    // The letters of East Asian scripts take two columns.
    let width =
        |text: &str| text.chars().map(|it| 1 + usize::from(it >= '\u{2e80}')).sum::<usize>();
    for cells in lines {
        let padded = cells.iter().enumerate().map(|(column, text)| {
            let widest = lines.iter().map(|line| width(&line[column])).fold(0, usize::max);
            text.clone() + &" ".repeat(widest + 3 - width(text))
        });
        say!("{}", padded.collect::<String>().trim_end());
    }
    say!("");
}
