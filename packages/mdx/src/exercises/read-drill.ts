import { maskCommentsAndLiterals } from "@lightcone/cells";
import { hashText } from "@lightcone/cells/exercises";
import { didYouMean } from "../diagnostics/nearest.ts";
import type { ExerciseFiles } from "../model/exercises.ts";
import { drillSchema, readBySchema } from "./schemas.ts";
import type { MdxElement } from "../text/elements.ts";
import type { LessonDrill, LessonProblem } from "../model/ir.ts";

/** The page has no parser when it runs a drill, so `drillCell` replaces the first match of the same pattern. */
const defaultExport = /^[ \t]*export default\b/m;

/** Reads a `<Drill>` and its file. */
export function readDrill(
  node: MdxElement,
  lesson: { readonly file: string; readonly files: ExerciseFiles },
  section: string | null,
): { readonly drill: LessonDrill | null; readonly problems: readonly LessonProblem[] } {
  const { line, column } = node.position!.start;
  const { sound, problems: inAttributes } = readBySchema(node, drillSchema, lesson.file);
  const problems = [...inAttributes];
  const place = { file: lesson.file, line, column };
  const refuse = (message: string, hint: string, at = place) => ({
    drill: null,
    problems: [...problems, { ...at, message, hint }],
  });
  if (node.children.length > 0)
    problems.push({ ...place, message: "`Drill` cannot have any content", hint: "Close its tag with `/>`." });
  if (sound.id === undefined) return { drill: null, problems };

  const { id, title = id[0]!.toUpperCase() + id.slice(1).replaceAll("-", " ") } = sound;
  const path = `drills/${id}.ts`;
  const source = lesson.files[path]?.replace(/\r\n?/g, "\n");
  if (source === undefined)
    return refuse(
      `this drill has no file \`${path}\``,
      `${didYouMean(path, Object.keys(lesson.files))}Put the file beside the lesson. \`lightcone new drill\` writes a start.`,
    );
  const file = lesson.file.replace(/[^/]+$/, path);
  const exportAt = maskCommentsAndLiterals(source).search(defaultExport);
  const firstAt = source.search(defaultExport);
  if (exportAt === -1 || firstAt === -1)
    return refuse("this file exports no drill", "Begin a line with `export default defineDrill(`.", {
      file,
      line: 1,
      column: 1,
    });
  if (firstAt !== exportAt)
    return refuse(
      "this line of a comment or a string would be taken for the drill's export",
      "Remove the line, or begin it with something other than `export default`.",
      { file, line: source.slice(0, firstAt).split("\n").length, column: 1 },
    );
  return {
    drill: { id, title, file, source, hash: hashText(source.trim()), section, position: { line, column } },
    problems,
  };
}
