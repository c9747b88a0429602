// Keeps `npm test` quick. Its unit tests cannot start a process or a thread, not even through a library such as esbuild.
import childProcess from "node:child_process";
import { syncBuiltinESMExports } from "node:module";
import threads from "node:worker_threads";

function refuse(): never {
  throw new Error("A unit test starts no process or thread. Rename this file to NAME.integration.test.ts.");
}

for (const name of ["spawn", "spawnSync", "exec", "execSync", "execFile", "execFileSync", "fork"])
  Object.assign(childProcess, { [name]: refuse });
Object.assign(threads, { Worker: refuse });
syncBuiltinESMExports();
