/** Which files of a course a text may publish by naming them, and under which names. */
import { posix } from "node:path";
import type { CourseFolder } from "./course-folder.ts";

const mostMegabytes = 200;

/** This file marks the folder of an exam. No text can publish anything from there. */
export const examSeedFile = "exam-seed.txt";

/** The folder with the secret of `grade`, which no text can publish either. */
export const gradingSecretFolder = "grading-secret";

const media =
  /\.(?:apng|avif|bmp|gif|ico|jfif|jpe?g|png|svg|webp|m4v|mov|mp4|ogv|webm|flac|m4a|mp3|og[ag]|opus|wav|vtt)$/i;
const documents =
  /\.(?:pdf|e?ps|epub|rtf|docx?|pp[st]x?|xlsx?|od[pst]|key|tiff?|7z|bz2|tgz|jar|rar|tar|xz|zip)$/i;
const texts =
  /\.(?:txt|[ct]sv|jsonl?|edn|log|ya?ml|toml|ipynb|tex|bib|tla|cfg|proto|sql|[ch]|cc|[ch]pp|cs|clj|erl|exs?|go|hs|java|kt|ml|py|r|rb|rs|scala|sh|ts)$/i;

/** Whether a page can show the file. Browsers recognize a picture without an ending. */
export const isMedium = (path: string): boolean => media.test(path) || posix.extname(path) === "";

/** Whether no browser runs scripts in a file with this ending. The site disarms SVG files when it serves them. */
export const isPassive = (path: string): boolean => [media, documents, texts].some((kind) => kind.test(path));

/** A path as a part of an address. Hosts disagree about reserved characters, so `~` and their codes replace them. */
export function publishedName(path: string): string {
  const code = (character: string) => `~${character.charCodeAt(0).toString(16)}`;
  const plain = path.replace(/[~#$%&'"*+,:;<=>?@\\|]/g, code);
  const ending = /\.gz$/i.test(path) ? "bin" : "txt"; // servers take a `.gz` file for a copy that the browser should unpack
  return encodeURI(isPassive(path) ? plain : `${plain.replace(/\.(?!.*\/)/g, code)}.${ending}`);
}

export const isOutside = (path: string): boolean => /^(?:\.\.(?:\/|$)|\/|[a-z]:\/)/i.test(path);

export const isHidden = (path: string): boolean =>
  /(?:^|\/)(?:\.(?!(?:gitbook\/assets|attachments)\/)|node_modules\/)/i.test(path);

/** The path of an existing file from the folder `root`, without symbolic links. */
export async function realPathOf(folder: CourseFolder, path: string, root = ""): Promise<string> {
  const [file, top] = await Promise.all([folder.locate(path), folder.locate(root)]);
  return posix.relative(top!.realPath, file!.realPath);
}

/**
 * Why a file must stay private; null if it may be published. A symbolic link counts as the file that it
 * leads to. The file must be below the folder `root`.
 */
export async function reasonToHide(
  folder: CourseFolder,
  path: string,
  root = "",
): Promise<keyof typeof hidingReasons | null> {
  const inside = await realPathOf(folder, path, root);
  const both = [inside, path.slice(root.length)];
  if (both.some(isOutside)) return "outside";
  if (both.some(isHidden)) return "hidden";
  if (/\.(?:mdx?|markdown)\b[^/]*$/i.test(inside) && !/\.(?:pdf|png|svg|jpe?g)$/i.test(inside))
    return "unlisted";
  if (/^course\.json|(?:^|\/)recorded\/.*\.json$/i.test(inside) || (await isAnswer(folder, root + inside)))
    return "answers";
  if (await folder.hasFile(posix.join(root + inside, "..", examSeedFile))) return "exam";
  if (inside.split("/").includes(gradingSecretFolder)) return "secret";
  return (await folder.locate(path))!.bytes > mostMegabytes * 1e6 ? "large" : null;
}

/** Why a component cannot import a file; null if it can. Code may come from anywhere, and may read the table of contents. */
export async function reasonNotToBundle(
  folder: CourseFolder,
  path: string,
): Promise<keyof typeof hidingReasons | null> {
  if (path === "course.json") return null;
  const reason = await reasonToHide(folder, path);
  if (reason === "hidden") return posix.basename(path).startsWith(".") ? reason : null;
  return reason === "outside" || reason === "unlisted" || reason === "large" ? null : reason;
}

/** Each reason as the end of a sentence about the file. */
export const hidingReasons = {
  outside: "is outside the folder of the course",
  hidden: "is hidden or installed",
  unlisted: "is not a lesson of course.json",
  answers: "may give away answers",
  exam: "belongs to an exam",
  secret: "belongs to the secret of grading",
  large: `is larger than ${mostMegabytes} MB`,
};

/** Recognizes exercises, repairs and labs by their files, so that those of drafts and of unlisted lessons are safe too. */
async function isAnswer(folder: CourseFolder, path: string): Promise<boolean> {
  for (const { index } of path.matchAll(/\//g)) {
    const home = path.slice(0, index + 1);
    const name = path.slice(index + 1);
    if (name === "start.ts" || name.startsWith("supplied/")) continue;
    if (name === "accepted-mutants.txt") return true;
    if (!/\.[cm]?[jt]s\b|solution/i.test(name)) continue;
    if ((await folder.hasFile(`${home}start.ts`)) && (await folder.hasFile(`${home}solution.ts`)))
      return true;
    if (
      /(?:^|\/)(?:exercises|repairs)\/[^/]+\/$/.test(home) &&
      /^(?:solution|final-test|right-|wrong-).*\.ts/.test(name)
    )
      return true;
  }
  return false;
}
