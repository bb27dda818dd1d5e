//! `history --html`: writes the verdicts as one self-contained HTML page.
//!
//! Each client has a lane with its operations as bars, which fade out if the operation never returned. Points
//! mark where operations take effect, and operations that cannot be ordered are red. The page loads no other
//! resources, and all text from the history file is escaped.

use std::fmt::Write;

use consistency::checker::Answered;
use consistency::formats::{Recorded, client_name};
use consistency::history::{label, short};
use consistency::report::{DRAWN_MAX, DrawnBar, Left, PictureView, anomaly, escaped, shown};
use consistency::{Model, Order, Verdict};
use stdx::conclusion::{Conclusion, Outcome};

use super::{Check, Checked, Content, HistoryArguments, text};
use crate::embedded;
use stdx::wording::counted;

/// The conflicting operations get a separate diagram if there are at most this many.
const CULPRITS_MAX: usize = 60;
/// The maximum number of lines printed when an order of operations is listed.
const LISTED_MAX: usize = 3_000;

/// Renders the whole HTML page.
pub(super) fn page(
    histories: &[Checked],
    conclusion: &Conclusion,
    arguments: &HistoryArguments,
) -> String {
    let mut html = String::from(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>",
    );
    let title = match histories {
        [only] => only.content.name.clone(),
        _ => format!("Verdicts on {}", counted(histories.len(), "history")),
    };
    html += &escaped(&title);
    html += "</title>\n<style>\n";
    html += include_str!("style.css");
    html += embedded::text("/features/history/cycle.css");
    html += "</style>\n<body>\n";
    let _ = writeln!(html, "<h1>{}</h1>", escaped(&title));
    // Unlike a terminal line, the page has room for all omissions, and cannot refer the reader to `--json`.
    let word = conclusion.outcome().word();
    paragraph(&mut html, conclusion, &format!("{word}: {}", conclusion.summary()));
    for omission in conclusion.omitted() {
        let _ = writeln!(html, "<p>{}</p>", escaped(omission.text.as_str()));
    }
    html += "<p class=\"key\"><span>operation</span><span class=\"of-point\">takes effect</span>\
             <span class=\"of-open\">never returned</span><span class=\"of-unplaced\">not reached</span>\
             <span class=\"of-culprit\">cannot be ordered</span></p>\n";
    fades(&mut html);
    for checked in histories {
        let facts = text::facts(checked, arguments).join(" ");
        for check in &checked.checks {
            section(&mut html, &checked.content, check, &facts, histories.len() > 1);
        }
    }
    html += "<script>\n";
    html += include_str!("script.js");
    html += "</script>\n</body>\n</html>\n";
    html
}

/// A paragraph in the colour of a conclusion, with a capital first letter.
fn paragraph(html: &mut String, conclusion: &Conclusion, text: &str) {
    let class = match conclusion.outcome() {
        Outcome::Holds => "holds",
        Outcome::Violated => "broken",
        _ => "",
    };
    let (first, rest) = text.split_at_checked(1).unwrap_or(("", text));
    let _ = writeln!(html, "<p class=\"{class}\">{}</p>", escaped(&(first.to_uppercase() + rest)));
}

/// Writes the section for one check: the verdict, a diagram of the history, and the order of operations.
fn section(html: &mut String, content: &Content, check: &Check, facts: &str, has_title: bool) {
    let Answered { verdict, finding, further, .. } = &check.answered;
    let (recorded, line) = (content.file.recorded(), &|line| content.line(line));
    let model = Model::of_id(&check.name).filter(|_| recorded.subject.invariant.is_none());
    html.push_str("<section>\n");
    if has_title {
        let _ = writeln!(html, "<h2>{}</h2>", escaped(&content.name));
    }
    paragraph(html, &check.conclusion, &text::sentence(content, check));
    let _ = writeln!(html, "<p class=\"soft\">{}</p>", escaped(facts));
    if let Some(info) = model.map(Model::info) {
        let _ = writeln!(
            html,
            "<p class=\"soft\">{}: {} ({})</p>",
            info.title,
            escaped(info.definition),
            escaped(info.source)
        );
    }
    if let Some(finding) = further.as_ref().or(finding.as_ref()) {
        let anomaly = anomaly(recorded, finding);
        let also = anomaly.also.map_or(String::new(), |also| format!(" ({also})"));
        let (name, excludes) = (&anomaly.name, anomaly.excludes.join(", "));
        let _ = writeln!(html, "<p class=\"soft\">{name}{also} excludes {excludes}.</p>");
        *html += &anomaly.cycle(recorded, &|number| line(number).into()).markup;
    }
    let (orders, culprits): (&[Order], &[u32]) = match verdict {
        Verdict::Holds(orders) => (orders, &[]),
        Verdict::Violated(violation) => {
            (std::slice::from_ref(&violation.longest), &violation.culprits)
        }
        Verdict::GaveUp(_) | Verdict::NotApplicable(_) => (&[], &[]),
    };
    // Draw the order only if a single one covers all operations, and not if each session has its own.
    let order = match orders {
        [order] => &order.records[..],
        _ => &[],
    };
    let (shown, left) = shown(recorded, model.unwrap_or(Model::Serializable), culprits);
    let is_ordered = !order.is_empty();
    let few: Vec<usize> = culprits.iter().map(|place| *place as usize).collect();
    if (1..=CULPRITS_MAX).contains(&few.len()) && few.len() < shown.len() {
        // The conflicting operations fit on one screen, which the whole history seldom does.
        html.push_str("<p class=\"soft\">These alone cannot be ordered:</p>\n");
        draw(html, &PictureView::of(recorded, &few, &[], culprits), is_ordered, line);
        html.push_str("<p class=\"soft\">Their position in the history:</p>\n");
    }
    if let Some(left_out) = left_out(&left, shown.len()) {
        let _ = writeln!(html, "<p class=\"soft\">{}</p>", escaped(&left_out));
    }
    draw(html, &PictureView::of(recorded, &shown, order, culprits), is_ordered, line);
    let is_broken = verdict.holds() == Some(false);
    for order in orders.iter().filter(|order| !order.records.is_empty()) {
        listed(html, recorded, order, is_broken);
    }
    html.push_str("</section>\n");
}

