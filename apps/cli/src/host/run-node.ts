import { Console } from "node:console";
import { resolve } from "node:path";
import { host } from "../processes/host/index.ts";
import { Mistake } from "@lightcone/simulation";
import { describeError } from "../user-modules.ts";
import { loadProtocol } from "./load-protocol.ts";
import type { NodeCommand } from "../commands/node.ts";

const log = (line: string) => void process.stderr.write(`${line}\n`);

function fail(error: unknown, status: number): number {
  log(
    `✗ ${error instanceof Mistake ? error.message : `The protocol threw an error:\n${describeError(error)}`}`,
  );
  return status;
}

/** Returns 0 when the input ends, 1 if the protocol or the disk fails, and 2 if the file cannot be loaded. */
export async function runNode(
  command: NodeCommand,
  cwd: string,
  print: (text: string) => void,
): Promise<number> {
  globalThis.console = new Console(process.stderr); // the standard output carries only messages
  const protocol = await loadProtocol(command, cwd).catch((error: unknown) => fail(error, 2));
  if (typeof protocol === "number") return protocol;
  if (process.stdin.isTTY)
    log(
      "The node waits for messages on its standard input. To start a cluster, put `lightcone test --workload lin-kv --` before this command.",
    );
  const folder = command.folder === null ? null : resolve(cwd, command.folder);
  try {
    await host(process.stdin, {
      protocol,
      folder,
      log,
      write: (message) => print(`${JSON.stringify(message)}\n`),
    });
    return 0;
  } catch (error) {
    process.stdin.destroy();
    return fail(error, 1);
  }
}
