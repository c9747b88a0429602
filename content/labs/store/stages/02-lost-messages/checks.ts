import { fails } from "lightcone/checkers/judge";
import { clog, type Run } from "lightcone/simulation";
import type { Answer } from "../../checks/applications.ts";
import { append, cas, get, put } from "../../checks/operations.ts";
import { every, mixed, storeChecks } from "../../checks/store.ts";

const advice = {
  storedResult:
    "A retry must get the result of the first execution. Does the server store that result, or compute it again?",
};

const lostAnswers = [clog("S", "c1", { atMs: 0, forMs: 200 })];

/** The first attempt of c1 arrives long before c2 begins, so its result is known. */
const firstResult =
  (expected: unknown) =>
  ({ history }: Run) => {
    const { result } = history.find(({ kind, client }) => kind === "ok" && client === "c1")!;
    if (result === expected) return null;
    const says = `The first execution of c1's operation had the result ${JSON.stringify(expected)}, but its retry gets ${JSON.stringify(result)}.`;
    return fails(says, {
      reason: "another result",
      advice: 'Store every result for its retry. Does an if mistake false or "" for a missing result?',
    });
  };

export const checks = (answer: Answer) =>
  storeChecks(answer, {
    "lost-request": {
      sentence: "the client retries if its message is lost",
      advice: {
        "no progress":
          "Nobody reports a lost message. Does the client set a timer, and send its request again when the timer fires?",
      },
      scripts: { c1: every(5, put("x", "1"), get("x")) },
      faults: [clog("c1", "S", { atMs: 0, forMs: 10 })],
    },
    "lost-answer": {
      sentence: "an append takes effect once if its answer is lost",
      advice: {
        "not linearizable":
          "If an answer is lost, the client retries. Can the server tell that retry from a new operation?",
        "no progress":
          "If an answer is lost, the client needs another. Does it keep retrying, and does the server answer every retry?",
      },
      scripts: { c1: every(5, append("x", "a;"), get("x")) },
      faults: lostAnswers,
    },
    "first-result": {
      sentence: "a retry gets the result of the first execution",
      advice: { "not linearizable": advice.storedResult },
      scripts: { c1: every(5, append("x", "a;")), c2: every(20, append("x", "b;")) },
      faults: lostAnswers,
    },
    "retried-cas": {
      sentence: "a successful cas returns true even if its answer is lost",
      advice: { "not linearizable": advice.storedResult },
      scripts: { c1: every(5, cas("x", "", "1"), get("x")) },
      faults: lostAnswers,
    },
    "retried-put": {
      sentence: "a put takes effect once, although its result is only null",
      advice: {
        "not linearizable": "The result of a put is null. Does the server still recognize its retry?",
      },
      scripts: { c1: every(5, put("x", "1"), get("x")), c2: every(100, get("x"), put("x", "2")) },
      faults: [clog("S", "c1", { atMs: 0, forMs: 600 })],
    },
    "failed-cas": {
      sentence: "the retry of a failed cas returns false, even if it could succeed now",
      scripts: { c1: every(5, cas("x", "1", "2")), c2: every(150, put("x", "1")) },
      faults: [clog("S", "c1", { atMs: 0, forMs: 600 })],
      wrong: firstResult(false),
    },
    "empty-result": {
      sentence: 'a retry gets its result even if that is ""',
      scripts: { c1: every(5, append("x", "")), c2: every(150, put("x", "1")), c3: every(5, get("y")) },
      faults: ["c1", "c3"].map((client) => clog("S", client, { atMs: 0, forMs: 600 })),
      wrong: firstResult(""),
    },
    "long-outage": {
      sentence: "the client keeps trying for 20 seconds, without flooding the network",
      advice: {
        "no progress":
          "An outage can last arbitrarily long. Does the client set its timer again after every retry?",
      },
      scripts: { c1: every(5, put("x", "1"), get("x")) },
      faults: [clog("c1", "S", { atMs: 0, forMs: 20_000 })],
      wrong: ({ metrics: { lost } }) =>
        lost > 1_000
          ? fails(`The client floods a broken link with ${lost} messages in 20 seconds.`, {
              reason: "flood",
              advice: "Wait at least 25 ms before a retry.",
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
