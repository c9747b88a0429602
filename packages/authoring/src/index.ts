// Programs in a clone import `lightcone/authoring` under this name. It includes the command, so no package may import it.
/* eslint-disable lightcone/boundaries -- keeps released exports */
// nx-ignore-next-line
export * from "../../cli/src/authoring.ts";
