/** The algorithms with one rule broken, and the property that detects it. */
import { algorithm1Rounds } from "../../src/dls/algorithm-1.ts";
import { algorithm2Rounds, listsFor } from "../../src/dls/algorithm-2.ts";
import { algorithm3Rounds } from "../../src/dls/algorithm-3.ts";
import { consistency, strongUnanimity, termination } from "../../src/dls/consensus.ts";
import { ownerOf, type Options, type Quorums, type State } from "../../src/dls/phases.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

/** An algorithm with other quorums. */
const counting =
  <Rounds>(make: (options: Options) => Rounds, quorums: (options: Options) => Partial<Quorums>) =>
  (options: Options): Rounds =>
    make({ ...options, quorums: quorums(options) });

/** Keeps every lock until another phase locks the same value. */
const releasesNoLock = (options: Options): ReturnType<typeof algorithm1Rounds> => {
  const sound = algorithm1Rounds(options);
  return {
    ...sound,
    receive(before: State, inbox, round, context) {
      const state = sound.receive(before, inbox, round, context);
      return round % 4 === 0 ? { ...state, locks: before.locks } : state;
    },
  };
};

type Mutants<Rounds> = Readonly<Record<string, Mutant<(options: Options) => Rounds>>>;

export const algorithm1Mutants: Mutants<ReturnType<typeof algorithm1Rounds>> = {
  "proposes what fewer than N - t accept": {
    protocol: counting(algorithm1Rounds, ({ inputs, t }) => ({ toPropose: inputs.length - t - 1 })),
    killedBy: consistency,
  },
  "decides when only t have locked": {
    protocol: counting(algorithm1Rounds, ({ t }) => ({ toDecide: t })),
    killedBy: consistency,
  },
  "takes every value for proper": {
    protocol: counting(algorithm1Rounds, () => ({ toTrust: 0 })),
    killedBy: strongUnanimity,
  },
  "releases no lock": { protocol: releasesNoLock, killedBy: termination },
};

export const algorithm2Mutants: Mutants<ReturnType<typeof algorithm2Rounds>> = {
  "decides when only t + 1 have locked": {
    protocol: counting(algorithm2Rounds, ({ t }) => ({ toDecide: t + 1 })),
    killedBy: consistency,
  },
  "trusts one node that calls a value proper": {
    protocol: counting(algorithm2Rounds, () => ({ toTrust: 1 })),
    killedBy: strongUnanimity,
  },
  "locks without a proof": {
    protocol: (options) =>
      algorithm2Rounds(options, ({ by, value }, cluster) => by === ownerOf(value.phase, cluster)),
    killedBy: consistency,
  },
  "believes a lock that its owner has not signed": {
    protocol: (options) =>
      algorithm2Rounds(
        options,
        ({ value }, _cluster, enough) => listsFor(value, value.proof).length >= enough,
      ),
    killedBy: consistency,
  },
};

export const algorithm3Mutants: Mutants<ReturnType<typeof algorithm3Rounds>> = {
  "trusts one node that calls a value proper": {
    protocol: counting(algorithm3Rounds, () => ({ toTrust: 1 })),
    killedBy: strongUnanimity,
  },
  "locks what the owner says, whoever accepts it": {
    protocol: (options) =>
      algorithm3Rounds(options, (accepted, cluster) =>
        accepted.flatMap(({ from, superround, message }) => {
          const phase = Math.ceil(superround / 3);
          return "lock" in message && from === ownerOf(phase, cluster)
            ? [{ value: message.lock, phase }]
            : [];
        }),
      ),
    killedBy: consistency,
  },
};
