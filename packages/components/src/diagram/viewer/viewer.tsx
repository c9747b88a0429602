import {
  coneOf,
  legendOf,
  type Differences,
  draw,
  sentence,
  type Execution,
  type Orientation,
} from "@lightcone/diagrams/executions";
import {
  type MouseEvent,
  type ReactNode,
  useContext,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
} from "react";
import { showLine } from "../../page/show-line.ts";
import { StatePane } from "../../page/state-pane.tsx";
import { ShownByContext } from "../context.ts";
import { DebuggingContext, OpeningContext } from "../debug/debug-context.ts";
import { Inspector } from "../inspector.tsx";
import { useLoaded } from "../../use-loaded.ts";
import { most } from "../measures.ts";
import { OnSelectContext } from "../selection.ts";
import { Stage } from "../stage.tsx";
import { Dense } from "./dense.tsx";
import { Faults, MissingAssumptions, Stopped } from "./faults.tsx";
import { FailureBar } from "./failure-bar.tsx";
import { FieldChanges } from "./field-changes.tsx";
import { Filter } from "./filter.tsx";
import { FollowButton, Followed } from "./follow-request.tsx";
import { type Landmark, LandmarkMark } from "./landmark.tsx";
import { momentAfter, positionOfMoment, type Moment } from "./moment.ts";
import { MomentPanel } from "./moment-panel.tsx";
import { OtherParts } from "./other-parts.tsx";
import { Overlay } from "./overlay.tsx";
import { SaveAs } from "./save-as.tsx";
import { stageInput } from "./stage-input.ts";
import { StepButtons } from "./step-buttons.tsx";
import { allButStory, nothingHidden, StoryNote } from "./story-filter.tsx";
import { TimeBar } from "./time-bar.tsx";
import { useCursor } from "./use-cursor.ts";
import { useGestures } from "./use-gestures.ts";
import { useInSight } from "./use-in-sight.ts";
import { usePlayer } from "./use-player.ts";
import { usePointing } from "./use-pointing.ts";
import { useViewport } from "./use-viewport.ts";
import { useVisits } from "./use-visits.ts";
import { ViewerContext } from "./viewer-context.ts";
import { World } from "./world.tsx";
import { nodeOf } from "../nodes.tsx";

export type ViewerProps = {
  readonly execution: Execution;
  readonly orientation: Orientation;
  /** An event that had the focus in the served picture and keeps it. */
  readonly focused: number | null;
  /** An event that the pointer was over there. */
  readonly hovered: number | null;
  /** An event that was clicked there: the time cursor starts at it. */
  readonly clicked: number | null;
  /** The differences from another run. */
  readonly differences: Differences;
  /** The changes that the reader can make at an event; null if there are none. */
  readonly faultControls: ((event: number) => ReactNode) | null;
  /** An event to point out. The time cursor moves there whenever this is a new object. */
  readonly landmark?: Landmark | null;
  /** The accessible name of the panel at the time cursor. */
  readonly momentName?: string;
  /** Whether a workbench shows this run's state before any event is selected. */
  readonly takesPane?: boolean;
  /** Appears above the picture. Like all parts of a viewer, it can call `useViewer`. */
  readonly captions?: ReactNode;
  /** More buttons in the time bar. */
  readonly tools?: ReactNode;
  /** More controls, below the faults. */
  readonly children?: ReactNode;
};

/**
 * An interactive execution. Pointing at an event or focusing it shows what happened and dims everything outside its
 * light cone. Arrow keys move along the lines of nodes and between them. A click or Enter moves the time cursor to
 * the event; the time bar moves it too.
 */
