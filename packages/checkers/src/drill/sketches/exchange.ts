import { Mistake } from "@lightcone/simulation";
import { checkedOptions, eachItem } from "@lightcone/simulation/parts";
import type { Shape, Sketch } from "../data.ts";
import { labeledBox, lineBetween } from "./shapes.ts";
import { sketch } from "./sketch.ts";

type Exchange = {
  readonly nodes: readonly [string, string];
  /** `sent` and `arrived` are short notes at the ends of the arrow, such as times. */
  readonly messages: readonly {
    readonly from: string;
    readonly label: string;
    readonly sent?: string;
    readonly arrived?: string;
  }[];
};

const lanes = [66, 254] as const;

/**
 * A sketch of two nodes that send one message after another. Time runs downward, and is not to scale.
 *
 * @example
 * exchangeSketch({ nodes: ["A", "B"], messages: [{ from: "A", label: "Ping", sent: "0 ms", arrived: "20 ms" }] });
 */
export function exchangeSketch(given: Exchange): Sketch {
  checkedOptions("exchangeSketch", given, {
    nodes: "list",
    messages: eachItem({ from: "text", label: "text", sent: "text", arrived: "text" }),
  });
  const { nodes, messages } = given;
  const height = 60 + 46 * messages.length;
  const lines = lanes.flatMap((x, tone) => [
    lineBetween({ x, y: 16 }, { x, y: height - 4 }, { tone: "quiet", hasArrow: true }),
    ...labeledBox(nodes[tone]!, { x, y: 16, tone, fill: "solid" }),
  ]);
  const arrows = messages.flatMap(({ from, label, sent, arrived }, row): Shape[] => {
    const lane = nodes.indexOf(from);
    if (lane < 0) throw new Mistake(`The message "${label}" is from "${from}": use ${nodes.join(" or ")}.`);
    const y = 58 + 46 * row;
    return [
      lineBetween({ x: lanes[lane]!, y }, { x: lanes[1 - lane]!, y: y + 16 }, { hasArrow: true }),
      { kind: "text", x: 160, y: y - 6, text: label, size: 14 },
      ...note(sent, lane, y),
      ...note(arrived, 1 - lane, y + 16),
    ];
  });
  const sentences = messages.map(
    ({ from, label, sent, arrived }) =>
      `${from} sends "${label}"${sent ? ` (${sent})` : ""}${arrived ? `, which arrives (${arrived})` : ""}.`,
  );
  return sketch({
    description: sentences.join(" "),
    wide: { width: 320, height, shapes: [...lines, ...arrows] },
  });
}

function note(text: string | undefined, lane: number, y: number): Shape[] {
  if (text === undefined) return [];
  const x = lanes[lane]! + (lane === 0 ? -8 : 8);
  return [{ kind: "text", x, y, text, size: 14, align: lane === 0 ? "end" : "start" }];
}
