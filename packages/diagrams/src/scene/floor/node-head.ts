/** The name, role and condition of a node, and the card behind it. */
import type { Point } from "../../space-time/drawing.ts";
import { roleLabelOf } from "../../state/role-label.ts";
import { classes } from "../../state/rows.ts";
import type { SvgElement } from "../../svg/element.ts";
import { nodeClass } from "../../svg/style-sheet.ts";
import { nodeName } from "../../words/message.ts";
import { brief } from "../../words/visible.ts";
import { isBadNews } from "../conflict.ts";
import type { Present } from "../moment.ts";
import type { Staging } from "../staging.ts";
import {
  type Box,
  circle,
  fitted,
  group,
  grown,
  rectangle,
  type Size,
  widthOf,
  wrapped,
  write,
} from "./marks.ts";
import type { Wording } from "../../words/wording.ts";

/** The disc at the left of a head. A long name goes next to a small disc. */
export function discIn(
  { x, y, height }: Box,
  hasShortName: boolean,
): { readonly at: Point; readonly radius: number } {
  const radius = hasShortName ? Math.min(15, height / 2 - 3) : 5;
  return { at: { x: x + 11 + radius, y: y + height / 2 }, radius };
}

export const disc = (name: string, at: Point, radius: number): SvgElement =>
  group("", [
    circle(at, radius, "lc-sc-disc"),
    radius >= 8 &&
      write(
        fitted(name, 2 * radius, radius < 13 ? "small" : "plain"),
        at,
        radius < 13 ? "small" : "plain",
        "lc-sc-initial",
      ),
  ]);

export const nodeLook = ({ node, condition, roleLabel, fails, isIdle }: Present): string =>
  classes(
    nodeClass(node),
    (condition === "crashed" || condition === "not started") && "lc-sc-down",
    isIdle && "lc-sc-idle",
    roleLabel?.isLeading && "lc-sc-leads",
    fails && "lc-sc-fails",
  );

/** The card of a node, with a halo if the current step is about it or it fails. */
export const cardOf = (member: Present, box: Box, rx = 10): SvgElement[] => [
  ...(member.acts || member.fails ? [rectangle(grown(box, 4), "lc-sc-halo", rx + 4)] : []),
  rectangle(box, "lc-sc-card", rx),
];

/** A text from its left end, on a wash if it has changed. */
export function fact(text: string, at: Point, size: Size, look: string, isChanged: boolean): SvgElement[] {
  const height = size === "small" ? 16 : 19;
  const wash = { x: at.x - 3, y: at.y - height / 2, width: widthOf(text, size) + 5, height };
  if (text === "") return [];
  return [
    ...(isChanged ? [rectangle(wash, "lc-sc-changed", 4)] : []),
    write(text, at, size, `lc-sc-left ${look}`),
  ];
}

export const termWords = ({ term }: Present["view"], t: Wording): string =>
  term == null ? "" : typeof term === "number" ? t("term", { number: term }) : brief(term, 40);

type Line = { readonly text: string; readonly look?: string; readonly isChanged?: boolean };

type HeadOptions = {
  /** Whether the role is drawn elsewhere. */
  readonly hidesRole?: boolean;
  /** Trouble that the picture does not show otherwise, such as "cut off". */
  readonly note?: string | undefined;
};

/** The disc, and up to two texts beside it. A long one wraps if the head is high enough. */
export function headOf(
  member: Present,
  box: Box,
  t: Wording,
  { hidesRole = false, note }: HeadOptions = {},
): SvgElement[] {
  const { name, hasShortName, condition, view, before, roleLabel } = member;
  const { at, radius } = discIn(box, hasShortName);
  const x = at.x + radius + 9;
  const room = box.x + box.width - x - 5;
  const role: Line = {
    text: hidesRole ? "" : brief(view.role ?? "", 40),
    look: isBadNews(view.role ?? "") ? "lc-sc-bad" : roleLabel?.isLeading ? "lc-sc-bold" : "",
    isChanged: view.role !== before.role,
  };
  const term: Line = { text: termWords(view, t), look: "lc-sc-quiet", isChanged: view.term !== before.term };
  const isDown = condition === "crashed";
  const trouble: Line = {
    text: isDown ? `✗ ${t("crashed")}` : condition === "paused" ? t("paused") : (note ?? ""),
    look: "lc-sc-bad",
  };
  const joined = [role.text, term.text].filter(Boolean).join(", ");
  const both: Line = {
    text: widthOf(joined, "small") <= room ? joined : role.text || joined,
    look: role.look ?? "",
    isChanged: (!hidesRole && role.isChanged === true) || term.isChanged === true,
  };
  const state = isDown ? [trouble] : trouble.text !== "" ? [both, trouble] : [role, term];
  const named = [{ text: name, look: "lc-sc-bold" }, trouble.text === "" ? both : trouble];
  const all = (hasShortName ? state : named).filter(({ text }) => text !== "");
  const texts =
    box.height >= 38
      ? all
      : hasShortName && trouble.text === "" && roleLabelOf(view)
        ? [both]
        : all.slice(0, 1);
  let spare = Math.max(0, Math.floor((box.height - PADDING) / PITCH) - texts.length);
  const lines = texts.flatMap((one) => {
    const pieces = wrapped(one.text, room, "small", 1 + spare);
    spare -= pieces.length - 1;
    return pieces.map((text) => ({ ...one, text }));
  });
  const isWrapped = lines.length > texts.length;
  return [
    disc(hasShortName ? name : "", at, radius),
    ...lines.flatMap(({ text, look = "", isChanged = false }, place) => {
      const isLarge = place === 0 && !isWrapped && widthOf(text, "plain") <= room && box.height >= 26;
      const y = at.y + (place - (lines.length - 1) / 2) * (isWrapped ? PITCH : 17);
      return fact(text, { x, y }, isLarge ? "plain" : "small", look, isChanged);
    }),
  ];
}

const PITCH = 15;
const PADDING = 8;

/** The height that a head of this width needs for its texts throughout a run. */
export function headHeight(
  { samples, hasShortNames, execution, servers, t }: Staging,
  width: number,
): number {
  const { at, radius } = discIn({ x: 0, y: 0, width, height: 40 }, hasShortNames);
  const linesOf = (texts: readonly string[]) =>
    Math.max(
      0,
      ...[...new Set(texts)]
        .filter(Boolean)
        .map((text) => wrapped(text, width - at.x - radius - 14, "small", 3).length),
    );
  const others = hasShortNames
    ? samples.map((view) => termWords(view, t))
    : servers.map((node) => nodeName(execution, node));
  return PADDING + PITCH * (linesOf(samples.map(({ role }) => brief(role ?? "", 40))) + linesOf(others));
}
