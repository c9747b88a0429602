import { listedIn, textMessages, type Translation, translator } from "@lightcone/base";
import type { Work } from "./bibliography.ts";

/** Names as a phrase. The last one may be "others". */
export function namesIn(translation: Translation | undefined, all: readonly string[]): string {
  if (all.length < 2 || all.at(-1) !== "others") return listedIn(translation?.lang ?? "en", all);
  const t = translator(textMessages, translation);
  const names = all.slice(0, -1).join(", ");
  // A citation is part of the author's sentence, in which Latin fits better than English.
  return t.isMissing("andOthers") ? `${names} et al.` : t("andOthers", { names });
}

/** A work as a text in this language cites it. */
export function workIn<Cited extends Pick<Work, "by" | "when" | "citedNames">>(
  translation: Translation | undefined,
  work: Cited,
): Cited {
  if (translation === undefined) return work;
  const t = translator(textMessages, translation);
  return {
    ...work,
    by: work.citedNames ? namesIn(translation, work.citedNames) : work.by,
    when: work.when.replace(textMessages.english.noDate, () => t("noDate")),
  };
}
