/** Checks the links and paths in the manual, for the repository and for the package. */
import { posix } from "node:path";
import type { File } from "../workspace.ts";
import { pagesOf, proseOf, spansOf, withoutBlocks } from "./pages.ts";

/**
 * The target of a link or picture is a file or folder of the workspace, and its anchor is a heading. A page of the package links only
 * to files of the package. Links to other sites are not checked.
 */
export function linkProblems(files: readonly File[]): string[] {
  const texts = new Map(files.map(({ path, text }) => [path, text]));
  const folders = new Set(files.flatMap(({ path }) => foldersAbove(path)));
  const isShipped = shippedIn(files);
  return pagesOf(files).flatMap(({ path, text }) =>
    linksIn(text).flatMap((link) => {
      // A lab is a page of the site, like a lesson: its links are addresses, not files.
      if (path.startsWith("content/labs/") && link.startsWith("/")) return [];
      const [to = "", anchor] = link.split("#");
      const target = to === "" ? path : posix.join(posix.dirname(path), to).replace(/\/$/, "");
      if (!texts.has(target) && !folders.has(target))
        return [`${path}: the link "${link}" names a file that does not exist`];
      if (isShipped(path) && !isShipped(target))
        return [
          `${path}: the link "${link}" leaves the package; link to a guide, or name the path in backticks`,
        ];
      if (anchor === undefined || anchorsIn(texts.get(target) ?? "").has(anchor)) return [];
      return [`${path}: the link "${link}" names a heading that does not exist`];
    }),
  );
}

/** Each path of the repository that a page of the package names in backticks exists. `*` and words such as `NAME` are placeholders. */
export function sourcePathProblems(files: readonly File[]): string[] {
  const isShipped = shippedIn(files);
  const exists = (named: string) => {
    const pattern = patternOf(named.replaceAll(/\b(?:NAME|SLUG|ID)\b/g, "*"));
    return files.some(({ path }) => pattern.test(path));
  };
  return pagesOf(files)
    .filter(({ path }) => isShipped(path))
    .flatMap(({ path, text }) =>
      spansOf(text)
        .filter(
          (span) => /^(?:apps|content|docs|packages)\/\S+$/.test(span) && !isBuilt(span) && !exists(span),
        )
        .map((span) => `${path}: the path \`${span}\` does not exist`),
    );
}

/** Git does not know the outputs of a build. */
const isBuilt = (path: string) => /\/(?:dist|out)(?:\/|$)/.test(path);

/** Whether a path is in the package. npm adds three files to those that the manifest lists. */
function shippedIn(files: readonly File[]): (path: string) => boolean {
  const manifest = files.find(({ path }) => path === "package.json")!;
  const { files: listed } = JSON.parse(manifest.text) as { files: string[] };
  const patterns = [...listed, "package.json", "README.md", "LICENSE"].map(patternOf);
  return (path) => patterns.some((pattern) => pattern.test(path));
}

/** Matches a path and everything below it. A star stands for any text within one name. */
function patternOf(path: string): RegExp {
  const escaped = path.replace(/\/$/, "").replaceAll(/[^\w*]/g, "\\$&");
  return new RegExp(`^${escaped.replaceAll("*", "[^/]*")}(?:/|$)`);
}

const linksIn = (text: string): readonly string[] =>
  [
    ...proseOf(text).matchAll(
      /\]\(<?([^\s)>]+)>?(?: "[^"]*")?\)|\b(?:src|href)="([^"]+)"|^\[[^\]^]+\]: +(\S+)/gm,
    ),
  ]
    .map(([, link, attribute, definition]) => link ?? attribute ?? definition ?? "")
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
