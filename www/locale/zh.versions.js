// The words of the figure of transactions, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.versions.js").default>} */
export default {
  "versions.levels": "隔离级别",
  "versions.store": "多版本存储",
  "versions.begin": "开始",
  "versions.snapshot": "快照",
  "versions.read": "读",
  "versions.write": "写",
  "versions.wait": "等待",
  "versions.commit": "提交",
  "versions.abort": "中止",
  "versions.skip": "跳过",
  "versions.old": "旧版本",
  "versions.uncommitted": "未提交",
  "versions.rolledBack": "已回滚",
  "versions.checker": "调度检查",
  "versions.pending": "尚无结论",
  "versions.interrupted": "已中断",
  "versions.none": "已提交部分无异常",
  "versions.serializable": "可串行化",
  "versions.waitsFor": "等待 {holders}",
  "versions.takesSnapshot": "取得快照",
  "versions.allLevels": "全部级别",
  "versions.allAnomalies": "与异常…",
  "versions.earlier": "↑ 之前的步骤中还有 {count} 条",
  "versions.legend":
    "每个单元格都是按当前规则执行的一次运行，点击即可打开。✓ 已防止 · ✗ 会发生 · R/O 仅当读者不写入时才能防止。问号表示运行未能结束。点击级别名称，可在该级别下打开你自己的运行。",
};
