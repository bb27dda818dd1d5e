//! A cycle of transactions: each with the reason why the next one comes after it.

use std::fmt::Write;

use consistency::history_files::AnomalyView;

use super::escaped;

/// Draws it; cycle.css says how.
pub(super) fn draw(html: &mut String, anomaly: &AnomalyView, line: &dyn Fn(u32) -> String) {
    let also = anomaly.also.map_or(String::new(), |also| format!(" ({also})"));
    let excludes = anomaly.excludes.join(", ");
    let _ = writeln!(html, "<p class=\"soft\">{}{also} excludes {excludes}.</p>", anomaly.name);
    let Some((last, _)) = anomaly.circle.split_last() else { return };
    html.push_str(
        "<p class=\"soft\">Each of these transactions comes after the one above, and the first after \
         the last:</p>\n<div class=\"cycle\"><ol>\n",
    );
    for (place, one) in (1..).zip(&anomaly.circle) {
        let is_last = place == anomaly.circle.len();
        if is_last && anomaly.more > 0 {
            let _ = writeln!(html, "<li><div>… {} more</div><p></p></li>", anomaly.more);
        }
        let _ = write!(
            html,
            "<li><div><b>client {}</b> <code>{}</code> <small>{}</small></div>",
            escaped(&one.client),
            escaped(&one.text),
            escaped(&line(one.line))
        );
        if !is_last {
            let _ = write!(html, "<p>{} <small>{}</small></p>", escaped(&one.why), one.kind);
        }
        html.push_str("</li>\n");
    }
    let _ = writeln!(
        html,
        "</ol><p class=\"back\">{} <small>{}</small></p></div>",
        escaped(&last.why),
        last.kind
    );
}
