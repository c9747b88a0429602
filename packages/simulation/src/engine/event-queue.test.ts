import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EventQueue, kinds } from "./event-queue.ts";

type Pending = { time: number; target: number; source: number; index: number };

const pending = fc.record({
  time: fc.constantFrom(0, 0.5, 1, 2, 2 ** 53, Infinity), //   few values, so that ties are frequent
  target: fc.nat({ max: 2 }),
  source: fc.integer({ min: -1, max: 2 }),
  index: fc.nat(),
});

const inOrder = (a: Pending, b: Pending) =>
  a.time - b.time || a.target - b.target || a.source - b.source || a.index - b.index;

describe("EventQueue", () => {
  it("pops by time, then target, source and index", async () => {
    await fc.assert(
      fc.property(fc.array(pending, { maxLength: 400 }), (list) => {
        const queue = new EventQueue();
        for (const { time, target, source, index } of list)
          queue.push(time, target, source, index, kinds.message, 0, null);
        expect(list.map(() => queue.pop(Infinity))).toMatchObject(list.toSorted(inOrder));
        expect(queue.pop(Infinity)).toBeNull();
      }),
    );
  });

  it("stays in order while pushes and pops alternate, and keeps each payload with its event", async () => {
    await fc.assert(
      fc.property(fc.array(fc.option(pending, { freq: 2 }), { maxLength: 500 }), (commands) => {
        const queue = new EventQueue();
        const model: (Pending & { payload: number })[] = [];
        commands.forEach((command, payload) => {
          if (command) {
            queue.push(command.time, command.target, command.source, payload, kinds.timer, payload, payload);
            model.push({ ...command, index: payload, payload });
          } else if (model.length > 0) {
            model.sort(inOrder);
            const first = model.shift()!;
            expect(queue.pop(Math.min(first.time, 9) - 0.25)).toBeNull();
            expect(queue.pop(first.time)).toMatchObject({ ...first, record: first.payload });
          }
          expect(queue.size).toBe(model.length);
        });
      }),
    );
  });
});
