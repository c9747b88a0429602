import { withMissingAssumptions } from "../protocol/assumptions.ts";
import type { AnyProtocol } from "../protocol/protocol.ts";
import type { WorldFault } from "../faults/fault.ts";
import type { Outcome } from "../runs/run.ts";
import { happeningNumbers, none } from "../trace/trace.ts";
import { type AfterSync, carryOut } from "./carry-out.ts";
import { commit } from "./commit.ts";
import { deliver } from "./deliver.ts";
import type { Entity, TimerSlot } from "./entity.ts";
import { type Kind, kinds } from "./event-queue.ts";
import { changesItsInput, handlerMissing, impure, placeOf } from "./handler-mistakes.ts";
import { microseconds } from "../protocol/delay.ts";
import type { ReadOptions } from "./options.ts";
import { omits, refusedByChecksum } from "./send.ts";
import { relay, suitsRelay } from "./relay.ts";
import type { SoFar } from "./simulate.ts";
import type { Slots } from "./slots.ts";
import { strike } from "./strike.ts";
import { World } from "./world.ts";

// An engine compiles a module's own constants into the code, but it looks up an imported one every time.
const { fault: faultKind, message: messageKind } = kinds;

/** One run, event by event. */
export class Simulation {
  private readonly protocol: AnyProtocol;
  private readonly world: World;
  private readonly end: number;
  /** The number of the event from which the run tries to relay messages. */
  private relaysAt: number;

  constructor(protocol: AnyProtocol, options: ReadOptions) {
    this.protocol = protocol;
    this.world = new World(protocol, options);
    this.end = microseconds(options.untilMs);
    this.relaysAt = suitsRelay(this.world) ? this.world.checkedSteps : Infinity;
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
        const slot = queue.pop(end);
        if (slot < 0) return false;
        this.step(queue.popped, (world.slot = slot));
        if (adversary.isWatching) this.strikeDueFaults();
        else if (metrics.events >= this.relaysAt) this.relaysAt = relay(world, limit, end);
      }
      return metrics.events >= events;
    } catch (error) {
      if (changesItsInput(error)) throw impure(error, this.handlerOf(world.slot));
      throw withMissingAssumptions(error, this.protocol, this.world.options);
    }
  }

  /** Names the handler that was called for the event in this slot, for error messages. */
  private handlerOf(slot: number): string {
    const { queue, entities } = this.world;
    const { record, name } = entities[queue.popped.target(slot)] ?? entities[0]!;
    const payload = queue.popped.payload(slot);
    const kind = queue.popped.kind(slot);
    if (kind === kinds.message)
      return placeOf(record, `onMessage.${(payload as { type: string }).type}`, name);
    if (kind === kinds.timer) return placeOf(record, `onTimer.${(payload as TimerSlot).name}`, name);
    return `A handler of "${record.name}"`;
  }

  /** Processes the event in this slot. Most events are messages for an entity that can take them at once. */
  private step(slots: Slots, slot: number): void {
    const { world } = this;
    const now = (world.now = slots.time(slot));
    const kind = slots.kind(slot) as Kind;
    const payload = slots.payload(slot);
    if (kind === faultKind) return strike(world, payload as WorldFault, this.restart);
    const entity = world.entities[slots.target(slot)]!;
    const source = slots.source(slot);
    const record = slots.record(slot);
    if (kind === messageKind && entity.busyUntil <= now && !entity.isDown && entity.omissions === null)
      deliver(world, entity, source, record, payload);
    else this.process(entity, kind, source, slots.index(slot), record, payload);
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
    if (entity.isDown || entity.busyUntil > this.world.now) {
      if (this.postpone(entity, kind, source, index, record, payload)) return;
    }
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

  /** Returns true if the entity cannot process the event now. A crashed entity never will; a busy one does so later. */
  private postpone(
    entity: Entity,
    kind: Kind,
    source: number,
    index: number,
    record: number,
    payload: unknown,
  ): boolean {
    if (entity.isDown) {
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
