import { indexIn, type Layout } from "@lightcone/diagrams/executions";
import { useContext, useEffect, useEffectEvent, useMemo } from "react";
import type { Debugging } from "../debug/debug-context.ts";
import { WantedEventContext } from "../selection.ts";
import type { Landmark } from "./landmark.tsx";

type Moves = {
  readonly goTo: (event: number) => void;
  /** Also scrolls the page to the event. */
  readonly show: (event: number) => void;
  readonly follow: (request: string) => void;
};

/** Moves a viewer's cursor when the page asks for it: to a landmark, to where a run opens, or to a print's event. */
export function useVisits(
  { execution, frame: { orientation } }: Layout,
  landmark: Landmark | null,
  debugging: Debugging | null,
  { goTo, show, follow }: Moves,
): void {
  const wanted = useContext(WantedEventContext);
  useEachNew(landmark, ({ event }) => goTo(event));
  // A new orientation resets the view. On a phone that happens just after the first render.
  const opening = debugging?.opening ?? null;
  const oriented = useMemo(() => opening && { ...opening, orientation }, [opening, orientation]);
  useEachNew(oriented, ({ event, request }) => {
    const index = indexIn(execution, event);
    if (index !== null) goTo(index);
    if (request !== undefined) follow(request);
  });
  useEachNew(wanted, ({ fingerprint, event }) => {
    if (fingerprint !== execution.fingerprint) return;
    const index = indexIn(execution, event);
    if (index === null) debugging?.open?.({ event });
    else show(index);
  });
}

function useEachNew<Value>(value: Value | null, react: (value: Value) => void): void {
  const onNew = useEffectEvent(react);
  useEffect(() => {
    if (value !== null) onNew(value);
  }, [value]);
}
