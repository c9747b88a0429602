/** The values that each option takes, for `checkedOptions`. */

export const readersAndWritersOptions = {
  writers: "number",
  readers: "number",
  operations: "number",
  thinkMs: "list",
} as const;
