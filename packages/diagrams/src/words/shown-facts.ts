/** The state of a service without the names of the two fields that the simulator keeps in it. */
import { listed } from "@lightcone/base";
import type { Value } from "@lightcone/simulation";
import { resumedAtIn } from "@lightcone/simulation/parts";
import { brief } from "./visible.ts";

/** What readers see in place of `waitsFor`, as in the view of a service. */
export const WAITS_FOR = "waits for";

type ServiceState = { readonly waitsFor: readonly string[]; readonly [fact: string]: Value };

export const isServiceState = (state: Value | undefined): state is ServiceState =>
  resumedAtIn(state) !== undefined;

/** The fields that the program itself has set. For other protocols, this is the whole state. */
export function factsIn<State extends Value | undefined>(state: State): State | Value {
  if (!isServiceState(state)) return state;
  const { waitsFor: _calls, resumedAt: _line, ...facts }: ServiceState = state;
  return facts;
}

/** Whom a service waits for: "bank (2 calls) and stock". Null if it has no open call, and for other protocols. */
export function describeAwaited(state: Value | undefined): string | null {
  if (!isServiceState(state) || state.waitsFor.length === 0) return null;
  const calls = Map.groupBy(state.waitsFor, (name) => brief(String(name), 24));
  return listed([...calls].map(([name, { length }]) => (length === 1 ? name : `${name} (${length} calls)`)));
}

/** A state as readers see it: the facts, and whom a service waits for. */
export function shownState<State extends Value | undefined>(state: State): State | Value {
  const awaited = describeAwaited(state);
  return awaited === null ? factsIn(state) : { ...(factsIn(state) as object), [WAITS_FOR]: awaited };
}
