/** Remembers the run that each error ended. The error itself stays as it was thrown. */
import type { Run } from "../runs/run.ts";

const runs = new WeakMap<object, Run>();
/** A thrown string cannot be the key of a weak map, so only the latest one is remembered. */
let latest: { readonly error: unknown; readonly run: Run } | null = null;

const isObject = (value: unknown): value is object => Object(value) === value;

export function rememberStoppedRun(error: unknown, run: Run): void {
  if (isObject(error)) runs.set(error, run);
  else latest = { error, run };
}

export function stoppedRun(error: unknown): Run | null {
  if (isObject(error)) return runs.get(error) ?? null;
  return latest !== null && latest.error === error ? latest.run : null;
}
