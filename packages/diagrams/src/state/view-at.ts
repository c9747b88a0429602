import { once } from "@lightcone/base";
import type { Execution, StateView } from "@lightcone/simulation";
import { defaultRoleAndTerm } from "@lightcone/simulation/parts";
import { timetableOf } from "../space-time/timetable.ts";
import { defaultView } from "./default-view.ts";
import { type RoleLabel, roleLabelOf } from "./role-label.ts";
import { shownState } from "../words/shown-facts.ts";
import { english } from "../words/wording.ts";

type Change = { readonly event: number; readonly view: StateView };

/** For each node, the changes of its stored view in the order of time; null if the protocol describes none. */
const storedViews = once((execution: Execution): readonly (readonly Change[])[] | null => {
  const { appearance, events, nodes } = execution;
  if (appearance?.views === undefined) return null;
  const { parts, changes, elsewhere = [] } = appearance.views;
  const { ranks } = timetableOf(execution);
  const byNode = nodes.map((): Change[] => []);
  const add = (event: number, node: number, own: readonly number[]) =>
    byNode[node]?.push({ event, view: Object.fromEntries(own.map((part) => parts[part]!)) });
  for (const [event, ...own] of changes) add(event!, events[event!]?.node ?? -1, own);
  for (const [event, node, ...own] of elsewhere) add(event!, node!, own);
  return byNode.map((own) => own.sort((a, b) => ranks[a.event]! - ranks[b.event]!));
});

const noView: StateView = {};

function storedView(execution: Execution, event: number, asOf = event): StateView | undefined {
  const changes = storedViews(execution)?.[execution.events[event]!.node];
  if (changes === undefined) return undefined;
  const { ranks } = timetableOf(execution);
  let low = 0;
  let high = changes.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ranks[changes[middle]!.event]! <= ranks[asOf]!) low = middle + 1;
    else high = middle;
  }
  return changes[low - 1]?.view ?? noView;
}

const stateAfter = ({ states, events }: Execution, event: number) => states[events[event]!.after] ?? null;

/**
 * The view of an event's node after the event: the protocol's own, or else the default. A view that looks at other nodes
 * changes with their events too, so `asOf` can name a later one of those.
 */
export const viewAt = (execution: Execution, event: number, asOf = event): StateView =>
  storedView(execution, event, asOf) ?? defaultView(shownState(stateAfter(execution, event)));

/** The role and term of that view. It does not look at the rest of a state, so it is fast enough for all events. */
export const roleLabelAt = (execution: Execution, event: number, t = english): RoleLabel | null =>
  roleLabelOf(storedView(execution, event) ?? defaultRoleAndTerm(stateAfter(execution, event)), t);
