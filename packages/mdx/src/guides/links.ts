/** The links and pictures of guides. They are written as paths in the repository. */
import { posix } from "node:path";
import { visit } from "unist-util-visit";
import type { CourseFolder } from "../files/course-folder.ts";
import { didYouMean } from "../diagnostics/nearest.ts";
import { asWarning } from "../diagnostics/problem.ts";
import { type Asset, assetOf } from "../files/assets.ts";
import { type Target, targetKey } from "../model/addresses.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";
import { pictureSize } from "./picture-size.ts";

/** A page below `/docs/`, and an anchor in it, which may be empty. */
export type Place = { readonly slug: string; readonly anchor: string };

/** The changelog is a page of the manual, but its file is beside the folder `docs`. */
export const changelog = { slug: "changelog", path: "../CHANGELOG.md" };

/** Null unless the address names a guide, the changelog or the README of a protocol. */
function placeOf(url: string): Place | null {
  const [path = "", anchor = ""] = url.split("#");
  if (path === changelog.path) return { slug: changelog.slug, anchor };
  const guide = /^(?:\.\/|docs\/)?([\w-]+)\.md$/.exec(path)?.[1];
  if (guide !== undefined) return { slug: guide, anchor };
  const protocol = /^\.\.\/packages\/protocols\/src\/([\w-]+)\/README\.md$/.exec(path)?.[1];
  // The reference of a protocol does not have the headings of its README.
  return protocol === undefined ? null : { slug: `protocols/${protocol}`, anchor: "" };
}

const pictureAsset = (path: string, content: Uint8Array) => assetOf(content, posix.extname(path).slice(1));

/** The pictures whose paths occur in these texts. */
export async function picturesIn(texts: readonly string[], folder: CourseFolder): Promise<Asset[]> {
  const pictures = (await folder.list("")).filter((path) => /\.(?:webp|png|gif)$/i.test(path));
  const named = pictures.filter((path) => texts.some((text) => text.includes(path)));
  return Promise.all(named.map(async (path) => pictureAsset(path, (await folder.read(path))!)));
}

/** Finds the address in the site for each link and picture, and gives the pictures their sizes. A dead one gets a warning. */
export async function linkGuide(lesson: LessonIR, folder: CourseFolder, pathOf: (place: Place) => string) {
  async function publish(url: string): Promise<string | null> {
    const content = url.includes("..") ? null : await folder.read(url);
    const size = content && pictureSize(content);
    if (content === null || size === null) return null;
    visit(lesson.tree!, "image", (node) => {
      if (node.url === url) node.data = { hProperties: { ...size } };
    });
    return `/assets/${pictureAsset(url, content).name}`;
  }

  const targets: Record<string, Target> = {};
  const warnings = [...(lesson.warnings ?? [])];
  for (const address of lesson.addresses) {
    const { file, position, kind, url: written } = address;
    if (kind === "link" && /^(?:https:\/\/|#)/.test(written)) continue;
    const place = placeOf(written);
    const url = place === null ? await publish(written) : pathOf(place);
    targets[targetKey(address)] = { url };
    const warn = (message: string, hint: string) =>
      warnings.push(asWarning({ file, ...position, message, hint }));
    if (url === null)
      warn(
        `the site does not have \`${written}\``,
        "Name a guide, a WebP, PNG or GIF file in docs, the README of a protocol, or an https page.",
      );
    if (address.lacksDescription) warn("this picture has no description", "Write it in the brackets.");
  }
  return { ...lesson, targets, warnings };
}

/** The links of a guide to pages or anchors that do not exist. `pages` has the anchors of each page, by its slug. */
export function brokenLinks(
  { addresses }: LessonIR,
  pages: ReadonlyMap<string, readonly string[]>,
): LessonProblem[] {
  return addresses.flatMap(({ url, file, position }) => {
    const place = placeOf(url);
    if (place === null) return [];
    const anchors = pages.get(place.slug);
    if (anchors && (place.anchor === "" || anchors.includes(place.anchor))) return [];
    const guess = anchors ? didYouMean(place.anchor, anchors) : didYouMean(place.slug, [...pages.keys()]);
    return {
      file,
      ...position,
      message: `the manual does not have \`${url}\``,
      hint: `${guess}Correct the link.`,
    };
  });
}
