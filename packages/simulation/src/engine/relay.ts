import type { Effect } from "../protocol/effects.ts";
import type { Tagged } from "../protocol/protocol.ts";
import { happeningNumbers, none, type Trace } from "../trace/trace.ts";
import { commit, nextCheckedStep } from "./commit.ts";
import { kinds } from "./event-queue.ts";
import { lost } from "./network.ts";
import type { World } from "./world.ts";

// An engine compiles a module's own constants into the code, but it looks up an imported one every time.
const { message: messageKind } = kinds;
const { message: asMessage } = happeningNumbers;

type Step = readonly unknown[];

/** An attempt pays if it relays this many events. After one that did not pay, the run takes some ordinary steps. */
const leastRelayed = 8;
const ordinarySteps = 128;

/** Whether the links of this run only delay messages. If the first node has complex steps, relaying is not worth a try. */
export const suitsRelay = ({ checksSends, network, entities }: World): boolean =>
  !checksSends && !network.hasLinkRules && !entities[0]!.hasComplexSteps;

/**
 * Delivers messages for as long as each step sends exactly one message, which takes over the slot of the delivered one.
 * It stops at `limit` events, at the time `end`, and before any event that needs more. The results are those of
 * `deliver` and `send`. The run must pass `suitsRelay`. Returns the number of the event from which to try again.
 */
export function relay(world: World, limit: number, end: number): number {
  const { queue, metrics, network } = world;
  const first = metrics.events;
  if (!queue.isOneTree || network.cuts.areOpen) return first + ordinarySteps;
  const last = Math.min(limit, nextCheckedStep(world));
  if (first >= last) return first;
  const other = passOn(world, first, last, end);
  const stop = metrics.events;
  queue.countMoves(stop - first, world.now);
  if (other !== null) commitFirst(world, other.result);
  return stop < Math.min(last, first + leastRelayed) ? stop + ordinarySteps : stop;
}

/** Removes the first event, a message whose handler has already run, and applies the handler's result. */
function commitFirst(world: World, result: Step): void {
  const { queue, metrics, slot } = world;
  const { slots } = queue;
  const entity = world.entities[slots.target(slot)]!;
  const message = slots.payload(slot) as Tagged;
  metrics.delivered++;
  entity.lastSender = slots.source(slot);
  queue.remove(slot);
  commit(world, entity, asMessage, slots.record(slot), message, message.type, result);
}

/**
 * Processes the events from the number `first` up to but not including `last`. Returns the result of a handler that did
 * something else; its event is still in the queue. This is one long function, because V8 inlines only a limited amount
 * of code, and the handler needs that room.
 */
function passOn(world: World, first: number, last: number, end: number): { result: Step } | null {
  const { queue, metrics, entities, network, trace, properties } = world;
  const { slots } = queue;
  const { arrival, links } = network;
  const addToTrace = trace === null ? null : addStep.bind(trace); // V8 does not inline a new bound function
  let other: { result: Step } | null = null;
  let event = first;
  for (; event < last; event++) {
    const slot = queue.first();
    const now = slots.time(slot);
    if (slots.kind(slot) !== messageKind || now > end) break;
    const place = slots.target(slot);
    const entity = entities[place]!;
    if (entity.hasComplexSteps || entity.isByzantine) break;
    if (entity.isDown || entity.busyUntil > now || entity.omissions !== null) break;
    const from = slots.source(slot);
    const message = slots.payload(slot) as Tagged;
    const handler = entity.record.onMessage[message.type];
    const context = entity.messageContexts[from];
    if (handler === undefined || context === undefined) break;

    world.now = now;
    world.slot = slot;
    const result: Step = handler(entity.state as never, message as never, context);
    const effect =
      Array.isArray(result) && result.length === 2 ? (result[1] as Effect | undefined) : undefined;
    if (effect?.type !== "send") {
      other = { result };
      break;
    }
    const to = context.from === effect.to ? from : world.places.get(effect.to);
    const link = to === undefined ? undefined : links[place * entities.length + to];
    if (link === undefined) {
      other = { result };
      break;
    }
    const index = link.sent;
    const time = arrival.drawn(now, link.delay, index);
    if (time === lost) {
      other = { result };
      break;
    }

    const state = (entity.state = result[0]);
    const answer = effect.message;
    entity.steps++;
    link.sent = index + 1;
    const record =
      addToTrace === null ? none : addToTrace(place, now, slots.record(slot), state, to!, time, answer);
    if (properties.isWatching) world.observe(entity, asMessage, event, message);
    slots.fill(slot, time, to!, place, 2 * index, messageKind, record, answer);
    queue.move(slot, time);
  }
  metrics.events = event;
  metrics.delivered += event - first;
  metrics.sent += event - first;
  return other;
}

/** Adds the delivery of an envelope and the message that it caused. Returns the number of the new envelope. */
function addStep(
  this: Trace,
  place: number,
  now: number,
  envelope: number,
  state: unknown,
  to: number,
  arrivesAt: number,
  message: unknown,
): number {
  const event = this.events.length;
  this.events.add(asMessage, place, now, envelope, state);
  return this.envelopes.add(to, 0, event, arrivesAt, message);
}
