"use client";

import { isLoaded, loadScript, NotLoaded, useLoaded } from "@lightcone/components/loading";
import { useEffect, useRef } from "react";

/** A diagram. The page shows its source until it is drawn, and if it cannot be. */
export function Mermaid({ source, script }: { source: string; script: string }) {
  const place = useRef<HTMLDivElement>(null);
  // The build of Mermaid for bundlers would add a hundred files to every site, so this is its one-file build.
  const code = useLoaded(true, async () => {
    const [drawing] = await Promise.all([import("./draw.ts"), loadScript(script)]);
    return drawing;
  });
  useEffect(() => (isLoaded(code) ? code.keepDrawn(place.current!, source) : undefined), [code, source]);
  return (
    <figure className="mermaid-diagram" translate="no">
      <div ref={place} />
      <pre>{source}</pre>
      {code === "failed" && <NotLoaded />}
    </figure>
  );
}
