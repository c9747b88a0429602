/** `npm start`: compiles the platform if it has changed, and lets `lightcone` serve the course. */
import { chosenCourse, compilePlatform, root, startLightcone, statusOf } from "./workspace.ts";

const env = { ...process.env, LIGHTCONE_COURSE: chosenCourse() };
await compilePlatform();
console.log("Reading the lessons ...");
process.exitCode = await statusOf(startLightcone(process.argv.slice(2), { cwd: root, env }));
