/**
 * The connections of calls, in a run whose crashes stop only processes. The machine of a dead process ends them at once.
 * A node that is down has no events and so sends no messages: the caller learns of the end through a timer.
 */
import { stream } from "../../chance/random.ts";
import type { NodeId } from "../../protocol/protocol.ts";
import { none } from "../../trace/trace.ts";
import { FiringContext } from "../contexts.ts";
import type { Entity, TimerSlot } from "../entity.ts";
import { kinds } from "../event-queue.ts";
import type { World } from "../world.ts";

/** The names of these timers. The process was already down, died before it read the call, or died before it answered. */
export type ConnectionEnd = "refused" | "reset" | "closed";

type Call = { readonly id: number };

type Connection = {
  readonly id: number;
  readonly caller: Entity;
  readonly receiver: Entity;
  /** The event that made the call. */
  readonly event: number;
  stage: "sent" | "accepted" | "answered" | "ended";
  timer: TimerSlot | null;
};

/** Sorts the ends after the other timers of the same instant. */
const source = 500_000;

export class Connections {
  readonly #world: World;
  /** The calls whose callers still wait, by their messages. */
  readonly #open = new Map<unknown, Connection>();
  readonly #ended = new WeakSet<object>();
  #count = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /** The running node sends this call. */
  open(call: Call, to: NodeId): void {
    const { step, entities, places } = this.#world;
    const receiver = entities[places.get(to)!]!;
    this.#open.set(call, {
      id: call.id,
      caller: step.entity!,
      receiver,
      event: step.event,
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
  }

  /** The caller no longer waits. */
  forget(call: unknown): void {
    const timer = this.#open.get(call)?.timer;
    this.#open.delete(call);
    if (!timer || timer.inForce === none) return;
    timer.inForce = none;
    this.#world.trace?.canceledAt.set(timer.record, this.#world.now);
  }

  /** A message has reached a node that is down. */
  refuse(message: unknown): void {
    if (this.#open.get(message)?.stage === "sent") this.#end(message, "refused");
  }

  crash(entity: Entity): void {
    const unread = new Set(entity.waiting.map(({ payload }) => payload));
    for (const [call, { caller, receiver, stage }] of this.#open) {
      if (caller === entity) this.forget(call);
      else if (receiver === entity && stage === "accepted") this.#end(call, "closed");
      else if (stage === "sent" && unread.has(call)) this.#end(call, "reset");
    }
  }

  /** The news takes as long as a message, and does not cross a partition. */
  #end(call: unknown, name: ConnectionEnd): void {
    const { network, options, trace, queue, now } = this.#world;
    const connection = this.#open.get(call)!;
    const { id, caller, receiver, event } = connection;
    connection.stage = "ended";
    this.#ended.add(call as object);
    if (network.cuts.cutUntil(network.link(receiver.place, caller.place).number, now) > 0) return;
    const index = this.#count++;
    const delays = stream(options.seed, "connection", receiver.name, caller.name);
    const dueAt = network.arrival.drawn(now, delays, index);
    const key = `by ${receiver.name} (call ${id})`;
    const record = trace?.timers.add(`${name} ${key}`, 0, event, dueAt) ?? none;
    const context = new FiringContext(caller.facts, key);
    connection.timer = { name, key, source, set: 1, inForce: index, record, delays, context };
    queue.push(dueAt, caller.place, source, index, kinds.timer, record, connection.timer);
  }
}
