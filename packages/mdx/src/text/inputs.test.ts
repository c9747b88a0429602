import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";

const frontMatter = ["---", "title: Clocks", "summary: Why clocks lie.", "objectives: [x]", "---"];

const read = (...body: readonly string[]) =>
  parseLesson([...frontMatter, ...body].join("\n"), { file: "lesson.mdx", slug: "clocks" });

/** The inputs of a lesson with this body, which begins on line 6. */
function inputsOf(...body: readonly string[]) {
  const reading = read(...body);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson.inputs;
}

/** The problems that an author sees, one per line. */
function problemsOf(...body: readonly string[]): string[] {
  const reading = read(...body);
  return reading.ok ? [] : reading.problems.map((p) => `${p.line}:${p.column} ${p.message} — ${p.hint}`);
}

const slider = (more = "") =>
  `<Slider name="delta" label="Longest delay" min={1} max={500} value={50} ${more}/>`;

describe("inputs", () => {
  test("of each kind, with default values", () => {
    const inputs = inputsOf(
      '<Slider name="delta" label="Longest delay" unit="ms"',
      "  min={-1.5} max={500} step={0.5} value={50} />",
      "",
      '<Choice name="quorum" label="Quorum" options={["majority", `all`]} value="all" />',
      "",
      "<Note>",
      '<Toggle name="writeBack" label="Write back" value={false} />',
      "</Note>",
      "",
      '<SeedStepper name="seed" value={1} />',
      "",
      slider().replace("delta", "other"),
    );
    expect(inputs).toEqual([
      {
        kind: "slider",
        name: "delta",
        label: "Longest delay",
        unit: "ms",
        min: -1.5,
        max: 500,
        step: 0.5,
        value: 50,
        position: { line: 6, column: 1 },
      },
      {
        kind: "choice",
        name: "quorum",
        label: "Quorum",
        options: ["majority", "all"],
        value: "all",
        position: { line: 9, column: 1 },
      },
      {
        kind: "toggle",
        name: "writeBack",
        label: "Write back",
        value: false,
        position: { line: 12, column: 1 },
      },
      { kind: "seed", name: "seed", label: "Seed", value: 1, position: { line: 15, column: 1 } },
      {
        kind: "slider",
        name: "other",
        label: "Longest delay",
        unit: null,
        min: 1,
        max: 500,
        step: 1,
        value: 50,
        position: { line: 17, column: 1 },
      },
    ]);
  });

  test("accept exactly the values on a step between the ends", async () => {
    const steps = fc.record({
      min: fc.integer({ min: -50, max: 50 }),
      count: fc.integer({ min: 1, max: 1000 }),
      step: fc.constantFrom(1, 5, 0.1, 0.25, 0.01),
      at: fc.integer({ min: -3, max: 1003 }),
      off: fc.constantFrom(0, 0, 0.5),
    });
    await fc.assert(
      fc.property(steps, ({ min, count, step, at, off }) => {
        const value = min + (at + off) * step;
        const text = `<Slider name="x" label="X" min={${min}} max={${min + count * step}} step={${step}} value={${value}} />`;
        const isGood = off === 0 && at >= 0 && at < count; // the last one may be rounded beyond the end
        if (at !== count) expect(read(text).ok).toBe(isGood);
      }),
    );
  });
});

