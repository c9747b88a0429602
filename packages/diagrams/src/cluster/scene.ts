import { once } from "@lightcone/base";
import type { Execution, ExecutionEnvelope } from "@lightcone/simulation";
import { heldUntil } from "@lightcone/simulation/parts";
import { heldShare } from "../space-time/held.ts";
import type { Layout } from "../space-time/layout.ts";
import { latestBy } from "../space-time/moment.ts";
import { type RoleLabel, roleLabelOf } from "../state/role-label.ts";
import { viewAt } from "../state/view-at.ts";
import { messageType, nodeName } from "../words/message.ts";
import { brief, readable } from "../words/visible.ts";
import type { Instant } from "./clock.ts";
import { type Condition, conditionAt } from "./condition.ts";
import { type Countdown, countdownsAt } from "./countdowns.ts";

/** A node or client at an instant. */
export type Member = {
  readonly node: number;
  readonly name: string;
  readonly isClient: boolean;
  readonly condition: Condition;
  readonly roleLabel: RoleLabel | null;
  /** Its running timers, the next one first. */
  readonly timers: readonly Countdown[];
  readonly lastEvent: number | null;
};

/** A message on its way. */
export type Flight = Pick<ExecutionEnvelope, "from" | "to"> & {
  readonly envelope: number;
  readonly label: string;
  /** The part of the way that it has covered. */
  readonly share: number;
  /** Whether it has just vanished at this place. */
  readonly isLost: boolean;
  readonly canDrop: boolean;
};

/** The link between two members, with `a < b`. It counts as cut if one direction is. */
export type Link = {
  readonly a: number;
  readonly b: number;
  readonly isCut: boolean;
};

export type Scene = {
  readonly members: readonly Member[];
  readonly flights: readonly Flight[];
  /** The links that carry a message at some time, or that are cut. */
  readonly links: readonly Link[];
  readonly violated: readonly string[];
};

/** When and where the reader has dropped messages, by `messageKey`. An execution says only that they are lost. */
export type Drops = ReadonlyMap<string, { readonly micros: number; readonly share: number }>;

export const messageKey = ({ from, to, nth, sentAt }: ExecutionEnvelope): string =>
  `${from} ${to} ${nth} ${sentAt}`;

export function sceneAt(layout: Layout, now: Instant, drops: Drops = new Map()): Scene {
  const { execution, timetable } = layout;
  const timers = countdownsAt(layout, now);
  const members = latestBy(layout, now.event).map((lastEvent, node): Member => {
    const kind = execution.events[lastEvent ?? -1]?.kind;
    return {
      node,
      name: nodeName(execution, node),
      isClient: node >= execution.nodes.length - execution.clients,
      condition: conditionAt(execution, lastEvent, now.micros),
      roleLabel:
        lastEvent === null || kind === "crash"
          ? null
          : roleLabelOf(viewAt(execution, lastEvent, now.event), layout.t),
      timers: kind === "crash" ? [] : timers.filter((timer) => timer.node === node),
      lastEvent,
    };
  });
  const violated = execution.violations
    .filter(({ event }) => timetable.ranks[event]! <= timetable.ranks[now.event]!)
    .map(({ property }) => brief(property, 120));
  return { members, flights: flightsAt(layout, now, drops), links: linksAt(execution, now), violated };
}

function flightsAt({ execution, timetable }: Layout, { micros, event }: Instant, drops: Drops): Flight[] {
  const hasHappened = (other: number) => timetable.ranks[other]! <= timetable.ranks[event]!;
  const half = (timetable.typicalDelay || 1_000) / 2;
  const underWay = new Set(timetable.envelopes.meeting(micros - 2 * half, micros));
  const specials = specialsOf(execution);
  for (const index of specials.waiting) underWay.add(index);
  for (const key of drops.keys()) if (specials.lost.has(key)) underWay.add(specials.lost.get(key)!);
  return [...underWay].flatMap((envelope) => {
    const sent = execution.envelopes[envelope]!;
    const { from, to, sentAt, sentBy, arrivesAt, deliveredBy, fate, isCopy } = sent;
    if (!hasHappened(sentBy) || (deliveredBy !== null && hasHappened(deliveredBy))) return [];
    const end =
      arrivesAt === null
        ? (drops.get(messageKey(sent)) ?? { micros: sentAt + half, share: 0.5 })
        : { micros: arrivesAt, share: 1 };
    const isLost = fate !== "delivered" && fate !== "pending" && micros >= end.micros;
    if (isLost && micros > end.micros + half) return [];
    const releasedAt = heldUntil(execution, sent);
    const share =
      releasedAt === null
        ? end.share * Math.max(0, Math.min(1, (micros - sentAt) / (end.micros - sentAt || 1)))
        : heldShare({ sentAt, releasedAt, arrivesAt: end.micros }, micros);
    const worded = execution.appearance?.labels?.[sent.message];
    const label = worded ? readable(worded, 28) : messageType(execution.messages[sent.message]!);
    return { envelope, from, to, label, share, isLost, canDrop: !isLost && !isCopy && fate !== "lost" };
  });
}

/** The messages that can be on their way for longer than the timetable says: lost ones, and those that wait for a busy node. */
const specialsOf = once(({ envelopes, events }: Execution) => {
  const lost = new Map<string, number>();
  const waiting: number[] = [];
  for (const [index, envelope] of envelopes.entries()) {
    if (envelope.arrivesAt === null) lost.set(messageKey(envelope), index);
    else if ((events[envelope.deliveredBy ?? -1]?.at ?? 0) > envelope.arrivesAt) waiting.push(index);
  }
  return { lost, waiting };
});

const usedLinks = once(
  ({ envelopes, nodes }: Execution) => new Set(envelopes.map(({ from, to }) => from * nodes.length + to)),
);

function linksAt(execution: Execution, { micros }: Instant): Link[] {
  const count = execution.nodes.length;
  const blocked = new Set<number>();
  for (const { from, to, both, since, until } of execution.cuts) {
    if (micros < since || micros >= (until ?? Infinity)) continue;
    for (const a of from)
      for (const b of to) {
        blocked.add(a * count + b);
        if (both) blocked.add(b * count + a);
      }
  }
  const links = new Map<number, Link>();
  for (const link of [...usedLinks(execution), ...blocked]) {
    const ends = [Math.floor(link / count), link % count];
    const a = Math.min(...ends);
    const b = Math.max(...ends);
    const there = blocked.has(a * count + b);
    const back = blocked.has(b * count + a);
    if (a !== b) links.set(a * count + b, { a, b, isCut: there || back });
  }
  return [...links.values()];
}
