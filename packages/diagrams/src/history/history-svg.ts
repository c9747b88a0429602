import type { Verdict } from "@lightcone/histories";
import type { HistoryEvent } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { tenth } from "../space-time/frame.ts";
import { element, type SvgElement } from "../svg/element.ts";
import { renderSvg } from "../svg/render-svg.ts";
import { nodeClass, styleSheet } from "../svg/style-sheet.ts";
import { textElement } from "../svg/text.ts";
import type { EffectMark, HistoryDrawing, HistoryLane, OperationBar } from "./drawing.ts";
import { historyDiagram, type HistoryDiagramOptions } from "./history-diagram.ts";
import { historyStyleSheet } from "./style-sheet.ts";

/**
 * The diagram of a history as a tree of SVG elements. It has classes but no colors, which come from `styleSheet` and
 * `historyStyleSheet`. Operations are list items with their sentences; everything else is decoration.
 */
export function historySvg({
  width,
  height,
  summary,
  lanes,
  bars,
  effects,
  refutation,
  conflict,
  allowed,
  timeAt,
  note,
}: HistoryDrawing): SvgElement {
  const hidden = { "aria-hidden": "true" };
  const witness = bars.find(({ operation }) => operation.index === conflict?.operation);
  // Dots explain what a witness has read. Any other conflict is clearer without them.
  const dots = witness?.operation.result === null ? [] : effects;
  const state = dots.find((dot) => dot.state !== null)?.state;
  const colors = colorsOf(lanes);
  const groups = [
    element(
      "g",
      { class: "lc-lanes", ...hidden },
      lanes.map((lane) => laneElement(lane, colors)),
    ),
    element("g", { class: "lc-conflict", ...hidden }, conflict ? conflictElements(conflict) : []),
    element(
      "g",
      { class: "lc-bars", role: "list", "aria-label": "Operations" },
      bars.map((bar) => barElement(bar, bar === witness, colors)),
    ),
    element(
      "g",
      { class: "lc-effects", ...hidden },
      dots.map((dot) => effectElement(dot, colors)),
    ),
    element(
      "g",
      { class: "lc-refutation", ...hidden },
      refutation?.lines.map(({ text, at }) => textElement(text, at, { class: "lc-label lc-why" })),
    ),
    element("g", { class: "lc-note", ...hidden }, [
      ...(state
        ? [
            textElement(
              "state",
              { x: Math.max(2, lanes[0]!.nameAt.x - 28), y: state.at.y },
              { class: "lc-label" },
            ),
          ]
        : []),
      ...(allowed ? [textElement(allowed.text, allowed.at, { class: "lc-label lc-allowed" })] : []),
      ...(timeAt ? [textElement("time →", timeAt, { class: "lc-label" })] : []),
      ...(note ? [textElement(note.text, note.at, { class: "lc-label" })] : []),
    ]),
  ];
  return element(
    "svg",
    {
      class: "lc-diagram lc-history",
      viewBox: `0 0 ${width} ${height}`,
      width,
      height,
      role: "group",
      "aria-label": summary,
    },
    groups.filter(({ children }) => children.length > 0),
  );
}

/** The diagram as a standalone file with its own style. It follows the reader's light or dark theme. */
export function standaloneHistorySvg(
  history: readonly HistoryEvent[],
  verdict: Verdict | null,
  options: HistoryDiagramOptions = {},
): string {
  checkedOptions("standaloneHistorySvg", options, {
    width: "number",
    isNarrow: "flag",
    most: "number",
    describe: "function",
    partOf: "function",
    explains: "flag",
  });
  const drawing = historyDiagram(history, verdict, options);
  const { attributes, children } = historySvg(drawing);
  return renderSvg(
    element("svg", { xmlns: "http://www.w3.org/2000/svg", ...attributes }, [
      element("title", {}, [drawing.summary]),
      element("style", {}, [styleSheet + historyStyleSheet]),
      element("rect", { class: "lc-paper", width: drawing.width, height: drawing.height }),
      ...children,
    ]),
  );
}

