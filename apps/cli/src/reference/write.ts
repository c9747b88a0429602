/** Writes docs/commands.md and docs/course-json.md, for `npm run generate`. */
import { writeFileSync } from "node:fs";
import { commands } from "../commands/index.ts";
import { coursePage, coursePageFile } from "./course-page.ts";
import { referenceFile, referencePage } from "./page.ts";

writeFileSync(referenceFile, referencePage(commands));
writeFileSync(coursePageFile, coursePage());
