/** What `check` and `record` tell the author of a game with a repair after a slip or an edit. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";
import { thisRelease } from "../compare/release.ts";

const lesson = `---
title: Tickets
summary: A request is lost.
objectives: [retry]
---

<Exercise id="buy" title="Buy" scene="tickets">

Change \`buy\`, so that Ann gets a ticket.

</Exercise>

\`\`\`ts cell id=tickets
import { type Routes, simulateServices } from "lightcone/services";

const app: Routes = { "POST /buy": () => buy() };
const shop: Routes = { state: { isSold: false }, "PUT /ticket": ({ state }) => (state.isSold = true) };
const ann = { client: "Ann", operation: "POST /buy Ann" };

simulateServices({ app, shop }, { requests: [ann] }).drawn({
  goal: { text: "Make Ann miss the show.", moves: 1, faults: { lose: true } },
  checks: { "Ann gets a ticket": ({ shop }) => shop.isSold || "Ann has no ticket." },
});
\`\`\`
`;

const answer = (body: string) => `async function buy() {
  const put = () => fetch("http://shop/ticket", { method: "PUT", signal: AbortSignal.timeout(500) });
  ${body}
}
`;
const start = answer("await put().catch(() => {});");
const solution = answer("await put().catch(put);");
const solutionFile = "a/exercises/buy/solution.ts";

function ticketCourse(changes: Readonly<Record<string, string>> = {}) {
  const parts = [{ title: "Part", summary: "All.", lessons: [{ slug: "a", path: "a/lesson.mdx" }] }];
  const { folder, write } = courseWith({
    "course.json": JSON.stringify({ title: "Tickets", description: "Made for tests.", parts }),
    "a/lesson.mdx": lesson,
    "a/exercises/buy/start.ts": start,
    [solutionFile]: solution,
    ...changes,
  });
  function edit(file: string, from: string, to: string) {
    const text = readFileSync(join(folder, file), "utf8");
    expect(text).toContain(from);
    write({ [file]: text.replace(from, to) });
  }
  async function run(command: string) {
    const { status, printed } = await courseIn(folder, [command]);
    return `${status} ${printed.join("\n")}`;
  }
  return { edit, run };
}

test("a failing solution is reported with the moves of its play", async () => {
  const printed = await ticketCourse({ [solutionFile]: start }).run("record");
  expect(printed).toMatch(/solution\.ts:1:1 .*\n.*Ann has no ticket\.\n +The opponent's move: Lose /);
  expect(printed).not.toContain("without any move");
});

test("a solution that fails without a move is reported as such, although it refuses a request", async () => {
  const refusing = answer('return new Response("sold out", { status: 409 });');
  const printed = await ticketCourse({ [solutionFile]: refusing }).run("record");
  expect(printed).toMatch(/solution\.ts:1:1 .*\n.*Ann has no ticket\.\n +This happens without any move/);
});

test("a request without a route is reported in the scene, with the routes to try", async () => {
  const printed = await ticketCourse({ "a/lesson.mdx": lesson.replace("/buy Ann", "/by Ann") }).run("record");
  expect(printed).toMatch(/lesson\.mdx:18:1 +app refuses the request “POST \/by Ann”.*\n.*try POST \/buy/);
});

test("a changed test with the same verdicts fails the check, unless another release has recorded it", async () => {
  const { edit, run } = ticketCourse();
  const recording = "a/recorded/exercises/buy.json";
  expect(await run("record")).toMatch(/^0 /);
  edit("a/lesson.mdx", "Make Ann", "Let Ann");
  const printed = await run("check");
  expect(printed).toMatch(/^1 [^]*the wording of the scene `tickets`, which tests `buy`, has changed/);
  expect(printed).not.toContain("verdicts");

  for (const file of [recording, "a/recorded/tickets.json"]) edit(file, `"${thisRelease}"`, '"0.9.0"');
  expect(await run("check")).toMatch(/^0 [^]*note: the wording of the scene `tickets`/);
  edit("a/lesson.mdx", "shop.isSold ||", "shop.isSold === true ||");
  expect(await run("check")).toMatch(/^0 [^]*note: the code of the scene `tickets`/);
  edit(recording, '"solution": "', '"solution": "0');
  expect(await run("check")).toMatch(/^1 [^]*the verdicts on the answers to `buy` have changed/);
});

test("every message about a misspelled name in the solution leads to that file", async () => {
  const printed = await ticketCourse({ [solutionFile]: solution.replace("buy", "bye") }).run("check");
  expect(printed).toContain(`${solutionFile}:1:1  the solution of \`buy\` does not define \`buy\``);
  expect(printed).toContain(`Define \`buy\` in ${solutionFile}`);
  expect(printed).not.toContain("`bye`");
});
