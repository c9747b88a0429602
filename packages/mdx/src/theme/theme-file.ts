/** Reads a picture or a font of a theme. The content tells its format, because a failed download has the right name too. */
import { posix } from "node:path";
import { assetOf, type Asset } from "../files/assets.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import { decodeLossily } from "../files/encodings.ts";
import type { LessonProblem } from "../model/ir.ts";
import { similarFile } from "../files/similar-file.ts";

/** The formats, each with its first bytes in hexadecimal. SVG has no fixed beginning. */
const kinds = {
  logo: { named: "an SVG, PNG or JPEG picture", formats: { png: "89504e47", jpg: "ffd8ff" } },
  icon: {
    named: "an SVG, PNG, JPEG or ICO picture",
    formats: { png: "89504e47", jpg: "ffd8ff", ico: "00000100" },
  },
  font: {
    named: "a WOFF2, WOFF, TTF or OTF font",
    formats: { woff2: "774f4632", woff: "774f4646", ttf: "00010000", otf: "4f54544f" },
  },
};
export type FileKind = keyof typeof kinds;

export const themePath = (written: string): string => posix.normalize(written.replaceAll("\\", "/"));

/** `namedIn` is the file that contains the path. */
export async function readThemeFile(
  folder: CourseFolder,
  written: string,
  kind: FileKind,
  namedIn = "theme.json",
): Promise<Asset | Pick<LessonProblem, "message" | "hint">> {
  const copy = `Copy the file into the course, and write its path from the folder of \`${namedIn}\`.`;
  if (/^(?:https?:)?\/\//i.test(written))
    return { message: "a page cannot load files from other sites", hint: copy };
  const path = themePath(written);
  const bytes = await folder.read(path);
  if (bytes === null) {
    const meant = await similarFile(folder, path);
    return {
      message: `there is no file \`${written}\``,
      hint: meant === null ? copy : `Did you mean \`${meant}\`?`,
    };
  }
  const { named, formats } = kinds[kind];
  const beginning = Buffer.from(bytes.subarray(0, 4)).toString("hex");
  const [ending] = Object.entries(formats).find(([, mark]) => beginning.startsWith(mark)) ?? [];
  if (ending !== undefined) return assetOf(bytes, ending);
  const root = kind === "font" ? "" : rootTag(bytes);
  if (!root.startsWith("<svg"))
    return {
      message: `the content of \`${written}\` is not ${named}`,
      hint: "Save or download it in one of these formats.",
    };
  if (/\sxmlns\s*=/.test(root)) return assetOf(bytes, "svg");
  return {
    message: `browsers do not show \`${written}\`, because it has no namespace`,
    hint: 'Add `xmlns="http://www.w3.org/2000/svg"` to its `<svg>` tag.',
  };
}

/** The first tag of an XML file; empty if there is none. */
function rootTag(bytes: Uint8Array): string {
  const text = decodeLossily(bytes);
  return /<[a-z][^<>]*>/i.exec(text.replace(/<!--[^]*?-->/g, ""))?.[0] ?? "";
}
