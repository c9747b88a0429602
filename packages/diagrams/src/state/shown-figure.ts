import { Mistake, type Value } from "@lightcone/simulation";
import { isRecord, readView } from "@lightcone/simulation/parts";
import { html, type Markup } from "../markup/markup.ts";
import { brief } from "../words/visible.ts";
import { plain } from "./default-view.ts";
import { figuresOf } from "./figures.ts";

/** Draws the views that a cell shows without a run, or says what is wrong with them. Null for data of another form. */
export function shownFigure(data: unknown): Markup | null {
  if (!isRecord(data)) return null;
  const { rows, mistake } = data;
  if (typeof mistake === "string")
    return framed(html("p", "lc-view-mistake", `This figure cannot be drawn. ${brief(mistake, 600)}`));
  if (!Array.isArray(rows) || !rows.every(isRecord)) return null;
  try {
    const figures = figuresOf(
      rows.map(({ name, view }, node) => ({
        node,
        name: brief(String(name), 40),
        view: readView(view, "figure"),
      })),
    );
    return framed(figures.children.length > 0 ? figures : html("p", "lc-state-key", "This figure is empty."));
  } catch (cause) {
    if (cause instanceof Mistake) return shownFigure({ mistake: cause.message });
    throw cause;
  }
}

const framed = (content: Markup): Markup =>
  html("div", { class: "lc-diagram lc-states", role: "group", "aria-label": "Figure", tabindex: 0 }, content);

/** The same views as text, for files that have no style sheet. Null for data of another form. */
export function figureTable(data: unknown): { columns: string[]; rows: string[][] } | null {
  if (!isRecord(data) || !Array.isArray(data["rows"])) return null;
  const rows = data["rows"]
    .filter(isRecord)
    .flatMap(({ name, view }) =>
      Object.entries(readView(view, "figure")).map(([key, part]) => [
        `${String(name)} ${key}`.trim(),
        plain(part as Value),
      ]),
    );
  return { columns: ["part", "content"], rows };
}
