import { defineProtocol } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { register } from "../../index.ts";
import { fails, testService } from "../index.ts";

const silent = defineProtocol({
  name: "silent",
  init: () => [{}],
  onMessage: {},
  onTimer: {},
  onRequest: (state) => [state],
});

const adviceIn = (scenario) =>
  testService(silent, {
    specification: register,
    nodes: 1,
    seeds: 0,
    advice: { "no progress": "Reply to each request.", idle: "Send something." },
    scenarios: { scenario },
  }).findings[0].account.advice;

it("adds a scenario's advice to the common advice, and chooses by the reason", () => {
  expect(adviceIn({ advice: { "not linearizable": "Sync first." } })).toBe("Reply to each request.");
  expect(adviceIn({ advice: { "no progress": "Set a timer." } })).toBe("Set a timer.");
  expect(adviceIn({ invariants: { idle: () => () => "A does nothing." } })).toBe("Send something.");
});

it("prefers the advice of the failure itself", () => {
  const wrong = () => fails("A does nothing.", { reason: "idle", advice: "Begin in init." });
  expect(adviceIn({ workload: null, wrong })).toBe("Begin in init.");
});

it("rejects advice that is not a sentence", () => {
  expect(() => adviceIn({ advice: { idle: true } })).toThrow("a sentence for each reason");
});
