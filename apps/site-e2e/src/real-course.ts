/**
 * What the tests of the real lessons share. LIGHTCONE_E2E_LESSONS is a list of slugs with commas between them. Without it, the tests
 * visit all lessons.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { test as base } from "./course.ts";
import { type Site, withRealCourse } from "./sites.ts";

const content = fileURLToPath(new URL("../../../content", import.meta.url));

type Lesson = { readonly slug: string; readonly path: string };
type Part = { readonly id?: string; readonly lessons: readonly Lesson[]; readonly ending?: object };
type Table = { readonly parts: readonly Part[] };

export const test = base.extend<object, { site: Site }>({
  site: [async ({}, use) => withRealCourse(use), { scope: "worker" }],
});

const { parts } = JSON.parse(readFileSync(join(content, "course.json"), "utf8")) as Table;
const chosen = process.env["LIGHTCONE_E2E_LESSONS"]?.split(",");

const withFolder = ({ slug, path }: Lesson) => ({ slug, folder: join(content, dirname(path)) });

/** The chosen lessons, each with its folder. */
export const lessons = parts
  .flatMap((part) => part.lessons)
  .filter(({ slug }) => chosen?.includes(slug) ?? true)
  .map(withFolder);

/** The parts that end in a finale, with all their lessons, whether they are chosen or not. */
export const courses = parts
  .filter(({ ending }) => ending !== undefined)
  .map((part) => ({ id: part.id!, lessons: part.lessons.map(withFolder) }));
