// Fewer cases for `cargo xtask test --quick`, as in tests/common/sample.rs.

export const IS_QUICK = process.env.PLAYGROUND_QUICK !== undefined;
const STEP = IS_QUICK ? 10 : 1;

/** All of these cases, or in a quick run every tenth. @template T @param {T[]} cases */
export const sample = (cases) => cases.filter((_, place) => place % STEP === 0);

/** A lower bound on what all cases yield, for a sample of them. @param {number} least */
export const scaled = (least) => (IS_QUICK ? least / STEP / 2 : least);
