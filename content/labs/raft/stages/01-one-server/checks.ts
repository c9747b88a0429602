import { type Answer, cas, read, write } from "../../checks/cluster.ts";
import { allOperations, directed, random } from "../../checks/scenarios.ts";

export const checks = (answer: Answer) => ({
  operations: directed(answer, {
    sentence: "read, write and compare-and-set give the right results",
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
    },
  }),

  "unreliable-network": random(answer, {
    sentence: "the store is linearizable when messages are lost, duplicated and late",
    nodes: [1],
    ignoresFacts: true,
    seeds: 24,
    harsh: ["loss", "duplicates", "stragglers"],
    mix: allOperations,
    isBusy: true,
  }),
});
