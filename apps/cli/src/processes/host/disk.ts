import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { Mistake } from "@lightcone/simulation";
import { isRecord } from "@lightcone/simulation/parts";

export type Disk = {
  /** What an earlier process stored; null at the first start. */
  readonly found: { readonly durable: unknown } | null;
  /** Returns when the value is on disk. */
  write(durable: unknown): void;
};

export const noDisk: Disk = { found: null, write: () => {} };

const header = { format: "lightcone-node", version: 1 };

/** One file that is replaced as a whole, so a crash leaves the old state or the new one. */
export function openDisk(folder: string, node: string): Disk {
  const file = join(folder, `${encodeURIComponent(node)}.json`);
  const attempt = <Result>(work: () => Result): Result => {
    try {
      return work();
    } catch (error) {
      throw new Mistake(
        `The state in ${file} cannot be used: ${(error as Error).message}. Repair it, or choose another folder.`,
      );
    }
  };
  attempt(() => mkdirSync(folder, { recursive: true }));
  let stored: string | null = null;
  return {
    found: existsSync(file) ? attempt(() => read(file)) : null,
    write(durable) {
      const text = JSON.stringify({ ...header, durable });
      if (text === stored) return;
      attempt(() => replace(folder, file, text));
      stored = text;
    },
  };
}

function read(file: string): Disk["found"] {
  const content: unknown = JSON.parse(new TextDecoder().decode(readFileSync(file)));
  if (!isRecord(content) || content["format"] !== header.format || content["version"] !== header.version)
    throw new Error("another program or version wrote it");
  return { durable: content["durable"] };
}

function replace(folder: string, file: string, text: string): void {
  writeFileSync(`${file}.new`, text, { flush: true });
  renameSync(`${file}.new`, file);
  if (process.platform === "win32") return; // Windows cannot sync a folder
  const handle = openSync(folder, "r");
  fsyncSync(handle);
  closeSync(handle);
}
