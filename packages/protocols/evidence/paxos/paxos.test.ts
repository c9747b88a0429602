import { explore, type ExploreOptions } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  asynchronous,
  crashRecovery,
  links,
  type NodeView,
  partiallySynchronous,
  randomFaults,
  simulate,
  storyOf,
  sweep,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { explorable, flexible, singleDecree, type State, symmetryOf, votes } from "../../src/paxos/index.ts";
import { consistency } from "../../src/paxos/properties.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { steady } from "../steady.ts";
import { mutants } from "./mutants.ts";

const model = steady(10);

const ballotsUpTo = (most: number) => ({
  [`ballots are at most ${most}`]: (nodes: readonly NodeView<State>[]) =>
    nodes.every(({ state }) => state.ballot <= most),
});

/** Only proposers learn, as if all `Chosen` messages were late. No mutant needs them. */
const learningAlone = {
  "only proposers learn": (nodes: readonly NodeView<State>[]) =>
    nodes.every(({ state }) => state.chosen === null || state.acceptedBy.length > 0),
};

/** Without monitors, which take time in every state. The properties of learned values catch the same errors later. */
const unwatched = (protocol: ReturnType<typeof singleDecree>) => ({ ...protocol, monitors: {} });

describe("Paxos (§2.2)", () => {
  it("§2.2 a later proposer finds the value that may have been chosen, and proposes it", () => {
    const run = simulate(singleDecree({ headStartMs: 35 }), { nodes: 3, model });
    expect(storyOf(run)).toMatchSnapshot();
    const flow = messageFlow(run, ({ chosen }) => (chosen === null ? null : `learns ${chosen}`));
    expect(readme(import.meta.url)).toContain(flow);
  });

  it("chooses one value despite lost, repeated and late messages, and crashes", () => {
    const nodes = ["A", "B", "C", "D", "E"];
    const model = systemModel({
      timing: partiallySynchronous({ gstMs: 1_500, deltaMs: 30 }),
      failures: crashRecovery({ f: 2 }),
      links: links({ loss: 0.1, duplication: 0.1 }),
    });
    const count = deep(20, 200);
    const values = { A: "x", B: "y", C: "z" };
    const { failed, reached } = sweep(
      singleDecree({ values, patience: { betweenMs: [100, 300] } }),
      { nodes, model, until: { timeMs: 3_000 } },
      {
        from: 1,
        count,
        vary: (seed) => ({ faults: randomFaults({ nodes, model, seed, count: 10, withinMs: 1_000 }) }),
      },
    );
    expect(Object.entries(failed).filter(([, { hits }]) => hits > 0)).toEqual([]);
    expect(reached["a value is chosen"]!.hits).toBe(count);
    covered({ seeds: count });
  });

  it("chooses one value in every order of events: two proposers with a ballot each, three acceptors", () => {
    const { verdict, unreached, distinct, generated, depth } = explore(unwatched(singleDecree()), {
      nodes: 3,
      model: systemModel({ timing: asynchronous() }),
      bounds: { within: ballotsUpTo(2) },
    });
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, generated, depth }).toEqual({ distinct: 103_746, generated: 450_429, depth: 34 });
    covered({ states: distinct });
  });

  it("is safe in every order of events if a node crashes", { tags: "deep" }, () => {
    const { verdict, distinct } = explore(singleDecree(), {
      nodes: 3,
      model: systemModel({ timing: asynchronous(), failures: crashRecovery({ f: 1 }) }),
      bounds: { within: ballotsUpTo(2), crashes: 1 },
      limits: { states: 3_000_000 },
    });
    expect(verdict.kind).toBe("ok");
    covered({ states: distinct });
  });

  it.each(Object.entries(mutants()))("catches the mutant: %s", (name, { protocol, killedBy }) => {
    const crashes = name.includes("crash") || name.includes("disk") ? 1 : 0;
    const options: ExploreOptions<State> = {
      nodes: 3,
      model: systemModel({
        timing: asynchronous(),
        ...(crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {}),
      }),
      bounds: {
        within: { ...ballotsUpTo(crashes > 0 ? 2 : 4), ...learningAlone },
        ...(crashes > 0 ? { crashes } : {}),
      },
    };
    const found = counterexampleOf(explore(protocol, options));
    expect(found.property).toBe(killedBy);
    expect(found.story).toMatchSnapshot();
  });
});

