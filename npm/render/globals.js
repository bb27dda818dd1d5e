// Stubs of the browser globals that the page's code reads. Nothing is played here, so animation frames never fire.

for (const [name, value] of Object.entries({
  window: globalThis,
  // The comparison view imports its menus, which need these methods although they are never opened.
  document: { addEventListener() {}, createTreeWalker() {} },
  location: { search: "" },
  navigator: { languages: [] },
  localStorage: null,
  matchMedia: () => ({ matches: true }),
  requestAnimationFrame: () => 0,
}))
  Object.defineProperty(globalThis, name, { value, configurable: true });
