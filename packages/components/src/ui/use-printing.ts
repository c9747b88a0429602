import { useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { useMedia } from "./use-media.ts";

/** Whether the page is being printed. The component renders again before the browser lays out the paper. */
export function useIsPrinting(): boolean {
  const [isAnnounced, setAnnounced] = useState(false);
  useEffect(() => {
    const ended = new AbortController();
    addEventListener("beforeprint", () => flushSync(() => setAnnounced(true)), { signal: ended.signal });
    addEventListener("afterprint", () => setAnnounced(false), { signal: ended.signal });
    return () => ended.abort();
  }, []);
  return useMedia("print") || isAnnounced;
}
