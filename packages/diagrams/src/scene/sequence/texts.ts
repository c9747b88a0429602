/** The texts of a sequence diagram: their lines, and their boxes. */
import { inOneLanguage } from "@lightcone/base";
import type { Point } from "../../space-time/drawing.ts";
import { type Box, boxAround, clamp, type Size, sizes, widthOf, wrapped } from "../floor/marks.ts";
import type { Arrow } from "./arrows.ts";
import type { Columns } from "./columns.ts";
import { cutWords, sidesOf } from "./cuts.ts";
import type { Setting } from "./layout.ts";
import type { Row } from "./rows.ts";

/** Lines of text, and the box that they fill. */
export type Text = { readonly lines: readonly string[]; readonly box: Box };

export const lineHeight = (size: Size): number => sizes[size] + 2;

/** The text of a row, around the height 0. */
export function textOf(setting: Setting, row: Row): Text | null {
  const { staging, columns, size, walls } = setting;
  const { xOf, gap } = columns;
  const around = (xs: readonly number[], words: string) => {
    const lines = wrapped(words, columns.width - columns.left - 24, "small");
    return boxed(columns, lines, "small", { x: (Math.min(...xs) + Math.max(...xs)) / 2, y: 0 }, 4, 2);
  };
  const across = (words: string) => {
    const { box, lines } = around([columns.left, columns.width], words);
    return { lines, box: { ...box, x: columns.left + 3, width: columns.width - columns.left - 6 } };
  };
  switch (row.kind) {
    case "arrows":
    case "departure":
      return labelOf(setting, row.arrows, row.kind === "departure");
    case "arrival":
      return null;
    case "state": {
      const [first, ...rest] = row.texts;
      const texts = [row.tone === "harm" ? `✗ ${first}` : first!, ...rest];
      const most = row.tone === "first" ? clamp(gap - 22, 104, 300) : clamp(2 * gap - 36, 150, 300);
      const own = row.tone === "first" ? "small" : size;
      const joined = texts.join(" · ");
      const lines =
        widthOf(joined, own) <= most ? [joined] : texts.flatMap((text) => wrapped(text, most, own, 3));
      return boxed(columns, lines, own, { x: xOf(row.node), y: 0 }, 7, 2);
    }
    case "mark": {
      const lines = wrapped(row.mark.words(), Math.max(gap, 130), "small");
      return boxed(columns, lines, "small", { x: xOf(row.node), y: 0 }, 7, 2);
    }
    case "wait":
    case "fold":
      return around(row.nodes.map(xOf), row.kind === "fold" ? `⋮ ${row.words()}` : row.words());
    case "failure": {
      const words = `✗ ${row.words()}`;
      return row.nodes.length > 0 ? around(row.nodes.map(xOf), words) : across(words);
    }
    case "gst":
      return across(row.words());
    case "cut": {
      const wall = walls.get(row.cut) ?? null;
      if (wall !== null) return around([wall], staging.t(row.isEnd ? "repaired" : "partition"));
      const xs = sidesOf(columns, row.cut).flat();
      return around(xs.length > 0 ? xs : [columns.width / 2], cutWords(staging, row.cut, row.isEnd));
    }
  }
}

/** A label lies above the first stretch of its arrow, where its sender is obvious. A long one may pass the next line. */
function labelOf({ columns, size }: Setting, arrows: readonly Arrow[], isSlanting: boolean): Text {
  const { xOf, gap, width, left } = columns;
  const {
    from,
    to,
    label,
    isWrong,
    end,
    remark: writeRemark,
  } = arrows.find((arrow) => arrow.from !== arrow.to) ?? arrows[0]!;
  const remark = inOneLanguage(writeRemark);
  const words = `${isWrong ? "✗ " : ""}${label}${remark === "" ? "" : ` (${remark})`}`;
  const side = xOf(to) < xOf(from) ? -1 : 1;
  const room = Math.min(Math.abs(xOf(to) - xOf(from)) + Math.max(gap / 2, 60), width - left - 12);
  const lines = wrapped(words, Math.max(room, 120), size);
  const half = Math.max(...lines.map((line) => widthOf(line, size))) / 2;
  const stretch = end === "lost" || end === "open" ? gap / 2 : gap;
  const away = from === to || isSlanting ? half + 8 : Math.max(stretch / 2, Math.min(half + 6, room / 2));
  // The cross of a lost message is higher than an arrow's head.
  const y = (end === "lost" ? -6 : -3) - arrows[0]!.weight - (lines.length * lineHeight(size)) / 2;
  return boxed(columns, lines, size, { x: xOf(from) + side * away, y }, 0, 0);
}

/** The box of a text with some padding, as near a point as the frame allows. */
function boxed(
  { left, width }: Columns,
  lines: readonly string[],
  size: Size,
  { x, y }: Point,
  across: number,
  down: number,
): Text {
  const half = Math.max(...lines.map((line) => widthOf(line, size))) / 2 + across;
  const middle = { x: clamp(x, left + half + 3, width - half - 3), y };
  return { lines, box: boxAround(middle, 2 * half, lines.length * lineHeight(size) + 2 * down) };
}
