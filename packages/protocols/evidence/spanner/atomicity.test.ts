import { expect, test } from "vitest";
import { atomicity, properties } from "../../src/spanner/properties.ts";
import { empty } from "../../src/spanner/store.ts";

const monitor = properties(2).monitors[atomicity];
const aborted = null;

test.each([
  { first: 7, second: 7, holds: true },
  { first: aborted, second: aborted, holds: true },
  { first: 7, second: 8, holds: false },
  { first: 7, second: aborted, holds: false },
  { first: aborted, second: 7, holds: false },
])(
  "if two groups apply the timestamps $first and $second, atomicity is $holds",
  ({ first, second, holds }) => {
    const nodes = Object.entries({ A: first, B: second }).map(([id, atMs]) => ({
      id,
      state: { holding: {}, waiting: [], store: { ...empty, applied: 1, outcomes: { T1: atMs } } },
    }));
    const memory = nodes.reduce((before, { id }) => monitor.step(before, { node: id }, nodes), monitor.init);
    expect(monitor.holds(memory)).toBe(holds);
  },
);
