// Messages for when nothing can be fetched any more, in Chinese: it is there from the start.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.first.js").default>} */
export default {
  "page.lost": "没有网络连接",
  "error.lost": "没有网络连接",
  "error.lostWhat": "演练场未能取得所需的内容：没有网络，或者正在更新版本。什么都没有丢失。",
  "error.again": "重试",
};
