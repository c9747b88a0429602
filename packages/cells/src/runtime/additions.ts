/** Adds text to the compiled code of a cell. Each list of additions is in the order of their offsets. */
import { replaceCode, type Transpiled } from "./transpile.ts";

/** A text that is added before the character at this offset. It has no line break, so all lines stay. */
export type Addition = { readonly offset: number; readonly text: string };

/** The same cell with these additions. Its errors keep their positions in the source. */
export function addCode(transpiled: Transpiled, additions: readonly Addition[]): Transpiled {
  const changes = additions.map(({ offset, text }) => [offset, offset, text.length] as const);
  return replaceCode(transpiled, applyAdditions(transpiled.code, additions), changes);
}

export function applyAdditions(code: string, additions: readonly Addition[]): string {
  let result = "";
  let end = 0;
  for (const { offset, text } of additions) {
    result += code.slice(end, offset) + text;
    end = offset;
  }
  return result + code.slice(end);
}
