"use client";
import { StillScene } from "#still";
import { memo, useContext, useMemo, useRef, useState, type ReactNode } from "react";
import { useWasServed } from "../../hydration.ts";
import { useIsPrinting } from "../../use-printing.ts";
import { words } from "../../words.ts";
import { IsInnerRunContext, PanelContext } from "../context.ts";
import { OpeningContext } from "../debug/debug-context.ts";
import { InnerRun } from "../debug/inner-run.tsx";
import { scenes, useLive } from "../drawing-code.ts";
import { perPicture } from "../fork/per-picture.ts";
import { panelsOfEdits, useKeptFaults } from "../fork/use-kept-faults.ts";
import { useIsAttacked } from "../opponent/use-is-attacked.ts";
import { WantedEventContext } from "../selection.ts";
import { SpaceTime } from "../space-time.tsx";
import { SceneHostContext } from "./context.ts";
import { useEarlyUse } from "./use-early-use.ts";
import { useWidth } from "./use-width.ts";

/** A run by the name of its panel. The data comes from the sandbox or a file, so it is checked before it is drawn. */
export type NamedRun = { readonly name: string; readonly execution: unknown };

/** What a check has found. `event` is a number in the whole run. */
export type SceneFailure = {
  readonly event: number;
  readonly says: ReactNode;
  /** The sentence as plain text. The scene draws the fields that it names. */
  readonly headline?: string;
  readonly advice?: ReactNode;
};

export type SceneProps = {
  /** An execution, packed or not, or several that share the frame and its clock. */
  readonly execution: object | readonly NamedRun[];
  /** A sentence about the whole run. */
  readonly caption?: string | undefined;
  /** With a failure, the scene begins with its sentence, and has only the steps that led to it. */
  readonly failure?: SceneFailure | undefined;
  /** More controls for the bar. */
  readonly tools?: ReactNode;
};

/** The event at which the reader has left a scene for the workbench, by its number in the run. */
const useInspectedEvent = perPicture<number>();

/** A run as a scene: one moment, one caption, and a bar. Inspect leads to the diagram with all its tools. */
export const Scene = memo(function Scene({ execution, caption, failure: given, tools }: SceneProps) {
  const runs = useMemo(
    () => (Array.isArray(execution) ? (execution as readonly NamedRun[]) : [{ name: "", execution }]),
    [execution],
  );
  const host = useContext(SceneHostContext);
  const opening = useContext(OpeningContext);
  const isInner = useContext(IsInnerRunContext);
  const failure = given ?? opening?.failure ?? undefined;
  const figure = useRef<HTMLElement>(null);
  const [first] = useState(execution);
  const wasServed = useWasServed() && execution === first;
  const early = useEarlyUse(figure);
  const live = useLive(scenes, wasServed && !early.wantsCode);
  const isPrinting = useIsPrinting();
  const width = useWidth(figure, wasServed, isPrinting);
  const isLive = live !== null && live !== "failed" && width !== null && !(wasServed && early.isPressed);

  // A run inside a result would be closed by the move into the workbench, so its tools appear in its place.
  const isOfCell = host !== null && !isInner;
  const [choice, choose] = useState<{ readonly hasTools: boolean } | null>(null);
  const inspected = useInspectedEvent();
  const wanted = useContext(WantedEventContext);
  const [seen, setSeen] = useState(wanted);
  if (wanted !== seen) {
    setSeen(wanted);
    if (runs.some((run) => Object(run.execution).fingerprint === wanted?.fingerprint))
      choose({ hasTools: true });
  }
  const isAttacked = useIsAttacked();
  // Only the scene can show an attack.
  if (isAttacked && (choice?.hasTools ?? host?.isInWorkbench)) choose({ hasTools: false });
  const inspect = (event: number | undefined) => {
    inspected.set(event);
    if (isOfCell && !host.isInWorkbench && host.openWorkbench !== null) host.openWorkbench();
    else choose({ hasTools: true });
  };
  const atEvent = useMemo(
    () =>
      opening ??
      (inspected.own === undefined ? null : { event: inspected.own, failure: null, isFromScene: true }),
    [opening, inspected.own],
  );
  // Only the diagram can follow one request.
  const hasTools = choice?.hasTools ?? (isOfCell ? host.isInWorkbench : opening?.request !== undefined);

  return (
    <figure
      ref={figure}
      className={hasTools ? "lc-inspected" : "lc-scene"}
      translate="no"
      data-failure={failure !== undefined || undefined}
      {...(!isLive && early.listeners)}
    >
      {given !== undefined && (
        <div className="lc-scene-verdict">
          <p>{given.says}</p>
          {given.advice != null && <div>{given.advice}</div>}
        </div>
      )}
      {hasTools ? (
        <>
          <button
            type="button"
            className="lc-button"
            autoFocus={choice !== null}
            onClick={() => choose({ hasTools: false })}
          >
            Show as a scene
          </button>
          <OpeningContext value={atEvent}>
            <Diagrams runs={runs} caption={caption} />
          </OpeningContext>
        </>
      ) : isLive ? (
        <live.LiveScene
          {...{ runs, caption, failure, tools, width, isPrinting, figure }}
          saysInCaption={given === undefined}
          early={choice === null ? early.take : returned}
          onInspect={inspect}
        />
      ) : (
        <StillScene runs={runs} caption={caption} failure={failure} />
      )}
      {live === "failed" && <p className="lc-scene-note">{words.drawingNotLoaded}</p>}
    </figure>
  );
});

const returned = () => ({ focus: "inspect" });

function Diagrams({
  runs,
  caption,
}: {
  readonly runs: readonly NamedRun[];
  readonly caption: string | undefined;
}) {
  const { faults } = useKeptFaults();
  // A reader who has changed a run in the scene comes to inspect that one.
  const [changed] = useState(faults && panelsOfEdits.get(faults.edits));
  const ordered = [...runs.entries()].sort(([a], [b]) => Number(b === changed) - Number(a === changed));
  return ordered.map(([run, { name, execution }]) => (
    <InnerRun key={run} of={name === "" ? null : { run }}>
      <PanelContext value={{ panel: run, wasChanged: run === changed }}>
        <SpaceTime execution={Object(execution) as object} caption={name || caption} />
      </PanelContext>
    </InnerRun>
  ));
}
