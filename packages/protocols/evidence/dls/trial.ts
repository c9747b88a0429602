/** One run in lock-step. Its seed determines the inputs, the losses before GST, the faulty nodes, and their behavior. */
import type { NodeId, RoundAlgorithm } from "@lightcone/simulation";
import { termination, type Value } from "../../src/dls/consensus.ts";
import { boundOf, type Options } from "../../src/dls/phases.ts";
import { playRounds } from "../../src/shared/lock-step.ts";
import { losing } from "./losses.ts";
import { amongTraitors, type Face, fickle, twoFaced } from "./traitors.ts";

/** The part of a node's state that a trial uses. */
export type Deciding = { readonly decision: Value | null; readonly locks: readonly unknown[] };
type Make<Inner, Content> = (options: Options) => RoundAlgorithm<Inner, Content>;

/** Creates the traitors of a trial: `traitor` with the algorithm, or `forger`. */
export type Liar<Inner, Content> = (
  options: Options,
  face: Face,
) => RoundAlgorithm<readonly Inner[], Content>;

export type Trial = {
  readonly seed: number;
  readonly n: number;
  readonly t: number;
  readonly roundsInPhase: number;
};

export type Outcome = { readonly violated: readonly string[]; readonly decisions: readonly (Value | null)[] };

/**
 * Runs a trial and returns the violated properties, including termination if a correct node has not decided by the
 * bound after GST. Without `liar` the faulty nodes omit messages.
 */
export function runTrial<Inner extends Deciding, Content>(
  make: Make<Inner, Content>,
  liar: Liar<Inner, Content> | null,
  { seed, n, t, roundsInPhase }: Trial,
): Outcome {
  const cluster: readonly NodeId[] = Array.from({ length: n }, (_, i) => `p${i + 1}`);
  const faulty = Array.from({ length: t }, (_, i) => cluster[(seed + i) % n]!);
  const correct = cluster.filter((node) => !faulty.includes(node));
  const gst = 1 + (seed % (3 * roundsInPhase));
  const rounds = gst + boundOf(roundsInPhase, n);
  const inputs = cluster.map((_, i): Value => ((seed >> (i % 5)) % 2 === 0 ? 0 : 1));
  const options: Options = { inputs, t, phases: Math.ceil(rounds / roundsInPhase) };
  const face = seed % 2 === 0 ? fickle(seed) : twoFaced(correct.slice(0, Math.ceil(correct.length / 2)));
  const liars = liar ? faulty : [];
  const lies = Object.fromEntries(liars.map((node) => [node, liar!(options, face)]));
  const algorithm = { ...make(options), rounds };
  const { nodes, violated } = playRounds(
    amongTraitors(algorithm, lies),
    cluster,
    losing<Content>({
      seed,
      gst,
      share: [0.2, 0.5, 0.8][seed % 3]!,
      omitting: liar ? [] : faulty,
    }),
    liars,
  );
  const decisions = nodes.filter(({ id }) => correct.includes(id)).map(({ state }) => state.inner.decision);
  return { violated: decisions.includes(null) ? [...violated, termination] : violated, decisions };
}
