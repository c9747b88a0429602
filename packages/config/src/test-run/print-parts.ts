/** Prints the parts of the full test for its workflow, which starts a job for each. It needs no installed package. */
import { full } from "./parts.ts";

console.log(`names=${JSON.stringify(full.parts.map(({ name }) => name))}`);
