import { checkLatency, describeLatency, type Latency } from "../chance/latency.ts";
import { Mistake, requireNumber } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { requireRanges, share } from "../values/ranges.ts";

/** How links can affect messages, apart from the bound on their delay, which belongs to the timing model. */
export type Links = {
  /** The distribution of delays, within the limits of the timing model. Null: the timing model's own distribution. */
  readonly latency: Latency | null;
  /**
   * The probability, for each message independently, that it is lost, that a second copy arrives, or that part of it is
   * changed. With 0, this happens only to messages that a fault names; with null, not even to those.
   */
  readonly loss: number | null;
  readonly duplication: number | null;
  readonly corruption: number | null;
  /** With a checksum, a receiver drops corrupted messages. Without one, it receives them. */
  readonly checksum: boolean;
  /** Whether messages on one link arrive in the order in which they were sent. */
  readonly fifo: boolean;
  /** The link's speed and the size of its queue. Messages that do not fit are dropped. Null: unlimited. */
  readonly bandwidth: { readonly bytesPerMs: number; readonly queueBytes: number } | null;
  /** This share of all messages and copies takes additional time, as far as the timing model allows. */
  readonly stragglers?: { readonly share: number; readonly betweenMs: readonly [number, number] };
  /** In a simulation, messages that are sent from this time on are not lost, duplicated or held back by chance. */
  readonly calmAtMs?: number;
};

const benign: Links = {
  latency: null,
  loss: null,
  duplication: null,
  corruption: null,
  checksum: true,
  fifo: false,
  bandwidth: null,
};

export const linkRules = {
  latency: "any",
  loss: "number",
  duplication: "number",
  corruption: "number",
  checksum: "flag",
  fifo: "flag",
  bandwidth: { bytesPerMs: "number", queueBytes: "number" },
  stragglers: { share: "number", betweenMs: "any" },
  calmAtMs: "number",
} as const;

/** Every message arrives exactly once and unchanged. Messages can overtake each other. */
export const reliable: Links = benign;

/**
 * Each message is lost with this probability, independently of all others.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0.3 }) }),
 *   until: { timeMs: 700 },
 * });
 */
export function lossy(options: { probability: number }): Links {
  if (typeof options === "number") return links({ loss: options });
  const { probability } = checkedOptions("lossy", options, { probability: "number" }, ["probability"]);
  return links({ loss: probability });
}

/**
 * Links with the given options. Everything that is left out cannot happen.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ loss: 0.2, duplication: 0.2 }) }),
 *   until: { timeMs: 700 },
 * });
 */
export function links(options: Partial<Links>): Links {
  checkedOptions("links", options, linkRules);
  for (const key of ["loss", "duplication", "corruption"] as const) {
    const value = options[key];
    if (value == null) continue;
    requireNumber(value, `links({ ${key} })`, 0);
    if (value > 1) throw new Mistake(`links({ ${key} }) is ${value}: a probability is at most 1.`);
  }
  if (options.latency) checkLatency(options.latency, "links({ latency })");
  if (options.bandwidth) {
    requireNumber(options.bandwidth.bytesPerMs, "links({ bandwidth: { bytesPerMs } })", 0.001);
    requireNumber(options.bandwidth.queueBytes, "links({ bandwidth: { queueBytes } })", 1);
  }
  if (options.stragglers) checkStragglers(options.stragglers);
  if (options.calmAtMs !== undefined) requireNumber(options.calmAtMs, "links({ calmAtMs })", 0);
  const overflow = options.bandwidth ? { loss: 0 } : {}; // messages that do not fit into the queue are lost
  return { ...benign, ...overflow, ...options };
}

function checkStragglers(stragglers: NonNullable<Links["stragglers"]>): void {
  requireRanges("links", { "stragglers: { share }": [stragglers.share, share] });
  checkLatency({ kind: "uniform", betweenMs: stragglers.betweenMs }, "links({ stragglers })");
}

/** Describes the links in words. Empty for reliable links. */
export function describeLinks(links: Links): string {
  return [
    links.latency ? `latency ${describeLatency(links.latency)}` : "",
    links.loss ? `loss ${links.loss}` : "",
    links.duplication ? `duplication ${links.duplication}` : "",
    links.corruption ? `corruption ${links.corruption}${links.checksum ? "" : " without checksum"}` : "",
    links.stragglers ? `stragglers ${links.stragglers.share}` : "",
    links.calmAtMs === undefined ? "" : `calm from ${links.calmAtMs} ms`,
    links.fifo ? "FIFO" : "",
    links.bandwidth ? `${links.bandwidth.bytesPerMs} bytes/ms` : "",
  ]
    .filter((text) => text !== "")
    .join(", ");
}
