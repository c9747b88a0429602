import type { Execution } from "@lightcone/simulation";
import { layOut, type LayoutOptions } from "../src/space-time/layout.ts";
import { draw } from "../src/space-time/space-time.ts";

/** The whole space-time diagram of an execution. */
export const spaceTime = (execution: Execution, options: LayoutOptions) => draw(layOut(execution, options));
