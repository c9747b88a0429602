import { expect, it } from "vitest";
import { asynchronous, chaosThenCalm, crashRecovery, randomFaults, systemModel } from "../index.ts";

const model = systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }) });

it.each([
  [randomFaults, { withinMs: 500 }],
  [chaosThenCalm, { calmAtMs: 500 }],
])("%o takes a number of nodes, as simulate does", (plan, end) => {
  const options = { seed: 1, model, count: 9, ...end };
  expect(plan({ ...options, nodes: 3 })).toEqual(plan({ ...options, nodes: ["A", "B", "C"] }));
  expect(() => plan({ ...options, nodes: 2.5 })).toThrow(`${plan.name}({ nodes }) is 2.5`);
  expect(() => plan(options as never)).toThrow(`${plan.name} needs nodes`);
});
