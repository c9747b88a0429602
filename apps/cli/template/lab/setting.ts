import { set } from "lightcone/checkers";
import type { server } from "./start.ts";

/** The exports of a student's file. */
export type Answer = { server: typeof server };

/** One server, which must behave like a set. With `seeds: 0`, only the named scenarios run. */
export const setting = { specification: set, nodes: 1, seeds: 0 };
