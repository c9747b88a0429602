/** The reasons to hold back a page, from its name, its front matter and its site. Each continues "a draft, because". */
import { basename, posix } from "node:path";
import type { ConvertedFiles } from "../formats/converted.ts";
import { isIndexName, type Page } from "../source/page.ts";
import type { Project, Tool } from "../source/project.ts";
import { asData, asTexts, type Data } from "../source/yaml.ts";
import { gradingDoubtsInText } from "./grading-tools.ts";
import { hasHidingClass } from "./hidden-html.ts";
import { maskCode } from "./mask.ts";
import { entriesIn, isOff, isOn, namesSolution, namesSubmissions, privateKindOf } from "./words.ts";

type Around = {
  readonly files: ConvertedFiles;
  readonly project: Project;
  /** The folder that the author has named, with a slash. */
  readonly prefix: string;
  /** The files in the table of contents. */
  readonly listed: ReadonlyMap<string, unknown>;
};

export function doubtFinder(
  pages: readonly Page[],
  { files, project, prefix, listed }: Around,
): (page: Page) => string[] {
  const optInKey =
    pages.map(({ data }) => optInKeyOf(data)).find(Boolean) ?? (project.needsOptIn ? "publish" : undefined);
  // Hugo passes these settings to all pages below a folder's first one.
  const cascades = pages.flatMap(({ file, data }) =>
    [data["cascade"] ?? (isOn(data["headless"]) && isIndexName(file) ? { headless: true } : [])]
      .flat()
      .map((values) => ({ folder: file.replace(/[^/]+$/, ""), values: asData(values) })),
  );
  return (page) => {
    const { file, tool } = page;
    const inherited = cascades.filter(({ folder }) => file.startsWith(folder)).map(({ values }) => values);
    const data: Data = Object.assign({}, ...project.defaultsOf(file), ...inherited, page.data);
    const folders = [basename(project.root), ...file.split("/").slice(0, -1)];
    const isSourceOnly = /\.tex$/i.test(file) && project.tool !== null && !listed.has(file);
    const included = [...(files.conversions.get(file)?.sources?.keys() ?? [])].filter(
      (path) => path !== file && !/\.(?:sty|cls)$/.test(path),
    );
    return [
      ...project.privacy.doubts.filter(({ applies }) => applies(file)).map(({ reason }) => reason),
      optInKey !== undefined && optInKeyOf(data) === undefined
        ? `only notes with "${optInKey}: true" are public`
        : null,
      isSourceOnly ? "the site makes no pages of LaTeX files" : null,
      doubtInFrontMatter(data),
      doubtInDates(file, data, tool, project.settings),
      doubtInName(file.slice(prefix.length), page.title),
      ...included.map((path) => doubtInName(posix.relative(posix.dirname(file), path))),
      folders.slice(0, page.isIndex ? -1 : undefined).some(namesSubmissions) && !listed.has(file)
        ? "its folder may hold the work of students"
        : null,
      doubtInClasses(page, project.privacy.hiddenNames),
      ...(files.conversions.get(file)?.doubts ?? gradingDoubtsInText(page.body)),
      ...page.doubts,
    ].filter((doubt) => doubt !== null);
  };
}

const classUse =
  /\bclass(?:Name)?(?:=["']|: )([^"'\n]*)|\{:? *(\.[^{}\n]*)\}|^[ >]*(?:!!!|\?\?\?\+?|:{3,}|\[!) *([\w -]+)/gm;

function doubtInClasses({ body, hidesSolutions }: Page, hidden: ReadonlySet<string>): string | null {
  const used = [...maskCode(body).matchAll(classUse)].flatMap(
    ([, ...lists]) => lists.join(" ").match(/[\w-]+/g) ?? [],
  );
  const isRemoved = (name: string) => hasHidingClass([name]) || (hidesSolutions && namesSolution(name));
  const name = used.find((each) => hidden.has(each) && !isRemoved(each));
  return name === undefined ? null : `a style sheet may hide its parts of the class "${name}"`;
}

/** `path` begins below the folder that the author has named. */
export function doubtInName(path: string, title = ""): string | null {
  const { dir, name } = posix.parse(path);
  for (const each of [...dir.split("/"), name, title]) {
    const kind = privateKindOf(each);
    if (kind !== null) return `"${each}" looks like ${kind}`;
  }
  return null;
}

const hidingKey =
  /^(?:hide|hidden|secret|protected|encrypt(?:ed)?|restricted|unpublished|internal|confidential|exclude|ignore|skip|locked|headless|disabled|draft|private|(?:instructors?|teachers?|staff)(?:[_-]?only)?)$/i;
const showingKey =
  /^(?:public|visible|show|render|enabled|released|ready|listed|is[_-]?(?:public|published))$/i;
const audienceKey = /^(?:visibility|status|state|access|audience|roles?|tags?)$/i;
const restricted =
  /^#?(?:private|hidden|draft|secret|internal|unpublished|restricted|(?:instructor|teacher|staff|ta)s?(?:[ _-]only)?)$/i;

function doubtInFrontMatter(data: Data): string | null {
  const hugo = entriesIn([data["build"], data["_build"]]).filter(
    ([key, value]) => key === "render" && !isOn(value) && value !== "always",
  );
  const [key] =
    hugo[0] ??
    Object.entries(data).find(
      ([key, value]) =>
        (hidingKey.test(key) && isOn(value)) ||
        (showingKey.test(key) && isOff(value)) ||
        (audienceKey.test(key) && asTexts(value).some((text) => restricted.test(text))),
    ) ??
    [];
  return key === undefined ? null : `its setting "${key}" may hide it`;
}

const releaseKey = /publish|pubdate|release|avail|unlock|reveal|visible|show|embargo|hide|hidden/i;
const endKey = /expir|unpublish|(?:avail|visible|show).*until/i;

/** A page's own `date` holds it back only in some tools. In the others, it may be the day of the lecture. */
function doubtInDates(file: string, data: Data, tool: Tool | null, settings: Data): string | null {
  const usesDate = tool === null || tool === "obsidian" || (tool === "jekyll" && !isOn(settings["future"]));
  const [inName] = /^\d{4}-\d\d-\d\d/.exec(posix.basename(file)) ?? [];
  const entries = [
    ...Object.entries(data),
    ...(inName && !("date" in data) ? [["date", inName] as const] : []),
  ];
  for (const [key, value] of entries) {
    const written = typeof value === "string" ? value : "";
    const time =
      /\b\d{4}\b/.test(written) && written.length < 40
        ? Date.parse(written.replace(/ (?=[-+]\d{4}$)/, ""))
        : NaN;
    if (endKey.test(key)) {
      if (time < Date.now()) return `its "${key}" has passed: ${written}`;
    } else if (time > Date.now() && (key === "date" ? usesDate : releaseKey.test(key)))
      return `its "${key}" is in the future: ${written}`;
    else if (
      Number.isNaN(time) &&
      /\d/.test(written) &&
      releaseKey.test(key) &&
      /date|time|after|from|until|[_-](?:at|on)$/i.test(key)
    )
      return `its "${key}" is a date that the import cannot read: ${written}`;
  }
  return null;
}

const optInKeys = ["publish", "dg-publish", "share"];

/** In Obsidian's tools, one note with `publish: true` means that the others are private. */
const optInKeyOf = (data: Data): string | undefined => optInKeys.find((key) => isOn(data[key]));
