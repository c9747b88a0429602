/** The exercises of the real course, answered as a reader does: type, press Check, and read the verdict and the feedback. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Course, expect } from "./course.ts";

type Answer = { readonly name: string; readonly source: string; readonly feedback: string };
type Exercise = { readonly id: string; readonly answers: readonly Answer[] };

/** The exercises of the lesson in this folder. */
export function exercisesIn(lesson: string): readonly Exercise[] {
  const folder = join(lesson, "exercises");
  const ids = existsSync(folder) ? readdirSync(folder).sort() : [];
  return ids.map((id) => ({ id, answers: answersIn(join(folder, id)) }));
}

/** The known answers of an exercise. The comment at the beginning of a wrong one is its feedback. */
function answersIn(folder: string): readonly Answer[] {
  const names = readdirSync(folder).filter((name) => /^(?:right|wrong)-.*\.ts$|^solution\.ts$/.test(name));
  return names.sort().map((name) => {
    const text = readFileSync(join(folder, name), "utf8");
    const [comment = "", feedback = ""] = /^\s*\/\*\*?([^]*?)\*\/\s*/.exec(text) ?? [];
    return {
      name,
      source: text.slice(comment.length),
      feedback: feedback.replace(/^[ \t]*\* ?/gm, "").trim(),
    };
  });
}

/** A feedback without text begins with `@`: the reader then sees only the evidence, or the feedback on another answer. */
export const isTold = ({ name, feedback }: Answer) => name.startsWith("wrong-") && !feedback.startsWith("@");

/** The letters of a text up to its first formula, link or element, which the page shows in another form. */
const letters = (text: string) => text.replace(/[$[<][^]*/, "").replace(/[^\p{L}]/gu, "");

/** Gives a wrong answer, which must get its feedback, and a right one, which must pass. */
export async function expectVerdicts(course: Course, { id, answers }: Exercise): Promise<void> {
  const wrong = answers.find(isTold);
  const right = answers.find(({ name }) => !name.startsWith("wrong-"))!; // the solution, if no other is right
  const exercise = course.page.locator(`#exercise-${id}`);
  const verdict = exercise.locator(".lc-verdict-line");
  const check = async ({ source }: Answer) => {
    await course.cell(id).write(source);
    await exercise.getByRole("button", { name: "Check", exact: true }).click();
  };
  if (wrong) {
    // Some wrong answers equal the starter, which gets no feedback.
    await check({ ...wrong, source: `${wrong.source}\nconst _isEdited = true;\n` });
    await expect(verdict, wrong.name).toHaveText(
      /^Not yet: (The check fails|\d+ of \d+ checks fails?(, and \d+ did not run)?)\.$/,
    );
    const feedback = exercise.locator(".lc-feedback");
    await expect(feedback.first(), wrong.name).toBeAttached();
    const told = (await feedback.allInnerTexts()).join(" ");
    expect(letters(told), wrong.name).toContain(letters(wrong.feedback));
  }
  await check(right);
  await expect(verdict, right.name).toHaveText("Correct: all checks pass.");
  await expect(exercise.locator(".lc-solved")).toHaveText("✓ Solved");
}
