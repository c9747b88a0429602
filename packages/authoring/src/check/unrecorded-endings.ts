/** A game is recorded without moves, so an edit can change its endings without changing any recorded output. */
import type { LessonIR } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import type { CellResult } from "@lightcone/cells/runtime";
import { thisRelease } from "../compare/release.ts";
import { gamesIn } from "../games/game.ts";
import { checksumProblems } from "../publish/checksum.ts";
import { readOutput } from "../recordings/recording.ts";

/** A note if a lesson has a game, and its code has changed since this release recorded it. */
export async function notesOnEndings(
  course: CourseReader,
  lesson: LessonIR,
  results: readonly CellResult[],
): Promise<string[]> {
  const game = results.find(({ outputs }) => gamesIn(outputs).some(({ goal }) => goal !== undefined));
  if (game === undefined || lesson.isGuide) return [];
  const { release } = await readOutput(course, lesson, game.cell);
  if (release !== thisRelease || (await checksumProblems(course, lesson)).length === 0) return [];
  const command = (name: string) => `\`npx --no lightcone ${name} --lesson ${lesson.slug}\``;
  return [
    `the code has changed since it was recorded, and no recording shows how a game ends after a move. Read the endings with ${command("check --endings")}, and then run ${command("record")}.`,
  ];
}