/// The gradients with which open operations fade out, for all pictures of the page.
fn fades(html: &mut String) {
    html.push_str("<svg class=\"fades\" aria-hidden=\"true\"><defs>");
    for suffix in ["", "-soft", "-bad"] {
        let _ = write!(
            html,
            "<linearGradient id=\"fade{suffix}\"><stop class=\"from{suffix}\" offset=\"0.3\"/>\
             <stop class=\"to{suffix}\" offset=\"1\"/></linearGradient>"
        );
    }
    html.push_str("</defs></svg>\n");
}

/// Writes a diagram of a history, and below it a line that describes the operation under the pointer.
fn draw(html: &mut String, picture: &PictureView, is_ordered: bool, line: &dyn Fn(u32) -> String) {
    let describe = |bar: &DrawnBar| {
        let mut text = format!("client {}: {}", picture.lanes[bar.lane], bar.text);
        if bar.line > 0 {
            let _ = write!(text, " · called on {}", line(bar.line));
        }
        if bar.open {
            text += " · never returned: it may have taken effect at any later time, or never";
        }
        if let Some(number) = bar.number {
            let _ = write!(text, " · number {number} in the order");
        }
        if bar.culprit {
            text += " · one of those that cannot be ordered";
        }
        Some(text)
    };
    let _ = writeln!(
        html,
        "<div class=\"picture\" tabindex=\"0\" role=\"group\" \
         aria-label=\"Operations of each client over time\">\n{}</div>\n\
         <p class=\"said soft\" aria-live=\"polite\">Point at an operation or tap it to read it in full.</p>",
        picture.markup(is_ordered, &describe)
    );
}

/// A sentence about the operations that are not drawn.
fn left_out(left: &Left, drawn: usize) -> Option<String> {
    Some(match left {
        Left::Nothing => return None,
        Left::OtherKeys(key) => format!(
            "Drawn are the {} on “{key}”: other keys do not affect the violation.",
            counted(drawn, "operation")
        ),
        Left::Far { from, of } => {
            format!("Drawn are {DRAWN_MAX} of {of} operations, from number {from} on.")
        }
    })
}

/// Writes an order of operations as a list.
fn listed(html: &mut String, recorded: &Recorded, order: &Order, is_broken: bool) {
    let count = order.records.len();
    let operations = counted(count, "operation");
    let what = match (is_broken, order.viewer) {
        (true, _) => format!("The longest order that could be made: {operations}"),
        (false, None) => format!("An order that explains all answers: {operations}"),
        (false, Some((client, session))) => {
            let session = if session == 0 { String::new() } else { format!(", session {session}") };
            format!("What client {}{session} sees: {operations}", client_name(recorded, client))
        }
    };
    let _ = writeln!(html, "<details><summary>{}</summary>\n<ol>", escaped(&what));
    for place in order.records.iter().take(LISTED_MAX) {
        let record = &recorded.history.records[*place as usize];
        let (who, what) = (client_name(recorded, record.client), label(record));
        let _ = writeln!(html, "<li>{}: {}</li>", escaped(&who), escaped(&short(&what, 160)));
    }
    if count > LISTED_MAX {
        let _ = writeln!(html, "<li>… {} more</li>", count - LISTED_MAX);
    }
    html.push_str("</ol></details>\n");
}
