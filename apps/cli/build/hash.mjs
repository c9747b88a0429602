// @ts-check
// Prints the hash of the command's sources. It is an input of every cached task that starts the command.
import { sourceHash } from "./sources.mjs";

console.log(sourceHash());
