import { Mistake } from "@lightcone/simulation";
import type { StructuralHash } from "./structural-hash.ts";
import type { Transition, TransitionSystem } from "./transition-system.ts";
import { transitionsFrom } from "./transitions-from.ts";

/**
 * The transitions that `next` returns for a state. Throws a `Mistake` if `next` changes the state, or a state that its
 * generator has already returned.
 *
 * States are compared by hash before and after. They are frozen only to find the line that changes them, because V8
 * treats frozen objects differently and would run `next` more slowly from then on.
 */
export function pureTransitions<State>(
  system: TransitionSystem<State>,
  state: State,
  hash: StructuralHash,
): readonly Transition<State>[] {
  const seen: { readonly state: unknown; readonly low: number; readonly high: number }[] = [];
  const transitions = transitionsFrom(system, state, (shown) => {
    if (hash.take(shown)) seen.push({ state: shown, low: hash.low, high: hash.high });
    else frozen(shown); // not plain data, so it has no hash (such states are identified by their codes)
  });
  if (seen.every(({ state: shown, low, high }) => hash.take(shown) && hash.low === low && hash.high === high))
    return transitions;
  transitionsFrom(system, state, frozen);
  throw new Mistake(
    "next changed a state that it was given: return a changed copy instead, { ...state, field: value }.",
  );
}

/**
 * Freezes plain data deeply, so code that changes it later fails at once, at the line that does it. A typed array
 * cannot be frozen.
 */
function frozen<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  if (Object.isFrozen(value)) return value;
  for (const part of Object.values(value)) frozen(part);
  return Object.freeze(value);
}
