import type { Run } from "@lightcone/simulation";
import type { Message, State } from "./map-reduce.ts";

/**
 * The points of a chart: a time in milliseconds, and the number of different tasks that have been reported as done.
 *
 * @example
 * completedOverTime(
 *   simulate(mapReduce({ splits: ["a", "b"], map: (word) => [[word, 1]], reduce: () => 1, reducers: 1 }), {
 *     nodes: ["Master", "A", "Files"],
 *     model: systemModel({ timing: synchronous({ deltaMs: 10 }) }),
 *   }),
 * );
 */
export function completedOverTime(run: Run<State>): [timeMs: number, tasks: number][] {
  const done = new Set<string>();
  const points = new Map([[0, 0]]);
  const { envelopes } = run.trace;
  for (const [row, message] of (envelopes.message as readonly Message[]).entries()) {
    if (message.type === "Done" && !done.has(message.task))
      points.set(envelopes.sentAt.at(row) / 1_000, done.add(message.task).size);
  }
  return [...points];
}
