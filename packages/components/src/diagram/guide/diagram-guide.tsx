import { useEffect, useRef, useState } from "react";
import { useViewer } from "../viewer/viewer-context.ts";
import { Guide } from "./guide.tsx";

/** The guide above a diagram. Each step moves the time cursor, and scrolls the page to its event. */
export function DiagramGuide() {
  const { layout, moment, goTo } = useViewer();
  const place = useRef<HTMLDivElement>(null);
  const [visit, setVisit] = useState<{ readonly event: number } | null>(null);
  useEffect(() => {
    const mark = visit && place.current!.parentElement!.querySelector(`[data-step="${visit.event}"]`);
    if (!mark) return;
    const { top } = mark.getBoundingClientRect();
    const covered = place.current!.firstElementChild!.getBoundingClientRect().bottom;
    if (top < covered || top > innerHeight - 40) mark.scrollIntoView({ block: "center" });
  }, [visit]);
  const onGo = (event: number) => {
    goTo(event);
    setVisit({ event });
  };
  return (
    <div ref={place} className="lc-guide-place">
      <Guide layout={layout} event={moment?.event ?? null} onGo={onGo} />
    </div>
  );
}
