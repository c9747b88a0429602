import { inOneLanguage } from "@lightcone/base";
import type { SvgElement } from "../../svg/element.ts";
import { write } from "./marks.ts";
import type { Wording } from "../../words/wording.ts";

type Omitted = { readonly nodes?: number; readonly idle: number; readonly clients?: number };

/** The line at the bottom of a drawing that leaves nodes out. */
export function omittedNote(
  { nodes = 0, idle, clients = 0 }: Omitted,
  height: number,
  t: Wording,
): SvgElement[] {
  if (nodes <= 0 && idle <= 0 && clients <= 0) return [];
  const kinds = () =>
    [
      nodes > 0 && t("moreNodes", { count: nodes }),
      idle > 0 && t("idleNodes", { count: idle }),
      clients > 0 && t("clients", { count: clients }),
    ].filter(Boolean);
  const words = inOneLanguage(() => t("notDrawn", { kinds: kinds().join(", ") }));
  return [footnote(words, height)];
}

export const footnote = (words: string, height: number): SvgElement =>
  write(words, { x: 12, y: height - 7.5 }, "small", "lc-sc-left lc-sc-quiet lc-sc-clear");
