import type { WorldFault } from "../faults/fault.ts";
import { microseconds } from "../protocol/delay.ts";
import { happeningNumbers, none } from "../trace/trace.ts";
import type { Entity } from "./entity.ts";
import { kinds } from "./event-queue.ts";
import type { World } from "./world.ts";

/** Applies a fault. Nothing happens if it has no effect, such as the crash of a node that is already down. */
export function strike(world: World, fault: WorldFault, restart: (entity: Entity) => void): void {
  const { adversary, network, now } = world;
  switch (fault.kind) {
    case "partition": {
      const cut = adversary.resolve(fault.cut, world.views(), (node) => network.cuts.allBut(node));
      if (!cut) return;
      world.recordFault(fault, none, { ...fault, cut });
      return network.cuts.add(cut, now, fault.forMs === null ? Infinity : now + microseconds(fault.forMs));
    }
    case "heal":
      if (network.cuts.areOpen) world.recordFault(fault, none);
      else world.struck.add(fault, now); // the network already works, as the fault asks
      return fault.between ? network.cuts.healLink(fault.between, now) : network.cuts.heal(now);
  }
  const name = adversary.pick(fault.node, world.views());
  const entity = name === null ? undefined : world.entities[world.places.get(name) ?? none];
  if (!entity) return;
  switch (fault.kind) {
    case "crash":
      if (entity.isDown) return world.struck.add(fault, now); // the node is already down, as the fault asks
      adversary.admit(fault, entity.name, world.down);
      world.recordFault(fault, entity.place);
      return halt(world, entity, fault.disk);
    case "restart":
      if (!entity.isDown) return;
      world.recordFault(fault, entity.place);
      return restart(entity);
    case "pause":
      if (entity.isDown) return;
      world.recordFault(fault, entity.place);
      entity.busyUntil = Math.max(entity.busyUntil, now + microseconds(fault.forMs));
      return recordWithoutHandler(world, entity, happeningNumbers.pause);
    case "omit":
      adversary.admit(fault, entity.name, world.down);
      world.recordFault(fault, entity.place);
      entity.omissions = [
        ...(entity.omissions ?? []),
        {
          of: fault.of,
          probability: fault.probability,
          until: fault.forMs === null ? Infinity : now + microseconds(fault.forMs),
        },
      ];
      return;
    case "skew":
      world.recordFault(fault, entity.place);
      return entity.clock.skew(fault.byMs, now, !fault.outsideModel);
    case "corruptDisk":
      if (entity.disk) world.recordFault(fault, entity.place);
      return entity.disk?.corrupt(fault.field);
    case "lieAboutSync":
      if (entity.disk) world.recordFault(fault, entity.place);
      return entity.disk?.lie(fault.forMs === null ? Infinity : now + microseconds(fault.forMs));
  }
}

/** Crashes a node: clears its timers, drops its waiting messages, and leaves on its disk what a crash leaves. */
export function halt(world: World, entity: Entity, disk: "any" | "synced" | "latest"): void {
  entity.isDown = true;
  entity.life++;
  for (const timer of entity.timers.values()) timer.inForce = none;
  for (const { kind, record } of entity.waiting)
    if (kind === kinds.message) world.trace?.envelopes.settle(record, "to-crashed");
  world.live?.connections?.crash(entity);
  entity.waiting = [];
  entity.busyUntil = 0;
  entity.disk?.crash(disk);
  recordWithoutHandler(world, entity, happeningNumbers.crash);
}

/** No handler runs in such an event, but properties do, and they may print or throw. */
function recordWithoutHandler(world: World, entity: Entity, happening: number): void {
  world.begin(entity, happening, none, null);
  world.record(entity, happening, none, null);
  world.step.end();
}
