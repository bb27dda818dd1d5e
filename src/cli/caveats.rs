//! The limits of a verdict, as every command prints them.

use consensus_playground::model::caveat::Caveat;

use super::say;

/// True if finding nothing is no pass.
pub(super) fn is_inconclusive(caveats: &[Caveat]) -> bool {
    caveats.iter().any(|caveat| caveat.inconclusive)
}

/// One line for a caveat.
pub(super) fn line(caveat: &Caveat) -> String {
    format!("{}: {}", if caveat.inconclusive { "no verdict" } else { "note" }, caveat.text)
}

/// Prints the notes, and last the reasons why there is no verdict.
pub(super) fn print(caveats: &[Caveat]) {
    for is_inconclusive in [false, true] {
        for caveat in caveats.iter().filter(|caveat| caveat.inconclusive == is_inconclusive) {
            say!("{}", line(caveat));
        }
    }
}
