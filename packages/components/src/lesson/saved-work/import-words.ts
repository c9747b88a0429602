/** Describes the work in an imported file. */
import { inOneLanguage, type restoreMessages, type Translator } from "@lightcone/base";
import { parseInputId } from "@lightcone/cells/inputs";
import type { ImportPlan } from "../../session/saved-work/import-work.ts";
import { shelfSlug } from "../../session/saved-work/shelf-slug.ts";
import { isStudentName } from "../../session/saved-work/student-name.ts";
import type { Answer, Version } from "../../session/saved-work/work.ts";

type Words = Translator<typeof restoreMessages>;

export const additionsText = (plan: ImportPlan, t: Words): string =>
  inOneLanguage(() => describeAdditions(plan, t));

function describeAdditions({ counts, newName, disputes }: ImportPlan, t: Words): string {
  const items = (["edits", "answers", "progress", "games", "readings"] as const)
    .filter((kind) => counts[kind] > 0)
    .map((kind) => t(kind, { count: { grouped: counts[kind] } }));
  if (newName) items.unshift(t("name", { student: newName }));
  if (items.length > 0) return t("additions", { items: items.join(", ") });
  return t(disputes.length > 0 ? "onlyVersions" : "nothingNew");
}

export const cellName = ({ lesson, cell }: Version, t: Words): string =>
  lesson === shelfSlug ? t("notebook") : t("cell", { lesson, cell });

export function answerName({ lesson, id }: Answer, t: Words): string {
  if (isStudentName(lesson, id)) return t("studentName");
  const input = parseInputId(id);
  return input === null ? t("answer", { lesson, id }) : t("input", { lesson, input });
}
