// The words of moves and goals, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.play.js").default>} */
export default {
  "play.insert": "在第 {index} 步后插入",
  "play.moves": "轮到你",
  "play.more": "更多",
  "play.impossible": "在这一步无法执行",
  "play.goals": "你能否…？",
  "play.goal": "你能否{title}？",
  "play.state.open": "提示",
  "play.state.shown": "已演示",
  "play.state.earlier": "此前的运行",
  "play.ticked": "已完成：",
  "play.reached": "目标达成：{titles}（{count}）。",
  "play.needsRuleOff": "{title}（需关闭规则）",
  "play.again": "重新开始",
  "play.tooLate": "这一步来得太晚，没能{title}。",
  "play.momentPassed": "这条提示的时机已过。在运行开始时照做才有效。",
  "play.retry": "回到那一刻",
  "play.ruleOff": "关闭规则“{name}”",
  "play.ruleOn": "重新开启规则“{name}”",
  "play.showMe": "演示一下",
  "play.changed": "这次运行已与演示不同。",
  "play.solving": "正在演示：{title}。",
  "play.solved": "演示完毕：{title}。",
  "play.back": "回到我的运行",
  "play.mistake": "场景第 {line} 行有错：{why}",
};
