/** Finds the nodes whose views show that something is wrong. */
import type { StateView, ViewPart, ViewText } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { latestBy } from "../space-time/moment.ts";
import { isGauge, isWrong } from "../state/gauges.ts";
import { roleLabelOf } from "../state/role-label.ts";
import { partIn } from "../state/rows.ts";
import { viewAt } from "../state/view-at.ts";
import type { Staging } from "./staging.ts";

/** The value of a field that is drawn as a decision; otherwise null. */
export function drawnDecisionIn(view: StateView, field: string): ViewText {
  const part = partIn(view, field);
  return typeof part === "object" && part !== null && "decided" in part ? part.decided : null;
}

/** Also accepts a number in a field with the usual name. A text there may say "none yet". */
export function decisionIn(view: StateView, field: string): ViewText {
  const part = partIn(view, field);
  return field === "decision" && typeof part === "number" ? part : drawnDecisionIn(view, field);
}

/** As in a table, a text that begins with a cross is bad news. */
export const isBadNews = (text: string): boolean => text.startsWith("✗ ");

export const withoutCross = (text: string): string => (isBadNews(text) ? text.slice(2) : text);

function isMarkedWrong(part: ViewPart | undefined): boolean {
  if (typeof part === "string") return isBadNews(part);
  return isGauge(part) && "shouldBe" in part && isWrong(part);
}

const leadsIn = (view: StateView, { role, term }: StateView): boolean =>
  roleLabelOf(view)?.isLeading === true && view.role === role && view.term === term;

/**
 * The running servers that are in conflict after an event: those that their view marks as wrong, all that have decided if the
 * event adds a decision and they differ, and all leaders of a term if the event adds a second one.
 */
export function nodesInConflict({ execution, layout, servers, fields }: Staging, event: number): number[] {
  const running = latestBy(layout, event).flatMap((last, node) =>
    last === null || !servers.includes(node) || execution.events[last]!.kind === "crash"
      ? []
      : { node, view: viewAt(execution, last, event) },
  );
  const views = running.map(({ view }) => view);
  const own = viewAt(execution, event);
  const previous = linksOf(execution).previous[event];
  const before = previous == null ? {} : viewAt(execution, previous);
  const disputed = fields
    .filter((field) => decisionIn(own, field) !== decisionIn(before, field))
    .filter((field) => new Set(views.flatMap((view) => decisionIn(view, field) ?? [])).size > 1);
  const hasRival = !leadsIn(before, own) && views.filter((view) => leadsIn(view, own)).length > 1;
  const isInConflict = (view: StateView) =>
    (hasRival && leadsIn(view, own)) ||
    disputed.some((field) => decisionIn(view, field) !== null) ||
    ["role", ...fields].some((field) => isMarkedWrong(partIn(view, field)));
  return running.filter(({ view }) => isInConflict(view)).map(({ node }) => node);
}
