import { escapes } from "./escapes.ts";
import { floods } from "./floods.ts";
import type { Hostile } from "./hostile.ts";
import { endlessLoops, engineLoops, lateLoops, recursions, refusedWaits } from "./loops.ts";
import { bombs, refusals } from "./memory.ts";
import { tricks } from "./tricks.ts";
import { values } from "./values.ts";

/** All hostile cells, by the kind of attack. */
export const table: Readonly<Record<string, readonly Hostile[]>> = {
  "endless loops": [...endlessLoops, ...engineLoops],
  "late loops and waiting": [...lateLoops, ...refusedWaits],
  recursion: recursions,
  floods,
  "requests for too much memory": refusals,
  "hostile values": values,
  "attacks on the code that runs cells": tricks,
  "attempts to leave the sandbox": escapes,
};

/** Cells that fill the memory until the browser ends their process. */
export { bombs };

/**
 * The defenses that only the whole site has. Each one names the cell in the table that always tests it. The tests of `cells` and
 * `sandbox` cover the others without the site.
 */
const defenses: Readonly<Record<string, string>> = {
  "a run without progress is ended": "a loop",
  "a worker that still runs after its cell is ended": "a loop in a promise",
  "a worker that breaks down is replaced": "an error reported",
  "long console output is cut": "lines on the console",
  "text is not read as HTML": "markup",
  "a cell cannot send messages to the page": "a message to the page",
  "the policy blocks requests": "late requests, after the end of the cell",
  "a cell can import only the library": "import from an address",
  "a cell cannot store anything": "IndexedDB",
  "a cell cannot reach the page": "the page around",
};

/** The cells that always run. */
export const everyTime: Readonly<Record<string, readonly Hostile[]>> = Object.fromEntries(
  Object.entries(table).map(([kind, hostiles]) => {
    const tested = Object.values(defenses);
    return [kind, hostiles.filter(({ name }) => tested.includes(name))];
  }),
);

/** The defenses whose cell is missing in the table. */
export const untested: readonly string[] = Object.entries(defenses)
  .filter(([, name]) => !Object.values(table).some((all) => all.some((each) => each.name === name)))
  .map(([defense]) => defense);
