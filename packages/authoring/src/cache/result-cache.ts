import { createHash, randomUUID } from "node:crypto";
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";

/** Stores results on disk. A key is a JSON value with all inputs of the computation, except for the code of Lightcone. */
export type ResultCache = {
  /** The arguments of `openCache`, with which another thread can open the same cache. */
  readonly source: { readonly folder: string; readonly build: string };
  /** Undefined if the key is new. */
  get(key: unknown): unknown;
  set(key: unknown, value: unknown): void;
};

const unusedForMs = 7 * 24 * 60 * 60 * 1000;

export const sha256 = (content: string | Uint8Array): string =>
  createHash("sha256").update(content).digest("hex");

/**
 * Opens the cache in a folder. `build` is a hash of the code that computes the results: each build and each version of Node has its own
 * entries. Values stay exact, as in messages between threads.
 */
export function openCache(folder: string, build: string): ResultCache {
  const fileOf = (key: unknown) => join(folder, sha256(JSON.stringify([process.version, build, key])));
  let isPruned = false;
  return {
    source: { folder, build },
    get(key) {
      const file = fileOf(key);
      attempt(() => utimesSync(file, new Date(), new Date()));
      return attempt((): unknown => deserialize(readFileSync(file)));
    },
    set: (key, value) =>
      attempt(() => {
        mkdirSync(folder, { recursive: true });
        if (!isPruned) prune(folder);
        isPruned = true;
        const draft = join(folder, randomUUID());
        writeFileSync(draft, serialize(value));
        renameSync(draft, fileOf(key));
      }),
  };
}

/** The same cache for `--again`: it finds nothing, and new results replace the stored ones. */
export const writeOnly = (cache: ResultCache): ResultCache => ({ ...cache, get: () => undefined });

function prune(folder: string): void {
  for (const path of readdirSync(folder).map((name) => join(folder, name)))
    attempt(() => Date.now() - statSync(path).mtimeMs > unusedForMs && rmSync(path));
}

/** An entry may be missing or damaged, and a disk full or read-only. The result is then computed again. */
function attempt<Result>(access: () => Result): Result | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}
