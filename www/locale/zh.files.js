// The words for the encoding of a user's file, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.files.js").default>} */
export default {
  "file.guessed": "{name} 不是 UTF-8 编码，已按 {encoding} 读取。如有乱码，请另存为 UTF-8。",
  "file.damaged": "第 {line} 行第 {column} 列：应为 UTF-8 文本，实际是损坏的字符。请将文件另存为 UTF-8。",
  "file.binary": "第 {line} 行第 {column} 列：应为 UTF-8 文本，实际是二进制数据。",
};
