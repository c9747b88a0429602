import { serviceModel } from "lightcone/checkers/judge";
import { clog, crash, durable, links, restart } from "lightcone/simulation";
import type { Answer } from "../../checks/applications.ts";
import { append, get } from "../../checks/operations.ts";
import { every, mixed, storeChecks } from "../../checks/store.ts";

const restartAt = (atMs: number) => [crash("S", { atMs, disk: "synced" }), restart("S", { atMs: atMs + 5 })];
const appendThenGet = [...every(5, append("x", "a;")), ...every(200, get("x"))];

/** The crash comes before the first write can end. Retries may pile up behind so slow a disk, so nothing has a deadline. */
const slowDisk = {
  model: { ...serviceModel(1), storage: durable({ write: { afterMs: 100 } }) },
  faults: restartAt(100),
  progress: false,
};

export const checks = (answer: Answer) =>
  storeChecks(answer, {
    "values-survive": {
      sentence: "values survive a restart",
      scripts: { c1: appendThenGet },
      faults: restartAt(100),
    },
    "retry-after-restart": {
      sentence: "a retry after a restart takes effect once",
      scripts: { c1: appendThenGet },
      faults: [clog("S", "c1", { atMs: 0, forMs: 100 }), ...restartAt(100)],
    },
    "answer-waits": {
      ...slowDisk,
      sentence: "no answer to a write is sent before the write is on disk",
      scripts: { c1: appendThenGet },
    },
    "duplicate-waits": {
      ...slowDisk,
      sentence: "the answer to a duplicate waits for the disk too",
      scripts: { c1: appendThenGet },
      model: { ...slowDisk.model, links: links({ ...slowDisk.model.links, duplication: 1, calmAtMs: 50 }) },
    },
    "read-waits": {
      ...slowDisk,
      sentence: "a get reveals nothing that a crash can undo",
      scripts: { c1: every(5, append("x", "a;")), c2: [...every(30, get("x")), ...every(100, get("x"))] },
      faults: [...restartAt(100), clog("c1", "S", { atMs: 50, forMs: 1_000 })],
    },
    "many-restarts": {
      sentence: "three clients see one store despite restarts and a bad network",
      scripts: mixed,
      harsh: ["restarts", "crashes", "loss", "stragglers", "duplicates"],
      seeds: 100,
    },
  });
