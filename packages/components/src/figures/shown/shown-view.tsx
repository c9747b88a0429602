"use client";
import { StillView } from "#still";
import { memo, useId, useState, type ReactNode } from "react";
import { useWasServed } from "../../ui/hydration.ts";
import { words } from "../../ui/words.ts";
import { AskRunContext } from "../context.ts";
import { views, useLive } from "../drawing-code.ts";
import { Scene } from "../player/scene.tsx";
import type { ViewKind, ViewProps } from "./views.tsx";
import { withFormulas } from "../../ui/page/formulas.tsx";

export type ShownViewProps = {
  readonly kind: ViewKind;
  readonly data: unknown;
  readonly caption?: ReactNode;
};

/** Shows an exploration, a history, a verdict on transactions, a sweep, a table or a chart. */
export const ShownView = memo(function ShownView({ kind, data, caption }: ShownViewProps) {
  const captionId = useId();
  const [first] = useState(data);
  const wasServed = useWasServed() && data === first;
  const live = useLive(views, wasServed);
  const isLive = live !== null && live !== "failed";
  const run = kind === "exploration" ? counterexampleIn(data) : null;
  const viewOf = (part: ViewProps["kind"]) =>
    isLive ? <live.View kind={part} data={data} isLive /> : <StillView kind={part} data={data} />;
  return (
    <figure
      className="lc-shown"
      translate="no"
      aria-labelledby={caption === undefined ? undefined : captionId}
    >
      {caption !== undefined && (
        <figcaption id={captionId}>
          {typeof caption === "string" ? withFormulas(caption) : caption}
        </figcaption>
      )}
      {viewOf(kind)}
      {live === "failed" && !wasServed && <p>{words.drawingNotLoaded}</p>}
      {run !== null && (
        <AskRunContext value={null}>
          <Scene execution={run} />
        </AskRunContext>
      )}
      {run !== null && viewOf("search")}
    </figure>
  );
});

/** The execution of a counterexample; null if there is none. Its picture checks the data. */
function counterexampleIn(data: unknown): object | null {
  const { verdict } = data as { verdict?: { counterexample?: { execution?: object | null } } };
  return verdict?.counterexample?.execution ?? null;
}

/** The results so far of a running sweep. */
export function SweepUnderWay({ texts }: { readonly texts: readonly string[] }) {
  const live = useLive(views, false);
  if (live === null || live === "failed") return null; // the final result reports the failure
  return (
    <div className="lc-shown" translate="no" aria-live="off">
      <live.PartsOfSweep texts={texts} />
    </div>
  );
}
