/** The parts of a view as the short texts that a sequence diagram puts on an actor's line. */
import { isolated } from "@lightcone/base";
import type { StateView, ViewPart } from "@lightcone/simulation";
import { isGauge, isWrong } from "../../state/gauges.ts";
import { roleLabelOf } from "../../state/role-label.ts";
import { partIn, short } from "../../state/rows.ts";
import { brief } from "../../words/visible.ts";
import { WAITING } from "../../words/phrases.ts";
import type { Wording } from "../../words/wording.ts";
import { isBadNews, withoutCross } from "../conflict.ts";
import { committedIn, partWords } from "../part-words.ts";
import type { Staging } from "../staging.ts";

export type Fact = {
  readonly field: string;
  readonly text: string;
  readonly isHarm: boolean;
  /** Whether the value is missing, zero or false. That is news only after another value. */
  readonly isBlank: boolean;
};

export function factsIn(
  fields: readonly string[],
  view: StateView,
  { execution, focus, t }: Staging,
): Fact[] {
  // An author words the fields of a scene as phrases, such as "has 50 lamps". The run of a failed test can have any fields.
  const colon = focus === null || execution.appearance?.checks ? "" : ":";
  const role = roleLabelOf(view, t)?.text;
  // The arrows already show whom a service waits for.
  const drawn = fields.filter((field) => field !== WAITING && partIn(view, field) !== undefined);
  return [
    ...(role === undefined ? [] : [factOf("role", "", role, t)]),
    ...drawn.map((field) => factOf(field, brief(field, 24) + colon, partIn(view, field)!, t)),
  ];
}

function factOf(field: string, name: string, part: ViewPart, t: Wording): Fact {
  const words = valueWords(part, t);
  const isEmpty = words === "–" || words === "";
  const value = isEmpty ? t("noValue") : withoutCross(words);
  return {
    field,
    text: factText(name, value),
    isHarm: isBadNews(words) || (isGauge(part) && "value" in part && isWrong(part)),
    isBlank: isEmpty || part === 0 || part === false,
  };
}

/** A name from right to left continues in its value. After another name, the value keeps its own direction. */
function factText(name: string, value: string): string {
  const isLeftToRight = isolated(name) === name;
  const shown = isLeftToRight ? isolated(value) : value;
  return isolated(`${name} ${shown}`.trim());
}

function valueWords(part: ViewPart, t: Wording): string {
  if (isGauge(part) && "value" in part && !isWrong(part)) return short(part.value, t);
  const committed = committedIn(part);
  const words = partWords(part, t);
  return committed ? `${words} (${t("committedUpTo", { index: committed })})` : words;
}

/** The facts that differ from the earlier ones. */
export const freshFacts = (before: readonly Fact[], after: readonly Fact[]): Fact[] =>
  after.filter(({ field, text, isHarm, isBlank }) => {
    const old = before.find((fact) => fact.field === field);
    return old === undefined ? !isBlank || isHarm : old.text !== text || (isHarm && !old.isHarm);
  });