describe("messages for authors", () => {
  test.each([
    [
      slider("colour='red'"),
      "6:73 `Slider` has no attribute `colour` — Possible names are name, label, unit, min, max, step and value.",
    ],
    [
      '<Toggle name="a" value={true} />',
      '6:1 `Toggle` has no `label` — Write `label="..."`, a few words for the reader.',
    ],
    [
      slider().replace("{50}", "{501}"),
      "6:62 the value of `Slider` cannot be 501 — Write a value from 1 to 500.",
    ],
    [slider("step={2} "), "6:62 the value of `Slider` cannot be 50 — Write 1 plus a multiple of 2."],
    [
      slider().replace("{50}", '"50"'),
      '6:62 the value of `Slider` cannot be "50" — Write the number in braces: `value={50}`.',
    ],
    [
      slider().replace("{1}", "{500}"),
      "6:54 the max of `Slider` cannot be 500 — Write a `max` that is greater than `min`.",
    ],
    [slider("step={0} "), "6:73 the step of `Slider` cannot be 0 — Write a step greater than 0."],
    [
      slider().replace("{500}", "{5 * 100}"),
      "6:52 the value of `max` is computed — Write a number, a text, `true`, `false` or a list of these in the braces: `max={1}`.",
    ],
    [slider("{...more} "), "6:73 `Slider` has no attribute `{...}` — Write each attribute with its name."],
    [slider("min={2} "), "6:73 `min` is given twice — Remove one of the two."],
    [
      slider().replace('"delta"', '"Delta"'),
      '6:9 the name of `Slider` cannot be "Delta" — Write `name="delta"`, its name in cells, which begins with a lower-case letter.',
    ],
    [
      slider().replace('"delta"', '"class"'),
      '6:9 the name of `Slider` cannot be "class" — Choose another name: this one is reserved in cells.',
    ],
    [
      slider().replace('"delta"', '"show"'),
      '6:9 the name of `Slider` cannot be "show" — Choose another name: this one is reserved in cells.',
    ],
    [
      '<Choice name="a" label="A" options={["x", "y"]} value="z" />',
      '6:49 the value of `Choice` cannot be "z" — Write one of "x", "y".',
    ],
    [
      '<Choice name="a" label="A" options={["x", "x"]} value="x" />',
      '6:28 the options of `Choice` cannot be ["x","x"] — Write each text once.',
    ],
    [
      '<Choice name="a" label="A" options={["x", 2]} value="x" />',
      '6:28 the options of `Choice` cannot be ["x",2] — Write `options={["majority", "all"]}`, a list of texts.',
    ],
    ...['["X"]', '["X","X"]', '["X","Y","Y"]', '["X"," "]'].map((labels) => [
      `<Choice name="a" label="A" optionLabels={${labels}} options={["x", "y"]} value="x" />`,
      `6:28 the optionLabels of \`Choice\` cannot be ${labels} — Write a list with a different text for each of the \`options\`, in the same order.`,
    ]),
    [
      '<Toggle name="a" label="A" value="yes" />',
      '6:28 the value of `Toggle` cannot be "yes" — Write `value={true}` or `value={false}`.',
    ],
    [
      '<SeedStepper name="a" value={1.5} />',
      "6:23 the value of `SeedStepper` cannot be 1.5 — Write a whole number.",
    ],
    [
      'Turn <SeedStepper name="a" value={1} /> now.',
      "6:6 `SeedStepper` cannot be inside a line of text — Put a blank line before it and after it.",
    ],
    [
      '<Toggle name="a" label="A" value={true}>On</Toggle>',
      "6:1 `Toggle` cannot have any content — Close its tag with `/>`.",
    ],
  ])("of %s", (text, problem) => {
    expect(problemsOf(text)).toEqual([problem]);
  });

  test("of a misspelled attribute", () => {
    expect(problemsOf(slider().replace("label", "lable"))).toEqual([
      "6:22 `Slider` has no attribute `lable` — Did you mean `label`? Possible names are name, label, unit, min, max, step and value.",
    ]);
  });

  test("of two inputs with the same name", () => {
    expect(problemsOf(slider(), "", '<SeedStepper name="delta" value={1} />')).toEqual([
      "8:14 the name `delta` is already taken by the input on line 6 — Rename one of them: each name in a lesson has one definition.",
    ]);
  });

  test("of a name that a cell before or after it also defines", () => {
    const cell = ["```ts cell id=bound", "function delta() {}", "```"];
    const problem =
      "cell `bound` also defines `delta` — Rename one of them: each name in a lesson has one definition.";
    expect(problemsOf(slider(), "", ...cell)).toEqual([`6:9 ${problem}`]);
    expect(problemsOf(...cell, "", slider())).toEqual([`10:9 ${problem}`]);
    expect(problemsOf(slider(), "", cell[0]!, "const _delta = delta;", cell[2]!)).toEqual([]);
  });

  test("of all problems at once", () => {
    expect(problemsOf('<Toggle name="A" />', "", slider("x={1} ").replace("{50}", "{0}"))).toHaveLength(5);
  });
});
