// `consensus-playground/inline` as installed from git: the element, which fetches its files from the application. In the
// packed package a script with all files inside takes this place (xtask/npm.mjs).

export * from "../pkg/npm/element.js";
