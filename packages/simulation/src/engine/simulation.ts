import { withMissingAssumptions } from "../protocol/assumptions.ts";
import type { AnyProtocol } from "../protocol/protocol.ts";
import type { WorldFault } from "../faults/fault.ts";
import type { Request } from "../clients/client.ts";
import { AskingContext, DeliveryContext } from "./contexts.ts";
import type { Outcome } from "../runs/run.ts";
import { type Happening, none } from "../trace/trace.ts";
import { type AfterSync, carryOut, omits, refusedByChecksum } from "./carry-out.ts";
import { answerChoice, hasChoice, isChoice } from "./choices.ts";
import type { Entity, TimerSlot } from "./entity.ts";
import { type Kind, kinds } from "./event-queue.ts";
import { changesItsInput, checkStep, handlerMissing, impure, noStep, placeOf } from "./handler-mistakes.ts";
import { microseconds } from "../protocol/delay.ts";
import type { ReadOptions } from "./options.ts";
import type { SoFar } from "./simulate.ts";
import { halt, strike } from "./strike.ts";
import { World } from "./world.ts";

/** How many steps at the beginning of a run are checked and frozen, with and without a trace. Later, it is one in 256. */
const checkedSteps = { traced: 2_000, untraced: 100 };

/** One run, event by event. */
export class Simulation {
  private readonly protocol: AnyProtocol;
  private readonly world: World;
  private readonly end: number;
  private readonly checked: number;
  /** The slot of the current event in the queue. */
  private slot = 0;

  constructor(protocol: AnyProtocol, options: ReadOptions) {
    this.protocol = protocol;
    this.world = new World(protocol, options);
    this.end = microseconds(options.untilMs);
    this.checked = options.trace ? checkedSteps.traced : checkedSteps.untraced;
  }

  get events(): number {
    return this.world.metrics.events;
  }

  /** Processes events until the run has this many. Returns false if none are left or the run's limits are reached. */
  run(events: number): boolean {
    const { metrics } = this.world;
    try {
      while (metrics.events < events) if (!this.step()) return false;
      return true;
    } catch (error) {
      if (changesItsInput(error)) throw impure(error, this.handlerOf(this.slot));
      throw withMissingAssumptions(error, this.protocol, this.world.options);
    }
  }

  /** Names the handler that was called for the event in this slot, for error messages. */
  private handlerOf(slot: number): string {
    const { queue, entities } = this.world;
    const { record, name } = entities[queue.target[slot]!] ?? entities[0]!;
    const payload = queue.payload[slot];
    const kind = queue.kind[slot];
    if (kind === kinds.message)
      return placeOf(record, `onMessage.${(payload as { type: string }).type}`, name);
    if (kind === kinds.timer) return placeOf(record, `onTimer.${(payload as TimerSlot).name}`, name);
    return `A handler of "${record.name}"`;
  }

  /** Processes the next event. Returns false if there is none. */
  private step(): boolean {
    const { world } = this;
    const { queue, adversary } = world;
    if (queue.nextTime() > this.end || world.metrics.events >= world.options.maxEvents) return false;
    const slot = (this.slot = queue.pop());
    const kind = queue.kind[slot] as Kind;
    const payload = queue.payload[slot];
    world.now = queue.now;
    if (kind === kinds.fault) strike(world, payload as WorldFault, this.restart);
    else {
      const entity = world.entities[queue.target[slot]!]!;
      this.process(entity, kind, queue.source[slot]!, queue.index[slot]!, queue.record[slot]!, payload);
    }
    if (adversary.isWatching)
      for (const fault of adversary.due(world.metrics.events, world.views()))
        strike(world, fault, this.restart);
    return true;
  }

  get soFar(): SoFar {
    const { properties, history, now } = this.world;
    const { violations, unreached, awaited } = properties;
    return { violations, unreached, awaited, history, timeMs: now / 1_000 };
  }

