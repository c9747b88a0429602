import { fails, serviceModel } from "lightcone/checkers/judge";
import { links, type Run } from "lightcone/simulation";
import type { Answer } from "../../checks/applications.ts";
import { append, get, put } from "../../checks/operations.ts";
import { appending, every, mixed, storeChecks, times } from "../../checks/store.ts";

const advice = {
  oldMessages:
    "A message can arrive after its client has moved on. Does the server ignore an old request, and the client an old answer?",
};

const usual = serviceModel(1);
const veryLate = links({
  ...usual.links,
  stragglers: { share: 0.5, betweenMs: [5_000, 70_000] },
  calmAtMs: 200,
});
const puts = (count: number) => every(1, ...times(count, (n) => put("y", `${n % 10}`)));

function growth(run: Run) {
  const sizeAt = (event: number) => JSON.stringify(run.worldAt(event).nodes[0]!.state).length;
  const { events } = run.metrics;
  const early = Math.max(...times(Math.floor(events / 3), sizeAt));
  const late = sizeAt(events - 1);
  if (late <= early + 200) return null;
  const says = `The server's state grows from ${early} to ${late} characters of JSON, although two clients only overwrite one key.`;
  return fails(says, {
    reason: "memory",
    advice:
      "A client has one open operation at a time. What does the server still need to know about its earlier ones?",
  });
}

export const checks = (answer: Answer) =>
  storeChecks(answer, {
    "late-appends": {
      sentence: "late and duplicated messages change nothing",
      advice: { "not linearizable": advice.oldMessages },
      scripts: appending,
      harsh: ["stragglers", "duplicates"],
      seeds: 20,
    },
    "very-late": {
      sentence: "a request changes nothing a minute and 150 operations later",
      advice: {
        "not linearizable":
          "A copy of a request can arrive at any later time. Does the server still recognize it after many other operations?",
      },
      scripts: {
        c1: [...every(5, append("x", "a;"), append("x", "b;")), ...puts(150), ...every(72_000, get("x"))],
      },
      model: { ...usual, links: veryLate },
      calmAtMs: 200,
      untilMs: 100_000,
      seeds: 5,
    },
    memory: {
      sentence: "the server's state does not grow with the number of operations",
      scripts: { c1: puts(200), c2: puts(200) },
      untilMs: 15_000,
      wrong: growth,
    },
    "bad-network": {
      sentence: "three clients see one store on a bad network",
      advice: { "not linearizable": advice.oldMessages },
      scripts: mixed,
      harsh: ["loss", "stragglers", "duplicates"],
      seeds: 100,
    },
  });
