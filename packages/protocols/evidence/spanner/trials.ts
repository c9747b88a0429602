/** Random trials of Spanner: one to three groups, clocks of any uncertainty, transactions, and reads without locks. */
import { checkLinearizability } from "@lightcone/checkers";
import { trueTime } from "@lightcone/simulation";
import { transactions } from "../../src/spanner/client.ts";
import { spanner } from "../../src/spanner/spanner.ts";
import { type Message, type Options, standard, type State, type Timer } from "../../src/spanner/state.ts";
import type { Declaration } from "../trials/declaration.ts";
import { asSeen, database, exactReads, sawInHistory, strictSerializability } from "./client-history.ts";
import { mix } from "./runs.ts";

type Drawn = Omit<Options, "groupOf">;

export const trials: Declaration<Drawn, State, Message, Timer> = {
  name: "Spanner",
  sizes: [1, 2, 3, 5, 6],
  mayBeDown: (nodes) => Math.ceil(nodes / 3),
  // Spanner needs clocks that report their uncertainty. At Google it is between 1 and 7 ms (§3), with rare peaks (§5.3).
  model: (draws) => ({
    clocks: trueTime({
      baseMs: draws.oneOf([0, 1, 7, 50]),
      driftPpm: 200,
      pollMs: draws.oneOf([100, 30_000]),
    }),
  }),
  excludes: {},
  options(draws, { nodes, roundTripMs, model: { clocks } }) {
    const uncertaintyMs = clocks.kind === "trueTime" ? clocks.baseMs : 0;
    const shortestMs = Math.ceil(roundTripMs * draws.whole(4, 8));
    const heartbeatMs = Math.ceil(shortestMs / 2);
    return {
      groups: draws.whole(1, Math.min(3, nodes.length)),
      leaseMs: 4 * uncertaintyMs + shortestMs * draws.whole(2, 4),
      patienceMs: [shortestMs, 2 * shortestMs],
      heartbeatMs,
      transactionMs: 4 * uncertaintyMs + shortestMs * draws.whole(2, 3),
    };
  },
  protocol: (options) => spanner(options),
  asks: (draws, { roundTripMs }, { groups }) =>
    transactions(
      {
        clients: 3,
        operations: 3,
        mix,
        think: { betweenMs: [0, roundTripMs * draws.oneOf([1, 2, 5])] },
        patienceMs: roundTripMs * draws.whole(5, 10),
      },
      { groups, groupOf: standard.groupOf },
    ),
  wrong({ history }) {
    if (checkLinearizability(database as never, asSeen(history) as never).kind !== "ok")
      return `“${strictSerializability}” is violated`;
    return sawInHistory(history) ? null : `“${exactReads}” is violated`;
  },
  answersWithinMs: (_, { leaseMs, transactionMs }) => 20 * (leaseMs + transactionMs),
};
