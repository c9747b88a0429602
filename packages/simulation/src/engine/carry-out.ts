import { draw, stream } from "../chance/random.ts";
import { deferClientTimer, type Ending, isPastStop } from "../clients/workload.ts";
import { sampleDelay } from "../protocol/delay.ts";
import type { Effect } from "../protocol/effects.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { none } from "../trace/trace.ts";
import { Mistake } from "../values/mistake.ts";
import { FiringContext } from "./contexts.ts";
import type { Entity, TimerSlot } from "./entity.ts";
import { kinds } from "./event-queue.ts";
import { callAt, noEffect, requireChoice, requireTimer, unknownNode } from "./handler-mistakes.ts";
import { send } from "./send.ts";
import type { World } from "./world.ts";

/** The effects of a step that wait until a write is on disk. */
export type AfterSync = {
  readonly effects: readonly unknown[];
  readonly next: number;
  readonly snapshot: number;
  readonly life: number;
  readonly handler: string;
  /** The event whose step asked for the effects. */
  readonly event: number;
};

/**
 * Carries out the effects of a step from index `next` up to but not including `end`, on behalf of the event with the
 * number `event`. They take place when the step ends. The effects after a `sync` wait for the disk.
 */
export function carryOut(
  world: World,
  entity: Entity,
  effects: readonly unknown[],
  next: number,
  end: number,
  event: number,
  handler: string,
): void {
  const at = Math.max(world.now, entity.busyUntil);
  if (at > world.now) world.trace?.events.markEnd(at);
  for (let i = next; i < end; i++) {
    const effect = effects[i] as Effect;
    if (effect?.type === "send") {
      const to = world.places.get(effect.to) ?? unknownNode(effect.to, handler, world.options.nodes);
      send(world, entity, to, effect.message, event, at);
    } else if (effect?.type === "sync") {
      return sync(world, entity, effects.slice(0, end), i + 1, event, at, handler);
    } else perform(world, entity, effect, event, at, handler);
  }
}

/** Carries out any effect except `send`, the most frequent one, and `sync`, which others wait for. */
function perform(
  world: World,
  entity: Entity,
  effect: Exclude<Effect, { type: "send" | "sync" }>,
  event: number,
  at: number,
  handler: string,
): void {
  switch (effect?.type) {
    case "setTimer":
      return setTimer(world, entity, effect, event, at, handler);
    case "cancelTimer": {
      const timer = entity.timers.get(timerKey(effect.timer, effect.key));
      if (!timer || timer.inForce === none) return;
      world.trace?.canceledAt.set(timer.record, at);
      timer.inForce = none;
      return;
    }
    case "reply":
      return reply(world, entity, effect.id, { outcome: "ok", result: effect.result }, event, at, handler);
    case "refuse": {
      // Messages are part of a run's fingerprint, so only the clients that need the status get it.
      const status = world.options.workload?.repeats && effect.status;
      const ending = { outcome: "fail", result: effect.error, ...(status && { status }) } as const;
      return reply(world, entity, effect.id, ending, event, at, handler);
    }
    case "invoke":
      world.operations.set(effect.id, { client: entity.place, operation: effect.operation });
      return addToHistory(world, entity, "invoke", effect.id, null);
    case "complete":
      return addToHistory(world, entity, effect.outcome, effect.id, effect.result);
    case "choose": // already resolved, unless the protocol has no onChoice
      return requireChoice(effect, callAt(entity, handler));
    default:
      noEffect(effect, callAt(entity, handler));
  }
}

const timerKey = (name: string, key: string): string => (key === "" ? name : `${name}\0${key}`);

function setTimer(
  world: World,
  entity: Entity,
  { timer: name, delay, key }: Extract<Effect, { type: "setTimer" }>,
  event: number,
  at: number,
  handler: string,
): void {
  const mapKey = timerKey(name, key);
  let timer = entity.timers.get(mapKey);
  if (!timer) {
    requireTimer(name, callAt(entity, handler));
    entity.timers.set(mapKey, (timer = newTimer(world, entity, name, key)));
  }
  timer.inForce = timer.set++;
  if (!("afterMs" in delay)) world.noteDraw(entity);
  const onNodeClock = sampleDelay(delay, draw(timer.delays, timer.inForce));
  const wantedAt = at + entity.clock.trueDuration(onNodeClock);
  if (!entity.isClient) world.options.interceptor?.onTimer(onNodeClock / 1_000, wantedAt / 1_000);
  const dueAt = entity.isClient ? deferClientTimer(name, wantedAt, world.options.workload) : wantedAt;
  if (entity.isClient && isPastStop(name, dueAt, world.options.workload)) return;
  timer.record =
    world.trace?.timers.add(key === "" ? name : `${name} ${key}`, timer.inForce, event, dueAt) ?? none;
  world.queue.push(dueAt, entity.place, timer.source, timer.inForce, kinds.timer, timer.record, timer);
}

const newTimer = (world: World, entity: Entity, name: string, key: string): TimerSlot => ({
  name,
  key,
  source: world.entities.length + entity.timers.size,
  set: 0,
  inForce: none,
  record: none,
  delays: stream(world.choiceSeedOf(entity), "timer", entity.name, name, key),
  context: new FiringContext(entity.facts, key),
});

function snapshotOf(entity: Entity): number {
  if (!entity.disk)
    throw new Mistake(
      `${entity.name} asked for a sync, but the protocol "${entity.record.name}" has nothing durable: add durable: (state) => ..., which returns the part of the state that the disk keeps.`,
    );
  return entity.disk.write(entity.record.durable!(entity.state as never));
}

function sync(
  world: World,
  entity: Entity,
  effects: readonly unknown[],
  next: number,
  event: number,
  at: number,
  handler: string,
): void {
  const after: AfterSync = { effects, next, snapshot: snapshotOf(entity), life: entity.life, handler, event };
  const source = world.entities.length + 1_000_000; // after all timers of the same instant
  world.queue.push(entity.disk!.syncedAt(at), entity.place, source, event, kinds.synced, none, after);
}

function reply(
  world: World,
  entity: Entity,
  id: string,
  ending: Ending,
  event: number,
  at: number,
  handler: string,
): void {
  const request = world.operations.get(id);
  const canBeInvented = world.canReceiveGarbled || Object.keys(world.options.byzantine).length > 0;
  if (!request && canBeInvented) return; // no client sent it: the id was corrupted, or a Byzantine node invented it
  if (!request)
    throw new Mistake(
      `${handler} replied to the request "${id}", which no client made: use the id of a request that the node received.`,
    );
  send(world, entity, request.client, { type: "Reply", id, ...ending }, event, at);
}

function addToHistory(
  world: World,
  entity: Entity,
  kind: HistoryEvent["kind"],
  id: string,
  result: unknown,
): void {
  const request = world.operations.get(id);
  if (!request)
    throw new Mistake(
      `${entity.name} completed the operation "${id}", which it never invoked: return invoke("${id}", ...) first.`,
    );
  world.history.push({
    kind,
    client: entity.name,
    id,
    operation: request.operation,
    result: result ?? null,
    at: world.now,
  } as HistoryEvent);
}
