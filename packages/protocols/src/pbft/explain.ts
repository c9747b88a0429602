/** What a failed check says about a violation of one of PBFT's properties. */
import type { NodeView, Properties, SceneEvent } from "@lightcone/simulation";
import { committedStays, oneCertificate, oneOrder } from "./properties.ts";
import type { Proposal, State } from "./state.ts";
import { textOf } from "./view.ts";

const proposalsAt = {
  prepared: ({ prepared }: State): Proposal[] => Object.values(prepared).map(({ proposal }) => proposal),
  committed: ({ log }: State): Proposal[] =>
    Object.values(log).flatMap(({ stage, proposal }) => (stage === "committed" ? [proposal!] : [])),
};
type Stage = keyof typeof proposalsAt;

/** Finds two requests with one number: one at any correct replica so far, and one at the replica of this event. */
const conflict =
  (earlier: Stage, later: Stage, viewsClash: (earlier: number, later: number) => boolean) =>
  (nodes: readonly NodeView<State>[], { node, state, past }: SceneEvent<State>) => {
    for (const event of past.filter((each) => nodes.some(({ id }) => id === each.node)))
      for (const first of proposalsAt[earlier](event.state)) {
        const { view, seq, digest } = first.vote.value;
        const second = proposalsAt[later](state).find(
          ({ vote: { value } }) =>
            value.seq === seq && value.digest !== digest && viewsClash(view, value.view),
        );
        if (!second) continue;
        const laterView = second.vote.value.view;
        const when = laterView === view ? "" : ` in view ${laterView}`;
        const who = event.node === node ? "it has also" : `${node} has`;
        return `${event.node} has ${earlier} “${textOf(first)}” as number ${seq}, but${when} ${who} ${later} “${textOf(second)}” with the same number.`;
      }
    return undefined;
  };

export const explain: NonNullable<Properties<State>["explain"]> = {
  [oneCertificate]: conflict("prepared", "prepared", (earlier, later) => earlier === later),
  [oneOrder]: conflict("committed", "committed", () => true),
  [committedStays]: conflict("committed", "prepared", (earlier, later) => earlier < later),
};
