import type { Request } from "../clients/client.ts";
import type { Effect } from "../protocol/effects.ts";
import type { MessageContext, Tagged } from "../protocol/protocol.ts";
import { happeningNumbers } from "../trace/trace.ts";
import { commit, isChecked } from "./commit.ts";
import { AskingContext, DeliveryContext } from "./contexts.ts";
import type { Entity } from "./entity.ts";
import { handlerMissing, unknownNode } from "./handler-mistakes.ts";
import { refusedByChecksum, send } from "./send.ts";
import type { World } from "./world.ts";

const { message: asMessage } = happeningNumbers;

/**
 * Hands a message to its handler and applies the result. The most frequent step answers with one message. This function
 * applies such a step itself, so an engine that inlines the handler need not allocate the list and the effect.
 * That is also why checked steps call the handler in another place.
 */
export function deliver(world: World, entity: Entity, from: number, record: number, payload: unknown): void {
  // With `typeof` first, the engine compares identities instead of calling its general comparison.
  if (typeof payload === "symbol" && payload === refusedByChecksum)
    return world.trace?.envelopes.settle(record, "corrupted");
  const message = payload as Tagged;
  world.metrics.delivered++;
  entity.lastSender = from;
  if (entity.isByzantine) world.coalition?.learn(message);
  const { type } = message;
  const handler = entity.record.onMessage[type];
  if (handler === undefined)
    return commit(world, entity, asMessage, record, message, type, handleOther(world, entity, from, message));
  const state = entity.state as never;
  const context = entity.messageContexts[from] ?? addContext(world, entity, from);
  if (entity.hasComplexSteps || isChecked(world))
    return commit(world, entity, asMessage, record, message, type, handler(state, message as never, context));
  const result: readonly unknown[] = handler(state, message as never, context);
  if (!Array.isArray(result) || result.length !== 2 || (result[1] as Effect | undefined)?.type !== "send")
    return commit(world, entity, asMessage, record, message, type, result);
  const effect = result[1] as Extract<Effect, { type: "send" }>;
  entity.steps++;
  entity.state = result[0];
  const event = world.record(entity, asMessage, record, message);
  const to = world.receiver(entity, effect.to) ?? unknownNode(effect.to, type, world.options.nodes);
  send(world, entity, to, effect.message, event, world.now);
}

/** Handles a message that has no handler in `onMessage`. */
function handleOther(world: World, entity: Entity, from: number, message: Tagged): readonly unknown[] {
  const { record, state } = entity;
  const sender = world.entities[from]!;
  if (message.type === "Request" && record.onRequest && sender.isClient) {
    const known = (entity.requestContexts[from] ??= new AskingContext(entity.surroundings, sender.name));
    return record.onRequest(state as never, message as Request, known);
  }
  if (world.knownMessages?.has(message.type)) return [state];
  return handlerMissing(record, "onMessage", message.type);
}

const addContext = (world: World, entity: Entity, from: number): MessageContext =>
  (entity.messageContexts[from] = new DeliveryContext(entity.surroundings, world.entities[from]!.name));
