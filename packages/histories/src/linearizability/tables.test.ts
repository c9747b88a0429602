import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hashOf } from "../history/equality.ts";
import { historyOf } from "../history/intervals.ts";
import { operationsOf } from "../history/operation.ts";
import { counter } from "../specifications/counter.ts";
import { Allowance } from "./allowance.ts";
import { Configurations, DOMINATED, FULL } from "./configurations.ts";
import { Kinds } from "./kinds.ts";
import { Numbering } from "./numbering.ts";
import { IMPOSSIBLE, Transitions } from "./transitions.ts";
import { UnplacedOperations } from "./unplaced-operations.ts";

describe("L9 numbering", () => {
  it("gives equal texts the same number, and counts them", async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ maxLength: 3 }), { maxLength: 300 }), (texts) => {
        const ours = new Numbering();
        const theirs = new Map<string, number>();
        for (const text of texts) {
          if (!theirs.has(text)) theirs.set(text, theirs.size);
          expect(ours.numberOf(text)).toBe(theirs.get(text));
        }
        expect(ours.size).toBe(theirs.size);
      }),
    );
  });
});

describe("L9 kinds", () => {
  it("gives operations the same number exactly if they and their results have the same text", async () => {
    const operation = fc.dictionary(fc.constantFrom("f", "key"), fc.constantFrom<Value>(0, 1, "1", [1]));
    const call = fc.tuple(operation, fc.constantFrom(undefined, null, 0, "?"));
    await fc.assert(
      fc.property(fc.array(call, { maxLength: 200, size: "max" }), (calls) => {
        const ours = new Kinds(counter);
        const theirs = new Numbering();
        expect(calls.map((each) => ours.numberOf(...each))).toEqual(
          calls.map((each) => theirs.numberOf(canonicalText(each))),
        );
      }),
    );
  });

  it("distinguishes operations with the same hash", () => {
    const [one, other] = collision();
    const kinds = new Kinds(counter);
    expect([one, other, one, other].map((operation) => kinds.numberOf(operation, null))).toEqual([
      0, 1, 0, 1,
    ]);
  });

  /** Hashes have 32 bits, so about 100,000 texts contain two with the same one. */
  function collision(): readonly [string, string] {
    const texts = new Map<number, string>();
    for (let n = 0; ; n++) {
      const text = (Math.imul(n, 0x9e3779b1) >>> 0).toString(36);
      const earlier = texts.get(hashOf(text));
      if (earlier !== undefined) return [earlier, text];
      texts.set(hashOf(text), text);
    }
  }
});

describe("L9 transitions", () => {
  it("gives the same answers again, inside and outside its matrix", () => {
    const transitions = new Transitions(counter);
    const sums = Array.from({ length: 150 }, (_, sum) => sum);
    const history = historyOf(
      sums.map((sum) => ({ client: "Ann", operation: "increment", result: sum + 1, from: sum, to: sum })),
    );
    const kinds = operationsOf(history).map((operation) => transitions.kindOf(operation));
    const expected = sums.map((sum) => kinds.map((_, i) => (i === sum ? sum + 1 : IMPOSSIBLE)));
    const answers = () => sums.map((sum) => kinds.map((kind) => transitions.next(sum, kind)));
    expect([answers(), answers()]).toEqual([expected, expected]);
  });
});

describe("L9 unplaced operations", () => {
  it("stay sorted by response, and return to any earlier content", async () => {
    const responses = fc.shuffledSubarray([...Array(12).keys()], { minLength: 12 });
    const step = fc.record({ deed: fc.constantFrom("add", "add", "remove", "undo"), pick: fc.nat(99) });
    await fc.assert(
      fc.property(responses, fc.array(step, { maxLength: 60, size: "max" }), (responseOf, steps) => {
        const ours = new UnplacedOperations(Int32Array.from(responseOf));
        const versions = [{ added: 0, list: [] as readonly number[] }];
        for (const { deed, pick } of steps) {
          const { added, list } = versions.at(-1)!;
          if (deed === "undo") {
            versions.length = 1 + (pick % versions.length);
            ours.undoTo(versions.length - 1);
          } else if (deed === "add" && added < responseOf.length) {
            ours.add(added, ours.updates);
            versions.push({
              added: added + 1,
              list: [...list, added].sort((a, b) => responseOf[a]! - responseOf[b]!),
            });
          } else if (list.length > 0) {
            ours.remove(list[pick % list.length]!);
            versions.push({ added, list: list.toSpliced(pick % list.length, 1) });
          }
          const found: number[] = [];
          for (let at = ours.next[ours.updates]!; at !== ours.updates; at = ours.next[at]!) found.push(at);
          expect(found).toEqual(versions.at(-1)!.list);
        }
      }),
    );
  });
});

describe("L9 configurations", () => {
  const isSubset = (a: number, b: number) => (a & ~b) === 0;

  it("keeps every configuration that no kept one dominates, and forgets nothing", async () => {
    const step = fc.record({ key: fc.tuple(fc.nat(3), fc.nat(2)), set: fc.nat(15) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
        const ours = new Configurations(2, 1, new Allowance({}));
        const theirs: { key: string; set: number }[] = [];
        for (const { key, set } of steps) {
          const isDominated = theirs.some((kept) => kept.key === key.join() && isSubset(kept.set, set));
          const entry = ours.add(Int32Array.from(key), Int32Array.of(set), theirs.length - 1, set);
          expect(entry).toBe(isDominated ? DOMINATED : theirs.length);
          if (!isDominated) theirs.push({ key: key.join(), set });
        }
        const key = new Int32Array(2);
        const set = new Int32Array(1);
        theirs.forEach((kept, entry) => {
          ours.load(entry, key, set);
          expect({ key: key.join(), set: set[0] }).toEqual(kept);
          expect([ours.parentOf(entry), ours.choiceOf(entry), ours.keyWord(entry, 1)]).toEqual([
            entry - 1,
            kept.set,
            key[1],
          ]);
        });
      }),
    );
  });

  it("stops when its allowance is used up, and returns the memory", () => {
    const allowance = new Allowance({ megabytes: 0.01 });
    const table = new Configurations(1, 0, allowance);
    const none = new Int32Array(0);
    let kept = 0;
    while (table.add(Int32Array.of(kept), none, -1, 0) !== FULL) kept++;
    expect(kept).toBeGreaterThan(100);
    expect(allowance.hit).toEqual({ name: "megabytes", value: 0.01 });
    table.release();
    expect(new Configurations(1, 0, allowance).add(Int32Array.of(1), none, -1, 0)).toBe(0);
  });
});
