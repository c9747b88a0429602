/** `npm start`: compiles the platform if it has changed, and lets `lightcone` serve the course. */
import { chosenCourse, root, runQuietly, startLightcone, statusOf } from "./workspace.ts";

const env = { ...process.env, LIGHTCONE_COURSE: chosenCourse() };
console.log("Compiling the site. The first time, this takes a minute or two ...");
if (await runQuietly("@lightcone/site:platform")) {
  console.log("Reading the lessons ...");
  process.exitCode = await statusOf(startLightcone(process.argv.slice(2), { cwd: root, env }));
} else process.exitCode = 1;
