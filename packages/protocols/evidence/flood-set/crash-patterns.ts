/** The inputs that a search tries with each crash pattern. */
import { requireRanges, whole } from "@lightcone/simulation/parts";
import { refuseMany } from "../../src/flood-set/crash-patterns.ts";

/** All ways to assign one of the values to each of n nodes. */
export function inputVectors(n: number, values: readonly number[]): readonly (readonly number[])[] {
  requireRanges("inputVectors", { n: [n, whole(0, 1_000)] });
  refuseMany(values.length ** n, "vectors of inputs");
  return n === 0
    ? [[]]
    : inputVectors(n - 1, values).flatMap((vector) => values.map((value) => [...vector, value]));
}
