import { defineProtocol, simulate } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { trials as dynamodb } from "../dynamodb/trials.ts";
import { trials as spanner } from "../spanner/trials.ts";
import { trial } from "./trial.ts";

it.each(Object.entries({ DynamoDB: dynamodb, Spanner: spanner }))(
  "%s keeps a field that a learner adds to its state",
  { tags: "deep" },
  (_, declaration) => {
    for (const seed of [1, 2, 3]) {
      const { protocol, options } = trial(declaration, seed);
      const init = (context) => {
        const [state, ...effects] = protocol.init(context);
        return [{ ...state, note: "mine" }, ...effects];
      };
      // A restart would begin with the durable part of the state.
      const run = simulate(defineProtocol({ ...protocol, init }), { ...options, faults: [] });
      expect(run.metrics.events).toBeGreaterThan(100);
      expect(new Set(run.worldAt(run.trace.length - 1).nodes.map(({ state }) => state.note))).toEqual(
        new Set(["mine"]),
      );
    }
  },
);
