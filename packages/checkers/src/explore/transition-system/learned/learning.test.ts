import { covered, deep } from "@lightcone/config/covered";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { exploreSpace } from "../../explore-space.ts";
import { explore } from "../../explore.ts";
import { alternatingBit } from "../../fixtures/tla-examples/alternating-bit.ts";
import { asynchronousTermination } from "../../fixtures/tla-examples/asynchronous-termination.ts";
import { changRoberts } from "../../fixtures/tla-examples/chang-roberts.ts";
import { coffeeCan } from "../../fixtures/tla-examples/coffee-can.ts";
import { ewd840 } from "../../fixtures/tla-examples/ewd-840.ts";
import { prisoners } from "../../fixtures/tla-examples/prisoners.ts";
import { simpleAllocator } from "../../fixtures/tla-examples/simple-allocator.ts";
import { teachingConcurrency } from "../../fixtures/tla-examples/teaching-concurrency.ts";
import { voting } from "../../fixtures/tla-examples/voting.ts";
import { type Tricky, tricks, trickySystem } from "../../fixtures/tricky-systems.ts";
import { twoPhaseCommit, type TwoPhaseState } from "../../fixtures/two-phase-commit.ts";
import type { SearchOptions } from "../../options.ts";
import { systemTask } from "../explore-system.ts";
import { SystemSpace } from "../system-space.ts";
import type { TransitionSystem } from "../transition-system.ts";
import { LearningSpace } from "./learning-space.ts";
import { Payoff } from "./payoff.ts";

/** Learns from the first state on, whatever it costs, but pauses at every other `period` of states. */
class Eager extends Payoff {
  private readonly period: number;
  private seen = 0;
  hits = 0;

  constructor(period = Infinity) {
    super(Infinity);
    this.period = period;
  }

  override countState(): void {
    this.seen++;
  }

  override countHit(): void {
    this.hits++;
  }

  override allowsProbes(): boolean {
    return Math.floor(this.seen / this.period) % 2 === 0;
  }

  override allowsConversion(): boolean {
    return this.allowsProbes();
  }
}

type Setting<State> = SearchOptions & {
  readonly within?: (state: State) => boolean;
  readonly period?: number;
  /** A property lists the states, unless this is false. It reads every field. */
  readonly listsStates?: boolean;
};

/**
 * Expects the same states in the same order, and the same result or error, with and without learning. Returns the number
 * of states that leaves served.
 */
function compare<State>(given: TransitionSystem<State>, setting: Setting<State> = {}): number {
  const { within = null, period, listsStates = true, ...options } = setting;
  const strategy = options.strategy ?? "breadth-first";
  const outcome = (payoff: Payoff | null) => {
    const states: string[] = [];
    const isListed = (state: State) => states.push(JSON.stringify(state)) > 0;
    const system = listsStates ? { ...given, always: { isListed, ...given.always } } : given;
    const task = systemTask(system, options, null);
    const plain = new SystemSpace(system, within, strategy);
    const space = payoff ? new LearningSpace(plain, payoff) : plain;
    try {
      const subject = { ...task.subject, space, fairnessOf: plain.fairnessOf };
      const { bytes: _, ...result } = exploreSpace({ ...task, subject });
      covered({ states: result.distinct });
      return { result, states };
    } catch (error) {
      return { error: String(error), states };
    }
  };
  const eager = new Eager(period);
  expect(outcome(eager)).toEqual(outcome(null));
  return eager.hits;
}

/** The calls of `next` for each distinct state in an ordinary exploration. */
function callsPerState<State>(system: TransitionSystem<State>, options: SearchOptions = {}): number {
  let calls = 0;
  const next = (state: State) => (calls++, system.next(state));
  const { distinct } = explore({ ...system, next }, options);
  covered({ states: distinct });
  return calls / distinct;
}

const strategies = ["breadth-first", "depth-first"] as const;

