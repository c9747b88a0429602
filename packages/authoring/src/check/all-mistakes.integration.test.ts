import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { courseWith, type Files } from "../../test/course-with.ts";
import { drillSource } from "../../test/drill-course.ts";
import { courseCache } from "../course/course-cache.ts";

const cell = (id: string, code: string) => `\`\`\`ts cell id=${id}\n${code}\n\`\`\``;
const lesson = (...blocks: string[]) =>
  `---\ntitle: A lesson\nsummary: It is short.\n---\n\n${blocks.join("\n\n")}\n`;
const exercise = (id: string) => `<Exercise id="${id}" title="Solve it">\n\nWrite it.\n\n</Exercise>`;
const judging = (condition: string) =>
  `import { judge } from "lightcone/checkers/judge";\njudge({ "it is right": () => ${condition} });`;
const table = (slugs: string[], more = {}) => {
  const lessons = slugs.map((slug) => ({ slug, path: `${slug}/lesson.mdx` }));
  return JSON.stringify(
    { title: "T", description: "D", parts: [{ title: "P", summary: "S", lessons }], ...more },
    null,
    2,
  );
};

const protocol = `import { defineProtocol, effects, simulate, steady } from "lightcone/simulation";
const { send, reply } = effects<{ type: "News" }>();
const news = defineProtocol<{ heard: number }, { type: "News" }>({
  name: "news",
  init: () => [{ heard: 0 }, send("B", { type: "News" })],
  onRequest: (state, { id }) => [state, reply(id, null), send("A", { type: "News" })],
  onMessage: { News: (state) => [{ heard: state.heard + 1 }] },
  onTimer: {},
});
const spread = (nodes: number) => simulate(news, { nodes, model: steady({ latencyMs: 10, loss: 0 }) });`;

const game = `spread(2).drawn({
  moves: { Tell: { client: "Ann", at: "B", operation: { f: "tell" } } },
  goal: {
    text: "Tell A.",
    moves: 1,
    atEnd: ({ states }) => states.A!.heard === 1,
    won: () => "A knows it.",
    solution: ["Tell"],
  },
});`;

const sound: Readonly<Record<string, string>> = {
  "course.json": table(["sizes", "news"], {
    language: "de",
    assignments: [{ id: "one", title: "One", deadline: "2027-01-15", exercises: { "sizes/half": 10 } }],
  }),
  "translations.json": '{ "de": { "question": { "check": "Prüfen" } } }',
  "glossary.json": '{ "quorum": { "term": "quorum", "definition": "Enough nodes." } }',
  "modules/ring.ts": "export const ringSize: number = 5;",
  "modules/all.ts": 'export * from "./ring.ts";',
  "modules/star.ts": "export const starSize = 4;",
  "sizes/lesson.mdx": lesson(
    "## Quorums",
    'A <Term id="quorum" /> answers in 20 ms.',
    cell("ring", 'import { ringSize } from "course/ring";\nconst nodes = ringSize;'),
    cell("links", "nodes * 2;"),
    cell("star", 'import { starSize } from "course/star";\nconst rays = "*".repeat(starSize);'),
    cell("rays", "rays.length;"),
    cell("limit", "const limit = 3;"),
    cell("square", "const square = limit * limit;"),
    cell("cube", "square * limit;"),
    exercise("half"),
    '<Drill id="double" title="Double it" />',
  ),
  "sizes/exercises/half/start.ts": "const half = (n: number): number => n;",
  "sizes/exercises/half/solution.ts": "const half = (n: number): number => n / 2;",
  "sizes/exercises/half/test.ts": judging("half(4) === 2"),
  "sizes/drills/double.ts": drillSource,
  "news/lesson.mdx": lesson(
    "Read about [quorums](/lessons/sizes/#quorums), and do [the assignment](/assignments/one/).",
    cell("all", 'import { ringSize } from "course/all";\nringSize;'),
    cell("protocol", protocol),
    cell("three", "spread(3);"),
    cell("four", "spread(4);"),
    cell("game", game),
    exercise("size"),
  ),
  "news/exercises/size/start.ts": "const size: number = 2;",
  "news/exercises/size/solution.ts": "const size: number = 3;",
  "news/exercises/size/test.ts": judging("spread(size) && size === 3"),
};

