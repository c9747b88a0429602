/** The values that each option takes, for `checkedOptions`. */
import { delayRules } from "@lightcone/simulation/parts";

export const pbftClientsOptions = {
  clients: "any",
  operations: "number",
  operation: "function",
  f: "number",
  think: delayRules,
  patienceMs: "number",
} as const;

export const pbftOptions = {
  f: "number",
  machine: "object",
  checkpointEvery: "number",
  window: "number",
  patienceMs: "number",
  resendMs: "number",
  writesFirst: "flag",
} as const;
