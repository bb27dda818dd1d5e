// The words that the page shares with its panels and its diagram, in Simplified Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.panels.js").default>} */
export default {
  "timeline.violated": "被违反",
  "timeline.select": "查看 {name}",

  "action.crash": "崩溃",
  "action.restart": "重启",

  "share.copied": "已复制。",
};
