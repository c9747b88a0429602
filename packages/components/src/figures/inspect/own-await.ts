import { type Execution, handlerOf } from "@lightcone/diagrams/executions";
import type { Jump } from "../jump.ts";

type OwnAwait = { readonly node: string; readonly go: () => void };

/** The last `await` before an event that is in the code of the page; null if none has resumed yet. */
export function findLastOwnAwait(execution: Execution, event: number, jump: Jump): OwnAwait | null {
  const tried = new Set<string | undefined>();
  for (let earlier = event - 1; earlier >= 0; earlier--) {
    const handler = handlerOf(execution, earlier);
    if (handler?.[0] !== "await" || tried.has(handler[1])) continue;
    tried.add(handler[1]);
    const go = jump(handler);
    if (go) return { node: execution.nodes[execution.events[earlier]!.node]!, go };
  }
  return null;
}
