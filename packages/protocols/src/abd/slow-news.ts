/** The schedule that shows why reads write back: A has started a write, and for a long time only B can find it. */
import { asynchronous, constant, delay, links, type Run, simulate, systemModel } from "@lightcone/simulation";
import type { abd, State } from "./abd.ts";
import { readersAndWriters } from "./workload.ts";

/**
 * One client writes at A. Another reads at B, and then a third one at C.
 *
 * @example
 * const { history } = slowNews(abd({ writer: "A", writesBack: false }));
 * ({ history, verdict: checkLinearizability(register, history) });
 */
export const slowNews = (protocol: ReturnType<typeof abd>): Run<State> =>
  simulate(protocol, {
    nodes: 3,
    model: systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 5 }) }) }),
    faults: [
      delay("A", "B", { nth: 1, forMs: 200 }),
      delay("A", "C", { nth: 1, forMs: 210 }),
      delay("B", "C", { nth: 1, forMs: 220 }),
      delay("C", "A", { nth: 1, forMs: 200 }),
    ],
    workload: readersAndWriters({ writers: 1, readers: 2, thinkMs: [0, 90] }),
    until: { timeMs: 1_000 },
    seed: 2,
  });
