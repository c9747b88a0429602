/** Multi-Paxos with one rule broken in each mutant, the property that catches it, and the scene in which it does. */
import { toFinish } from "../../src/multi-paxos/leader.ts";
import { standardRules } from "../../src/multi-paxos/multi-paxos.ts";
import { chosenStays, onePrefix, oneValue, promise } from "../../src/multi-paxos/properties.ts";
import type { Rules } from "../../src/multi-paxos/state.ts";
import { linearizable } from "./properties.ts";
import type { Scene } from "./scene.ts";

export type BrokenMultiPaxos = { readonly rules: Rules; readonly killedBy: string; readonly scene: Scene };

const write = (value: string) => ({ f: "write", value });
const both = { c1: write("x"), c2: write("y") };
const twoLeaders: Scene = { ballots: [1, 2], asks: { c1: write("x") } };
/** A crashes, restarts, and tries to lead again. */
const leadsTwice: Scene = { ballots: [1], asks: both, at: "A", crashes: 1 };

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>, Scene]>> = {
  "a new leader puts nothing where others have accepted something": [
    chosenStays,
    { toFinish: (promises, first) => toFinish(promises, first).map(() => ({ type: "Noop" })) },
    twoLeaders,
  ],
  "a new leader finishes only what it has accepted itself": [
    chosenStays,
    { toFinish: ([own], first) => toFinish([own!], first) },
    { ballots: [1, 2], asks: both },
  ],
  "a new leader does not prepare": [
    chosenStays,
    { isQuorum: { ...standardRules.isQuorum, toPrepare: () => true } },
    { ballots: [1, 2], asks: both },
  ],
  "an acceptor accepts below its promise": [promise, { mayAccept: () => true }, twoLeaders],
  "messages do not wait for the disk": [oneValue, { waitsForDisk: false }, leadsTwice],
  "what was accepted in an old ballot is taken for chosen": [
    onePrefix,
    { isWhatWasChosen: () => true },
    { ballots: [1, 2], asks: both, heartbeatsFrom: 1 },
  ],
  "a request that is repeated is performed again": [
    linearizable,
    { isDone: () => false },
    { ballots: [1], asks: { c1: { f: "cas", from: null, to: "x" } }, retries: 1 },
  ],
};

export const mutants: Readonly<Record<string, BrokenMultiPaxos>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules, scene]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy, scene },
  ]),
);

/**
 * These mutants need several leaders or a crash, and more steps than an exploration can try. Random faults find them.
 */
export const mutantsOfLongRuns: Readonly<Record<string, Pick<BrokenMultiPaxos, "rules" | "killedBy">>> = {
  "a new configuration rules at once": {
    rules: { ...standardRules, rulesFrom: (slot) => slot + 1 },
    killedBy: onePrefix,
  },
  "an acceptor forgets in a crash what it has accepted": {
    rules: {
      ...standardRules,
      keeps: ({ promised, snapshot }) => ({ promised, accepted: {}, snapshot }),
    },
    killedBy: onePrefix,
  },
  "a snapshot is without the results of what was performed": {
    rules: { ...standardRules, snapshot: (replica) => ({ ...replica, results: {} }) },
    killedBy: linearizable,
  },
};
