// The page's names for the types of the core's answers. The types are generated from the Rust ones
// (crates/web/src/types.rs); this file has only the page's additions, and the numeric encoding of messages.

/**
 * A text by language. A title may be missing in a language for which nobody wrote one.
 * @typedef {Partial<import("../../crates/web/types/types.js").LanguageWords>} Words
 */
/** @typedef {import("../../crates/web/types/types.js").Field} Field */
/** @typedef {import("../../crates/web/types/types.js").LogCell} LogCell */
/** @typedef {import("../../crates/web/types/types.js").LogView} LogView */
/** @typedef {import("../../crates/web/types/types.js").NodeView} NodeView */
/** @typedef {import("../../crates/web/types/types.js").NextView} NextAction */
/** @typedef {import("../../crates/web/types/types.js").TimerFrame} TimerState */
/** @typedef {import("../../crates/web/types/types.js").NodeFrame} NodeState */
/** @typedef {import("../../crates/web/types/types.js").ClientFrame} ClientState */
/** @typedef {import("../../crates/web/types/types.js").CursorView} Cursor */
/** @typedef {import("../../crates/web/types/types.js").LastView} LastAction */
/** @typedef {import("../../crates/web/types/types.js").CheckState} Check */
/** @typedef {import("../../crates/web/types/types.js").RuleState} RuleState */
/** @typedef {import("../../crates/web/types/types.js").NoteView} Note */
/** @typedef {import("../../crates/web/types/types.js").LabelView} MessageLabel */
/** @typedef {import("../../crates/web/types/types.js").Tone} Tone */
/** @typedef {import("../../crates/web/types/types.js").MessageKind} MessageKind */
/** @typedef {import("../../crates/web/types/types.js").Quorum} Quorum */
/** @typedef {import("../../crates/web/types/types.js").Formula} Formula */
/** @typedef {import("../../crates/web/types/types.js").Meter} Meter */
/** @typedef {import("../../crates/web/types/types.js").About} About */
/** @typedef {import("../../crates/web/types/types.js").MetricsView} Metrics */

/**
 * A Rust enum whose variants carry values, represented as an object with one key: the variant's name.
 * @template T
 * @typedef {{[Name in T extends unknown ? keyof T : never]?: Extract<T, Record<Name, unknown>>[Name]}} OneOf
 */

/**
 * An error from the core, or from the page itself, in which case it has no line number. `phrase` is the message as a
 * translatable template with its values.
 * @typedef {import("../i18n/phrase.js").Phrase} Phrase
 * @typedef {import("../../crates/web/types/types.js").SessionError} SessionError
 * @typedef {Omit<SessionError, "line" | "column"> & Partial<SessionError> & {phrase?: Phrase}} CoreError
 */

/**
 * @typedef {import("../../crates/web/types/types.js").Setting} SettingOfRust
 * @typedef {Omit<SettingOfRust, "range"> & {range: OneOf<SettingOfRust["range"]>}} Setting
 * @typedef {import("../../crates/web/types/types.js").Descriptor} DescriptorOfRust
 */

/**
 * A protocol's descriptor. In a language other than English it also has `letter`, the prefix of epoch numbers (the “T”
 * of “T2”), and `names`, the translated names of its ids.
 * @typedef {Omit<DescriptorOfRust, "settings"> & {settings: Setting[], letter?: string, names?: Record<string, string>}} Descriptor
 * @typedef {{id: string, protocol: string, protocolTitle: string, subject: string, part?: string, title: Words,
 *   about: Words, unlisted?: true}} ScenarioEntry
 * @typedef {{type: string, [key: string]: any}} Action
 */

/** @typedef {import("./playground.js").Playground} Playground */

/** @typedef {{playground: Playground, descriptor: Descriptor, about: About, frame: Frame}} Run */

/**
 * The page's copy of a run's state at one step, as held in `app.run.frame`.
 * @typedef {{cursor: Cursor, nodes: NodeState[], figure: import("../../crates/web/types/picture.js").Picture, clients: ClientState[], messages: Int32Array,
 *   cuts: number[][], last: LastAction, note: Note|null, checks: Check[], rules: RuleState[],
 *   notableRulesOff?: number, next: NextAction|null, remark?: string}} Frame
 */

/**
 * @typedef {null | {type: "node", node: number} | {type: "message", id: number}
 *   | {type: "client", client: number}} Selection
 */

/** The count of numbers per message in `frame.messages`. The offsets of a message's fields follow. */
export const MESSAGE_STRIDE = 9;
export const MESSAGE = Object.freeze({
  id: 0,
  from: 1,
  to: 2,
  kind: 3,
  sentMs: 4,
  dueMs: 5,
  lost: 6,
  dead: 7,
  sentIndex: 8,
});

/** Endpoints from this number on are clients. */
export const CLIENT_BASE = 1000;

/** The message kinds that every protocol shares: client requests and the replies to them. */
export const KIND_REQUEST = 200;
export const KIND_REPLY = 201;
