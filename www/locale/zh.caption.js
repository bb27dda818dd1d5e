// The texts around the sentence of a step, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.caption.js").default>} */
export default {
  "caption.note": "第 {index} 步的旁白：{text}",
  "caption.answer": "显示答案",
  "caption.held": "第 {index} 步",
  "caption.rule": "规则：{text}",
  "caption.missedRule": "这条规则已关闭：{text}",
  "caption.quiet": "不会再有事件自行发生。",
  "caption.makeMove": "请选择下一步。",
  "caption.clickNode": "点击节点即可操作。",
};
