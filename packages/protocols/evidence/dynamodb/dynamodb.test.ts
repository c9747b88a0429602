import { checkLinearizability, explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import { partiallySynchronous, simulate, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { unitsOf } from "../../src/dynamodb/admission.ts";
import { admitted, dynamodb, type Operation, type Rules } from "../../src/dynamodb/index.ts";
import { oneLease } from "../../src/dynamodb/properties.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { chaos } from "./chaos.ts";
import { mutants } from "./mutants.ts";
import { atomic, linearizable } from "./properties.ts";
import { inTurn, cutOff, onClocks, race, twoCrashes } from "./runs.ts";
import { stage } from "./scene.ts";
import { ofKey, specification } from "./specification.ts";

const isLegal = (history: Parameters<typeof checkLinearizability>[1]) =>
  checkLinearizability(specification, history).kind === "ok";

/**
 * Whether a run with this seed violates the property. To clients, transactions are atomic only if there are no other
 * requests.
 */
function isBroken(property: string, seed: number, rules: Rules): boolean {
  const { history, violations } = chaos(seed, rules, property === atomic ? "transactions" : "everything");
  covered({ seeds: 1 });
  if (property === atomic) return !isLegal(history);
  if (property === linearizable) return !["x", "y"].every((key) => isLegal(ofKey(history, key)));
  return violations.some((violation) => violation.property === property);
}

it("a table in one story: conditions, transactions, a split", () => {
  const requests: readonly Operation[] = [
    { f: "put", key: "x", value: 1 },
    { f: "put", key: "x", value: 2, if: 7 },
    {
      f: "transact write",
      writes: [
        { key: "x", value: 5, if: 1 },
        { key: "y", value: 6 },
      ],
    },
    {
      f: "transact write",
      writes: [
        { key: "x", value: 8, if: 1 },
        { key: "y", value: 9 },
      ],
    },
    { f: "split", key: "y" },
    { f: "transact get", keys: ["x", "y"] },
    { f: "get", key: "x" },
    { f: "move", key: "x", from: "A", to: "B" },
    { f: "move", key: "x", from: "A", to: "Z" },
  ];
  const run = simulate(dynamodb(), {
    nodes: 3,
    model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
    workload: inTurn(requests),
    seed: 1,
    until: { timeMs: 4_000 },
  });
  expect(run.violations).toEqual([]);
  const answers = run.history
    .filter(({ kind }) => kind !== "invoke")
    .map(({ kind, result }) => [kind, result]);
  expect(answers).toEqual([
    ["ok", true],
    ["ok", false],
    ["ok", true],
    ["fail", "transaction cancelled"],
    ["ok", null],
    ["ok", { x: 5, y: 6 }],
    ["ok", 5],
    ["fail", "B has a replica already"],
    ["fail", "there is no node Z"],
  ]);
});

describe("Elhemali et al. 2022", () => {
  it("a strong read is never stale, and an eventual one may be, also if the leader is cut off", () => {
    const areLegal = (strong: boolean, rules?: Rules) =>
      ["A", "B", "C"].every((node) => isLegal(cutOff(node, strong, rules).history));
    const { rules } = mutants["a leader reads though its lease is over"]!;
    expect([areLegal(true), areLegal(false), areLegal(true, rules)]).toEqual([true, false, false]);
  });

  it("leases are exclusive if clock rates differ a little, and not if they differ by more than a lease allows", () => {
    const broken = (rho: number) => onClocks(rho, 4).violations.map(({ property }) => property);
    expect([broken(0.05), broken(0.8)]).toEqual([[], [oneLease]]);
  });

  it("with a log replica a partition survives a second crash while items are still being copied", () => {
    const written = (hasLogReplicas: boolean) =>
      twoCrashes(hasLogReplicas).history.filter(({ kind }) => kind === "ok").length;
    expect({ with: written(true), without: written(false) }).toEqual({ with: 6, without: 3 });
  });

  it("a hot partition is throttled while the table has capacity to spare, until admission is global", () => {
    const admit = (control: "a share each" | "global", hot = 700) =>
      admitted([[hot, 100, 100, 100]], { unitsPerSecond: 1_000, control })[0];
    expect(admit("a share each")).toEqual([250, 100, 100, 100]);
    expect(admit("global")).toEqual([700, 100, 100, 100]);
    expect(admit("global", 1_700)).toEqual([850, 50, 50, 50]);
    expect([unitsOf("get", { strong: true }), unitsOf("get"), unitsOf("transact get")]).toEqual([1, 0.5, 2]);
  });
});

it("a conditional write is atomic: of two clients that want to be first, one is", () => {
  const wins = (rules?: Rules) => race(rules).history.filter(({ result }) => result === true).length;
  const { rules } = mutants["a condition is looked at when the leader is asked, and not in the log's order"]!;
  expect([wins(), wins(rules)]).toEqual([1, 2]);
});

describe("under random faults", () => {
  it.each([
    ["a new leader does not wait for the lease of the one before", 1],
    ["a transaction reads only once", 2],
    ["a partition that has ended goes on writing", 15],
  ])("is caught when %s", (name, seed) => {
    const { rules, killedBy } = mutants[name]!;
    expect(isBroken(killedBy, seed, rules)).toBe(true);
  });
});

describe("in every order of events", () => {
  const first = (value: string) => ({ f: "put", key: "x", value, if: null }) as const;
  const scene = { asks: { c1: first("x"), c2: first("y") }, at: "A", ballots: [1], timeouts: 4 };
  const history = {
    "one is the first": (seen: Parameters<typeof checkLinearizability>[1]) =>
      seen.filter(({ result }) => result === true).length < 2,
  };

  it("of two clients that want to be first, one is", () => {
    const { protocol, options } = stage(scene);
    const states = deep(20_000, 1_200_000);
    const { verdict, distinct } = explore(protocol, { ...options, history, limits: { states } });
    expect(verdict.kind).toBe(deep("unknown", "ok")); // the complete exploration has 1,161,394 states
    covered({ states: distinct });
  });

  it("both are, if the leader evaluates the condition when it is asked", () => {
    const { rules } =
      mutants["a condition is looked at when the leader is asked, and not in the log's order"]!;
    const { protocol, options } = stage(scene, rules);
    const found = counterexampleOf(explore(protocol, { ...options, history }));
    expect(found.steps).toBe(14);
  });
});
