import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createNotebook } from "./notebook.ts";

/** A notebook, written as lines of the form `id: source`. */
const of = (...cells: string[]) =>
  createNotebook(
    cells.map((cell) => {
      const [id = "", ...source] = cell.split(": ");
      return { id, source: source.join(": ") };
    }),
  );

describe("dependencies", () => {
  const lesson = of(
    "messages: type Message = { term: number }",
    "step: const step = (message: Message) => message.term + offset",
    "unrelated: const colour = 1",
    "run: step({ term: 1 }); console.log(Math.max(1, 2))",
    "offset: const offset = 3",
  );

  test("[NB-1] a cell depends on the cells that define what it uses, both values and types", () => {
    expect(lesson.getDependencies("step")).toEqual(["messages", "offset"]);
    expect(lesson.getDependencies("run")).toEqual(["step"]);
    expect(lesson.getDependencies("unrelated")).toEqual([]);
  });

  test("[NB-1] a name that no cell defines is a global, and a cell's own names are not dependencies", () => {
    expect(of("a: const a = console; a", "b: Math.a").getDependencies("b")).toEqual([]);
    expect(of("a: const a = 1", "b: const b = (a) => a").getDependencies("b")).toEqual([]);
    expect(of("a: type T = 1", "b: T + 1").getDependencies("b")).toEqual([]);
    expect(of("a: const _a = 1", "b: _a").getDependencies("b")).toEqual([]);
  });

  test("[NB-2] a chain contains all cells that a cell needs, in an order in which they can run", () => {
    expect(lesson.getChain("run")).toEqual(["messages", "offset", "step", "run"]);
    expect(lesson.getChain("unrelated")).toEqual(["unrelated"]);
  });

  test("[NB-2] if names are defined before they are used, a chain is in document order", async () => {
    const sources = fc.array(fc.array(fc.nat(7), { maxLength: 3 }), { minLength: 1, maxLength: 8 });
    await fc.assert(
      fc.property(sources, (uses) => {
        const cells = uses.map((earlier, place) => {
          const used = earlier.filter((other) => other < place).map((other) => `x${other}`);
          return { id: String(place), source: `const x${place} = [${used.join(", ")}]` };
        });
        const chain = createNotebook(cells)
          .getChain(String(cells.length - 1))
          .map(Number);
        expect(chain).toEqual([...chain].sort((a, b) => a - b));
        expect(chain.at(-1)).toBe(cells.length - 1);
      }),
    );
  });

  test("[NB-2] in any notebook without a cycle, each cell of a chain comes after its own dependencies", async () => {
    const sources = fc.array(fc.array(fc.nat(7), { maxLength: 3 }), { minLength: 1, maxLength: 8 });
    await fc.assert(
      fc.property(sources, (uses) => {
        const cells = uses.map((used, place) => ({
          id: String(place),
          source: `const x${place} = [${used.map((other) => `x${other}`).join(", ")}]`,
        }));
        const book = createNotebook(cells);
        const cyclic = new Set(book.problems.map(({ cell }) => cell));
        for (const { id } of cells) {
          const chain = book.getChain(id);
          expect(new Set(chain).size).toBe(chain.length);
          expect(chain.at(-1)).toBe(id);
          if (chain.some((other) => cyclic.has(other))) continue;
          chain.forEach((other, place) =>
            expect(chain.slice(0, place)).toEqual(expect.arrayContaining([...book.getDependencies(other)])),
          );
        }
      }),
    );
  });

  test("[NB-3] editing a cell makes all cells stale that use its names, directly or indirectly", () => {
    expect(lesson.getDependents("messages")).toEqual(["step", "run"]);
    expect(lesson.getDependents("offset")).toEqual(["step", "run"]);
    expect(lesson.getDependents("run")).toEqual([]);
  });

  test("[NB-4] a query with an unknown id throws", () => {
    expect(() => lesson.getChain("rum")).toThrow('no cell "rum"; it has "messages", "step"');
  });
});

describe("problems", () => {
  test("[NB-5] cells may repeat a name that no other cell uses", () => {
    const book = of("first: const step = 1; step", "second: function step() {}; step()");
    expect(book.problems).toEqual([]);
    expect(book.getChain("second")).toEqual(["second"]);
  });

  test("[NB-5] an ambiguous use is one problem, which names the cells and suggests an unused name", () => {
    const book = of(
      "first: const step = 1",
      "second: function step() {}",
      "third: let step2;\n1 + step + step",
    );
    expect(book.problems).toEqual([
      {
        kind: "ambiguous",
        cell: "third",
        line: 2,
        column: 5,
        message: '`step` is ambiguous here, because the cells "first" and "second" each define it.',
        hint: "Give the one that you mean a name of its own, such as `step3`, or define `step` in this cell.",
      },
    ]);
    expect(book.getChain("third")).toEqual(["first", "second", "third"]);
  });

  test("[NB-5] an ambiguous use closes no cycle", () => {
    const { problems } = of("a: const x = y", "b: const x = 1", "c: const y = x");
    expect(problems.map(({ kind, cell }) => `${kind} ${cell}`)).toEqual(["ambiguous c"]);
  });

  test("[NB-6] a cell cannot assign to another cell's name", () => {
    expect(of("first: let count = 0", "second: count += 1; own = 1").problems).toEqual([
      {
        kind: "assignment",
        cell: "second",
        line: 1,
        column: 1,
        message: '`count` belongs to cell "first": another cell cannot assign to it.',
        hint: "Define a new name in this cell instead, for example `const count2 = ...`.",
      },
    ]);
  });

  test("[NB-7] cells that need one another each have a problem that names them all", () => {
    const { problems } = of("a: const x = z", "b: const y = 1; const q = x", "c: const z = q + y", "d: z");
    expect(problems.map(({ kind, cell, column }) => `${kind} ${cell}:${column}`)).toEqual([
      "cycle a:11",
      "cycle b:24",
      "cycle c:11",
    ]);
    expect(problems[0]?.message).toBe(
      'The cells "a", "b" and "c" need one another, so none of them can run first.',
    );
    expect(problems[0]?.hint).toMatch("Move `z`, or what it needs, into a cell of its own");
  });

  test("[NB-8] a cell that cannot be parsed has a problem and defines nothing, and the others still work", () => {
    const book = of("a: const x = ", "b: const y = x", "c: y");
    expect(book.problems).toMatchObject([{ kind: "syntax", cell: "a", message: "The cell ends too early." }]);
    expect(book.getChain("c")).toEqual(["b", "c"]);
  });
});

