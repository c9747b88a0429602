import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { neighbors } from "@lightcone/mdx";
import { address } from "../address.ts";
import { Deadline } from "../assignments/deadline.tsx";
import type { ReadCourse } from "../content.ts";
import { inLanguage } from "../language.ts";
import { lessonPath } from "../pages.ts";
import { noPlan } from "./plan-script.ts";
import { lessonTarget, plansOf, stepAt, stepsAround, type Plan, type Step, type Target } from "./plans.ts";

/** The choices under which a lesson keeps its place in the table of contents. */
export const plansWithout = (plans: readonly Plan[], slug: string): string[] => [
  noPlan,
  ...plans.filter((plan) => !stepAt(plan, lessonPath(slug))).map(({ id }) => id),
];

const endMessages = { path: "endOfPath", syllabus: "endOfSyllabus" } as const;

/** The links to the previous and the next step, for each plan that contains a page. */
export function PlanNeighbors({ course, path }: { readonly course: ReadCourse; readonly path: string }) {
  const t = messagesOf(siteMessages, course.translation);
  return plansOf(course).map((plan) => {
    const around = stepsAround(plan, path);
    if (around === null) return null;
    const { previous, current, next } = around;
    const label = t("neighborsOf", { position: current.position });
    return (
      <nav key={plan.id} className="neighbors" lang={t.mark().lang} aria-label={label} data-plans={plan.id}>
        {previous && <Neighbor course={course} rel="prev" to={previous} />}
        {next ? <Neighbor course={course} rel="next" to={next} /> : <p>{t.node(endMessages[plan.kind])}</p>}
      </nav>
    );
  });
}

type OfLesson = { readonly course: ReadCourse; readonly slug: string };

/** The button to the step after a lesson, in the reader's plan or else in the table of contents. */
export function NextStep({ course, slug }: OfLesson) {
  const plans = plansOf(course);
  const { next } = neighbors(course, slug);
  return (
    <>
      <NextButton
        course={course}
        to={next ? lessonTarget(next) : undefined}
        endMessage="endOfCourse"
        shownIn={plansWithout(plans, slug)}
      />
      <PlannedNextStep course={course} slug={slug} plans={plans} />
    </>
  );
}

/** The same button for each of these plans that contains the lesson. */
export function PlannedNextStep({ course, slug, plans }: OfLesson & { readonly plans: readonly Plan[] }) {
  return plans.map((plan) => {
    const around = stepsAround(plan, lessonPath(slug));
    if (around === null) return null;
    const { id, kind } = plan;
    return (
      <NextButton key={id} course={course} to={around.next} endMessage={endMessages[kind]} shownIn={[id]} />
    );
  });
}

type ButtonProps = {
  readonly course: ReadCourse;
  readonly to: Target | undefined;
  /** The sentence that replaces the button after the last step. */
  readonly endMessage: "endOfCourse" | "endOfPath" | "endOfSyllabus";
  /** The ids of the plans whose readers see it. */
  readonly shownIn: readonly string[];
};

function NextButton({ course, to, endMessage, shownIn }: ButtonProps) {
  const t = messagesOf(siteMessages, course.translation);
  return (
    <p className="ending-next" data-plans={shownIn.join(" ")}>
      {to ? (
        <Neighbor course={course} rel="next" to={to} className="next-step" />
      ) : (
        <>
          {t.node(endMessage)} <a href={address("/map/")}>{t.node("map")}</a>
        </>
      )}
    </p>
  );
}

/** The link to the step before a lesson. The ending usually leads to the next one, so a link to that needs `showsNext`. */
export function LessonNeighbors({ course, slug, showsNext }: OfLesson & { readonly showsNext: boolean }) {
  const t = messagesOf(siteMessages, course.translation);
  const plans = plansOf(course);
  const { previous, next } = neighbors(course, slug);
  const following = showsNext ? next : null;
  return (
    <>
      {(previous || following) && (
        <nav
          className="neighbors"
          lang={t.mark().lang}
          aria-label={t(following ? "neighbors" : "previous")}
          data-plans={plansWithout(plans, slug).join(" ")}
        >
          {previous && <Neighbor course={course} rel="prev" to={lessonTarget(previous)} />}
          {following && <Neighbor course={course} rel="next" to={lessonTarget(following)} />}
        </nav>
      )}
      {plans.map((plan) => {
        const step = stepsAround(plan, lessonPath(slug))?.previous;
        if (step === undefined) return null;
        const { id } = plan;
        return (
          <nav key={id} className="neighbors" lang={t.mark().lang} aria-label={t("previous")} data-plans={id}>
            <Neighbor course={course} rel="prev" to={step} />
          </nav>
        );
      })}
      <script type="speculationrules" dangerouslySetInnerHTML={{ __html: prepareNext }} />
    </>
  );
}

/** Lets the browser prepare the next lesson when the reader is about to follow its link. Labs and assignments could run code. */
const prepareNext = JSON.stringify({
  prerender: [{ where: { selector_matches: "a[rel=next][href*='/lessons/']" }, eagerness: "moderate" }],
});

function Neighbor({
  course,
  rel,
  to,
  className,
}: {
  readonly course: ReadCourse;
  readonly rel: "prev" | "next";
  readonly to: Target & Partial<Step>;
  readonly className?: string;
}) {
  const t = messagesOf(siteMessages, course.translation);
  const direction = rel === "prev" ? t.node("previous") : t.node("next");
  return (
    <a className={className} rel={rel} href={address(to.path)}>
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
