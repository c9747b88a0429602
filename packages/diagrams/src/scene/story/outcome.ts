/** The changes of a view that a caption can tell with a verb. Only the picture shows the others. */
import type { StateView } from "@lightcone/simulation";
import { partIn, short } from "../../state/rows.ts";
import { fieldName } from "../../words/phrases.ts";
import { brief } from "../../words/visible.ts";
import { namesOrCount } from "../../words/wording.ts";
import { decisionIn } from "../conflict.ts";
import { committedIn, differs, partWords } from "../part-words.ts";
import type { Staging } from "../staging.ts";

/** A role can be any text, so only these are known to fit into a sentence. */
const NOUN = /^(?:leader|follower|(?:pre-)?candidate|primary|secondary|backup|coordinator|master)$/i;
const VERB = /^(?:follows|has|holds|knows|leads|prefers|serves|stores|suspects|trusts|waits|wants)(?: |$)/i;

type ViewChange = { readonly before: StateView; readonly after: StateView };

/** What `count` nodes with this change did, such as "decided 1" or "became leader". */
export const outcomeOf = (staging: Staging, change: ViewChange, count: number): string | null =>
  roleWords(staging, change, count) ??
  staging.fields
    .filter((field) => differs(change.before, change.after, field))
    .map((field) => fieldWords(staging, change, field, count))
    .find((words) => words !== null) ??
  null;

function roleWords({ t }: Staging, { before, after }: ViewChange, count: number): string | null {
  if (after.role === before.role) return null;
  const role = brief(after.role ?? "", 40).replace(/^[✗✓] /, "");
  if (NOUN.test(role)) return t("deedBecame", { count, role });
  return VERB.test(role) && !role.endsWith("…") ? t("deedNow", { count, state: role }) : null;
}

function fieldWords(
  { execution, t }: Staging,
  { before, after }: ViewChange,
  field: string,
  count: number,
): string | null {
  const decision = decisionIn(after, field);
  // Authors also draw other final values as decisions, such as a delivered message.
  if (decision !== null && /^deci/i.test(field)) {
    const text = short(decision, t);
    return t("deedDecided", { count, value: typeof decision === "number" ? text : t("quoted", { text }) });
  }
  const part = partIn(after, field);
  const index = committedIn(part);
  if (index !== undefined && index > (committedIn(partIn(before, field)) ?? index))
    return t("deedCommitted", { count, index });
  const names = partWords(part, t).split(", ");
  if (!VERB.test(field) || !names.every((name) => execution.nodes.includes(name))) return null;
  return t("deedNow", { count, state: `${brief(fieldName(field, t), 24)} ${namesOrCount(names, 4, t)}` });
}
