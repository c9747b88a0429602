import { address } from "../address.ts";
import type { ReadCourse, ReadPart } from "../content.ts";
import { inLanguage } from "../language.ts";
import { NextStep, PlannedNextStep, plansWithout } from "../plans/neighbors.tsx";
import { labTarget, lessonTarget, plansOf, type Target } from "../plans/plans.ts";

type Way = NonNullable<ReadPart["ending"]>["next"][number];

/** The ways to go on after a part. The first one is the main button, unless the reader's plan has a next step. */
export function WaysOn({ course, part }: { readonly course: ReadCourse; readonly part: ReadPart }) {
  const { slug } = part.lessons.at(-1)!;
  const ways = part.ending!.next.flatMap((way) => {
    const target = targetOf(course, way);
    return target ? [{ ...target, summary: way.summary }] : [];
  });
  const [first] = ways;
  if (first === undefined) return <NextStep course={course} slug={slug} />;
  const plans = plansOf(course);
  const continuing = plans.filter(({ steps }) => steps.slice(0, -1).some((step) => step.slug === slug));
  const ended = plans.filter(({ steps }) => steps.at(-1)?.slug === slug);
  const withoutNext = [...plansWithout(plans, slug), ...ended.map(({ id }) => id)];
  const item = ({ path, title, language, summary }: typeof first, className?: string) => (
    <>
      <a className={className} href={address(path)}>
        <strong {...inLanguage(language)}>{title}</strong>
      </a>
      <p {...inLanguage(course.language)}>{summary}</p>
    </>
  );
  return (
    <>
      <PlannedNextStep course={course} slug={slug} plans={continuing} />
      <ul className="ending-ways">
        <li data-plans={withoutNext.join(" ")}>{item(first, "next-step")}</li>
        {continuing.length > 0 && (
          <li data-plans={continuing.map(({ id }) => id).join(" ")}>{item(first)}</li>
        )}
        {ways.slice(1).map((way, place) => (
          <li key={place}>{item(way)}</li>
        ))}
      </ul>
    </>
  );
}

/** The loader has checked the names, but a preview leaves out a lab that is broken. */
function targetOf(course: ReadCourse, way: Way): Target | undefined {
  const lab = course.labs.find(({ name }) => name === way.lab);
  if (lab) return labTarget(lab, course.translation);
  const lesson = course.parts.flatMap(({ lessons }) => lessons).find(({ slug }) => slug === way.lesson);
  if (lesson) return lessonTarget(lesson);
  const plan = plansOf(course).find(({ kind, title }) => kind === "path" && title === way.path);
  return plan && { path: plan.overview, title: plan.title, language: plan.language };
}
