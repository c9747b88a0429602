/** Keeps a sentence that consists of several messages in one language, although a translation lacks some of them. */

type Draft = {
  /** "marked" makes each missing message look different, and "english" ignores the translation. */
  readonly kind: "usual" | "marked" | "english";
  /** The language that has lacked a message; null if none has. */
  lackingLanguage: string | null;
};

/** The sentence that is being written. Its parts come from many functions and several areas, and all of them see it here. */
let draft: Draft | null = null;

/** The sentences that have become English, by the language that lacked a message. A complete language has none. */
const fallbacks = new Map<string, Set<string>>();

/**
 * Returns the text of `write`. If the text needs a message that its language lacks, `write` runs again, and every translator
 * answers in English. So `write` must have no side effects, and must itself ask for all parts of the text. Calls may be nested.
 */
export function inOneLanguage(write: () => string): string {
  if (draft !== null && draft.kind !== "usual") return write();
  const usual: Draft = { kind: "usual", lackingLanguage: null };
  const text = writeAs(usual, write);
  const language = usual.lackingLanguage;
  // The missing message may belong to a part that `write` has left out.
  if (language === null || writeAs({ ...usual, kind: "marked" }, write) === text) return text;
  const english = writeAs({ ...usual, kind: "english" }, write);
  fallbacks.set(language, (fallbacks.get(language) ?? new Set<string>()).add(english));
  if (draft !== null) draft.lackingLanguage = language;
  return english;
}

function writeAs(own: Draft, write: () => string): string {
  const outer = draft;
  draft = own;
  try {
    return write();
  } finally {
    draft = outer;
  }
}

export const isWritingEnglish = (): boolean => draft?.kind === "english";

/** A translator passes the English text of each message that its language lacks through this function. */
export function asMissing(text: string, language: string): string {
  if (draft === null) return text;
  draft.lackingLanguage = language;
  return draft.kind === "marked" ? `*${text}*` : text;
}

export const isFallback = (text: string, language: string): boolean =>
  fallbacks.get(language)?.has(text) ?? false;
