// The words for the encoding of a user's file, in English.

export default {
  "file.notUtf8": "{name} is not UTF-8",
  "file.whichEncoding":
    "The first invalid byte is in line {line}, column {column}. Choose the file’s encoding, and check that the letters look right.",
  "file.wrongEncoding": "Line {line}, column {column} is not valid in this encoding. Choose another one.",
  "file.encoding": "Encoding",
  "file.choose": "Choose…",
  "file.open": "Open",
  "file.cancel": "Cancel",
  "file.encoding.gb18030": "GBK, GB18030 (Simplified Chinese)",
  "file.encoding.big5": "Big5 (Traditional Chinese)",
  "file.encoding.shift_jis": "Shift JIS (Japanese)",
  "file.encoding.euc-jp": "EUC-JP (Japanese)",
  "file.encoding.euc-kr": "EUC-KR (Korean)",
  "file.encoding.windows-1250": "Windows-1250 (Central European)",
  "file.encoding.windows-1251": "Windows-1251 (Cyrillic)",
  "file.encoding.windows-1252": "Windows-1252 (Western European)",
  "file.damaged": "line {line}, column {column}: this character is damaged. Save the file again, as UTF-8.",
  "file.binary":
    "line {line}, column {column}: expected UTF-8 text, found binary data. If it is text, save it as UTF-8.",
};
