import { crash, type Execution, heal, isolate, partition, restart, type Value } from "@lightcone/simulation";
import { guest } from "@lightcone/simulation/parts";
import { describeFault, type ForkEdit, onMessage } from "../fork/edits.ts";
import type { Instant } from "./clock.ts";

/** What a reader can do to a running cluster. */
export type Action =
  | { readonly kind: "crash" | "restart" | "isolate"; readonly node: number }
  | { readonly kind: "cut" | "heal"; readonly a: number; readonly b: number }
  | { readonly kind: "heal all" }
  | { readonly kind: "drop"; readonly envelope: number }
  | { readonly kind: "request"; readonly node: number; readonly operation: Value };

/** The edit that carries out an action in the microsecond after an instant. */
export function editFor(execution: Execution, now: Instant, action: Action): ForkEdit {
  const at = now.event + (execution.skipped ?? 0);
  const on = { atMs: (Math.floor(now.micros) + 1) / 1_000 };
  const name = (node: number) => execution.nodes[node]!;
  switch (action.kind) {
    case "crash":
      return told(at, crash(name(action.node), on));
    case "restart":
      return told(at, restart(name(action.node), on));
    case "isolate":
      return told(at, isolate(name(action.node), on));
    case "cut":
      return told(at, partition({ groups: [[name(action.a)], [name(action.b)]] }, on));
    case "heal":
      return told(at, heal({ ...on, between: [name(action.a), name(action.b)] }));
    case "heal all":
      return told(at, heal(on));
    case "drop":
      return { ...onMessage.lose(execution, action.envelope), at };
    case "request":
      return told(at, {
        kind: "request",
        line: { client: guest, ...on, at: name(action.node), operation: action.operation },
      });
  }
}

const told = (at: number, edit: ForkEdit["edit"]): ForkEdit => ({ at, edit, words: describeFault(edit) });

/** The edits with a new end of the run. It comes first, because the others may lie beyond the original end. */
export const endingAt = (edits: readonly ForkEdit[], micros: number): ForkEdit[] => [
  told(0, { kind: "until", timeMs: Math.ceil(micros / 1_000) }),
  ...edits.filter(({ edit }) => edit.kind !== "until"),
];
