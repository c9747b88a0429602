/** Writes docs/commands.md, for `npm run generate`. */
import { writeFileSync } from "node:fs";
import { commands } from "../commands/index.ts";
import { referenceFile, referencePage } from "./page.ts";

writeFileSync(referenceFile, referencePage(commands));
