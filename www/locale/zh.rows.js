// The words of the figures in rows, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.rows.js").default>} */
export default {
  "rows.folded": "点击范围以展开",
  "rows.foldedBy": "按{period}折叠：点击范围以展开",
  "rows.opened": "点击重新折叠",
  "rows.fold": "条目 {range}",
  "rows.upTo": "到 {index}",
  "rows.enlarged": "{node}（放大）",
  "rows.tally": "{node}：{name}",
  "rows.lags": "落后",
  "rows.conflict": "{range} 与领导者冲突",
};
