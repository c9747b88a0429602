import { type Host, runChain } from "../execute-chain.ts";
import { openBudget } from "../meter.ts";
import { prelude } from "../realm/prelude.ts";
import type { RunRequest } from "../result.ts";
import type { Answer, Part } from "./work.ts";

/** Computes parts of the work that a chain has reached. */
export type Reached = {
  compute(from: number, count: number): Part;
  /**
   * Restores the realm. It stays prepared for cells until then, because preparing it for each call would cost as much
   * as a part.
   */
  leave(): void;
};

/**
 * Runs a chain up to the first work without an answer, and returns a function that computes parts of it with the cell's
 * own functions and variables. Null if the chain ends before that, which cannot happen after an attempt with the same
 * answers.
 */
export function reachWork(request: RunRequest, host: Host, answers: readonly Answer[]): Reached | null {
  let parts: Reached["compute"] | null = null;
  runChain(request, host, answers, ({ budget, suspend, spendFrom }, work) => {
    const left = budget.limit - budget.spent();
    parts = (from, count) => {
      const own = openBudget(left, (events) => host.onProgress?.(events));
      spendFrom(own);
      const ended = (text: string | null): Part => {
        own.close();
        if (own.exhaustion() !== null) return { kind: "exhausted", events: left + 1 };
        return text === null ? { kind: "failed" } : { kind: "done", text, events: own.spent() };
      };
      try {
        return ended(work.write(work.compute(from, count)));
      } catch {
        return ended(null);
      }
    };
    throw suspend();
  });
  const compute = parts as Reached["compute"] | null; // the compiler does not know that the callback has run
  if (compute === null) return null;
  const { seed, restore, remove } = host.standing?.prepared ?? prelude(host.realm, request.seed);
  seed("", request.seed);
  return {
    compute(from, count) {
      const part = compute(from, count);
      restore();
      return part;
    },
    leave: remove,
  };
}
