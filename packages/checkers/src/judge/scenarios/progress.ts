import { plainCount } from "@lightcone/base";
import { operationWords } from "@lightcone/histories";
import type { HistoryEvent, Run } from "@lightcone/simulation";
import { kindOfOperation } from "@lightcone/simulation/parts";
import { leadingName } from "../../causes/participant-name.ts";
import { ms } from "../../shrink/story/words.ts";
import type { Told } from "../account.ts";
import type { FullScenario } from "./options.ts";
import { withoutExpectedRefusals } from "./refusals.ts";
import { stallAdvice } from "./stall-advice.ts";
import { type Stall, standstillIn } from "./standstill.ts";
import { describeEndlessCalls, describeTimes } from "./time-clues.ts";
import type { Trial } from "./trial.ts";

/** A period in which a client had no success. It begins with an invocation, and its end is in microseconds. */
type Wait = {
  readonly first: HistoryEvent;
  until: number;
  unsuccessful: number;
  /** The kind of operation that had no success, if others may have had some. */
  readonly kind?: string;
};

/** The first client that waited for a success for `recoverMs` after the faults; null if there is none. */
export function stallIn(
  run: Run,
  trial: Trial,
  scenario: FullScenario,
): (Stall & { says: string; told: Told }) | null {
  const { calmAtMs, recoverMs } = trial;
  const deadlineOf = ({ first }: Wait) => Math.max(first.at, 1000 * calmAtMs) + 1000 * recoverMs;
  const wait = waitsIn(run, trial, scenario).find((each) => each.until >= deadlineOf(each));
  if (!wait) return null;
  const { client, operation, at } = wait.first;
  const outcome =
    wait.unsuccessful === 0
      ? "still has no answer"
      : `has had no success in ${plainCount(wait.unsuccessful, wait.kind ? `${wait.kind} operation` : "operation")}`;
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
  const told = {
    headline: `${leadingName(client)} asks for ${operationWords(operation)}, and ${waited} ${outcome}.`,
    advice: run.options.trace ? stallAdvice(run, stall, scenario.supplied) : undefined,
    clues: [calm.trim(), ...clues].filter(Boolean).join(" "),
  };
  return { ...stall, says: [says, ...clues].join(" "), told };
}

/** The wait for each operation, each series of unsuccessful operations of a client, and each such series of one kind. */
function waitsIn(run: Run, trial: Trial, scenario: FullScenario): Wait[] {
  const history = withoutExpectedRefusals(run.history, scenario);
  const single = singleWaits(run, history);
  return [
    ...single.values(),
    ...seriesIn(history, single, () => undefined),
    ...(hasLastingPartition(trial) ? [] : seriesIn(history, single, kindOfOperation)),
  ];
}

/** The clients on the minority side may get their reads answered and their writes refused. */
const hasLastingPartition = ({ scripted }: Trial): boolean =>
  scripted.some((fault) => fault.kind === "partition" && fault.forMs === null) &&
  !scripted.some(({ kind }) => kind === "heal");

/** The wait for each operation, by its id. */
function singleWaits({ metrics, options }: Run, history: readonly HistoryEvent[]): Map<string, Wait> {
  // If a run ends because nothing is left to happen, its clients would wait forever.
  const isCut = metrics.events >= options.maxEvents;
  const end = !isCut && metrics.endedAt < Math.floor(1000 * options.untilMs) ? Infinity : metrics.endedAt;
  const waits = new Map<string, Wait>();
  for (const event of history) {
    const wait = waits.get(event.id);
    if (event.kind === "invoke") waits.set(event.id, { first: event, until: end, unsuccessful: 0 });
    else if (wait) wait.until = event.at;
  }
  return waits;
}

/** The series of operations that a client saw fail or gave up. Only a success of the same kind ends a series. */
function seriesIn(
  history: readonly HistoryEvent[],
  single: ReadonlyMap<string, Wait>,
  kindOf: (operation: HistoryEvent["operation"]) => string | undefined,
): Wait[] {
  const open = new Map<string, Wait>();
  const series = new Set<Wait>();
  for (const { kind: outcome, id, client, operation, at } of history) {
    if (outcome === "invoke") continue;
    const kind = kindOf(operation);
    const key = `${client} ${kind}`;
    if (outcome === "ok") {
      open.delete(key);
      continue;
    }
    const wait = open.get(key) ?? { ...single.get(id)!, ...(kind && { kind }) };
    wait.until = at;
    wait.unsuccessful++;
    open.set(key, wait);
    if (wait.unsuccessful > 2) series.add(wait); // a slow client may give up once during the faults, and be refused once later
  }
  return [...series];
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
