/**
 * Aims one long stall at a message. The moment in which a stall does harm may last only a millisecond, as between a read
 * and a write under a lease, so the seeds take all kinds of messages in turn. The clients rest for most of the stall.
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

/** The faults of a stall, the periods in which the clients do nothing, its duration and its end. */
export type LongStall = {
  readonly faults: readonly Fault[];
  readonly rests: readonly Rest[];
  readonly forMs: number;
  readonly endMs: number;
};

export type StallSetting = Pick<FullScenario, "harsh"> & {
  readonly seed: number;
  readonly model: SystemModel;
  readonly targets: readonly NodeId[];
  /** The times of the code, in ascending order. */
  readonly timesMs: readonly number[];
  readonly longestMs: number;
  /** Runs the seed without the stall. Runs are deterministic, so the stall changes nothing before its message. */
  readonly preview: (rests: readonly Rest[], untilMs: number) => Run;
};

/** One way to stall. `kind` is the same for all messages that play the same part. */
type Aim = {
  readonly kind: string;
  readonly way: "delay" | "pause" | "crash";
  readonly isFirstChoice: boolean;
  readonly atMs: number;
  readonly faults: (forMs: number) => Fault[];
};

/** The clients work for this long before a stall, and again before its end, when the lifetime is over. */
const workMs = 800;
const instantMs = 0.001;

/** The seeds of stalls are negative, so that the others keep their harsh faults. */
export const hasStall = (seed: number): boolean => seed < 0;

/** Adds three seeds with a stall for five with harsh faults. `offset` is that of private seeds. */
export function addStallSeeds(seeds: readonly number[], offset: number): number[] {
  const countUpTo = (place: number) => Math.floor((3 * place) / 5);
  const all = seeds.flatMap((seed, place) =>
    countUpTo(place + 1) > countUpTo(place) ? [seed, -offset - countUpTo(place + 1)] : [seed],
  );
  return [...new Set(all)];
}

/** Null if the model or the choice of harsh faults allows no stall. */
export function planStall(setting: StallSetting): LongStall | null {
  const ways = listWays(setting);
  if (ways.length === 0) return null;
  const { seed, timesMs, preview, targets } = setting;
  const draws = drawsOf(seed, "long stall", 0);
  const turn = -seed - 1;
  // Some messages are sent only when a time is over, such as those of a sweeper, or of a cache that has expired.
  const laterMs = turn % 5 === 4 ? (pick(timesMs, draws) ?? 0) : 0;
  const earlyRests = restBetween(workMs / 2, laterMs - 100);
  const run = preview(earlyRests, laterMs + workMs);
  const all = listAims(run, targets).filter(({ way }) => ways.includes(way));
  const { aim, round } =
    laterMs > 0
      ? chooseLateAim(all, laterMs, draws)
      : chooseAimInTurn(all, turn - Math.floor(turn / 5), draws);
  if (!aim || run.exception) return null;
  const forMs = drawDuration(setting, round, draws);
  const endMs = aim.atMs + forMs;
  const rests = [...earlyRests.filter(({ toMs }) => toMs <= aim.atMs), ...drawRests(aim.atMs, endMs, draws)];
  return { faults: aim.faults(forMs), rests, forMs, endMs: Math.ceil(endMs) };
}

/** A stall is the long form of a harsh fault, and is left out with it. */
export const harshKindOfWay = { delay: "stragglers", pause: "pauses", crash: "crashes" } as const;

function listWays({ model: { timing, failures }, harsh }: StallSetting): Aim["way"][] {
  const isLegal = (way: Aim["way"]) =>
    way === "crash" ? failures.kind === "crashRecovery" && failures.f > 0 : timing.kind === "asynchronous";
  const ways = Object.keys(harshKindOfWay) as Aim["way"][];
  return ways.filter((way) => isLegal(way) && (harsh?.includes(harshKindOfWay[way]) ?? true));
}

const pick = <Item>(items: readonly Item[], draws: Draws): Item | undefined =>
  items[draws.below(items.length)];

type Choice = { readonly aim: Aim | undefined; readonly round: number };

/** Each round takes every kind of message once. Every second round takes the way that reveals the most. */
function chooseAimInTurn(aims: readonly Aim[], turn: number, draws: Draws): Choice {
  const kinds = [...new Set(aims.map(({ kind }) => kind))].sort();
  const round = Math.floor(turn / kinds.length);
  const ofKind = aims.filter(({ kind }) => kind === kinds[turn % kinds.length]);
  const wanted = ofKind.filter(({ isFirstChoice }) => isFirstChoice === (round % 2 === 0));
  return { aim: pick(wanted, draws) ?? pick(ofKind, draws), round };
}

/** Prefers the kinds of messages that are new after this time. */
function chooseLateAim(aims: readonly Aim[], laterMs: number, draws: Draws): Choice {
  const earlyKinds = new Set(aims.filter(({ atMs }) => atMs < laterMs).map(({ kind }) => kind));
  const late = aims.filter(({ atMs }) => atMs >= laterMs);
  const fresh = late.filter(({ kind }) => !earlyKinds.has(kind));
  return { aim: pick(fresh, draws) ?? pick(late, draws), round: 1 };
}

/** The first round outlasts the longest time. A lifetime may end only when a sweeper next runs, so some stalls outlast two times. */
function drawDuration(
  { timesMs, longestMs, model: { timing } }: StallSetting,
  round: number,
  draws: Draws,
): number {
  const longestTimeMs = timesMs.at(-1) ?? 60_000;
  const someTimeMs = pick(timesMs, draws) ?? 1_000;
  const long = [longestTimeMs, longestTimeMs + someTimeMs];
  const outlastedMs = pick(round === 0 ? long : [...long, someTimeMs, someTimeMs, longestMs], draws)!;
  const fairMs = timing.kind === "asynchronous" ? timing.fairMs : Infinity;
  return Math.min(Math.ceil(outlastedMs) + workMs + 200, longestMs, fairMs);
}

/** In half of the stalls, no retry comes until the time is over. In the others, the clients also work at first and in between. */
function drawRests(startMs: number, endMs: number, draws: Draws): Rest[] {
  const lastMs = Math.floor(endMs - workMs);
  if (draws.below(2) === 0) return restBetween(startMs, lastMs);
  const middleMs = Math.floor(startMs + draws.share() * (lastMs - startMs));
  return [...restBetween(startMs + 250, middleMs), ...restBetween(middleMs + 250, lastMs)];
}

export const restBetween = (fromMs: number, toMs: number): Rest[] =>
  fromMs < toMs ? [{ fromMs, toMs }] : [];

/** A message is late, its receiver pauses before it can act on it, or its sender crashes before it gets an answer. */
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
