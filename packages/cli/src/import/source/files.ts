/** The files that an import may read. Everything else on the machine is out of reach, whatever a note refers to. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { isAbsolute, join, posix, relative, sep } from "node:path";
import { decodeText } from "@lightcone/lessons/decode-text";
import { recordName } from "../copies.ts";
import type { Notice } from "../report.ts";

const maxTextBytes = 2_000_000;
const maxFiles = 100_000;

export type Files = {
  /** From the root of the notes, with slashes. */
  readonly paths: ReadonlySet<string>;
  /** Null if there is no such file, or if it is not text. */
  readonly text: (path: string) => string | null;
};

export const pathFrom = (folder: string, path: string) => relative(folder, path).split(sep).join("/");
export const isInside = (folder: string, path: string) =>
  !/^\.\.(?:\/|$)/.test(pathFrom(folder, path)) && !isAbsolute(relative(folder, path));

const hidden =
  /(?:^|\/)(?:\.(?!(?:gitbook|attachments|assets|gitignore|gitbook\.yaml)(?:\/|$))|(?:node_modules|_site|_build|_book|_freeze|site-packages)(?:\/|$))/;

/** `excluded` are the files and folders that belong to the course. */
export function listFiles(root: string, excluded: readonly string[], notices: Notice[]): Files {
  const paths = new Set<string>();
  const skipped = new Set(excluded);
  function visit(folder: string, isLinked: boolean) {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      const file = posix.join(folder, entry.name);
      const path = join(root, file);
      if (hidden.test(file) || skipped.has(path)) continue;
      const isLink = entry.isSymbolicLink();
      if (isLink && (isLinked || !canFollow(path))) {
        notices.push({
          file,
          message:
            "this symbolic link is broken, circular or leads out of the notes. Put a copy in its place.",
        });
        continue;
      }
      const kind = isLink ? statSync(path) : entry;
      if (kind.isFile()) paths.add(file);
      else if (kind.isDirectory() && !existsSync(join(path, recordName))) visit(file, isLinked || isLink);
      if (paths.size > maxFiles)
        throw new Error(`${root} has more than ${maxFiles} files. Choose the folder with the notes.`);
    }
  }
  function canFollow(link: string) {
    if (!existsSync(link)) return false;
    const target = realpathSync(link);
    const isOfCourse = excluded.some((path) => isInside(path, target) || isInside(target, path));
    return (
      isInside(root, target) && !isInside(target, link) && !hidden.test(pathFrom(root, target)) && !isOfCourse
    );
  }
  function read(file: string): string | null {
    if (statSync(join(root, file)).size > maxTextBytes) {
      notices.push({
        file,
        isFailure: true,
        message: "this file is larger than 2 MB, so it was not read. Split it.",
      });
      return null;
    }
    const text = decodeText(readFileSync(join(root, file)), file);
    if (text.ok) return text.value;
    for (const { line, message, hint } of text.problems)
      notices.push({ file, line, isFailure: true, message: `${message}. ${hint}` });
    return null;
  }
  visit("", false);
  const texts = new Map<string, string | null>();
  return {
    paths,
    text(path) {
      if (paths.has(path) && !texts.has(path)) texts.set(path, read(path));
      return texts.get(path) ?? null;
    },
  };
}
