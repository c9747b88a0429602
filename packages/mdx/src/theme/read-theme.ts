/** Reads `theme.json`: the colors, the logo and the fonts of a course. The pictures of its parts complete the theme. */
import type { Asset } from "../files/assets.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import { readText } from "../files/course-texts.ts";
import type { Course, LessonProblem } from "../model/ir.ts";
import { readJson } from "../diagnostics/json.ts";
import { inFileOrder, type Loaded } from "../diagnostics/problem.ts";
import { completeColors, schemes, type Colors, type Scheme } from "./colors.ts";
import { faintColors } from "./faint-colors.ts";
import { readPartPictures, type PartPicture } from "./part-pictures.ts";
import { themeSchema } from "./schema.ts";
import { readThemeFile, type FileKind } from "./theme-file.ts";

const roles = ["text", "interface", "code"] as const;
const faces = ["regular", "italic", "bold", "boldItalic"] as const;

export type ThemeFont = {
  readonly role: (typeof roles)[number];
  readonly face: (typeof faces)[number];
  /** Whether the file contains all weights. */
  readonly isVariable: boolean;
  readonly file: Asset;
};

export type Theme = {
  readonly colors: Readonly<Record<Scheme, Colors>>;
  readonly logo: Asset | null;
  readonly darkLogo: Asset | null;
  readonly icon: Asset | null;
  readonly fonts: readonly ThemeFont[];
  /** By the `picture` of a part in `course.json`. */
  readonly partPictures: ReadonlyMap<string, PartPicture>;
};

/** The theme of a course. Without the file, it has the standard colors and nothing else. */
export async function readTheme(folder: CourseFolder, course: Course): Promise<Loaded<Theme>> {
  const file = folder.nameOf("theme.json");
  const json = await readText(folder, "theme.json");
  if (!json.ok) return json;
  if (json.value === null && (await folder.hasFile("theme/theme.json"))) {
    const words = {
      message: "the theme has no effect in this folder",
      hint: "Move it beside `course.json`.",
    };
    return {
      ok: false,
      problems: [{ file: folder.nameOf("theme/theme.json"), line: 1, column: 1, ...words }],
    };
  }
  const reading = readJson(json.value ?? "{}", themeSchema, { file, name: "the theme" });
  if (!reading.ok) return { ok: false, problems: inFileOrder(reading.problems) };
  const { value, locate } = reading;
  const problems: LessonProblem[] = [];

  const chosen = { light: value.colors?.light ?? {}, dark: value.colors?.dark ?? {} };
  for (const scheme of schemes)
    for (const { name, ...words } of faintColors(chosen, scheme))
      problems.push({ file, ...locate(["colors", scheme, name]), ...words });
  if (value.darkLogo !== undefined && value.logo === undefined) {
    const words = { message: "the theme has `darkLogo` but no `logo`", hint: "Add `logo` for light pages." };
    problems.push({ file, ...locate(["darkLogo"]), ...words });
  }

  async function asset(path: string | undefined, kind: FileKind, keys: readonly string[]) {
    const read = path === undefined ? null : await readThemeFile(folder, path, kind);
    if (read === null || "content" in read) return read;
    problems.push({ file, ...locate(keys), ...read });
    return null;
  }
  const fonts: ThemeFont[] = [];
  for (const role of roles)
    for (const face of faces) {
      const font = value.fonts?.[role];
      const read = await asset(font?.[face], "font", ["fonts", role, face]);
      if (read !== null) fonts.push({ role, face, isVariable: font?.variable === true, file: read });
    }
  const logo = await asset(value.logo, "logo", ["logo"]);
  const darkLogo = await asset(value.darkLogo, "logo", ["darkLogo"]);
  const icon = (await asset(value.icon, "icon", ["icon"])) ?? logo;
  const pictures = await readPartPictures(folder, course);
  if (problems.length > 0 || !pictures.ok)
    return { ok: false, problems: [...inFileOrder(problems), ...(pictures.ok ? [] : pictures.problems)] };
  const colors = { light: completeColors(chosen, "light"), dark: completeColors(chosen, "dark") };
  return { ok: true, value: { colors, logo, darkLogo, icon, fonts, partPictures: pictures.value } };
}
