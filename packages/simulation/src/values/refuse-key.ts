import { nearest } from "@lightcone/base";
import { Mistake } from "./mistake.ts";

/** Names that people guess for an option, although they are spelled quite differently. */
const guesses: Readonly<Record<string, readonly string[]>> = {
  forMs: ["duration", "durationMs", "untilMs"],
  holds: ["always", "properties"],
  probability: ["chance", "loss"],
};

/** Refuses a key that `where` does not know. The message lists the known keys, and names the nearest one. */
export function refuseKey(key: string, known: readonly string[], where: string): never {
  const meant = guessKey(key, known);
  const opening = meant === undefined ? "use" : `did you mean "${meant}"? Use`;
  throw new Mistake(`${where} has no ${JSON.stringify(key)}: ${opening} one of ${known.join(", ")}.`);
}

function guessKey(key: string, known: readonly string[]): string | undefined {
  return (
    known.find((name) => name.toLowerCase() === key.toLowerCase() || name === `${key}Ms`) ??
    known.find((name) => guesses[name]?.includes(key)) ??
    nearest(key, known) ??
    known.find((name) => name.endsWith("Ms") && key.startsWith(name.slice(0, -2))) // `electionTimeout` for `electionMs`
  );
}
