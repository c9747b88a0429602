import { siteMessages } from "@lightcone/base";
import { messagesOf } from "@lightcone/components/messages";
import { Needs } from "@lightcone/components";
import type { Lab } from "@lightcone/mdx";
import { address } from "../address.ts";
import type { ReadCourse } from "../content.ts";
import { inLanguage } from "../language.ts";
import { labEntry } from "../list-entries.ts";
import { lessonPath } from "../pages.ts";
import { ListedProgress, StageMark } from "../returning/returning.tsx";

/** A lab in the list of labs: the program to build, the lessons to read first, and the stages with the reader's progress. */
export function LabCard({ lab, course }: { readonly lab: Lab; readonly course: ReadCourse }) {
  const t = messagesOf(siteMessages, course.translation);
  const { listed, path, time, needs } = labEntry(lab, course);
  const lessons = course.parts.flatMap((part) => part.lessons).filter(({ slug }) => needs.includes(slug));
  return (
    <section className="lab-card">
      <div>
        <h2 {...inLanguage(lab.language)}>
          <a href={address(path)}>{lab.title}</a>
        </h2>
        <p className="lab-size">
          {time !== "" && <>{t.node("labTime", { time })} · </>}
          <ListedProgress lesson={listed} />
        </p>
        <p {...inLanguage(lab.language)}>{lab.summary}</p>
        {lessons.length > 0 && (
          <Needs
            translation={course.translation}
            lessons={lessons.map(({ slug, title, language }) => ({
              title,
              language,
              address: address(lessonPath(slug)),
            }))}
          />
        )}
      </div>
      <ol {...t.label("stages")}>
        {lab.stages.map(({ id, number, title }) => (
          <li key={id}>
            <StageMark lab={listed} id={id} number={number} />
            <span {...inLanguage(lab.language)}>{title}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
