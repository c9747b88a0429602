/** Eight complaints of customers and colleagues, each with the fallacy that causes it and a run that shows it. */
import { crash, drop, duplicate, type Run } from "@lightcone/simulation";
import type { State } from "./messages.ts";
import { open } from "./open.ts";

/** In the original order: four by Joy and Lyon, three by Deutsch, and the last by Gosling. */
export const fallacies = [
  "the network is reliable",
  "latency is zero",
  "bandwidth is infinite",
  "the network is secure",
  "topology doesn't change",
  "there is one administrator",
  "transport cost is zero",
  "the network is homogeneous",
] as const;
export type Fallacy = (typeof fallacies)[number];

export type Incident = {
  readonly complaint: string;
  readonly fallacy: Fallacy;
  run(): Run<State>;
};

export const incidents = {
  A: {
    complaint: "I ordered once and was charged twice, the second time ten seconds later.",
    fallacy: "the network is secure",
    run: () =>
      open(
        { remembersMs: 5_000, validMs: Infinity },
        { faults: [duplicate("front", "payment 1", { nth: 1, againAfterMs: 10_000 })] },
      ),
  },
  B: {
    complaint: "The page opens slowly, though it is small and my line is fast.",
    fallacy: "latency is zero",
    run: () => open({ photos: 5, window: 1, timeoutMs: 1_000 }, { latencyMs: 80 }),
  },
  C: {
    complaint: "Every second order fails since last night. We have changed nothing.",
    fallacy: "there is one administrator",
    run: () => open({ visits: 2, tries: 3, machines: { "payment 2": { accepts: ["new"] } } }),
  },
  D: {
    complaint: "My order got no answer. I tried again later, and everything was fine.",
    fallacy: "the network is reliable",
    run: () => open({ visits: 2, tries: 1 }, { faults: [drop("front", "stock 1", { nth: 1 })] }),
  },
  E: {
    complaint: "A customer paid a hundred times the price. Another one, a minute before, did not.",
    fallacy: "the network is homogeneous",
    run: () => open({ visits: 2, machines: { "payment 2": { reads: "dollars" } } }),
  },
  F: {
    complaint: "All photos are asked for at once, and still they come in one by one.",
    fallacy: "bandwidth is infinite",
    run: () => open({ photos: 5, window: 5 }, { bytesPerMs: 2 }),
  },
  G: {
    complaint: "Nobody can order any more, and all machines that we know of are well.",
    fallacy: "topology doesn't change",
    run: () => open({ tries: 4, looksUpAgain: false }, { faults: [crash("stock 1", { atMs: 0.5 })] }),
  },
  H: {
    complaint: "We have as many visitors as last month, and the bill of our provider has doubled.",
    fallacy: "transport cost is zero",
    run: () => open({ visits: 2, photos: 3, caches: false }),
  },
} satisfies Readonly<Record<string, Incident>>;
