import { Mistake, requireNumber, requireOptions } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { requireRanges, zeroOrMore } from "../values/ranges.ts";

/**
 * What an algorithm may assume about time (Dwork, Lynch & Stockmeyer, "Consensus in the presence of partial synchrony",
 * JACM 35(2), 1988, and earlier work that it builds on). Delta bounds the delay of a message, and phi the time for
 * which a step keeps its node busy.
 */
export type Timing =
  /** Both bounds are known and always hold. */
  | { readonly kind: "synchronous"; readonly deltaMs: number; readonly phiMs: number }
  /**
   * Every message to a correct node arrives, but nothing is known about when. The adversary draws delays from a seeded
   * distribution with a tail so heavy that it has no mean. For fairness, it holds no message back longer than `fairMs`.
   */
  | {
      readonly kind: "asynchronous";
      readonly medianMs: number;
      readonly fairMs: number;
      /** Makes a simulation draw no delay that ends more than `withinMs` after `atMs`, or after a later sending. */
      readonly calm?: { readonly atMs: number; readonly withinMs: number };
    }
  /** The bounds are known, but hold only after the global stabilization time (GST), which no node knows. */
  | {
      readonly kind: "partiallySynchronous";
      readonly gstMs: number;
      readonly deltaMs: number;
      readonly phiMs: number;
      /** What happens to messages sent before GST: all arrive by GST + delta, or some are lost. */
      readonly beforeGst: "late" | "lost";
      /** What may exceed its bound before GST: the delays of messages, the steps of nodes, or both. */
      readonly of: "messages" | "nodes" | "both";
    }
  /** The bounds always hold, but no node knows them. The adversary draws delta between two values, once per run. */
  | { readonly kind: "unknownBounds"; readonly deltaMs: readonly [number, number]; readonly phiMs: number };

/**
 * Known bounds that always hold: every message arrives within `deltaMs`, and every step ends within `phiMs` (0:
 * immediately).
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 40 }) }),
 *   until: { timeMs: 400 },
 * });
 */
export function synchronous(options: { deltaMs: number; phiMs?: number }): Timing {
  const { deltaMs, phiMs } = bounds("synchronous", options);
  return { kind: "synchronous", deltaMs, phiMs };
}

/**
 * No bounds at all: half of the messages arrive within `medianMs`, but one in a thousand takes 500 times as long. The
 * fairness bound `fairMs` belongs to the adversary and is an hour by default; no node may rely on it.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 40 }) }),
 *   until: { timeMs: 700 },
 * });
 */
export function asynchronous(options: { medianMs?: number; fairMs?: number } = {}): Timing {
  checkedOptions("asynchronous", options, ["medianMs", "fairMs"]);
  const { medianMs = 20, fairMs = 3_600_000 } = options;
  requireNumber(medianMs, "asynchronous({ medianMs })", 0.002);
  requireNumber(fairMs, "asynchronous({ fairMs })", medianMs);
  return { kind: "asynchronous", medianMs, fairMs };
}

/**
 * Bounds that hold only after the global stabilization time (GST). A message sent at t arrives by max(t, GST) + delta.
 * With `beforeGst: "lost"`, as in the paper's basic round model, half of the messages sent before GST are lost instead.
 * With `of: "nodes"`, messages are always on time and only nodes may pause before GST; with `of: "messages"`, it is the
 * other way around. These are the columns of Table I in the paper.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 400, deltaMs: 20 }) }),
 *   until: { timeMs: 700 },
 * });
 */
export function partiallySynchronous(options: {
  gstMs: number;
  deltaMs: number;
  phiMs?: number;
  beforeGst?: "late" | "lost";
  of?: "messages" | "nodes" | "both";
}): Timing {
  requireOptions(options, ["gstMs"], "partiallySynchronous");
  const { gstMs, beforeGst = "late", of = "both", ...rest } = options;
  const { deltaMs, phiMs } = bounds("partiallySynchronous", rest, ["gstMs", "beforeGst", "of"]);
  requireNumber(gstMs, "partiallySynchronous({ gstMs })", 0);
  if (beforeGst !== "late" && beforeGst !== "lost") {
    throw new Mistake(
      `partiallySynchronous({ beforeGst }) is ${String(beforeGst)}: choose "late" or "lost".`,
    );
  }
  if (of !== "messages" && of !== "nodes" && of !== "both")
    throw new Mistake(`partiallySynchronous({ of }) is ${String(of)}: choose "messages", "nodes" or "both".`);
  if (of === "nodes" && beforeGst === "lost")
    throw new Mistake(
      'partiallySynchronous({ of: "nodes" }) delivers every message on time and loses none: leave out beforeGst: "lost".',
    );
  return { kind: "partiallySynchronous", gstMs, deltaMs, phiMs, beforeGst, of };
}

