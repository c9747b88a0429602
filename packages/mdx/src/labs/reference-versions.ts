import type { ExerciseSource } from "../model/exercises.ts";
import type { Loaded } from "../diagnostics/problem.ts";

type Block = { readonly from: number; readonly line: number; isElse: boolean };

const hint =
  "Write `// @stage N` at the end of a line, or on its own line before a block that ends with `// @end`. In a block, `// @else` begins commented code for earlier stages.";

/** The solution at the end of each stage. Comments such as `// @stage 3` say from which stage on a part exists. */
export function referenceVersions({ file, text }: ExerciseSource, stages: number): Loaded<string[]> {
  const versions = Array.from({ length: stages }, (): string[] => []);
  const open: Block[] = [];
  const refuse = (line: number, message: string): Loaded<never> => ({
    ok: false,
    problems: [{ file, line, column: 1, message, hint }],
  });
  for (const [index, whole] of text.split("\n").entries()) {
    const line = index + 1;
    const [, code = whole, marker, number] = /^(.*?)\s*\/\/ @(stage|else|end)\b(.*)$/.exec(whole) ?? [];
    const from = marker === "stage" ? Number(number) : 1;
    if (!Number.isInteger(from) || from < 1 || from > stages)
      return refuse(line, `the lab has no stage "${number?.trim()}"`);
    if (marker === "else" || marker === "end") {
      if (open.length === 0 || code !== "") return refuse(line, `this \`@${marker}\` belongs to no block`);
      if (marker === "end") open.pop();
      else open.at(-1)!.isElse = true;
    } else if (marker === "stage" && code === "") open.push({ from, line, isElse: false });
    else {
      const shown = open.some(({ isElse }) => isElse) ? code.replace(/^(\s*)\/\/ ?/, "$1") : code;
      for (let stage = from; stage <= stages; stage += 1)
        if (open.every((block) => (block.isElse ? stage < block.from : stage >= block.from)))
          versions[stage - 1]!.push(shown);
    }
  }
  if (open.length > 0) return refuse(open.at(-1)!.line, "this block has no `// @end`");
  return { ok: true, value: versions.map((lines) => lines.join("\n").replace(/\n{3,}/g, "\n\n")) };
}
