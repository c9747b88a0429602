/** Roles and terms as ribbons along the lines of the nodes. */
import { once } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { endOf, linksOf } from "@lightcone/simulation/parts";
import type { RoleLabel } from "../state/role-label.ts";
import { roleLabelAt } from "../state/view-at.ts";
import type { RoleMark, Stretch } from "./drawing.ts";
import { place } from "./frame.ts";
import { intervals, numbers } from "./intervals.ts";
import { type Layout, layoutWording } from "./layout.ts";
import { momentAt, position } from "./scale.ts";
import { english } from "../words/wording.ts";

type Span = {
  readonly node: number;
  readonly event: number;
  readonly roleLabel: RoleLabel;
  readonly since: number;
  until: number;
};

const spansOf = once((execution: Execution) => {
  const spans: Span[] = [];
  linksOf(execution).byNode.forEach((own, node) => {
    let open = null as Span | null;
    for (const event of own) {
      const { at, kind, before, after } = execution.events[event]!;
      if (open !== null && before === after && kind !== "crash") continue;
      const roleLabel = kind === "crash" ? null : roleLabelAt(execution, event);
      if (roleLabel?.text === open?.roleLabel.text) continue;
      if (open !== null) open.until = at;
      open = roleLabel && { node, event, roleLabel, since: at, until: endOf(execution) };
      if (open !== null) spans.push(open);
    }
  });
  return {
    spans,
    times: intervals(
      numbers(spans, ({ since }) => since),
      numbers(spans, ({ until }) => until),
    ),
  };
});

/** More ribbons than this would be too short to see. */
const MOST = 600;
/** A role that begins with the last event is often the point of the picture, so ribbons extend a little beyond the end. */
const BEYOND = 14;

export function rolesOf(layout: Layout, stretch: Stretch): RoleMark[] {
  const { execution, frame, shows } = layout;
  const t = layoutWording(layout);
  const { spans, times } = spansOf(execution);
  const seen = times.meeting(momentAt(frame.scale, stretch.from), momentAt(frame.scale, stretch.to));
  return (seen.length > MOST ? [] : seen).flatMap((span) => {
    const { node, event, roleLabel, since, until } = spans[span]!;
    const isLast = spans[span + 1]?.node !== node && until === endOf(execution);
    const from = Math.max(position(frame.scale, since), frame.start, stretch.from);
    const to = Math.min(position(frame.scale, until) + (isLast ? BEYOND : -1), stretch.to);
    if (!shows.node(node) || to <= from) return [];
    return {
      node,
      event,
      roleLabel: t === english ? roleLabel : roleLabelAt(execution, event, t)!,
      from: place(frame, from, frame.lanes[node]!),
      to: place(frame, to, frame.lanes[node]!),
    };
  });
}
