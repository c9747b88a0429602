import { covered, deep } from "@lightcone/config/covered";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { draw, stream } from "../chance/random.ts";
import { EventQueue, type Kind, kinds } from "./event-queue.ts";

type Pending = { time: number; target: number; source: number; index: number };

const pending = fc.record({
  time: fc.nat({ max: 5 }), //   few values, so that ties are frequent
  target: fc.nat({ max: 2 }),
  source: fc.integer({ min: -1, max: 2 }),
  index: fc.nat(),
});

const inOrder = (a: Pending, b: Pending) =>
  a.time - b.time || a.target - b.target || a.source - b.source || a.index - b.index;

const popped = (queue: EventQueue): Pending => {
  const slot = queue.pop(Infinity);
  const slots = queue.popped;
  return {
    time: slots.time(slot),
    target: slots.target(slot),
    source: slots.source(slot),
    index: slots.index(slot),
  };
};

describe("EventQueue", () => {
  it("pops by time, then target, source and index", () => {
    fc.assert(
      fc.property(fc.array(pending, { maxLength: 400 }), (list) => {
        const queue = new EventQueue();
        for (const { time, target, source, index } of list)
          queue.push(time, target, source, index, kinds.message, 0, null);
        expect(list.map(() => popped(queue))).toEqual([...list].sort(inOrder));
        expect(queue.pop(Infinity)).toBe(-1);
      }),
    );
  });

  it("reuses slots while pushes and pops alternate, and keeps each payload with its event", () => {
    fc.assert(
      fc.property(fc.array(fc.option(pending, { freq: 2 }), { maxLength: 500 }), (commands) => {
        const queue = new EventQueue();
        const model: (Pending & { payload: number })[] = [];
        commands.forEach((command, payload) => {
          if (command) {
            queue.push(command.time, command.target, command.source, payload, kinds.timer, payload, payload);
            model.push({ ...command, index: payload, payload });
          } else if (model.length > 0) {
            model.sort(inOrder);
            const slot = queue.pop(Infinity);
            expect([queue.popped.payload(slot), queue.popped.record(slot)]).toEqual([
              model[0]!.payload,
              model[0]!.payload,
            ]);
            model.shift();
          }
          expect(queue.size).toBe(model.length);
        });
      }),
    );
  });
});

/** Returns uniform draws from [0, 1). */
type Random = () => number;
const below = (limit: number, random: Random) => Math.floor(limit * random());

/** Each load draws the delay of an event in microseconds. */
const loads: Record<string, (random: Random, pushes: number) => number> = {
  "uniform delays": (random) => 1 + below(10_000, random),
  "delays of minutes": (random) => below(1e9, random),
  "rounds in lockstep": () => 1_000,
  "a single instant": () => 0,
  "a few instants": (random) => below(3, random),
  "a heavy tail": (random) => Math.floor(500 / (1 - random())),
  "far timers among messages": (random) => below(random() < 0.1 ? 1e12 : 1_000, random),
  "times of every magnitude": (random) => 2 ** below(1_000, random),
  "times beyond exact integers": (random, pushes) => (pushes < 50 ? 2 ** 53 - 9_000 : below(5_000, random)),
  "infinite times": (random) => (random() < 0.3 ? Infinity : below(1_000, random)),
  "a burst among far timers": (random, pushes) => below(pushes < 7_000 ? 1e9 : 1e4, random),
  "fractions of a microsecond": (random) => 5 * random(),
  "a pace that keeps changing": (random, pushes) => below(1_000 ** ((pushes >> 11) % 4), random),
};

/** Pushes and pops at random until the queue has each of these sizes in turn, and compares it with a sorted list. */
function compareWithList(load: (typeof loads)[string], sizes: readonly number[], seed: number): void {
  const chance = stream(seed, "queue");
  let draws = 0;
  const random = () => draw(chance, draws++);
  const queue = new EventQueue();
  const latestFirst: (Pending & { kind: Kind; record: number })[] = [];
  let [pushes, now] = [0, 0];

  const push = () => {
    const event = {
      time: now + load(random, pushes),
      target: below(4, random) - 1,
      source: below(4, random) - 1,
      index: below(4, random) * 2 ** 32 + pushes,
      kind: below(6, random) as Kind,
      record: pushes++,
    };
    queue.push(event.time, event.target, event.source, event.index, event.kind, event.record, event);
    let [low, high] = [0, latestFirst.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (inOrder(latestFirst[middle]!, event) > 0) low = middle + 1;
      else high = middle;
    }
    latestFirst.splice(low, 0, event);
  };

  const pop = () => {
    const event = latestFirst.pop()!;
    const slot = queue.pop((now = event.time));
    const columns = ["time", "target", "source", "index", "kind", "record"] as const;
    const isSame =
      queue.popped.payload(slot) === event &&
      columns.every((name) => queue.popped[name](slot) === event[name]);
    if (!isSame) expect.fail(`Seed ${seed}: expected ${JSON.stringify(event)}.`);
  };

  for (const size of sizes) {
    while (latestFirst.length !== size) {
      if (latestFirst.length === 0 || random() < (latestFirst.length < size ? 0.7 : 0.3)) push();
      else pop();
      const nextTime = latestFirst.at(-1)?.time ?? Infinity;
      if (
        queue.size !== latestFirst.length ||
        (random() < 0.5 && queue.pop(Math.min(nextTime / 2, 2 ** 60) - 1) !== -1)
      )
        expect.fail(`Seed ${seed}: expected ${latestFirst.length} events from the time ${nextTime} on.`);
    }
  }
}

describe("EventQueue, while it grows to thousands of events and shrinks again", () => {
  it.each(Object.entries(loads))("agrees with a sorted list under %s", (_, load) => {
    const seeds = deep(1, 4);
    const small = Array.from({ length: 40 }, (_, i) => (i % 2 === 0 ? 30 : 3));
    for (let seed = 0; seed < seeds; seed++)
      compareWithList(load, [...small, 6_000, 1_500, 4_500, 0, 100, 0], seed);
    covered({ seeds });
  });
});
