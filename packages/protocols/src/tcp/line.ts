/** A line with limited bandwidth, and the throughput of a connection over it. */
import {
  constant,
  drop,
  links,
  Mistake,
  type Run,
  simulate,
  synchronous,
  systemModel,
  type SystemModel,
} from "@lightcone/simulation";
import { checkedOptions, positive, requireRanges, shareBelowOne, whole } from "@lightcone/simulation/parts";
import { deliveredBytes } from "./receive.ts";
import type { State } from "./state.ts";
import { tcp } from "./tcp.ts";

export type Line = {
  readonly megabits: number; //       per second
  readonly roundTripMs: number;
  readonly mss: number; //            maximum segment size in bytes
  readonly queued: number; //         how many segments fit into the queue in front of the line
};

/** The simulator measures a segment by the length of its description, which has about 95 characters whatever its data. */
const describedBytes = 95;

/**
 * A system model with a line of limited bandwidth and a queue in front of it.
 *
 * @example
 * simulate(tcp({ users: { A: { bytes: 4_000, closes: "never" } } }), {
 *   nodes: 2,
 *   model: lineModel({ megabits: 2, roundTripMs: 100, mss: 1_000, queued: 10 }),
 *   until: { timeMs: 1_000 },
 * });
 */
export const lineModel = (line: Line): SystemModel => {
  const { megabits, roundTripMs, mss, queued } = checkedOptions("lineModel", line, {
    megabits: "number",
    roundTripMs: "number",
    mss: "number",
    queued: "number",
  });
  return systemModel({
    timing: synchronous({ deltaMs: 60_000 }),
    links: links({
      latency: constant({ ms: roundTripMs / 2 }),
      bandwidth: {
        bytesPerMs: (megabits * 1_000 * describedBytes) / (8 * mss),
        queueBytes: queued * describedBytes,
      },
    }),
  });
};

/**
 * The time at which B's user had this many bytes from A; null if it never had.
 *
 * @example
 * deliveredAtMs(between({ users: { A: { bytes: 4_000, closes: "never" } } }), 4_000);
 */
export function deliveredAtMs(run: Run<State>, bytes: number): number | null {
  for (let event = 0; event < run.metrics.events; event++) {
    const { timeMs, nodes } = run.worldAt(event);
    const { state } = nodes[1]!;
    if (state && deliveredBytes(state) >= bytes) return timeMs;
  }
  return null;
}

/**
 * A path: the line's Mbit/s, the receiver's window in bytes, the round-trip time, and the share of segments lost, at even
 * intervals.
 */
export type Path = {
  readonly line: number;
  readonly window: number;
  readonly roundTripMs: number;
  readonly loss: number;
};

/**
 * The steady throughput over a path, in Mbit/s. It excludes the first fifth of the transfer.
 *
 * @example
 * megabitsOver({ line: 10, window: 64_000, roundTripMs: 100, loss: 0.01 }, { segments: 200 });
 */
export function megabitsOver(
  given: Path,
  options: { readonly mss?: number; readonly segments?: number } = {},
): number {
  const { line, window, roundTripMs, loss } = checkedOptions("megabitsOver", given, [
    "line",
    "window",
    "roundTripMs",
    "loss",
  ]);
  const { mss = 1_000, segments = 1_000 } = checkedOptions("megabitsOver", options, ["mss", "segments"]);
  requireRanges("megabitsOver", {
    line: [line, positive],
    window: [window, positive],
    roundTripMs: [roundTripMs, positive],
    loss: [loss, shareBelowOne],
    mss: [mss, whole(1, 65_535)],
    segments: [segments, whole(10, 1_000_000)],
  });
  const bytes = segments * mss;
  const run = simulate(tcp({ mss, bufferBytes: window, users: { A: { bytes, closes: "never" } } }), {
    nodes: 2,
    model: lineModel({ megabits: line, roundTripMs, mss, queued: 100 }),
    faults: Array.from({ length: Math.floor(segments * loss) }, (_, i) =>
      drop("A", "B", { nth: Math.round((i + 1) / loss) }),
    ),
    until: { timeMs: 600_000 },
  });
  const beganMs = deliveredAtMs(run, bytes / 5);
  const endedMs = deliveredAtMs(run, bytes);
  if (beganMs === null || endedMs === null || beganMs === endedMs)
    throw new Mistake(
      endedMs === null
        ? `megabitsOver did not finish ${segments} segments within ten minutes: use fewer segments or a faster path.`
        : `All ${segments} segments arrived at once, which is too few to measure: give megabitsOver more segments.`,
    );
  const tookMs = endedMs - beganMs;
  return (8 * (bytes - bytes / 5)) / tookMs / 1_000;
}
