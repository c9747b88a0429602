import { type Answer, cas, falsyReads, falsyWrites, read, write } from "../../checks/cluster.ts";
import { allOperations, directed, random } from "../../checks/scenarios.ts";
import { changedResult } from "../../checks/traffic.ts";

export const checks = (answer: Answer) => ({
  operations: directed(answer, {
    sentence: "read, write and compare-and-set give the right results",
    advice: {
      "no progress":
        "Does onRequest return a reply for every kind of operation? A refusal doesn't count as a result.",
      "not linearizable":
        "Compare each result with the table in the task. A new key holds null, and a failed compare-and-set changes nothing.",
    },
    nodes: [1],
    ignoresFacts: true,
    seeds: 1,
    script(d) {
      d.request("c1", "A", [read("x"), write("x", 0), read("x"), read("y"), cas("x", 1, 2), read("x")]);
      d.perform("A", cas("x", 0, 3), read("x"), cas("y", 1, 2), cas("y", null, "a"), read("y"), read("x"));
    },
  }),

  "lost-reply": directed(answer, {
    sentence: "a retry takes no second effect and gets the original result",
    advice: {
      "not linearizable":
        "If a reply is lost, the client retries. Does the retry get the stored result, without being executed again?",
    },
    nodes: [1],
    ignoresFacts: true,
    seeds: 6,
    script(d) {
      d.perform("A", write("x", 1));
      const unblock = d.block(["A"], ["c2"]);
      d.request("c2", "A", [d.variant<unknown>(write("x", 2), cas("x", 1, 2), cas("x", 3, 4))]);
      d.wait(150);
      d.request("c1", "A", [read("x"), write("x", 3)]);
      d.wait(400);
      unblock();
      d.results();
      d.perform("A", read("x"));
      d.verdict = changedResult;
    },
  }),

  "falsy-values": directed(answer, {
    sentence: '0 and "" are values like any other, and false and null are results',
    advice: {
      "not linearizable":
        '0, "" and null are three different values. Does an if, an || or an == confuse them?',
    },
    nodes: [1],
    ignoresFacts: true,
    seeds: 1,
    script(d) {
      d.request("c1", "A", [write("zero", 1), write("", 1), ...falsyWrites, ...falsyReads]);
      const values = [0, "", "0", 1];
      for (const [place, value] of values.entries()) {
        const key = `x${place}`;
        const others = [null, ...values].filter((other) => other !== value);
        d.request("c1", "A", [cas(key, value, 2), cas(key, null, value), read(key)]);
        d.request("c1", "A", [...others.map((other) => cas(key, other, 2)), cas(key, value, 0), read(key)]);
      }
      d.results();
      for (const operation of [...falsyReads, read("new"), cas("zero", 1, 2)]) {
        const unblock = d.block(["A"], ["c2"]);
        d.request("c2", "A", [operation]);
        d.wait(150);
        unblock();
        d.results();
      }
    },
  }),

  "unreliable-network": random(answer, {
    sentence: "the store is linearizable when messages are lost, duplicated and late",
    advice: {
      "not linearizable":
        "A copy of a request can arrive after its client has moved on. Does the store ignore it?",
    },
    nodes: [1],
    ignoresFacts: true,
    seeds: 24,
    harsh: ["loss", "duplicates", "stragglers"],
    mix: allOperations,
    isBusy: true,
  }),
});
