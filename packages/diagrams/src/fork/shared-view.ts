/** The part of two executions that looks the same to one node. */
import type { Execution } from "@lightcone/simulation";
import { isCut } from "@lightcone/simulation/parts";
import { comparison } from "../comparison.ts";
import { grouped } from "../shown/numbers.ts";
import { duration } from "../words/duration.ts";
import { inspect } from "../words/inspect.ts";
import { shownState } from "../words/shown-facts.ts";
import { describeCause } from "../words/step-words.ts";
import { brief } from "../words/visible.ts";

type Runs = readonly [Execution, Execution];

/**
 * The time at which a node's shared view ends (microseconds): its first step that differs, or its last shared step if
 * that is later in the other run. Null if the node cannot distinguish the runs.
 */
export function endOfSharedView([a, b]: Runs, node: string): number | null {
  const { a: inA, b: inB, parting } = comparison(a, b, node);
  if (parting === null) return null;
  const at = (run: Execution, event: number | null | undefined) => run.events[event ?? -1]?.at;
  const differs = Math.min(at(a, parting.a) ?? Infinity, at(b, parting.b) ?? Infinity);
  return Math.max(differs, at(a, inA.at(-1)) ?? 0, at(b, inB.at(-1)) ?? 0);
}

/** Says how long two runs look the same to a node, and what it then sees in each. `names` are such as "your run". */
export function sharedViewSentence(runs: Runs, names: readonly [string, string], node: string): string {
  const { same, parting } = comparison(...runs, node);
  const name = brief(node, 24);
  const cut = runs.some(isCut) ? " The comparison covers only the events that the pictures contain." : "";
  if (parting === null) {
    const steps = same === 1 ? "its only step is" : `all its ${grouped(same)} steps are`;
    return `${name} cannot distinguish the two runs: ${steps} the same in both.${cut}`;
  }
  const events = [parting.a ?? -1, parting.b ?? -1];
  const steps = events.map((event, run) => runs[run]!.events[event]);
  const causes = steps.map((step, run) => step && describeCause(runs[run]!, events[run]!));
  const [first, second] = steps.map((step, run) => {
    if (step === undefined) return `In ${names[run]}, ${name} took no further step.`;
    const state =
      causes[0] === causes[1]
        ? ` and had the state ${inspect(shownState(runs[run]!.states[step.after] ?? null))}`
        : "";
    return `In ${names[run]}, ${name} ${causes[run]} at ${duration(step.at)}${state}.`;
  });
  const shared = same === 1 ? "first step" : `first ${grouped(same)} steps`;
  const start =
    same === 0
      ? `The two runs differ for ${name} from its first step.`
      : `${name} cannot distinguish the two runs during its ${shared}. This shared view ends at ${duration(endOfSharedView(runs, node)!)}.`;
  return `${start} ${first} ${second}${cut}`;
}
