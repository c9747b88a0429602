import { messagesOf, type Translated } from "@lightcone/components/messages";
import { siteMessages } from "@lightcone/base";
import { address } from "./address.ts";
import { toLabSlug, type LessonIR } from "@lightcone/mdx";
import type { ReadCourse } from "./content.ts";
import { LabLinks } from "./labs/lab-links.tsx";
import { PathTime } from "./time-notes.tsx";
import { otherPagesOf } from "./pages.ts";
import { inLanguage } from "./language.ts";
import { FollowPath, StepMark } from "./plans/path-steps.tsx";
import { labNames, pathId } from "./plans/plans.ts";
import { linkTo } from "./link-to.tsx";

export type PathsProps = Translated & {
  readonly paths: readonly Omit<ReadCourse["paths"][number], "minutes">[];
  /** All lessons of the course, in order. */
  readonly lessons: readonly LessonIR[];
  readonly labs: ReadCourse["labs"];
  readonly language?: string | undefined;
  /** Whether these are the paths of `course.json`, which a reader can follow. */
  readonly canFollow?: boolean;
};

/** Paths through the course with their purpose and the time that they take. Each unfolds to its lessons. */
export function Paths({ paths, lessons, labs, language, translation, canFollow }: PathsProps) {
  const t = messagesOf(siteMessages, translation);
  return paths.map(({ title, summary, lessons: chosen, labs: names = [] }, index) => {
    const id = canFollow ? pathId(paths, index) : undefined;
    const steps = lessons.filter(({ slug }) => chosen.includes(slug));
    const slugs = [...steps.map(({ slug }) => slug), ...labNames(names).map(toLabSlug)];
    return (
      // The reader or the address can unfold a path before React starts.
      <details key={title} className="path" suppressHydrationWarning>
        <summary>
          <b {...inLanguage(language)}>{title}</b>{" "}
          <span className="minutes">
            <PathTime lessons={steps} translation={translation} />
            {names.length > 0 && <>, {t.node("plusLabs", { count: names.length })}</>}
          </span>{" "}
          <span className="about" {...inLanguage(language)}>
            {summary}
          </span>
        </summary>
        {id && <FollowPath id={id} home={address("/")} slugs={slugs} />}
        <ol id={id}>
          {steps.map(({ slug, title: name, language }) => (
            <li key={slug}>
              <a href={address(`/lessons/${slug}/`)} {...inLanguage(language)}>
                {name}
                <StepMark slug={slug} />
              </a>
            </li>
          ))}
        </ol>
        {names.length > 0 && (
          <ul>
            <LabLinks
              translation={translation}
              names={names}
              labs={labs}
              markOf={(name) => <StepMark slug={toLabSlug(name)} />}
            />
          </ul>
        )}
      </details>
    );
  });
}

/** Leads to the syllabus and the textbooks. */
export function PathsNote({ course }: { readonly course: ReadCourse }) {
  const t = messagesOf(siteMessages, course.translation);
  const pages = otherPagesOf(course);
  const hasSyllabus = pages.includes("/syllabus/");
  const hasTextbooks = pages.includes("/textbooks/");
  if (!hasSyllabus && !hasTextbooks) return null;
  return (
    <p className="paths-note">
      {hasSyllabus && t.rich("toSyllabus", linkTo("/syllabus/"), { count: course.syllabus!.weeks.length })}{" "}
      {hasTextbooks && t.rich("toTextbooks", linkTo("/textbooks/"))}
    </p>
  );
}
