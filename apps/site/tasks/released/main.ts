/** Writes the lists of released anchors and names, for `npm run generate`. */
import { join } from "node:path";
import { releases } from "@lightcone/config/releases";
import { writeLists } from "./write-lists.ts";

const commits = releases.map(({ commit }) => commit);
const failure = await writeLists(join(import.meta.dirname, "../../src"), commits, console.log);
if (failure !== null) {
  console.error(failure);
  process.exitCode = 1;
}
