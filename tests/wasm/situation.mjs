// The situation of a run, in English.

/** PBFT doubles its timeout with each view, and can need 16 s to settle. */
const WAIT_MS_MAX = 20_000;

/** Does all experiments. If `settles`, the run first plays on until it has settled. */
export function situationOf(playground, settles = false) {
  const endMs = playground.cursor().nowMs + WAIT_MS_MAX;
  for (;;) {
    const { sentences, failure, isSettled, isPending } = playground.situation(false);
    if (isPending || (settles && !isSettled && playground.cursor().nowMs < endMs && playground.forward())) continue;
    return { text: sentences.join(" "), failure };
  }
}
