/** The files that an import may read. Everything else on the machine is out of reach, whatever a note refers to. */
import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  statSync,
} from "node:fs";
import { isAbsolute, join, posix, relative, sep } from "node:path";
import { decodeText } from "@lightcone/mdx/load";
import { recordName } from "../copies.ts";
import type { Notice } from "../report.ts";

/** A notebook contains its pictures. */
const megabytesOf = (file: string) => (/\.ipynb$/i.test(file) ? 50 : 2);
const maxFiles = 100_000;

export type Files = {
  /** From the root of the notes, with slashes. */
  readonly paths: ReadonlySet<string>;
  /** Null if there is no such file, or if it is not text. */
  readonly text: (path: string) => string | null;
  /** The same for a file that is only searched, without a notice if it cannot be read. */
  readonly quietText: (path: string) => string | null;
  readonly bytes: (path: string) => Buffer;
  /** The ending that a picture should have, by its first bytes; empty for any other file. */
  readonly pictureEnding: (path: string) => string;
};

export const pathFrom = (folder: string, path: string) => relative(folder, path).split(sep).join("/");
export const isInside = (folder: string, path: string) =>
  !/^\.\.(?:\/|$)/.test(pathFrom(folder, path)) && !isAbsolute(relative(folder, path));

const hidden =
  /(?:^|\/)(?:\.(?!(?:gitbook|attachments|assets|gitignore|gitbook\.yaml|meta\.yml)(?:\/|$))|(?:node_modules|_site|_build|_book|_freeze|site-packages)(?:\/|$))/;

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
          kind: "skipped",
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
  function read(file: string, notices: Notice[]): string | null {
    if (statSync(join(root, file)).size > megabytesOf(file) * 1e6) {
      notices.push({
        file,
        isFailure: true,
        message: `this file is larger than ${megabytesOf(file)} MB, so it was not read. Split it.`,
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
      if (paths.has(path) && !texts.has(path)) texts.set(path, read(path, notices));
      return texts.get(path) ?? null;
    },
    quietText: (path) => (paths.has(path) ? read(path, []) : null),
    bytes: (path) => readFileSync(join(root, path)),
    pictureEnding: (path) => pictureEnding(join(root, path)),
  };
}

const signatures = { ".png": "89504e47", ".jpg": "ffd8ff", ".gif": "47494638" };

function pictureEnding(path: string): string {
  const start = Buffer.alloc(4);
  const file = openSync(path, "r");
  readSync(file, start);
  closeSync(file);
  return Object.entries(signatures).find(([, bytes]) => start.toString("hex").startsWith(bytes))?.[0] ?? "";
}
