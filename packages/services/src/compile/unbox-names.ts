import { parse } from "acorn";
import type { Change } from "./edits.ts";
import { rewriteFreeNames } from "./free-names.ts";
import type { Node } from "./tree.ts";

/** Lets the body of a function read `name.value` wherever it uses one of these free names. */
export function unboxNames(code: string, names: readonly string[]): { code: string; changes: Change[] } {
  const program = parse(code, { ecmaVersion: "latest", allowReturnOutsideFunction: true }) as unknown as Node;
  const slices = rewriteFreeNames(code, program, {
    declared: [],
    replace: ({ name }) => (names.includes(name) ? `${name}.value` : null),
  });
  const changes: Change[] = [];
  for (let offset = 0; offset < code.length; offset++) {
    const { length } = slices.slice(offset, offset + 1);
    if (length !== 1) changes.push([offset, offset + 1, length]);
  }
  return { code: slices.slice(0, code.length), changes };
}
