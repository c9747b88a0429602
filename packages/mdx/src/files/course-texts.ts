/** Reads the text files of a course. */
import type { CourseFolder } from "./course-folder.ts";
import { decodeText } from "./decode-text.ts";
import type { Loaded } from "../diagnostics/problem.ts";

/** The text of a file; null if there is no such file. */
export async function readText(
  folder: Pick<CourseFolder, "nameOf" | "read">,
  path: string,
): Promise<Loaded<string | null>> {
  const bytes = await folder.read(path);
  return bytes === null ? { ok: true, value: null } : decodeText(bytes, folder.nameOf(path));
}

/**
 * The texts of all files in a folder and its subfolders, by their paths in the course, without those that editors and systems
 * leave there. The content of a file that is neither code nor Markdown does not matter: no exercise uses such a file.
 */
export async function readTexts(
  folder: CourseFolder,
  path: string,
): Promise<Loaded<Readonly<Record<string, string>>>> {
  const files = (await folder.list(path)).filter((file) => !isLeftover(file));
  const contents = await Promise.all(
    files.map(async (file) => (/\.(?:ts|md)$/.test(file) ? folder.read(file) : new Uint8Array())),
  );
  const texts: Record<string, string> = {};
  const problems = [];
  for (const [index, file] of files.entries()) {
    const bytes = contents[index];
    if (!bytes) continue;
    const text = decodeText(bytes, folder.nameOf(file));
    if (text.ok) texts[file] = text.value;
    else problems.push(...text.problems);
  }
  return problems.length === 0 ? { ok: true, value: texts } : { ok: false, problems };
}

/** Files that editors, systems and synchronized folders leave beside others, such as `start.ts~` and `Thumbs.db`. */
const leftovers = [
  /(?:^|\/)\./, // .DS_Store, .start.ts.swp, .git/
  /~$|(?:^|\/)~\$/, // start.ts~, ~$hints.docx
  /(?:^|\/)#[^/]*#$/, // #start.ts#, of Emacs
  /(?:^|\/)4913$/, // Vim tries with this file whether it can write
  /___jb_\w+___$/, // start.ts___jb_tmp___, of JetBrains
  /\.(?:bak|orig|rej|old|tmp|temp|swp|swo)$/i,
  /(?:^|\/)(?:(?:eh)?thumbs\.db|desktop\.ini|icon\r|__MACOSX\/.*)$/i,
];
const isLeftover = (file: string) => leftovers.some((pattern) => pattern.test(file));
