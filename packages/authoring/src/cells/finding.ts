import type { LessonCell, LessonIR } from "@lightcone/mdx";
import { maskCommentsAndLiterals, maskComments } from "@lightcone/cells";
import type { Setting } from "@lightcone/cells/input-values";
import { toPlace } from "@lightcone/cells/patterns";
import { inCell } from "./in-cell.ts";
import type { Problem } from "../course/problem.ts";

/** A problem of a scene. `at` leads to its place in the source: an option, and optionally a quoted name after it. */
export type Finding = Pick<Problem, "message" | "hint" | "details" | "cause" | "stage" | "severity"> & {
  readonly at: readonly [option: string, name?: string];
};

/** `cells` are the scene's own cell, and then those that it needs. An option that none spells out is reported at the first. */
export function placed(lesson: LessonIR, cells: readonly LessonCell[], { at, ...words }: Finding): Problem {
  const [option, name] = at;
  const key = new RegExp(`(?<=[{,.]\\s*|^\\s*)${option}\\s*[:(,}]`, "m");
  const quoted = name === undefined ? "" : JSON.stringify(name);
  const withKey = cells.filter(({ source }) => key.test(maskCommentsAndLiterals(source)));
  const cell = withKey.find(({ source }) => maskComments(source).includes(quoted)) ?? withKey[0] ?? cells[0]!;
  const start = Math.max(0, maskCommentsAndLiterals(cell.source).search(key));
  const offset = Math.max(start, maskComments(cell.source).indexOf(quoted, start));
  return inCell(lesson, cell, toPlace(cell.source, offset), words);
}

/** A play as an author would write it in `solution`. */
export function playText(changed: Setting, script: readonly string[] = []): string {
  const values = Object.entries(changed).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const set = values.length === 0 ? [] : [`{ set: { ${values.join(", ")} } }`];
  return `[${[...set, ...script.map((step) => JSON.stringify(step))].join(", ")}]`;
}
