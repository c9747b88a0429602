"use client";
import { figureMessages } from "@lightcone/base";
import { StillView } from "#still";
import { memo, useMemo, useRef, useState, type ReactNode } from "react";
import { useWasServed } from "../../ui/hydration.ts";
import { AskRunContext } from "../context.ts";
import type { RunRequest } from "../debug/requested-run.tsx";
import { views } from "../drawing-code.ts";
import { Handover } from "../handover.ts";
import { useLive } from "../use-live.ts";
import { perPicture } from "../fork/per-picture.ts";
import { CellPartsContext, Frame, noCellParts, noPicture } from "../frame.tsx";
import { Scene } from "../player/scene.tsx";
import { OpenRunContext, type Parts } from "./parts.ts";
import type { ViewKind } from "./views.tsx";
import { useMessages } from "../../ui/page/language.tsx";
import { NotLoaded } from "../../ui/not-loaded.tsx";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";

export type ShownViewProps = {
  readonly kind: ViewKind;
  readonly data: unknown;
  readonly caption?: ReactNode;
};

/** The kinds that have details, with the name of their control. */
const detailLabels: Partial<Record<ViewKind, "table" | "details">> = {
  chart: "table",
  history: "table",
  exploration: "details",
  transactions: "details",
  report: "details",
  sweep: "details",
};

/**
 * Shows any figure but a run. The drawing code arrives late, and replaces only the parts inside the frame, so the
 * cell's inputs work at once and keep their focus.
 */
export const ShownView = memo(function ShownView({ kind, data, caption }: ShownViewProps) {
  const t = useMessages(figureMessages);
  const [first] = useState(data);
  const wasServed = useWasServed() && data === first;
  const figure = useRef<HTMLDivElement>(null);
  const { code, hasFailed, listeners } = useLive(views, figure, { still: ".lc-view-still", wasServed });
  const isLive = code !== null;
  const opening = useOpenRun(kind);
  const { verdict } = (data ?? {}) as { verdict?: { counterexample?: { execution?: object | null } } };
  const counterexample = kind === "exploration" && verdict?.counterexample?.execution;
  const hasVerdict = Boolean(verdict) || kind === "sweep" || kind === "report";
  const label = detailLabels[kind];
  const partOf = (part: keyof Parts) =>
    isLive ? (
      <code.View kind={kind} data={data} part={part} isLive />
    ) : (
      <StillView kind={kind} data={data} part={part} />
    );
  return (
    <OpenRunContext value={opening}>
      <div
        ref={figure}
        className="lc-shown"
        data-outdated={(!isLive && data !== first) || undefined}
        {...(!isLive && listeners)}
      >
        <Handover figure={figure} isLive={isLive} repeatsClicks>
          <Frame
            caption={caption}
            scene={
              counterexample && (
                <AskRunContext value={null}>
                  <Scene execution={counterexample} />
                </AskRunContext>
              )
            }
            verdict={hasVerdict && partOf("verdict")}
            actions={kind === "history" && partOf("actions")}
            details={label === undefined ? undefined : { label: t.node(label), content: partOf("details") }}
          >
            {data !== noPicture && partOf("picture")}
            {hasFailed && <NotLoaded />}
          </Frame>
        </Handover>
        {isLive && opening.request && (
          <CellPartsContext value={noCellParts}>{partOf("run")}</CellPartsContext>
        )}
      </div>
    </OpenRunContext>
  );
});

/** The open seed of a sweep outlives a run of the cell, so that the reader sees what an edit does to it. */
const useSeed = perPicture<RunRequest>();

function useOpenRun(kind: ViewKind) {
  const { own: seed, set: openSeed } = useSeed();
  const [others, setOthers] = useState<Partial<Record<ViewKind, RunRequest>>>({});
  return useMemo(
    () =>
      kind === "sweep"
        ? { request: seed, open: openSeed }
        : { request: others[kind], open: (request?: RunRequest) => setOthers({ [kind]: request }) },
    [kind, seed, openSeed, others],
  );
}

/** The results so far of a running sweep. */
export function SweepUnderWay({ texts }: { readonly texts: readonly string[] }) {
  const live = useLoaded(true, views);
  if (!isLoaded(live)) return null; // the final result reports the failure
  return (
    <div className="lc-shown" aria-live="off">
      <live.PartsOfSweep texts={texts} />
    </div>
  );
}