describe("flexible quorums (Howard, Malkhi and Spiegelman 2016)", () => {
  const upTo = (n: number) => Array.from({ length: n }, (_, i) => i + 1);
  const pairs = [2, 3, 4, 5].flatMap((nodes) =>
    upTo(nodes).flatMap((toPrepare) => upTo(nodes).map((toAccept) => ({ nodes, toPrepare, toAccept }))),
  );
  const mustIntersect = ({ nodes, toPrepare, toAccept }: (typeof pairs)[number]) =>
    toPrepare + toAccept > nodes;

  it("sets of two sizes always intersect if and only if the sizes add up to more than all nodes", () => {
    const ofSize = (size: number, nodes: number) =>
      Array.from({ length: 2 ** nodes }, (_, set) => set).filter(
        (set) => upTo(nodes).filter((node) => set & (1 << (node - 1))).length === size,
      );
    for (const pair of pairs) {
      const accepting = ofSize(pair.toAccept, pair.nodes);
      const meet = ofSize(pair.toPrepare, pair.nodes).every((a) => accepting.every((b) => (a & b) !== 0));
      expect(meet, JSON.stringify(pair)).toBe(mustIntersect(pair));
    }
  });

  it(
    "for up to five acceptors, two quorum sizes are safe if and only if quorums always intersect",
    { tags: "deep" },
    () => {
      let states = 0;
      for (const pair of pairs) {
        const { verdict, distinct } = explore(
          votes(pair.nodes, 2, { toPrepare: pair.toPrepare, toAccept: pair.toAccept }),
          {},
        );
        states += distinct;
        const steps = verdict.kind === "illegal" ? verdict.counterexample.steps.length - 1 : null;
        // Two quorums promise, two quorums accept, and each of the two ballots proposes once.
        const shortest = 2 * (pair.toPrepare + pair.toAccept) + 2;
        expect({ ...pair, kind: verdict.kind, steps }).toEqual(
          mustIntersect(pair)
            ? { ...pair, kind: "ok", steps: null }
            : { ...pair, kind: "illegal", steps: shortest },
        );
      }
      expect(states).toBe(307 + 2_768 + 18_292 + 98_871);
      covered({ states });
    },
  );

  /** Explores two proposers with a ballot each, either exhaustively or in `walks` random walks. Returns the result. */
  const explored = ({ nodes, toPrepare, toAccept }: (typeof pairs)[number], walks: number | null) => {
    const acceptors = ["C", "D", "E"].slice(0, nodes - 2);
    const { verdict, distinct } = explore(explorable({ isQuorum: flexible({ toPrepare, toAccept }) }), {
      nodes,
      model: systemModel({ timing: asynchronous() }),
      bounds: { within: ballotsUpTo(2) },
      ...(walks === null ? {} : { strategy: "random-walk", walks }),
      ...(walks === null && nodes > 3 ? { symmetry: symmetryOf(acceptors) } : {}),
    });
    covered({ states: distinct });
    return verdict.kind === "illegal" ? verdict.counterexample.property : verdict.kind;
  };

  it(
    "for up to three nodes, the full protocol is safe if and only if quorums always intersect",
    { tags: "deep" },
    () => {
      for (const pair of pairs.filter(({ nodes }) => nodes <= 3))
        expect(explored(pair, null), JSON.stringify(pair)).toBe(mustIntersect(pair) ? "ok" : consistency);
    },
  );

  // Proposers and messages multiply the states: up to a million for four nodes with the smallest intersecting quorums.
  it("for four nodes (deep: and five), only quorums that need not intersect fail, as far as was explored", () => {
    for (const pair of pairs.filter(({ nodes }) => nodes > 3 && nodes <= deep(4, 5))) {
      const isSmallest = pair.toPrepare + pair.toAccept === pair.nodes + 1;
      const isExhausted = isSmallest && pair.nodes === 4 && deep(0, 1) === 1;
      const found = explored(pair, isExhausted ? null : mustIntersect(pair) ? deep(10, 100) : 20_000);
      const expected = !mustIntersect(pair) ? consistency : isExhausted ? "ok" : "unknown";
      expect(found, JSON.stringify(pair)).toBe(expected);
    }
  });
});
