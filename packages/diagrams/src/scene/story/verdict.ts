/** The verdict of a scene's checks on one run. */
import type { Execution } from "@lightcone/simulation";
import { brief } from "../../words/visible.ts";
import type { Step } from "./steps.ts";

/** The first failure, or else the sentences of all checks; undefined if the run has no results. */
export function verdictOf({ appearance }: Execution): Step["stress"] {
  const checks = appearance?.checks;
  if (checks === undefined) return undefined;
  const failure = checks.find((check) => check.failure)?.failure;
  if (failure !== undefined) return { text: `✗ ${brief(failure.says, 400)}`, tone: "bad" };
  const sentences = checks.map(({ sentence }) => asSentence(sentence));
  return { text: `✓ ${brief(sentences.join(" "), 400)}`, tone: "good" };
}

/** An identifier, such as `isDone` or the node n1, keeps its spelling. */
function asSentence(name: string): string {
  const start = name.replace(/^\p{Ll}+(?=[ ,'’]|$)/u, (word) => word[0]!.toUpperCase() + word.slice(1));
  return /[.?!。]["”]?$/.test(start) ? start : `${start}.`;
}
