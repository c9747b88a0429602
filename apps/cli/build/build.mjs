// @ts-check
// Builds the command unless it is up to date, and prints the folder of its modules.
import { currentBuild } from "./current.mjs";

console.log(await currentBuild());
