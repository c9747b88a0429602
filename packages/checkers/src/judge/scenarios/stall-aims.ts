/** Finds the messages of a run at which a long stall can aim, each with the ways that the model allows. */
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
import { isRedirect, kindOfOperation } from "@lightcone/simulation/parts";
import { envelopesOf, type Sent } from "./envelopes.ts";
import type { FullScenario } from "./options.ts";
import type { Target, Way } from "./stall-schedule.ts";

/** `nodes` are those that may pause or crash. */
export type StallLimits = {
  readonly harsh: FullScenario["harsh"];
  readonly model: SystemModel;
  readonly nodes: readonly NodeId[];
};

/** One way to stall one message. */
export type Aim = Target & {
  readonly atMs: number;
  readonly faults: (forMs: number) => Fault[];
};

/** The clients work for this long before a stall, and again before its end, when the lifetime is over. */
export const workMs = 800;
const instantMs = 0.001;

/** The kinds of messages in a run, each once with each legal way. */
export function listTargets(run: Run, limits: StallLimits): Target[] {
  const aims = Map.groupBy(listLegalAims(run, limits), nameTarget);
  return [...aims.keys()].sort().map((name) => {
    const { kind, way, isFirstChoice } = aims.get(name)![0]!;
    return { kind, way, isFirstChoice };
  });
}

export const nameTarget = ({ kind, way }: Target): string => `${kind} ${way}`;

/** A stall is the long form of a harsh fault, and is left out with it. */
export const harshKindOfWay = { delay: "stragglers", pause: "pauses", crash: "crashes" } as const;

export function listWays({ model: { timing, failures }, harsh }: StallLimits): Way[] {
  const isLegal = (way: Way) =>
    way === "crash" ? failures.kind === "crashRecovery" && failures.f > 0 : timing.kind === "asynchronous";
  const ways = Object.keys(harshKindOfWay) as Way[];
  return ways.filter((way) => isLegal(way) && (harsh?.includes(harshKindOfWay[way]) ?? true));
}

export function listLegalAims(run: Run, limits: StallLimits): Aim[] {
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
