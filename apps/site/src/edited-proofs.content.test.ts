/** The figures that prove a theorem run the reader's attempt to beat it, so their captions must follow from that run. */
import { library } from "@lightcone/cells/library";
import { piecesOf } from "@lightcone/mdx";
import { createNotebook, parseCell } from "@lightcone/cells";
import { executeChain } from "@lightcone/cells/runtime";
import { expect, test } from "vitest";
import { realLesson } from "./fixtures/real-course.ts";

/** The data of a figure once these texts have been replaced in the first cell of its lesson that has them. */
async function figureAfter(slug: string, figure: string, replacements: Record<string, string>) {
  const lesson = await realLesson(slug);
  const [first = ""] = Object.keys(replacements);
  const game = { ...lesson.cells.find(({ source }) => source.includes(first)) };
  for (const [old, replacement] of Object.entries(replacements)) {
    expect(game.source).toContain(old);
    game.source = game.source.replace(old, replacement);
  }
  const pieces = piecesOf(lesson).map((piece) => (piece.id === game.id ? game : piece));
  const chain = createNotebook(pieces)
    .getChain(figure)
    .map((id) => pieces.find((piece) => piece.id === id));
  const imports = chain.flatMap(({ source }) => parseCell(source).cell.imports);
  await library.load(imports.map(({ module }) => module));
  const { seed, budget } = lesson.cells.find(({ id }) => id === figure);
  const { error, outputs } = await executeChain({ chain, seed, budget }, { library, realm: globalThis });
  expect(error).toBeNull();
  return outputs[0].shown.data;
}

async function captionsAfter(...edit: Parameters<typeof figureAfter>) {
  return (await figureAfter(...edit))
    .flatMap(({ execution }) => execution.captions)
    .filter(({ event }) => event !== null)
    .map(({ text }) => text)
    .join(" ");
}

const read = "return server.address;";
const copy = "server.sendCopy(address);";
const refusal = 'throw new Error("no");';

test.each([
  ["answers at once", {}, /it's saved.*wrong in one\.$/],
  [
    "confirms after a timeout",
    { [copy]: "await server.sendCopy(address, 200);" },
    /it's saved.*Bob asks.*wrong in one\.$/,
  ],
  [
    "guesses after a timeout",
    { [read]: "return (await server.askOther(100)) ?? server.address;" },
    /exactly the same.*wrong in one\.$/,
  ],
  ["keeps Ann waiting", { [copy]: `await ${copy}` }, /Ann gets no answer\. This register isn't available\.$/],
  ["refuses Ann", { [copy]: refusal }, /Ann is turned away\. .* isn't available\.$/],
  [
    "keeps Bob waiting",
    { [read]: "return await server.askOther();" },
    /Bob gets no answer, .* isn't available\.$/,
  ],
  ["refuses Bob", { [read]: refusal }, /Bob is turned away, .* isn't available\.$/],
  ["tells Bob to come back", { [read]: 'return "no idea";' }, /Bob is turned away, .* isn't available\.$/],
  ["tells Ann to try later", { [copy]: 'return "try later";' }, /Ann is turned away\. .* isn't available\.$/],
  ["guesses the new address", { [read]: 'return "9 New Lane";' }, /isn't consistent\.$/],
])("CAP's proof names the broken promise of a register that %s", async (_, edit, conclusion) => {
  expect(await captionsAfter("cap", "two-worlds", edit)).toMatch(conclusion);
});

const bothSuspected = /Here that's right.*the same as with a dead B, so it takes B for dead/;

const speaksFirst = {
  "return [{ suspected: [] }];": 'return [{ suspected: [] }, _effects.send("A", { type: "Ping" })];',
};

test.each([
  ["is unchanged", {}, bothSuspected],
  [
    "is very patient",
    { "waitMs = 100": "waitMs = 8000" },
    /12 seconds.*the same as with a dead B, so it takes B for dead/,
  ],
  ["waits for a day", { "waitMs = 100": "waitMs = 86_400_000" }, bothSuspected],
  [
    "waits for a minute, and suspects nobody",
    { "waitMs = 100": "waitMs = 60_000", "missedPings >= 1": "false" },
    /still trusts it.*B is running.*so it trusts B/,
  ],
  ["pings very often", { "waitMs = 100": "waitMs = 7" }, bothSuspected],
  ["waits for three missed pings", { ">= 1": ">= 3" }, bothSuspected],
  ["lets B speak first", speaksFirst, bothSuspected],
  [
    "suspects nobody",
    { "missedPings >= 1": "false" },
    /still trusts it.*the same as with a dead B, so it trusts B/,
  ],
])("slow and dead look the same to a monitor that %s", async (_, edit, conclusion) => {
  expect(await captionsAfter("system-models", "slow-or-dead", edit)).toMatch(conclusion);
});
