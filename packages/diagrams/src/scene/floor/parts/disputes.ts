import type { StateView } from "@lightcone/simulation";
import { short } from "../../../state/rows.ts";
import { drawnDecisionIn } from "../../conflict.ts";
import type { Present } from "../../moment.ts";
import type { Wording } from "../../../words/wording.ts";

/** The members, with a cross before each decision on which the running nodes disagree. */
export function withDisputes(
  members: readonly Present[],
  fields: readonly string[],
  t: Wording,
): readonly Present[] {
  const running = new Set(members.filter(({ condition }) => condition !== "crashed"));
  const disputed = fields.filter(
    (field) => new Set([...running].flatMap(({ view }) => drawnDecisionIn(view, field) ?? [])).size > 1,
  );
  if (disputed.length === 0) return members;
  const marked = (view: StateView): StateView => {
    const decided = disputed.filter((field) => drawnDecisionIn(view, field) !== null);
    const crossed = decided.map((field) => [field, `✗ ${short(drawnDecisionIn(view, field), t)}`]);
    return { ...view, ...Object.fromEntries(crossed) };
  };
  return members.map((member) =>
    running.has(member) ? { ...member, view: marked(member.view), before: marked(member.before) } : member,
  );
}
