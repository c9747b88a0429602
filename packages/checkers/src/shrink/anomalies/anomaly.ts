/** A known pattern of wrong behavior that was found in a run. */
export type Anomaly = {
  readonly name: AnomalyName;
  /** One sentence that names the clients or nodes and their operations. */
  readonly sentence: string;
  /** The clients whose operations show it; empty if the nodes' states show it. */
  readonly clients: readonly string[];
};

/** The known patterns of failure that `shrink` recognizes. */
export type AnomalyName = "split brain" | "dirty read" | "lost update" | "stale read" | "non-monotonic read";
