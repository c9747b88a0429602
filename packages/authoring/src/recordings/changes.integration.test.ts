/** What `check` reports after an author's edit, depending on the release that wrote the recordings. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";
import { thisRelease } from "../compare/release.ts";

const lesson = "a/lesson.mdx";
const photo = "a/recorded/photo.json";
const head = "---\ntitle: A\nsummary: A lesson.\nobjectives: [practice]\n---\n\nSome text.\n";
const scene = `
\`\`\`ts cell id=needed
const needed: number = 2;
\`\`\`

\`\`\`ts cell id=photo
import { asynchronous, defineProtocol, simulate, systemModel } from "lightcone/simulation";

const store = defineProtocol<{ copies: number }, never, never>({
  name: "store",
  init: () => [{ copies: 2 }],
  onTimer: {},
  onMessage: {},
});
simulate(store, { nodes: 1, model: systemModel({ timing: asynchronous() }), seed: 1 }).drawn({
  opening: "A keeps 10 photos.",
  view: ({ copies }) => ({ copies, free: 7 }),
  narrate: ({ isLast, states }) =>
    isLast && (states.A!.copies >= needed ? "The photo is safe." : "The photo is lost."),
});
\`\`\`
`;

async function recorded(text: string, ...preparation: string[]) {
  const parts = [{ title: "Part", summary: "A part.", lessons: [{ slug: "a", path: lesson }] }];
  const { folder, write } = courseWith({
    "course.json": JSON.stringify({ title: "Course", description: "A course.", parts }),
    [lesson]: head + text,
  });
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  function edit(file: string, from: string | RegExp, to: string) {
    expect(read(file)).toMatch(from);
    write({ [file]: read(file).replace(from, to) });
  }
  async function run(...args: string[]) {
    const { status, printed } = await courseIn(folder, args);
    return `${status} ${printed.join("\n")}`;
  }
  if (preparation.length > 0) await run(...preparation);
  expect(await run("record")).toMatch(/^0 /);
  const setRelease = (file: string, release: unknown) =>
    edit(
      file,
      `"release": "${thisRelease}",`,
      release === null ? "" : `"release": ${JSON.stringify(release)},`,
    );
  return { folder, read, edit, run, setRelease };
}

test("every edit of a scene fails the check", async () => {
  const { edit, run } = await recorded(scene);
  for (const [before, after, shown] of [
    ["number = 2", "number = 3", "The photo is lost."],
    ["10 photos", "11 photos", "11 photos"],
    ["free: 7", "free: 987", "987"],
  ]) {
    edit(lesson, before, after);
    const printed = await run("check");
    expect(printed).toMatch(/^1 [^]*the output of cell `photo` has changed/);
    expect(printed).toContain(shown);
    edit(lesson, after, before);
  }
  expect(await run("check")).toMatch(/^0 ✓ a [^\n]*$/);
});

test("an edit of a game's ending, which no recording has, gives a note", async () => {
  const goal = `goal: { text: "Lose the photo.", faults: { crash: true }, atEnd: ({ down }) => down.length > 0, won: () => "It is safe." },`;
  // The reader can win only if the model allows a crash, and if the run has an event.
  const game = scene
    .replace("{ asynchronous,", "{ asynchronous, crashStop, effects,")
    .replace("asynchronous() })", "asynchronous(), failures: crashStop({ f: 1 }) })")
    .replace("never, never>", 'never, "tick">')
    .replace("{ copies: 2 }]", '{ copies: 2 }, effects<never, "tick">().setTimer("tick", { afterMs: 10 })]')
    .replace("onTimer: {}", "onTimer: { tick: () => [{ copies: 3 }] }")
    .replace("  view:", `  ${goal}\n  view:`);
  const { edit, run } = await recorded(game);
  expect(await run("check")).not.toContain("note:");
  edit(lesson, "It is safe.", "It is lost.");
  expect(await run("check")).toMatch(/note: the code has changed .* check --endings --lesson a`/);
});

test.for([null, "0.9.0", "99.0.0"])(
  "with a recording of release %s, another caption gives a note with the difference, until `record` renews it",
  { tags: "deep" },
  async (release) => {
    const { read, edit, run, setRelease } = await recorded(scene);
    const original = read(photo);
    setRelease(photo, release);
    expect(await run("check")).not.toContain("note");
    edit(lesson, "number = 2", "number = 3");
    expect(await run("check")).toMatch(/^0 [^]*note: cell `photo` [^]*\n +- .*is safe[^]*\n +\+ .*is lost/);
    edit(lesson, "number = 3", "number = 2");
    await run("record");
    expect(read(photo)).toBe(original);
  },
);

describe("each file names its own release", { tags: "deep" }, () => {
  test("so an older file from a merge does not excuse the others", async () => {
    const { edit, run, setRelease } = await recorded(scene);
    setRelease("a/recorded/needed.json", null);
    edit(lesson, "number = 2", "number = 3");
    expect(await run("check")).toMatch(/^1 [^]*`photo` has changed/);
  });

  test("also with a byte order mark and Windows line ends", async () => {
    const { edit, run } = await recorded(scene);
    edit(photo, /\n/g, "\r\n");
    edit(photo, /^/, "\uFEFF");
    expect(await run("check")).toMatch(/^0 /);
    edit(lesson, "number = 2", "number = 3");
    expect(await run("check")).toMatch(/^1 [^]*`photo` has changed/);
  });

  test.each([
    ["1.3,", "this is not the recording of a cell"],
    ['"1.3.0",\n<<<<<<< ours\n', "this is not JSON[^]*Record it again"],
  ])("and `record` repairs the damaged release %j", async (damaged, message) => {
    const { edit, run } = await recorded(scene);
    edit(photo, `"${thisRelease}",`, damaged);
    expect(await run("check")).toMatch(new RegExp(`^1 [^]*${message}`));
    await run("record");
    expect(await run("check")).toMatch(/^0 /);
  });

  test("also for a choice", async () => {
    const input = '\n<Choice name="size" label="Size" options={["S", "M"]} value="S" />\n';
    const cell = '\n```ts cell id=cup record=choices\nsize === "M" ? "a mug" : "a cup";\n```\n';
    const { edit, run, setRelease } = await recorded(input + cell);
    edit(lesson, "a mug", "a jug");
    expect(await run("check")).toMatch(/^1 [^]*with size = "M", cell `cup` has another output/);
    setRelease("a/recorded/choices/cup.1.json", "0.9.0");
    expect(await run("check")).toMatch(/^0 [^]*note: with size = "M", cell `cup` [^]*a jug/);
  });

  test("also for a drill, whose fingerprint counts in every release", async () => {
    const { folder, edit, run, setRelease } = await recorded("", "new", "drill", "a", "Quorums");
    const file = `a/recorded/drills/${readdirSync(join(folder, "a/recorded/drills"))[0]}`;
    edit(file, "The write missed", "Formerly: $&");
    expect(await run("check", "--quick")).toMatch(/^1 [^]*has changed since it was recorded[^]*Formerly/);
    setRelease(file, "0.9.0");
    expect(await run("check", "--quick")).toMatch(/^0 [^]*note: drill `quorums` [^]*Formerly/);
    edit(file, /"fingerprint": "./, '"fingerprint": "x');
    expect(await run("check", "--quick")).toMatch(/^1 [^]*has changed since it was recorded/);
  });
});
