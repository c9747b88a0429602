/** Checks the links between the pages of the manual. */
import { posix } from "node:path";
import type { File } from "../workspace.ts";
import { pagesOf, proseOf, withoutBlocks } from "./pages.ts";

/** The target of a link or picture is a file or folder of the workspace, and its anchor is a heading. Links to other sites are not checked. */
export function linkProblems(files: readonly File[]): string[] {
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const folders = new Set(files.flatMap(({ path }) => foldersAbove(path)));
  return pagesOf(files).flatMap(({ path, text }) =>
    linksIn(text).flatMap((link) => {
      // A lab is a page of the site, like a lesson: its links are addresses, not files.
      if (path.startsWith("content/labs/") && link.startsWith("/")) return [];
      const [to = "", anchor] = link.split("#");
      const target = to === "" ? path : posix.join(posix.dirname(path), to).replace(/\/$/, "");
      if (!texts.has(target) && !folders.has(target))
        return [`${path}: the link "${link}" names a file that does not exist`];
      if (anchor === undefined || anchorsIn(texts.get(target) ?? "").has(anchor)) return [];
      return [`${path}: the link "${link}" names a heading that does not exist`];
    }),
  );
}

const linksIn = (text: string): readonly string[] =>
  [...proseOf(text).matchAll(/\]\(<?([^\s)>]+)>?(?: "[^"]*")?\)|\bsrc="([^"]+)"/g)]
    .map(([, link, source]) => link ?? source ?? "")
    .filter((link) => !/^[a-z]+:/.test(link));

/** The anchors that GitHub creates for the headings of a page. It adds a number to a repeated one. */
export function anchorsIn(text: string): ReadonlySet<string> {
  const found = new Set<string>();
  for (const [, heading = ""] of withoutBlocks(text).matchAll(/^#+ (.+)$/gm)) {
    const words = heading.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1").toLowerCase();
    const anchor = words.replaceAll(/[^\p{L}\p{N}\s_-]/gu, "").replaceAll(/\s/g, "-");
    let name = anchor;
    let count = 0;
    while (found.has(name)) name = `${anchor}-${(count += 1)}`;
    found.add(name);
  }
  return found;
}

function foldersAbove(path: string): string[] {
  const parts = path.split("/");
  return parts.map((_, length) => (length === 0 ? "." : parts.slice(0, length).join("/")));
}
