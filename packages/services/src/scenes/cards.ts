/** The cards of nodes. They hide the facts whose names begin with `_`. */
import type { SceneViewContext, StateView } from "@lightcone/simulation";
import { viewOf } from "../appearance.ts";
import type { ServiceState } from "../types.ts";

export type View = (state: ServiceState, context: SceneViewContext<ServiceState>) => StateView | undefined;

export const shownFacts = ({ waitsFor: _, resumedAt: __, ...facts }: ServiceState): [string, unknown][] =>
  Object.entries(facts).filter(([name]) => !name.startsWith("_"));

/** The author's fields, or else the node's facts. Both are followed by the nodes that it waits for. */
export const cardWith =
  (view: View | undefined) =>
  (state: ServiceState, context: SceneViewContext<ServiceState>): StateView => {
    const own = view?.(state, context);
    const { waitsFor, resumedAt } = state;
    const facts = own === undefined ? Object.fromEntries(shownFacts(state)) : {};
    return { ...own, ...viewOf({ ...facts, waitsFor, resumedAt }) };
  };
