/** Converts a page of another tool to the Markdown that GitHub shows. */
import { posix } from "node:path";
import { stringify } from "yaml";
import type { Notice } from "../report.ts";
import { type Page, visibleIn } from "../source/page.ts";
import type { Site } from "../source/site.ts";
import { asTexts } from "../source/yaml.ts";
import { convertBlocks } from "./blocks.ts";
import type { Context } from "./context.ts";
import { definitionsIn, displayFormula, macroDefinitions } from "./formulas.ts";
import { convertInline } from "./inline.ts";
import { lineFinder } from "./line-finder.ts";
import { heading, isBlank, trimLines } from "./lines.ts";
import { childLinks, encodeAddress, readLinked } from "./links.ts";
import { renderLiquid } from "./liquid.ts";
import { Placeholders, reserved } from "./placeholders.ts";
import { protect } from "./protect.ts";
import { substitute } from "./substitutions.ts";

const maxIncludes = 200;
const maxDepth = 100;

/** A reason to hold a page back. It continues "a draft, because". */
export type Doubt = Pick<Notice, "file" | "line"> & { readonly reason: string };

/** The text of the lesson, the files that it refers to, and whatever could not be converted. */
export function convertPage(page: Page, site: Site) {
  const placeholders = new Placeholders();
  const attachments = new Set<string>();
  const notices: Notice[] = [];
  const footnotes: string[] = [];
  const doubts: Doubt[] = page.doubts.map((reason) => ({ file: page.file, reason }));
  const leftOut: string[] = [];
  const hiddenParts = page.removed.map(({ source }) => source);
  let includes = 0;
  let depth = 0;

  function contextOf(file: string, ancestors: readonly string[]): Context {
    let findLine: ReturnType<typeof lineFinder> | undefined;
    const lineOf = (source: string) => (findLine ??= lineFinder(site.files.source(file) ?? ""))(source);
    const context: Context = {
      site,
      page,
      file,
      placeholders,
      imports: new Map(),
      report: (source, message) => void notices.push({ file, line: lineOf(source), message }),
      doubt: (source, reason) => void doubts.push({ file, line: lineOf(source), reason }),
      leaveOut: (source) => void leftOut.push(placeholders.sourceOf(source)),
      addressOf(target) {
        if (!site.pages.has(target)) attachments.add(target);
        return encodeAddress(
          posix.relative(posix.dirname(`/${site.copyOf(page.file)}`), `/${site.copyOf(target)}`),
        );
      },
      footnote(markdown) {
        const mark = `[^inline-${footnotes.length + 1}]`;
        footnotes.push(`\n${mark}: ${placeholders.restore(markdown).trim().replace(/\n/g, "\n    ")}`);
        return mark;
      },
      convert(text) {
        const prose = substitute(protect(text.replace(reserved, ""), context), context);
        return context.blocks(renderLiquid(prose, context).split("\n"));
      },
      include(source, path, select) {
        const found = readLinked(source, path, context, select);
        if (found === null) return [];
        if (!ancestors.includes(found.text) && ++includes <= maxIncludes) {
          const visible = visibleIn(found.file, found.text, page, site.project);
          for (const reason of visible.doubts) doubts.push({ file: found.file, reason });
          for (const { source: part } of visible.removed) hiddenParts.push(part);
          return trimLines(contextOf(found.file, [...ancestors, found.text]).convert(visible.text));
        }
        context.report(
          source,
          `"${path}" includes itself, or the page has more than ${maxIncludes} includes. Link to it instead.`,
        );
        return [];
      },
      blocks(lines) {
        if (++depth > maxDepth)
          throw new Error(`it nests lists, quotes or boxes more than ${maxDepth} levels deep`);
        const converted = convertBlocks(lines, context);
        depth--;
        return converted;
      },
      inline: (text) => convertInline(text, context),
    };
    return context;
  }

  const context = contextOf(page.file, [page.body]);
  const lines = trimLines(context.convert(page.body));
  if (page.tool === "marp" && heading.exec(lines[0] ?? "")?.[2] === page.title) lines[0] = `# ${page.title}`; // or it would appear twice
  // GitBook fills an empty page with links to the pages below it.
  if (page.isIndex && lines.every((line) => isBlank(line) || heading.test(line)))
    lines.push("", ...childLinks(context));
  const own = definitionsIn([...hiddenParts, ...asTexts(page.data["header-includes"])].join("\n"));
  const macros = [
    ...macroDefinitions(lines.join("\n"), site.project.macros),
    ...(own.length === 0 ? [] : [...displayFormula(own.join("\n")), ""]),
  ];
  const body = [...macros, ...lines, ...footnotes].join("\n");
  const isTitled = page.hasOwnTitle || macros.length > 0 || /^(?:---|<a id)/.test(body);

  function textOf({ isDraft }: { readonly isDraft: boolean }): string {
    const data = {
      ...(isTitled && { title: page.title }),
      ...(page.summary && { description: page.summary }),
      ...(isDraft && { draft: true }),
    };
    const frontMatter =
      Object.keys(data).length === 0 ? "" : `---\n${stringify(data, { lineWidth: 0 })}---\n\n`;
    return `${frontMatter}${body}\n`;
  }
  return { textOf, attachments, notices, doubts, leftOut };
}
