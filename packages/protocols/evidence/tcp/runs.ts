import { roughPath } from "../../src/tcp/timed-runs.ts";

/** The fingerprinted runs. */
export const runs = { "a rough path, two connections": (seed: number) => roughPath(seed) };