  /** Ends the run and returns its outcome. With `isCut`, the run counts as stopped after its current number of events. */
  finish({ isCut = this.world.metrics.events >= this.world.options.maxEvents } = {}): Outcome {
    const { world } = this;
    const isQuiescent = world.queue.size === 0;
    const endedAt = isQuiescent || isCut ? world.now : this.end;
    const verdicts = world.properties.end(Math.max(0, world.metrics.events - 1), endedAt, isQuiescent);
    if (world.trace) world.trace.cuts = world.network.cuts.records;
    return {
      options: isCut ? { ...world.options, maxEvents: world.metrics.events } : world.options,
      trace: world.trace,
      history: world.history,
      forgeries: world.forgeries,
      ...verdicts,
      metrics: { ...world.metrics, endedAt },
    };
  }

  private process(
    entity: Entity,
    kind: Kind,
    source: number,
    index: number,
    record: number,
    payload: unknown,
  ): void {
    if (kind === kinds.wake) return this.wake(entity, index);
    if (!entity.isUp || entity.busyUntil > this.world.now) {
      if (this.postpone(entity, kind, source, index, record, payload)) return;
    }
    if (kind === kinds.message) this.deliver(entity, source, index, record, payload);
    else if (kind === kinds.timer) this.fire(entity, payload as TimerSlot, index, record);
    else if (kind === kinds.synced) this.synced(entity, payload as AfterSync);
    else this.commit(entity, "start", none, null, "init", entity.record.init(entity.context));
  }

  /** Returns true if the entity cannot process the event now. A crashed entity never will; a busy one does so later. */
  private postpone(
    entity: Entity,
    kind: Kind,
    source: number,
    index: number,
    record: number,
    payload: unknown,
  ): boolean {
    if (!entity.isUp) {
      if (kind === kinds.message) this.world.trace?.envelopes.settle(record, "to-crashed");
      return true;
    }
    if (kind === kinds.synced) this.markSynced(entity, payload as AfterSync);
    if (entity.waiting.length === 0) this.scheduleWake(entity);
    entity.waiting.push({ kind, source, index, record, payload });
    return true;
  }

  private scheduleWake(entity: Entity): void {
    this.world.queue.push(entity.busyUntil, entity.place, none, entity.life, kinds.wake, none, null);
  }

  /** The node is free again and processes the waiting events in order, until one of them keeps it busy again. */
  private wake(entity: Entity, life: number): void {
    if (life !== entity.life) return;
    while (entity.busyUntil <= this.world.now && entity.waiting.length > 0) {
      const { kind, source, index, record, payload } = entity.waiting.shift()!;
      this.process(entity, kind, source, index, record, payload);
    }
    if (entity.waiting.length > 0) this.scheduleWake(entity);
  }

  private deliver(entity: Entity, from: number, index: number, record: number, payload: unknown): void {
    const { world } = this;
    if (payload === refusedByChecksum) return world.trace?.envelopes.settle(record, "corrupted");
    if (entity.omissions.length > 0 && omits(world, entity, "receives", from, index >> 1))
      return world.trace?.envelopes.settle(record, "omitted");
    const message = payload as { readonly type: string };
    world.metrics.delivered++;
    if (world.coalition && entity.isByzantine) world.coalition.learn(message);
    const result = this.callHandler(entity, from, message);
    if (world.trace) world.trace.envelopes.settle(record, "delivered", world.metrics.events);
    this.commit(entity, "message", record, message, message.type, result);
  }

  private callHandler(entity: Entity, from: number, message: { readonly type: string }): readonly unknown[] {
    const { record, state } = entity;
    const sender = this.world.entities[from]!;
    const handler = record.onMessage[message.type];
    if (handler) {
      const known = (entity.messageContexts[from] ??= new DeliveryContext(entity.surroundings, sender.name));
      return handler(state as never, message as never, known);
    }
    if (message.type === "Request" && record.onRequest && sender.isClient) {
      const known = (entity.requestContexts[from] ??= new AskingContext(entity.surroundings, sender.name));
      return record.onRequest(state as never, message as Request, known);
    }
    if (this.world.knownMessages?.has(message.type)) return [state];
    return handlerMissing(record, "onMessage", message.type);
  }

