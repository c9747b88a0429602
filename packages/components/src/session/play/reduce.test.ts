import { library } from "@lightcone/cell-library";
import { executeChain } from "@lightcone/runtime";
import { expect, test } from "vitest";
import { atStep } from "./cursor.ts";
import { withPicture } from "./reduce.ts";
import { sceneOf } from "./scene.ts";

await library.load(["@lightcone/simulation"]);

const source = `
import { defineProtocol, guided, scripted, simulate, steady } from "lightcone/simulation";

const counter = defineProtocol({ name: "counter", init: () => [0], onRequest: (count) => [count + 1] });
const run = simulate(counter, {
  nodes: 1,
  model: steady({ latencyMs: 10, loss: 0 }),
  workload: scripted([{ client: "Ann", at: "A", operation: { f: "add" }, atMs: 5 }]),
});
const told = guided(run, [{ text: "A counts.", when: ({ from }) => from === "Ann" }]);
show({ runs: { one: told, other: told } });`;

function argument() {
  const request = { chain: [{ id: "proof", source }], seed: 1, budget: 100_000 };
  const { outputs } = executeChain(request, { library, realm: globalThis });
  return { data: outputs[0].shown.data, caption: "Compare.", origin: "cell" };
}

test("after an edit, guided runs side by side skip to their end only if the reader has stepped into them", () => {
  const unread = withPicture(undefined, argument(), null);
  expect(withPicture(unread, argument(), null).cursor.step).toBe(0);
  const begun = { ...unread, cursor: atStep(sceneOf(unread).story, 1) };
  expect(withPicture(begun, argument(), null).cursor.step).toBeGreaterThan(0);
});

test("after an error is repaired, the reader sees the last caption at once, but a new story begins at its start", () => {
  function told(opening, origin) {
    const drawn = `run.drawn({ opening: "${opening}", narrate: () => "Something happens." })`;
    const chain = [{ id: "story", source: source.replace(/show\(.*/, drawn) }];
    const { outputs } = executeChain({ chain, seed: 1, budget: 100_000 }, { library, realm: globalThis });
    return { data: outputs[0].shown.data, origin };
  }
  const after = (origin) =>
    withPicture(withPicture(undefined, told("It fails.", origin), null), told("Ann adds.", "cell"), null);
  expect(after("cell").cursor.step).toBe(0);
  const repaired = after("error");
  expect(repaired.cursor.step).toBe(sceneOf(repaired).story.steps.length - 1);
});

test("saved faults are repeated in a new result, but not in the picture of an error", () => {
  const { fingerprint } = sceneOf(withPicture(undefined, argument(), null)).positions[0].execution;
  const edits = [{ edit: { kind: "crash", node: "A", atMs: 1 } }];
  const kept = { of: fingerprint, panel: 1, edits, without: [], turns: null };
  expect(withPicture(undefined, argument(), kept).request).toMatchObject({ kind: "repeat", edits });
  expect(withPicture(undefined, { ...argument(), origin: "error" }, kept)).toMatchObject({
    request: null,
    kept,
  });
});
