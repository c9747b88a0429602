"use client";
import { useSyncExternalStore } from "react";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";
import { NotLoaded } from "../../ui/not-loaded.tsx";
import { noSubscription } from "../../ui/hydration.ts";

/** Browsers give a page separate storage in each site that frames it. This tells the reader, and loads nothing in other pages. */
export function Framed() {
  const isFramed = useSyncExternalStore(noSubscription, isInOtherOrigin, () => false);
  const loaded = useLoaded(isFramed, () => import("./framed-notice.tsx"));
  if (loaded === "failed") return <NotLoaded />;
  return isLoaded(loaded) && <loaded.FramedNotice />;
}

/** `frameElement` is null at the top, and below a page of another origin. */
function isInOtherOrigin(): boolean {
  let page: Window = window;
  while (page.frameElement !== null) page = page.parent;
  return page !== window.top;
}
