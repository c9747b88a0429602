import { type Checks, fails, type Failure } from "lightcone/checkers/judge";
import { draw, type HistoryEvent, stream } from "lightcone/simulation";
import type { Answer, Scripts } from "./applications.ts";
import { every, type Scenarios, storeChecks, times } from "./store.ts";

export const acquire = (name: string) => ({ f: "acquire", name });
export const release = (name: string) => ({ f: "release", name });

type Rule = (history: readonly HistoryEvent[]) => Failure | null;

/** A client may have to wait for all turns of the others, so it gets more time than for an operation on the store. */
export function lockChecks(answer: Answer, rule: Rule, given: Scenarios): Checks {
  const common = { specification: null, wrongHistory: rule, recoverMs: 15_000 };
  const scenarios = Object.entries(given).map(([id, scenario]) => [id, { ...common, ...scenario }]);
  return storeChecks(answer, Object.fromEntries(scenarios), answer.lock);
}

/** Three clients take three turns each, and one of them takes another after the harsh faults have ended. */
export function competing(seed: number): Scripts {
  const turnsOf = (client: string) =>
    times(3, (n) => [
      ...every(1 + Math.floor(20 * draw(stream(seed, client, "pause"), n)), acquire("door")),
      ...every(1 + Math.floor(80 * draw(stream(seed, client, "hold"), n)), release("door")),
    ]).flat();
  const late = [...every(1_500, acquire("door")), ...every(1, release("door"))];
  return { c1: [...turnsOf("c1"), ...late], c2: turnsOf("c2"), c3: turnsOf("c3") };
}

/** A client holds a lock from the end of its `acquire` to the beginning of its `release`. */
export const mutualExclusion: Rule = (history) => {
  const holders = new Map<string, string>();
  const rightful = new Set<string>();
  for (const { kind, client, id, operation, result } of history) {
    const { f, name } = operation as { f: string; name: string };
    const holder = holders.get(name);
    if (f === "acquire" && kind === "ok") {
      if (holder)
        return fails(`${client} acquires the lock "${name}" while ${holder} still holds it.`, {
          reason: "two holders",
          advice:
            "Check that the lock is free and take it in a single operation on the store. Reply only if that succeeds.",
        });
      holders.set(name, client);
    } else if (f === "release" && kind === "invoke" && holder === client) {
      holders.delete(name);
      rightful.add(id);
    } else if (f === "release" && kind === "ok" && result !== rightful.has(id)) {
      const held = rightful.has(id) ? "held" : "did not hold";
      return fails(
        `${client} ${held} the lock "${name}", so its release must return ${rightful.has(id)}, but it returns ${JSON.stringify(result)}.`,
        {
          reason: "wrong release",
          advice:
            "Only the holder may free a lock. Does the release check who holds it, and report the outcome?",
        },
      );
    }
  }
  return null;
};

export const growingTokens: Rule = (history) => {
  const latest = new Map<string, { client: string; token: number }>();
  for (const { kind, client, operation, result: token } of history) {
    const { f, name } = operation as { f: string; name: string };
    if (f !== "acquire" || kind !== "ok") continue;
    if (typeof token !== "number")
      return fails(
        `${client} acquires the lock "${name}", but gets ${JSON.stringify(token)} instead of a fencing token.`,
        { reason: "no token", advice: "Reply to acquire with a number that grows from holder to holder." },
      );
    const before = latest.get(name);
    if (before && token <= before.token)
      return fails(
        `The token does not grow: ${client} acquires the lock "${name}" with ${token}, after ${before.client} held it with ${before.token}.`,
        {
          reason: "old token",
          advice:
            "Clients share neither a clock nor a variable. Count in the store, while you hold the lock.",
        },
      );
    latest.set(name, { client, token });
  }
  return null;
};
