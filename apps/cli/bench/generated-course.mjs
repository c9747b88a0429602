// @ts-check
/** A course of any size. Each lesson has ten cells, two pictures and a graded exercise. No two lessons can share a result. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";

/** @param {string} id @param {string} code */
const cell = (id, code) => `## The cell ${id}

A token travels around a ring. Each node counts it and passes it to its neighbor, until the token has no hops left. The network
delays every message, so **the order of events** is the same in every run, but their times are not.

\`\`\`ts cell id=${id}\n${code}\n\`\`\`\n`;

/** @param {number} number */
const program = (
  number,
) => `import { asynchronous, defineProtocol, effects, links, simulate, systemModel } from "lightcone/simulation";

type Message = { type: "Token"; hops: number };
const { send } = effects<Message, never>();
const nodes = ["A", "B", "C"];
const next = (self: string) => nodes[(nodes.indexOf(self) + 1) % nodes.length]!;
const ring = (hops: number) =>
  defineProtocol<{ next: string; seen: number }, Message, never>({
    name: "ring ${number}",
    init: ({ self }) => [{ next: next(self), seen: 0 }, ...(self === "A" ? [send("B", { type: "Token", hops })] : [])],
    onTimer: {},
    onMessage: {
      Token: (state, { hops }) => [
        { ...state, seen: state.seen + 1 },
        ...(hops > 1 ? [send(state.next, { type: "Token", hops: hops - 1 })] : []),
      ],
    },
  });
const model = systemModel({ timing: asynchronous(), links: links({ loss: 0 }) });
const travel = (hops: number, seed = ${number}) => simulate(ring(hops), { nodes, model, seed, until: { timeMs: 1e8 } });`;

/** The text of a lesson. It contains `word`, and a cell prints `output` in capitals. @param {number} number */
export const lessonText = (number, word = "first", output = "first") => `---
title: Ring ${number}
summary: A token travels around a ring.
objectives: [Follow a token.]
---

This is the ${word} version.

${cell("program", program(number))}
${cell("word", `"${output} ".toUpperCase() + travel(1).metrics.events;`)}
${["short", "long"].map((id, place) => cell(id, `show(travel(${6 + 6 * place}));`)).join("\n")}
${[..."abcdef"].map((id, place) => cell(id, `travel(${10 + 10 * place}).metrics.events;`)).join("\n")}
<Exercise id="laps" title="Laps" graded>

Return the hops that the token needs for some laps.

</Exercise>

<Takeaways>

- A ring has no end.

</Takeaways>
`;

/** A test with a hundred simulations. @param {number} laps */
const test = (laps) => `import { judge } from "lightcone/checkers/judge";

judge({
  "every node sees the token once in each lap": () =>
    Array.from({ length: 100 }, (_, seed) => travel(hopsFor(${laps}), seed)).every((run) =>
      run.worldAt(run.metrics.events - 1).nodes.every((node) => node.state?.seen === ${laps}),
    ),
});
`;

/** @param {string} hops */
const answer = (hops) => `const hopsFor = (laps: number): number => ${hops};\n`;

/** @param {string} path @param {string} text */
export async function save(path, text) {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}

/** @param {number} number */
export const lessonFile = (number) => `lessons/ring-${number}/lesson.mdx`;

/** @param {string} folder @param {number} count The number of lessons. */
export async function writeCourse(folder, count) {
  const numbers = Array.from({ length: count }, (_, place) => place + 1);
  const lessons = numbers.map((number) => ({ slug: `ring-${number}`, path: lessonFile(number) }));
  const assignments = [{ id: "laps", title: "Laps", exercises: { "ring-1/laps": 10 } }];
  const parts = [{ title: "Rings", summary: "Tokens travel.", lessons }];
  await save(
    join(folder, "course.json"),
    JSON.stringify({ title: "Rings", description: "Generated.", parts, assignments }),
  );
  await mkdir(join(folder, "node_modules")); // an installed command keeps its results here
  const files = { start: answer("laps"), solution: answer("3 * laps"), test: test(2), "final-test": test(5) };
  for (const number of numbers) {
    const file = join(folder, lessonFile(number));
    await save(file, lessonText(number));
    for (const [name, text] of Object.entries(files))
      await save(join(file, `../exercises/laps/${name}.ts`), text);
  }
}

/**
 * Writes the download and the gradebook of Canvas. All answers differ, and every fifth passes only the public test.
 * @param {string} folder @param {number} count
 * @returns {Promise<string>} The gradebook with the right marks.
 */
export async function writeClass(folder, count) {
  const ids = Array.from({ length: count }, (_, place) => place + 1);
  for (const id of ids) {
    const hops = id % 5 === 0 ? `${id + 6} - ${id}` : `${id + 3} * laps - ${id} * laps`;
    const answers = [{ lesson: "ring-1", exercise: "laps", answer: answer(hops) }];
    const receipt = { format: "lightcone-receipt", version: 3, assignment: "laps", packages: {}, answers };
    await save(join(folder, `handed-in/student_${id}_${9000 + id}_receipt.json`), JSON.stringify(receipt));
  }
  /** @param {(id: number) => string} markOf */
  const table = (markOf) =>
    `Student,ID,Section,Laps (1)\n${ids.map((id) => `Student,${id},A,${markOf(id)}\n`).join("")}`;
  await save(
    join(folder, "export.csv"),
    table(() => ""),
  );
  return table((id) => (id % 5 === 0 ? "5" : "10"));
}
