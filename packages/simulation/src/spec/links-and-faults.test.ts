import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Execution, executionOf, type Links, Mistake, type Run } from "../index.ts";
import { systemModel, type SystemModel } from "../index.ts";
import { models, type RandomWorld, runOf, worlds } from "./fixtures/random-worlds.ts";

const numRuns = deep(50, 1_200);

/** Checks the runs of random worlds. `assertion` returns how many items it checked, so that an empty check fails. */
async function inRandomWorlds(
  assertion: (execution: Execution, run: Run) => number,
  under?: fc.Arbitrary<SystemModel>,
): Promise<void> {
  let looked = 0;
  await fc.assert(
    fc.property(worlds(under), (world) => {
      const run = runOf(world);
      looked += assertion(executionOf(run), run);
    }),
    { numRuns },
  );
  expect(looked).toBeGreaterThan(numRuns);
  covered({ seeds: numRuns });
}

const withLinks = (change: Partial<Links>) =>
  models.map((model) => systemModel({ ...model, links: { ...model.links, ...change } }));

describe("in any world", () => {
  it("L2 FIFO links keep the order", async () => {
    await inRandomWorlds(
      ({ envelopes }) => {
        const latest = new Map<string, { arrivesAt: number; deliveredBy: number }>();
        const overtaking = envelopes.filter(({ from, to, arrivesAt, deliveredBy }) => {
          const last = latest.get(`${from} to ${to}`) ?? { arrivesAt: 0, deliveredBy: -1 };
          latest.set(`${from} to ${to}`, {
            arrivesAt: arrivesAt ?? last.arrivesAt,
            deliveredBy: deliveredBy ?? last.deliveredBy,
          });
          return !((arrivesAt ?? Infinity) >= last.arrivesAt && (deliveredBy ?? Infinity) > last.deliveredBy);
        });
        expect(overtaking).toEqual([]);
        return envelopes.length;
      },
      withLinks({ fifo: true }),
    );
  });

  it("L9 a message sent at t arrives by max(t, GST) + delta, or within the fairness bound", async () => {
    await inRandomWorlds(({ envelopes, events }, { options: { model } }) => {
      const { timing } = model;
      const latest = (sentAt: number) => {
        if (timing.kind === "asynchronous") return sentAt + 1_000 * timing.fairMs;
        const deltaMs = timing.kind === "unknownBounds" ? timing.deltaMs[1] : timing.deltaMs;
        const gstMs = timing.kind === "partiallySynchronous" && timing.of !== "nodes" ? timing.gstMs : 0;
        return Math.max(sentAt, 1_000 * gstMs) + 1_000 * deltaMs;
      };
      const arriving = envelopes.filter(({ arrivesAt }) => arrivesAt !== null);
      const isInTime = ({ sentAt, arrivesAt, deliveredBy }: (typeof envelopes)[number]) =>
        arrivesAt! > sentAt &&
        arrivesAt! <= latest(sentAt) &&
        (deliveredBy === null || events[deliveredBy]!.at >= arrivesAt!);
      expect(arriving.filter((envelope) => !isInTime(envelope))).toEqual([]);
      return arriving.length;
    });
  });

  it("F10 a crashed node receives nothing, and no timer that was set before the crash fires", async () => {
    let crashes = 0;
    await inRandomWorlds(({ nodes, events, timers }) => {
      const isDown = nodes.map(() => false);
      const life = nodes.map(() => 0);
      const impossible: number[] = [];
      const lifeAt = events.map(({ node, kind }, event) => {
        if (isDown[node] !== (kind === "restart")) impossible.push(event);
        isDown[node] = kind === "crash";
        if (kind === "crash") crashes++;
        return kind === "restart" ? ++life[node]! : life[node]!;
      });
      expect(impossible).toEqual([]);
      expect(
        timers.filter(({ firedBy, setBy }) => firedBy !== null && lifeAt[firedBy] !== lifeAt[setBy]),
      ).toEqual([]);
      return events.length;
    });
    expect(crashes).toBeGreaterThan(numRuns / 15);
  });
});

/** The number of faulty nodes in a run. If nodes come back, it is the largest number that were down at once. */
function faulty(run: Run): number {
  const { events, nodes } = executionOf(run);
  const down = new Set<string>();
  let most = 0;
  for (const { node, kind } of events) {
    if (kind === "crash") down.add(nodes[node]!);
    if (kind === "restart") down.delete(nodes[node]!);
    most = Math.max(most, down.size);
  }
  const omitting = run.options.faults.flatMap((fault) => (fault.kind === "omit" ? [String(fault.node)] : []));
  return Math.max(most, new Set([...down, ...omitting]).size);
}

function runOrMistake(world: RandomWorld): Run | Mistake {
  try {
    return runOf(world);
  } catch (error) {
    if (error instanceof Mistake) return error;
    throw error;
  }
}

describe("a fault plan that was drawn for another model", () => {
  it("F9 is refused with a message that names the assumption, or stays within the bound f", async () => {
    const seen = { refused: 0, run: 0 };
    await fc.assert(
      fc.property(worlds(), models, (world, model) => {
        const { clocks } = world.options.model; // the protocol may read them
        const { workload: _, ...options } = world.options;
        const run = runOrMistake({ ...world, options: { ...options, model: { ...model, clocks } } });
        if (run instanceof Mistake) {
          expect(run.message).toMatch(
            /^(the .+ is one too many\. )?(The model|In this model)[^\n]+ (Choose|Raise|To see) /,
          );
          seen.refused++;
        } else {
          expect(faulty(run)).toBeLessThanOrEqual(model.failures.kind === "none" ? 0 : model.failures.f);
          seen.run += options.faults?.length ?? 0;
        }
      }),
      { numRuns },
    );
    expect(seen.refused).toBeGreaterThan(numRuns / 20);
    expect(seen.run).toBeGreaterThan(numRuns / 2);
    covered({ seeds: numRuns });
  });
});
