// The texts around the sentence of a step, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.caption.js").default>} */
export default {
  "caption.violation": "不变式被违反：{why}",
  "caption.note": "第 {index} 步的旁白：{text}",
  "caption.answer": "显示答案",
  "caption.held": "第 {index} 步",
  "caption.rule": "规则：{name}",
  "caption.missedRule": "规则已关闭：{name}",
  "caption.missedRuleText": "这条规则本应在此生效：{text}",
  "caption.quiet": "不会再有事件自行发生。",
  "caption.makeMove": "请选择下一步。",
  "caption.clickNode": "点击节点即可操作。",

  "meters.label": "对整个集群的度量",
  "meters.unmet": "目标（目前未达成）：{name}",
  "meters.of": "{value} / {of}",
};
