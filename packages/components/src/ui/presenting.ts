/** The address alone says whether the page shows slides, so links, reloads and the Back button need no other state. */
import { useSyncExternalStore } from "react";

export const slidePrefix = "#slide=";

export const isPresenting = (): boolean => globalThis.location?.hash.startsWith(slidePrefix) ?? false;

export function onAddress(update: () => void) {
  addEventListener("hashchange", update);
  return () => removeEventListener("hashchange", update);
}

export const useIsPresenting = (): boolean => useSyncExternalStore(onAddress, isPresenting, () => false);
