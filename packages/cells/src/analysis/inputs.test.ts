import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createInputCell, toInputId, parseInputId, type Input } from "./inputs.ts";
import { createNotebook } from "./notebook.ts";

const delta: Input = { name: "delta", value: 50 };
const quorum: Input = { name: "quorum", value: "majority", options: ["majority", "all"] };
const writeBack: Input = { name: "writeBack", value: true };

/** A notebook with these inputs and cells, written as `id: source`. */
const withInputs = (inputs: readonly Input[], ...cells: string[]) =>
  createNotebook([
    ...inputs.map((input) => createInputCell(input)),
    ...cells.map((cell) => ({ id: cell.split(": ")[0]!, source: cell.split(": ").slice(1).join(": ") })),
  ]);

test("[IN-1] an input is a cell that defines its name with its type and value", () => {
  expect([delta, quorum, writeBack].map((input) => createInputCell(input))).toEqual([
    { id: "input.delta", source: "const delta: number = 50;" },
    { id: "input.quorum", source: 'const quorum: "majority" | "all" = "majority";' },
    { id: "input.writeBack", source: "const writeBack: boolean = true;" },
  ]);
  expect(createInputCell(quorum, "all").source).toBe('const quorum: "majority" | "all" = "all";');
});

test("[IN-1] every value gives a valid cell, and the name can be read from its id", async () => {
  const value = fc.oneof(fc.double({ noNaN: true, noDefaultInfinity: true }), fc.boolean(), fc.string());
  const options = fc.array(fc.string(), { minLength: 2 });
  await fc.assert(
    fc.property(value, options, (value, others) => {
      const input =
        typeof value === "string" ? { name: "x", value, options: [value, ...others] } : { name: "x", value };
      const cell = createInputCell(input);
      const [parsed] = createNotebook([cell]).cells;
      expect(parsed).toMatchObject({
        parsed: { ok: true, cell: { declares: [{ name: "x", kind: "value" }] } },
      });
      const made: unknown = new Function(`${cell.source.replace(/^const x: .* = /s, "return ")}`)();
      expect(typeof value === "number" ? made === value : made).toEqual(
        typeof value === "number" ? true : value,
      );
      expect(parseInputId(toInputId("x"))).toBe("x");
    }),
  );
});

describe("cells that use an input", () => {
  const lesson = withInputs(
    [delta, quorum],
    "watch: const watch = (seed: number) => [seed, delta];",
    "show: watch(1)",
    "alone: 1 + 1",
    "type: type Kind = typeof quorum;",
  );

  test("[IN-1] depend on it, as a value and as a type, and become stale when it changes", () => {
    expect(lesson.getDependencies("watch")).toEqual(["input.delta"]);
    expect(lesson.getChain("show")).toEqual(["input.delta", "watch", "show"]);
    expect(lesson.getDependents(toInputId("delta"))).toEqual(["watch", "show"]);
    expect(lesson.getDependents(toInputId("quorum"))).toEqual(["type"]);
    expect(lesson.problems).toEqual([]);
  });

  test("[IN-1] have the same chains as with an ordinary cell in its place", async () => {
    const uses = fc.array(fc.array(fc.nat(7), { maxLength: 3 }), { minLength: 1, maxLength: 8 });
    await fc.assert(
      fc.property(uses, fc.nat(7), (uses, place) => {
        const cells = uses.map((used, at) => ({
          id: String(at),
          source: `const x${at} = [${used
            .filter((other) => other < at)
            .map((other) => `x${other}`)
            .join(", ")}]`,
        }));
        const turned = cells[place % cells.length]!;
        const asInput = createInputCell({ name: `x${turned.id}`, value: 1 });
        const withCell = [{ ...turned, source: asInput.source }, ...cells.filter((cell) => cell !== turned)];
        const withInput = [asInput, ...cells.filter((cell) => cell !== turned)];
        const renamed = (ids: readonly string[]) => ids.map((id) => (id === turned.id ? asInput.id : id));
        for (const { id } of cells)
          expect(createNotebook(withInput).getChain(renamed([id])[0]!)).toEqual(
            renamed(createNotebook(withCell).getChain(id)),
          );
      }),
    );
  });
});

describe("problems", () => {
  test("[IN-2] a cell that defines the name of an input has a problem that says so", () => {
    expect(withInputs([delta], "a: const delta = 3;").problems).toEqual([
      {
        kind: "duplicate",
        cell: "a",
        line: 1,
        column: 7,
        message: "`delta` is already an input of the lesson.",
        hint: "Rename it here, for example to `delta2`, or to `_delta` to keep it inside this cell.",
      },
    ]);
  });

  test("[IN-2] a cell cannot assign to an input", () => {
    expect(withInputs([delta], "a: delta = 3;", "b: delta++;").problems).toMatchObject([
      {
        kind: "assignment",
        cell: "a",
        message: expect.stringContaining("only its control in the text can change it"),
      },
      { kind: "assignment", cell: "b", hint: expect.stringContaining("`const delta2 = ...`") },
    ]);
  });
});
