// The browser's globals that the state of a page reads. Nothing here plays, so no animation frame ever comes.

for (const [name, value] of Object.entries({
  window: globalThis,
  // A comparison imports its menus, which stay closed.
  document: { addEventListener() {}, createTreeWalker() {} },
  location: { search: "" },
  navigator: { languages: [] },
  localStorage: null,
  matchMedia: () => ({ matches: true }),
  requestAnimationFrame: () => 0,
}))
  Object.defineProperty(globalThis, name, { value, configurable: true });
