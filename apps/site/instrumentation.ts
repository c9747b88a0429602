import type { Instrumentation } from "next";

/** The site builder sets this listener to learn why a page failed, because the response does not contain the reason. */
const listener = globalThis as { onPageFailure?: (path: string, reason: string) => void };

export const onRequestError: Instrumentation.onRequestError = (error, { path }) =>
  listener.onPageFailure?.(path, error instanceof Error ? error.message : String(error));
