// The format of `Playground.diagram`: a row of numbers for each action.

/** Numbers per action. */
export const ROW = 9;
/** The columns of a row. */
export const AT_MS = 0,
  CODE = 1,
  A = 2,
  B = 3,
  KIND = 4,
  MESSAGE = 5,
  SENT = 6,
  FLAGS = 7,
  VIOLATED = 8;

/** A flag: the action broke an invariant. */
export const FLAG_VIOLATED = 1;
/** Set where some link is cut after the action. */
export const FLAG_CUT = 2;

/** The kinds of action, by the numbers that the core gives them. */
export const Code = Object.freeze({
  WAIT: 0,
  DELIVER: 1,
  DROP: 2,
  DUPLICATE: 3,
  DELAY: 4,
  FIRE: 5,
  CRASH: 6,
  RESTART: 7,
  PAUSE: 8,
  RESUME: 9,
  LOSE_DISK: 10,
  HOLD_DISK: 11,
  SYNC_DISK: 12,
  CUT: 13,
  PARTITION: 14,
  HEAL: 15,
  HEAL_ALL: 16,
  CLOCK_RATE: 17,
  CLOCK_JUMP: 18,
  SET_RULE: 19,
  INVOKE: 20,
  RETRY: 21,
  GIVE_UP: 22,
  COMMAND: 23,
  SET_RULE_AT: 24,
  CORRUPT: 25,
  PLAIN_COMMAND: 27,
  NODE_ACTION: 28,
  FAIL_SITE: 32,
  RECOVER_SITE: 33,
});