type Slip = readonly [file: string, before: string, after: string, message: RegExp];

function withSlips(slips: readonly Slip[]): Files {
  const files = { ...sound };
  for (const [file, before, after] of slips) {
    expect(files[file]).toContain(before);
    files[file] = files[file]!.replace(before, after);
  }
  return files;
}

function open(files: Files) {
  const { folder, write } = courseWith(files);
  async function run(...args: string[]) {
    let printed = "";
    const print = (text: string) => void (printed += text);
    const status = await built.main(args, {
      cwd: folder,
      print,
      cache: courseCache(folder, "1.2.3"),
      stallSeconds: 60,
    });
    return { status, printed, messages: printed.match(/^\S+:\d+:\d+ .*/gm) ?? [] };
  }
  const recordings = () =>
    readdirSync(folder, { recursive: true }).filter((path) => path.includes("recorded"));
  return { folder, run, write, recordings };
}

const messagesOf = (slips: readonly Slip[]) => slips.map(([, , , message]) => expect.stringMatching(message));

const deadline: Slip = ["course.json", "2027-01-15", "15.01.2027 23:59", /^course.json.*deadline/];

test("nine different slips get one message each, in one run, and again from the cache", async () => {
  const slips: Slip[] = [
    ["translations.json", '"check"', '"right": "{chek}", "check"', /^translations.json.*chek/],
    ["glossary.json", "nodes.", "nodes", /^glossary.json.*quorum.definition/],
    ["modules/ring.ts", "= 5", "= (5", /^modules\/ring.ts/],
    ["sizes/lesson.mdx", "in 20 ms", "in <20 ms", /^sizes\/lesson.mdx:8:/],
    ["sizes/lesson.mdx", "(starSize)", "(-starSize)", /RangeError/],
    ["sizes/lesson.mdx", "const limit", "const limti", /Cannot find name 'limit'/],
    ["sizes/drills/double.ts", "(1, 9000)", "(9000, 1)", /drill `double` fails/],
    ["sizes/exercises/half/solution.ts", "/ 2", "/ 3", /the solution of `half` fails/],
    ["news/lesson.mdx", "state.heard + 1", "++state.heard", /^news\/lesson.mdx:20:.*state/],
  ];
  const { run } = open(withSlips(slips));
  const first = await run("check");
  expect(first).toMatchObject({ status: 1, messages: messagesOf(slips) });
  expect(first.printed).not.toMatch(/record|✓/i);
  expect(await run("check")).toEqual(first);
});

test("code that cannot be parsed hides no other file, and a game is played beside it", async () => {
  const slips: Slip[] = [
    ["glossary.json", '"quorum",', '"quorum"', /expected a comma/],
    ["sizes/lesson.mdx", "const limit", "cosnt limit", /^sizes\/lesson.mdx/],
    ["sizes/exercises/half/solution.ts", "const", "export const", /solution.ts.*no exports/],
    ["sizes/exercises/half/start.ts", "const", "export const", /start.ts.*no exports/],
    ["news/lesson.mdx", "spread(3)", 'spread("3")', /TS2345/],
    [
      "news/lesson.mdx",
      "[state, reply",
      "[{ heard: state.heard++ }, reply",
      /the protocol throws in the play/,
    ],
  ];
  const { messages } = await open(withSlips(slips)).run("check");
  expect(messages).toEqual(expect.arrayContaining(messagesOf(slips)));
  expect(messages).toHaveLength(slips.length);
});

