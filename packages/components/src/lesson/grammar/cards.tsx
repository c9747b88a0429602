"use client";
import { useEffect, useRef } from "react";
import { inOwnTask } from "../../ui/hydration.ts";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";

/**
 * The card of a page. For a link with `data-card`, it shows the element with that id, while the pointer or the focus
 * is on the link or after a tap. Without scripts, the link leads to the same text.
 */
export function Cards() {
  const card = useRef<HTMLDivElement>(null);
  const code = useLoaded(true, () => inOwnTask().then(() => import("./attach-cards.ts")));
  useEffect(() => {
    if (!isLoaded(code)) return;
    card.current!.dataset["ready"] = "true"; // tests wait for this
    return code.attachCards(card.current!);
  }, [code]);
  // Hidden from screen readers: they already read the link and its description.
  return <div ref={card} className="lc-card" dir="auto" popover="manual" aria-hidden="true" />;
}
