import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Invocations } from "./invocations.ts";

it("finds invocations and repeated ids like a map, whatever the order of the ids", async () => {
  const step = fc.record({
    adds: fc.boolean(),
    id: fc.constantFrom("", "1", "2", "9", "10", "11", "a", "ab"),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: "max" }), (steps) => {
      const ours = new Invocations();
      const theirs = new Map<string, number>();
      steps.forEach(({ adds, id }, place) => {
        if (adds) expect(ours.add(id, place)).toBe(!theirs.has(id));
        else expect(ours.placeOf(id)).toBe(theirs.get(id));
        if (adds && !theirs.has(id)) theirs.set(id, place);
      });
    }),
  );
});
