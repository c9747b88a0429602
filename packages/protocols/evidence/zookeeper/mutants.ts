/** ZooKeeper with one rule broken, and the property that each mutant violates. */
import { type Rules as ZabRules, standardRules as zabRules } from "../../src/zab/index.ts";
import type { Rules } from "../../src/zookeeper/server.ts";
import { standardRules } from "../../src/zookeeper/zookeeper.ts";
import { clientOrder, linearizableWrites, watchesFirst } from "./properties.ts";

type BrokenZooKeeper = { readonly rules: Rules; readonly below: ZabRules; readonly killedBy: string };

const broken = (killedBy: string, rules: Partial<Rules>, below: Partial<ZabRules> = {}): BrokenZooKeeper => ({
  rules: { ...standardRules, ...rules },
  below: { ...zabRules, ...below },
  killedBy,
});

/** This mutant fails only with a crash at the right moment: see `behind` in `evidence/zookeeper/runs.ts`. */
export const notBehind = "a server takes over a client that has seen more than it has";

export const mutants: Readonly<Record<string, BrokenZooKeeper>> = {
  [notBehind]: broken(clientOrder, {
    mayConnect: () => true,
  }),
  "a read does not wait for the writes that its client has asked for before": broken(clientOrder, {
    readsWait: false,
  }),
  "a watch tells of a change after the client could see it": broken(watchesFirst, { watchesFirst: false }),
  "the primary executes requests in the state that was delivered": broken(
    linearizableWrites,
    {},
    { looksAhead: false },
  ),
};
