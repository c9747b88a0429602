import { constant } from "../chance/latency.ts";
import { requireNumber } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { links } from "./links.ts";
import { type SystemModel, systemModel } from "./system-model.ts";
import { asynchronous } from "./timing.ts";

const known = [
  "latencyMs",
  "loss",
  "duplication",
  "fifo",
  "timing",
  "failures",
  "clocks",
  "storage",
  "topology",
];

/**
 * A model in which every message takes `latencyMs`, as far as the timing allows. It is short for `systemModel` with
 * `links({ latency: constant({ ms: latencyMs }) })`, and gives the same runs. The timing is `asynchronous()` by default, so
 * faults may delay messages, and nodes have no clocks unless you give some. `loss`, `duplication` and `fifo` are those of `links`.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: steady({ latencyMs: 10, failures: crashStop({ f: 1 }) }),
 *   faults: [crash("B", { atMs: 250 })],
 *   until: { timeMs: 700 },
 * });
 */
export function steady(
  options: Partial<Omit<SystemModel, "links">> & {
    readonly latencyMs: number;
    readonly loss?: number | null;
    readonly duplication?: number | null;
    readonly fifo?: boolean;
  },
): SystemModel {
  checkedOptions("steady", options, known);
  const {
    latencyMs,
    loss = null,
    duplication = null,
    fifo = false,
    timing = asynchronous(),
    ...rest
  } = options;
  requireNumber(latencyMs, "steady({ latencyMs })", 0);
  const latency = constant({ ms: latencyMs });
  return systemModel({ ...rest, timing, links: links({ latency, loss, duplication, fifo }) });
}
