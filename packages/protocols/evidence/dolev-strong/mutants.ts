/** Dolev-Strong with one rule broken, and the property that detects it. */
import type { RoundAlgorithm } from "@lightcone/simulation";
import {
  agreement,
  type Chain,
  dolevStrongRounds,
  opened,
  type Options,
  senderFault,
  type State,
  validity,
} from "../../src/dolev-strong/dolev-strong.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

type Make = (options: Options) => RoundAlgorithm<State, Chain>;

/** Stops one phase too early: the last value may have passed only faulty nodes. */
const stopsAfterFPhases: Make = (options) => dolevStrongRounds({ ...options, phases: options.f });

/** Decides the first value, although a second one proves a fault. */
const decidesTheFirstValue: Make = (options) => {
  const sound = dolevStrongRounds(options);
  return {
    ...sound,
    receive: (...received) => {
      const state = sound.receive(...received);
      return state.decision === null ? state : { ...state, decision: state.extracted[0] ?? senderFault };
    },
  };
};

/** Forwards nothing. */
const passesNothingOn: Make = (options) => {
  const sound = dolevStrongRounds(options);
  return { ...sound, send: (state, ...rest) => sound.send({ ...state, fresh: [] }, ...rest) };
};

/** Accepts one signature, the transmitter's, in any phase. */
const countsNoSignatures: Make = (options) =>
  dolevStrongRounds(options, (chain, _phase, transmitter) => opened(chain).signers[0] === transmitter);

/** Counts a node twice if it has signed twice. */
const countsSignaturesNotSigners: Make = (options) =>
  dolevStrongRounds(options, (chain, phase, transmitter) => {
    const { signers } = opened(chain);
    return signers.length === phase && signers[0] === transmitter;
  });

/** Accepts any node as the first signer. */
const trustsAnyFirstSigner: Make = (options) =>
  dolevStrongRounds(options, (chain, phase) => new Set(opened(chain).signers).size === phase);

export const dolevStrongMutants: Readonly<Record<string, Mutant<Make>>> = {
  "stops after f phases": { protocol: stopsAfterFPhases, killedBy: agreement },
  "decides the first value": { protocol: decidesTheFirstValue, killedBy: agreement },
  "passes nothing on": { protocol: passesNothingOn, killedBy: agreement },
  "counts no signatures": { protocol: countsNoSignatures, killedBy: agreement },
  "counts signatures, not signers": { protocol: countsSignaturesNotSigners, killedBy: agreement },
  "trusts any first signer": { protocol: trustsAnyFirstSigner, killedBy: validity },
};
