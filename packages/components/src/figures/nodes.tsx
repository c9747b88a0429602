import type { Markup } from "@lightcone/diagrams/parts";
import { createElement, type ReactNode } from "react";
import { withFormulas } from "../ui/page/formulas.tsx";

const reactName: Readonly<Record<string, string>> = {
  class: "className",
  tabindex: "tabIndex",
  "fill-opacity": "fillOpacity",
  "font-size": "fontSize",
  "font-weight": "fontWeight",
  "stroke-dasharray": "strokeDasharray",
  "stroke-width": "strokeWidth",
  "text-anchor": "textAnchor",
};

/** Attributes that identify an element, so that React keeps it when the visible part moves. */
const identities = ["data-event", "data-envelope", "data-timer", "data-cut"] as const;

/** Renders a tree of HTML and SVG elements with React, which escapes all texts and attributes. */
export const nodeOf = (markup: Markup, place = 0): ReactNode => render(markup, place, false);

/** The same for a part of a caption, which may have formulas. */
export const captionNodeOf = (part: Markup | string, place: number): ReactNode =>
  typeof part === "string" ? withFormulas(part) : render(part, place, true);

function render({ tag, attributes, children }: Markup, place: number, isInCaption: boolean): ReactNode {
  const properties: Record<string, string | number> = {};
  for (const [name, value] of Object.entries(attributes)) properties[reactName[name] ?? name] = value;
  const identity = identities.find((name) => name in attributes);
  const childOf = isInCaption || attributes["class"] === "lc-sc-captions" ? captionNodeOf : plainNodeOf;
  return createElement(
    tag,
    { ...properties, key: identity === undefined ? place : `${identity} ${attributes[identity]}` },
    children.length === 0 ? undefined : children.map(childOf),
  );
}

const plainNodeOf = (part: Markup | string, place: number) =>
  typeof part === "string" ? part : nodeOf(part, place);
