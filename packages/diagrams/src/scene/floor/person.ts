/** A client as a person or a device, with what it asked or was told in a bubble. */
import type { Point } from "../../space-time/drawing.ts";
import type { SvgElement } from "../../svg/element.ts";
import { brief } from "../../words/visible.ts";
import type { Present } from "../moment.ts";
import type { Client } from "../staging.ts";
import {
  type Box,
  boxAround,
  circle,
  clamp,
  fitsOn,
  fitted,
  group,
  middleOf,
  path,
  pointIn,
  rectangle,
  textsIn,
  widthOf,
  wrapped,
  write,
  writeLines,
} from "./marks.ts";

export type Pose = {
  /** The middle of the person. */
  readonly at: Point;
  /** Everything that the client may cover. */
  readonly area: Box;
  /** The place of the bubble. */
  readonly speaks: "up" | "left" | "right";
  readonly isNamedAbove: boolean;
};

export type ClientMark = {
  readonly drawing: SvgElement;
  /** The shape at which its line begins. */
  readonly body: Box;
  /** The body, the bubble and the texts. */
  readonly covered: readonly Box[];
};

/** The size of a person. */
export const BUST = 42;
const TAIL = 7;

export const isDevice = ({ name }: Client): boolean => /phone|browser|laptop|app\b/i.test(name);

export function drawClient(client: Client, pose: Pose, member: Present | undefined): ClientMark {
  const body = boxAround(pose.at, BUST - 2, BUST);
  const role = brief(member?.view.role ?? "", 40);
  const look = member?.view.role === member?.before.role ? "lc-sc-quiet" : "lc-sc-bold";
  const captionOf = pose.speaks === "up" ? captionOnTwoLines : captionOnOneLine;
  const person = group("", [
    ...shapeOf(client, pose.at),
    ...captionOf(client.name, { text: role, look }, pose),
  ]);
  const speech = bubbleOf(member);
  const bubble = speech && drawBubble(speech, pose);
  return {
    drawing: group("", [person, bubble?.drawing]),
    body,
    covered: [body, ...textsIn(person), ...(bubble ? [bubble.box] : [])],
  };
}

const shapeOf = (client: Client, { x, y }: Point): SvgElement[] =>
  isDevice(client)
    ? [rectangle(boxAround({ x, y }, 26, BUST), "lc-sc-device", 6)]
    : [
        circle({ x, y: y - 10 }, 10, "lc-sc-person"),
        path(`M${pointIn({ x: x - 19, y: y + 21 })}a19 18 0 0 1 38 0z`, "lc-sc-person"),
      ];

type Words = { readonly text: string; readonly look: string };

function captionOnTwoLines(name: string, role: Words, { at: { x, y }, area }: Pose): SvgElement[] {
  const size = widthOf(name, "plain") <= area.width ? "plain" : "small";
  const named = write(fitted(name, area.width, size), { x, y: y + 33 }, size, "lc-sc-bold");
  if (role.text === "") return [named];
  // A role may reach into the gaps beside its column.
  return [named, write(fitted(role.text, area.width + 20, "small"), { x, y: y + 50 }, "small", role.look)];
}

/** The role follows the name on the side of the bubble. */
function captionOnOneLine(name: string, role: Words, { at, area, speaks, isNamedAbove }: Pose): SvgElement[] {
  const y = isNamedAbove ? area.y + 4 : area.y + area.height - 4;
  const text = fitted(name, area.width - 8, "plain");
  const half = widthOf(text, "plain") / 2;
  const x = clamp(at.x, area.x + half + 4, area.x + area.width - half - 4);
  const named = write(text, { x, y }, "plain", "lc-sc-bold");
  if (role.text === "") return [named];
  const isLeft = speaks === "left";
  const start = isLeft ? x - half - 6 : x + half + 6;
  const room = MARGIN + (isLeft ? start - area.x : area.x + area.width - start);
  const look = `${role.look} ${isLeft ? "lc-sc-right" : "lc-sc-left"}`;
  return [named, write(fitted(role.text, room, "small"), { x: start, y }, "small", look)];
}

/** How far the words of a client may reach into the margin of the frame. */
const MARGIN = 8;

/** No answer gets a check mark, because a scene only knows which answer a check has rejected. */
function bubbleOf(member: Present | undefined): Words | null {
  if (!member?.speech) return null;
  const { mood, text } = member.speech;
  const marked = text.startsWith("✗") ? text : `✗ ${text}`; // an author's label may have the mark already
  if (member.isToldWrong) return { text: marked, look: "lc-sc-wrong" };
  if (mood === "waits") return { text: `${text} …`, look: "lc-sc-waits" };
  return { text: mood === "refused" ? marked : text, look: "lc-sc-told" };
}

const BUBBLE_HEIGHTS = [31, 42, 54];

function drawBubble({ text, look }: Words, pose: Pose) {
  const room = roomForBubble(pose);
  const inside = room.width - 14;
  const size = fitsOn(2, text, inside, "plain") ? "plain" : "small";
  const most = BUBBLE_HEIGHTS.filter((height) => height <= Math.round(room.height)).length;
  const lines = wrapped(text, inside, size, most);
  const width = Math.max(...lines.map((one) => widthOf(one, size))) + 18;
  const { box, tail } = placeOfBubble(pose, room, width, BUBBLE_HEIGHTS[lines.length - 1]!);
  const drawing = group(`lc-sc-bubble ${look}`, [
    rectangle(box, "", 10),
    path(tail, "lc-sc-tail"),
    ...writeLines(lines, middleOf(box), size, "lc-sc-bold"),
  ]);
  return { drawing, box };
}

function roomForBubble({ at, area, speaks, isNamedAbove }: Pose): Box {
  if (speaks === "up") return { ...area, y: area.y - 2, height: at.y - area.y - 30 };
  const height = BUBBLE_HEIGHTS.at(-1)!;
  const y = isNamedAbove ? area.y + 13 : area.y + area.height - 13 - height;
  const distance = BUST / 2 + TAIL - 2;
  const from = speaks === "left" ? area.x - MARGIN : at.x + distance;
  const to = speaks === "left" ? at.x - distance : area.x + area.width + MARGIN;
  return { x: from, y, width: to - from, height };
}

/** A bubble lies at the end of its room, and its tail points at the person. */
function placeOfBubble({ at, speaks }: Pose, room: Box, width: number, height: number) {
  if (speaks === "up") {
    const bottom = room.y + room.height;
    const box = { x: at.x - width / 2, y: bottom - height, width, height };
    return { box, tail: `M${pointIn({ x: at.x - 6, y: bottom - 1 })}l6 ${TAIL + 1}l6 ${-TAIL - 1}` };
  }
  const toward = speaks === "left" ? 1 : -1;
  const edge = speaks === "left" ? room.x + room.width : room.x;
  const y = clamp(at.y - 6, room.y + height / 2, room.y + room.height - height / 2);
  const reach = toward * (TAIL + 1);
  return {
    box: boxAround({ x: edge - (toward * width) / 2, y }, width, height),
    tail: `M${pointIn({ x: edge - toward, y: y - 5 })}l${reach} 5l${-reach} 5`,
  };
}
