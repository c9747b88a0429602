import { once } from "@lightcone/base";
import type { EventKind, Execution } from "@lightcone/simulation";
import { html, type Markup } from "../markup/markup.ts";
import { element } from "./element.ts";
import { glyphs } from "./marks.ts";

const meanings: Readonly<Record<EventKind, string>> = {
  start: "start",
  message: "message arrives",
  timer: "timer fires",
  sync: "write reaches the disk",
  crash: "crash",
  restart: "restart",
  pause: "pause",
};

/** Explains the marks of the events in an execution. Screen readers skip it, because each event has a sentence. */
export const legendOf = once(({ events }: Execution): Markup => {
  const present = new Set(events.map(({ kind }) => kind));
  const items = (Object.keys(meanings) as EventKind[])
    .filter((kind) => present.has(kind))
    .map((kind) =>
      html(
        "span",
        {},
        element("svg", { class: `lc-mark-${kind}`, viewBox: "-7 -7 14 14", width: 14, height: 14 }, [
          glyphs[kind],
        ]),
        meanings[kind],
      ),
    );
  return html("p", { class: "lc-mark-key", "aria-hidden": "true" }, ...items);
});
