import { useDeferredValue, useState, useSyncExternalStore } from "react";

/** For `useSyncExternalStore`, if nothing reports changes. */
export const noSubscription = () => () => {};

/**
 * False in the served page, true once React controls it. The change is deferred, so that React can update the many
 * controls of a lesson in small steps: all at once would block the page.
 */
export function useIsHydrated(): boolean {
  return useDeferredValue(true, false);
}

/**
 * Resolves in a new task. All effects of a page run in one task after hydration, and more work would make that task
 * longer.
 */
export const inOwnTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** Whether this component was part of the served page, not created later by the browser. */
export function useWasServed(): boolean {
  const [memory] = useState(() => ({ wasServed: false }));
  // React reads the server's value only when it hydrates. Both values are equal, so nothing renders again.
  return useSyncExternalStore(
    noSubscription,
    () => memory.wasServed,
    () => (memory.wasServed = true),
  );
}
