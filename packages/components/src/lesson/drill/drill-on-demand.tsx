"use client";
/** Most lessons have no drill, so only a page with one loads its code. */
import { type ComponentProps, lazy } from "react";
import { words } from "../../ui/words.ts";

const NotLoaded = () => <p role="alert">{words.notLoaded}</p>;

const LazyDrill = lazy(async () => {
  const code = await import("./drill.tsx").catch(() => null);
  return { default: code?.Drill ?? NotLoaded };
});

/** With `Suspense`, the server could send the drill in a hidden element, which only a script shows. */
export const DrillOnDemand = (props: ComponentProps<typeof LazyDrill>) => <LazyDrill {...props} />;
