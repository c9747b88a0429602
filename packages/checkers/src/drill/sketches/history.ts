import { Mistake } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Layout, Shape, Sketch } from "../data.ts";
import { labeledBox, lineBetween } from "./shapes.ts";
import { sketch } from "./sketch.ts";

type Bar = {
  readonly client: string;
  readonly label: string;
  readonly from: number;
  /** `Infinity` if no answer came. The bar is then dashed. */
  readonly to: number;
  readonly isMarked?: boolean;
};

/**
 * A sketch of about six operations, each a bar from its call to its return. It spaces their times evenly. Time runs to
 * the right, and downward on a phone.
 *
 * @example
 * historySketch([
 *   { client: "Ann", label: "write 1", from: 1, to: 3 },
 *   { client: "Ben", label: "read: ?", from: 2, to: 4, isMarked: true },
 * ]);
 */
export function historySketch(bars: readonly Bar[]): Sketch {
  for (const bar of bars)
    checkedOptions("A bar of historySketch", bar, {
      client: "text",
      label: "text",
      from: "number",
      to: "number",
      isMarked: "flag",
    });
  const sentences = bars.map(({ client, label, from, to }) => {
    if (!(from < to))
      throw new Mistake(`"${label}" lasts from ${from} to ${to}: let it end after it begins.`);
    return `${client}: "${label}" from time ${from} ${to === Infinity ? "on, with no answer" : `to ${to}`}.`;
  });
  return sketch({ description: sentences.join(" "), wide: layOut(bars, true), narrow: layOut(bars, false) });
}

function layOut(bars: readonly Bar[], isWide: boolean): Layout {
  const clients = [...new Set(bars.map(({ client }) => client))].sort();
  const times = [...new Set(bars.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  const step = isWide ? Math.floor(584 / (times.length - 1)) : 28;
  const lane = isWide ? 48 : Math.floor(284 / clients.length);
  const along = (time: number) => 44 + step * times.indexOf(time);
  const across = (client: string) => 32 + lane * (clients.indexOf(client) + 0.5);
  const at = (time: number, side: number) => (isWide ? { x: time, y: side } : { x: side, y: time });
  const edge = 34 + lane * clients.length;

  const grid = times
    .filter(Number.isFinite)
    .flatMap((time): Shape[] => [
      { kind: "text", ...at(along(time), 16), text: `${time}`, size: 13, tone: "quiet" },
      lineBetween(at(along(time), 28), at(along(time), edge), { tone: "quiet" }),
    ]);
  const names = clients.map((text): Shape => ({ kind: "text", ...at(18, across(text)), text, isBold: true }));
  const boxes = bars.flatMap(({ client, label, from, to, isMarked }): Shape[] => {
    const size = at(along(to) - along(from), lane - 16);
    const box = {
      ...at((along(from) + along(to)) / 2, across(client)),
      width: size.x,
      height: size.y,
      tone: clients.indexOf(client),
      isDashed: to === Infinity,
    };
    // The first box hides the grid behind the bar.
    return [
      { kind: "box", ...box, tone: "paper", fill: "paper" },
      ...labeledBox(label, { ...box, fill: isMarked ? "solid" : "light" }),
    ];
  });
  const title: Shape = { kind: "text", x: 17, y: 16, text: "time", size: 13, tone: "quiet" };
  const corner = at(along(times.at(-1)!) + 12, edge + 2);
  return { width: corner.x, height: corner.y, shapes: [title, ...grid, ...names, ...boxes] };
}
