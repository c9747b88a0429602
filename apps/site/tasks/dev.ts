/** `npm run dev`: compiles the platform if it has changed, and starts the authors' server, `lightcone dev`. */
import { compilePlatform, startLightcone, statusOf, workingFolder } from "./workspace.ts";

const cwd = workingFolder();
await compilePlatform();
process.exitCode = await statusOf(startLightcone(["dev", ...process.argv.slice(2)], { cwd }));
