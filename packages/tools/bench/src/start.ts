/** Times `npm start` in a fresh clone, after the installation. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { workspace } from "./checkout.ts";
import { inFreshCopy, plainEnvironment } from "./fresh-copy.ts";
import type { Part } from "./part.ts";
import { printTable } from "./table.ts";

type Times = { readonly addressMs: number; readonly lessonMs: number };

export const start: Part = async ({ rounds, isSelected, earlier }) => {
  if (!isSelected("npm start")) return;
  const sides = [{ name: "now", root: workspace }, ...(earlier ? [earlier] : [])];
  const rows: string[][] = [];
  for (let round = 0; round < rounds; round++)
    for (const { name, root } of sides) {
      const { addressMs, lessonMs } = await inFreshCopy(root, timeStart);
      rows.push([name, seconds(addressMs), seconds(lessonMs)]);
    }
  printTable(["npm start", "until the address", "until the first lesson"], rows);
};

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

async function timeStart(copy: string): Promise<Times> {
  // By itself, Nx would share its cache with other clones.
  const env = {
    ...plainEnvironment(),
    NX_CACHE_DIRECTORY: join(copy, ".nx/cache"),
    NX_WORKSPACE_DATA_DIRECTORY: join(copy, ".nx/data"),
  };
  const startMs = performance.now();
  const server = spawn(process.execPath, ["apps/site/tasks/start.ts"], {
    cwd: copy,
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const closed = once(server, "close");
  const printed: string[] = [];
  try {
    for await (const line of createInterface(server.stdout)) {
      printed.push(line);
      const address = /http:\/\/\S+/.exec(line)?.[0];
      if (address === undefined) continue;
      const addressMs = performance.now() - startMs;
      const lesson = await fetch(`${address}lessons/raft/`);
      await lesson.text();
      if (!lesson.ok) throw new Error(`The lesson on Raft has the status ${lesson.status}.`);
      return { addressMs, lessonMs: performance.now() - startMs };
    }
    throw new Error(`npm start has ended without an address.\n${printed.join("\n")}`);
  } finally {
    server.stdout.resume();
    server.kill();
    await closed;
  }
}
