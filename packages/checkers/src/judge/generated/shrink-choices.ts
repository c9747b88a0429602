import { leastFailing, minimize } from "../../shrink/minimize.ts";

type Choices = readonly number[];

const mostTries = 2_000;
/** The most choices that one item of a list is expected to take. */
const longestItem = 6;
const smallValues = 12;

/**
 * Shrinks the choices that generated an input, and not the input itself, so every smaller input is one that the generator
 * could have made. `failing` returns the choices that the generator really used, or null if that input passes.
 */
export function shrinkChoices(choices: Choices, failing: (choices: Choices) => Choices | null): Choices {
  let best = choices;
  let tries = 0;
  function improves(candidate: Choices): boolean {
    const used = tries++ < mostTries ? failing(candidate) : null;
    if (used === null || !isSmaller(used, best)) return false;
    best = used;
    return true;
  }
  for (let before: Choices | null = null; before !== best;) {
    before = best;
    minimize(best, improves);
    for (let at = 0; at < best.length; at++) {
      const base = best;
      leastFailing(0, base[at]!, (value) => improves(base.with(at, value)));
    }
    for (let length = 2; length <= longestItem; length++)
      for (let at = best.length - length; at >= 0; at--) improves(best.toSpliced(at, length));
    // A bisection misses small failing values between passing ones, such as the even numbers.
    for (let at = 0; at < best.length; at++)
      for (let value = 1; value < Math.min(best[at] ?? 0, smallValues); value++)
        improves(best.with(at, value));
  }
  return best;
}

function isSmaller(a: Choices, b: Choices): boolean {
  if (a.length !== b.length) return a.length < b.length;
  const at = a.findIndex((choice, index) => choice !== b[index]);
  return at >= 0 && a[at]! < b[at]!;
}
