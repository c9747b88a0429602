import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createNotebook } from "./notebook.ts";

type Source = { readonly id: string; readonly source: string };

const names = ["a", "b", "c"];
const definition = fc.constantFrom(...names);
/** Cells that define names, use names of others and assign to them. */
const source = fc.oneof(
  fc.tuple(definition, definition).map(([name, used]) => `const ${name} = ${used};`),
  definition.map((name) => `const ${name} = 1;`),
  definition.map((name) => `let ${name} = 1; ${name} = 2;`),
  fc.tuple(definition, definition).map(([name, assigned]) => `const ${name} = 1; ${assigned} = 2;`),
  fc.tuple(definition, definition).map(([name, used]) => `type ${name} = ${used}[];`),
  definition.map((name) => `${name};`),
  definition.map((name) => `${name} = 5;`),
  fc.constant("const d = ;"),
);
const lesson = fc
  .array(source, { minLength: 1, maxLength: 6 })
  .map((sources) => sources.map((source, place): Source => ({ id: `cell-${place}`, source })));

const others = (message: string, own: string): string[] =>
  [...message.matchAll(/"(cell-\d)"/g)].map(([, id]) => id!).filter((id) => id !== own);

describe("problems between cells", () => {
  test("[NB-5] [NB-6] [NB-7] each has a line, names the other cell and says what to do", async () => {
    await fc.assert(
      fc.property(lesson, (cells) => {
        for (const { kind, cell, line, message, hint } of createNotebook(cells).problems) {
          if (kind === "syntax") continue;
          expect(others(message, cell), message).not.toEqual([]);
          expect(hint).not.toBeNull();
          expect(line).toBe(1);
        }
      }),
      { numRuns: deep(75, 300) },
    );
  });

  test("disappear without the cells that they name", async () => {
    await fc.assert(
      fc.property(lesson, (cells) => {
        for (const { kind, cell, message } of createNotebook(cells).problems) {
          if (kind === "syntax") continue;
          const named = others(message, cell);
          const healed = cells.map((each) => (named.includes(each.id) ? { ...each, source: "" } : each));
          const again = createNotebook(healed).problems.filter((problem) => problem.cell === cell);
          expect(again.map((problem) => problem.message)).not.toContain(message);
        }
      }),
      { numRuns: deep(75, 300) },
    );
  });

  test("disappear without their own cell, and a cell that cannot be parsed affects no other cell", async () => {
    await fc.assert(
      fc.property(lesson, (cells) => {
        for (const { kind, cell } of createNotebook(cells).problems) {
          const healed = cells.map((each) => (each.id === cell ? { ...each, source: "" } : each));
          const after = createNotebook(healed).problems;
          expect(after.filter((problem) => problem.cell === cell)).toEqual([]);
          if (kind !== "syntax") continue;
          expect(after).toEqual(createNotebook(cells).problems.filter((problem) => problem.cell !== cell));
        }
      }),
      { numRuns: deep(75, 300) },
    );
  });

  test("are absent from a chain only if every cell comes after those that it needs", async () => {
    await fc.assert(
      fc.property(lesson, (cells) => {
        const book = createNotebook(cells);
        const bad = new Set(book.problems.map(({ cell }) => cell));
        for (const { id } of cells) {
          const chain = book.getChain(id);
          const place = new Map(chain.map((each, at) => [each, at]));
          if (chain.some((each) => bad.has(each))) continue;
          // Every cell comes after the cells that it needs, so no name is used before it is defined.
          for (const each of chain)
            for (const need of book.getDependencies(each))
              if (need !== each) expect(place.get(need)!).toBeLessThan(place.get(each)!);
        }
      }),
      { numRuns: deep(75, 300) },
    );
  });
});
