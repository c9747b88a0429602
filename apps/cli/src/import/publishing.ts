/** Remembers which doubtful pages are public, because the author said so or because an earlier import published them. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import ignore from "ignore";
import { hashOf, type ImportRecord } from "./copies.ts";
import { isOn } from "./privacy/words.ts";
import { splitFrontMatter } from "./source/page.ts";

/** The copy of a note in the course, before this import. */
export type Earlier = {
  readonly text: string;
  readonly isPublic: boolean;
  /** The author has published the draft, and has changed nothing else. */
  readonly isOnlyPublished: boolean;
};

export function earlierCopy(folder: string, path: string, { files }: ImportRecord): Earlier | null {
  if (!existsSync(join(folder, path))) return null;
  const text = readFileSync(join(folder, path), "utf8")
    .replace(/^\uFEFF/, "")
    .replaceAll("\r\n", "\n");
  const isPublic = !isOn(splitFrontMatter(text).data["draft"]);
  return {
    text,
    isPublic,
    isOnlyPublished: isPublic && hashOf(path, Buffer.from(asDraft(text))) === files[path],
  };
}

/** The text as an import wrote it, before the author removed `draft: true` or made it false. */
function asDraft(text: string): string {
  const [whole, head = ""] = /^---\n((?:.*\n)*?)---\n/.exec(text) ?? [];
  const body = text.slice(whole?.length ?? 0).replace(/^\n+/, "");
  return `---\n${head.replace(/^(?:draft:.*)?\n/gm, "")}draft: true\n---\n\n${body}`;
}

/** Tests paths against the values of `--publish`: files, folders and patterns, from the folder of the notes. */
export function publishMatcher(pattern: string): (path: string) => boolean {
  const plain = posix.join("/", pattern.replaceAll("\\", "/"), ".").replace(/(?<=.)\/$/, "");
  if (plain === "/") return () => true;
  const rules = ignore().add(pattern.startsWith("*") ? pattern : plain);
  return (path) => `/${path}` === plain || rules.ignores(path);
}
