// The fixed headings of an answer's file, and the words of the generated pages.

/** @typedef {"en" | "zh"} Language */

/** @type {Language[]} */
export const LANGUAGES = ["en", "zh"];

/** The sections after the figures, in their order in a file. */
export const LISTS = /** @type {const} */ (["systems", "limits", "sources", "related", "phrasings"]);

export const WORDS = {
  en: {
    tag: "en",
    suffix: "",
    problem: "The problem",
    remedy: "The remedy",
    systems: "In real systems",
    limits: "What the model leaves out",
    sources: "Sources",
    related: "Related questions",
    phrasings: "Also asked as",
    questions: "Questions",
    indexTitle: "Questions about consistency",
    indexAbout: "Short answers about replication, consensus and transactions, each with a run that shows it.",
    search: "Search",
    gallery: "Gallery",
    language: "English",
    play: "Play this run",
    playComparison: "Play",
    openTable: "Change this table in the playground",
    failed: "The player could not be loaded. Try again.",
    back: "Back to the example",
    shown: { above: "shown above", below: "shown below" },
  },
  zh: {
    tag: "zh-Hans",
    suffix: ".zh",
    problem: "问题所在",
    remedy: "解决办法",
    systems: "真实系统中的对应",
    limits: "模型省略了什么",
    sources: "参考资料",
    related: "相关问题",
    phrasings: "其他问法",
    questions: "问题",
    indexTitle: "一致性问答",
    indexAbout: "关于复制、共识和事务的简短回答，每个都配有可以播放的演示。",
    search: "搜索",
    gallery: "总览",
    language: "中文",
    play: "播放",
    playComparison: "播放",
    openTable: "在演练场中修改这张表",
    failed: "播放器未能加载，请重试。",
    back: "回到示例",
    shown: { above: "见上图", below: "见下图" },
  },
};
