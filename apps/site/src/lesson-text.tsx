import * as grammar from "@lightcone/components";
import type { FormerLesson, LessonIR } from "@lightcone/lessons";
import { compileLesson, highlight } from "@lightcone/lessons/compile";
import type { TextElement } from "@lightcone/lessons/load";
import * as React from "react";
import type { ComponentProps, ComponentType, ReactNode } from "react";
import * as ReactDOM from "react-dom";
import * as runtime from "react/jsx-runtime";
import { address } from "./address.ts";
import { recorded, type ReferenceData } from "./content.ts";
import { exerciseData, questionData } from "./exercise-data.ts";
import { generated } from "./generated.ts";
import { boundTo, LessonReferences } from "./lesson-references.tsx";
import { memory } from "./memory.ts";
import { ownElements } from "./own-components/own-elements.tsx";
import { packageVersions } from "./package-versions.ts";
import { lessonPath } from "./pages.ts";

const listings = memory<Promise<string>>();

type Evaluate = (...libraries: readonly unknown[]) => {
  readonly default: ComponentType<{ readonly components: Readonly<Record<string, unknown>> }>;
};

/**
 * The text of a lesson, with the code and the recorded output of its cells. The MDX is compiled and evaluated here, on the server, so
 * the browser gets only elements. With `isOpening`, it is the text of the home page: its code is folded, its inputs stay where the
 * text has them, and it has no objectives.
 */
export async function LessonText({
  lesson,
  data,
  course,
  former,
  isOpening = false,
}: {
  lesson: LessonIR;
  data: ReferenceData;
  /** The title of the course. */
  course: string;
  /** The lessons under whose slugs work on this one may be saved. */
  former: readonly FormerLesson[];
  isOpening?: boolean;
}) {
  const answers = lesson.exercises.map(({ id, start }) => ({ id, source: start.text }));
  const listed = [...lesson.cells, ...answers];
  const [sandbox, doors, code, results, highlighted, exercises, packages] = await Promise.all([
    generated("sandbox/index.html"),
    generated("doors.json"),
    compileLesson(isOpening ? { ...lesson, inputs: [] } : lesson),
    recorded(lesson),
    Promise.all(
      listed.map(({ id, source }) => listings(`${lesson.slug} ${id}`, source, () => highlight(source))),
    ),
    Promise.all(lesson.exercises.map((exercise) => exerciseData(lesson, exercise))),
    packageVersions(),
  ]);
  /** A picture. The text names those in the folder of the lesson by relative addresses, but the home page is in another folder. */
  const Picture = ({ src, alt = "", ...rest }: ComponentProps<"img">) => {
    const isOwn = typeof src === "string" && !/^(?:[a-z][a-z\d+.-]*:|\/)/i.test(src);
    const at = isOwn ? address(`${lessonPath(lesson.slug)}${src.replace(/^(?:\.\/)+/, "")}`) : src;
    return <img src={at} alt={alt} loading="lazy" {...rest} />;
  };
  const html = new Map(listed.map(({ id }, place) => [id, highlighted[place]]));
  const BoundCell = ({ id, children }: { id: string; children?: ReactNode }) => (
    <grammar.Cell
      id={id}
      recorded={results.get(id) ?? null}
      highlighted={html.get(id) ?? ""}
      {...(isOpening ? { isFolded: true } : {})}
    >
      {children}
    </grammar.Cell>
  );
  const BoundExercise = ({ id, children }: { id: string; children: ReactNode }) => (
    <grammar.Exercise id={id} highlighted={html.get(id) ?? ""}>
      {children}
    </grammar.Exercise>
  );
  const own = await ownElements(lesson);
  const evaluate = new Function("React", "ReactDOM", "_jsx_runtime", code) as Evaluate;
  const { default: Text } = evaluate(React, ReactDOM, runtime);
  return (
    <grammar.Notebook
      key={sandbox} // a new sandbox needs a new notebook
      lesson={{
        slug: lesson.slug,
        cells: lesson.cells,
        inputs: lesson.inputs,
        exercises,
        questions: lesson.questions.map((question) => questionData(question, data)),
        formerLessons: former,
        packages,
        course,
      }}
      urls={{ sandbox, doors }}
      tellsOfWork={!isOpening}
    >
      {own.style}
      <div className={isOpening ? "opening" : "prose"}>
        {!isOpening && (
          <grammar.Objectives>
            <ul>
              {lesson.objectives.map((objective) => (
                <li key={objective}>{objective}</li>
              ))}
            </ul>
          </grammar.Objectives>
        )}
        <Text
          components={
            {
              ...grammar,
              ...boundTo(data),
              ...own.elements,
              Cell: BoundCell,
              Choice: isOpening ? grammar.ChoiceButtons : grammar.Choice,
              Exercise: BoundExercise,
              a: Link,
              img: Picture,
              table: grammar.Table,
            } satisfies Record<TextElement | "Cell" | "a" | "img" | "table", unknown>
          }
        />
        <LessonReferences mentions={lesson.mentions} data={data} />
      </div>
    </grammar.Notebook>
  );
}

/** A link in the lesson. Addresses in the site get the folder in which it is served. */
function Link({ href = "", ...rest }: ComponentProps<"a">) {
  return <a href={/^\/(?!\/)/.test(href) ? address(href as `/${string}`) : href} {...rest} />;
}
