/** The sequence view of a scene: the whole run, with actors as columns and time running down. */
import { inOneLanguage } from "@lightcone/base";
import type { Instant } from "../../cluster/clock.ts";
import { element, type SvgElement } from "../../svg/element.ts";
import { nodeName } from "../../words/message.ts";
import { actorClass } from "../floor/colors.ts";
import { type Floor, type FloorSize, magnified, type Target } from "../floor/floor.ts";
import { along, circle, group } from "../floor/marks.ts";
import { footnote } from "../floor/omitted.ts";
import type { Moment } from "../moment.ts";
import type { Staging } from "../staging.ts";
import { type Sequence, sequenceOf } from "./diagram.ts";
import { drawActor, drawArrow, drawStretch, drawText } from "./draw.ts";
import type { PlacedArrow, PlacedRow } from "./layout.ts";
import { isGame } from "./messages.ts";
import type { Row } from "./rows.ts";
import { arrowTarget } from "./targets.ts";
import { drawTime, timedRows } from "./times.ts";
import { rowWords } from "./words.ts";

export function sequenceFloor(staging: Staging, size: FloorSize): Floor {
  const { magnification } = size;
  const width = Math.floor(size.width / magnification);
  const height = Math.round(size.height / magnification);
  const diagram = sequenceOf(staging, width, height)!;
  const { columns } = diagram;
  const { words, depthAt, ...floor } = floorFor(staging, diagram, height);
  const top = columns.top + 2;
  const actors = columns.all.map((column) => drawActor(staging, columns, column, top));
  return {
    ...magnified(size, floor),
    words,
    isSequence: true,
    heads: {
      marks: element("g", { class: "lc-sq", transform: `scale(${magnification})` }, actors),
      height: magnification * top,
    },
    depthAt: (moment) => magnification * depthAt(moment),
  };
}

function floorFor(
  staging: Staging,
  diagram: Sequence,
  height: number,
): Required<Pick<Floor, "back" | "front" | "words" | "depthAt">> {
  const { execution, layout, t } = staging;
  const { ranks } = layout.timetable;
  const culprit = staging.focus?.culprit;
  const { columns, rows, arrows, size, omitted } = diagram;
  const bottom = height - (omitted > 0 ? 20 : 6);
  const timed = timedRows(diagram);
  const note = () => inOneLanguage(() => t("omittedMessages", { count: omitted }));

  const isSent = (envelope: number, now: Instant) =>
    ranks[execution.envelopes[envelope]!.sentBy]! <= ranks[now.event]!;
  /** An arrow appears when its message leaves. */
  function isPast(row: Row, now: Instant): boolean {
    if ("arrows" in row) return row.arrows.some(({ envelope }) => isSent(envelope, now));
    return row.event === null ? row.micros <= now.micros : ranks[row.event]! <= ranks[now.event]!;
  }

  function back(moment: Moment): SvgElement {
    const { now, future } = moment;
    const hasHappened = ({ row }: PlacedRow) => future === "shown" || isPast(row, now);
    const hasLeft = ({ arrow }: PlacedArrow) => future === "shown" || isSent(arrow.envelope, now);
    const layer = <Item>(
      items: readonly Item[],
      isLit: (item: Item) => boolean,
      draw: (item: Item) => SvgElement | null,
    ) => {
      const later = future === "dimmed" ? items.filter((item) => !isLit(item)) : [];
      return [later.length > 0 && group("lc-sq-future", later.map(draw)), ...items.filter(isLit).map(draw)];
    };
    return group(isGame(staging) ? "lc-sq lc-sq-game" : "lc-sq", [
      ...columns.all.map((column) => drawActor(staging, columns, column, bottom)),
      ...layer(rows, hasHappened, (row) => drawStretch(staging, diagram, row, bottom)),
      ...(future === "shown" ? [] : haloAt(moment)),
      ...layer(arrows, hasLeft, (arrow) => drawArrow(staging, arrow)),
      ...layer(rows, hasHappened, (row) => drawText(staging, size, row)),
      ...layer(timed, hasHappened, (row) => drawTime(staging, diagram, row)),
      omitted > 0 && footnote(note(), height),
    ]);
  }

  /** Marks where the event of the current step happens. */
  function haloAt({ members }: Moment): SvgElement[] {
    const acting = members.find(({ acts }) => acts);
    const isOwn = (event: number | null) => event === acting?.lastEvent;
    const received = arrows.find(({ arrow }) => isOwn(execution.envelopes[arrow.envelope]!.deliveredBy));
    const sent = arrows.find(({ arrow }) => isOwn(execution.envelopes[arrow.envelope]!.sentBy));
    const at = received?.to ?? sent?.from;
    return at === undefined ? [] : [circle(at, 10, `lc-sc-halo ${actorClass(staging, acting!.node)}`)];
  }

  const heads = columns.all.flatMap(({ node, head }): Target[] =>
    node !== null && staging.servers.includes(node)
      ? [{ thing: { kind: "node", node, hasLinks: isGame(staging) }, box: head }]
      : [],
  );

  function front({ flights, now, future }: Moment): ReturnType<Floor["front"]> {
    const travelers = (future === "shown" ? [] : flights).flatMap(({ envelope, share, isLost }) => {
      const placed = arrows.find(({ arrow }) => arrow.envelope === envelope);
      if (placed === undefined || isLost) return [];
      // A lost message vanishes half-way.
      const at = along(placed.from, placed.to, placed.arrow.end === "lost" ? 2 * share : share);
      return circle(at, 4.5, `lc-sc-disc ${actorClass(staging, placed.arrow.from)}`);
    });
    const visible = arrows.filter(({ arrow }) => future !== "hidden" || isSent(arrow.envelope, now));
    return {
      marks: group("", travelers),
      targets: [...heads, ...visible.map((one) => arrowTarget(diagram, one))],
    };
  }

  const words = ({ now, future }: Moment) =>
    inOneLanguage(() =>
      [
        t("sequenceOf", { nodes: columns.all.map(({ actor }) => actor) }),
        ...rows.flatMap(({ row }) => (future === "shown" || isPast(row, now) ? rowWords(staging, row) : [])),
        ...(culprit === undefined ? [] : [t("didWrong", { node: nodeName(execution, culprit) })]),
        ...(omitted > 0 ? [note()] : []),
      ].join(" "),
    );
  const depthAt = ({ now }: Moment) =>
    Math.max(0, ...rows.filter(({ row }) => isPast(row, now)).map(({ y }) => y));
  return { back, front, words, depthAt };
}