/**
 * Bounds that always hold but that no node knows. Delta is drawn between the two values, once for the whole run.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: unknownBounds({ deltaMs: [10, 150] }) }),
 *   until: { timeMs: 700 },
 * });
 */
export function unknownBounds(options: { deltaMs: readonly [number, number]; phiMs?: number }): Timing {
  checkedOptions("unknownBounds", options, ["deltaMs", "phiMs"]);
  const { deltaMs, phiMs = 0 } = options;
  if (!Array.isArray(deltaMs) || deltaMs.length !== 2) {
    throw new Mistake(
      "unknownBounds({ deltaMs }) takes the smallest and the largest delta, such as [1, 500].",
    );
  }
  requireNumber(deltaMs[0], "unknownBounds({ deltaMs })[0]", 0.001);
  requireNumber(deltaMs[1], "unknownBounds({ deltaMs })[1]", deltaMs[0]);
  requireNumber(phiMs, "unknownBounds({ phiMs })", 0);
  return { kind: "unknownBounds", deltaMs, phiMs };
}

function bounds(
  verb: string,
  options: { deltaMs: number; phiMs?: number },
  more: string[] = [],
): { deltaMs: number; phiMs: number } {
  checkedOptions(verb, options, ["deltaMs", "phiMs", ...more]);
  const { deltaMs, phiMs = 0 } = options;
  requireNumber(deltaMs, `${verb}({ deltaMs })`, 0.001);
  requireNumber(phiMs, `${verb}({ phiMs })`, 0);
  return { deltaMs, phiMs };
}

/** Describes the timing in words, such as "synchronous, delta 50 ms". */
export function describeTiming(timing: Timing): string {
  const phi = "phiMs" in timing && timing.phiMs > 0 ? `, phi ${timing.phiMs} ms` : "";
  switch (timing.kind) {
    case "synchronous":
      return `synchronous, delta ${timing.deltaMs} ms${phi}`;
    case "asynchronous":
      return "asynchronous";
    case "partiallySynchronous":
      return `partially synchronous${timing.of === "both" ? "" : ` ${timing.of}`}, GST ${timing.gstMs} ms, delta ${timing.deltaMs} ms${phi}`;
    case "unknownBounds":
      return `partially synchronous, unknown delta of ${timing.deltaMs[0]} to ${timing.deltaMs[1]} ms${phi}`;
  }
}

/**
 * The shortest round, in milliseconds on a node's own clock, in which every message sent at the beginning is received
 * and handled before the receiver's round ends: skew + (1 + rho)(delta + phi). The receiver's clock may be ahead by the
 * skew, and may run fast by up to rho while the message travels and the step runs.
 */
export function safeRoundMs(options: {
  deltaMs: number;
  phiMs?: number;
  skewMs?: number;
  rho?: number;
}): number {
  const {
    deltaMs,
    phiMs = 0,
    skewMs = 0,
    rho = 0,
  } = checkedOptions("safeRoundMs", options, { deltaMs: "any", phiMs: "any", skewMs: "any", rho: "any" }, [
    "deltaMs",
  ]);
  requireRanges("safeRoundMs", {
    deltaMs: [deltaMs, zeroOrMore],
    phiMs: [phiMs, zeroOrMore],
    skewMs: [skewMs, zeroOrMore],
    rho: [rho, zeroOrMore],
  });
  return skewMs + (1 + rho) * (deltaMs + phiMs);
}

/** Whether messages may exceed delta for a while. If not, each arrives within delta. */
export const delaysMessages = (
  timing: Timing,
): timing is Extract<Timing, { kind: "asynchronous" | "partiallySynchronous" }> =>
  timing.kind === "asynchronous" || (timing.kind === "partiallySynchronous" && timing.of !== "nodes");
