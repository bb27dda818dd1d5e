//! What an editor needs to know about a task while it is typed, also if its source code has errors.

use serde::Serialize;

use super::markup::{Directive, directive, is_task};

/// The information that an editor takes from the `#:` lines of a task's source code.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TaskMarks {
    /// True if the source code is a task, or what is left of one.
    pub is_task: bool,
    /// The checksum, which only the students' version has. It identifies the task.
    pub checksum: Option<String>,
    /// The start and the end of the text between each `#: solution` or `#: answer` and its `#: end`, without
    /// the last line break. They count UTF-16 units, as JavaScript's strings do.
    pub gaps: Vec<(u32, u32)>,
}

impl TaskMarks {
    /// Reads source code whose lines end in line feeds.
    pub fn of(source: &str) -> TaskMarks {
        let mut marks = TaskMarks { is_task: is_task(source), ..TaskMarks::default() };
        let (mut start, mut gap_start) = (0, None);
        for line in source.split('\n') {
            let next = start + line.encode_utf16().count() as u32 + 1;
            match directive(0, line) {
                Some(Directive { keyword: "solution" | "answer", value: "", .. }) => {
                    gap_start.get_or_insert(next);
                }
                Some(Directive { keyword: "end", .. }) => {
                    let from = gap_start.take().filter(|from| *from < start);
                    marks.gaps.extend(from.map(|from| (from, start - 1)));
                }
                Some(Directive { keyword: "checksum", value, .. }) => {
                    marks.checksum.get_or_insert_with(|| value.to_owned());
                }
                _ => {}
            }
            start = next;
        }
        marks
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gaps_are_found_at_their_positions_in_javascript() {
        let source = "# 😀\n  #: answer\n  a\n  b\n  #: end\n#: answer\n\n#: end\n#: checksum 1f";
        let TaskMarks { is_task, checksum, gaps } = TaskMarks::of(source);
        let units = Vec::from_iter(source.encode_utf16());
        let text = |(from, to)| String::from_utf16(&units[from as usize..to as usize]).unwrap();
        assert_eq!(Vec::from_iter(gaps.into_iter().map(text)), ["  a\n  b", ""]);
        assert_eq!((is_task, checksum.as_deref()), (true, Some("1f")));
    }

    #[test]
    fn plain_source_code_and_unfinished_gaps_have_none() {
        assert_eq!(TaskMarks::of("memory(a = 0)  #: end\n"), TaskMarks::default());
        for source in ["#: solution\na = 1", "#: solution\n#: end", "#: end\n#: solution"] {
            let marks = TaskMarks::of(source);
            assert!(marks.is_task && marks.gaps.is_empty() && marks.checksum.is_none(), "{source}");
        }
    }
}
