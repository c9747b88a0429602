/** Reads the CPU time of a running process and of its descendants, with all their threads. This needs Linux. */
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";

const msPerTick = 10;

/** Includes the descendants that have ended. */
export function cpuMsOf(root: number): number {
  const all = readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .flatMap(statusOf);
  const family = new Set(all.filter(({ id }) => id === root));
  for (const { id } of family) for (const other of all) if (other.parent === id) family.add(other);
  return [...family].reduce((sum, { ticks }) => sum + ticks, 0) * msPerTick;
}

/** The CPU time of a process as soon as it has used hardly any for a second. */
export async function cpuMsWhenIdle(root: number): Promise<number> {
  for (let before = cpuMsOf(root); ;) {
    await pause(1000);
    const now = cpuMsOf(root);
    if (now - before <= msPerTick) return now;
    before = now;
  }
}

function statusOf(id: string) {
  try {
    const text = readFileSync(`/proc/${id}/stat`, "utf8");
    const fields = text.slice(text.lastIndexOf(")") + 2).split(" "); // the program's name may have spaces
    const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
    return [{ id: Number(id), parent: Number(fields[1]), ticks }];
  } catch {
    return []; // the process has just ended
  }
}
