/** The output of a failure detector during a run: which node suspected which other, and when. */
import type { NodeId, Run } from "@lightcone/simulation";

/** The output of a node's failure detector module, a part of the node's state. */
export type Output = { readonly suspected: readonly NodeId[] };

/** `by` suspected `of`. Times are in milliseconds; `toMs` is null if the suspicion lasted to the end. */
export type Suspicion = {
  readonly by: NodeId;
  readonly of: NodeId;
  readonly fromMs: number;
  readonly toMs: number | null;
};

/** The failure pattern and the failure detector history of a finite run (Chandra & Toueg 1996, §2). */
export type Suspicions = {
  readonly nodes: readonly NodeId[];
  /** The time of each crash from which the node has not returned. */
  readonly crashedAtMs: Readonly<Record<NodeId, number>>;
  /** In the order of their start. */
  readonly suspicions: readonly Suspicion[];
  readonly endedAtMs: number;
};

/**
 * Reads the suspicions from a run of any protocol whose state has a field `suspected`. The run must have a trace.
 *
 * @example
 * const _run = simulate(heartbeat(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 250 })],
 *   until: { timeMs: 1_000 },
 * });
 * suspicionsOf(_run);
 */
export function suspicionsOf(run: Run<Output>): Suspicions {
  const { trace, nodes } = run;
  const crashedAtMs: Record<NodeId, number> = {};
  const suspicions: Suspicion[] = [];
  const open = nodes.map(() => new Map<NodeId, number>()); // for each node: the suspected nodes, and their indexes in `suspicions`
  for (let event = 0; event < trace.length; event++) {
    const place = trace.events.node.at(event);
    const by = nodes[place];
    if (by === undefined) continue; // a client
    const atMs = trace.events.at.at(event) / 1000;
    if (trace.happening(event) === "crash") crashedAtMs[by] = atMs;
    if (trace.happening(event) === "restart") delete crashedAtMs[by];
    const { suspected } = trace.events.state[event] as Output;
    const now = trace.happening(event) === "crash" ? [] : suspected; // a crashed node has no output
    for (const [of, at] of open[place]!) {
      if (now.includes(of)) continue;
      suspicions[at] = { ...suspicions[at]!, toMs: atMs };
      open[place]!.delete(of);
    }
    for (const of of now) {
      if (open[place]!.has(of)) continue;
      open[place]!.set(of, suspicions.push({ by, of, fromMs: atMs, toMs: null }) - 1);
    }
  }
  return { nodes, crashedAtMs, suspicions, endedAtMs: run.metrics.endedAt / 1000 };
}

/**
 * The suspicions of nodes that had not crashed. A suspicion that continues after the crash ends there. If a node has
 * returned, the suspicions of it count even for the time when it was down.
 *
 * @example
 * const _run = simulate(heartbeat(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous() }),
 *   until: { timeMs: 1_000 },
 * });
 * mistakesIn(suspicionsOf(_run));
 */
export const mistakesIn = ({ suspicions, crashedAtMs }: Suspicions): readonly Suspicion[] =>
  suspicions
    .filter(({ of, fromMs }) => fromMs < (crashedAtMs[of] ?? Infinity))
    .map((suspicion) => {
      const crash = crashedAtMs[suspicion.of];
      return crash === undefined || (suspicion.toMs ?? Infinity) <= crash
        ? suspicion
        : { ...suspicion, toMs: crash };
    });
