import { notFound } from "next/navigation";
import { course } from "../../src/content.ts";
import { Frame } from "../../src/frame.tsx";
import { LessonLinks } from "../../src/lesson-links.tsx";
import { otherPages } from "../../src/pages.ts";
import { inLanguage } from "../../src/language.ts";

export const metadata = otherPages["/textbooks/"];

export default async function Textbooks() {
  const { textbooks, parts, language } = await course();
  if (textbooks === undefined) notFound();
  const lessons = new Map(parts.flatMap((part) => part.lessons).map((lesson) => [lesson.slug, lesson]));
  return (
    <Frame path="/textbooks/" title={metadata.title}>
      <div className="plain teaching">
        <h1>{metadata.title}</h1>
        <p>
          Read a chapter, and then run its ideas in the lessons beside it. The lessons accompany these books
          and do not replace them.
        </p>
        <nav aria-label="Books and courses">
          <ul>
            {textbooks.map(({ title }, index) => (
              <li key={index}>
                <a href={`#book-${index + 1}`} {...inLanguage(language)}>
                  {title}
                </a>
              </li>
            ))}
          </ul>
        </nav>
        {textbooks.map(({ title, summary, chapters }, index) => (
          <section key={index}>
            <h2 id={`book-${index + 1}`} {...inLanguage(language)}>
              {title}
            </h2>
            <p className="source" {...inLanguage(language)}>
              {summary}
            </p>
            <dl className="chapters">
              {chapters.map((chapter, place) => (
                <div key={place}>
                  <dt {...inLanguage(language)}>{chapter.title}</dt>
                  <dd>
                    {chapter.lessons.length === 0 ? (
                      <span className="coverage">Not covered</span>
                    ) : (
                      <LessonLinks
                        lessons={[...new Set(chapter.lessons)].map((slug) => lessons.get(slug)!)}
                      />
                    )}
                    {chapter.lessons.length > 0 && chapter.missing !== undefined && (
                      <span className="coverage">Covered in part. Missing: {chapter.missing}</span>
                    )}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Frame>
  );
}
