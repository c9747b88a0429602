/** Scenarios for tests, the README and lessons. */
import {
  constant,
  crash,
  crashRecovery,
  drop,
  duplicate,
  links,
  restart,
  type Run,
  type SimulateOptions,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Options, Rules, State } from "./state.ts";
import { standard, tcp } from "./tcp.ts";

/** A network with constant latency, in which only the given faults happen. */
export const steady = (latencyMs: number, deltaMs = latencyMs) =>
  systemModel({
    timing: synchronous({ deltaMs }),
    failures: crashRecovery({ f: 1 }),
    links: links({ latency: constant({ ms: latencyMs }), loss: 0, duplication: 0 }),
  });

/**
 * Two nodes, 50 ms apart.
 *
 * @example
 * between({ users: { A: { bytes: 4_000, closes: "never" } } }, { faults: [drop("A", "B", { nth: 3 })] });
 */
export const between = (
  options: Partial<Options>,
  rest: Partial<SimulateOptions> = {},
  rules: Partial<Rules> = {},
): Run<State> =>
  simulate(tcp(options, { ...standard, ...rules }), {
    nodes: 2,
    model: steady(50),
    until: { timeMs: 1_000_000 },
    ...rest,
  });

/**
 * B crashes, and either the only data segment or its acknowledgment was lost. A cannot distinguish the two.
 *
 * @example
 * abruptFailure("the acknowledgment", 5_000);
 */
export const abruptFailure = (lost: "the data" | "the acknowledgment", untilMs = 1_000_000): Run<State> =>
  between(
    { users: { A: { bytes: 1_000, closes: "never" } } },
    {
      faults: [
        lost === "the data" ? drop("A", "B", { nth: 2 }) : drop("B", "A", { nth: 2 }),
        crash("B", { atMs: 300 }),
      ],
      until: { timeMs: untilMs },
    },
  );

/**
 * A crashes while the connection is idle and opens a new one. B does not know of the crash.
 *
 * @example
 * halfOpen();
 */
export const halfOpen = (): Run<State> =>
  between(
    { users: { A: { bytes: 1_000, closes: "never" }, B: { connections: 2 } }, mslMs: 500 },
    { faults: [crash("A", { atMs: 400 }), restart("A", { atMs: 500 })] },
  );

/**
 * Closing takes four segments: two FINs and their acknowledgments. The first `arrive` of them arrive, and the next is lost. After
 * that the link stays dead in both directions, unless `comesBack`.
 *
 * @example
 * goodbye(3);
 */
export function goodbye(arrive: number, options: { readonly comesBack?: boolean } = {}): Run<State> {
  const { comesBack = false } = checkedOptions("goodbye", options, { comesBack: "flag" });
  const senders = ["A", "B", "B", "A"];
  const sentBy = (node: string) =>
    (node === "A" ? 2 : 1) + senders.slice(0, arrive).filter((sender) => sender === node).length;
  const lostOf = (from: string, to: string) => {
    const lost = comesBack ? Number(senders[arrive] === from) : 20; // more than any end sends before it times out
    return Array.from({ length: lost }, (_, i) => drop(from, to, { nth: sentBy(from) + i + 1 }));
  };
  return between(
    { users: { A: { bytes: 0 } }, mslMs: 1_000 },
    { faults: [...lostOf("A", "B"), ...lostOf("B", "A")] },
  );
}

/**
 * On this fast path the first connection uses sequence numbers faster than the clock for initial numbers advances. Duplicates of
 * its last acknowledgment and of two data segments arrive when a second connection could be open.
 *
 * @example
 * oldSegment({ timeWait: 0 });
 */
export const oldSegment = (rules: Partial<Rules> = {}): Run<State> =>
  between(
    { users: { A: { bytes: 20_000, connections: 2 }, B: { connections: 2 } }, mslMs: 100 },
    {
      model: steady(2, 100),
      faults: [
        duplicate("A", "B", { nth: 15, againAfterMs: 10 }),
        duplicate("A", "B", { nth: 16, againAfterMs: 14 }),
        duplicate("A", "B", { nth: 23, againAfterMs: 1 }),
      ],
    },
    rules,
  );
