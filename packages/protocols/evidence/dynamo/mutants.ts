/** Dynamo with one rule broken, the property that detects it, and the scene in which it does. */
import { standardRules } from "../../src/dynamo/dynamo.ts";
import { nothingLost, oneValue, siblings } from "../../src/dynamo/properties.ts";
import type { Rules } from "../../src/dynamo/state.ts";
import { reconcile } from "../../src/dynamo/versions.ts";
import { convergence } from "./properties.ts";
import type { Scene } from "./scene.ts";

export type BrokenDynamo = {
  readonly rules: Rules;
  readonly killedBy: string;
  /** Null if it takes a larger ring, random faults and more time. */
  readonly scene: Scene | null;
};

const put = (value: string, clock?: Readonly<Record<string, number>>) =>
  ({ f: "put", key: "x", value, ...(clock ? { past: { clock } } : {}) }) as const;
const both = { c1: put("x"), c2: put("y") };

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>, Scene | null]>> = {
  "of siblings only one is kept": [
    nothingLost,
    { reconcile: (versions) => reconcile(versions).slice(0, 1) },
    { asks: both },
  ],
  "what was overwritten is kept as well": [
    siblings,
    { reconcile: (versions) => [...new Map(versions.map((one) => [JSON.stringify(one), one])).values()] },
    { asks: { c1: put("x"), c2: put("y", { A: 1 }) } },
  ],
  "a node that comes back counts its writes anew": [
    oneValue,
    { keeps: (state) => ({ ...standardRules.keeps(state), writes: 0 }) },
    { asks: both, at: "A", options: { N: 2 }, crashes: 1 },
  ],
  "a write is acknowledged before it is on disk": [
    nothingLost,
    { waitsForDisk: false },
    { asks: { c1: put("x") }, options: { N: 2 }, crashes: 2 },
  ],
  "what was kept for a node is forgotten as soon as it is sent": [
    nothingLost,
    { waitsForHandOff: false },
    null,
  ],
  "hash trees are not compared": [convergence, { comparesTrees: false }, null],
};

export const mutants: Readonly<Record<string, BrokenDynamo>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules, scene]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy, scene },
  ]),
);
