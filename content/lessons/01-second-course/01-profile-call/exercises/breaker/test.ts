import { fails, judge } from "lightcone/checkers/judge";
import { type Breaker, closed, ended } from "lightcone/protocols/profile-call";
import { draw, stream } from "lightcone/simulation";

/** The number of calls until it opens if this share of them fails, or null if it stays closed. */
const _opensAfter = (share: number, calls: number, day: number): number | null => {
  const chance = stream(day, "calls");
  let state: Breaker = closed;
  for (let call = 0; call < calls; call++) {
    state = ended(state, draw(chance, call) >= share, { ...breaker, coolMs: 1_000 });
    if (state.kind === "open") return call + 1;
  }
  return null;
};
const _days = Array.from({ length: 200 }, (_, i) => i + 1);

/** The library treats a missing number like an infinite one. */
const _missing = (["failures", "window"] as const)
  .filter((name) => breaker[name] === undefined)
  .map((name) => ` Your breaker has no ${name}, so the test used ${name}: Infinity.`)
  .join("");

judge({
  "it stays closed on a good day": () => {
    const opened = _days.filter((day) => _opensAfter(0.02, 1_000, day) !== null).length;
    return opened < 2 || `It opens on ${opened} of 200 good days.${_missing}`;
  },

  "it opens within 12 calls when a service breaks down": () => {
    const slowest = Math.max(..._days.map((day) => _opensAfter(0.8, 1_000, day) ?? Infinity));
    if (breaker.failures > breaker.window) return fails("It never opens.", { reason: "never" });
    return slowest <= 12 || `In the slowest case, it takes ${slowest} calls.${_missing}`;
  },
});