test("missing recordings are one line, and no command uses a course.json with a mistake", async () => {
  const { run, write, recordings } = open(withSlips([deadline]));
  for (const args of [["record"], ["exam"], ["grade", "."], ["check", "--lesson", "unknown"]]) {
    const { status, printed } = await run(...args);
    expect(status).toBeGreaterThan(0);
    expect(printed).toContain("`assignments[0].deadline` cannot be");
  }
  write(sound);
  const { status, printed } = await run("check");
  expect(status).toBe(1);
  expect(printed.trimEnd().split("\n")).toEqual([
    expect.stringContaining("- sizes  no errors, 7 cells"),
    expect.stringContaining("- news  no errors, 5 cells"),
    "✗ Recordings are missing for sizes and news. Run `npx --no lightcone record`.",
  ]);
  expect((await run("check", "--lesson", "news")).printed).toContain(
    "for news. Run `npx --no lightcone record --lesson news`.",
  );
  expect(recordings()).toEqual([]);
  await run("record");
  expect(await run("check")).toMatchObject({ status: 0, messages: [] });
});

test.each([
  ["a wrong path", "a/lesson.mdx", "gone/lesson.mdx", true],
  ["a missing lab", '"T",', '"T", "labs": ["labs/gone"],', true],
  ["a path that is not text", '"a/lesson.mdx"', "5", false],
  ["a slug with a capital", '"slug": "a"', '"slug": "A"', false],
  ["a missing slug", '"slug": "a",', "", false],
  ["a repeated slug", '"slug": "a"', '"slug": "b"', false],
  ["a part without a summary", '"summary": "S",', "", false],
  ["a wrong language", '"de"', '"deutsch!"', false],
  ["a key that resembles none", '"assignments"', '"homework"', false],
  ["a value that breaks two rules", '"One",', '"One", "deadline": "2027-01-15 2359",', false],
  ["an assignment without an id", '"id": "one",', "", false],
  ["wrong points", "10", '"ten"', false],
  ["single quotes", '"T"', "'T'", false],
  ["a backslash", "a/lesson", "a\\lesson", false],
  ["a repeated key", '"title": "T",', '"title": "T", "title": "U",', false],
  ["a comment", '"T",', '"T", // short', false],
  [
    "an unknown lesson of Lightcone",
    '"lessons": [',
    '"lessons": [{ "from": "lightcone", "slug": "rafft" },',
    false,
  ],
  ["an unknown lab of Lightcone", '"T",', '"T", "labs": [{ "from": "lightcone", "slug": "rafft" }],', false],
])("%s in course.json gives one message", async (_, before, after, readsLessons) => {
  const written = table(["b", "a"], {
    language: "de",
    assignments: [{ id: "one", title: "One", exercises: { "b/half": 10 } }],
    paths: [{ title: "Short", summary: "S", minutes: 9, lessons: ["a"] }],
  });
  const { run } = open({
    "course.json": written.replace(before, after),
    "translations.json": sound["translations.json"]!,
    "a/lesson.mdx": lesson("## Top"),
    "b/lesson.mdx": lesson(
      "See [A](/lessons/a/#top) and [the assignment](/assignments/one/).",
      "<Term />",
      exercise("half"),
    ),
    "b/exercises/half/start.ts": sound["sizes/exercises/half/start.ts"]!,
    "b/exercises/half/solution.ts": sound["sizes/exercises/half/solution.ts"]!,
    "b/exercises/half/test.ts": sound["sizes/exercises/half/test.ts"]!,
  });
  const { status, messages } = await run("check");
  expect(status).toBe(1);
  const inLesson = messages.filter((message) => message.includes("this Term has no id"));
  expect(inLesson).toHaveLength(readsLessons ? 1 : 0);
  expect(messages).toHaveLength(inLesson.length + 1);
});

test("a lesson whose terms cannot be looked up does not pass", async () => {
  const { run } = open({
    "course.json": table(["a"]),
    "glossary.json": "{",
    "a/lesson.mdx": lesson('A <Term id="quorum" />.'),
  });
  expect(await run("check")).toMatchObject({
    status: 1,
    printed: expect.stringContaining("- a  has no verdict"),
  });
});

