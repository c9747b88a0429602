import { plainCount } from "@lightcone/base";
import { operationWords } from "@lightcone/histories";
import type { HistoryEvent, Run } from "@lightcone/simulation";
import { leadingName } from "../../causes/participant-name.ts";
import { ms } from "../../shrink/story/words.ts";
import type { Told } from "../account.ts";
import type { FullScenario } from "./options.ts";
import { stallAdvice } from "./stall-advice.ts";
import { type Stall, standstillIn } from "./standstill.ts";
import { describeEndlessCalls, describeTimes } from "./time-clues.ts";
import type { Trial } from "./trial.ts";
import { adviseOnUnfinished } from "./unfinished.ts";
import { isTelling, listWaits, type Wait } from "./waits.ts";

/** The first client that waited for a success for `recoverMs` after the faults; null if there is none. */
export function stallIn(
  run: Run,
  trial: Trial,
  scenario: FullScenario,
): (Stall & { first: HistoryEvent; isRepeated: boolean; says: string; told: Told }) | null {
  const { calmAtMs, recoverMs } = trial;
  const deadlineOf = ({ first }: Wait) => Math.max(first.at, 1000 * calmAtMs) + 1000 * recoverMs;
  const wait = listWaits(run.history, findEndOfWaits(run), trial, scenario).find(
    (each) => isTelling(each) && each.until >= deadlineOf(each),
  );
  if (!wait) return null;
  const { client, operation, at } = wait.first;
  const isRepeated = wait.unsuccessful === 0 && run.options.workload?.repeats !== undefined;
  const outcome = isRepeated
    ? "has had no success, although it keeps repeating that request with the same key"
    : describeOutcome(wait);
  const calm = calmAtMs > 0 ? ` No new fault happens after ${calmAtMs} ms.` : "";
  const says = `No progress: ${client} asks for ${operationWords(operation)} at ${ms(at)}, and at ${ms(deadlineOf(wait))} it ${outcome}.${calm}`;
  const stall = { client, since: Math.max(at, 1000 * calmAtMs), at: deadlineOf(wait) };
  const clues = run.options.trace
    ? [
        ...describeEndlessCalls(run, stall, scenario),
        ...inTransit(run, stall),
        ...standstillIn(run, stall, { supplied: scenario.supplied }),
        ...describeTimes(scenario, recoverMs),
      ]
    : [];
  const waited = `${Math.round((stall.at - at) / 1000)} ms later`;
  const advice = run.options.trace ? stallAdvice(run, stall, scenario.supplied) : undefined;
  const told = {
    headline: `${leadingName(client)} asks for ${operationWords(operation)}, and ${waited} ${outcome}.`,
    advice: advice ?? (isRepeated ? adviseOnUnfinished(operation) : undefined),
    clues: [calm.trim(), ...clues].filter(Boolean).join(" "),
  };
  return { ...stall, first: wait.first, isRepeated, says: [says, ...clues].join(" "), told };
}

const describeOutcome = ({ unsuccessful, kind }: Wait): string =>
  unsuccessful === 0
    ? "still has no answer"
    : `has had no success in ${plainCount(unsuccessful, kind ? `${kind} operation` : "operation")}`;

/** If a run ends because nothing is left to happen, its clients would wait forever. */
function findEndOfWaits({ metrics, options }: Run): number {
  const isCut = metrics.events >= options.maxEvents;
  return !isCut && metrics.endedAt < Math.floor(1000 * options.untilMs) ? Infinity : metrics.endedAt;
}

/** Names the oldest message that has been on its way for much of the wait, because its delay may be the only cause. */
function inTransit({ trace: { envelopes }, names }: Run, { since, at }: Stall): string[] {
  for (let i = 0; i < envelopes.length; i++) {
    const sentAt = envelopes.sentAt.at(i);
    const arrivesAt = envelopes.arrivesAt.at(i);
    const isSlow = Math.min(arrivesAt, at) - Math.max(sentAt, since) > (at - since) / 4;
    if (!isSlow || arrivesAt === Infinity) continue;
    const { type } = envelopes.message[i] as { readonly type: string };
    const link = `from ${names[envelopes.from.at(i)]} to ${names[envelopes.to.at(i)]}`;
    return [
      `${type} ${link} is in transit from ${ms(sentAt)} until ${ms(arrivesAt)}; if the service has to wait for it, raise recoverMs.`,
    ];
  }
  return [];
}
