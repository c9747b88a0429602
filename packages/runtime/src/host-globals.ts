import type { Prepared } from "./prepare.ts";
import { absentGlobals } from "./realm/absent.ts";
import { intrinsicNames } from "./realm/intrinsics.ts";
import type { Realm } from "./realm/realm.ts";
import type { CellError } from "./result.ts";

/** The globals that are the same in the page and in the bare realm in which answers are graded. */
const portable = new Set([
  ...intrinsicNames,
  ...absentGlobals.keys(),
  ..."globalThis undefined NaN Infinity eval isFinite isNaN parseFloat parseInt".split(" "),
  ..."decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape".split(" "),
  ..."console self structuredClone TextEncoder TextDecoder".split(" "),
]);

/** The first use of another global by the cell `answer`, such as `URL` or `name`. It would pass here and fail when it is graded. */
export function hostGlobalError(cells: readonly Prepared[], answer: string, realm: Realm): CellError | null {
  const isDefined = (name: string) =>
    cells.some(
      ({ transpiled, shares }) => shares(name) && transpiled.cell.declares.some((each) => each.name === name),
    );
  const references = cells.find(({ transpiled }) => transpiled.id === answer)?.transpiled.cell.references;
  const use = references?.find(
    ({ name, meaning }) => meaning === "value" && name in realm && !portable.has(name) && !isDefined(name),
  );
  if (use === undefined) return null;
  return {
    kind: "name",
    cell: answer,
    line: use.line,
    column: use.column,
    message: `An answer cannot use the global \`${use.name}\`.`,
    hint: "It is not part of JavaScript itself, and is missing where answers are graded. Define it in your answer.",
  };
}
