/** In a round with `attacks`, the page protects only the folded cells. No edit of another one may hide the harm. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { piecesOf } from "@lightcone/lessons";
import { notebook } from "@lightcone/notebook";
import { expect, test } from "vitest";
import { loadLesson, openCourseAt } from "../course/load.ts";
import { course } from "../course/folders.ts";
import { readOutput } from "../recordings/recording.ts";
import { gamesIn } from "./game.ts";

/** A round awards the mark itself if it has a stored solution. The others have a proof or an exercise. */
const rounds = readdirSync(join(course, "lessons"), { recursive: true, encoding: "utf8" }).flatMap((path) => {
  const [, slug, game] = /\d+-([\w-]+)[\\/]repairs[\\/]([\w-]+)[\\/]solution\.ts$/.exec(path) ?? [];
  return slug ? { slug, game } : [];
});

test("the rounds are found", () => expect(rounds).toContainEqual({ slug: "paxos", game: "forgetful" }));

test.each(rounds)(
  "in $game of $slug, everything but the protocol counts as rules",
  async ({ slug, game }) => {
    const { value: lesson } = await loadLesson(course, slug);
    const { value: recorded } = await readOutput(openCourseAt(course), lesson, game);
    const repaired = gamesIn(recorded.outputs)[0].goal.repair.cell ?? game;
    const chain = notebook(piecesOf(lesson)).chainOf(game);
    const rules = lesson.cells.filter(
      ({ id, isFolded }) => chain.includes(id) && isFolded && id !== repaired,
    );
    const editable = chain.filter((id) => rules.every((cell) => cell.id !== id));
    expect(editable).toEqual([repaired]);
    expect(rules.map(({ source }) => source).join("\n")).toMatch(/attacks: |checks: /);
  },
);