describe("E27 learning next changes no result", () => {
  it.each(Object.entries(tricks))("if next %s", (_, trick) => {
    const hits = strategies
      .slice(0, deep(1, 2))
      .map((strategy) => compare(trickySystem([trick], 4, 10), { strategy }));
    if (trick !== tricks["searches one field for another"]) expect(hits[0]).toBeGreaterThan(100);
  });

  it("on random combinations of tricks, with properties, bounds, limits and pauses", () => {
    const settings = fc.record({
      chosen: fc.array(fc.constantFrom(...Object.values(tricks)), { minLength: 1, maxLength: 3 }),
      late: fc.integer({ min: 6, max: 12 }),
      bad: fc.integer({ min: 8, max: 20 }),
      cut: fc.option(fc.nat({ max: 4 })),
      depth: fc.integer({ min: 10, max: 40 }),
      period: fc.constantFrom(Infinity, 150, 7),
      strategy: fc.constantFrom(...strategies),
    });
    const weight = ({ work = [], log }: Tricky) => work.reduce((sum, digit) => sum + digit, log?.length ?? 0);
    const numRuns = deep(10, 300);
    let hits = 0;
    fc.assert(
      fc.property(settings, ({ chosen, late, bad, cut, depth, ...setting }) => {
        const system = {
          ...trickySystem(chosen, 4, late),
          always: { "is light": (state: Tricky) => weight(state) !== bad },
          sometimes: { "is heavy": (state: Tricky) => weight(state) === 14 },
        };
        const within = ({ work }: Tricky) => work?.[0] !== cut || work[1] !== 2;
        hits += compare(system, { ...setting, limits: { depth }, ...(cut === null ? {} : { within }) });
      }),
      { numRuns },
    );
    expect(hits).toBeGreaterThan(50 * numRuns);
  });

  it("on two-phase commit and the TLA+ examples", () => {
    for (const strategy of strategies) expect(compare(twoPhaseCommit(4), { strategy })).toBeGreaterThan(500);
    compare(alternatingBit(2), {
      within: (state) => state.messages.length + state.acknowledgments.length <= 4,
    });
    compare(asynchronousTermination(deep(2, 3)), {
      within: ({ pending }) => pending.every((count) => count <= 3),
    });
    compare(changRoberts(deep(3, 4)));
    compare(coffeeCan(deep(10, 30)));
    compare(ewd840(3));
    compare(prisoners(4));
    compare(simpleAllocator(deep(2, 3), 2, "weak"));
    compare(teachingConcurrency(deep(4, 5)));
    compare(voting(2, 2));
  });

  it("if properties read one field each", () => {
    const isLate = ({ managers }: TwoPhaseState) => managers.filter((one) => one === "committed").length > 2;
    const properties = [
      {},
      { "one field": (state: TwoPhaseState) => !isLate(state) },
      { "two fields": (state: TwoPhaseState) => !isLate(state) || state.heardFrom.length < 4 },
      { "no answer": (state: TwoPhaseState) => (isLate(state) ? (null as never) : true) },
    ];
    for (const always of properties)
      expect(compare({ ...twoPhaseCommit(4), always }, { listsStates: false })).toBeGreaterThan(500);
  });

  it("if next distinguishes equal data, the search notices before it relies on a leaf", () => {
    const sizes = new WeakMap<object, number>();
    const { initial, next } = trickySystem([{ play: () => null }], 4, 10);
    const secretive = (state: Tricky) =>
      [...next(state)].map(({ label, state: after }) => {
        if (label !== "begins") return { label, state: { ...after, out: sizes.get(after.extra) ?? 0 } };
        const extra = {};
        sizes.set(extra, after.log.length);
        return { label, state: { ...after, extra } };
      });
    expect(compare({ initial, next: secretive })).toBe(0);
  });
});

describe("E27 next may compare its argument with a constant state", () => {
  type Walk = { readonly n: number; readonly log: readonly number[]; readonly isSeen: boolean };
  const start: Walk = { n: 0, log: [], isSeen: false };
  const shared = [1];

  /** Counts up with a new log, and reaches `end` at the last step. Only that very object takes one more step. */
  const walk = (end: Walk, logAt: (n: number) => Walk["log"] | null): TransitionSystem<Walk> => ({
    initial: [start],
    next: (state) => {
      if (state === end) return [{ label: "ends", state: { ...state, isSeen: true } }];
      if (state.n === end.n) return [];
      const n = state.n + 1;
      return [{ label: "on", state: n === end.n ? end : { ...state, n, log: logAt(n) ?? state.log } }];
    },
  });

  it.each<[string, Walk["log"], (n: number) => Walk["log"] | null]>([
    ["shares nothing", [2], (n) => (n === 2 ? [1] : null)],
    ["shares a part of the initial state", start.log, () => null],
    ["shares another constant", shared, (n) => (n === 2 ? shared : null)],
    ["shares a constant that also comes late", shared, (n) => (n === 250 ? [3] : n === 280 ? shared : null)],
  ])("if that state comes late and %s", (_, log, logAt) => {
    const system = walk({ n: 300, log, isSeen: false }, logAt);
    expect(explore(system).distinct).toBe(302);
    compare(system);
  });
});

describe("the search learns only if that pays", () => {
  it("a small search calls next once for each state", () => {
    expect(callsPerState(twoPhaseCommit(4))).toBe(1);
  });

  it("a larger two-phase commit saves half of the calls of next and of a property, probes included", () => {
    let checks = 0;
    const always = { "has managers": ({ managers }: TwoPhaseState) => ++checks > 0 && managers.length > 0 };
    expect(callsPerState({ ...twoPhaseCommit(6), always })).toBeLessThan(1 / 2);
    expect(checks).toBeLessThan(50_816 / 2);
  });

  it("a list is released if its only copies are in duplicates", () => {
    type Count = { readonly tag: readonly number[]; readonly digits: readonly number[] };
    // Counting reaches a state before tagging does, so all kept states with one tag share one list.
    const tagged = ({ tag, digits }: Count) =>
      tag.length === 0 ? Array.from({ length: 40 }, (_, number) => ({ tag: [number], digits })) : [];
    const counted = ({ tag, digits }: Count) =>
      digits.flatMap((digit, i) => (digit < 9 ? [{ tag, digits: digits.with(i, digit + 1) }] : []));
    const system: TransitionSystem<Count> = {
      initial: [{ tag: [], digits: [0, 0, 0] }],
      next: (state) =>
        [...(state.digits[0] === 0 ? tagged(state) : []), ...counted(state)].map((after) => ({
          label: "on",
          state: after,
        })),
    };
    expect(callsPerState(system)).toBeLessThan(1 / 2);
    compare(system, { limits: { states: 3_000 } });
  });

  it("if next reads every field, few calls are wasted", () => {
    const { leadsTo: _, ...ring } = ewd840(6);
    expect(callsPerState(ring)).toBeLessThan(1.05);
  });

  it("if no two states share a leaf, the waste is limited, and so is the memory", () => {
    const system: TransitionSystem<{ readonly n: number; readonly label: readonly string[] }> = {
      initial: [{ n: 0, label: [] }],
      next: ({ n }) => [{ label: "on", state: { n: n + 1, label: ["the same"] } }],
    };
    const limits = { states: 100_000 };
    expect(callsPerState(system, { limits })).toBeLessThan(1.15);
    expect(explore(system, { limits }).bytes).toBeLessThan(4e6);
  });
});
