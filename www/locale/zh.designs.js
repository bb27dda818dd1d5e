// The words around the table of designs, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.designs.js").default>} */
export default {
  "designs.title": "哪种设计经得住什么？",
  "designs.design": "设计",
  "designs.waiting": "…",
  "designs.searching": "正在搜索…",
  "designs.holds": "成立",
  "designs.undecided": "未判定",
  "designs.hint": "选择一个 ✗ 即可观看它的最短运行。",
  "designs.lines": "搜索了什么",
  "designs.all": "所有单元格",
  "designs.failed": "无法搜索这张表：{why}",
};
