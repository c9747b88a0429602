import type { Execution } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { layOut, type LayoutOptions } from "../space-time/layout.ts";
import { draw } from "../space-time/space-time.ts";
import { wrap } from "../space-time/type-size.ts";
import { stateLines } from "../state/state-picture.ts";
import { element, type SvgElement } from "./element.ts";
import { renderSvg } from "./render-svg.ts";
import { styleSheet } from "./style-sheet.ts";
import { svg } from "./svg.ts";

const LINE = 16;

/**
 * The diagram as a standalone file with its own style. It follows the reader's light or dark theme and is not
 * interactive. With `stateAt`, it lists the states after that event; null chooses the event that the page shows first.
 */
export function standaloneSvg(
  execution: Execution,
  options: LayoutOptions = { orientation: "horizontal", width: 960 },
  stateAt?: number | null,
): string {
  checkedOptions("standaloneSvg", options, {
    orientation: ["horizontal", "vertical"],
    width: "number",
    zoom: "number",
    hidden: "object",
    slideHeight: "number",
  });
  const layout = layOut(execution, options);
  const drawing = draw(layout);
  const { width } = drawing;
  const lines = (stateAt === undefined ? [] : stateLines(layout, stateAt))
    .flatMap((line) => wrap(line, width - 2 * LINE, "label"))
    .map((line, i) =>
      element(
        "text",
        { class: "lc-label", style: "text-anchor: start", x: LINE, y: drawing.height + (i + 1) * LINE },
        [line],
      ),
    );
  const height = drawing.height + (lines.length > 0 ? (lines.length + 1) * LINE : 0);
  const { attributes, children } = withoutInteraction(svg(drawing));
  const paper = element("rect", { class: "lc-paper", width, height });
  return renderSvg(
    element(
      "svg",
      {
        xmlns: "http://www.w3.org/2000/svg",
        ...attributes,
        height,
        viewBox: `0 0 ${width} ${height}`,
        role: "img",
      },
      [
        element("title", {}, [drawing.summary]),
        element("style", {}, [styleSheet]),
        paper,
        ...children,
        ...lines,
      ],
    ),
  );
}

/** Attributes that only an interactive page needs. */
const interactive = new Set(["role", "tabindex", "aria-label", "aria-selected", "aria-orientation"]);

/** Removes roles and tab stops. The label of an event for screen readers becomes its title. */
function withoutInteraction({ tag, attributes, children }: SvgElement): SvgElement {
  const label = tag === "g" ? attributes["aria-label"] : undefined;
  const kept = Object.entries(attributes).filter(([name]) => !interactive.has(name));
  const title = label === undefined ? [] : [element("title", {}, [String(label)])];
  const inner = children.map((child) => (typeof child === "string" ? child : withoutInteraction(child)));
  return element(tag, Object.fromEntries(kept), [...title, ...inner]);
}
