/** The notebooks that a reader can start from. `manual/templates.test.ts` of the authoring package runs them. */
import type { Template } from "./blocks.ts";
import { exploration } from "./exploration.ts";
import { faults } from "./faults.ts";
import { history } from "./history.ts";
import { inputs } from "./inputs.ts";
import { protocol } from "./protocol.ts";
import { raftPartition } from "./raft-partition.ts";
import { register } from "./register.ts";
import { seedSweep } from "./seed-sweep.ts";
import { services } from "./services.ts";
import { shrinking } from "./shrinking.ts";
import { systemModels } from "./system-models.ts";

export type { Template };

export const templates: readonly Template[] = [
  protocol,
  services,
  faults,
  exploration,
  history,
  seedSweep,
  raftPartition,
  inputs,
  shrinking,
  systemModels,
  register,
];
