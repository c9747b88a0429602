import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { removeAfterExit } from "@lightcone/mdx/remove-after-exit";
import { build, stop } from "esbuild";
import { Mistake } from "@lightcone/simulation";
import { type AnyProtocol, checkProtocol } from "@lightcone/simulation/parts";
import { readMainFile } from "../lab/read-answer.ts";
import { compileFailure, moduleOptions } from "../user-modules.ts";
import type { NodeCommand } from "../commands/node.ts";

/** Runs a file, and returns the protocol that it exports for servers. */
export async function loadProtocol({ file, exported }: NodeCommand, cwd: string): Promise<AnyProtocol> {
  const servers = Object.entries(await importFile(file, cwd)).filter(
    ([, value]) => typeof value?.onRequest === "function",
  );
  if (servers.length === 0)
    throw new Mistake(
      `${file} exports no protocol that answers clients. Write \`export const server = defineProtocol({ ... })\`, with onRequest.`,
    );
  const chosen = new Set(servers.flatMap(([name, value]) => (name === (exported ?? name) ? [value!] : [])));
  if (chosen.size !== 1)
    throw new Mistake(
      `Choose a protocol of ${file}: ${servers.map(([name]) => `--export ${name}`).join(" or ")}.`,
    );
  const [protocol] = chosen;
  checkProtocol(protocol!);
  return protocol!;
}

type Exports = Record<string, AnyProtocol | null>;

async function importFile(file: string, cwd: string): Promise<Exports> {
  const path = resolve(cwd, file);
  if (!existsSync(path))
    throw new Mistake(`There is no file ${file}. Name a TypeScript file that exports a protocol.`);
  const source = readMainFile(file, cwd, "raft");
  if (typeof source === "string") throw new Mistake(source);
  const folder = await mkdtemp(join(tmpdir(), "lightcone-node-"));
  const endWaiting = removeAfterExit(folder);
  const outfile = join(folder, "protocol.mjs");
  try {
    const stdin = {
      contents: source.answer,
      sourcefile: basename(path),
      resolveDir: dirname(path),
      loader: "ts",
    } as const;
    await build({ ...moduleOptions, stdin, absWorkingDir: dirname(path), outfile }).catch((error: Error) => {
      throw new Mistake(compileFailure(file, error));
    });
    process.setSourceMapsEnabled(true);
    return (await import(/* @vite-ignore */ pathToFileURL(outfile).href)) as Exports;
  } finally {
    // A node is often killed, so it cleans up before it starts.
    await Promise.all([stop(), rm(folder, { recursive: true, force: true })]);
    endWaiting();
  }
}