  private fire(entity: Entity, timer: TimerSlot, index: number, record: number): void {
    if (timer.inForce !== index) return; // replaced, canceled or cleared since
    timer.inForce = none;
    const handler = entity.record.onTimer[timer.name] ?? handlerMissing(entity.record, "onTimer", timer.name);
    const result = handler(entity.state as never, timer.context);
    if (this.world.trace) this.world.trace.timers.firedBy.values[record] = this.world.metrics.events;
    this.commit(entity, "timer", record, timer.name, timer.name, result);
  }

  /** Marks a write as synced, even if the node is still too busy to process the event. */
  private markSynced(entity: Entity, { snapshot, life }: AfterSync): void {
    if (life === entity.life) entity.disk!.markSynced(snapshot, this.world.now);
  }

  private synced(entity: Entity, after: AfterSync): void {
    const { effects, next, life, handler, event } = after;
    if (life !== entity.life) return;
    this.markSynced(entity, after);
    const syncEvent = this.world.record(entity, "sync", event, null);
    carryOut(this.world, entity, effects, next, effects.length, syncEvent, this.world.now, handler);
  }

  /** Restarts a node that was down. */
  private readonly restart = (entity: Entity): void => {
    const { versions, life } = entity;
    if (versions) entity.record = versions[Math.min(life, versions.length - 1)]!;
    const { record, disk, context } = entity;
    entity.isUp = true;
    const isForgetful = !disk || !record.onRestart || this.world.options.model.storage.kind === "amnesic";
    this.commit(
      entity,
      "restart",
      none,
      null,
      "onRestart",
      isForgetful ? record.init(context) : record.onRestart!(disk.latest as never, context),
    );
  };

  /** Applies a handler's result: resolves choices, records the new state, and carries out the effects. */
  private commit(
    entity: Entity,
    happening: Happening,
    record: number,
    cause: unknown,
    handler: string,
    result: readonly unknown[],
  ): void {
    const { world } = this;
    this.check(result, entity, handler);
    entity.steps++;
    entity.state = result[0];
    const effects =
      entity.record.onChoice && hasChoice(result) ? this.choose(entity, result, handler) : result;
    const event = world.record(entity, happening, record, cause);
    if (entity.disk) entity.disk.write(entity.record.durable!(entity.state as never));
    if (happening === "start") entity.disk?.markSynced(0, world.now);
    const at = world.phi === 0 ? world.now : world.now + world.stepDuration(entity);
    entity.busyUntil = at;
    const short = entity.cutShort?.find(({ inStep }) => inStep === entity.steps);
    if (!short) return carryOut(world, entity, effects, 1, effects.length, event, at, handler);
    carryOut(world, entity, effects, 1, Math.min(effects.length, 1 + short.keeping), event, at, handler);
    world.adversary.admit(short, entity.name, []);
    world.recordFault(short, entity.place);
    halt(world, entity, "any");
  }

  /** Checks and freezes a handler's result if this is one of the checked steps. */
  private check(result: readonly unknown[], { record, name }: Entity, handler: string): void {
    const number = this.world.metrics.events;
    if (number < this.checked || number % 256 === 0) checkStep(result, record, handler, name);
    else if (!Array.isArray(result) || result.length === 0) noStep(result, record, handler, name);
  }

  /** Resolves the choices of a step in order. The effects that follow from a choice replace it in the list. */
  private choose(
    entity: Entity,
    result: readonly unknown[],
    handler: string,
    resolved = [result[0]],
  ): unknown[] {
    for (let i = 1; i < result.length; i++) {
      const effect = result[i];
      if (isChoice(effect)) {
        const next = answerChoice(entity, effect, handler, this.world.options.seed);
        this.check(next, entity, `onChoice.${effect.choice}`);
        entity.state = next[0];
        this.choose(entity, next, handler, resolved);
      } else resolved.push(effect);
    }
    return resolved;
  }
}
