export * from "../pkg/consensus_playground.js";
export { default } from "../pkg/consensus_playground.js";

// The core's classes name it, and an application's `lib` need not have it.
declare global {
  interface SymbolConstructor {
    readonly dispose: unique symbol;
  }
}
