"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "../../ui/page/language.tsx";

type SolvedProps = { readonly exercises: readonly string[]; readonly solved: readonly string[] };

/** For example "2 of 3 exercises". It always takes the same space. */
export function SolvedCount({
  exercises,
  solved,
  message = "exercises",
}: SolvedProps & { readonly message?: "exercises" | "stages" | "labStages" }) {
  const t = useMessages(navigationMessages);
  const all = exercises.length;
  if (all === 0) return null;
  const count = exercises.filter((id) => solved.includes(id)).length;
  return (
    <span className="lc-progress" {...t.mark(message)} data-done={count === all}>
      {t(message, { solved: count, count: all })}
    </span>
  );
}

/** The progress next to a heading in the table of contents: one ring for each exercise, filled if it is solved. */
export function SectionProgress({ exercises, solved }: SolvedProps) {
  const t = useMessages(navigationMessages);
  if (exercises.length === 0) return null;
  const count = exercises.filter((id) => solved.includes(id)).length;
  return (
    <span
      className="lc-section-progress"
      lang={t.mark("exercisesSolved").lang}
      data-done={count === exercises.length}
    >
      <span aria-hidden="true">{exercises.map((id) => (solved.includes(id) ? "●" : "○")).join("")}</span>
      <span className="lc-unseen"> ({t("exercisesSolved", { solved: count, count: exercises.length })})</span>
    </span>
  );
}
