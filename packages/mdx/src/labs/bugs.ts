import type { LessonProblem } from "../model/ir.ts";
import type { Lab, LabStage } from "./types.ts";

/** A small change to a solution. The result must pass the earlier stages, and fail its own. */
export type PlantedBug = {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly stage: LabStage;
  /** The solution with the bug. */
  readonly text: string;
  /** A part of the expected explanation; null if the bug is known to pass all checks. */
  readonly says: string | null;
};

type Words = Pick<LessonProblem, "message" | "hint">;

/** The bugs of all stages. A problem replaces each bug that cannot be planted. */
export const plantedBugs = (lab: Lab): (PlantedBug | LessonProblem)[] =>
  lab.stages.flatMap((stage) => {
    const { file, text } = stage.bugs;
    return [...text.matchAll(/^## +(.+)((?:\n(?!## ).*)*)/gm)].map(({ 1: name, 2: section, index }) => {
      const at = { file, line: text.slice(0, index).split("\n").length };
      const bug = readBug(section!, lab);
      return "message" in bug ? { ...at, column: 1, ...bug } : { ...at, name: name!.trim(), stage, ...bug };
    });
  });

/** Only this exact fence marks a change. Existing labs may have any other fence in their remarks, even one that is never closed. */
const diffs = /^```diff *\n([^]*?)^```/gm;

function readBug(section: string, lab: Lab): Pick<PlantedBug, "text" | "says"> | Words {
  const versions = lab.stages.map(({ number, reference }) => ({ name: `stage-${number}`, text: reference }));
  const solutions = [...lab.solutions, ...versions];
  const field = (name: string) =>
    new RegExp(`^[-*] ${name}: *(.+)`, "m").exec(section.replace(diffs, ""))?.[1]!.trim();
  const says = field("says") ?? null;
  const base = field("in") ?? "solution";
  if (says === null && field("survives") === undefined)
    return {
      message: "this bug has no expected explanation",
      hint: "Write `- says: ...` with words of the verdict, or `- survives: ...` with a reason.",
    };
  let text = solutions.find(({ name }) => name === base)?.text;
  if (text === undefined)
    return {
      message: `there is no solution \`${base}\``,
      hint: `Name one of ${solutions.map(({ name }) => name).join(", ")}.`,
    };
  const changes = [...section.matchAll(diffs)];
  if (changes.length === 0)
    return {
      message: "this bug changes nothing",
      hint: "Write the change in a block of the language `diff`.",
    };
  for (const [, diff] of changes) {
    const without = (sign: string) =>
      diff!
        .split("\n")
        .filter((line) => !line.startsWith(sign))
        .map((line) => line.replace(/^[-+]/, ""))
        .join("\n")
        .trim();
    const before = without("+");
    const after = without("-");
    const parts: string[] = text.split(anyLayout(before));
    if (parts.length !== 2)
      return {
        message: `\`${base}\` contains \`${before.replace(/\s+/g, " ")}\` ${parts.length < 2 ? "nowhere" : "more than once"}`,
        hint: "The removed and the unchanged lines of a change must together occur exactly once.",
      };
    text = parts.join(after);
  }
  return { text, says };
}

/** Matches code with any white space and trailing commas, so that a formatter breaks no bug. */
function anyLayout(code: string): RegExp {
  const signs = [...code.replace(/\s+/g, "").replace(/,(?=[)\]}])/g, "")];
  const patterns = signs.map(
    (sign, place) =>
      (place > 0 && ")]}".includes(sign) ? "(?:,\\s*)?" : "") + sign.replace(/[$()*+.?[\\\]^{|}]/, "\\$&"),
  );
  return new RegExp(patterns.join("\\s*"));
}
