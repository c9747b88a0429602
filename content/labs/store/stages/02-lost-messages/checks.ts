import { fails } from "lightcone/checkers/judge";
import { clog } from "lightcone/simulation";
import type { Answer } from "../../checks/applications.ts";
import { append, cas, get, put } from "../../checks/operations.ts";
import { every, mixed, storeChecks } from "../../checks/store.ts";

const lostAnswers = [clog("S", "c1", { atMs: 0, forMs: 200 })];

export const checks = (answer: Answer) =>
  storeChecks(answer, {
    "lost-request": {
      sentence: "the client retries if its message is lost",
      scripts: { c1: every(5, put("x", "1"), get("x")) },
      faults: [clog("c1", "S", { atMs: 0, forMs: 10 })],
    },
    "lost-answer": {
      sentence: "an append takes effect once if its answer is lost",
      scripts: { c1: every(5, append("x", "a;"), get("x")) },
      faults: lostAnswers,
    },
    "first-result": {
      sentence: "a retry gets the result of the first execution",
      scripts: { c1: every(5, append("x", "a;")), c2: every(20, append("x", "b;")) },
      faults: lostAnswers,
    },
    "retried-cas": {
      sentence: "a successful cas returns true even if its answer is lost",
      scripts: { c1: every(5, cas("x", "", "1"), get("x")) },
      faults: lostAnswers,
    },
    "long-outage": {
      sentence: "the client keeps trying for 20 seconds, without flooding the network",
      scripts: { c1: every(5, put("x", "1"), get("x")) },
      faults: [clog("c1", "S", { atMs: 0, forMs: 20_000 })],
      wrong: ({ metrics: { lost } }) =>
        lost > 1_000
          ? fails(`The client sends ${lost} messages in 20 seconds. Wait at least 25 ms before a retry.`, {
              reason: "flood",
            })
          : null,
    },
    "random-loss": {
      sentence: "three clients see one store despite random losses",
      scripts: mixed,
      harsh: ["loss"],
      seeds: 50,
    },
  });
