import { checkLinearizability, explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import type { HistoryEvent } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { asOne, type Operation, type Rules } from "../../src/zookeeper/index.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { neverGoesBack, watchesCameFirst } from "./client-history.ts";
import { mutants, notBehind } from "./mutants.ts";
import { clientOrder, watchesFirst } from "./properties.ts";
import { type Scene, stage } from "./scene.ts";
import { specification } from "./specification.ts";

const znodes = { "/x": 0 };
const set = (data: number): Operation => ({ f: "set", path: "/x", data });
const get: Operation = { f: "get", path: "/x" };
const at = { c1: "C", c2: "A" };

type Promises = Readonly<Record<string, (history: readonly HistoryEvent[]) => boolean>>;
const promises: Promises = { [clientOrder]: neverGoesBack, [watchesFirst]: watchesCameFirst };
const upToDate: Promises = {
  "no read is stale": (history: readonly HistoryEvent[]) =>
    checkLinearizability(specification(znodes), asOne(history)).kind === "ok",
};

const explored = (scene: Scene, history: Promises, rules?: Rules) => {
  const { protocol, options } = stage(scene, rules);
  return explore(protocol, { ...options, history, limits: { states: 3_000_000 } });
};
function exhausted(scene: Scene, history: Promises = promises): number {
  const { verdict, distinct } = explored(scene, history);
  expect(verdict).toEqual({ kind: "ok" });
  covered({ states: distinct });
  return distinct;
}

describe("in every order of events", () => {
  /** While c1 writes, c2 reads three times, and may lose its connection and continue at another server. */
  const moving: Scene = { znodes, at, asks: { c1: [set(1)], c2: [get, get, get] }, moves: { c2: 1 } };
  const watching: Scene = {
    znodes,
    at,
    asks: { c1: [set(1)], c2: [{ f: "get", path: "/x", watch: true }, set(2), get] },
  };

  it("a client never sees an older state than before, whenever it moves to another server", () => {
    const alone: Scene = { znodes, at: { c1: "A" }, asks: { c1: [set(1), get, get] }, moves: { c1: 1 } };
    expect(exhausted(deep(alone, moving))).toBe(deep(9_634, 276_326));
  });

  it(
    "the same holds if the leader changes and the client's server closes the connection",
    { tags: "deep" },
    () => {
      const scene: Scene = { znodes, at: { c1: "A" }, leaders: ["C", "B"], asks: { c1: [set(1)] } };
      const going: Scene = { ...scene, asks: { c1: [set(1), get] }, moves: { c1: 1 } };
      expect(exhausted(going)).toBe(856_069);
    },
  );

  it("a client gets the event of a watch before it sees a later state", () => {
    expect(exhausted(watching)).toBe(6_736);
  });

  it.each([
    [notBehind, moving, 13],
    ["a watch tells of a change after the client could see it", watching, 10],
  ])("a property is violated when %s", (name, scene, steps) => {
    const { rules, killedBy } = mutants[name]!;
    expect(counterexampleOf(explored(scene, promises, rules))).toMatchObject({ property: killedBy, steps });
  });

  it("a read may be stale, but not after a sync", () => {
    const reading = (asks: readonly Operation[]): Scene => ({
      znodes,
      at,
      asks: { c1: [set(1)], c2: [asks] },
    });
    expect(counterexampleOf(explored(reading([get]), upToDate)).steps).toBe(8);
    expect(exhausted(reading([{ f: "sync" }, get]), upToDate)).toBe(2_716);
  });

  it("a lock is free when its holder's session ends, and not before", { tags: "deep" }, () => {
    const lock: Operation = { f: "create", path: "/lock", ephemeral: true };
    const scene: Scene = { znodes, at: { c1: "C", c2: "C" }, asks: { c1: [lock], c2: [lock] } };
    const one: Promises = {
      "only one has had the lock": (history: readonly HistoryEvent[]) =>
        history.filter(({ result }) => result !== null && "path" in (result as object)).length < 2,
    };
    exhausted(scene, one);
    expect(counterexampleOf(explored({ ...scene, ends: ["c1"] }, one)).steps).toBe(13);
  });
});
