/** Results that outlast a build. The cache itself distinguishes releases of Lightcone and of Node, and may forget any entry. */
export type BuildCache = {
  get(key: unknown): unknown;
  set(key: unknown, value: unknown): void;
};

/**
 * Computes a result, unless the cache has it under this name and from the same inputs. A name has only its latest result, so the
 * cache does not grow with each edit.
 * @param inputs A hash of everything on which the result depends.
 */
export async function reuseOrCompute<Result>(
  cache: BuildCache | undefined,
  { name, inputs }: { readonly name: string; readonly inputs: string },
  compute: () => Promise<Result>,
): Promise<Result> {
  const key = ["site", name];
  const kept = cache?.get(key) as { inputs: string; result: Result } | undefined;
  if (kept?.inputs === inputs) return kept.result;
  const result = await compute();
  cache?.set(key, { inputs, result });
  return result;
}
