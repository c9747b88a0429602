/** Hosts a protocol of the simulator as a process that speaks Maelstrom's protocol. It is made for teaching, not for production. */
import { createInterface } from "node:readline";
import { isRecord } from "@lightcone/simulation/parts";
import type { Message } from "../message.ts";
import { type NodeOptions, startNode } from "./node.ts";
import { openTimers } from "./timers.ts";

/** Runs a node until its input ends. The first error of the protocol or the disk stops the node and rejects the promise. */
export function host(input: NodeJS.ReadableStream, options: NodeOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    const lines = createInterface({ input, crlfDelay: Infinity });
    const timers = openTimers(guarded);
    const early: Message[] = []; // under Maelstrom, a faster node may write before this one has its init
    let receive: ((message: Message) => void) | null = null;

    function guarded(work: () => void): void {
      try {
        work();
      } catch (error) {
        reject(error);
        lines.removeAllListeners("line").close();
      }
    }

    function take(line: string): void {
      if (line === "") return;
      const message = messageIn(line);
      if (message === null)
        return options.log(
          `The node ignores a line that is not JSON with src, dest and body.type: ${JSON.stringify(line.slice(0, 80))}`,
        );
      if (receive !== null) return receive(message);
      if (message.body.type === "init") {
        receive = startNode(message, options, timers);
        early.splice(0).forEach(receive);
      } else if (early.push(message) === 1) options.log("The node waits for its init message.");
    }

    lines.on("line", (line) => guarded(() => take(line.trim())));
    lines.on("close", () => {
      timers.cancelAll();
      resolve();
    });
  });
}

function messageIn(line: string): Message | null {
  try {
    const message = JSON.parse(line) as Message;
    const { src, dest, body } = message;
    return isRecord(body) && [src, dest, body["type"]].every((part) => typeof part === "string")
      ? message
      : null;
  } catch {
    return null;
  }
}
