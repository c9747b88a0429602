"use client";

import { isLoaded, loadModule, NotLoaded, useLoaded } from "@lightcone/components/loading";
import type * as MathPlugin from "@mermaid-js/plugin-math";
import { useEffect, useRef } from "react";
import type * as Drawing from "./draw.ts";

type Props = { source: string; script: string; mathScript: string | null };

/** A diagram. The page shows its source until it is drawn, and if it cannot be. */
export function Mermaid({ source, script, mathScript }: Props) {
  const place = useRef<HTMLDivElement>(null);
  const code = useLoaded(true, async () => {
    const [drawing, plugin] = await Promise.all([
      loadModule<typeof Drawing>(script),
      mathScript && loadModule<typeof MathPlugin>(mathScript),
    ]);
    await drawing.registerPlugins(plugin ? [plugin.math] : []);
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
