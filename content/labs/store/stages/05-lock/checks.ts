import type { Answer } from "../../checks/applications.ts";
import { acquire, competing, lockChecks, mutualExclusion, release } from "../../checks/lock.ts";
import { every } from "../../checks/store.ts";

const holding = (forMs: number) => [...every(5, acquire("door")), ...every(forMs, release("door"))];

export const checks = (answer: Answer) =>
  lockChecks(answer, mutualExclusion, {
    "one-holder": {
      sentence: "a client acquires and releases a lock twice",
      advice: {
        "no progress":
          "Does the lock hand an operation to the store, and reply when the result arrives? After a release, the lock must be free again.",
      },
      scripts: { c1: [...holding(5), ...holding(5)] },
    },
    waiting: {
      sentence: "a second client waits until the first releases",
      advice: { "no progress": "Nobody tells a waiting client that the lock is free. Does it keep looking?" },
      scripts: { c1: holding(12_000), c2: every(200, acquire("door")) },
    },
    "wrong-release": {
      sentence: "only the holder can release a lock",
      scripts: {
        c1: [...holding(1_000), ...every(5, release("door"))],
        c2: every(200, release("door"), acquire("door")),
      },
    },
    "two-names": {
      sentence: "locks with different names are independent",
      advice: {
        "no progress":
          "Holding one lock must not block another. Does each name have its own key in the store?",
      },
      scripts: {
        c1: every(5, acquire("door"), acquire("gate"), release("door")),
        c2: every(200, acquire("door")),
      },
    },
    "empty-name": {
      sentence: 'the name "" works like any other',
      scripts: {
        c1: [...every(5, acquire("")), ...every(1_000, release(""))],
        c2: every(200, release(""), acquire("")),
      },
    },
    competition: { sentence: "three competing clients take turns", scripts: competing, seeds: 20 },
    "lock-under-faults": {
      sentence: "they take turns despite restarts and a bad network",
      scripts: competing,
      harsh: ["restarts", "crashes", "loss", "stragglers", "duplicates"],
      seeds: 50,
    },
  });
