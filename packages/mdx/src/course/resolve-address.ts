/** Finds out where one address of a text leads. */
import { posix } from "node:path";
import { addressMistake, decoded, missingScheme, sitePages } from "../text/addresses.ts";
import { exportedFiles } from "../bibliography/collection.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import {
  hidingReasons,
  isMedium,
  isOutside,
  isPassive,
  publishedName,
  realPathOf,
  reasonToHide,
} from "../files/publishable.ts";
import type { PublishedFile, Target, WrittenAddress } from "../model/addresses.ts";

export type AddressContext = {
  readonly folder: CourseFolder;
  /** The addresses of lessons and labs, by the paths of their texts. */
  readonly pages: ReadonlyMap<string, string>;
  readonly allowedHosts: readonly string[];
  /** The address of the page that shows the text. */
  readonly page: string;
  /** The folder of an MDX lesson, with its slash. Its pictures have addresses below the page, wherever the folder is. */
  readonly home?: string;
};

export type Resolution = Target & {
  readonly published?: PublishedFile;
  readonly mistake?: { readonly message: string; readonly hint: string };
};

export const dead = (message: string, hint: string): Resolution => ({
  url: null,
  mistake: { message, hint },
});

export async function resolveAddress(address: WrittenAddress, around: AddressContext): Promise<Resolution> {
  const { kind, file } = address;
  const url = address.url.trim();
  if (/^(?:[a-z][a-z\d+.-]*:|\/\/)/i.test(url)) return remote(url, kind, around.allowedHosts);
  const [, written = "", rest = ""] = /^([^?#]*)[^#]*(.*)/s.exec(url)!;
  if (written === "")
    return kind === "link"
      ? { url }
      : dead("this picture has no file", "Write its name: `![A ring of nodes](ring.png)`.");

  const { folder, pages } = around;
  const name = decoded(written).replaceAll("\\", "/");
  const from = name.startsWith("/") ? "." : posix.dirname(file.slice(folder.nameOf("").length));
  const path = posix.join(from, name);
  // Courses had texts named `review` before the site had that page, and their links still lead to them.
  const isReserved = sitePages.includes(name) && !name.startsWith("/review/");
  const isPage = (address.isStrict && isReserved) || /^\/(?:$|(?:lessons|labs)\/[^/.]+\/?$)/.test(name);
  const page = isPage
    ? undefined
    : textsAt(path)
        .map((text) => pages.get(text))
        .find(Boolean);
  if (page !== undefined) return { url: page + rest, ...(kind !== "link" && { isLink: true }) };
  for (const spelling of new Set([path, path.normalize("NFC"), path.normalize("NFD")]))
    if (await folder.hasFile(spelling)) return publish(spelling, kind, { name, rest }, around);
  const found = missing(address, name, around.page);
  return address.isMdxTag ? { ...found, url: found.url ?? url } : found;
}

function remote(url: string, kind: WrittenAddress["kind"], allowedHosts: readonly string[]): Resolution {
  if (kind === "link" || (kind === "medium" && url.startsWith("data:image/"))) return { url };
  const secure = url.replace(/^(?:https?:)?\/\//i, "https://");
  if (!secure.startsWith("https://") || !URL.canParse(secure))
    return dead(
      "a page cannot load this address",
      "Write `https://...`, or the path of a file in the course.",
    );
  return allowedHosts.includes(new URL(secure).host) ? { url: secure } : { url, isLink: true };
}

/** The texts that a path may mean. Other tools leave out the ending, or name the folder or the generated page. */
function textsAt(path: string): string[] {
  const stem = path.normalize().replace(/\/$|\.html$/, "");
  const endings = ["", ".md", ".mdx", "/README.md", "/index.md", "/lesson.md", "/lesson.mdx", "/lab.md"];
  return endings.map((ending) => posix.normalize(stem + ending));
}

async function publish(
  path: string,
  kind: WrittenAddress["kind"],
  { name, rest }: { readonly name: string; readonly rest: string },
  { folder, page, home }: AddressContext,
): Promise<Resolution> {
  const isShown = kind === "medium" && isMedium(path);
  const isOwn =
    isShown &&
    home !== undefined &&
    path.startsWith(home) &&
    !isOutside(path.slice(home.length)) &&
    (await reasonToHide(folder, path, home)) === null;
  const reason = isOwn ? null : await reasonToHide(folder, path);
  if (reason !== null)
    return dead(
      `the site does not publish \`${name}\`, which ${hidingReasons[reason]}`,
      reason === "unlisted"
        ? "Add it there, or remove the link."
        : "Remove the link, or put a file for readers into a folder such as `handouts`.",
    );
  if (exportedFiles.includes((await realPathOf(folder, path)).toLowerCase())) return wholeExport(name);
  const address = isOwn
    ? page + publishedName(path.slice(home.length))
    : `/files/${publishedName(path.replace(/(^|\/)\./g, "$1dot-"))}`;
  return {
    url: address + rest,
    published: { path, address },
    ...(kind !== "link" && !isShown && { isLink: true }),
    ...(!isPassive(path) && { download: posix.basename(path) }),
  };
}

const wholeExport = (name: string) =>
  dead(
    `the site does not publish \`${name}\`, which may contain your notes, abstracts and file paths`,
    "Remove the link, or link to a copy without private fields in a folder such as `handouts`.",
  );

/** An address that names no file may still name a page of the site. */
function missing({ url, kind, isStrict, isMdxTag }: WrittenAddress, name: string, page: string): Resolution {
  const isRelative = !name.startsWith("/");
  if ((isStrict || isMdxTag) && !isRelative) return { url }; // the parser has checked a strict one
  const hint = "Correct the path, which begins at the folder of this file.";
  if (kind !== "link") return dead(`there is no picture \`${name}\``, hint);
  const inSite = isRelative && !isStrict ? posix.join(page, url) : url;
  const mistake = addressMistake(inSite, new Set());
  const isAttachment = /\.(?!mdx?$)\w+$/.test(url) && missingScheme(url) === null;
  if (isStrict && !isAttachment) return { url: null, mistake: mistake! };
  // Many repositories have a folder `docs`, and a path into it does not mean our manual.
  const isFile = /\.\w+$/.test(name) || (isRelative && inSite.startsWith("/docs/"));
  return mistake === null && !isFile ? { url: inSite } : dead(`there is no file or page \`${name}\``, hint);
}
