/** Reads the options `crashes` and `startDate`. */
import { Mistake } from "@lightcone/simulation";
import { checkedOptions, type Surroundings } from "@lightcone/simulation/parts";
import { Date as SimulatedDate } from "./web/index.ts";

type Options = {
  readonly crashes: Surroundings["crashes"] | undefined;
  readonly startDate: string | undefined;
};

/** 2025-01-15T12:00:00Z. */
const usualEpochMs = 1_736_942_400_000;

/** Loaded modules are written for real servers, so they get realistic defaults. */
export function readSurroundings(options: Options, isLoaded: boolean): Surroundings {
  checkedOptions("defineServices", options, { crashes: "any", startDate: "text" });
  const { crashes, startDate } = options;
  if (crashes !== undefined && !["machine", "process", "both"].includes(crashes))
    throw new Mistake(
      `defineServices({ crashes }) is ${String(crashes)}: give "machine", "process" or "both".`,
    );
  const usual: Surroundings = isLoaded
    ? { crashes: "both", epochMs: usualEpochMs, isLoaded }
    : { crashes: "machine", epochMs: 0 };
  return {
    ...usual,
    ...(crashes !== undefined && { crashes }),
    ...(startDate !== undefined && { epochMs: epochOf(startDate) }),
  };
}

function epochOf(text: string): number {
  const ms = /^\d{4}-\d\d-\d\d(?:T[\d:.]+Z)?$/.test(text) ? SimulatedDate.parse(text) : NaN;
  if (!Number.isNaN(ms) && new SimulatedDate(ms).toISOString().startsWith(text.slice(0, 10))) return ms;
  throw new Mistake(
    `defineServices({ startDate }) is "${text}": give a date in UTC, such as "2025-01-15" or "2025-01-15T12:00:00Z".`,
  );
}
