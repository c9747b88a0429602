import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Execution } from "../trace/execution.ts";
import { executions, small } from "./fixtures/executions.ts";
import { toShiViz, vectorClocks } from "./shi-viz.ts";

/** Whether one event happened before another, found by a simple and slow search. */
function happenedBefore({ events, envelopes }: Execution): (a: number, b: number) => boolean {
  const past: Set<number>[] = [];
  events.forEach((event, i) => {
    const previous = events.findLastIndex((other, j) => j < i && other.node === event.node);
    const causes = [previous, event.envelope === undefined ? -1 : envelopes[event.envelope]!.sentBy].filter(
      (j) => j >= 0,
    );
    past.push(new Set(causes.flatMap((j) => [j, ...past[j]!])));
  });
  return (a, b) => past[b]!.has(a);
}

describe("vector clocks", () => {
  it("order two events exactly if one happened before the other", async () => {
    await fc.assert(
      fc.property(executions, (execution) => {
        const clocks = vectorClocks(execution);
        const isBefore = happenedBefore(execution);
        const isAtMost = (a: number, b: number) =>
          clocks[a]!.every((time, node) => time <= clocks[b]![node]!);
        for (let a = 0; a < clocks.length; a++)
          for (let b = 0; b < clocks.length; b++) if (a !== b) expect(isAtMost(a, b)).toBe(isBefore(a, b));
      }),
    );
  });
});

describe("a log for ShiViz", () => {
  it("has two lines per event: a description, then the node and its vector clock", () => {
    expect(toShiViz(small)).toBe(
      [
        "0.000 ms starts",
        'A {"A":1}',
        "0.000 ms starts",
        'B {"B":1}',
        "0.000 ms starts",
        'c1 {"c1":1}',
        '5.000 ms receives "bare" from c1',
        'A {"A":2,"c1":1}',
        "5.000 ms timer again",
        'A {"A":3,"c1":1}',
        '12.345 ms receives Tell {"round":1} from A',
        'B {"A":3,"B":2,"c1":1}',
        "14.000 ms has written to disk",
        'B {"A":3,"B":3,"c1":1}',
        "20.000 ms pauses",
        'B {"A":3,"B":4,"c1":1}',
        "21.000 ms crashes",
        'A {"A":4,"c1":1}',
        "30.000 ms restarts",
        'A {"A":5,"c1":1}',
        "",
      ].join("\n"),
    );
  });

  it("matches ShiViz's default expression for any names of nodes and messages", async () => {
    const line = /(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g;
    await fc.assert(
      fc.property(executions, (execution) => {
        const found = [...toShiViz(execution).trim().matchAll(line)].map(({ groups }) => groups!);
        expect(found).toHaveLength(execution.events.length);
        const hosts = [...new Set(found.map(({ host }) => host))];
        expect(hosts).toHaveLength(new Set(execution.events.map(({ node }) => node)).size);
        const times = new Map<string, number>();
        for (const { host, clock } of found) {
          const own = (JSON.parse(clock!) as Record<string, number>)[host!];
          expect(own).toBe((times.get(host!) ?? 0) + 1); // ShiViz requires that a node counts its events 1, 2, 3, ...
          times.set(host!, own!);
        }
      }),
    );
  });
});
