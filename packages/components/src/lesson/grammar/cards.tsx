"use client";
import { useEffect, useRef } from "react";
import { inOwnTask } from "../../ui/hydration.ts";

/**
 * The card of a page. For a link with `data-card`, it shows the element with that id, while the pointer or the focus
 * is on the link or after a tap. Without scripts, the link leads to the same text.
 */
export function Cards() {
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let isGone = false;
    let detach = () => {};
    const load = async () => {
      await inOwnTask();
      const { attachCards } = await import("./attach-cards.ts");
      if (isGone) return;
      detach = attachCards(card.current!);
      card.current!.dataset["ready"] = "true"; // tests wait for this
    };
    void load();
    return () => {
      isGone = true;
      detach();
    };
  }, []);
  // Hidden from screen readers: they already read the link and its description.
  return <div ref={card} className="lc-card" dir="auto" popover="manual" aria-hidden="true" />;
}
