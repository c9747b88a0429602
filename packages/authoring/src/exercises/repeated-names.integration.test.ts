/** One function grows through three exercises, and goes through `record`, `check` and `grade`. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { thisRelease } from "../compare/release.ts";

/** `use` fits the type of only one `price`. */
const step = (id: string, use: string) => `<Exercise id="${id}" title="Step" scene="${id}-scene">

Change \`price\`.

</Exercise>

\`\`\`ts cell id=${id}-scene
import { simulateServices } from "lightcone/services";

const shop = { "GET /": () => ${use} };
simulateServices({ shop }, { requests: [{ client: "Ann", operation: "GET /" }] }).drawn({
  moves: { "Bob asks": { client: "Bob", at: "shop", operation: "GET /" } },
  goal: { text: "Get another price.", moves: 1 },
  checks: { "later customers pay 3": (_, answers) => answers.every(({ result }, place) => place === 0 || String(result) === "3") || "Bob gets another price." },
});
\`\`\`
`;

const files = {
  "course.json": JSON.stringify({
    title: "Prices",
    description: "Made for tests.",
    parts: [{ title: "Part", summary: "All.", lessons: [{ slug: "prices", path: "prices/lesson.mdx" }] }],
    assignments: [{ id: "week-1", title: "Week 1", exercises: { "prices/text": 4 } }],
  }),
  "prices/lesson.mdx": [
    "---\ntitle: Prices\nsummary: One function in three steps.\n---\n",
    step("number", "price().toFixed()"),
    step("text", "String(price() satisfies string).slice(1)"),
    '<Exercise id="list" title="Step">\n\nReturn a list.\n\n</Exercise>\n',
  ].join("\n"),
  "prices/exercises/number/start.ts": "const base = 3;\nconst price = () => 0;\n",
  "prices/exercises/number/solution.ts": "const base = 3;\nconst price = () => base;\n",
  "prices/exercises/text/start.ts": 'const price = () => "";\n',
  "prices/exercises/text/solution.ts": "const price = () => `$${base}`;\n",
  "prices/exercises/list/start.ts": "const price = () => [0];\n",
  "prices/exercises/list/solution.ts": "const price = () => [base];\n",
  "prices/exercises/list/test.ts":
    'import { judge } from "lightcone/checkers/judge";\n\njudge({ "it has 3": () => price().includes(3) });\n',
};

let root: string;
const run = (...args: string[]) => courseIn(root, args);

async function write(texts: Readonly<Record<string, string>>) {
  for (const [path, text] of Object.entries(texts)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
}

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "repeated-names-"));
  await write(files);
  const { status, printed } = await run("record");
  expect(status, printed.join("\n")).toBe(0);
});
afterAll(() => rm(root, { recursive: true }));

test("each scene and each test has the types and the values of its own exercise", async () => {
  expect(await run("check")).toEqual({ status: 0, printed: expect.anything() });
});

test("grade judges the answer to the second step, and never takes the function of the first", async () => {
  const handIn = (answer: string) =>
    JSON.stringify({
      format: "lightcone-receipt",
      version: 3,
      assignment: "week-1",
      answers: [{ lesson: "prices", exercise: "text", answer, uses: {} }],
      packages: { lightcone: thisRelease },
    });
  await write({
    "week/ada.json": handIn("const shop = `$${base}`;\nconst price = () => shop;"),
    "week/bob.json": handIn("const price = () => `$${base + 1}`;"),
    "week/cy.json": handIn("const other = base;"),
  });
  expect((await run("grade", "week")).printed.slice(1, 4)).toEqual([
    expect.stringMatching(/^ada,text,passes,.*,4,4\r$/),
    expect.stringMatching(/^bob,text,fails,.*another price.*,0,4\r$/),
    expect.stringMatching(/^cy,text,(?!passes).*,0,4\r$/),
  ]);
});
