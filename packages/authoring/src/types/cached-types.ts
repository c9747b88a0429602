import { readSource, type Compiled } from "./type-program.ts";
import { sha256, type ResultCache } from "../cache/result-cache.ts";

type Entry<Value> = {
  readonly value: Value;
  readonly inputs: readonly (readonly [path: string, hash: string])[];
};

/**
 * Caches results of the compiler. Their input files are known only afterwards, so each entry lists them with their hashes. Every lesson
 * depends on the same megabytes of declarations, so each file is hashed once.
 */
export function cachedTypes<Value>(cache: ResultCache | undefined) {
  const hashes = new Map<string, string>();
  const hashOf = (path: string) => {
    if (!hashes.has(path)) hashes.set(path, sha256(readSource(path) ?? "\0"));
    return hashes.get(path)!;
  };
  return {
    get(key: unknown): Value | undefined {
      const entry = cache?.get(key) as Entry<Value> | undefined;
      return entry?.inputs.every(([path, hash]) => hashOf(path) === hash) ? entry.value : undefined;
    },
    set(key: unknown, value: Value, { inputs }: Compiled): void {
      if (inputs === null) return;
      cache?.set(key, {
        value,
        inputs: [...inputs].map(([path, text]) => [path, sha256(text)]),
      } satisfies Entry<Value>);
    },
  };
}
