// Messages for when nothing can be fetched any more, in Chinese: it is there from the start.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.first.js").default>} */
export default {
  "page.lost": "下载失败",
  "page.updated": "有新版本，请刷新页面",
  "page.loading": "正在加载…",
  "error.lost": "下载失败",
  "error.lostWhat": "演练场未能取得所需的内容：网络或服务器不可用，或者正在更新版本。什么都没有丢失。",
  "error.updated": "有新版本",
  "error.updatedWhat": "演练场已更新。请刷新页面后继续。",
  "error.reload": "刷新页面",
  "error.again": "重试",
};
