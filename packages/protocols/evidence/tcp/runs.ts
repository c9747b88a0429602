import { roughPath } from "./timed-runs.ts";

/** The fingerprinted runs. */
export const runs = { "a rough path, two connections": (seed: number) => roughPath(seed) };
