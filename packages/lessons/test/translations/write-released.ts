/** `npm run generate` runs this, so that the tests of released messages need no Git. */
import { writeFileSync } from "node:fs";
import { releasedFile, shapesInHistory } from "./released.ts";

writeFileSync(releasedFile, `${JSON.stringify(await shapesInHistory(), null, 2)}\n`);
