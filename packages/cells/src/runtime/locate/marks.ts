/**
 * Finds the position of an error in WebKit, whose stacks have no positions for functions that were made from text. An
 * error there knows only the line at which it was created: not the cell, and not the call that led into the library.
 *
 * A chain is deterministic, so a failed one runs again with marks in its code. Outputs and messages come from the first
 * run, and a chain that succeeds pays nothing.
 *
 * - The code of each cell begins at a different line, so the line of an error also names its cell.
 * - Each call notes its position while it runs. This also keeps WebKit from dropping the caller in a tail call.
 */
import type { Frame } from "../stack.ts";
import { findSites } from "./sites.ts";
import { type Addition, applyAdditions } from "../additions.ts";

export type Marks = {
  /** The functions that marked code calls, by their names in it. */
  readonly scope: ReadonlyMap<string, unknown>;
  /** The code of a cell with marks. `above` is the number of lines that the engine counts before it. */
  mark(code: string, place: number, above: number): string;
  /** The innermost position in a cell at which an error arose, as an engine would report it for the unmarked code. */
  findFrame(error: unknown): Frame | null;
  /** The calls that have not returned, innermost first. After an error, these are its callers. */
  openCalls(): Frame[];
};

/** The first cell begins after this many lines, so that a line in a text that a cell evaluates is in no cell. */
const firstLine = 10_000;

/** Marks make a tight loop slower. This many take under a second, and the time limit of a run is five. */
const mostMarks = 20_000_000;

const enter = "lightcone$enter";
const leave = "lightcone$leave";

type Marked = {
  readonly place: number;
  readonly code: string;
  readonly above: number;
  readonly padding: number;
  readonly additions: readonly Addition[];
  readonly text: string;
};

export function openMarks(): Marks {
  const cells: Marked[] = [];
  const calls: { readonly cell: number; readonly at: number; readonly owner: number }[] = [];
  let nextLine = firstLine;
  // A call that throws never leaves, so the innermost call is still open when the error arrives.
  const open: number[] = [];
  let depth = 0;
  let count = 0;
  const entering = (call: number): number => {
    if ((count += 1) > mostMarks) throw new RangeError("The search for the position takes too long.");
    open[depth] = call;
    return depth++;
  };
  const leaving = (outer: number, value: unknown): unknown => {
    depth = outer;
    return value;
  };

  return {
    scope: new Map<string, unknown>([
      [enter, entering],
      [leave, leaving],
    ]),
    mark(code, place, above) {
      const additions = findSites(code)
        .flatMap(({ start, end, at, owner }) => [
          {
            offset: start,
            text: ` ${leave}(${enter}(${calls.push({ cell: cells.length, at, owner }) - 1}),`,
          },
          { offset: end, text: ")" },
        ])
        .sort((a, b) => a.offset - b.offset);
      const text = applyAdditions(code, additions);
      const padding = nextLine;
      cells.push({ place, code, above, padding, additions, text });
      nextLine += code.split("\n").length;
      depth = 0;
      return "\n".repeat(padding) + text;
    },
    openCalls() {
      const all = open
        .slice(0, depth)
        .map((call) => calls[call]!)
        .reverse();
      // A call is open while its arguments are evaluated, so only the innermost one in each function is a caller.
      return all
        .filter(({ cell, owner }, i) => cell !== all[i - 1]?.cell || owner !== all[i - 1]?.owner)
        .slice(0, 100)
        .map(({ cell, at }) => toFrame(cells[cell]!, at));
    },
    findFrame(error) {
      try {
        const { line, cause } = error as Record<string, unknown>;
        if (count > mostMarks || typeof line !== "number") return null;
        // The kernel wraps the error of a handler that changes its state.
        const created = findCreationFrame(cells, error) ?? findCreationFrame(cells, cause);
        const call = calls[open[depth - 1] ?? -1];
        return created ?? (call === undefined ? null : toFrame(cells[call.cell]!, call.at));
      } catch {
        return null; // reading an error may run code of the cell
      }
    },
  };
}

/** The position at which an error was created, if that is in a cell. Code of the library has a `sourceURL`. */
function findCreationFrame(cells: readonly Marked[], error: unknown): Frame | null {
  const { sourceURL, line, column } = Object(error) as Record<string, unknown>;
  if ((sourceURL ?? "") !== "" || typeof line !== "number" || typeof column !== "number") return null;
  const cell = cells.findLast(({ above, padding }) => line > above + padding);
  if (cell === undefined) return null;
  const before = cell.text.split("\n").slice(0, line - cell.above - cell.padding - 1);
  let offset = before.reduce((sum, { length }) => sum + length + 1, 0) + column - 1;
  for (const added of cell.additions)
    if (added.offset < offset) offset = Math.max(added.offset, offset - added.text.length);
  return toFrame(cell, offset);
}

function toFrame({ place, code, above }: Marked, offset: number): Frame {
  const lines = code.slice(0, offset).split("\n");
  return { cell: place, line: above + lines.length, column: lines.at(-1)!.length + 1 };
}
