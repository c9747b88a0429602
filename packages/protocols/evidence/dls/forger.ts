/** A traitor for Algorithm 2 that also changes the value in each lock, and signs it with the proof that it has received. */
import type { RoundAlgorithm } from "@lightcone/simulation";
import { algorithm2Rounds, type Content, type ProvenLock } from "../../src/dls/algorithm-2.ts";
import type { Value } from "../../src/dls/consensus.ts";
import type { Attached, Options, State } from "../../src/dls/phases.ts";
import { type Face, traitor } from "./traitors.ts";

export function forger(
  options: Options,
  face: Face,
): RoundAlgorithm<readonly State<ProvenLock>[], Attached<Content>> {
  const liar = traitor(algorithm2Rounds, options, face);
  return {
    ...liar,
    send: (states, round, context) =>
      liar.send(states, round, context).map(({ to, content }) => {
        const forged = content.locks?.map(({ value: lock }) =>
          context.sign({ ...lock, value: (1 - lock.value) as Value }),
        );
        return { to, content: forged ? { ...content, locks: forged } : content };
      }),
  };
}
