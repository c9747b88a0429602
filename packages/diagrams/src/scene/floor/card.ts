/** One node as a card with its state inside. */
import type { StateView } from "@lightcone/simulation";
import { partIn } from "../../state/rows.ts";
import type { SvgElement } from "../../svg/element.ts";
import { brief } from "../../words/visible.ts";
import { isBadNews } from "../conflict.ts";
import type { Present } from "../moment.ts";
import { differs, partWords } from "../part-words.ts";
import {
  type Box,
  fitsOn,
  fitted,
  group,
  middleOf,
  rectangle,
  widthOf,
  wrapped,
  write,
  writeLines,
} from "./marks.ts";
import { cardOf, headOf, nodeLook } from "./node-head.ts";
import { drawFields } from "./parts/fields.ts";
import { LINE, lookOf, type Setting } from "./parts/slot.ts";
import type { Wording } from "../../words/wording.ts";
import { fieldName } from "../../words/phrases.ts";

/** What the cards of a scene have below their heads: the role or one field in a box, or lines for each field. */
export type Body = {
  readonly kind: "role" | "value" | "lines";
  readonly fields: readonly string[];
  /** The number of lines. Nodes of different kinds draw different fields on them. */
  readonly count: number;
  /** The largest number of fields in one card. */
  readonly most: number;
  /** The height of the head. */
  readonly head: number;
};

export const HEAD = 46;
export const INSET = 10;

export const cardHeight = ({ kind, head, count }: Body): number =>
  kind === "lines" ? head + count * LINE + (count > 0 ? 6 : 0) : head + 52;

export const headIn = (card: Box, { head }: Body): Box => ({ ...card, height: head });

export function drawCard(member: Present, card: Box, body: Body, setting: Setting): SvgElement {
  const { t } = setting.staging;
  const inside = { x: card.x + INSET, y: card.y + body.head, width: card.width - 2 * INSET, height: 42 };
  const own = body.fields
    .filter((field) => partIn(member.view, field) !== undefined)
    .slice(0, Math.min(body.count, body.most));
  const [boxed] = body.kind === "role" ? ["role"] : own;
  const state =
    body.kind === "lines"
      ? drawFields(member, own, { ...inside, height: body.count * LINE }, setting)
      : boxed === undefined
        ? []
        : valueOf(member, inside, boxed, t);
  return group(nodeLook(member), [
    ...cardOf(member, card),
    ...headOf(member, headIn(card, body), t, { hidesRole: body.kind === "role" }),
    group("lc-sc-state", state),
  ]);
}

const hasChanged = ({ view, before }: Present, field: string) => differs(view, before, field);

const PADDING = 6;

const isNameless = (field: string) => field === "role" || field === "state";

/** Whether the box of a card of this width has room for these fields in all views. */
export function fitsInBox(
  views: readonly StateView[],
  fields: readonly string[],
  width: number,
  t: Wording,
): boolean {
  const room = width - 2 * INSET - PADDING;
  return fields.every((field) => {
    const texts = new Set([fieldName(field, t), ...views.map((view) => partWords(partIn(view, field), t))]);
    return [...texts].every((text) => fitsOn(isNameless(field) ? 2 : 1, text, room));
  });
}

function valueOf(member: Present, box: Box, field: string, t: Wording): SvgElement[] {
  const text = partWords(partIn(member.view, field), t);
  const room = box.width - PADDING;
  const middle = middleOf(box);
  const look = lookOf(text);
  const ground = hasChanged(member, field) ? "lc-sc-changed" : "lc-sc-well";
  const well = rectangle(box, isBadNews(text) ? "lc-sc-replaced" : ground, 7);
  if (isNameless(field)) {
    const size =
      widthOf(text, "large") <= room ? "large" : fitsOn(2, text, room, "plain") ? "plain" : "small";
    return [well, ...writeLines(wrapped(text, room, size), middle, size, look)];
  }
  const size = widthOf(text, "plain") <= room ? "plain" : "small";
  return [
    well,
    write(
      fitted(brief(fieldName(field, t), 40), room, "small"),
      { x: middle.x, y: middle.y - 10 },
      "small",
      "lc-sc-quiet",
    ),
    write(fitted(text, room, size), { x: middle.x, y: middle.y + 8 }, size, look),
  ];
}
