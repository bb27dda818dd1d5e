//! Recognises the files of office programs, which are archives that nobody should be told to unpack.

const ZIP: &[u8] = b"PK\x03\x04";
/// The container of Microsoft Office before 2007, and of its encrypted files.
const COMPOUND: &[u8] = b"\xd0\xcf\x11\xe0";
const SPREADSHEET_ENDINGS: [&str; 7] = ["xlsx", "xlsm", "xlsb", "xls", "ods", "numbers", "et"];
/// Names of entries in the archives of Excel, LibreOffice and Numbers.
const SPREADSHEET_MARKS: [&[u8]; 5] = [
    b"xl/workbook",
    b"xl/worksheets/",
    b"W\0o\0r\0k\0b\0o\0o\0k\0",
    b"mimetypeapplication/vnd.oasis.opendocument.spreadsheet",
    b"Index/CalculationEngine",
];

fn has(head: &[u8], mark: &[u8]) -> bool {
    head.windows(mark.len()).any(|window| window == mark)
}

/// True for a workbook of Excel, LibreOffice, Numbers or WPS. A text table with such a name is none.
pub fn is_spreadsheet(name: &str, head: &[u8]) -> bool {
    let ending = name.rsplit('.').next().unwrap_or_default();
    (head.starts_with(ZIP) || head.starts_with(COMPOUND))
        && (SPREADSHEET_ENDINGS.iter().any(|known| known.eq_ignore_ascii_case(ending))
            || SPREADSHEET_MARKS.iter().any(|mark| has(head, mark)))
}

/// The reason why an office file is not read, with the remedy.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn refusal(name: &str, head: &[u8]) -> Option<&'static str> {
    const MARKS: [&[u8]; 2] = [b"[Content_Types].xml", b"vnd.oasis.opendocument"];
    if is_spreadsheet(name, head) {
        return Some("expected text, found a spreadsheet; save it as CSV");
    }
    (head.starts_with(COMPOUND) || head.starts_with(ZIP) && MARKS.iter().any(|it| has(head, it)))
        .then_some("expected text, found an office document; save it as plain text")
}
