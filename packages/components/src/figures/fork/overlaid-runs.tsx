import {
  comparison,
  draw,
  type Execution,
  overlaid,
  overlaySvg,
  sharedViewSentence,
} from "@lightcone/diagrams/executions";
import { type KeyboardEvent, type ReactNode, useMemo, useState } from "react";
import { type Format, most, plainView } from "../inspect/measures.ts";
import { nodeOf } from "../nodes.tsx";
import { Stage } from "../inspect/stage.tsx";
import { IconButton } from "../inspect/icon-button.tsx";
import { useViewport } from "../inspect/use-viewport.ts";
import { Dense } from "../inspect/dense.tsx";
import { zoomKeys } from "../inspect/stage-input.ts";

/** A run, and its name within a sentence. */
export type NamedRun = { readonly name: string; readonly execution: Execution };

export type OverlaidRunsProps = {
  /** Two runs with at least one common node. */
  readonly first: NamedRun;
  readonly second: NamedRun;
  readonly format: Format;
  /** More controls. */
  readonly children?: ReactNode;
};

/** Two runs in one picture, with the part that looks the same to a node that the reader chooses. */
export function OverlaidRuns({ first, second, format, children }: OverlaidRunsProps) {
  const a = first.execution;
  const b = second.execution;
  const both = useMemo(() => overlaid(a, b, [first.name, second.name]), [a, b, first.name, second.name]);
  const views = useMemo(() => viewsOf(a, b), [a, b]);
  const [chosen, choose] = useState<string | null>(null);
  const { node } = views.find((view) => view.node === chosen) ?? longest(views);
  const { layout, drawn, scroller, zoomBy, fit, canZoom } = useViewport(
    both.execution,
    format,
    () => plainView.hidden,
  );
  const drawing = useMemo(() => draw(layout, { window: drawn, most }), [layout, drawn]);
  const picture = useMemo(
    () => nodeOf(overlaySvg(both, layout, drawing, node)),
    [both, layout, drawing, node],
  );
  const onKeyDown = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent) => {
    const zoom = ctrlKey || metaKey || altKey ? undefined : zoomKeys[key];
    if (zoom === "all") fit();
    else if (zoom !== undefined) zoomBy(zoom);
  };
  return (
    <div role="group" aria-label="Two runs in one picture">
      <div className="lc-overlay-controls">
        {children}
        <label>
          As seen by{" "}
          <select value={node} onChange={({ target }) => choose(target.value)}>
            {views.map((view) => (
              <option key={view.node} value={view.node}>
                {view.node}
                {view.parting === null && " (sees no difference)"}
              </option>
            ))}
          </select>
        </label>
        <span className="lc-buttons">
          <IconButton label="Zoom out" icon="out" isDisabled={!canZoom.out} onClick={() => zoomBy(1 / 1.6)} />
          <IconButton label="Zoom in" icon="in" isDisabled={!canZoom.in} onClick={() => zoomBy(1.6)} />
        </span>
      </div>
      <p aria-live="polite">{sharedViewSentence(both.runs, [first.name, second.name], node)}</p>
      <ul className="lc-overlay-key" aria-hidden="true">
        <Key look="">in both runs</Key>
        <Key look="lc-only-first lc-is-gone">only in {first.name}</Key>
        <Key look="lc-only-second lc-is-added">only in {second.name}</Key>
        <Key look="band">the shared view of {node}</Key>
      </ul>
      <div className="lc-views" onKeyDown={onKeyDown}>
        <Stage {...{ layout, drawing, picture, scroller }} format={format} cone={null} />
        {drawing.dense !== null && <Dense dense={drawing.dense} onZoom={() => zoomBy(4)} />}
      </div>
    </div>
  );
}

const viewsOf = (a: Execution, b: Execution) =>
  a.nodes.filter((node) => b.nodes.includes(node)).map((node) => ({ node, ...comparison(a, b, node) }));

type View = ReturnType<typeof viewsOf>[number];

/** The view of a node that cannot distinguish the runs, or else the one that is shared for the most steps. */
function longest(views: readonly View[]): View {
  const whole = views.filter(({ parting }) => parting === null);
  return (whole.length > 0 ? whole : views).reduce((best, view) => (view.same > best.same ? view : best));
}

const Key = ({ look, children }: { readonly look: string; readonly children: ReactNode }) => (
  <li>
    <svg className="lc-diagram" viewBox="0 0 44 22" width="44" height="22">
      {look === "band" ? (
        <path className="lc-shared-view" d="M2 11 H42" />
      ) : (
        <g className={look}>
          <path className="lc-way" d="M2 11 H30" />
          {look.includes("added") && <circle className="lc-halo" cx="33" cy="11" r="9.5" />}
          <circle className="lc-glyph" cx="33" cy="11" r="4" />
        </g>
      )}
    </svg>
    {children}
  </li>
);
