import type { Execution, Value } from "@lightcone/simulation";
import { endOf, isCut, linksOf } from "@lightcone/simulation/parts";
import { html, type Markup } from "../markup/markup.ts";
import type { Layout } from "../space-time/layout.ts";
import { latestBy } from "../space-time/moment.ts";
import { duration } from "../words/duration.ts";
import { nodeName } from "../words/message.ts";
import { brief } from "../words/visible.ts";
import { plain } from "./default-view.ts";
import { figuresOf } from "./figures.ts";
import type { Row } from "./rows.ts";
import { viewAt } from "./view-at.ts";

/**
 * The state of all nodes after an event, with its changes marked. Without an event, the picture shows the state at
 * the first violation or at the end. Null if there is nothing to show.
 */
export function statePicture(layout: Layout, selected: number | null): Markup | null {
  const { execution } = layout;
  const moment = selected === null ? firstMoment(layout) : momentOf(execution, selected);
  const rows = moment === null ? [] : rowsAt(layout, moment);
  const mistakes = execution.appearance?.mistakes ?? [];
  const figures = figuresOf(rows, execution.nodes);
  const hasFigures = figures.children.length > 0;
  if (!hasFigures && mistakes.length === 0) return null;
  return html(
    "div",
    { class: "lc-diagram lc-states", role: "group", "aria-label": "States of the nodes", tabindex: 0 },
    ...mistakes.map((mistake) => html("p", "lc-view-mistake", brief(mistake, 600))),
    hasFigures && html("p", "lc-state-moment", moment!.title),
    figures,
  );
}

/** The same state as text: a title, and a line for each node. Empty if there is nothing to show. */
export function stateLines(layout: Layout, selected: number | null): string[] {
  const moment = selected === null ? firstMoment(layout) : momentOf(layout.execution, selected);
  const lines = (moment === null ? [] : rowsAt(layout, moment)).map(({ name, condition, view }) => {
    const parts = Object.entries(view).map(([key, part]) => `${key} = ${plain(part as Value)}`);
    return brief(`${name}${condition ? ` (${condition})` : ""}: ${parts.join("; ")}`, 2_000);
  });
  return lines.length > 0 ? [moment!.title, ...lines] : [];
}

type Moment = { readonly event: number; readonly title: string; readonly marksChanges: boolean };

function momentOf({ events, violations }: Execution, event: number): Moment {
  const time = duration(events[event]!.at);
  const isViolation = violations.some((violation) => violation.event === event);
  return {
    event,
    title: isViolation ? `State at the violation, ${time}` : `State at ${time}`,
    marksChanges: true,
  };
}

/** A default view with more fields than this would distract from the diagram, so it waits for a selected event. */
const FEW_FIELDS = 8;

function firstMoment({ execution, timetable }: Layout): Moment | null {
  const { views, stateAt } = execution.appearance ?? {};
  const last = timetable.order.at(-1);
  if (stateAt === null || last === undefined) return null;
  if (stateAt !== undefined) return { ...momentOf(execution, stateAt), marksChanges: false };
  const [violation] = execution.violations;
  if (violation)
    return views || Object.keys(viewAt(execution, violation.event)).length <= FEW_FIELDS
      ? momentOf(execution, violation.event)
      : null;
  const title = `State at ${isCut(execution) ? "" : "the end, "}${duration(endOf(execution))}`;
  return views ? { event: last, title, marksChanges: false } : null;
}

function rowsAt(layout: Layout, { event, marksChanges }: Moment): Row[] {
  const { execution, shows } = layout;
  const { nodes, clients, events, appearance } = execution;
  return latestBy(layout, event).flatMap((last, node): Row[] => {
    const name = nodeName(execution, node);
    const isClient = node >= nodes.length - clients;
    // Clients keep mostly bookkeeping, so they appear only with a view of their own.
    if (!shows.node(node) || (isClient && (last === null || !appearance?.views))) return [];
    if (last === null) return [{ node, name, view: {}, condition: "not started" }];
    const view = viewAt(execution, last, event);
    const isDown = events[last]!.kind === "crash";
    if (Object.keys(view).length === 0 && !isDown) return [];
    const before =
      marksChanges && last === event && viewAt(execution, linksOf(execution).previous[last] ?? last);
    return [
      { node, name, view, ...(before && { before }), ...(isDown && { condition: "crashed" as const }) },
    ];
  });
}
