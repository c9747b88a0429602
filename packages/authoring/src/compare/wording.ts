/**
 * Distinguishes a reworded sentence of the library from a changed result. In doubt, a text has changed. Only the recordings of
 * other releases need this: their cells may have printed our sentences, without any fields. See also `released-text.ts` in `base`.
 */
import { diffComm } from "node-diff3";
import { isLibraryPair, quotesLibrary } from "./library-text.ts";

/** The words and the pairs of adjacent words in the author's code. */
export type Vocabulary = ReadonlySet<string>;

const tokensOf = (text: string): string[] =>
  text.match(/-?\d+(?:[.,]\d+)*|[\p{L}\d_]+(?:-[\p{L}\d]+)*|[^\s.,;:'"`“”’()]/gu) ?? [];
const pairAt = (tokens: readonly string[], at: number) => `${tokens[at]} ${tokens[at + 1]}`.toLowerCase();

export function vocabularyOf(code: string): Vocabulary {
  const tokens = tokensOf(code.replace(/\\[nt]/g, " ").toLowerCase());
  return new Set(tokens.flatMap((token, at) => [token, pairAt(tokens, at)]));
}

/** Whether a text has several words that the author's code does not have. */
const hasOtherWords = (text: string, own: Vocabulary): boolean =>
  tokensOf(text).filter((token) => /^\p{Ll}{2,}$/u.test(token) && !own.has(token)).length >= 2;

const negation = /^(?:no|not|none|never|nothing|nobody|cannot)$/i;
const outcome =
  /^(?:ok|(?:il)?legal|(?:in)?valid|unknown|holds?|violate[sd]|broken|fail(?:s|ed)|pass(?:es|ed)|exhaustive|(?:in)?complete|linearizable|serializable|true|false|null|undefined|lost|delivered|committed|aborted|a?synchronous|partially|ms)$/i;

/** The parts of a sentence that state its result: numbers, names, quotations, symbols, negations and verdicts. */
function factsOf(text: string): string[] {
  const plain = text.replace(/(?:^|[.:] )(?:The|This|That|An|It|Its|Every|Each|There)\b/g, (start) =>
    start.toLowerCase(),
  );
  const facts = tokensOf(plain).flatMap((token) => {
    if (negation.test(token)) return ["not"];
    return outcome.test(token) || !/^\p{Ll}+$/u.test(token) ? [token] : [];
  });
  return [...facts, ...(text.match(/["“][^"“”]*["”]/g) ?? []).map((quoted) => quoted.slice(1, -1))];
}

/** A new wording may repeat a number or a name, but it neither adds nor drops one. */
function hasSameFacts(before: string, now: string): boolean {
  const facts = factsOf(before);
  const repeatable = new Set(facts.filter((fact) => fact !== "not"));
  let next = 0;
  for (const fact of factsOf(now)) {
    if (fact === facts[next]) next += 1;
    else if (!repeatable.has(fact)) return false;
  }
  return next === facts.length;
}

/** The start of a remark that the library appends to the sentence of an exploration. */
const remark = /; (?:not covered|assumed but not guaranteed|second search): /g;
/** Earlier releases had this remark in the middle of that sentence. */
const formerRemark = "; what must come about was not asked";

const withoutRemarks = (text: string) => text.replace(formerRemark, "").split(remark, 1)[0]!;

/** A line without the remarks that its recording lacks. The cell may have printed results of its own after them. */
function withoutNewRemarks(before: string, now: string): string {
  const at = [...now.matchAll(remark)][before.match(remark)?.length ?? 0]?.index;
  if (at === undefined) return now;
  const head = now.slice(0, at);
  return before.startsWith(head) && now.endsWith(before.slice(at)) ? before : head;
}

/** The number of tokens on each side of a difference that must come from the library too. */
const context = 3;

/** Whether two texts differ only in the library's words. */
export function isReworded(before: string, now: string, own: Vocabulary): boolean {
  const old = before.replaceAll(formerRemark, "").split("\n");
  const lines = now.split("\n");
  return (
    old.length === lines.length &&
    old.every((line, at) => isLineReworded(line, withoutNewRemarks(line, lines[at]!), own))
  );
}

/** The looser rule for a field that only explains other fields: the library may write it anew, if it keeps all numbers. */
export function isRewritten(before: string, now: string, own: Vocabulary): boolean {
  const old = withoutRemarks(before);
  const text = withoutRemarks(now);
  if (old === text) return true;
  const numbers = new Set(text.match(/\d+/g));
  const oldWords = new Set(tokensOf(old));
  return (
    (old.match(/\d+/g) ?? []).every((number) => numbers.has(number)) &&
    hasOtherWords(
      tokensOf(text)
        .filter((token) => !oldWords.has(token))
        .join(" "),
      own,
    ) &&
    quotesLibrary(text)
  );
}

function isLineReworded(before: string, now: string, own: Vocabulary): boolean {
  if (before === now) return true;
  if (!hasOtherWords(now, own) || !hasSameFacts(before, now) || !quotesLibrary(now)) return false;
  const old = tokensOf(before);
  const tokens = tokensOf(now);
  let end = 0;
  let kept = 0;
  for (const { common, buffer2: added = [] } of diffComm(old, tokens)) {
    const start = end;
    end += (common ?? added).length;
    kept += common?.length ?? 0;
    if (common) continue;
    const isOwn =
      added.every((token) => own.has(token.toLowerCase())) &&
      [start - 1, end - 1].some((at) => own.has(pairAt(tokens, at)));
    const isComputed = added.some(
      (token, at) =>
        !isLibraryPair(tokens[start + at - 1], token) && !isLibraryPair(token, tokens[start + at + 1]),
    );
    if (
      isOwn ||
      isComputed ||
      !hasOtherWords(tokens.slice(Math.max(0, start - context), end + context).join(" "), own)
    )
      return false;
  }
  return kept >= context && kept * 2 >= Math.min(old.length, tokens.length); // otherwise it is another sentence
}