export function Viewer({
  execution,
  orientation,
  focused,
  hovered,
  clicked,
  differences,
  faultControls,
  landmark = null,
  momentName = "Selected moment",
  takesPane = false,
  captions,
  tools,
  children,
}: ViewerProps) {
  const stage = useRef<HTMLDivElement>(null);
  const viewport = useViewport(execution, orientation);
  const { layout, drawn, isPassing, scroller, view } = viewport;
  const drawing = useMemo(() => draw(layout, { window: drawn, most }), [layout, drawn]);
  const pointing = usePointing({ drawing, stage, scroller, wasFocused: focused, wasHovered: hovered });
  const cursor = useCursor(layout, clicked);
  const { moment } = cursor;
  const [keepsCone, setKeepsCone] = useState(false);
  const [told, setTold] = useState("");
  const shownBy = useContext(ShownByContext);
  const jumpAmong = useLoaded(
    shownBy !== null && moment !== null,
    async () => (await import("../jump.ts")).jumpAmong,
  );
  const jump = useMemo(
    () =>
      shownBy && typeof jumpAmong === "function" ? jumpAmong(shownBy.cells, shownBy.cell, showLine) : null,
    [shownBy, jumpAmong],
  );

  const go = (to: Moment, message?: number) => {
    cursor.put(to, message);
    viewport.reveal(positionOfMoment(layout, to));
  };
  const player = usePlayer(layout, moment, go);
  const goTo = (event: number, message?: number) => {
    player.pause();
    go(momentAfter(layout, event), message);
    if (view.hidden.allButEvents?.has(event) === false) viewport.hide(nothingHidden);
  };
  const root = useRef<HTMLDivElement>(null);
  const isStillAtClick = clicked !== null && (clicked === focused || clicked === hovered);
  const bringIntoSight = useInSight(root, isStillAtClick && orientation === "horizontal");
  const show = (event: number) => {
    goTo(event);
    setTold(sentence(execution, event));
    bringIntoSight("cursor");
  };
  const follow = (request: string | null) =>
    viewport.hide({ ...(view.hidden.allButEvents ? nothingHidden : view.hidden), allButRequest: request });
  const showStory = (failing: number) => viewport.hide(allButStory(execution, failing));
  const following = { execution, followed: view.hidden.allButRequest ?? null, onFollow: follow };
  const around = useContext(DebuggingContext);
  const debugging = around?.execution === execution ? around : null; // a changed run has none
  const open = debugging?.open ?? null;
  useVisits(layout, landmark, debugging, moment?.event ?? null, { goTo, show, follow, showStory });
  // In a lesson the picture comes first, and stays in its place when a slider causes a violation.
  const isDebugged = useContext(OpeningContext) !== null;
  const failureBar = (
    <FailureBar {...{ execution, debugging }} selected={moment?.event ?? null} onGo={show} />
  );
  const onSelect = useContext(OnSelectContext);
  const selected = player.isPlaying ? null : (moment?.event ?? null);
  const report = useEffectEvent((event: number) => onSelect?.(execution, event));
  useEffect(() => {
    if (selected !== null) report(selected);
  }, [selected]);
  useGestures({ scroller, orientation, zoomAt: viewport.zoomAt });

  const kept = keepsCone ? (moment?.event ?? null) : null;
  const lit = pointing.chosen ?? kept;
  const cone = useMemo(() => (lit === null ? null : coneOf(execution, lit)), [execution, lit]);

  const input = stageInput(viewport, pointing, (event, envelope) => {
    goTo(event, envelope);
    if (orientation === "horizontal") bringIntoSight("panel");
  });
  return (
    <ViewerContext value={{ layout, moment, player, go, goTo }}>
      <div ref={root} className="lc-viewer">
        <div className="lc-viewer-picture">
          {isDebugged && failureBar}
          {captions}
          <div ref={stage} className="lc-stage" {...pointing.handlers} {...input}>
            <div className="lc-views">
              <Stage {...{ layout, drawing, cone, differences, isPassing, scroller }}>
                {landmark !== null && <LandmarkMark layout={layout} {...landmark} />}
                {moment !== null && <Overlay layout={layout} cursor={moment} />}
              </Stage>
              {drawing.dense !== null && <Dense dense={drawing.dense} onZoom={() => viewport.zoomBy(4)} />}
            </div>
            {pointing.chosen !== null &&
              (pointing.chosen !== moment?.event || orientation === "vertical") && (
                <Inspector
                  execution={execution}
                  event={pointing.chosen}
                  orientation={orientation}
                  isSelected={pointing.chosen === moment?.event}
                />
              )}
          </div>
          {nodeOf(legendOf(execution))}
          <TimeBar
            layout={layout}
            cursor={moment}
            controls={{
              isPlaying: player.isPlaying,
              onPlay: player.toggle,
              onMove: (to, how) => {
                player.pause();
                go(to);
                if (how === "step") setTold(to.event === null ? "" : sentence(execution, to.event));
              },
              onZoom: (factor) => viewport.zoomBy(factor),
              canZoom: viewport.canZoom,
            }}
          >
            {tools}
            <Filter execution={execution} hidden={view.hidden} onHide={viewport.hide} />
            <SaveAs execution={execution} event={moment?.event ?? null} />
          </TimeBar>
          {!isDebugged && failureBar}
          <Followed {...following} />
          <StoryNote hidden={view.hidden} onHide={viewport.hide} />
          <OtherParts execution={execution} open={open} />
        </div>
        <StatePane
          selection={moment?.event ?? null}
          takesPane={takesPane}
          controls={
            <>
              <StepButtons />
              {moment !== null && <DetailsButton />}
            </>
          }
        >
          <div className="lc-viewer-state">
            <World layout={layout} event={moment?.event ?? null} />
            {moment !== null && (
              <MomentPanel
                name={momentName}
                layout={layout}
                cursor={moment}
                message={cursor.message}
                cone={kept === null ? null : kept === lit ? cone : coneOf(execution, kept)}
                jump={jump}
                onGo={goTo}
                searches={
                  moment.event !== null && (
                    <>
                      <FollowButton event={moment.event} {...following} />
                      <FieldChanges event={moment.event} open={open} />
                    </>
                  )
                }
                onMessage={cursor.read}
                onCone={() => setKeepsCone(!keepsCone)}
                onClose={() => {
                  player.pause();
                  cursor.clear();
                }}
              >
                {moment.event !== null && faultControls?.(moment.event)}
              </MomentPanel>
            )}
          </div>
        </StatePane>
        <div className="lc-viewer-notes">
          <Stopped execution={execution} />
          <MissingAssumptions execution={execution} />
          <Faults execution={execution} onGo={goTo} />
          {children}
          <p role="status" className="lc-unseen">
            {told}
          </p>
        </div>
      </div>
    </ViewerContext>
  );
}

function showDetails({ currentTarget }: MouseEvent): void {
  const panel = currentTarget.closest(".lc-pane-state")!.querySelector(".lc-moment-panel")!;
  panel.scrollIntoView({ block: "nearest" });
  panel.querySelector("button")!.focus({ preventScroll: true });
}

/** Leads to the panel of the selected event, which large states push out of a workbench's pane. */
const DetailsButton = () => (
  <div className="lc-to-details">
    <button type="button" className="lc-button" onClick={showDetails}>
      Event details
    </button>
  </div>
);
