import * as grammar from "@lightcone/components";
import { usesHiddenSolution, type FormerLesson, type LessonIR } from "@lightcone/mdx";
import { listMovedCells, replacedCellsOf } from "@lightcone/mdx/successors";
import { compileLesson, foldedImports, orderOfCells } from "@lightcone/mdx/compile";
import { getMDXComponent } from "mdx-bundler/client/index.js";
import { forBrowser } from "@lightcone/mdx/catalog";
import type { TextElement } from "@lightcone/mdx/load";
import type { ReactNode } from "react";
import { assetAddress } from "./assets.ts";
import { Attribution } from "./attribution.tsx";
import { course as readCourse, hasWork, recorded, type ReferenceData } from "./content.ts";
import { drillData } from "./drill-data.ts";
import { describeEmbeds } from "./embed/describe-embeds.ts";
import { exerciseData, questionData } from "./exercise-data.ts";
import { generated } from "./generated.ts";
import { LessonObjectives } from "./lesson-head.tsx";
import { endsWithReferences, LessonReferences } from "./lesson-references.tsx";
import { ownElements } from "./own-components/own-elements.tsx";
import { choicesAsset } from "./recorded-choices.ts";
import { packages } from "./release.ts";
import { repairHelpOf } from "./repair-help.ts";
import { textElements } from "./text-elements.tsx";
import { inLanguage } from "./language.ts";
import { textId } from "./text-id.ts";
import { LessonLanguage } from "./lesson-language.tsx";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

/**
 * The text of a lesson or a guide, with the code and the recorded output of its cells. The MDX is compiled and evaluated here, on the server, so
 * the browser gets only elements. With `Lead`, it is the text of the home page: its code is folded, and it has no objectives.
 */
export async function LessonText({
  lesson,
  data,
  course,
  former,
  ending,
  beforeExtras,
  Lead,
}: {
  lesson: LessonIR;
  data: ReferenceData;
  /** The title of the course. */
  course: string;
  /** The lessons under whose slugs work on this one may be saved. */
  former: readonly FormerLesson[];
  /** The block between the text and its references. */
  ending?: ReactNode;
  /** The blocks that follow `<Takeaways ends>`. */
  beforeExtras?: ReactNode;
  /** The top of the home page. Its children are the figure with which the text begins, if there is one. */
  Lead?: (props: { children?: ReactNode }) => ReactNode;
}) {
  const isOpening = Lead !== undefined;
  const hasSlides = !isOpening && !lesson.isGuide;
  const answers = lesson.exercises.map(({ id, start }) => ({ id, source: start.text }));
  // Readers copy the examples of a guide, so their imports stay visible.
  const listed = lesson.isGuide ? answers : [...lesson.cells, ...answers];
  const [sandbox, entryPoints, results, exercises] = await Promise.all([
    generated("sandbox/index.html"),
    generated("doors.json"),
    recorded(lesson),
    Promise.all(lesson.exercises.map((exercise) => exerciseData(lesson, exercise))),
  ]);
  const imports = new Map(listed.map(({ id, source }) => [id, foldedImports(source)]));
  const BoundCell = ({ id, children }: { id: string; children?: ReactNode }) => (
    <grammar.Cell id={id} recorded={results.get(id) ?? null} imports={imports.get(id)}>
      {children}
    </grammar.Cell>
  );
  const BoundExercise = ({ id, children }: { id: string; children: ReactNode }) => (
    <grammar.Exercise id={id} imports={imports.get(id)}>
      {children}
    </grammar.Exercise>
  );
  const drills = await Promise.all((lesson.drills ?? []).map((drill) => drillData(lesson, drill)));
  const BoundDrill = ({ id }: { id: string }) => (
    <grammar.Drill drill={drills.find((drill) => drill.id === id)!} urls={{ sandbox, entryPoints }} />
  );
  const elements = textElements(data, lesson.translation);
  const BoundTakeaways = ({ ends, children }: { ends?: true; children: ReactNode }) => (
    <>
      <elements.Takeaways>{children}</elements.Takeaways>
      {ends && beforeExtras}
    </>
  );
  const own = await ownElements(lesson, results);
  const sharing = lesson.cells.filter(({ sharesData }) => sharesData).map(({ id }) => id);
  const choices = await choicesAsset(lesson);
  const silentCells = [...results.values()]
    .filter(({ outputs, error }) => outputs.length === 0 && error === null)
    .map(({ cell }) => cell);
  const { successors } = await readCourse();
  const figures = lesson.cells
    .map(({ id }) => id)
    .filter((id) => (results.has(id) || usesHiddenSolution(lesson, id)) && !silentCells.includes(id));
  // The ending must not separate the references from a heading that the author has written.
  const hasOwnHeading = endsWithReferences(lesson.headings, lesson.translation);
  const Text = getMDXComponent(await compileLesson(lesson, isOpening ? { figures } : {}));
  return (
    <LessonLanguage lesson={lesson}>
      <grammar.Notebook
        key={`${sandbox} ${sharing.join()}`} // a new sandbox or other requests need a new notebook
        lesson={{
          slug: lesson.slug,
          ...(lesson.translation && { translation: forBrowser(lesson.translation) }),
          cells: isOpening ? lesson.cells.map((cell) => ({ ...cell, isFolded: true })) : lesson.cells,
          inputs: lesson.inputs,
          ...orderOfCells(lesson),
          silentCells,
          ...(hasSlides && { embeds: describeEmbeds(lesson, results) }),
          exercises,
          questions: lesson.questions.map((question) => questionData(question, data, lesson)),
          drills: drills.map(({ id }) => ({ id })),
          formerLessons: former,
          movedCells: listMovedCells(lesson, successors),
          replacedCells: replacedCellsOf(lesson),
          ...(lesson.repairs && { repairHelp: repairHelpOf(lesson) }),
          packages,
          course,
        }}
        urls={{ sandbox, entryPoints, ...(choices && { choices: assetAddress(choices) }) }}
        tellsOfWork={!isOpening && hasWork(lesson)}
      >
        {own.style}
        {hasSlides && (
          <ErrorBoundary>
            <grammar.Slides />
          </ErrorBoundary>
        )}
        <div
          className={isOpening ? "opening" : "prose"}
          id={textId}
          data-format={lesson.format}
          {...inLanguage(lesson.language)}
        >
          {/* This copy of the objectives is a slide. The page shows them in its head. */}
          {hasSlides && <LessonObjectives lesson={lesson} />}
          <Text
            components={
              {
                ...elements,
                Takeaways: BoundTakeaways,
                Drill: BoundDrill,
                ...own.elements,
                ...(Lead && { _Lead: Lead }),
                Cell: BoundCell,
                Choice: isOpening ? grammar.ChoiceButtons : grammar.Choice,
                Exercise: BoundExercise,
              } satisfies Record<TextElement | "Cell" | "a" | "img" | "table", unknown>
            }
          />
          {!hasOwnHeading && ending}
          <LessonReferences
            mentions={lesson.mentions}
            headings={lesson.headings}
            data={data}
            translation={lesson.translation}
          />
          {hasOwnHeading && ending}
          <Attribution reuse={lesson.reuse} />
        </div>
      </grammar.Notebook>
    </LessonLanguage>
  );
}
