/**
 * Finds the globals and methods that async code lacks, although it catches their errors. Checking each call in advance would
 * slow every run and change the messages of its errors. So an error gives only a clue, which the cell's code must confirm.
 */
import { countAsPrint } from "../console.ts";
import { findUndefinedName } from "../failure.ts";
import { formatError, isError } from "../inspect/class-name.ts";
import { getAbsentName } from "../realm/absent.ts";
import type { CaughtName, RunRequest } from "../result.ts";
import { type Frame, findErrorFrame } from "../stack.ts";
import { type Use, findUses } from "./uses.ts";

export type CaughtNames = {
  /** Takes an error that a service has caught. */
  add(error: unknown): void;
  /** The field for a result: one entry for each line and name, in the order of the chain. It is missing if there are none. */
  field(): { readonly caughtNames?: readonly CaughtName[] };
};

/** `word` is the last part of the name. */
type Clue = Pick<CaughtName, "kind"> & { readonly word: string; readonly frame: Frame | null };

const mostClues = 50;

/** The cell of a frame in WebKit, whose errors know only their line. */
const unknownCell = -1;

/**
 * `linesAbove` gives the number of lines that the engine counts before the code of a cell. `onChange` gets the whole list
 * whenever it grows.
 */
export function openCaughtNames(
  { chain, listsCaughtNames }: RunRequest,
  linesAbove: () => number,
  onChange: (names: readonly CaughtName[]) => void,
): CaughtNames {
  const clues = new Set<string>();
  const found = new Set<Use>();
  let uses: Use[][] | undefined;
  let caughtNames: readonly CaughtName[] = [];

  function follow(clue: Clue): void {
    uses ??= chain.map(findUses);
    const meant = matchUse(clue, uses, linesAbove());
    if (meant === undefined || found.has(meant)) return;
    found.add(meant);
    caughtNames = uses
      .flat()
      .filter((use) => found.has(use))
      .map(({ kind, name, cell, line }) => ({ kind, name, cell, line }));
    onChange(caughtNames);
  }

  return {
    add(error) {
      const clue = listsCaughtNames ? readClue(error) : null;
      if (clue === null) return;
      countAsPrint();
      try {
        const key = JSON.stringify(clue);
        if (clues.has(key) || clues.size >= mostClues) return;
        clues.add(key);
        follow(clue);
      } catch {
        // The cell has broken built-in objects that the parser needs.
      }
    },
    field: () => (caughtNames.length > 0 ? { caughtNames } : {}),
  };
}

/** All engines say `a.b is not a function`. For `new a.B()`, WebKit says `undefined is not a constructor (evaluating 'new a.B()')`. */
const notFunction = [
  /^TypeError: .* is not a constructor \(evaluating 'new (?:[\w$]+\.)*([\w$]+)/,
  /^TypeError: .*?([\p{ID_Continue}$]+) is not a (?:function|constructor)/su,
];

function readClue(error: unknown): Clue | null {
  try {
    if (!isError(error)) return null;
    const text = formatError(error).slice(0, 500);
    const name = getAbsentName(error) ?? findUndefinedName(text);
    const word = name ?? notFunction.map((pattern) => pattern.exec(text)?.[1]).find(Boolean);
    if (word === undefined) return null;
    return {
      kind: name === undefined ? "notFunction" : "undefined",
      word,
      frame: findErrorFrame(error, unknownCell),
    };
  } catch {
    return null; // reading an error may run code of the cell
  }
}

/** The place in the code that a clue means. `uses` has the order of the chain. */
function matchUse({ kind, word, frame }: Clue, uses: readonly Use[][], above: number): Use | undefined {
  // The reader's code usually comes after the code of the lesson.
  const inCells = uses[frame?.cell ?? unknownCell] ?? uses.toReversed().flat();
  const candidates = inCells.filter((use) => use.kind === kind && use.word === word);
  // WebKit has no line for the error of an absent name. Every use of that name fails, so we report the first.
  if (frame === null) return kind === "undefined" ? candidates[0] : undefined;
  const line = frame.line - above;
  const around = candidates.filter(({ lines }) => lines.includes(line));
  return around.find((use) => use.line === line) ?? around[0];
}
