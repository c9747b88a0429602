import { type EventView, Mistake, type Monitor, type NodeId, type NodeView } from "@lightcone/simulation";

/** One node has started, changed its state, crashed or restarted. */
export type NodeChange<State> = {
  readonly node: NodeId;
  /** Null at the start of a run. */
  readonly before: State | null;
  readonly after: State;
  readonly up: boolean;
  readonly event: EventView;
  /** All nodes after the change. */
  readonly nodes: readonly NodeView<State>[];
};

/**
 * Creates the observer of one run, which may keep variables of its own. The observer sees one change at a time. It returns
 * a sentence or false if the invariant is violated.
 */
export type Invariant<State> = () => (change: NodeChange<State>) => string | boolean | null | undefined;

type Memory = {
  readonly observe: ReturnType<Invariant<unknown>>;
  nodes: readonly NodeView<unknown>[];
  holds: boolean;
};

/** Turns an invariant into a monitor, so that replays and forks check it too. `report` receives the observer's sentence. */
export const monitorOf = (
  name: string,
  invariant: Invariant<unknown>,
  report: (says: string) => void,
): Monitor<unknown, Memory | null> => ({
  init: null,
  step(earlier, event, nodes) {
    const memory = earlier ?? { observe: invariant(), nodes: [], holds: true };
    if (memory.nodes === nodes) return memory;
    for (let place = 0; place < nodes.length && memory.holds; place++) {
      const before = memory.nodes[place];
      if (before === nodes[place]) continue;
      const { id, up, state } = nodes[place]!;
      const result =
        memory.observe({ node: id, before: before?.state ?? null, after: state, up, event, nodes }) ?? true;
      if (result === true) continue;
      if (result !== false && typeof result !== "string")
        throw new Mistake(
          `The invariant "${name}" returned ${typeof result}: return a sentence if it is violated, otherwise null.`,
        );
      memory.holds = false;
      report(result || "");
    }
    memory.nodes = nodes;
    return memory;
  },
  holds: (memory) => memory?.holds ?? true,
});

export function checkInvariant(name: string, invariant: Invariant<unknown>): void {
  if (typeof invariant !== "function" || invariant.length > 0 || typeof invariant() !== "function")
    throw new Mistake(
      `The invariant "${name}" must create an observer for each run: write () => ({ node, before, after, nodes }) => ...`,
    );
}
