// The words of the panels and the diagram, in Simplified Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.panels.js").default>} */
export default {
  "timeline.label": "时空图：当前步",
  "timeline.value": "{ms}，第 {index} 步，共 {length} 步：{text}",
  "timeline.beginning": "起点：还什么都没有发生。",
  "timeline.action": "第 {index} 步",
  "timeline.crashed": "已崩溃",
  "timeline.paused": "已暂停",
  "timeline.cut": "分区",
  "timeline.open": "未完成",
  "timeline.snapshot": "快照",
  "timeline.gave-up": "已放弃",
  "timeline.violated": "被违反",
  "timeline.select": "查看 {name}",
  "timeline.zoomIn": "放大",
  "timeline.zoomOut": "缩小",
  "timeline.branches": "分支",
  "timeline.branch": "分支 {branch}",
  "timeline.branchGo": "转到分支 {branch}",
  "timeline.branchPresent": "分支 {branch}（当前分支）",

  "inspector.paused": "已暂停",

  "action.crash": "崩溃",
  "action.restart": "重启",

  "meters.label": "对整个集群的度量",
  "meters.unmet": "目标（目前未达成）：{name}",
  "meters.of": "{value} / {of}",

  "share.copied": "已复制。",
};
