// @ts-check
/** Measures a command with all its processes. This needs `sh` and `ps`. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";

/** @typedef {{ seconds: number, cpuSeconds?: number, megabytes?: number }} Cost */

/** The resident memory of a process and its descendants. @param {number | undefined} root */
async function megabytesOf(root) {
  const { stdout } = await promisify(execFile)("ps", ["-A", "-o", "pid=,ppid=,rss="]);
  const rows = stdout.split("\n").map((line) => line.trim().split(/\s+/).map(Number));
  const family = new Set(rows.filter(([id]) => id === root));
  for (const [id] of family) for (const row of rows) if (row[1] === id) family.add(row);
  return [...family].reduce((sum, [, , kilobytes = 0]) => sum + kilobytes, 0) / 1024;
}

/**
 * Runs a command, and looks at its memory four times a second. Rejects if its exit status is above `mostStatus`.
 * @param {readonly string[]} command
 * @param {string} cwd
 * @returns {Promise<Cost>}
 */
export async function measureCommand(command, cwd, mostStatus = 0) {
  const begun = performance.now();
  const child = spawn("sh", ["-c", `"$@" 2>&1; test $? -le ${mostStatus} && times`, "sh", ...command], {
    cwd,
  });
  let printed = "";
  let megabytes = 0;
  child.stdout.on("data", (text) => (printed += text));
  const look = () => void megabytesOf(child.pid).then((now) => (megabytes = Math.max(megabytes, now)));
  const timer = setInterval(look, 250);
  const [status] = await once(child, "close").finally(() => clearInterval(timer));
  if (status !== 0) throw new Error(`${command.join(" ")} has failed:\n${printed.slice(-3000)}`);
  const times = [...printed.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2); // user and system time of the shell's children
  const cpuSeconds = times.reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
  return { seconds: (performance.now() - begun) / 1000, cpuSeconds, megabytes };
}
