import { expect, it } from "vitest";
import { checkTransactions } from "../check-transactions.ts";
import { baseLevels, type StrongLevel, strongLevels } from "../levels.ts";
import { checkStrongLevel } from "../strong-levels.ts";
import { allowsDirtyReads, ordersUnder, rules, snapshotsFor } from "./fixtures/brute-force.ts";
import { type Attempt, eventsOf, print } from "./fixtures/notation.ts";
import { randomAttempts } from "./fixtures/random-attempts.ts";
import { shapes } from "./fixtures/shapes.ts";

/** Each transaction goes to the first client that is free. A client ends with an unknown outcome. */
function clientsOf(all: readonly Attempt[]): ReadonlyMap<Attempt, number> {
  const busy: number[] = [];
  return new Map(
    all
      .toSorted((a, b) => a.invoked - b.invoked)
      .map((each) => {
        const client = [...busy, -Infinity].findIndex((until) => until < each.invoked);
        busy[client] = each.end === "info" ? Infinity : each.ended;
        return [each, client];
      }),
  );
}

function satisfies(level: StrongLevel, all: readonly Attempt[]): boolean {
  const base = baseLevels[level];
  const clients = clientsOf(all);
  const orders = ordersUnder((next, before) => {
    const due = all.filter(
      (other) =>
        other.end === "ok" &&
        other.ended < next.invoked &&
        (level === "strong-snapshot-isolation" || clients.get(other) === clients.get(next)),
    );
    const isComplete = (seen: readonly Attempt[]) => due.every((other) => seen.includes(other));
    if (base === "snapshot-isolation") return snapshotsFor(next, before).some(isComplete);
    return isComplete(before) && (base === "read-uncommitted" || rules[base](next, before, all));
  }, all);
  for (const order of orders) if (base !== "read-uncommitted" || allowsDirtyReads(order, all)) return true;
  return false;
}

it.each(strongLevels)("TO5: %s agrees with the brute force", (level) => {
  const seen = new Set<string>();
  for (const shape of Object.values(shapes))
    for (let seed = 0; seed < 100; seed++) {
      const all = randomAttempts(shape, seed);
      if (!all.some(({ end }) => end === "ok")) continue;
      const clients = [...clientsOf(all).values()];
      const apart = eventsOf(all);
      const invocations = apart.filter(({ kind }) => kind === "invoke");
      const events = apart.map((event) => {
        const place = invocations.findIndex(({ client, id }) => client === event.client && id === event.id);
        return { ...event, client: String(clients[place]), id: String(place) };
      });
      const plain = checkTransactions(events);
      const {
        finding: { kind },
        verdict,
      } = checkStrongLevel(level, events, plain);
      if (kind === "unknown" && baseLevels[level] === "read-uncommitted") continue;
      expect(kind, print(all)).toBe(satisfies(level, all) ? "holds" : "violated");
      for (const { cycle, transactions } of verdict.anomalies)
        for (const [i, edge] of cycle.entries()) {
          const from = transactions[i]!;
          const to = transactions[(i + 1) % cycle.length]!;
          if (edge.fromStep === null) expect(from.completed).toBeLessThan(to.invoked);
          if (edge.kind === "process") expect(from.client).toBe(to.client);
        }
      if (plain.levels[baseLevels[level]].kind === "holds") seen.add(kind);
    }
  expect([...seen].sort().join()).toBe("holds,violated");
});
