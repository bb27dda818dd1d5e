//! Renders a history's timeline: a column of client names, and an SVG with a row for each client and a
//! bar for each operation.
//!
//! The markup has classes and no inline styles, so that it follows its host's theme and passes a
//! Content Security Policy.

use std::fmt::Write;

use super::picture::{DrawnBar, PictureView};

/// The height of one client's row, in pixels. The style sheets that position the client names must match it.
const LANE: u32 = 28;
const BAR: u32 = 20;
const EDGE: u32 = 8;

impl PictureView {
    /// Renders the timeline as HTML and SVG, with one group of class `operation` for each of
    /// [`PictureView::bars`]. `describe` supplies tooltips. With `is_ordered`, operations missing from
    /// the linearization get the class `unplaced`.
    pub fn markup(
        &self,
        is_ordered: bool,
        describe: &dyn Fn(&DrawnBar) -> Option<String>,
    ) -> String {
        let mut html = String::from("<div class=\"lanes\" aria-hidden=\"true\">");
        for name in &self.lanes {
            let _ = write!(html, "<div title=\"{0}\">{0}</div>", escaped(name));
        }
        let (width, height) = (self.width, EDGE * 2 + LANE * self.lanes.len() as u32);
        let _ = writeln!(html, "</div>\n<svg width=\"{width}\" height=\"{height}\" role=\"list\">");
        for lane in 0..self.lanes.len() as u32 {
            let y = EDGE + LANE * lane + LANE / 2;
            let _ = writeln!(html, "<path class=\"lane\" d=\"M0 {y}H{width}\"/>");
        }
        for bar in &self.bars {
            html += "<g role=\"listitem\" tabindex=\"-1\" class=\"operation";
            let is_unplaced = is_ordered && bar.number.is_none() && !bar.culprit;
            for (applies, class) in
                [(bar.open, " open"), (bar.culprit, " culprit"), (is_unplaced, " unplaced")]
            {
                html += if applies { class } else { "" };
            }
            html += "\">";
            if let Some(description) = describe(bar) {
                let _ = write!(html, "<title>{}</title>", escaped(&description));
            }
            operation(&mut html, bar, height);
            html += "</g>\n";
        }
        html + "</svg>"
    }
}

fn operation(html: &mut String, bar: &DrawnBar, height: u32) {
    let (from, top) = (bar.from, EDGE + LANE * bar.lane as u32 + (LANE - BAR) / 2);
    let _ = write!(
        html,
        "<rect class=\"bar\" x=\"{from}\" y=\"{top}\" width=\"{}\" height=\"{BAR}\" rx=\"4\"/>\
         <text x=\"{}\" y=\"{}\">{}</text>",
        (bar.to - from).max(3),
        from + 6,
        top + 14,
        escaped(&bar.label)
    );
    if bar.culprit {
        let _ = write!(html, "<path class=\"cross\" d=\"M{from} {top}m-3 -3l6 6m0 -6l-6 6\"/>");
    }
    if let (Some(point), Some(number)) = (bar.point, bar.number) {
        let x = format!("{}.{}", point / 10, point % 10);
        let (y, above) = (top + BAR + 1, top - 2);
        let _ = write!(
            html,
            "<path class=\"guide\" d=\"M{x} 0V{height}\"/><path class=\"effect\" d=\"M{x} {y}v-6\"/>\
             <circle class=\"point\" cx=\"{x}\" cy=\"{y}\" r=\"3\"/>\
             <text class=\"number\" x=\"{x}\" y=\"{above}\">{number}</text>"
        );
    }
}

/// Escapes text for HTML content and attributes. Control characters, which XML forbids, become `␣`.
pub fn escaped(text: &str) -> String {
    let mut html = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => html += "&amp;",
            '<' => html += "&lt;",
            '>' => html += "&gt;",
            '"' => html += "&quot;",
            '\'' => html += "&#39;",
            c if c.is_control() => html.push('␣'),
            c => html.push(c),
        }
    }
    html
}

#[cfg(test)]
mod tests {
    use crate::Limits;
    use crate::report::Judging;

    const STALE: &str = r#"{"history":1,"object":"kv"}
{"client":"<i>","call":0,"return":1,"do":"write","key":"x","value":"<b>"}
{"client":"<i>","call":2,"return":3,"do":"write","key":"x","value":"2"}
{"client":"B","call":4,"return":5,"do":"read","key":"x","found":"<b>"}
"#;

    #[test]
    fn each_operation_is_a_group_and_text_of_the_file_is_escaped() {
        let mut judging =
            Judging::open(STALE, None, None, "linearizable", Limits::default()).unwrap();
        while judging.advance(1000).judged < 1 {}
        let picture = judging.picture("linearizable");
        let html = picture.markup(true, &|bar| Some(bar.text.clone()));
        assert_eq!(html.matches("class=\"operation").count(), 3);
        let culprits = picture.bars.iter().filter(|bar| bar.culprit).count();
        assert!(culprits > 0 && html.matches("class=\"cross\"").count() == culprits, "{html}");
        assert!(html.contains("<title>read x → &lt;b&gt;</title>"), "{html}");
        assert!(
            !html.contains("<b>") && !html.contains("<i>") && !html.contains("style"),
            "{html}"
        );
    }
}
