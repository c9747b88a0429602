import { Mistake, requireNumber } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";

/**
 * How nodes can fail. `f` bounds the number of faulty nodes in a run or, if crashed nodes come back, the number that
 * are down at once.
 */
export type Failures =
  | { readonly kind: "none" }
  | { readonly kind: "crashStop"; readonly f: number }
  | { readonly kind: "crashRecovery"; readonly f: number }
  | { readonly kind: "omission"; readonly f: number; readonly of: "sends" | "receives" | "both" }
  | { readonly kind: "authenticatedByzantine"; readonly f: number }
  | { readonly kind: "byzantine"; readonly f: number };

/** No node fails. */
export const noFailures: Failures = { kind: "none" };

/**
 * At most `f` nodes crash, at any time, and never come back.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashStop({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 100 })],
 *   until: { timeMs: 400 },
 * });
 */
export const crashStop = (options: { f: number }): Failures => {
  const { f } = checkedOptions("crashStop", options, { f: "number" }, ["f"]);
  return { kind: "crashStop", f: bound("crashStop", f) };
};

/**
 * At most `f` nodes are down at once. They come back with what their disk kept.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashRecovery({ f: 1 }) }),
 *   faults: [crash("C", { atMs: 100 }), restart("C", { atMs: 300 })],
 *   until: { timeMs: 500 },
 * });
 */
export const crashRecovery = (options: { f: number }): Failures => {
  const { f } = checkedOptions("crashRecovery", options, { f: "number" }, ["f"]);
  return { kind: "crashRecovery", f: bound("crashRecovery", f) };
};

/**
 * At most `f` nodes crash, or omit to send, to receive, or both (general omission).
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: omission({ f: 1, of: "receives" }) }),
 *   faults: [omit("C", { of: "receives", atMs: 100 })],
 *   until: { timeMs: 400 },
 * });
 */
export function omission(options: { f: number; of?: "sends" | "receives" | "both" }): Failures {
  const { f, of = "both" } = checkedOptions(
    "omission",
    options,
    { f: "number", of: ["sends", "receives", "both"] },
    ["f"],
  );
  if (!["sends", "receives", "both"].includes(of))
    throw new Mistake(`omission({ of }) is ${String(of)}: choose "sends", "receives" or "both".`);
  return { kind: "omission", f: bound("omission", f), of };
}

/**
 * At most `f` nodes behave arbitrarily, but cannot forge another node's signature.
 *
 * @example
 * import { dolevStrong } from "lightcone/protocols/dolev-strong";
 *
 * simulate(dolevStrong({ f: 1, value: 7 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: authenticatedByzantine({ f: 1 }) }),
 * });
 */
export const authenticatedByzantine = (options: { f: number }): Failures => {
  const { f } = checkedOptions("authenticatedByzantine", options, { f: "number" }, ["f"]);
  return { kind: "authenticatedByzantine", f: bound("authenticatedByzantine", f) };
};

/**
 * At most `f` nodes behave arbitrarily.
 *
 * @example
 * // C ignores every Ping.
 * const mute = { ...ping(), onMessage: { ...ping().onMessage, Ping: (state: unknown) => [state] } };
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: byzantine({ f: 1 }) }),
 *   byzantine: { C: mute },
 *   until: { timeMs: 400 },
 * });
 */
export const byzantine = (options: { f: number }): Failures => {
  const { f } = checkedOptions("byzantine", options, { f: "number" }, ["f"]);
  return { kind: "byzantine", f: bound("byzantine", f) };
};

function bound(verb: string, f: number): number {
  requireNumber(f, `${verb}({ f })`, 0);
  if (!Number.isInteger(f))
    throw new Mistake(`${verb}({ f }) is ${f}: f is a number of nodes, so give a whole number.`);
  return f;
}

/** Describes the failures in words, such as "at most 1 crash-stop". Empty if nothing fails. */
export function describeFailures(failures: Failures): string {
  if (failures.kind === "none") return "";
  const names = {
    crashStop: "crash-stop",
    crashRecovery: "down at a time",
    omission: "omission-faulty",
    authenticatedByzantine: "Byzantine, with signatures",
    byzantine: "Byzantine",
  };
  return `at most ${failures.f} ${names[failures.kind]}`;
}
