import anyAscii from "any-ascii";
import { isIndexName, withoutExtension } from "./source/page.ts";

/** A name in any script as Latin words with hyphens. */
export const latinName = (name: string) =>
  anyAscii(name.normalize().replace(/\p{Script=Han}/gu, " $& "))
    .toLowerCase()
    .replace(/['`]/g, "")
    .replace(/[^a-z\d]+/g, "-")
    .slice(0, 80)
    .replace(/^-|-$/g, "");

/** The name itself, or the name with the first free number. */
export function unusedName(name: string, isTaken: (name: string) => boolean): string {
  let unused = name;
  for (let number = 2; isTaken(unused); number++) unused = `${name}-${number}`;
  return unused;
}

/** The slug of a note: its name without a leading number, and with the name of its folder if another lesson has that slug. */
export function slugFor(path: string, taken: ReadonlySet<string>): string {
  const names = withoutExtension(path)
    .split("/")
    .map((name) => latinName(name).replace(/^(?:\d+-)+(?=\d*[a-z])/, ""));
  const [name = "", folder = ""] = new Set(names.slice(0, isIndexName(path) ? -1 : undefined).reverse());
  const slug = (...words: string[]) =>
    words
      .filter(Boolean)
      .join("-")
      .replace(/^(?=\d)/, "lesson-") || "lesson";
  if (!taken.has(slug(name))) return slug(name);
  return unusedName(/^\d/.test(folder) ? slug(name, folder) : slug(folder, name), (each) => taken.has(each));
}
