/** What the network sees of real processes. Times count from the start of the test. */
export type ProcessTrace = {
  readonly nodes: readonly {
    readonly name: string;
    readonly log: readonly { readonly atMs: number; readonly text: string }[];
  }[];
  /** In the order in which they were sent. */
  readonly messages: readonly TracedMessage[];
  /** False if the messages from the middle of the test are missing. */
  readonly hasAllMessages: boolean;
  /** In the order of their completion. */
  readonly operations: readonly TracedOperation[];
  readonly faults: readonly TracedFault[];
};

/** A message among nodes, clients and services. */
export type TracedMessage = {
  readonly from: string;
  readonly to: string;
  readonly body: Readonly<Record<string, unknown>>;
  readonly isCopy: boolean;
  readonly sentAtMs: number;
  arrivedAtMs: number | null;
  fate: "pending" | "delivered" | "lost" | "to-crashed";
};

/** An operation of a client, with its request and result as text. */
export type TracedOperation = {
  readonly client: string;
  readonly node: string;
  readonly request: string;
  readonly type: "ok" | "fail" | "info";
  readonly result: string;
  /** The lines of its invocation and its completion in the history, which explanations cite. */
  readonly lines: readonly [number, number];
  readonly sinceMs: number;
  readonly untilMs: number;
};

/** A fault that a test injected. */
export type TracedFault = {
  readonly kind: string;
  readonly text: string;
  /** The two sides of a partition, or one group with the nodes that were killed or paused. */
  readonly groups: readonly (readonly string[])[];
  readonly sinceMs: number;
  /** Null if it has not healed. */
  untilMs: number | null;
};
