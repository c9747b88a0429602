/** Paxos with one rule of the paper broken in each mutant. `killedBy` is the property that catches it. */
import type { NodeId } from "@lightcone/simulation";
import { consistency, p2b, promise } from "../../src/paxos/properties.ts";
import { standardRules, type Options, type Rules, singleDecree } from "../../src/paxos/single-decree.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

const isLarge = (nodes: readonly NodeId[], cluster: readonly NodeId[]) =>
  2 * nodes.length >= cluster.length - 1;

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>]>> = {
  "a proposer always proposes its own value": [p2b, { pick: (_, own) => own }],
  "a proposer takes over the value of any promise": [
    p2b,
    { pick: (promises, own) => promises.find(({ accepted }) => accepted)?.accepted?.value ?? own },
  ],
  "an acceptor accepts below its promise": [promise, { mayAccept: () => true }],
  "an acceptor forgets its promise in a crash": [
    p2b,
    { keeps: ({ accepted }) => ({ promised: accepted?.ballot ?? 0, accepted }) },
  ],
  "an acceptor forgets in a crash what it has accepted": [
    p2b,
    { keeps: ({ promised }) => ({ promised, accepted: null }) },
  ],
  "answers do not wait for the disk": [p2b, { waitsForDisk: false }],
  "a minority is enough": [consistency, { isQuorum: { toPrepare: isLarge, toAccept: isLarge } }],
};

export const mutants = (
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof singleDecree>>>> =>
  Object.fromEntries(
    Object.entries(broken).map(([name, [killedBy, rules]]) => [
      name,
      { protocol: singleDecree(options, { ...standardRules, ...rules }), killedBy },
    ]),
  );
