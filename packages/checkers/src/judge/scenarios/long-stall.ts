/**
 * Aims one long stall at a message. The moment in which a stall does harm may last only a millisecond, as between a read
 * and a write under a lease, so the seeds follow a schedule of all kinds of messages. The clients rest for most of the stall.
 */
import type { Fault, Run } from "@lightcone/simulation";
import { type Draws, drawsOf, type Rest } from "@lightcone/simulation/parts";
import { type Aim, listLegalAims, listWays, nameTarget, type StallLimits, workMs } from "./stall-aims.ts";
import { isLate, lookUpStall, type Target } from "./stall-schedule.ts";

/** The faults of a stall, the periods in which the clients do nothing, its duration and its end. */
export type LongStall = {
  readonly faults: readonly Fault[];
  readonly rests: readonly Rest[];
  readonly forMs: number;
  readonly endMs: number;
};

export type StallSetting = StallLimits & {
  readonly seed: number;
  readonly listTargets: () => readonly Target[];
  /** The times of the code, in ascending order. */
  readonly timesMs: readonly number[];
  readonly longestMs: number;
  /** Runs the seed without the stall. Runs are deterministic, so the stall changes nothing before its message. */
  readonly preview: (rests: readonly Rest[], untilMs: number) => Run;
};

/** A preview of this length also has the messages of rare operations. */
const longWorkMs = 3_000;

/** The seeds of stalls are negative, so that the others keep their harsh faults. */
export const hasStall = (seed: number): boolean => seed < 0;

/** Null if the model or the choice of harsh faults allows no stall. */
export function planStall(setting: StallSetting): LongStall | null {
  if (listWays(setting).length === 0) return null;
  const { seed, timesMs } = setting;
  const draws = drawsOf(seed, "long stall", 0);
  const laterMs = isLate(seed) ? (pick(timesMs, draws) ?? 0) : 0;
  const earlyRests = restBetween(workMs / 2, laterMs - 100);
  const { target, shape } = isLate(seed) ? {} : lookUpStall(seed, setting.listTargets());
  const aim = target ? chooseAim(target, setting, draws) : chooseLateAim(earlyRests, laterMs, setting, draws);
  if (!aim) return null;
  const { isLong, isQuiet } = shape ?? { isLong: false, isQuiet: draws.below(2) === 0 };
  const forMs = drawDuration(setting, isLong, draws);
  const endMs = aim.atMs + forMs;
  const rests = [
    ...earlyRests.filter(({ toMs }) => toMs <= aim.atMs),
    ...drawRests(aim.atMs, endMs, isQuiet, draws),
  ];
  return { faults: aim.faults(forMs), rests, forMs, endMs: Math.ceil(endMs) };
}

const pick = <Item>(items: readonly Item[], draws: Draws): Item | undefined =>
  items[draws.below(items.length)];

/** If this seed sends no such message, it takes one of a kind that the schedule lacks, or else any. */
function chooseAim(target: Target, setting: StallSetting, draws: Draws): Aim | undefined {
  const listUntil = (untilMs: number) => listLegalAims(setting.preview([], untilMs), setting);
  const isWanted = (aim: Aim) => nameTarget(aim) === nameTarget(target);
  const early = listUntil(workMs).filter(isWanted);
  if (early.length > 0) return pick(early, draws);
  const all = listUntil(longWorkMs);
  const known = new Set(setting.listTargets().map(nameTarget));
  const unknown = all.filter((aim) => !known.has(nameTarget(aim)));
  return pick(all.filter(isWanted), draws) ?? pick(unknown, draws) ?? pick(all, draws);
}

/** Prefers the kinds of messages that are new after this time, such as those of a cache that has expired. */
function chooseLateAim(
  rests: readonly Rest[],
  laterMs: number,
  setting: StallSetting,
  draws: Draws,
): Aim | undefined {
  const aims = listLegalAims(setting.preview(rests, laterMs + workMs), setting);
  const earlyKinds = new Set(aims.filter(({ atMs }) => atMs < laterMs).map(({ kind }) => kind));
  const late = aims.filter(({ atMs }) => atMs >= laterMs);
  const fresh = late.filter(({ kind }) => !earlyKinds.has(kind));
  return pick(fresh, draws) ?? pick(late, draws);
}

/** A lifetime may end only when a sweeper next runs, so a long stall outlasts any two times in a row. */
function drawDuration(
  { timesMs, longestMs, model: { timing } }: StallSetting,
  isLong: boolean,
  draws: Draws,
): number {
  const longestTimeMs = timesMs.at(-1) ?? 60_000;
  const someTimeMs = pick(timesMs, draws) ?? 1_000;
  const outlastedMs = isLong
    ? 2 * longestTimeMs
    : pick([someTimeMs, someTimeMs, longestTimeMs, longestMs], draws)!;
  const fairMs = timing.kind === "asynchronous" ? timing.fairMs : Infinity;
  return Math.min(Math.ceil(outlastedMs) + workMs + 200, longestMs, fairMs);
}

/** In a quiet stall, no retry comes until the time is over. In the others, the clients also work at first and in between. */
function drawRests(startMs: number, endMs: number, isQuiet: boolean, draws: Draws): Rest[] {
  const lastMs = Math.floor(endMs - workMs);
  if (isQuiet) return restBetween(startMs, lastMs);
  const middleMs = Math.floor(startMs + draws.share() * (lastMs - startMs));
  return [...restBetween(startMs + 250, middleMs), ...restBetween(middleMs + 250, lastMs)];
}

export const restBetween = (fromMs: number, toMs: number): Rest[] =>
  fromMs < toMs ? [{ fromMs, toMs }] : [];
