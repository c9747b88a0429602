import { draw, stream } from "../chance/random.ts";
import { isMessageFault, isWorldFault } from "../faults/fault.ts";
import { microseconds } from "../protocol/delay.ts";
import type { Tagged } from "../protocol/protocol.ts";
import { none } from "../trace/trace.ts";
import { Mistake } from "../values/mistake.ts";
import type { Entity } from "./entity.ts";
import { kinds } from "./event-queue.ts";
import { type Link, lost, type Route } from "./network.ts";
import type { World } from "./world.ts";

/** Replaces a corrupted message whose checksum does not match. */
export const refusedByChecksum = Symbol("refused by checksum");

/** Sends a message at the time `at`, on behalf of the event with the number `event`. */
export function send(
  world: World,
  entity: Entity,
  to: number,
  message: unknown,
  event: number,
  at: number,
): void {
  if (world.checksSends && !isAllowed(world, entity, to, message, event)) return;
  const { network, trace, queue } = world;
  const { place } = entity;
  const link = network.link(place, to);
  const index = link.sent++;
  if (world.options.interceptor) intercept(world, link, message as Tagged, at);
  const drawn = network.arrival.drawn(at, link.delay, index);
  world.metrics.sent++;
  const route: Route = { index, arrivesAt: drawn, copyArrivesAt: lost, message, isCorrupted: false };
  network.disturb(route, link, at);
  if (omits(world, entity, "sends", to, index)) route.arrivesAt = route.copyArrivesAt = lost;
  const { arrivesAt, copyArrivesAt } = route;
  const record = trace?.envelopes.add(to, 0, event, arrivesAt, route.message) ?? none;
  if (arrivesAt === lost) world.metrics.lost++;
  else queue.push(arrivesAt, to, place, 2 * index, kinds.message, record, arriving(world, route));
  if (copyArrivesAt === lost) return;
  const copy = trace?.envelopes.add(to, 1, event, copyArrivesAt, message) ?? none;
  queue.push(copyArrivesAt, to, place, 2 * index + 1, kinds.message, copy, message);
}

function intercept(world: World, link: Link, message: Tagged, at: number): void {
  const sent = { from: link.from, to: link.to, nth: link.sent, atMs: at / 1_000, message };
  for (const fault of world.options.interceptor!.onSend(sent)) {
    if (isMessageFault(fault)) world.network.addFault(link, fault);
    else if (isWorldFault(fault) && "atMs" in fault.on) world.schedule(fault, microseconds(fault.on.atMs));
  }
}

const arriving = (world: World, { isCorrupted, message }: Route): unknown =>
  isCorrupted && world.options.model.links.checksum ? refusedByChecksum : message;

/** Throws if there is no link. Returns false if a signature is forged, and reports it. */
function isAllowed(world: World, entity: Entity, to: number, message: unknown, event: number): boolean {
  if (world.options.model.topology) requireLink(world, entity, to);
  const signature = entity.isByzantine ? world.coalition?.forgeryIn(message) : null;
  if (signature) world.forgeries.push({ event, node: entity.name, signature });
  return !signature;
}

/** Whether an omission-faulty entity drops this message. */
export function omits(
  world: World,
  entity: Entity,
  of: "sends" | "receives",
  other: number,
  index: number,
): boolean {
  if (entity.omissions === null) return false;
  const inForce = entity.omissions.filter(
    (omission) => omission.until > world.now && (omission.of === of || omission.of === "both"),
  );
  if (inForce.length === 0) return false;
  const chance = stream(world.options.seed, "omission", of, entity.name, world.entities[other]!.name);
  return inForce.some(({ probability }) => draw(chance, index) < probability);
}

function requireLink(world: World, entity: Entity, to: number): void {
  const target = world.entities[to]!;
  const isLinked =
    to === entity.place ||
    entity.isClient ||
    target.isClient ||
    entity.context.neighbors.includes(target.name);
  if (!isLinked)
    throw new Mistake(
      `${entity.name} sent a message to ${target.name}, but the topology has no such link: its neighbors are ${entity.context.neighbors.join(", ") || "none"}.`,
    );
}
