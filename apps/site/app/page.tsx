import type { LessonIR } from "@lightcone/lessons";
import { address } from "../src/address.ts";
import { course, type ReadPart } from "../src/content.ts";
import { Frame } from "../src/frame.tsx";
import { LessonText } from "../src/lesson-text.tsx";
import { formerLessons, formerSlugs } from "../src/moved.tsx";
import { Paths, PathsNote } from "../src/paths.tsx";
import { Begin, HereMark, ListedProgress, Returning } from "../src/returning/returning.tsx";

export default async function Home() {
  const read = await course();
  const { opening, parts, paths, data } = read;
  const lessons = parts.flatMap((part) => part.lessons);
  const [first] = lessons;
  return (
    <Frame path="/" title={read.title}>
      <Returning
        lessons={lessons.map((lesson) => ({ ...listed(lesson), former: formerSlugs(read, lesson) }))}
      >
        <header className="home-head">
          <h1>{opening?.title ?? read.title}</h1>
          <p>{opening?.summary ?? read.description}</p>
          {first && (
            <Begin lessons={address("/lessons/")}>
              <a className="begin" href={address(`/lessons/${first.slug}/`)}>
                Start with “{first.title}”
              </a>
              {paths.length > 0 && (
                <>
                  {" "}
                  <a className="ways" href="#paths">
                    or choose a shorter path
                  </a>
                </>
              )}
            </Begin>
          )}
        </header>
        {opening && (
          <LessonText
            lesson={opening}
            data={data}
            course={read.title}
            former={formerLessons(read, opening)}
            isOpening
          />
        )}
        {paths.length > 0 && (
          <section className="home-paths" aria-labelledby="paths">
            <h2 id="paths">Where to start</h2>
            <p>
              The lessons build on each other. If you have less time or a particular question, take one of
              these paths. Each contains everything that it needs.
            </p>
            <div>
              <Paths paths={paths} lessons={lessons} />
            </div>
            <PathsNote course={read} />
          </section>
        )}
        <section className="home-contents" id="contents" aria-labelledby="contents-title">
          <h2 id="contents-title">Contents</h2>
          {parts.map((part) => (
            <Part key={part.title} {...part} former={(lesson) => formerSlugs(read, lesson)} />
          ))}
        </section>
      </Returning>
    </Frame>
  );
}

const listed = ({ slug, title, exercises }: LessonIR) => ({
  slug,
  title,
  exercises: exercises.map(({ id }) => id),
});

type PartProps = ReadPart & { readonly former: (lesson: LessonIR) => readonly string[] };

function Part({ title, summary, lessons, former }: PartProps) {
  return (
    <section className="part">
      <div>
        <h3>{title}</h3>
        <p>{summary}</p>
      </div>
      <ol>
        {lessons.map((lesson) => (
          <li key={lesson.slug}>
            <HereMark slug={lesson.slug} />
            <a href={address(`/lessons/${lesson.slug}/`)}>{lesson.title}</a>
            <span className="minutes">{lesson.readingMinutes} min</span>
            <ListedProgress lesson={{ ...listed(lesson), former: former(lesson) }} />
            <p>{lesson.summary}</p>
          </li>
        ))}
      </ol>
    </section>
  );
}
