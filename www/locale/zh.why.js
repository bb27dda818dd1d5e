// The words of the analysis of a violation, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.why.js").default>} */
export default {
  "why.phase.starting": "正在重放运行…",
  "why.phase.reducing": "正在缩减运行：目前 {count} 步…",
  "why.phase.sampling": "正在抽样…点击某一步，播放不出错的后续运行。",
  "why.phase.searching": "正在搜索最少步数…点击某一步，播放不出错的后续运行。",
  "why.phase.done": "点击某一步，播放最接近且不出错的后续运行。",
  "why.stopped": "已停止，结果尚不完整。",
  "why.failed": "分析失败：{why}",
  "why.stop": "停止",
  "why.continue": "继续",
  "why.close": "关闭",
  "why.download": "下载 SVG",
  "why.runs": "运行",
  "why.reduced": "缩减后：{count} 步",
  "why.original": "原始：{count} 步",
  "why.code": "第 {step} 步的代码",
  "why.rules": "第 {step} 步的规则",
  "why.violation": "违反处",
  "why.plot": "运行的各步。按 Enter 播放最接近且不出错的后续运行。",
  "why.step": "第 {step} 步：{text}",
  "why.share": "{futures} 个后续运行中有 {failed} 个出错",
  "why.distance": "距离违反 {count} 步",
  "why.distanceBound": "距离违反至多 {count} 步",
  "why.escaping": "正在寻找第 {step} 步处不出错的后续运行…",
  "why.noEscape": "第 {step} 步处没有找到不出错的后续运行，请试试更早的一步。",
};
