import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { neighbors, type LessonIR } from "@lightcone/lessons";
import { address } from "../address.ts";
import { Deadline } from "../assignments/deadline.tsx";
import type { ReadCourse } from "../content.ts";
import { inLanguage } from "../language.ts";
import { lessonPath } from "../pages.ts";
import { noPlan } from "./plan-script.ts";
import { plansOf, stepAt, type Plan, type Step } from "./plans.ts";

/** The choices under which a lesson keeps its place in the table of contents. */
export const plansWithout = (plans: readonly Plan[], slug: string): string[] => [
  noPlan,
  ...plans.filter((plan) => !stepAt(plan, lessonPath(slug))).map(({ id }) => id),
];

/** The links to the previous and the next step, for each plan that contains a page. */
export function PlanNeighbors({ course, path }: { readonly course: ReadCourse; readonly path: string }) {
  const t = messagesOf(siteMessages, course.translation);
  return plansOf(course).map(({ id, kind, steps }) => {
    const index = steps.findIndex((step) => step.path === path);
    if (index < 0) return null;
    const previous = steps[index - 1];
    const next = steps[index + 1];
    const label = t("neighborsOf", { position: steps[index]!.position });
    return (
      <nav key={id} className="neighbors" lang={t.mark().lang} aria-label={label} data-plans={id}>
        {previous && <Neighbor course={course} rel="prev" to={previous} />}
        {next ? (
          <Neighbor course={course} rel="next" to={next} />
        ) : (
          <p>{t.node(kind === "path" ? "endOfPath" : "endOfSyllabus")}</p>
        )}
      </nav>
    );
  });
}

/** The same for a lesson, which also has neighbors in the table of contents. */
export function LessonNeighbors({ course, slug }: { readonly course: ReadCourse; readonly slug: string }) {
  const t = messagesOf(siteMessages, course.translation);
  const { previous, next } = neighbors(course, slug);
  const target = ({ slug, title, language }: LessonIR) => ({ path: lessonPath(slug), title, language });
  return (
    <>
      {(previous || next) && (
        <nav
          className="neighbors"
          lang={t.mark().lang}
          aria-label={t("neighbors")}
          data-plans={plansWithout(plansOf(course), slug).join(" ")}
        >
          {previous && <Neighbor course={course} rel="prev" to={target(previous)} />}
          {next && <Neighbor course={course} rel="next" to={target(next)} />}
          <script type="speculationrules" dangerouslySetInnerHTML={{ __html: prepareNext }} />
        </nav>
      )}
      <PlanNeighbors course={course} path={lessonPath(slug)} />
    </>
  );
}

/** Lets the browser prepare the next lesson when the reader is about to follow its link. Labs and assignments could run code. */
const prepareNext = JSON.stringify({
  prerender: [{ where: { selector_matches: "a[rel=next][href*='/lessons/']" }, eagerness: "moderate" }],
});

type Target = Pick<Step, "path" | "title"> & Partial<Step>;

function Neighbor({
  course,
  rel,
  to,
}: {
  readonly course: ReadCourse;
  readonly rel: "prev" | "next";
  readonly to: Target;
}) {
  const t = messagesOf(siteMessages, course.translation);
  const direction = rel === "prev" ? t.node("previous") : t.node("next");
  return (
    <a rel={rel} href={address(to.path)}>
      <span>
        {direction}
        {to.position && ` · ${to.position}`}
      </span>
      <strong {...inLanguage(to.language)}>{to.title}</strong>
      {to.deadline !== undefined && (
        <span>
          {t.node("due", { deadline: <Deadline deadline={to.deadline} lang={t.mark("due").lang} /> })}
        </span>
      )}
    </a>
  );
}
