import {
  coneOf,
  type Differences,
  draw,
  sentence,
  type Execution,
  type Orientation,
  type Drawing,
} from "@lightcone/diagrams/executions";
import {
  useContext,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
} from "react";
import { showLine } from "../../cell/show-line.ts";
import { StatePane } from "../../workbench/state-pane.tsx";
import { ShownByContext } from "../context.ts";
import { Inspector } from "../inspector.tsx";
import { jumpAmong } from "../jump.ts";
import { most } from "../measures.ts";
import { neighbor, wayOfKey } from "../navigation.ts";
import { OnSelectContext, WantedEventContext } from "../selection.ts";
import { Stage } from "../stage.tsx";
import { Faults, MissingAssumptions, Stopped } from "./faults.tsx";
import { Filter } from "./filter.tsx";
import { type Landmark, LandmarkMark } from "./landmark.tsx";
import { momentAfter, placeOf, type Moment } from "./moment.ts";
import { MomentPanel } from "./moment-panel.tsx";
import { Overlay } from "./overlay.tsx";
import { SaveAs } from "./save-as.tsx";
import { TimeBar } from "./time-bar.tsx";
import { useCursor } from "./use-cursor.ts";
import { useGestures } from "./use-gestures.ts";
import { usePlayer } from "./use-player.ts";
import { elementAt, envelopeAt, eventAt, usePointing } from "./use-pointing.ts";
import { useViewport } from "./use-viewport.ts";
import { ViewerContext } from "./viewer-context.ts";
import { World } from "./world.tsx";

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
  /** Takes the place of the diagram. Like all parts of a viewer, it can call `useViewer`. */
  readonly picture?: ReactNode;
  /** Appears above the picture. */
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
  picture = null,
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
  const jump = useMemo(() => shownBy && jumpAmong(shownBy.cells, shownBy.cell, showLine), [shownBy]);

  const go = (to: Moment, message?: number) => {
    cursor.put(to, message);
    viewport.reveal(placeOf(layout, to));
  };
  const player = usePlayer(layout, moment, go);
  const goTo = (event: number, message?: number) => {
    player.pause();
    go(momentAfter(layout, event), message);
  };
  const visit = useEffectEvent((event: number) => goTo(event));
  useEffect(() => {
    if (landmark !== null) visit(landmark.event);
  }, [landmark]);
  const wanted = useContext(WantedEventContext);
  const visitWanted = useEffectEvent(() => {
    if (wanted?.fingerprint !== execution.fingerprint || wanted.event >= execution.events.length) return;
    goTo(wanted.event);
    stage.current!.scrollIntoView({ block: "nearest" });
  });
  useEffect(() => visitWanted(), [wanted]);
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

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Escape") return pointing.clear();
    const zoom = zoomKeys[event.key];
    const from = eventAt(event.target);
    const way = wayOfKey(event.key, orientation);
    if (zoom === "all") viewport.fit();
    else if (zoom !== undefined) viewport.zoomBy(zoom, from ?? undefined);
    else if (from !== null && (event.key === "Enter" || event.key === " ")) goTo(from);
    else if (from !== null && way !== null) {
      pointing.forgetPointer();
      const to = neighbor(layout, from, way);
      if (to !== null) pointing.focus(to);
      if (to !== null) viewport.reveal(layout.spots.along[to]!);
    } else return;
    event.preventDefault(); // otherwise the page would scroll too
  };
  const onClick = ({ target }: MouseEvent) => {
    const event = eventAt(target);
    const envelope = envelopeAt(target);
    if (event !== null) {
      elementAt(target, "event")!.focus({ preventScroll: true });
      goTo(event);
    } else if (envelope !== null) {
      const { sentBy, deliveredBy } = execution.envelopes[envelope]!;
      goTo(deliveredBy ?? sentBy, envelope);
    }
  };
  return (
    <ViewerContext value={{ layout, moment, player, go, goTo }}>
      <div className="lc-viewer">
        <div className="lc-viewer-picture">
          {captions}
          {picture}
          <div
            ref={stage}
            hidden={picture !== null}
            className="lc-stage"
            {...pointing.handlers}
            onClick={onClick}
            onKeyDown={onKeyDown}
          >
            <div className="lc-views">
              <Stage {...{ layout, drawing, cone, differences, isPassing, scroller }}>
                {landmark !== null && <LandmarkMark layout={layout} {...landmark} />}
                {moment !== null && <Overlay layout={layout} cursor={moment} />}
              </Stage>
              {drawing.dense !== null && <Dense dense={drawing.dense} onZoom={() => viewport.zoomBy(4)} />}
            </div>
            {pointing.chosen !== null &&
              (pointing.chosen !== moment?.event || orientation === "vertical") && (
                <Inspector execution={execution} event={pointing.chosen} orientation={orientation} />
              )}
          </div>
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
            <SaveAs execution={execution} />
          </TimeBar>
        </div>
        <StatePane selection={moment?.event ?? null}>
          {" "}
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
          {" "}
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

/** Zoom factors by key; "all" shows the whole run. */
export const zoomKeys: Readonly<Record<string, number | "all">> = {
  "+": 1.6,
  "=": 1.6,
  "-": 1 / 1.6,
  "0": "all",
};

export type DenseProps = {
  readonly dense: NonNullable<Drawing["dense"]>;
  readonly onZoom: () => void;
};

/** Explains the bars that replace events and messages of a crowded drawing, and offers to zoom in. */
export const Dense = ({ dense: { events, envelopes }, onZoom }: DenseProps) => (
  <p className="lc-dense">
    Bars show {counted(events, "event")} and {counted(envelopes, "message")}.{" "}
    <button type="button" className="lc-button" onClick={onZoom}>
      Zoom in
    </button>
  </p>
);

const counted = (count: number, what: string) =>
  `${count.toLocaleString("en-US")} ${what}${count === 1 ? "" : "s"}`;
