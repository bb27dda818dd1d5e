// Written from the Rust types by their tests; do not edit.
export type CellChange = { id: string, old: Phrase, new: Phrase };
export type CitedRule = { id: string, isMissed: boolean };
export type Phrase = string | { template: string, values: Array<Phrase> };
export type StepSentence = { index: number, text: Phrase, marked: Phrase | null, rules: Array<CitedRule>, changes: Array<CellChange>, isSignificant: boolean, violation: Phrase | null };
