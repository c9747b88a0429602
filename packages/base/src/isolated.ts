/** Keeps text from right to left in its order, by Unicode's isolates (UAX #9). They work in HTML, SVG and plain text alike. */

const LEFT_TO_RIGHT = "\u2066";
const RIGHT_TO_LEFT = "\u2067";
const END = "\u2069";

/** The blocks that Unicode reserves for scripts from right to left. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** The inside of a quotation. A straight mark after a letter is part of a Hebrew abbreviation. */
const quotation = /(?<=“)[^“”\u2066-\u2069]+(?=”)|(?<=(?:^|[\s([])")[^"\u2066-\u2069]+(?=")/gu;
const requestLine = /(?<![^\s“"])(?:[A-Z]{3,7} )?\/[^\s“”"\u2066-\u2069]*[\p{L}\p{M}\p{N}]/gu;
const marks = /[\u2066\u2067\u2069]/g;
const word = /\p{L}[\p{L}\p{M}]*/gu;

/**
 * A text that keeps its own direction wherever it is put, and does not disturb its neighbors. So do its quotations and paths, and
 * the value in `name: value`. A text without letters from right to left stays as it is, and so does one in which all of them are
 * isolated. Isolate a value after shortening it, and only for display.
 */
export function isolated(text: string): string {
  if (!isExposed(text)) return text;
  const whole = text.replace(quotation, isolated).replace(requestLine, isolatedPath);
  if (!isExposed(whole)) return whole;
  const name = whole.slice(0, whole.indexOf(": ") + 1);
  if (name !== "" && !isExposed(name) && isBalanced(name))
    return `${name} ${enclosed(whole.slice(name.length + 1))}`;
  return enclosed(whole);
}

/** A composed sentence as it is stored or printed. */
export const withoutIsolates = (text: string): string => text.replace(marks, "");

const isExposed = (text: string) => rightToLeft.test(text) && rightToLeft.test(outsideOfIsolates(text));

/** The segments of a path follow each other from left to right, in any script. */
function isolatedPath(path: string): string {
  const segments = path.replace(/[^/?&= ]+/g, (one) => (rightToLeft.test(one) ? enclosed(one) : one));
  return LEFT_TO_RIGHT + segments + END;
}

/** Most words decide the direction, because a Hebrew sentence may begin with a Latin name. */
function enclosed(text: string): string {
  const words = outsideOfIsolates(text).match(word) ?? [];
  const count = words.filter((one) => rightToLeft.test(one)).length;
  const half = words.length / 2;
  const isRightToLeft = count === half ? rightToLeft.test(words[0] ?? "") : count > half;
  return (isRightToLeft ? RIGHT_TO_LEFT : LEFT_TO_RIGHT) + text + END;
}

function outsideOfIsolates(text: string): string {
  let depth = 0;
  let outside = "";
  for (const character of text) {
    if (character === LEFT_TO_RIGHT || character === RIGHT_TO_LEFT) depth++;
    else if (character === END) depth = Math.max(0, depth - 1);
    else if (depth === 0) outside += character;
  }
  return outside;
}

/** The isolates that are still open at the end of a text; null if the text ends one that it has not begun. */
function openIn(text: string): string | null {
  let open = "";
  for (const mark of text.match(marks) ?? []) {
    if (mark === END && open === "") return null;
    open = mark === END ? open.slice(0, -1) : open + mark;
  }
  return open;
}

/** Whether each isolate of a text begins and ends in it, so that none can affect what follows. */
export const isBalanced = (text: string): boolean => openIn(text) === "";

/** The beginning of a text, with an end for each isolate that the cut has left open. */
export const withIsolatesClosed = (text: string): string => text + END.repeat(openIn(text)?.length ?? 0);

/** The lines of one text, each of which can be drawn alone: an isolate ends with its line, and begins again on the next. */
export function withIsolatesPerLine(lines: readonly string[]): string[] {
  let open = "";
  return lines.map((line) => {
    const continued = open + line;
    open = openIn(continued) ?? "";
    return withIsolatesClosed(continued);
  });
}
