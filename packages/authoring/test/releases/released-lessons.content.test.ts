/** Compares today's lessons with all releases. `LIGHTCONE_SLUGS=tcp,etcd` limits the deep tests to these lessons. */
import { latestRelease, releases } from "@lightcone/config/releases";
import {
  anchorsOf,
  findSuccessors,
  formerLessonsOf,
  textsOf,
  type LessonIR,
  type LessonQuestion,
} from "@lightcone/mdx";
import { cutCellsOf, replacedCellsOf } from "@lightcone/mdx/successors";
import { parseCell } from "@lightcone/cells";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openCourseAt } from "../../src/course/load.ts";
import { loadLesson } from "../load-lesson.ts";
import { course as folder } from "../../src/course/folders.ts";
import { releasedLessons, valueOf } from "./history.ts";
import sample from "./introduction-adc264d5.json" with { type: "json" };
import { editsOf, openRunner, type SavedEdit } from "./saved-edits.ts";

const reader = openCourseAt(folder);
const course = valueOf(await reader.course());
const { failuresOf, verdictOn, end } = openRunner();
afterAll(end);

const today = async (slug: string) => valueOf(await loadLesson(folder, slug));

const successorsOf = async (slug: string) =>
  (await Promise.all(findSuccessors(course, slug).map(reader.lesson))).map(valueOf);

/** The code of a released lesson that the page of today's lesson would take as its own saved work. */
async function inheritedEdits(lesson: LessonIR, old: LessonIR) {
  const [former] = formerLessonsOf(lesson, new Map([[old.slug, await successorsOf(old.slug)]]));
  const ids = editsOf(lesson).map(({ id }) => id);
  return editsOf(old).filter(({ id }) => ids.includes(id) && !former?.unrelated?.includes(id));
}

/** These released solutions were wrong, so they must fail. */
const corrected = {
  "raft-clients": [expect.stringMatching(/^With repair-promises of e2b1c9e, .* a late copy of a request/)],
};

/** Some released cells use these names, and the changelog says what to do. Running such an edit must name the missing one. */
const removedNames = ["raftsRules", "lamportsRules", "castroAndLiskovsRules", "playAgainst"];

