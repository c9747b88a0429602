/** Marks the events that repeat earlier ones of their node, so that a long run does not get a caption for each equal call. */
import type { Effect } from "@lightcone/simulation";
import type { Answer, Call } from "../calls.ts";
import { report } from "../facts.ts";
import type { Process } from "../process.ts";
import type { ServiceState } from "../types.ts";
import { shownFacts } from "./cards.ts";
import { labelOf } from "./labels.ts";

/** The number of events of each kind that get captions. */
const MOST_NARRATED = 3;

export function markRepeats(process: Process): void {
  if (process.run.isUnseen) return;
  const counts = new Map<string, number>();
  let before = process.reports.facts;
  process.afterEachStep.push(() => {
    const kind = kindOfStep(process, before);
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    report(process, { _isRepeat: count > MOST_NARRATED || undefined }, undefined);
    before = process.reports.facts;
  });
}

/** Steps are of one kind if they differ only in numbers and ids. The author's captions must be equal. */
function kindOfStep(
  { context, effects, reports: { facts } }: Process,
  before: Process["reports"]["facts"],
): string {
  const changes = shownFacts(facts as ServiceState)
    .filter(([name, value]) => value !== before[name])
    .map(([name, value]) => (typeof value === "object" ? name : `${name} ${String(value)}`));
  const steps = [...changes, ...effects.map(sentBy)].join("\n").replace(/[\w-]*\d[\w-]*/g, "#");
  return JSON.stringify([(context as { from?: string }).from, facts["_said"], steps]);
}

function sentBy(effect: Effect): string {
  if (effect.type !== "send") return effect.type === "reply" || effect.type === "refuse" ? effect.type : "";
  return `${effect.to} ${labelOf(effect.message as Call | Answer).text}`;
}
