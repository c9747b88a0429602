/** Converts a page of another tool to the Markdown that GitHub shows. */
import { posix } from "node:path";
import { stringify } from "yaml";
import type { Notice } from "../report.ts";
import type { Page } from "../source/page.ts";
import type { Site } from "../source/site.ts";
import { convertBlocks } from "./blocks.ts";
import type { Context } from "./context.ts";
import { macroDefinitions } from "./formulas.ts";
import { convertInline } from "./inline.ts";
import { heading, isBlank, trimLines } from "./lines.ts";
import { childLinks, encodeAddress, readLinked } from "./links.ts";
import { renderLiquid } from "./liquid.ts";
import { Placeholders, reserved } from "./placeholders.ts";
import { protect } from "./protect.ts";

const maxIncludes = 200;

/** The text of the lesson, the files that it refers to, and whatever could not be converted. */
export function convertPage(page: Page, site: Site) {
  const placeholders = new Placeholders();
  const attachments = new Set<string>();
  const notices: Notice[] = [];
  const footnotes: string[] = [];
  let isDraft = page.draftReason !== null;
  let includes = 0;

  function contextOf(file: string, ancestors: readonly string[]): Context {
    const lineOf = lineFinder(site.files.text(file) ?? "");
    const context: Context = {
      site,
      page,
      file,
      placeholders,
      imports: new Map(),
      report: (source, message) => void notices.push({ file, line: lineOf(source), message }),
      makeDraft: () => void (isDraft = true),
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
      convert: (text) =>
        context.blocks(renderLiquid(protect(text.replace(reserved, ""), context), context).split("\n")),
      include(source, path, select) {
        const found = readLinked(source, path, context, select);
        if (found === null) return [];
        if (!ancestors.includes(found.text) && ++includes <= maxIncludes)
          return trimLines(contextOf(found.file, [...ancestors, found.text]).convert(found.text));
        context.report(
          source,
          `"${path}" includes itself, or the page has more than ${maxIncludes} includes. Link to it instead.`,
        );
        return [];
      },
      blocks: (lines) => convertBlocks(lines, context),
      inline: (text) => convertInline(text, context),
    };
    return context;
  }

  const context = contextOf(page.file, [page.body]);
  const lines = trimLines(context.convert(page.body));
  // GitBook fills an empty page with links to the pages below it.
  if (page.isIndex && lines.every((line) => isBlank(line) || heading.test(line)))
    lines.push("", ...childLinks(context));
  const macros = macroDefinitions(lines.join("\n"), site.project.macros);
  const body = [...macros, ...lines, ...footnotes].join("\n");
  const isTitled = page.hasOwnTitle || macros.length > 0 || /^(?:---|<a id)/.test(body);
  const data = {
    ...(isTitled && { title: page.title }),
    ...(page.summary && { description: page.summary }),
    ...(isDraft && { draft: true }),
  };
  const frontMatter =
    Object.keys(data).length === 0 ? "" : `---\n${stringify(data, { lineWidth: 0 })}---\n\n`;
  return { text: `${frontMatter}${body}\n`, attachments, notices };
}

/** Finds the line of a piece of the text. If a piece is asked for again, the answer is its next occurrence. */
function lineFinder(text: string): (source: string) => number {
  const lines = text
    .replace(/^ *(`{3,}|~{3,})(.*)(\n[^]*?^ *\1)/gm, (fence, marker: string, info: string, code: string) =>
      /^(?:\{|ad-|mdx-)/.test(info) ? fence : marker + info + code.replace(/.+/g, ""),
    )
    .split("\n");
  const found = new Map<string, { lines: number[]; used: number }>();
  return (source) => {
    const piece = source.trim().split("\n")[0]!.split(reserved)[0]!;
    if (!found.has(piece)) {
      // The name of a page is often also a word of the text, so an occurrence as an address comes first.
      const forms = [["[[", "](", '="'].map((start) => start + piece), [piece], [posix.basename(piece)]];
      const places = forms.map((each) =>
        lines.flatMap((line, at) => (each.some((form) => line.includes(form)) ? [at + 1] : [])),
      );
      const inCode = () => [text.slice(0, Math.max(0, text.indexOf(piece))).split("\n").length];
      found.set(piece, { lines: places.find((each) => each.length > 0) ?? inCode(), used: 0 });
    }
    const entry = found.get(piece)!;
    return entry.lines[Math.min(entry.used++, entry.lines.length - 1)]!;
  };
}