/** These released repairs ended in a bare call. Today's exercises expect its argument under a name. */
const withName = (repair: string) =>
  repair
    .replace(/^likeGame(<.*>)?\(/m, "const likeCounter = (")
    .replace(/^playWith\(/m, "const acceptor = (")
    .replace(/^playAgainst\(/m, "const program = (");

/** The names that links and saved work contain. A lesson may stop citing a work. */
const namesOf = (lesson: LessonIR) => [
  ...anchorsOf({ ...lesson, mentions: [] }),
  ...lesson.inputs.map(({ name }) => `input ${name}`),
];

function declares(source: string, name: string): boolean {
  const parsed = parseCell(source);
  return parsed.ok && parsed.cell.declares.some((declared) => declared.name === name);
}

/** An input goes with the code that reads it, if all of that was cut, or now finds the name in another cell. */
function isCutInput(old: LessonIR, name: string, successors: readonly LessonIR[]): boolean {
  const cutCells = successors.flatMap(cutCellsOf);
  const findsNameInCell = (id: string) =>
    successors.some(
      ({ cells }) =>
        cells.some((cell) => cell.id === id) &&
        cells.some((cell) => cell.id !== id && declares(cell.source, name)),
    );
  const readers = editsOf(old).filter(({ source }) => {
    const parsed = parseCell(source);
    return parsed.ok && parsed.cell.references.some((reference) => reference.name === name);
  });
  return readers.length > 0 && readers.every(({ id }) => cutCells.includes(id) || findsNameInCell(id));
}

/** Rewording a question changes none of this. */
const shapeOf = ({ kind, options, range }: LessonQuestion) => [
  kind,
  options.map(({ isRight }) => isRight),
  range?.unit,
];

describe("a sample that needs no history", () => {
  test.each(sample)("the released $id works as a saved edit", async (edit) => {
    expect(await failuresOf(await today("introduction"), edit)).toEqual([]);
  });

  test("an edit that breaks another cell is found, and so is an answer that fails", async () => {
    const lesson = await today("introduction");
    const { id, start } = lesson.exercises[0]!;
    const emptied = { id: "phone-and-servers", source: "" };
    expect(await failuresOf(lesson, emptied)).toContain("lose-the-photo: upload is not defined.");
    expect((await failuresOf(lesson, { id, source: start.text })).join()).toContain(`${id}: ✗`);
  });

  test("the code of a cell that has become an exercise may fail its checks, but must run", async () => {
    const lesson = await today("introduction");
    const { id, start } = lesson.exercises[0]!;
    const ofTest = async (source: string) =>
      (await failuresOf(lesson, { id, source, isUntested: true })).filter((one) => one.startsWith(`${id}:`));
    expect(await ofTest(start.text)).toEqual([]);
    expect(await ofTest(`${start.text}\nlostHelper();`)).toEqual([`${id}: lostHelper is not defined.`]);
  });
});

test("a missing release is an error, so a shallow clone cannot pass the deep tests", async () => {
  await expect(releasedLessons("0000000", () => true)).rejects.toThrow("git fetch --unshallow");
});

const chosen = process.env["LIGHTCONE_SLUGS"]?.split(",");
const slugs = chosen ?? textsOf(course).map(({ slug }) => slug);

describe("all releases", { tags: "deep" }, () => {
  const released: (LessonIR & { release: string })[] = [];
  const isSuccessor = (slug: string, former: string) =>
    findSuccessors(course, former).some((entry) => entry.slug === slug);

  beforeAll(async () => {
    const isWanted = (former: string) => chosen?.some((slug) => isSuccessor(slug, former)) ?? true;
    for (const { commit: release } of releases)
      for (const lesson of await releasedLessons(release, isWanted)) released.push({ ...lesson, release });
    expect(released.length, `No release has a lesson ${slugs.join(" or ")}`).toBeGreaterThan(0);
  }, 3_600_000);

  test("every anchor and input is still in the lesson or in one of its successors", async () => {
    for (const old of released) {
      const successors = await successorsOf(old.slug);
      const kept = successors.flatMap(namesOf);
      const inputs = old.inputs.filter(({ name }) => !isCutInput(old, name, successors));
      const lost = namesOf({ ...old, inputs }).filter((name) => !kept.includes(name));
      expect.soft(lost, `${old.slug} of ${old.release}`).toEqual([]);
    }
  });

  test("the latest release has no exercise, drill or question that is missing today", async () => {
    const tasksOf = ({ exercises, drills = [], questions }: LessonIR) =>
      [...exercises, ...drills, ...questions].map(({ id }) => id);
    const latest = released.filter(({ release }) => release === latestRelease.commit);
    expect(latest.length).toBeGreaterThan(0);
    for (const old of latest) {
      const kept = (await successorsOf(old.slug)).flatMap(tasksOf);
      const lost = tasksOf(old).filter((id) => !kept.includes(id));
      expect.soft(lost, old.slug).toEqual([]);
    }
  });

  test("a question that has kept its id has its right options in the same positions", async () => {
    for (const old of released)
      for (const question of (await successorsOf(old.slug)).flatMap(({ questions }) => questions))
        for (const earlier of old.questions.filter(({ id }) => id === question.id))
          expect
            .soft(shapeOf(question), `${old.slug}/${earlier.id} of ${old.release}`)
            .toEqual(shapeOf(earlier));
  });

  /** The games of a released lesson that have stored repairs, each with the exercise that it is today. */
  async function convertedGames(old: (typeof released)[number]) {
    return (await successorsOf(old.slug)).flatMap((lesson) =>
      (old.repairs ?? []).flatMap((repairs) => {
        const scene = replacedCellsOf(lesson)[repairs.game] ?? repairs.game;
        const exercise = lesson.exercises.find((each) => each.scene === scene || each.id === repairs.game);
        return exercise === undefined ? [] : [{ ...repairs, lesson, exercise, release: old.release }];
      }),
    );
  }

  test("the stored repairs of a game keep their verdicts in the exercise that it has become", async ({
    skip,
  }) => {
    const games = (await Promise.all(released.map(convertedGames))).flat();
    // The test is skipped because no game of the chosen lessons has become an exercise.
    skip(games.length === 0);
    for (const { solution, right, wrong, lesson, exercise, release } of games) {
      const passing = [...(solution ? [solution] : []), ...right];
      for (const repair of [...passing, ...wrong])
        expect
          .soft(await verdictOn(lesson, exercise, withName(repair.text)), `${repair.file} of ${release}`)
          .toBe(passing.includes(repair));
    }
  });

  test.for(slugs)("the released cells and solutions work as saved edits in %s", async (slug, { skip }) => {
    const lesson = await today(slug);
    const edits = new Map<string, SavedEdit & { release: string }>();
    for (const old of released.filter((each) => isSuccessor(slug, each.slug)))
      for (const edit of await inheritedEdits(lesson, old))
        edits.set(`${edit.id} ${edit.source}`, { ...edit, release: old.release });
    // The test is skipped because nobody can have saved an edit in a new lesson.
    skip(edits.size === 0 && chosen === undefined);
    expect(edits.size, "The lesson has no released code").toBeGreaterThan(0);
    const failures: string[] = [];
    for (const edit of edits.values()) {
      const found = await failuresOf(lesson, edit);
      const removed = removedNames.find((name) => edit.source.includes(name));
      if (removed !== undefined) expect.soft(found.join("\n"), edit.id).toContain(removed);
      else failures.push(...found.map((failure) => `With ${edit.id} of ${edit.release}, ${failure}`));
    }
    expect(failures).toEqual(corrected[slug] ?? []);
  });
});
