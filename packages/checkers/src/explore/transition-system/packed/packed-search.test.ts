import { covered } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { explore } from "../../explore.ts";
import { Found } from "../../search/found.ts";
import { SystemSpace } from "../system-space.ts";
import type { Transition, TransitionSystem } from "../transition-system.ts";

const last = 9_000;
const targets = (n: number) => [2 * n + 1, n, 2 * n + 2, n >> 1, n + 1].filter((to) => to <= last);

/** A tree with more steps, found in the order of its numbers. It is large enough for the search to read ahead. */
const tree: TransitionSystem<number> = {
  initial: [0],
  next: (n) => targets(n).map((state) => ({ label: `to ${state}`, state })),
};

/** Codes of one to seven integers. */
const codes = {
  encode: (n: number) => [n, ...Array.from({ length: n % 7 }, (_, i) => -i)],
  decode: ([n]: readonly number[]) => n!,
};

const failingAt = (bad: number): TransitionSystem<number> => ({
  ...tree,
  ...codes,
  next(n) {
    if (n >= bad) throw new Error(`no steps from ${n}`);
    return tree.next(n);
  },
});

describe("E28 reading packed states ahead", () => {
  it.each([
    [{}, {}],
    [{ always: { "is not 8,000": (n: number) => n !== 8_000 } }, {}],
    [{}, { limits: { states: 7_000 } }],
    [{}, { bounds: { within: (n: number) => n % 11 !== 10 } }],
  ])("changes no result, %o %o", (properties, options) => {
    const { bytes: _, ...expected } = explore({ ...tree, ...properties }, options);
    expect(explore({ ...tree, ...properties, ...codes }, options)).toMatchObject(expected);
    covered({ states: expected.distinct });
  });

  it("reports an error of next only when the search gets to that state", () => {
    expect(() => explore(failingAt(3_001))).toThrowError("no steps from 3001");
    const always = { "is not 6,002": (n: number) => n !== 6_002 }; // a successor of 3,000
    expect(explore({ ...failingAt(3_001), always }).verdict.kind).toBe("illegal");
  });

  it("never calls next at the limit of the depth", () => {
    let largest = 0;
    const next = (n: number) => {
      largest = Math.max(largest, n);
      return [2 * n + 1, 2 * n + 2].map((state) => ({ label: "down", state }));
    };
    explore({ initial: [0], next, ...codes }, { limits: { depth: 13 } });
    expect(largest).toBe(2 ** 12 - 2);
  });

  it("allows next to reuse its list", () => {
    const list: Transition<number>[] = [];
    const next = (n: number) => {
      list.splice(0, list.length, ...tree.next(n));
      return list;
    };
    expect(explore({ ...tree, ...codes, next }).distinct).toBe(last + 1);
  });

  it("expands the right states if others are skipped, also one with an error or with the same successors", () => {
    const searched = (system: TransitionSystem<number>) => {
      const next = (n: number) => {
        if (n === 2_506) throw new Error("this state is skipped");
        return [2 * n + 1, 2 * n + 2, 2 * n + 3]
          .filter((to) => to <= last)
          .map((state) => ({ label: "down", state }));
      };
      const judged: number[] = [];
      const always = { "is noted": (n: number) => judged.push(n) > 0 };
      const space = new SystemSpace({ ...system, next, always }, null, "breadth-first");
      const found = new Found([]);
      space.begin(found);
      for (let i = 0, place = 0; place < found.store.end; i++, place = found.store.after(place))
        if (i > 2_500 && i % 7 === 0) space.skip(found, place);
        else space.expand(found, place);
      return `${found.generated}: ${judged.join()}`;
    };
    expect(searched({ ...tree, ...codes })).toBe(searched(tree));
  });
});
