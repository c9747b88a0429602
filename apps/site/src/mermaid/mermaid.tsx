"use client";

import { useEffect, useRef } from "react";

/** A diagram. The page shows its source until it is drawn, and if it cannot be. */
export function Mermaid({ source, script }: { source: string; script: string }) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = place.current!;
    const drawing = import("./draw.ts").then(({ keepDrawn }) => keepDrawn(element, source, script));
    return () => void drawing.then((stop) => stop());
  }, [source, script]);
  return (
    <figure className="mermaid-diagram" translate="no">
      <div ref={place} />
      <pre>{source}</pre>
    </figure>
  );
}
