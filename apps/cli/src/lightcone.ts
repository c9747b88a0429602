/** The executable. */
import { tuneEngineFor } from "@lightcone/authoring/built";
import { ignoreClosedPipes } from "./closed-pipes.ts";
import { main } from "./main.ts";

const args = process.argv.slice(2);
ignoreClosedPipes();
tuneEngineFor({ name: args[0] ?? "" });
process.exitCode = await main(args);
