import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { threadId } from "node:worker_threads";
import type { FailingSeeds, SeedMemory } from "@lightcone/checkers/judge";
import { decodeUnicode } from "@lightcone/mdx/encodings";
import { Mistake } from "@lightcone/simulation";
import { isRecord } from "@lightcone/simulation/parts";

/** A `memory` for `testService` that keeps failing seeds in a JSON file. The file is created at the first failure. */
export const seedFile = (path: string): SeedMemory => ({
  read: () => (existsSync(path) ? parse(readFileSync(path), path) : {}),
  write(seeds) {
    // A test in another worker must never read half a file.
    const temporary = `${path}.${process.pid}-${threadId}.tmp`;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(temporary, `${JSON.stringify(seeds, null, 2)}\n`);
    renameSync(temporary, path);
  },
});

function parse(bytes: Uint8Array, path: string): FailingSeeds {
  const text = decodeUnicode(bytes);
  if (text === null)
    throw new Mistake(`${path} is not text in UTF-8: save it as UTF-8, or choose another path.`);
  try {
    const seeds: unknown = JSON.parse(text.trim() || "{}");
    if (isRecord(seeds) && Object.values(seeds).every(areSeeds)) return seeds as FailingSeeds;
  } catch {
    // reported below
  }
  throw new Mistake(
    `${path} is not a file of seeds such as { "harsh-faults": [17] }: repair it, or choose another path.`,
  );
}

const areSeeds = (list: unknown): boolean => Array.isArray(list) && list.every(Number.isSafeInteger);
