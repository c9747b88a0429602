/** The events of async services that a story needs, and those that it skips. */
import type { Execution } from "@lightcone/simulation";
import { isRecord, linksOf, resumedAtIn } from "@lightcone/simulation/parts";
import { type Change, changesOf } from "./changes.ts";

export const isAtService = ({ events, states }: Execution, event: number): boolean =>
  resumedAtIn(states[events[event]?.after ?? -1]) !== undefined;

export const isFact = ({ path }: Change): boolean => !/^(?:resumedAt|waitsFor)\b/.test(path);

export const isStoreAnswer = (execution: Execution, event: number): boolean =>
  execution.events[event]!.timer?.startsWith("store") === true && isAtService(execution, event);

/** Whether an event sends or receives the reply with which the simulator leads a client to the entry service. */
export function isRedirectToEntry(execution: Execution, event: number): boolean {
  const { events, envelopes, messages, nodes } = execution;
  return [events[event]!.envelope ?? [], linksOf(execution).sent[event]!].flat().some((envelope) => {
    const { message, sentBy } = envelopes[envelope]!;
    const { outcome, result } = Object(messages[message]) as Record<string, unknown>;
    const namesNode = isRecord(result) && nodes.includes(result["redirectTo"] as string);
    return outcome === "fail" && namesNode && isAtService(execution, sentBy);
  });
}

/** The previous event that changed one of the facts that this event changes, such as the first of two charges. */
export function previousReport(execution: Execution, event: number): number | null {
  if (!isAtService(execution, event)) return null;
  const { events } = execution;
  const facts = new Set(
    changesOf(execution, event)
      .filter(isFact)
      .map(({ path }) => path),
  );
  for (let i = event - 1; i >= 0 && facts.size > 0; i--)
    if (
      events[i]!.node === events[event]!.node &&
      changesOf(execution, i).some(({ path }) => facts.has(path))
    )
      return i;
  return null;
}
