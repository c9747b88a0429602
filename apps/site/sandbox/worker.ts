// The worker of the sandbox, which runs cells with the library of the course. It contains the kernel. The page sends the other
// modules along with the first run that needs them.
import { kernel } from "@lightcone/cells/library/kernel";
import { createLibrary } from "@lightcone/cells/library";
import { samples, samplesByWord } from "@lightcone/cells/library/samples";
import { courseScripts, openEntryPoints, startWorker } from "@lightcone/sandbox/worker";

startWorker({ ...createLibrary(openEntryPoints(kernel)), scripts: courseScripts() }, samples, samplesByWord);
