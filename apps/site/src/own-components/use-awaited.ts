import { type OnDemand, useLoaded } from "@lightcone/components/loading";
import { use } from "react";

const firstAttempts = new WeakMap<OnDemand<unknown>, Promise<unknown>>();

/** Like `useLoaded`, for code whose markup is in the served page: React waits for the first attempt. Null after a failure. */
export function useAwaited<T>(code: OnDemand<T>): T | null {
  if (!firstAttempts.has(code)) {
    // The server downloads nothing, so a failure there is a real error and must stop the build.
    firstAttempts.set(code, typeof window === "undefined" ? code.load() : code.load().catch(() => null));
  }
  useLoaded(use(firstAttempts.get(code)!) === null, code);
  return code.now();
}
