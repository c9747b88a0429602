import { serviceModel } from "lightcone/checkers/judge";
import { clog, crash, durable, links, restart, type Run } from "lightcone/simulation";
import type { Answer } from "../../checks/applications.ts";
import { append, cas, get, put } from "../../checks/operations.ts";
import { every, mixed, storeChecks } from "../../checks/store.ts";

const advice = {
  onDisk:
    "A restart erases the server's state. Does everything that it needs reach the disk, and come back in onRestart?",
};

const restartAt = (atMs: number) => [crash("S", { atMs, disk: "synced" }), restart("S", { atMs: atMs + 5 })];
const appendThenGet = [...every(5, append("x", "a;")), ...every(200, get("x"))];

/** Successive seeds take the operations in turn. */
const oneOf = (seed: number, operations: readonly object[]) => operations.at((seed - 1) % operations.length)!;
const writes = [append("x", "a;"), put("x", "a;"), cas("x", "", "a;")];
const writeThenGet = (seed: number) => ({ c1: [...every(5, oneOf(seed, writes)), ...every(200, get("x"))] });

/** The crash comes before the first write can end. Retries may pile up behind so slow a disk, so nothing has a deadline. */
const slowDisk = {
  model: { ...serviceModel(1), storage: durable({ write: { afterMs: 100 } }) },
  faults: restartAt(100),
  progress: false,
  sometimes: {
    "a client got a result after the restart": ({ history }: Run) =>
      history.some(({ kind, at }) => kind === "ok" && at > 105_000),
  },
};

export const checks = (answer: Answer) =>
  storeChecks(answer, {
    "values-survive": {
      sentence: "values survive a restart",
      advice: { "not linearizable": advice.onDisk },
      scripts: { c1: appendThenGet },
      faults: restartAt(100),
    },
    "retry-after-restart": {
      sentence: "a retry after a restart takes effect once",
      advice: {
        "not linearizable":
          "A retry can arrive after a restart. Are the records that detect retries on disk too?",
      },
      scripts: { c1: appendThenGet },
      faults: [clog("S", "c1", { atMs: 0, forMs: 100 }), ...restartAt(100)],
    },
    "falsy-values": {
      sentence: 'the key "", an emptied value and the result null survive a restart',
      advice: { "not linearizable": advice.onDisk },
      scripts: {
        c1: every(5, put("x", "1")),
        c2: [
          ...every(40, get("x"), put("x", "2"), put("", "1"), put("y", "1"), cas("y", "1", "")),
          ...every(600, get("x"), get(""), get("y")),
        ],
      },
      faults: [clog("S", "c1", { atMs: 0, forMs: 700 }), ...restartAt(600)],
    },
    "answer-waits": {
      ...slowDisk,
      sentence: "no answer to a write is sent before the write is on disk",
      advice: {
        "not linearizable":
          "A crash can undo a write that isn't on disk yet. Does sync() come before the answer, for every kind of write and for its retries?",
      },
      scripts: writeThenGet,
      seeds: 3,
    },
    "duplicate-waits": {
      ...slowDisk,
      sentence: "the answer to a duplicate waits for the disk too",
      advice: {
        "not linearizable":
          "A duplicate can arrive before the first copy is on disk. Does its answer wait for a sync() too?",
      },
      scripts: writeThenGet,
      seeds: 3,
      model: { ...slowDisk.model, links: links({ ...slowDisk.model.links, duplication: 1, calmAtMs: 50 }) },
    },
    "read-waits": {
      ...slowDisk,
      sentence: "a get reveals nothing that a crash can undo",
      advice: {
        "not linearizable":
          "A get can see a value that isn't on disk yet. Does its answer wait for a sync()?",
      },
      scripts: { c1: every(5, append("x", "a;")), c2: [...every(30, get("x")), ...every(100, get("x"))] },
      faults: [...restartAt(100), clog("c1", "S", { atMs: 50, forMs: 1_000 })],
    },
    "failed-cas-waits": {
      ...slowDisk,
      sentence: "a failed cas reveals nothing that a crash can undo either",
      advice: {
        "not linearizable":
          "Even a failed cas reveals something about the value. Does its answer wait for a sync()?",
      },
      scripts: {
        c1: every(5, put("x", "1")),
        c2: [...every(30, cas("x", "", "2")), ...every(100, get("x"))],
      },
      faults: [...restartAt(100), clog("c1", "S", { atMs: 50, forMs: 1_000 })],
    },
    "after-messages": {
      sentence: "a crash just after any kind of message undoes no answer",
      scripts: mixed,
      crashAfterMessages: true,
      calmAtMs: 1_500,
      seeds: 30,
    },
    "many-restarts": {
      sentence: "three clients see one store despite restarts and a bad network",
      scripts: mixed,
      harsh: ["restarts", "crashes", "loss", "stragglers", "duplicates"],
      seeds: 100,
    },
  });
