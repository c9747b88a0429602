import { isError } from "@lightcone/mdx";
import { afterAll, expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { courseWith } from "../../test/course-with.ts";
import { recordLesson } from "../check/lesson.ts";
import { checkLesson } from "../../test/check-lesson.ts";
import { openCourseAt } from "../course/load.ts";
import { formatProblem } from "../course/problem.ts";
import type { Runner } from "../execute/execute.ts";
import { course as ownCourse } from "../course/folders.ts";
import { checkGames } from "./check-games.ts";

const sound = `---
title: News
summary: A tells B.
---

<Slider name="copies" label="Copies" min={1} max={3} step={1} value={1} />

\`\`\`ts cell id=game
import { crashStop, defineProtocol, effects, simulate, steady } from "lightcone/simulation";
const { send, reply } = effects<{ type: "News" }>();
const news = defineProtocol<{ heard: number }, { type: "News" }>({
  name: "news",
  init: () => [{ heard: 0 }],
  onRequest: (state, { id }) => [state, reply(id, null), send("B", { type: "News" })],
  onMessage: { News: ({ heard }) => [{ heard: heard + copies }] },
  onTimer: {},
});
const model = steady({ latencyMs: 10, loss: 0, failures: crashStop({ f: 1 }) });
const game = simulate(news, { nodes: 2, model, patienceMs: 100 }).drawn({
  view: ({ heard }) => ({ role: heard > 0 ? "informed" : "idle" }),
  narrate: ({ received }) => received?.type === "News" && "B hears it.",
  moves: {
    Tell: { client: "Ann", at: "A", operation: { f: "tell" } },
    "Crash B": { crash: "informed" },
  },
  goal: {
    text: "Tell B twice.",
    moves: 2,
    faults: { crash: ["B"], lose: ["News"] },
    atEnd: ({ states }) => states.B!.heard === 2,
    won: () => "B knows it well.",
    solution: ["Tell", "Tell"],
    duty: { text: "B must hear.", play: ["Tell"], atEnd: ({ states }) => states.B!.heard > 0 },
    repair: { text: "Repair it.", cell: "game", proof: "the-proof" },
  },
});
show(game);
\`\`\`

## The proof
`;

type Edits = Readonly<Record<string, string>>;

const entry = { slug: "news", path: "news/lesson.mdx" };
const solution = 'solution: ["Tell", "Tell"],';

function courseAfter(edits: Edits) {
  let lesson = sound;
  for (const [before, after] of Object.entries(edits)) {
    expect(lesson).toContain(before);
    lesson = lesson.replace(before, after);
  }
  const table = {
    title: "Games",
    description: "A game.",
    parts: [{ title: "One", summary: "A game.", lessons: [entry] }],
  };
  return courseWith({ "course.json": JSON.stringify(table), [entry.path]: lesson });
}

const runners: Runner[] = [];
afterAll(() => Promise.all(runners.map((runner) => runner.end())));

/** No finding may block `record`. Only those about a button or the layout are warnings, and the others fail `check`. */
async function problemsAfter(edits: Edits, quick = false): Promise<string[]> {
  const { folder, open } = courseAfter(edits);
  const context = { root: folder, typeCheck: () => [], stallSeconds: 60, runners, quick };
  expect(await recordLesson({ ...context, course: open() }, entry)).toEqual(
    expect.objectContaining({ ok: true, warnings: [] }),
  );
  const outcome = await checkLesson({ ...context, course: open() }, entry);
  const problems = outcome.problems ?? outcome.warnings;
  for (const problem of problems)
    expect(isError(problem)).toBe(!/has worked in no play|does not fit/.test(problem.message));
  return problems.map(formatProblem);
}

/** The same game with only checks. */
const checked = (check: string): Edits => ({
  [sound.slice(sound.indexOf("    faults: { crash"), sound.indexOf("});\nshow(game)"))]:
    `inputs: [] }, checks: { "B hears it at most once": ${check} },`,
});
const atMostOnce = '({ B }) => B.heard < 2 || "B hears it twice."';

test.each<[string, Edits]>([
  ["a sound game", {}],
  ["a game with only checks", checked(atMostOnce)],
  ["a sequence diagram that fits", { "  narrate:": '  as: "sequence", narrate:' }],
  ["a game that only the search wins", { [solution]: "" }],
  [
    "a solution with an input",
    { [solution]: 'inputs: ["copies"], solution: [{ set: { copies: 2 } }, "Tell"],' },
  ],
  ["a game that needs an input and does not say so", { [solution]: "", "=== 2": "=== 6" }],
  [
    "a solution that wins one of two runs",
    {
      "show(game)": `const until = (node) => game.drawn({
          goal: { text: "Crash it.", moves: 1, when: ({ down }) => down.includes(node), solution: ["Crash B"] },
        });
        show({ runs: { first: until("A"), second: until("B") } })`,
    },
  ],
])("%s has no finding", async (_, edits) => expect(await problemsAfter(edits)).toEqual([]));

test.each<[string, Edits, RegExp]>([
  [
    "a solution that is too short",
    { [solution]: 'solution: ["Tell"],' },
    /:32:5 .*does not win\n.*It ends with: .*\n.*This play wins: \["Tell", "Tell"\]/,
  ],
  [
    "a sequence diagram that does not fit",
    {
      "show(game)": 'show(simulate(news, { nodes: 2, model, workload: many }).drawn({ as: "sequence" }))',
      "const model":
        'const many = scripted([..."CDEFGHIJ"].map((client) => ({ client, atMs: 0, at: "A", operation: {} }))); const model',
      "simulate, steady": "scripted, simulate, steady",
    },
    /:37:\d+ .*does not fit into a sequence diagram/,
  ],
  [
    "a check that no play breaks",
    checked("() => true"),
    /no play.*\n.*\n.*“B hears it at most once”.*\n.*correct the first check/,
  ],
  [
    "a check that fails from the start",
    checked('() => "No."'),
    /won without a move\n.*at most once: No\.\n.*first check must hold/,
  ],
  [
    "a check that returns nothing after a move",
    checked("({ B }) => B.heard === 0 || undefined"),
    /`checks` fails in the play \["Tell"\]\n.*returned nothing/,
  ],
  ["an impossible step", { [solution]: 'solution: ["Tel"],' }, /“Tel” is impossible. Step 1 offers Tell;/],
  [
    "an unreachable goal",
    { [solution]: "inputs: [],", "=== 2": "=== 7" },
    /:26:3 .*no play.*\n.*finished: it tried every play of up to 2 moves\.\n.*more moves or faults\.$/m,
  ],
  [
    "an unreachable goal with delays",
    { [solution]: "inputs: [],", "=== 2": "=== 7", 'lose: ["News"]': "delay: true" },
    /no play.*\n.*\n.*If a delay is too short.*forMs/,
  ],
  [
    "an unreachable goal that has a solution",
    { "=== 2": "=== 7" },
    /does not win\n.*\n.*No other winning play/,
  ],
  ["a goal that throws after a move", { "=== 2": "> 0 && copies.a.b" }, /fails in the play \["Tell"\]/],
  [
    "a win without a move",
    { "=== 2": "=== 0", 'play: ["Tell"]': "play: []", "B!.heard > 0": "A" },
    /won without a move/,
  ],
  [
    "a button against the model",
    { 'crash: "informed"': 'restart: "B"' },
    /:24:5 .*"Crash B" has worked in no play/,
  ],
  [
    "an unknown role, even if a menu has the button's name",
    { 'crash: "informed"': 'crash: "infromed"' },
    /:24:25 .*unknown node or role "infromed"\n.*Did you mean `informed`\? Choose from A, B, idle.*a node that is down/,
  ],
  [
    "an unknown message",
    { 'crash: "informed"': 'lose: "Response"' },
    /message "Response"\n.*News, Request and Reply/,
  ],
  ["an unknown node in faults", { '["B"]': '["C"]' }, /:29:23 .*`faults` .* node "C"\n.*A and B/],
  [
    "an unknown end of a link",
    { '["News"]': '["News"], between: ["A", "C"]' },
    /In goal.faults, between names the unknown node “C”. Choose from A, B/,
  ],
  ["an unknown message in faults", { '["News"]': '["New"]' }, /`faults` .* message "New"/],
  ["an unknown input", { "moves: 2,": 'moves: 2, inputs: ["copy"],' }, /input "copy"\n.*copies/],
  [
    "an undeclared input",
    { "solution: [": "solution: [{ set: { copies: 1 } }, " },
    /Add "copies" to `inputs`/,
  ],
  [
    "a value that no reader can choose",
    { "solution: [": 'inputs: ["copies"], solution: [{ set: { copies: 1.5 } }, ', "=== 2": "=== 3" },
    /from 1 to 3, in steps of 1/,
  ],
  ["an unknown cell", { 'cell: "game"': 'cell: "gaem"' }, /:34:.* cell "gaem"\n.*game/],
  ["an unknown exercise", { 'cell: "game"': 'exercise: "game"' }, /exercise "game"\n.*There is none/],
  ["an unknown heading", { "## The proof": "## Why" }, /heading "the-proof"\n.*why/],
  ["a neglected duty", { 'play: ["Tell"]': "play: []" }, /:33:5 .*duty\n.*B must hear/],
  ["an impossible play of a duty", { 'play: ["Tell"]': 'play: ["Ask"]' }, /“Ask” is impossible/],
  [
    "a play that throws",
    {
      "heard + copies": "heard + (copies === 3 ? heard.a.b : 1)",
      "moves: 2,": 'moves: 2, inputs: ["copies"],',
    },
    /the protocol throws in the play \[{ set: { copies: 3 } }, "Tell"\]\n.*reading 'b'/,
  ],
  [
    "a value with which the cell fails",
    { "const model": 'if (copies === 3) throw new Error("Too many."); const model', [solution]: "" },
    /cannot be played after \[{ set: { copies: 3 } }\]: .*Too many/,
  ],
  [
    "a view that throws outside a game",
    { "show(game)": "show(simulate(news, { nodes: 2, model }).drawn({ view: (state) => state.a.b }))" },
    /drawn without “view”.*reading 'b'/,
  ],
  [
    "a caption that throws after a move",
    { '"B hears it."': "received.a.b" },
    /:21:3 .*`narrate` fails in the play \["Tell"\]/,
  ],
  ["a caption of a win that throws", { '"B knows it well."': "copies.a.b" }, /:31:5 .*`won` fails/],
])("the check reports %s", async (_, edits, problem) =>
  expect(await problemsAfter(edits)).toEqual([expect.stringMatching(problem)]),
);

test("a search that reaches its limit says so", { tags: "deep" }, async () =>
  expect(await problemsAfter({ [solution]: "inputs: [],", "moves: 2": "moves: 9", "=== 2": "< 0" })).toEqual([
    expect.stringContaining("The search did not finish"),
  ]),
);

test("a quick check replays the solution, and searches nothing", async () =>
  expect(await problemsAfter({ "=== 2": "=== 7" }, true)).toEqual([
    expect.stringContaining("the solution does not win"),
  ]));

test("a solution cannot press buttons in runs side by side, because the page shows none", async () =>
  expect(await problemsAfter({ "show(game)": "show({ runs: { a: game, b: game } })" }, true)).toContainEqual(
    expect.stringMatching(/does not win\n.*“Tell” is impossible/),
  ));

test("a course with its own labels learns that a solution needs the fixed names", async () => {
  const { folder, open, write } = courseAfter({ [solution]: 'solution: ["Stop B"],' });
  write({ "translations.json": JSON.stringify({ en: { scene: { crashNode: "Stop {node}" } } }) });
  const context = {
    root: folder,
    typeCheck: () => [],
    stallSeconds: 60,
    runners,
    quick: true,
    course: open(),
  };
  const { lesson, results } = await recordLesson(context, entry);
  const { problems } = await checkGames(context, lesson, results);
  expect(problems).toMatchObject([{ hint: expect.stringContaining("fixed English names of moves") }]);
});

test("in our own course, every game needs a solution", async () => {
  const { folder, open } = courseAfter({ [solution]: "", "## The proof": "## Why" });
  const context = { root: folder, typeCheck: () => [], stallSeconds: 60, runners, quick: true };
  const { lesson, results } = await recordLesson({ ...context, course: open() }, entry);
  const { problems } = await checkGames({ ...context, course: openCourseAt(ownCourse) }, lesson, results);
  expect(problems.filter(isError).map(({ message }) => message)).toEqual([
    '`repair` names the unknown heading "the-proof"',
    "the game has no solution",
  ]);
});

test("a narrator that throws in the lesson's own run still blocks the recording", async () => {
  const { folder } = courseAfter({ "received?.type": "received.a.b" });
  const outcome = await recordLesson({ root: folder, typeCheck: () => [], stallSeconds: 60, runners }, entry);
  expect(outcome.problems).toMatchObject([
    { line: 21, message: expect.stringContaining("without “narrate”") },
  ]);
});

test("--endings lists each ending with its shortest play and its final state, even beside problems", async () => {
  let printed = "";
  const context = { cwd: courseAfter({}).folder, print: (text: string) => void (printed += text) };
  expect(await built.lightcone(["check", "--endings"], context)).toBe(1); // nothing is recorded
  expect(printed).toMatch(/Endings of game \(\d+ plays; the search finished\)/);
  expect(printed).toMatch(/B knows it well\. You win\.\n +\["Tell", "Tell"\]\n.*B.*informed/);
});
