import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const head = "---\ntitle: A lesson\nsummary: It is short.\n---\n\n";
const judging = (condition: string) =>
  `import { judge } from "lightcone/checkers/judge";\njudge({ "it is right": () => ${condition} });`;
const lessons = ["votes", "end"].map((slug) => ({ slug, path: `${slug}/lesson.mdx` }));
const sound = {
  "course.json": JSON.stringify({
    title: "T",
    description: "D",
    assignments: [{ id: "one", title: "One", exercises: { "votes/half": 10 } }],
    parts: [{ title: "P", summary: "S", lessons }],
  }),
  "votes/lesson.mdx":
    head +
    [
      '<Slider name="size" label="Members" min={1} max={9} value={5} />',
      "```ts cell id=rounded\nMath.floor(size);\n```",
      '<Exercise id="half" title="Solve it">\n\nWrite it.\n\n</Exercise>\n',
    ].join("\n\n"),
  "votes/exercises/half/start.ts": "const half = (n: number): number => n;",
  "votes/exercises/half/solution.ts": "const half = (n: number): number => n / 2;",
  "votes/exercises/half/test.ts": judging("half(4) === 2"),
  "votes/exercises/half/final-test.ts": judging("half(8) === 4"),
  "end/lesson.mdx": `${head}Text.\n`,
};

/** Each slip replaces the first occurrence of a text, in the name or the content of a file. */
const slips = {
  task: ["votes/half", "votes/hlaf", /Did you mean `votes\/half`/],
  slug: ["votes/half", "vots/half", /Did you mean `votes\/half`/],
  path: ["votes/lesson", "vote/lesson", /^course.json:1:\d\d+ .*\n.*Did you mean `votes\/lesson.mdx`/],
  tag: ["<Exercise", "<Excercise", /lesson.mdx:12:1 .*\n.*Did you mean `Exercise`/],
  label: ["label=", "lable=", /no attribute `lable`/],
  cell: ["floor", "flor", /'flor'/],
  starter: ["start.ts", "starter.ts", /Rename it to start.ts/],
  final: ["=== 4", "=== 5", /solution of `half` fails/],
} as const;

async function checkWith(names: readonly (keyof typeof slips)[]) {
  const files = names.reduce(
    (text, name) => text.replace(slips[name][0], slips[name][1]),
    JSON.stringify(sound),
  );
  return courseIn(courseWith(JSON.parse(files)).folder, ["check"]);
}

test.each<{ names: (keyof typeof slips)[] }>([
  { names: ["task"] },
  { names: ["slug"] },
  { names: ["tag"] },
  { names: ["tag", "task"] },
  { names: ["path"] },
  { names: ["label", "cell"] },
  { names: ["starter", "final"] },
])("the slips $names get one message each, which names the cause", async ({ names }) => {
  const { status, printed } = await checkWith(names);
  const messages = printed.join("\n").match(/^\S+:\d+:\d+ .*\n.*/gm);
  expect(status).toBe(1);
  for (const name of names) expect(messages).toContainEqual(expect.stringMatching(slips[name][2]));
  expect(messages).toHaveLength(names.length);
});

test("a failing check does not end with a tick", async () => {
  const { printed } = await checkWith(["path"]);
  expect(printed.slice(-2)).toEqual([
    expect.stringContaining("✓ end"),
    "✗ The check has failed. Correct the problems above.",
  ]);
});
