/** The values that each option takes, for `checkedOptions`. */

export const mapReduceOptions = {
  taskMs: "function",
  pingMs: "number",
  backups: "flag",
  commit: ["append", "rename"],
} as const;
