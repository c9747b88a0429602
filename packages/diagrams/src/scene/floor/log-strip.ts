/** Aligned logs. A committed entry is filled, and one that has replaced another is marked. */
import { inOneLanguage, once } from "@lightcone/base";
import type { LogView, StateView } from "@lightcone/simulation";
import { kindOf } from "../../state/figures.ts";
import { toneOf } from "../../state/role-label.ts";
import { classes, partIn } from "../../state/rows.ts";
import type { SvgElement } from "../../svg/element.ts";
import { type Entry, entryOf } from "../part-words.ts";
import type { Staging } from "../staging.ts";
import {
  type Box,
  clamp,
  fitted,
  group,
  grown,
  middleOf,
  rectangle,
  widthOf,
  wrapped,
  write,
  writeLines,
} from "./marks.ts";
import { termWords } from "./node-head.ts";
import type { StripOf } from "./rows.ts";
import type { Wording } from "../../words/wording.ts";

function logOf({ figure }: Staging, view: StateView): LogView {
  const part = partIn(view, figure!);
  return part !== undefined && kindOf(part) === "entries" ? (part as LogView) : { entries: [] };
}

/** The logs of a whole run: the widest text, the least width of an entry, the first index and the number of entries. */
const measured = once((staging: Staging) => {
  const { t } = staging;
  const all = staging.samples.map((view) => logOf(staging, view));
  const texts = all.flatMap(({ entries, first = 1 }) => [
    first > 1 ? t("snapshot") : "",
    ...entries
      .slice(-6)
      .map((entry) => entryOf(entry, t))
      .flatMap((entry) => (entry ? [entry.text, termWords(entry, t)] : [])),
  ]);
  const longest = Math.max(0, ...[...new Set(texts)].map((text) => widthOf(text, "small")));
  const lowest = Math.min(1, ...all.map(({ first = 1 }) => first));
  const needed = Math.max(3, ...all.map((log) => endOf(log) - lowest));
  return { all, longest, least: clamp(longest + 6, 40, 90), lowest, needed };
});

/** The width that the longest log of a run needs. */
export const logWidth = (staging: Staging): number =>
  measured(staging).needed * (measured(staging).least + 4) - 4;

export const logStrip: StripOf = (staging, members, room) => {
  const { figure, t } = staging;
  const { all, longest, least, lowest, needed } = measured(staging);
  const logIn = (view: StateView) => logOf(staging, view);
  const entryAt = ({ entries, first = 1 }: LogView, index: number) => entryOf(entries[index - first], t);
  const gap = room < 320 ? 4 : 8;
  const count = clamp(Math.floor((room + gap) / (least + gap)), 1, needed);
  const width = Math.min((room + gap) / count - gap, Math.max(62, Math.min(longest + 20, 110)));

  // The window follows the ends of the logs, but keeps a replaced entry in view.
  const logs = members.map(({ view, before }) => ({ now: logIn(view), before: logIn(before) }));
  const end = Math.max(lowest, ...logs.map(({ now }) => endOf(now)));
  const replaced = logs.flatMap(({ now, before }) => {
    const first = before.first ?? 1;
    const place = before.entries.findIndex(
      (_, i) =>
        first + i >= (now.first ?? 1) && isReplaced(entryAt(before, first + i), entryAt(now, first + i)),
    );
    return place === -1 ? [] : [first + place];
  });
  // At a failure, it also keeps the entry that a failing node has just committed.
  const committed = logs.flatMap(({ now, before }, row) =>
    members[row]!.fails && now.committed !== before.committed ? (now.committed ?? []) : [],
  );
  const from = Math.max(lowest, Math.min(end - count, ...replaced, ...committed));
  const indices = Array.from({ length: count }, (_, place) => from + place);
  const cellAt = (box: Box, place: number): Box => {
    const height = Math.min(46, box.height - Math.min(14, box.height / 4));
    const x = box.x + box.width - (count - place) * (width + gap) + gap;
    return { x, y: middleOf(box).y - height / 2, width, height };
  };
  return {
    note: all.some((log) => log.committed !== undefined) ? t("logLegend") : "",
    scale: (box) =>
      indices.map((index, place) =>
        write(
          place === 0 ? t("logIndex", { number: index }) : String(index),
          { ...middleOf(box), x: middleOf(cellAt(box, place)).x },
          "small",
          "lc-sc-quiet lc-sc-clear",
        ),
      ),
    row({ view, before }, box) {
      const log = logIn(view);
      if (partIn(view, figure!) === undefined) return [];
      return indices.map((index, place) => {
        const entry = entryAt(log, index);
        const isCompacted = index < (log.first ?? 1);
        const old = () => entryAt(logIn(before), index);
        const was = () => t("formerEntry", { entry: old()!.text });
        return drawEntry(cellAt(box, place), t, {
          entry: isCompacted ? { text: t("snapshot"), term: null } : entry,
          was: !isCompacted && isReplaced(old(), entry) ? inOneLanguage(was) : null,
          isCommitted: index <= (log.committed ?? -1),
          isNew: !isCompacted && entry !== null && old() === null,
        });
      });
    },
  };
};

const endOf = ({ entries, first = 1 }: LogView) => first + entries.length;

const isReplaced = (old: Entry | null, entry: Entry | null) => old !== null && old.text !== entry?.text;

type Cell = {
  readonly entry: Entry | null;
  /** The note about the entry that this one has replaced. */
  readonly was: string | null;
  readonly isCommitted: boolean;
  readonly isNew: boolean;
};

function drawEntry(box: Box, t: Wording, { entry, was, isCommitted, isNew }: Cell): SvgElement {
  const { x, y } = middleOf(box);
  const room = box.width - 5;
  const halo =
    (was !== null || isNew) &&
    rectangle(grown(box, 4), was === null ? "lc-sc-changed" : "lc-sc-replaced", 10);
  const note = (text: string, at: number, look = "") =>
    write(fitted(text, room, "small"), { x, y: at }, "small", look);
  if (entry === null)
    return group("", [
      halo,
      rectangle(box, "lc-sc-empty", 7),
      ...(was === null
        ? []
        : writeLines(wrapped(was, room, "small", box.height < 34 ? 1 : 2), { x, y }, "small", "lc-sc-bad")),
    ]);
  // The red ring says enough if the old entry does not fit.
  const isOldShown = was !== null && widthOf(was, "small") <= room;
  const second = box.height < 34 ? null : isOldShown ? was : termWords(entry, t) || null;
  const size = widthOf(entry.text, "plain") <= room && box.height >= 22 ? "plain" : "small";
  return group("", [
    halo,
    group(classes("lc-sc-entry", entry.term !== null && toneOf(entry.term), isCommitted && "lc-sc-firm"), [
      rectangle(box, "", 7),
      write(fitted(entry.text, room, size), { x, y: second === null ? y : y - 8 }, size, "lc-sc-bold"),
      second !== null && note(second, y + 10, isOldShown && !isCommitted ? "lc-sc-bad" : ""),
    ]),
  ]);
}
