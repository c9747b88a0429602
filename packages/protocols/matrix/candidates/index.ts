import type { Candidate } from "../candidate.ts";
import { consensus } from "./consensus.ts";
import { forSlowNodes } from "./for-slow-nodes.ts";
import { inPhases } from "./in-phases.ts";
import { inRounds } from "./in-rounds.ts";
import { replicatedLogs } from "./replicated-logs.ts";

/** The agreement protocols of the course. */
export const candidates: readonly Candidate[] = [
  ...inRounds,
  ...inPhases,
  ...forSlowNodes,
  ...consensus,
  ...replicatedLogs,
];
