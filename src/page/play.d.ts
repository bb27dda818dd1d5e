export type Words = { en: string; zh: string };
export type MoveView = { id: string; title: Words; isPossible: boolean };
export type GoalView = { id: string; title: Words; hint: Words; reachedAt: number | null };
export type PlayView = { moves: MoveView[]; goals: GoalView[]; setback: Words | null; isPending: boolean };
