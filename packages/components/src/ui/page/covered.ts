/** Tells the cells of the page that a workbench covers them, so that they need not follow every key. */
import { useSyncExternalStore } from "react";

let isCovered = false;
const listeners = new Set<() => void>();

function set(value: boolean): void {
  isCovered = value;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Marks the page as covered. Returns a function that ends this. */
export function coverPage(): () => void {
  set(true);
  return () => set(false);
}

export const useIsCovered = (): boolean =>
  useSyncExternalStore(
    subscribe,
    () => isCovered,
    () => false,
  );
