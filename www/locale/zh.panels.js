// The words that the page shares with its panels and its diagram, in Simplified Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.panels.js").default>} */
export default {
  "timeline.violated": "被违反",
  "timeline.select": "查看 {name}",

  "action.crash": "崩溃",
  "action.restart": "重启",

  "meters.label": "对整个集群的度量",
  "meters.unmet": "目标（目前未达成）：{name}",
  "meters.of": "{value} / {of}",

  "share.copied": "已复制。",
};
