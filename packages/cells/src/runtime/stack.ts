/** A position in the code of a cell, as the engine counts: line and column of the compiled function, from 1. */
export type Frame = { readonly cell: number; readonly line: number; readonly column: number | null };

/** The name under which the engine knows the code of a cell. `place` is the cell's index in the chain. */
export const toSourceUrl = (place: number): string => `lightcone-cell-${place}`;

/**
 * A line of a stack trace in the code of a cell. In V8 it is `    at step (lightcone-cell-2:3:5)`, in Firefox and
 * WebKit `step@lightcone-cell-2:3:5`. In code that the cell evaluated, Firefox writes
 * `@lightcone-cell-2 line 3 > eval:1:1`.
 */
const frame = /^(?:\s+at |[^@]*@).*?lightcone-cell-(\d+)(?::(\d+):(\d+)| line (\d+))/;

/** The innermost frame in the code of a cell, or null. */
export function findInnermostFrame(stack: string): Frame | null {
  for (const line of stack.split("\n")) {
    const found = frame.exec(line);
    if (found === null) continue;
    const [, cell, at, column, inEval] = found;
    return {
      cell: Number(cell),
      line: Number(at ?? inEval),
      column: column === undefined ? null : Number(column),
    };
  }
  return null;
}

/** All frames in the code of cells, innermost first. */
export const parseFrames = (stack: string): Frame[] =>
  stack.split("\n", 200).flatMap((line) => findInnermostFrame(line) ?? []);

/** The frames of an error; none if reading its stack throws. */
export function readFrames(error: unknown): Frame[] {
  try {
    return parseFrames((error as { stack: string }).stack);
  } catch {
    return [];
  }
}

/**
 * The innermost frame in the code of a cell that occurs again, or null. In a recursion, this is a call. The innermost
 * frame itself is a call or the head of the function, depending on what the engine has optimized.
 */
function findRecursiveCall(stack: string): Frame | null {
  const lines = stack.split("\n", 100);
  return findInnermostFrame(lines.filter((line, at) => lines.includes(line, at + 1)).join("\n"));
}

/**
 * The position at which an error was created, from its stack. WebKit does not name functions that were made from text,
 * but the error has the innermost `line`, which then belongs to the running cell. Reading an error may run code of the
 * cell; if that throws, the position is unknown.
 */
export function findErrorFrame(error: unknown, running: number, isOverflow = false): Frame | null {
  try {
    const { stack, sourceURL, line, column } = error as Record<string, unknown>;
    const found =
      typeof stack === "string"
        ? ((isOverflow ? findRecursiveCall(stack) : null) ?? findInnermostFrame(stack))
        : null;
    if (found !== null || typeof line !== "number" || (sourceURL ?? "") !== "") return found;
    return { cell: running, line, column: typeof column === "number" ? column : null };
  } catch {
    return null;
  }
}
