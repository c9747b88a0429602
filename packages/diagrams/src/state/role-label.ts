import type { StateView } from "@lightcone/simulation";
import { NODE_COLORS } from "../svg/palette.ts";
import { brief } from "../words/visible.ts";
import type { UntypedWording } from "../words/untyped-wording.ts";
import { english, type Wording } from "../words/wording.ts";

/** A node's role and term. */
export type RoleLabel = {
  /** "leader, term 2" */
  readonly text: string;
  /** "leader 2" */
  readonly short: string;
  readonly isLeading: boolean;
  /** The class that sets `--lc-tone` to the color of the term. */
  readonly tone: string;
};

const LEADING = /^(?:leader|leading|primary|master|coordinator|holder)\b/i;

/** The role and term of a view; null if it has neither. */
export function roleLabelOf(
  { role = null, term = null }: StateView,
  wording?: UntypedWording,
): RoleLabel | null {
  if (role === null && term === null) return null;
  const t: Wording = wording ?? english;
  const words = (separator: string, last: string | number | null) =>
    brief([role, last].filter((word) => word !== null).join(separator), 40);
  return {
    text: words(", ", typeof term === "number" ? t("term", { number: term }) : term),
    short: words(" ", term),
    isLeading: LEADING.test(role ?? ""),
    tone: toneOf(term ?? role),
  };
}

/** The class for the color of a term. Consecutive numbers differ, and "ballot 3" has the color of 3. */
export function toneOf(term: string | number | null | undefined): string {
  const text = String(term ?? 0).slice(0, 40);
  const number = Number(
    /\d{1,9}/.exec(text)?.[0] ?? [...text].reduce((sum, letter) => sum + letter.codePointAt(0)!, 0),
  );
  return `lc-tone-${number === 0 ? NODE_COLORS - 1 : (number - 1) % (NODE_COLORS - 1)}`;
}
