// The words for the encoding of a user's file, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.files.js").default>} */
export default {
  "file.notUtf8": "{name} 不是 UTF-8 编码",
  "file.whichEncoding": "第 {line} 行第 {column} 列出现了第一个无效字节。请选择文件的编码，并检查文字有无乱码。",
  "file.wrongEncoding": "第 {line} 行第 {column} 列不符合这种编码。请另选一种。",
  "file.encoding": "编码",
  "file.choose": "请选择…",
  "file.open": "打开",
  "file.cancel": "取消",
  "file.encoding.gb18030": "GBK、GB18030（简体中文）",
  "file.encoding.big5": "Big5（繁体中文）",
  "file.encoding.shift_jis": "Shift JIS（日文）",
  "file.encoding.euc-jp": "EUC-JP（日文）",
  "file.encoding.euc-kr": "EUC-KR（韩文）",
  "file.encoding.windows-1250": "Windows-1250（中欧）",
  "file.encoding.windows-1251": "Windows-1251（西里尔文）",
  "file.encoding.windows-1252": "Windows-1252（西欧）",
  "file.damaged": "第 {line} 行第 {column} 列：字符已损坏。请将文件重新保存为 UTF-8。",
  "file.binary": "第 {line} 行第 {column} 列：应为 UTF-8 文本，实际是二进制数据。如果是文本，请另存为 UTF-8。",
};
