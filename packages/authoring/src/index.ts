// The released entry point, `lightcone/authoring`. It includes the command, which is a later layer, so no package may import it.
/* eslint-disable @nx/enforce-module-boundaries -- keeps released exports */
// nx-ignore-next-line
export * from "../../cli/src/authoring.ts";