/** The names of the clients, which stay visible while a page scrolls the diagram. It must have a lane. */
export function historyHeaderSvg({ lanes }: HistoryDrawing): SvgElement {
  const { x, y } = lanes.at(-1)!.nameAt;
  const colors = colorsOf(lanes);
  const size = { width: x + 6, height: y + 17 };
  return element("svg", { class: "lc-diagram lc-history lc-clients", ...size, "aria-hidden": "true" }, [
    element("rect", { class: "lc-paper", ...size }),
    ...lanes.map((lane) => laneElement(lane, colors)),
  ]);
}

/** The class for the color of each client. */
type Colors = ReadonlyMap<number, string>;

/** The colors follow the names, so that they do not depend on who acts first. Short names come first, as c2 before c10. */
function colorsOf(lanes: readonly HistoryLane[]): Colors {
  const byName = [...lanes].sort(
    (a, b) => a.fullName.length - b.fullName.length || (a.fullName < b.fullName ? -1 : 1),
  );
  return new Map(byName.map(({ client }, place) => [client, nodeClass(place)]));
}

function laneElement({ client, name, fullName, nameAt, from, to }: HistoryLane, colors: Colors): SvgElement {
  return element("g", { class: `lc-lane ${colors.get(client)}` }, [
    element("title", {}, [fullName]),
    element("line", { class: "lc-track", x1: from.x, y1: from.y, x2: to.x, y2: to.y }),
    textElement(name, nameAt, { class: "lc-name" }),
  ]);
}

function barElement(bar: OperationBar, isWitness: boolean, colors: Colors): SvgElement {
  const { operation, client, fate, label, labelAt, sentence } = bar;
  return element(
    "g",
    {
      class: `lc-operation lc-fate-${fate} ${colors.get(client)}${isWitness ? " lc-witness" : ""}`,
      "data-operation": operation.index,
      role: "listitem",
      "aria-label": sentence,
    },
    [
      element("title", {}, [sentence]),
      element("rect", {
        class: "lc-bar",
        x: bar.at.x,
        y: bar.at.y,
        width: bar.width,
        height: bar.height,
        rx: radiusOf(bar),
      }),
      element("path", { class: "lc-outline", d: outline(bar) }),
      labelAt.y > bar.at.y
        ? textElement(
            label,
            { x: tenth(bar.at.x + bar.width / 2), y: labelAt.y },
            { class: "lc-label lc-inside" },
          )
        : textElement(label, labelAt, { class: "lc-label" }),
    ],
  );
}

const radiusOf = ({ width, height }: OperationBar) => Math.floor(Math.min(width / 2, height / 4));

/** The outline of a bar. An end that is outside the diagram, or that never came, stays open. */
function outline(bar: OperationBar): string {
  const { at, width, height, isOpenLeft, isOpenRight } = bar;
  const r = radiusOf(bar);
  const length = tenth(width - 2 * r);
  const side = height - 2 * r;
  const right = isOpenRight ? `m0 ${height}` : `q${r} 0 ${r} ${r}v${side}q0 ${r} ${-r} ${r}`;
  const left = isOpenLeft ? "" : `q${-r} 0 ${-r} ${-r}v${-side}q0 ${-r} ${r} ${-r}`;
  return `M${tenth(at.x + r)} ${at.y}h${length}${right}h${-length}${left}`;
}

function effectElement({ operation, client, at, state }: EffectMark, colors: Colors): SvgElement {
  const dot = element("circle", { class: "lc-effect", cx: at.x, cy: at.y, r: 4 });
  return element(
    "g",
    { class: colors.get(client)!, "data-operation": operation },
    state === null ? [dot] : [dot, textElement(state.text, state.at, { class: "lc-number" })],
  );
}

function conflictElements({ arrow, label }: NonNullable<HistoryDrawing["conflict"]>): SvgElement[] {
  if (arrow === null) return [];
  const { from, to } = arrow;
  const curve = `M${from.x} ${from.y}C${tenth(from.x + 30)} ${from.y} ${tenth(to.x - 36)} ${to.y} ${to.x} ${to.y}`;
  return [
    element("path", { d: `${curve}m-7-5l7 5-7 5` }),
    ...(label ? [textElement(label.text, label.at, { class: "lc-label" })] : []),
  ];
}
