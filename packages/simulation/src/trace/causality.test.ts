import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { executions, small } from "../exports/fixtures/executions.ts";
import { runOf, worlds } from "../spec/fixtures/random-worlds.ts";
import { causalFuture, causalPast, happensBefore, lightCone } from "./causality.ts";
import type { Execution } from "./execution.ts";
import { executionOf } from "./execution-of.ts";

/** Happens-before by its definition, in cubic time: the transitive closure of program order and messages. */
function closure({ events, envelopes }: Execution): boolean[][] {
  const before = events.map((a, i) =>
    events.map(
      (b, j) =>
        i === j ||
        (a.node === b.node && i < j) ||
        envelopes.some(({ sentBy, deliveredBy }) => sentBy === i && deliveredBy === j),
    ),
  );
  events.forEach((_, via) => {
    events.forEach((_, from) => {
      events.forEach((_, to) => {
        if (before[from]![via]! && before[via]![to]!) before[from]![to] = true;
      });
    });
  });
  return before;
}

/**
 * The vector clock of each event (Fidge 1988, Mattern 1989): for each node, the number of its events that can have
 * influenced this one.
 */
function vectorClocks({ nodes, events, envelopes }: Execution): number[][] {
  const current = nodes.map(() => nodes.map(() => 0));
  const clocks: number[][] = [];
  for (const { node, envelope } of events) {
    const sent = envelope === undefined ? null : clocks[envelopes[envelope]!.sentBy]!;
    const own = current[node]!.map((count, i) => Math.max(count, sent?.[i] ?? 0));
    own[node]!++;
    current[node] = own;
    clocks.push(own);
  }
  return clocks;
}
const isLess = (a: readonly number[], b: readonly number[]) =>
  a.every((count, i) => count <= b[i]!) && a.some((count, i) => count < b[i]!);

const sorted = (set: ReadonlySet<number>) => [...set].sort((a, b) => a - b);
const executionsAndEvents = executions.chain((execution) =>
  fc.record({ execution: fc.constant(execution), event: fc.nat(execution.events.length - 1) }),
);
/** The first events of random runs. */
const begun = worlds().map((world) => executionOf(runOf(world), { limit: 50 }));
const numRuns = deep(25, 600);

/** Calls `assertion` for every pair of events of many runs. */
async function inAllPairs(assertion: (execution: Execution, a: number, b: number) => void): Promise<void> {
  let pairs = 0;
  await fc.assert(
    fc.property(begun, (execution) => {
      execution.events.forEach((_, a) => {
        execution.events.forEach((_, b) => {
          pairs++;
          assertion(execution, a, b);
        });
      });
    }),
    { numRuns },
  );
  expect(pairs).toBeGreaterThan(100 * numRuns);
  covered({ seeds: numRuns });
}

describe("happens-before", () => {
  it("H1 is a strict partial order", async () => {
    await fc.assert(
      fc.property(executions, (execution) => {
        const all = execution.events.map((_, event) => event);
        const before = all.map((a) => all.map((b) => happensBefore(execution, a, b)));
        for (const a of all) {
          expect(before[a]![a]).toBe(false);
          for (const b of all) {
            if (!before[a]![b]) continue;
            expect(before[b]![a]).toBe(false);
            for (const c of all) if (before[b]![c]) expect(before[a]![c]).toBe(true);
          }
        }
      }),
    );
  });

  it("H2 agrees with vector clocks: an event is before another if its clock is less", async () => {
    const known = new WeakMap<Execution, number[][]>();
    await inAllPairs((execution, a, b) => {
      const clocks = known.get(execution) ?? vectorClocks(execution);
      known.set(execution, clocks);
      if (happensBefore(execution, a, b) !== isLess(clocks[a]!, clocks[b]!)) expect([a, b]).toEqual([]);
    });
  });

  it("H3 orders all events of one node", async () => {
    let pairs = 0;
    await inAllPairs((execution, a, b) => {
      if (execution.events[a]!.node !== execution.events[b]!.node) return;
      pairs++;
      if (happensBefore(execution, a, b) !== a < b) expect([a, b]).toEqual([]);
    });
    expect(pairs).toBeGreaterThan(20 * numRuns);
  });

  it("H4 holds in neither direction exactly if two events are concurrent", async () => {
    let concurrent = 0;
    await inAllPairs((execution, a, b) => {
      const { past, future } = lightCone(execution, a);
      const isConcurrent = !past.has(b) && !future.has(b);
      const isOrdered = a === b || happensBefore(execution, a, b) || happensBefore(execution, b, a);
      if (isConcurrent === isOrdered) expect([a, b]).toEqual([]);
      if (isConcurrent) concurrent++;
    });
    expect(concurrent).toBeGreaterThan(100 * numRuns);
  });
});

describe("the light cone of an event", () => {
  it("H5 contains everything that happens before or after it", async () => {
    await fc.assert(
      fc.property(executions, (execution) => {
        const before = closure(execution);
        execution.events.forEach((_, event) => {
          const past = execution.events.flatMap((_, other) => (before[other]![event]! ? [other] : []));
          const future = execution.events.flatMap((_, other) => (before[event]![other]! ? [other] : []));
          expect(sorted(causalPast(execution, event))).toEqual(past);
          expect(sorted(causalFuture(execution, event))).toEqual(future);
        });
      }),
    );
  });

  it("has a past and a future that share only the event itself", async () => {
    await fc.assert(
      fc.property(executionsAndEvents, ({ execution, event }) => {
        const { past, future } = lightCone(execution, event);
        expect([...past].filter((other) => future.has(other))).toEqual([event]);
      }),
    );
  });

  it("leaves out the effects of messages that were lost or reached a crashed node", () => {
    // The client's request makes A tell B. The first message is lost, the second arrives, and B's answer finds A crashed.
    const startA = 0;
    const startB = 1;
    const request = 2;
    const asked = 3;
    const again = 4;
    const told = 5;
    const synced = 6;
    const crashed = 8;
    expect(sorted(causalPast(small, told))).toEqual([startA, startB, request, asked, again, told]);
    expect(sorted(causalFuture(small, startB))).toEqual([startB, told, synced, 7]);
    expect(happensBefore(small, request, crashed)).toBe(true);
    expect([happensBefore(small, told, crashed), happensBefore(small, crashed, told)]).toEqual([
      false,
      false,
    ]);
  });

  it("refuses an event that does not exist", () => {
    const sentence = "There is no event 99: the execution has 10 events, counted from 0.";
    expect(() => causalPast(small, 99)).toThrow(new RangeError(sentence));
    expect(() => happensBefore(small, 99, 0)).toThrow(new RangeError(sentence));
    expect(() => happensBefore(small, 0, 99)).toThrow(new RangeError(sentence));
    expect(() => causalFuture(small, -1)).toThrow("There is no event -1");
  });
});
