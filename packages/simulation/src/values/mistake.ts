/**
 * A mistake in a learner's input: a bad option, or a handler that returned something impossible. The message is one
 * sentence that says what is wrong, where, and what to do.
 */
export class Mistake extends Error {
  override readonly name = "Mistake";
}

/** The candidate closest to a misspelled word, or null if none is close. */
export function nearest(word: string, candidates: readonly string[]): string | null {
  let best: string | null = null;
  let least = Math.floor(word.length / 3) + 1;
  for (const candidate of candidates) {
    const distance = editDistance(word, candidate);
    if (distance <= least) [best, least] = [candidate, distance - 1];
  }
  return best;
}

/** The Levenshtein distance: how many letters must be inserted, deleted or replaced. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(replaced, row[j]! + 1, next[j - 1]! + 1));
    }
    row = next;
  }
  return row[b.length]!;
}

/** Refuses keys that `where` does not know, and suggests the closest known one. */
export function refuseUnknownKeys(value: object, known: readonly string[], where: string): void {
  for (const key of Object.keys(value)) {
    if (known.includes(key)) continue;
    const meant = nearest(key, known);
    const advice = meant ? `did you mean "${meant}"?` : `use one of ${known.join(", ")}.`;
    throw new Mistake(`${where} has no "${key}": ${advice}`);
  }
}

/** Refuses everything except a finite number that is at least `least`. */
export function requireNumber(value: unknown, where: string, least: number): void {
  if (typeof value === "number" && Number.isFinite(value) && value >= least) return;
  const bound = least === 0 ? "zero or more" : `at least ${least}`;
  throw new Mistake(`${where} is ${String(value)}: give a finite number, ${bound}.`);
}

/** Returns the answer of a property or a bound, and refuses anything except true and false. */
export function truth(what: "property" | "bound" | "assumption", name: string, answer: unknown): boolean {
  if (typeof answer === "boolean") return answer;
  throw new Mistake(
    `The ${what} "${name}" returned ${String(answer)}: ${what === "assumption" ? "an" : "a"} ${what} returns true or false.`,
  );
}
