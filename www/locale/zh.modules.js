// The words for opening a user's node module, in Chinese.

/** @satisfies {import("./keys.js").Chinese<typeof import("./en.modules.js").default>} */
export default {
  "module.title": "本次运行需要模块“{name}”",
  "module.what":
    "节点的代码是一个 WebAssembly 文件，链接和场景中只有它的名称。请选择该 .wasm 文件，或把它拖到这里。如果运行是别人发来的，请向对方索取文件。",
  "module.private": "文件不会上传，只在本浏览器的沙箱中运行。",
  "module.choose": "选择文件…",
  "module.cancel": "取消",
  "module.missing": "本次运行需要模块“{name}”的文件。",
  "module.other": "{file} 是另一个模块“{name}”。",
  "module.otherBuild": "{file} 是“{name}”的另一次构建，行为可能不同。它的 SHA-256 是 {hash}。",
  "module.refused": "{file} 无法作为模块打开：{why}",
};
