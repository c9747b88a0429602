import { expect, test } from "vitest";
import {
  amnesic,
  asynchronous,
  constant,
  crashStop,
  links,
  perfectClocks,
  ring,
  steady,
  synchronous,
  systemModel,
} from "../index.ts";

const latency = constant({ ms: 10 });

test("a steady model is the same data as its long form, so it gives the same runs", () => {
  expect(steady({ latencyMs: 10 })).toStrictEqual(
    systemModel({ timing: asynchronous(), links: links({ latency }) }),
  );
});

test("a steady model passes on the options of the model and of its links", () => {
  const ofLinks = { loss: 0, duplication: 0.1, fifo: true };
  const parts = {
    timing: synchronous({ deltaMs: 10 }),
    failures: crashStop({ f: 1 }),
    clocks: perfectClocks,
    storage: amnesic,
    topology: ring,
  };
  expect(steady({ latencyMs: 10, ...ofLinks, ...parts })).toStrictEqual(
    systemModel({ ...parts, links: links({ latency, ...ofLinks }) }),
  );
});
