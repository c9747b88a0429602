import { withMissingAssumptions } from "../protocol/assumptions.ts";
import type { AnyProtocol } from "../protocol/protocol.ts";
import type { WorldFault } from "../faults/fault.ts";
import type { Outcome } from "../runs/run.ts";
import { happeningNumbers, none } from "../trace/trace.ts";
import { type AfterSync, carryOut } from "./carry-out.ts";
import { commit } from "./commit.ts";
import { deliver } from "./deliver.ts";
import type { Entity, TimerSlot } from "./entity.ts";
import { kinds, type PendingEvent } from "./event-queue.ts";
import { changesItsInput, handlerMissing, impure, placeOf } from "./handler-mistakes.ts";
import { microseconds } from "../protocol/delay.ts";
import type { ReadOptions } from "./options.ts";
import { omits, refusedByChecksum } from "./send.ts";
import type { SoFar } from "./simulate.ts";
import { strike } from "./strike.ts";
import { World } from "./world.ts";

/** One run, event by event. */
export class Simulation {
  private readonly protocol: AnyProtocol;
  private readonly world: World;
  private readonly end: number;
  /** The event that is being processed, for error messages. */
  private current: PendingEvent | null = null;

  constructor(protocol: AnyProtocol, options: ReadOptions) {
    this.protocol = protocol;
    this.world = new World(protocol, options);
    this.end = microseconds(options.untilMs);
  }

  get events(): number {
    return this.world.metrics.events;
  }

  /** Processes events until the run has this many. Returns false if none are left or the run's limits are reached. */
  run(events: number): boolean {
    const { world, end } = this;
    const { queue, metrics, adversary } = world;
    const limit = Math.min(events, world.options.maxEvents);
    try {
      while (metrics.events < limit) {
        const event = queue.pop(end);
        if (event === null) return false;
        world.now = event.time;
        this.process(event);
        if (adversary.isWatching) this.strikeDueFaults();
      }
      return metrics.events >= events;
    } catch (error) {
      if (changesItsInput(error)) throw impure(error, this.handlerOf(this.current!));
      throw withMissingAssumptions(error, this.protocol, this.world.options);
    }
  }

  /** Names the handler that was called for an event. */
  private handlerOf({ target, kind, payload }: PendingEvent): string {
    const { entities } = this.world;
    const { record, name } = entities[target] ?? entities[0]!;
    if (kind === kinds.message)
      return placeOf(record, `onMessage.${(payload as { type: string }).type}`, name);
    if (kind === kinds.timer) return placeOf(record, `onTimer.${(payload as TimerSlot).name}`, name);
    return `A handler of "${record.name}"`;
  }

  private strikeDueFaults(): void {
    const { world } = this;
    for (const fault of world.adversary.due(world.metrics.events, () => world.views()))
      strike(world, fault, this.restart);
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
      downAtEnd: world.down,
      ...verdicts,
      metrics: { ...world.metrics, endedAt },
    };
  }

  private process(event: PendingEvent): void {
    this.current = event;
    const { target, kind, source, index, record, payload } = event;
    if (kind === kinds.fault) return strike(this.world, payload as WorldFault, this.restart);
    const entity = this.world.entities[target]!;
    if (kind === kinds.wake) return this.wake(entity, index);
    if (entity.isDown || entity.busyUntil > this.world.now) return this.postpone(entity, event);
    if (kind === kinds.message) this.receive(entity, source, index, record, payload);
    else if (kind === kinds.timer) this.fire(entity, payload as TimerSlot, index, record);
    else if (kind === kinds.synced) this.synced(entity, payload as AfterSync);
    else
      commit(
        this.world,
        entity,
        happeningNumbers.start,
        none,
        null,
        "init",
        entity.record.init(entity.context),
      );
  }

  /** A busy entity processes the event later, and a crashed one never does. */
  private postpone(entity: Entity, event: PendingEvent): void {
    const { kind, record, payload } = event;
    if (entity.isDown) {
      if (kind === kinds.message) this.world.trace?.envelopes.settle(record, "to-crashed");
      return;
    }
    if (kind === kinds.synced) this.markSynced(entity, payload as AfterSync);
    if (entity.waiting.length === 0) this.scheduleWake(entity);
    entity.waiting.push(event);
  }

  private scheduleWake(entity: Entity): void {
    this.world.queue.push(entity.busyUntil, entity.place, none, entity.life, kinds.wake, none, null);
  }

  /** The node is free again and processes the waiting events in order, until one of them keeps it busy again. */
  private wake(entity: Entity, life: number): void {
    if (life !== entity.life) return;
    while (entity.busyUntil <= this.world.now && entity.waiting.length > 0)
      this.process(entity.waiting.shift()!);
    if (entity.waiting.length > 0) this.scheduleWake(entity);
  }

  /** Delivers a message, unless the entity omits it. */
  private receive(entity: Entity, from: number, index: number, record: number, payload: unknown): void {
    if (payload !== refusedByChecksum && omits(this.world, entity, "receives", from, index >> 1))
      this.world.trace?.envelopes.settle(record, "omitted");
    else deliver(this.world, entity, from, record, payload);
  }

  private fire(entity: Entity, timer: TimerSlot, index: number, record: number): void {
    if (timer.inForce !== index) return; // replaced, canceled or cleared since
    timer.inForce = none;
    const handler = entity.record.onTimer[timer.name] ?? handlerMissing(entity.record, "onTimer", timer.name);
    const result = handler(entity.state as never, timer.context);
    commit(this.world, entity, happeningNumbers.timer, record, timer.name, timer.name, result);
  }

  /** Marks a write as synced, even if the node is still too busy to process the event. */
  private markSynced(entity: Entity, { snapshot, life }: AfterSync): void {
    if (life === entity.life) entity.disk!.markSynced(snapshot, this.world.now);
  }

  private synced(entity: Entity, after: AfterSync): void {
    const { effects, next, life, handler, event } = after;
    if (life !== entity.life) return;
    this.markSynced(entity, after);
    const syncEvent = this.world.record(entity, happeningNumbers.sync, event, null);
    carryOut(this.world, entity, effects, next, effects.length, syncEvent, handler);
  }

  /** Restarts a node that was down. */
  private readonly restart = (entity: Entity): void => {
    const { versions, life } = entity;
    if (versions) entity.record = versions[Math.min(life, versions.length - 1)]!;
    const { record, disk, context } = entity;
    entity.isDown = false;
    const isForgetful = !disk || !record.onRestart || this.world.options.model.storage.kind === "amnesic";
    commit(
      this.world,
      entity,
      happeningNumbers.restart,
      none,
      null,
      "onRestart",
      isForgetful ? record.init(context) : record.onRestart!(disk.latest as never, context),
    );
  };
}
