/** Reads the files that a lesson imports as parts. That happens before the lesson is parsed, because their texts belong to its key in caches. */
import { posix } from "node:path";
import type { CourseFolder } from "../../files/course-folder.ts";
import { readText } from "../../files/course-texts.ts";
import type { Words } from "../../text/markdown-marks.ts";
import { similarFile } from "../../files/similar-file.ts";
import { examSeedFile, isHidden, isOutside, realPathOf } from "../../files/publishable.ts";
import { importKey, isSharedPart, mostUses, type SharedPart, type SharedParts } from "./types.ts";

/** This also matches in listings and comments. The parser uses only the real imports. */
const sourcesIn = (text: string) =>
  [...text.matchAll(/\b(?:from|import)\s*(?:"([^"\n]+)"|'([^'\n]+)')/g)]
    .map(([, double, single]) => double ?? single!)
    .filter(isSharedPart);

export async function loadSharedParts(
  folder: CourseFolder,
  path: string,
  text: string,
): Promise<SharedParts> {
  const parts: Record<string, SharedPart | Words> = {};
  const texts = new Map([[path, text]]);
  for (const [importer, content] of texts)
    for (const source of [...new Set(sourcesIn(content))].slice(0, mostUses)) {
      const target = posix.join(importer, "..", source);
      const part = await loadPart(folder, target, source, importer);
      parts[importKey(folder.nameOf(importer), source)] = part;
      if ("text" in part && texts.size <= mostUses) texts.set(target, part.text);
    }
  return parts;
}

async function loadPart(
  folder: CourseFolder,
  path: string,
  source: string,
  importer: string,
): Promise<SharedPart | Words> {
  const refused = (reason: string) => ({
    message: `a lesson cannot import \`${source}\`, which ${reason}`,
    hint: "Copy it to a folder of the course, such as `shared`.",
  });
  const outside = refused("is outside the folder of the course");
  if (isOutside(path)) return outside;
  if (!(await folder.hasFile(path))) {
    const meant = await similarFile(folder, path);
    const hint =
      meant === null
        ? "Create it, or correct the path, which begins in the folder of this file."
        : `Did you mean \`${posix.relative(posix.dirname(importer), meant).replace(/^(?!\.\.\/)/, "./")}\`?`;
    return { message: `there is no file \`${source}\``, hint };
  }
  const real = await realPathOf(folder, path);
  if (isOutside(real)) return outside;
  if ([path, real].some(isHidden)) return refused("is hidden or installed");
  if (await folder.hasFile(posix.join(real, "..", examSeedFile))) return refused("belongs to an exam");
  const text = await readText(folder, path);
  if (text.ok) return { file: folder.nameOf(path), text: text.value ?? "" };
  const { message, hint } = text.problems[0]!;
  return { message: `\`${source}\` cannot be read: ${message}`, hint };
}
