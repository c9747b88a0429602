/** Converts the components of Docusaurus, the tags of GitBook and the shortcodes of Quarto. */
import { namesSolution } from "../privacy/words.ts";
import type { BlockRule, Context } from "./context.ts";
import { dedent, endOf, isBlank } from "./lines.ts";
import { childLinks, link, picture } from "./links.ts";
import { attribute, bold, box, escapeText, openDetails, tab } from "./markdown.ts";
import { snippetOf } from "./snippets.ts";
import { doubtIfHiding, doubtPart } from "./visibility.ts";

/** `import` and `export` of MDX. */
export const moduleLines: BlockRule = (lines, at, { page, imports, report }) => {
  if (!/^(?:import [\w{*'"]|export (?:const|function|default) )/.test(lines[at]!)) return null;
  const next = endOf(lines, at, (line) => !isBlank(line));
  const text = lines.slice(at, next).join("\n");
  if (!page.isMdx || !/^export|^import (?:[^'"]* from )?['"]/.test(text)) return null;
  for (const [, name, path] of text.matchAll(/import (\w+) from ['"](.*?)['"]/g)) imports.set(name!, path!);
  if (/^export/m.test(text))
    report(text, "this JavaScript was left out. Write its result where the page uses it.");
  return { output: [], next };
};

const folding = /^(?:Details|Solution|Answer|Spoiler|Hint|Collapsible)$/;
const opening =
  /^\s*(?:<(Tabs|Admonition|Details|Solution|Answer|Spoiler|Hint|Collapsible)(?=[\s>]|$)|\{%-? *(tabs|hint|details)\b)/;
const attributes = String.raw`((?:"[^"]*"|[^">])*?)`;

/** The outermost elements with this name, in the syntax of either tool. An element without an end takes the rest of the text. */
function elements(text: string, name: string) {
  const tags = new RegExp(String.raw`(?:<|\{%-? *)(/|end)?${name}\b${attributes}(?:>|-?%\})`, "g");
  const found: { attributes: string; start: number; end?: number; after?: number }[] = [];
  let depth = 0;
  for (const { 0: tag, 1: closing, 2: attributes = "", index } of text.matchAll(tags)) {
    if (!closing && depth++ === 0) found.push({ attributes, start: index + tag.length });
    if (closing && --depth === 0) Object.assign(found.at(-1)!, { end: index, after: index + tag.length });
  }
  return found.map((each) => ({ ...each, body: dedent(text.slice(each.start, each.end).split("\n")) }));
}

export const taggedBlock: BlockRule = (lines, at, { page, blocks, inline }) => {
  const [, component, name = component] = opening.exec(lines[at]!) ?? [];
  if (name === undefined || (component && (!page.isMdx || /\/>\s*$/.test(lines[at]!)))) return null;
  const tags = new RegExp(String.raw`(?:<|\{%-? *)(/|end)?${name}\b`, "g");
  let depth = 0;
  const last = endOf(lines, at, (line) => {
    for (const [, closing] of line.matchAll(tags)) depth += closing ? -1 : 1;
    return depth > 0;
  });
  const text = lines
    .slice(at, last + 1)
    .join("\n")
    .replace(/=\{<summary>([^"\n]*?)<\/summary>\}/g, '="$1"');
  const [element] = elements(text, name);
  if (!element) return null;
  if (page.hidesSolutions && namesSolution(name)) return { output: [], next: last + 1 };
  const first = (given: string, ...names: string[]) =>
    names.map((each) => attribute(given, each)).find(Boolean);
  const titleOf = (given: string) => inline(first(given, "label", "title", "summary", "value") ?? "");
  const kind = first(element.attributes, "type", "style") ?? name;
  const fold = name === "hint" || name === "Admonition" ? undefined : "closed";
  const tabs = /^tabs$/i.test(name) ? elements(element.body.join("\n"), "(?:TabItem|Tab|tab)") : [];
  const selected = attribute(element.attributes, "defaultValue");
  const isDefault = (each: typeof element) =>
    (selected !== undefined && attribute(each.attributes, "value") === selected) ||
    /\sdefault(?:\s|$)/.test(each.attributes.replace(/"[^"]*"/g, ""));
  tabs.sort((a, b) => +isDefault(b) - +isDefault(a));
  const output =
    tabs.length > 0
      ? tabs.flatMap((each, i) =>
          tab(titleOf(each.attributes), i === 0 && selected !== "null", blocks(each.body)),
        )
      : box(
          {
            kind,
            title: name === "details" ? inline(element.attributes) : titleOf(element.attributes),
            fold,
          },
          blocks(element.body),
        );
  const after = text.slice(element.after ?? text.length);
  return { output: isBlank(after) ? output : [...output, ...blocks([after])], next: last + 1 };
};

/** Converts the tags that have no blocks inside. */
export function convertTags(text: string, context: Context): string {
  const { placeholders, include } = context;
  const included = (source: string, path: string) =>
    placeholders.block(() => ["", ...include(source, path), ""]);
  const linked = (address: string, label?: string) =>
    link(escapeText(label ?? address.replace(/^\..*\//, "")), address, context);
  return (context.page.isMdx ? convertJsx(text, context) : text)
    .replace(/\{\{< *include +"?([^">\n]+?)"? *>\}\}/g, included)
    .replace(/\{% *include(?:-markdown)? +["']([^"'\n]+)["'] *%\}/g, included)
    .replace(/^ *-+8<-+ +["'](.+)["'] *$/gm, (source, address: string) => {
      const { path, select } = snippetOf(address);
      return placeholders.block(() => ["", ...include(source, path, select), ""]);
    })
    .replace(/^\{! *(\S+) *!\}$/gm, included)
    .replace(/\{\{< *video +"?([^\s">]+)[^>\n]*>\}\}/g, (_, address: string) => linked(address))
    .replace(/\{\{< *(meta|var) +([\w.-]+) *>\}\}/g, (source, kind: string, name: string) => {
      const values = kind === "meta" ? context.page.data : context.site.project.variables;
      const value = name.split(".").reduce<unknown>((inside, key) => Object(inside)[key], values);
      return typeof value === "string" || typeof value === "number" ? String(value) : source;
    })
    .replace(/\{% *(?:embed|file|page-ref) (.{1,2000}?)%\}/g, (_, given: string) =>
      linked(attribute(given, "(?:url|src|page)") ?? "", attribute(given, "caption") || undefined),
    )
    .replace(
      /\{% *(?:end)?(?:code|content-ref|embed|file|stepper|step|columns?)\b(.{0,2000}?)%\}/g,
      (_, given: string) => {
        const title = attribute(given, "title");
        return title ? bold(escapeText(title)) : "";
      },
    )
    .replace(/\{\{< *pagebreak *>\}\}/g, "");
}

function convertJsx(text: string, context: Context): string {
  const { imports, placeholders, report } = context;
  for (const [source] of text.matchAll(/(?<!=)\{[^{}\n]{1,200}(?:&&|\?)\s*[(<]/g)) doubtPart(source, context);
  return text
    .replace(/\{(?:require|useBaseUrl)\(['"]([^'"]+)['"]\)(?:\.default)?\}/g, '"$1"')
    .replace(/=\{(\w+)\}/g, (_, name: string) => `="${imports.get(name) ?? name}"`)
    .replace(/\sstyle=\{\{[^{}]*\}\}/g, "")
    .replace(/(?<!=)\{(['"])([^'"\n]*)\1\}/g, "$2")
    .replace(/<Link\b([^<>]*?)\b(?:to|href)=/g, "<a$1href=")
    .replace(/<\/Link>/g, "</a>")
    .replace(
      /<(\/?)([A-Z]\w*)(\s(?:"[^"]*"|=>|[^"<>]){0,2000}|\/?)>/g,
      (source, closing: string, name: string, given: string) => {
        const path = imports.get(name);
        if (path === undefined && !/[=/]/.test(source) && !context.page.body.includes(`</${name}>`))
          return source;
        if (folding.test(name) && !given.endsWith("/"))
          return placeholders.block(() => (closing ? ["", "</details>", ""] : openDetails(name, "closed")));
        if (closing || name === "TOCInline") return "";
        if (name === "DocCardList") return placeholders.block(() => childLinks(context));
        if (path && /\.mdx?$/.test(path)) return placeholders.block(() => context.include(source, path));
        if (path?.endsWith(".svg")) return picture({ description: "", address: path }, context);
        if (mayShowNothing(path, context)) doubtPart(source, context);
        else if (name !== "BrowserOnly") doubtIfHiding(name, source, context);
        report(
          source,
          `the component <${name}> was left out, except for the text inside. Write what it showed in Markdown.`,
        );
        const address = attribute(given, "(?:url|src|href)");
        return address ? link(escapeText(address), address, context) : "";
      },
    );
}

/** Whether the file that defines a component, by default the page itself, can return nothing. */
function mayShowNothing(path: string | undefined, { site, page, file }: Context): boolean {
  const endings = ["", ".js", ".jsx", ".tsx", "/index.js", "/index.jsx", "/index.tsx"];
  const found =
    path === undefined ? undefined : endings.map((ending) => site.find(path + ending, file)).find(Boolean);
  return /(?:=>|return|[?:]) *null\b/.test(found ? (site.files.quietText(found) ?? "") : page.body);
}
