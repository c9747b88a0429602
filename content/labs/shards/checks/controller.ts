/** The controller publishes the configurations of a scenario, each at its time. */
import { defineRole, effects, Mistake } from "lightcone/simulation";
import type { SuppliedMessage } from "../supplied/cluster.ts";

/** `owners` has one letter for each shard. */
export type Plan = readonly (readonly [atMs: number, owners: string])[];
export type Controller = { published: string[] };

const { send, setTimer } = effects<SuppliedMessage<never>, "publish">();

export const controller = (plan: Plan) =>
  defineRole<Controller, SuppliedMessage<never>, "publish">({
    name: "controller",
    init: () => [
      { published: [plan[0]![1]] },
      ...plan.slice(1).map(([afterMs], i) => setTimer("publish", { afterMs }, `${i + 2}`)),
    ],
    onTimer: { publish: ({ published }) => [{ published: [...published, plan[published.length]![1]] }] },
    onMessage: {
      Query(state, query, { from }) {
        const number = Math.min(query.number ?? Infinity, state.published.length);
        const owners = state.published[number - 1];
        if (!owners)
          throw new Mistake(
            `${from} asked for configuration ${query.number}: give a whole number from 1, or null for the latest.`,
          );
        return [state, send(from, { type: "Configuration", configuration: { number, owners: [...owners] } })];
      },
    },
    view: ({ published }) => ({ configuration: published.length, owners: [...published.at(-1)!] }),
  });
