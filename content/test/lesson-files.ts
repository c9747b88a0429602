/** Lists the files of all lessons, and of the opening. */
import { readdirSync } from "node:fs";
import { join } from "node:path";

export const content = join(import.meta.dirname, "..");

/** The paths of everything below a folder, relative to `content`. */
export const filesIn = (folder: string): string[] =>
  readdirSync(join(content, folder), { recursive: true, encoding: "utf8" }).map((path) => join(folder, path));

export const lessonFiles = ["opening", "lessons"].flatMap(filesIn);
