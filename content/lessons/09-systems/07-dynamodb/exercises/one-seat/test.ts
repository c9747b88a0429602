import { fails, judge } from "lightcone/checkers/judge";
import { dynamodb } from "lightcone/protocols/dynamodb";
import { closedLoop, simulate } from "lightcone/simulation";

const _run = simulate(dynamodb(), {
  nodes: 3,
  model: steady,
  seed: 1,
  until: { timeMs: 1300 },
  workload: closedLoop({
    clients: 2,
    operations: 1,
    at: "A",
    think: { afterMs: 1000 },
    mix: [{ operation: (_: number, client: string) => book(client) }],
  }),
});
const _winners = _run.history.filter(({ kind, result }) => kind === "ok" && result === true);

const _bookings = ["c1", "c2"].map((client) => ({ client, ...book(client) }));

judge({
  "the write is a put of the client's name under the key “seat 12”": () => {
    const odd = _bookings.find(
      ({ client, f, key, value }) => f !== "put" || key !== "seat 12" || value !== client,
    );
    return (
      !odd || `For the client ${odd.client}, your write is not a put of its name under the key "seat 12".`
    );
  },
  "at least one client's write succeeds": () =>
    _winners.length > 0 ||
    fails("Neither client gets the seat.", { reason: "if" in book("c1") ? "nobody" : "no put" }),
  "no more than one client's write succeeds": () =>
    _winners.length < 2 || fails("Both clients are told that their booking succeeded.", { reason: "both" }),
});