describe("names of the reader", () => {
  const lesson = [
    { id: "try-it", source: "show(run(1))" },
    {
      id: "program",
      source: "type Message = 1; const send = 1; const run = (seed: Message) => seed + send + delta",
    },
    { id: "more", source: "const more: Message = run(send)" },
  ];
  const given = [{ id: "input.delta", source: "const delta: number = 5" }, ...lesson];
  /** The lesson with the reader's code in some cells. */
  const changed = (code: Readonly<Record<string, string>>) =>
    createNotebook(
      given.map(({ id, source }) =>
        id in code ? { id, source: code[id]!, original: source } : { id, source },
      ),
    );

  test("[NB-10] a name that the lesson defines in another cell is private to the reader's cell, with a warning", () => {
    const book = changed({
      "try-it": "type Message = string;\nconst send = 2, mine = send; const delta = 1",
    });
    expect(book.problems).toEqual([]);
    expect(book.getChain("try-it")).toEqual(["try-it"]);
    expect(book.getChain("more")).toEqual(["input.delta", "program", "more"]);
    expect(book.cells[1]).toMatchObject({ id: "try-it", privateNames: ["Message", "send", "delta"] });
    expect(book.warnings).toMatchObject([
      {
        cell: "try-it",
        line: 1,
        column: 6,
        message: 'This cell has its own `Message`. Other cells use the one in cell "program".',
        hint: "To use yours in other cells too, rename it, for example to `Message2`.",
      },
      { line: 2, message: 'This cell has its own `send`. Other cells use the one in cell "program".' },
      { line: 2, message: "This cell has its own `delta`. Other cells use the input `delta`." },
    ]);
  });

  test("[NB-9] a global that the lesson uses stays what it is", () => {
    const book = changed({ program: "const show = 1; const run = () => show" });
    expect(book.getChain("try-it")).toEqual(["program", "try-it"]);
    expect(book.cells[2]?.privateNames).toEqual(["show"]);
    expect(book.warnings).toMatchObject([
      { message: "This cell has its own `show`. Other cells use the built-in one." },
    ]);
  });

  test("[NB-9] of two cells in which the reader defines a new name, the first one shares it", () => {
    const book = changed({ "try-it": "const mine = 1", more: "const mine = 2" });
    expect(book.cells.map(({ privateNames }) => privateNames)).toEqual([[], [], [], ["mine"]]);
    expect(book.problems).toEqual([]);
  });

  test("[NB-10] a half-renamed parameter does not silently become an input", () => {
    const findWarnings = (source: string, original: string) =>
      createNotebook([
        { id: "code", source, original },
        { id: "input.size", source: "const size = 1;" },
      ]).warnings;
    expect(findWarnings("(count = 0) =>\nsize + size", "(size = 0) => size")).toMatchObject([
      { cell: "code", line: 2, message: expect.stringContaining("uses the input `size`") },
    ]);
    expect(findWarnings("(count) => count", "(size) => size")).toEqual([]);
    expect(findWarnings("() => size", "(set) => set.size")).toEqual([]);
  });

  test("[NB-11] a definition may move to another cell, or change where it is", () => {
    const moved = changed({ program: "type Message = 1; const send = 2", more: "const run = () => send" });
    expect(moved.warnings).toEqual([]);
    expect(moved.getChain("try-it")).toEqual(["program", "more", "try-it"]);
  });

  test("[NB-8] a syntax error of the reader is found from the cells that need the names", () => {
    const book = changed({ program: "const send = ;" });
    expect(book.problems).toMatchObject([{ kind: "syntax", cell: "program" }]);
    expect(book.getChain("more")).toEqual(["program", "more"]);
  });

  test("[NB-9] whatever a reader writes, the cells of the lesson depend on the same cells as before", async () => {
    const names = fc.constantFrom("Message", "send", "run", "more", "delta", "show", "mine");
    const code = fc.array(names, { minLength: 1, maxLength: 4 }).map((all) => [...new Set(all)]);
    const kept: Record<string, string> = {
      "try-it": "",
      program: lesson[1]!.source,
      more: lesson[2]!.source,
    };
    await fc.assert(
      fc.property(fc.constantFrom("try-it", "program", "more"), code, (id, added) => {
        const own = kept[id] ?? "";
        const fresh = added.filter((name) => !new RegExp(`(const|type) ${name}\\b`).test(own));
        const book = changed({ [id]: `${own}; ${fresh.map((name) => `const ${name} = 1;`).join(" ")}` });
        expect(book.problems).toEqual([]);
        for (const cell of ["try-it", "program", "more"].filter((other) => other !== id))
          expect(book.getDependencies(cell)).toEqual(createNotebook(given).getDependencies(cell));
      }),
    );
  });
});
