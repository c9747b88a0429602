"use client";
/** Every lesson loads this module, so it contains nothing else. */
import { NotLoaded, onDemand } from "@lightcone/components/loading";
import { type ComponentProps } from "react";
import type OwnComponent from "./own-component.tsx";
import { useAwaited } from "./use-awaited.ts";

const ownComponent = onDemand(async () => (await import("./own-component.tsx")).default);

export function OnDemand(props: ComponentProps<typeof OwnComponent>) {
  const Own = useAwaited(ownComponent);
  if (Own !== null) return <Own {...props} />;
  return (
    <>
      <NotLoaded />
      {props.children}
    </>
  );
}