test("an exercise in another encoding is reported alone, and is never recorded", async () => {
  const { run, recordings } = open({
    "course.json": table(["a"]),
    "a/lesson.mdx": lesson(exercise("word")),
    "a/exercises/word/start.ts": 'const größe: string = "";',
    "a/exercises/word/solution.ts": Buffer.from('const größe: string = "groß";', "latin1"),
    "a/exercises/word/test.ts": judging('größe === "groß"'),
  });
  const encoding = expect.stringContaining("not in UTF-8");
  for (const command of ["check", "record"])
    expect(await run(command)).toMatchObject({ status: 1, messages: [encoding] });
  expect(recordings()).toEqual([]);
});

test("a mistake in one course of a site hides none in the others", async () => {
  const { run } = open({
    "courses.json": JSON.stringify({ title: "Site", courses: ["one", "two"] }),
    "one/course.json": table(["a"], { colour: "red" }),
    "one/a/lesson.mdx": lesson("Text."),
    "two/course.json": table(["a"], { id: "two", title: "Two" }),
    "two/a/lesson.mdx": lesson("<Term />"),
  });
  const messages = [expect.stringContaining("`colour`"), expect.stringContaining("this Term has no id")];
  expect(await run("check")).toMatchObject({ status: 1, messages });
  expect(await run("check", "--course", "two")).toMatchObject({ status: 1, messages });
  expect(await run("record")).toMatchObject({ status: 1, messages: messages.slice(0, 1) });
});

test("a mistake in the solution of a lab is not repeated for its stages and bugs", async () => {
  const { folder, run, write } = open({ "course.json": table(["a"]), "a/lesson.mdx": lesson("Text.") });
  await run("new", "lab", "Queue");
  const file = "labs/queue/solution.ts";
  const solution = readFileSync(join(folder, file), "utf8");
  for (const slip of ["unknownName;", 'JSON.parse("");']) {
    write({ [file]: `${solution}\n${slip}\n` });
    expect(await run("check")).toMatchObject({ status: 1, messages: [expect.stringContaining(file)] });
  }
});

test("a lesson that needs a broken module or library neither repeats its problem nor passes", async () => {
  const text = lesson(cell("ring", 'import { size } from "course/ring";\nsize;'));
  const { run, write } = open({
    "course.json": table(["a", "b"]),
    "a/lesson.mdx": text,
    "b/lesson.mdx": text,
    "modules/ring.ts": 'export { size } from "./parts/size.ts";',
    "modules/parts/size.ts": "export const size = ;",
    "modules/star.ts": 'export const size: number = "4";',
  });
  const waiting = { status: 1, printed: expect.stringContaining("- b  has no verdict") };
  expect(await run("check")).toMatchObject({
    ...waiting,
    messages: [expect.stringContaining("size.ts"), expect.stringContaining("star.ts")],
  });
  const sized = "export const size = 4;";
  write({ "modules/parts/size.ts": sized, "modules/star.ts": sized, "library.ts": sized });
  expect(await run("check")).toMatchObject({ ...waiting, messages: [expect.stringContaining("library.ts")] });
});

test("a new claim is a missing recording, and a misspelled one is a mistake", async () => {
  const claiming = (id: string) => ({ "a/lesson.mdx": lesson(`It is <Claim id="${id}">fair</Claim>.`) });
  const { run, write } = open({
    "course.json": table(["a"]),
    "claims.ts": readFileSync(join(import.meta.dirname, "../../test/fixtures/claimed/content/claims.ts")),
    ...claiming("coin.haeds"),
  });
  expect((await run("check")).messages).toEqual([expect.stringContaining("there is no claim")]);
  write(claiming("coin.heads"));
  const printed = expect.stringContaining("Recordings are missing for a and claims.");
  expect(await run("check")).toEqual({ status: 1, printed, messages: [] });
});
