/**
 * The cost of requests, and the token buckets that admit them — Elhemali et al. (2022); the capacity units follow
 * DynamoDB's developer guide, "Read/write capacity mode". Pure functions.
 */
import { checkedOptions, orInfinity, positive, requireRanges, zeroOrMore } from "@lightcone/simulation/parts";

/** The capacity units for an item of `sizeKb` KB. Reads count every started 4 KB, and writes every started KB. */
export function unitsOf(
  f: string,
  options: { readonly strong?: boolean; readonly sizeKb?: number } = {},
): number {
  const { strong = false, sizeKb = 1 } = checkedOptions("unitsOf", options, {
    strong: "flag",
    sizeKb: "any",
  });
  requireRanges("unitsOf", { sizeKb: [sizeKb, zeroOrMore] });
  const reads = Math.ceil(sizeKb / 4);
  const writes = Math.ceil(sizeKb);
  if (f === "get") return strong ? reads : reads / 2;
  if (f === "transact get") return 2 * reads;
  return f === "transact write" ? 2 * writes : writes;
}

/** Capacity in units per second, and the number of seconds for which unused capacity is kept. */
export type Capacity = { readonly unitsPerSecond: number; readonly burstSeconds: number };

export const refilled = (
  units: number,
  { unitsPerSecond, burstSeconds }: Capacity,
  seconds: number,
): number => Math.min(unitsPerSecond * Math.max(1, burstSeconds), units + unitsPerSecond * seconds);

const limits = orInfinity(zeroOrMore, "for no limit");

/**
 * The units that a table admits for each partition, second by second. Originally each partition had its fixed share of
 * the table's units. With global admission control a partition may use what others leave, up to its own limit. If the
 * table has too few units for all, each partition gets the same fraction of its requests.
 *
 * @example
 * // In one second, the first of two partitions gets nearly all requests.
 * const asked = [[900, 50]];
 * (["a share each", "global"] as const).map((control) => admitted(asked, { unitsPerSecond: 1_000, control }));
 */
export function admitted(
  asked: readonly (readonly number[])[],
  options: {
    readonly unitsPerSecond: number;
    readonly control: "a share each" | "global";
    readonly burstSeconds?: number;
    readonly partitionLimit?: number;
  },
): readonly (readonly number[])[] {
  const {
    unitsPerSecond,
    control,
    burstSeconds = 0,
    partitionLimit = Infinity,
  } = checkedOptions("admitted", options, {
    unitsPerSecond: "any",
    control: ["a share each", "global"],
    burstSeconds: "any",
    partitionLimit: "any",
  });
  requireRanges("admitted", {
    unitsPerSecond: [unitsPerSecond, positive],
    burstSeconds: [burstSeconds, zeroOrMore],
    partitionLimit: [partitionLimit, limits],
  });
  for (const units of asked.flat()) requireRanges("admitted", { asked: [units, zeroOrMore] });
  const partitions = asked[0]?.length ?? 0;
  const share = { unitsPerSecond: unitsPerSecond / partitions, burstSeconds };
  let buckets = Array<number>(partitions).fill(share.unitsPerSecond);
  return asked.map((second) => {
    if (control === "global") {
      const served = second.map((units) => Math.min(units, partitionLimit));
      const part = Math.min(1, unitsPerSecond / served.reduce((sum, units) => sum + units, 0));
      return served.map((units) => Math.floor(units * part));
    }
    const given = second.map((units, i) => Math.min(units, buckets[i]!));
    buckets = buckets.map((units, i) => refilled(units - given[i]!, share, 1));
    return given;
  });
}
