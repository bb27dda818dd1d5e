// The words for opening a user's node module, in English.

export default {
  "module.title": "This run needs the module “{name}”",
  "module.what":
    "Its nodes are a WebAssembly file, which links and scenarios only name. Choose the .wasm file, or drop it here. If you were sent this run, ask the sender for it.",
  "module.private": "The file is not uploaded. It runs in a sandbox in this browser.",
  "module.choose": "Choose the file…",
  "module.cancel": "Cancel",
  "module.missing": "The run needs the file of the module “{name}”.",
  "module.other": "{file} holds another module, “{name}”.",
  "module.otherBuild": "{file} is another build of “{name}”, which may behave differently. Its SHA-256 is {hash}.",
  "module.refused": "{file} cannot be opened as a module: {why}",
};
