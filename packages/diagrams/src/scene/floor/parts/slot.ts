/** The place of one field in a card, and the line with its name. */
import type { SvgElement } from "../../../svg/element.ts";
import { actorClass } from "../colors.ts";
import { isBadNews } from "../../conflict.ts";
import type { Staging } from "../../staging.ts";
import { type Box, fitted, middleOf, widthOf, write } from "../marks.ts";
import { fact } from "../node-head.ts";

export const LINE = 22;

/** The scene that a card belongs to, and its present time. */
export type Setting = { readonly staging: Staging; readonly micros: number };

export type Slot = Setting & {
  readonly field: string;
  /** The name before the value. It is empty if it has a line of its own. */
  readonly label: string;
  /** The first of its lines. */
  readonly box: Box;
  readonly lines: number;
  readonly isChanged: boolean;
};

export const lineIn = ({ box }: Slot, place: number): Box => ({ ...box, y: box.y + place * LINE });

/** A lower box with the same middle. */
export const band = (box: Box, height: number): Box => ({ ...box, y: middleOf(box).y - height / 2, height });

/** The part of a box that remains after an indent. */
export const indented = (box: Box, by: number): Box => ({ ...box, x: box.x + by, width: box.width - by });

/** The color of the node with this name, if there is one. */
export function colorOf(staging: Staging, name: string | undefined): string | undefined {
  const { execution } = staging;
  return name !== undefined && execution.nodes.includes(name)
    ? actorClass(staging, execution.nodes.indexOf(name))
    : undefined;
}

export const remark = (text: string, box: Box): SvgElement =>
  write(
    fitted(text, box.width, "small"),
    { x: box.x, y: middleOf(box).y },
    "small",
    "lc-sc-left lc-sc-quiet",
  );

const indentAfter = (name: string) => (name === "" ? 0 : widthOf(name, "small") + 8);

/** The name of a field, and the rest of its line, which is at least as wide as wanted. */
export function named({ label, box }: Slot, wanted: number): { name: SvgElement; rest: Box } {
  const text = fitted(label, box.width - wanted - 8, "small");
  return { name: remark(text, box), rest: indented(box, indentAfter(text)) };
}

export const lookOf = (text: string): string => (isBadNews(text) ? "lc-sc-bad" : "lc-sc-bold");

/** A value, as large as it fits. */
export function valueIn(text: string, box: Box, isChanged: boolean, look = lookOf(text)): SvgElement[] {
  const size = widthOf(text, "plain") <= box.width ? "plain" : "small";
  return fact(fitted(text, box.width, size), { x: box.x, y: middleOf(box).y }, size, look, isChanged);
}

/** The name of a field with the first wording that fits beside it, or else with the last. */
export function textLine(slot: Slot, wordings: readonly string[], look?: string): SvgElement[] {
  const room = slot.box.width - indentAfter(slot.label);
  const text = wordings.find((one) => widthOf(one, "small") <= room) ?? wordings.at(-1)!;
  const { name, rest } = named(slot, Math.min(widthOf(text, "small"), slot.box.width * 0.6));
  return [name, ...valueIn(text, rest, slot.isChanged, look)];
}
