import { posix } from "node:path";
import type { File } from "../workspace.ts";

/** An area must be in the catalog. Each of its keys must be in quotes in some folder whose code names the area. */
export function messageProblems(files: readonly File[]): string[] {
  const sources = files.filter(({ path }) => /(?<!\.test)\.tsx?$/.test(path));
  const catalog = sources.find(({ path }) => path.endsWith("/translations/catalog.ts"))?.text ?? "";
  const code = sources.filter(({ path }) => !/^packages\/(?:base|mdx\/src\/translations)\//.test(path));
  return sources
    .filter(({ path }) => path.startsWith("packages/base/src/messages/"))
    .flatMap(({ path, text }) => {
      const area = /export const (\w+)/.exec(text)![1]!;
      if (!new RegExp(`\\b${area}\\b`).test(catalog))
        return `${path} is not in the catalog: add it to catalog.ts.`;
      // The translator of a composed area is passed around with the scene.
      const scopeOf = text.includes("isComposed: true") ? packageOf : folderOf;
      const folders = new Set(code.filter((file) => usesArea(file, area)).map(scopeOf));
      const users = code.filter((file) => folders.has(scopeOf(file)));
      return (text.match(/(?<=^ {4})\w+(?=:)/gm) ?? [])
        .filter((key) => !users.some((file) => file.text.includes(`"${key}"`)))
        .map((key) => `${path}: no code uses the message "${key}". Remove it, or write its key in quotes.`);
    });
}

/** A phrase is a message of scenes, although its file does not name that area. */
const usesArea = ({ text }: File, area: string) =>
  text.includes(area) || (area === "sceneMessages" && /\bPhrased?\b/.test(text));

const packageOf = ({ path }: File) => path.split("/src/")[0]!;
const folderOf = ({ path }: File) => posix.dirname(path);
