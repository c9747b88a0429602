/**
 * The connections of calls. The machine of a dead process ends them at once. A dead machine is silent, so only the attempt to
 * connect to it ends, at Node's limit.
 * A node that is down has no events and so sends no messages: the caller learns of the end through a timer.
 * In the same way, a handler that watches its call learns that the caller has given up or died.
 */
import { stream } from "../../chance/random.ts";
import type { NodeId } from "../../protocol/protocol.ts";
import { none } from "../../trace/trace.ts";
import { FiringContext } from "../contexts.ts";
import type { Entity, TimerSlot } from "../entity.ts";
import { kinds } from "../event-queue.ts";
import type { World } from "../world.ts";

/**
 * The names of these timers. The process was already down, died before it read the call, or died before it answered; or the
 * whole machine was down.
 */
export type ConnectionEnd = "refused" | "reset" | "closed" | "ignored";

export const CONNECT_TIMEOUT_MS = 10_000;

type Call = { readonly id: number };

type Connection = {
  readonly id: number;
  readonly caller: Entity;
  readonly receiver: Entity;
  /** The event that made the call. */
  readonly event: number;
  readonly openedAt: number;
  stage: "sent" | "accepted" | "answered" | "ended";
  timer: TimerSlot | null;
};

/** One side of a connection that waits for its end, since `event`. */
type Side = { readonly event: number; timer: TimerSlot | null };

/** The end of a connection on its way to one side. */
type News = Pick<TimerSlot, "name" | "key" | "source" | "delays"> & {
  readonly to: Entity;
  readonly index: number;
  readonly dueAt: number;
};

/** Sorts the ends after the other timers of the same instant. */
const source = 500_000;

export class Connections {
  readonly #world: World;
  readonly #stopsProcesses: boolean;
  /** The calls whose callers still wait, by their messages. */
  readonly #open = new Map<unknown, Connection>();
  readonly #ended = new WeakSet<object>();
  readonly #abandoned = new WeakMap<object, News>();
  readonly #watchers = new Map<unknown, Side & { readonly entity: Entity }>();
  /** How much news has gone to callers, and to receivers. */
  readonly #counts = [0, 0];

  constructor(world: World, stopsProcesses: boolean) {
    this.#world = world;
    this.#stopsProcesses = stopsProcesses;
  }

  /** The running node sends this call. */
  open(call: Call, to: NodeId): void {
    const { step, entities, places, now } = this.#world;
    const receiver = entities[places.get(to)!]!;
    this.#open.set(call, {
      id: call.id,
      caller: step.entity!,
      receiver,
      event: step.event,
      openedAt: now,
      stage: "sent",
      timer: null,
    });
  }

  /** Returns false for the duplicate of a call whose connection has ended. */
  accept(call: Call): boolean {
    const connection = this.#open.get(call);
    if (connection?.stage === "sent") connection.stage = "accepted";
    return !this.#ended.has(call);
  }

  answer(call: Call): void {
    const connection = this.#open.get(call);
    if (connection) connection.stage = "answered";
    this.#unwatch(call);
  }

  /** The running node wants the timer "abandoned" for this call. Returns false if that news has already arrived. */
  watch(call: Call): boolean {
    const { step, now } = this.#world;
    const news = this.#abandoned.get(call);
    if (news && news.dueAt <= now) return false;
    if (this.#watchers.has(call)) return true;
    const watcher = { entity: step.entity!, event: step.event, timer: null };
    this.#watchers.set(call, watcher);
    if (news) this.#deliver(news, watcher);
    return true;
  }

  /** The caller closes the connection before it has the answer. */
  abandon(call: unknown): void {
    const news = this.#newsOf(this.#open.get(call)!, "abandoned");
    this.forget(call);
    if (news === null) return;
    this.#abandoned.set(call as object, news);
    const watcher = this.#watchers.get(call);
    if (watcher) this.#deliver(news, watcher);
  }

  /** The caller no longer waits. */
  forget(call: unknown): void {
    this.#cancel(this.#open.get(call)?.timer);
    this.#open.delete(call);
  }

  /** A message has reached a node that is down. */
  refuse(message: unknown): void {
    if (this.#open.get(message)?.stage === "sent")
      this.#end(message, this.#stopsProcesses ? "refused" : "ignored");
  }

  crash(entity: Entity): void {
    for (const [call, watcher] of this.#watchers) if (watcher.entity === entity) this.#unwatch(call);
    if (this.#stopsProcesses) return this.#endAllOf(entity);
    for (const [call, { caller }] of this.#open) if (caller === entity) this.forget(call);
  }

  #endAllOf(entity: Entity): void {
    const unread = new Set(entity.waiting.map(({ payload }) => payload));
    for (const [call, { caller, receiver, stage }] of this.#open) {
      if (caller === entity) this.abandon(call);
      else if (receiver === entity && stage === "accepted") this.#end(call, "closed");
      else if (stage === "sent" && unread.has(call)) this.#end(call, "reset");
    }
  }

  #end(call: unknown, name: ConnectionEnd): void {
    const connection = this.#open.get(call)!;
    connection.stage = "ended";
    this.#ended.add(call as object);
    const news = this.#newsOf(connection, name);
    if (news) this.#deliver(news, connection);
  }

  /** The news takes as long as a message, and does not cross a partition. Only "ignored" comes from the caller's own machine. */
  #newsOf({ id, caller, receiver, openedAt }: Connection, name: ConnectionEnd | "abandoned"): News | null {
    const { network, options, now } = this.#world;
    const direction = Number(name === "abandoned");
    const from = name === "abandoned" ? caller : receiver;
    const to = name === "abandoned" ? receiver : caller;
    const travels = name !== "ignored";
    if (travels && network.cuts.cutUntil(network.link(from.place, to.place).number, now) > 0) return null;
    const index = this.#counts[direction]!++;
    const delays = stream(options.seed, "connection", from.name, to.name);
    const dueAt = travels
      ? network.arrival.drawn(now, delays, index)
      : Math.max(now, openedAt + CONNECT_TIMEOUT_MS * 1_000);
    return {
      name,
      key: `by ${from.name} (call ${id})`,
      source: source + direction,
      delays,
      to,
      index,
      dueAt,
    };
  }

  #deliver({ name, key, source, delays, to, index, dueAt }: News, side: Side): void {
    const { trace, queue } = this.#world;
    const record = trace?.timers.add(`${name} ${key}`, 0, side.event, dueAt) ?? none;
    const context = new FiringContext(to.facts, key);
    side.timer = { name, key, source, set: 1, inForce: index, record, delays, context };
    queue.push(dueAt, to.place, source, index, kinds.timer, record, side.timer);
  }

  #unwatch(call: unknown): void {
    this.#cancel(this.#watchers.get(call)?.timer);
    this.#watchers.delete(call);
  }

  #cancel(timer: TimerSlot | null | undefined): void {
    if (!timer || timer.inForce === none) return;
    timer.inForce = none;
    this.#world.trace?.canceledAt.set(timer.record, this.#world.now);
  }
}
