import { executeChain } from "../runtime/index.ts";
import { expect, test } from "vitest";
import { library } from "./library.ts";
import { samples, samplesByWord } from "./samples.ts";

// The worker discards the results of its samples, so nobody would notice that one of them stops early.
test("the samples that warm up a worker run to their end, and show runs and a sweep", async () => {
  await library.load(["lightcone/simulation"]);
  const results = samples.map((source) =>
    executeChain(
      { chain: [{ id: "sample", source }], seed: 1, budget: 10_000 },
      { library, realm: globalThis },
    ),
  );
  expect(results.map(({ error }) => error)).toEqual([null, null, null]);
  const shown = results.flatMap(({ outputs }) => outputs.filter((output) => output.kind === "shown"));
  expect(shown.map((output) => output.shown.type)).toEqual(["execution", "sweep", "execution"]);
});

test("the samples for sweeps run all their seeds", async () => {
  await library.load(["lightcone/simulation"]);
  for (const source of samplesByWord["sweep"]!) {
    const request = { chain: [{ id: "sample", source }], seed: 1, budget: 10_000 };
    const { outputs } = executeChain(request, { library, realm: globalThis });
    expect(outputs).toEqual([{ kind: "value", text: "60" }]);
  }
});
