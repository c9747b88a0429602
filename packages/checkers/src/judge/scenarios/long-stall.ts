/**
 * Aims one long stall at a message. The moment in which a stall does harm may last only a millisecond, as between a read
 * and a write under a lease, so the seeds follow a schedule of all kinds of messages. The clients rest for most of the stall.
 */
import {
  crash,
  delay,
  type Fault,
  type NodeId,
  pause,
  restart,
  type Run,
  type SystemModel,
} from "@lightcone/simulation";
import { type Draws, drawsOf, isRedirect, kindOfOperation, type Rest } from "@lightcone/simulation/parts";
import { envelopesOf, type Sent } from "./envelopes.ts";
import type { FullScenario } from "./options.ts";
import { isLate, lookUpStall, type Target, type Way } from "./stall-schedule.ts";

/** The faults of a stall, the periods in which the clients do nothing, its duration and its end. */
export type LongStall = {
  readonly faults: readonly Fault[];
  readonly rests: readonly Rest[];
  readonly forMs: number;
  readonly endMs: number;
};

/** `nodes` are those that may pause or crash. */
type Limits = Pick<FullScenario, "harsh"> & {
  readonly model: SystemModel;
  readonly nodes: readonly NodeId[];
};

export type StallSetting = Limits & {
  readonly seed: number;
  readonly listTargets: () => readonly Target[];
  /** The times of the code, in ascending order. */
  readonly timesMs: readonly number[];
  readonly longestMs: number;
  /** Runs the seed without the stall. Runs are deterministic, so the stall changes nothing before its message. */
  readonly preview: (rests: readonly Rest[], untilMs: number) => Run;
};

/** One way to stall one message. */
type Aim = Target & {
  readonly atMs: number;
  readonly faults: (forMs: number) => Fault[];
};

/** The clients work for this long before a stall, and again before its end, when the lifetime is over. */
const workMs = 800;
/** A preview of this length also has the messages of rare operations. */
const longWorkMs = 3_000;
const instantMs = 0.001;

/** The seeds of stalls are negative, so that the others keep their harsh faults. */
export const hasStall = (seed: number): boolean => seed < 0;

/** The kinds of messages in a run, each once with each legal way. */
export function listTargets(run: Run, limits: Limits): Target[] {
  const aims = Map.groupBy(listLegalAims(run, limits), nameTarget);
  return [...aims.keys()].sort().map((name) => {
    const { kind, way, isFirstChoice } = aims.get(name)![0]!;
    return { kind, way, isFirstChoice };
  });
}

const nameTarget = ({ kind, way }: Target): string => `${kind} ${way}`;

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

/** A stall is the long form of a harsh fault, and is left out with it. */
export const harshKindOfWay = { delay: "stragglers", pause: "pauses", crash: "crashes" } as const;

function listWays({ model: { timing, failures }, harsh }: Limits): Way[] {
  const isLegal = (way: Way) =>
    way === "crash" ? failures.kind === "crashRecovery" && failures.f > 0 : timing.kind === "asynchronous";
  const ways = Object.keys(harshKindOfWay) as Way[];
  return ways.filter((way) => isLegal(way) && (harsh?.includes(harshKindOfWay[way]) ?? true));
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

function listLegalAims(run: Run, limits: Limits): Aim[] {
  const ways = listWays(limits);
  return run.exception ? [] : listAims(run, limits.nodes).filter(({ way }) => ways.includes(way));
}

function listAims(run: Run, targets: readonly NodeId[]): Aim[] {
  const aims = listMessages(run).flatMap(({ from, to, nth, type, kind, sentAt, arrivesAt }) => {
    const sentMs = sentAt / 1000;
    const arrivalMs = arrivesAt / 1000;
    // A caller ignores an answer that comes after its timeout, but after a pause it goes on with what it has learned.
    const prefersPause = type === "Answer" && targets.includes(to);
    const late: Aim = {
      kind,
      way: "delay",
      isFirstChoice: !prefersPause,
      atMs: sentMs,
      faults: (forMs) => [delay(from, to, { nth, forMs })],
    };
    return [
      late,
      ...(targets.includes(to) ? [{ ...aimPause(kind, to, arrivalMs), isFirstChoice: prefersPause }] : []),
      ...(targets.includes(from) ? [aimCrash(kind, from, sentMs + instantMs)] : []),
    ];
  });
  return aims.length > 0 ? aims : targets.map((node) => aimPause(node, node, workMs / 2));
}

const aimPause = (kind: string, node: NodeId, atMs: number): Aim => ({
  kind,
  way: "pause",
  isFirstChoice: false,
  atMs,
  faults: (forMs) => [pause(node, { atMs, forMs })],
});

const aimCrash = (kind: string, node: NodeId, atMs: number): Aim => ({
  kind,
  way: "crash",
  isFirstChoice: false,
  atMs,
  faults: (forMs) => [crash(node, { atMs, disk: "synced" }), restart(node, { atMs: atMs + forMs })],
});

type ServiceMessage = {
  readonly id: string | number;
  readonly request?: string;
  readonly operation?: unknown;
};

/** The messages that arrive, each with its type, its services and its route as its kind. Redirects of clients are left out. */
function listMessages(run: Run): (Sent & { readonly kind: string })[] {
  const all = envelopesOf(run).filter(({ isCopy, deliveredBy }) => !isCopy && deliveredBy >= 0);
  const redirecting = new Set(
    all
      .filter(({ type, message }) => type === "Reply" && isRedirect(message as never))
      .map(({ from }) => from),
  );
  const isClient = (name: NodeId) => !run.nodes.includes(name);
  const routes = new Map<string, string>();
  return all.flatMap((sent) => {
    const { type, from, to } = sent;
    const message = sent.message as unknown as ServiceMessage;
    const isQuestion = type === "Call" || type === "Request";
    const caller = isQuestion ? from : to;
    const server = isQuestion ? to : from;
    if (isClient(caller) && redirecting.has(server)) return [];
    const call = `${caller} ${message.id}`;
    if (isQuestion) routes.set(call, routeOf(message));
    const services = [isClient(caller) ? "client" : caller, server].join(" ").replace(/\d+\b/g, "");
    return { ...sent, kind: `${type} ${services} ${routes.get(call)}` };
  });
}

function routeOf({ request, operation }: ServiceMessage): string {
  if (request === undefined) return kindOfOperation(operation as never);
  const [method = "", path = ""] = request.split(" ");
  return kindOfOperation({ method, path });
}
