// The words of the diagram below the stage, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.diagram.js").default>} */
export default {
  "timeline.label": "时空图：当前步",
  "timeline.value": "{ms}，第 {index} 步，共 {length} 步：{text}",
  "timeline.beginning": "起点：还什么都没有发生。",
  "timeline.action": "第 {index} 步",
  "timeline.crashed": "已崩溃",
  "timeline.paused": "已暂停",
  "timeline.snapshot": "快照",
  "timeline.zoomIn": "放大",
  "timeline.zoomOut": "缩小",
  "timeline.branchPresent": "分支 {branch}（当前分支）",
  "timeline.cut": "分区",
  "timeline.branchGo": "转到分支 {branch}",
  "timeline.branchOrigin": "在第 {index} 步从分支 {branch} 分出",
  "timeline.branches": "分支",
  "timeline.branch": "分支 {branch}",
  "bar.diagramHeight": "时空图的高度",
  "timeline.arrives": "{from} 的“{what}”到达 {to}",
  "timeline.isLost": "{from} 发给 {to} 的“{what}”丢失",
};
