/**
 * Makes the core keep the state before the present step, as it does on every seek. After `forward` alone, each call of
 * `last` or `inspect` replays up to hundreds of steps to find that state.
 * @param {import("../../www/core/types.js").Playground} playground
 */
export function keepPrevious(playground) {
  const { branch, index } = playground.cursor();
  playground.seek(branch, index);
}
