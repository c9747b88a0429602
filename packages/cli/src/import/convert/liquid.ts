/** Evaluates Jekyll's templates, in a text whose code is protected. */
import { posix } from "node:path";
import { type FS, Liquid } from "liquidjs";
import type { Context } from "./context.ts";
import { protect } from "./protect.ts";

const knownTag =
  /^\{%-?\s*(?:#|(?:end)?(?:if|elsif|else|unless|case|when|for|break|continue|assign|capture|cycle|comment)\b|include\s+[^\s"'])/;

export function renderLiquid(text: string, context: Context): string {
  if (!/\{[{%]/.test(text)) return text;
  const { site, page, placeholders, report } = context;
  const scope = { site: site.liquidVariables(), page: page.data, jekyll: { environment: "production" } };
  const liquid = new Liquid({
    fs: includes(context),
    jekyllInclude: true,
    dynamicPartials: false,
    relativeReference: false,
    timezoneOffset: 0,
    renderLimit: 10_000,
    memoryLimit: 1e7,
  });
  for (const name of ["relative_url", "absolute_url", "markdownify"])
    liquid.registerFilter(name, (value: unknown) => value);
  const defined = new Set(text.match(/(?<=\b(?:assign|capture|for) )\w+/g));
  const hasValue = (output: string) => {
    const [, name = ""] = /^\{\{-?\s*(["']|[\w.-]+)/.exec(output) ?? [];
    const keys = name.split(".");
    return (
      /["']/.test(name) ||
      defined.has(keys[0]!) ||
      keys.reduce<unknown>((value, key) => Object(value)[key], scope) !== undefined
    );
  };
  const template = text
    .replace(/\{%-?\s*raw\s*-?%\}([^]*?)(?:\{%-?\s*endraw\s*-?%\}|$)/g, (_, raw: string) =>
      raw.replace(/\{(?=[{%])/g, placeholders.inline("{")),
    )
    .replace(/^ +(\{% *(?:end|if|els|for|unless|assign)[^{}\n]*\}) *\n/gm, "$1") // an empty line would end the HTML around it
    .replace(/\{%\s*link\s+\/?(\S+)\s*%\}/g, "/$1")
    .replace(/\{%\s*post_url\s+\/?(\S+)\s*%\}/g, "/_posts/$1")
    .replace(/\{%\s*include_relative\s+(\S+)\s*%\}/g, (source, path: string) =>
      placeholders.block(() => context.include(source, path)),
    );
  // Unknown tags and variables stay in the text. Later rules convert or report them.
  const escaped = template.replace(/\{%[^]{0,4000}?%\}|\{\{[^{}]{0,1000}\}\}|\{[{%]/g, (tag) =>
    knownTag.test(tag) || hasValue(tag) ? tag : tag.replaceAll("{", '{{ "{" }}'),
  );
  try {
    return withoutMargins(String(liquid.parseAndRenderSync(escaped, scope)));
  } catch (error) {
    const { message, token } = error as Error & { token?: { getText(): string } };
    report(
      token?.getText() ?? "{%",
      `the template fails (${message.replace(/, (?:file|line):[^]*/, "")}), so the lesson is a draft. Correct it.`,
    );
    context.makeDraft();
    return template;
  }
}

/** Templates can read only the folder `_includes`. */
function includes(context: Context): FS {
  const read = (name: string) => {
    const text = context.site.files.text(
      posix.join(context.site.project.home, "_includes", posix.join("/", name)),
    );
    if (text === null)
      context.report(name, `"_includes/${name}" was not found, so it is not included. Paste its text.`);
    return protect((name.endsWith(".html") ? text?.trim().replace(/\n\s*/g, " ") : text) ?? "", context);
  };
  return {
    resolve: (_, name) => name,
    existsSync: () => true,
    exists: () => Promise.resolve(true),
    readFileSync: read,
    readFile: (name) => Promise.resolve(read(name)),
  };
}

/** The side notes of Tufte CSS become footnotes, and its pictures move into the text. */
const withoutMargins = (text: string) =>
  text
    .replace(/<label [^<>]*margin-toggle[^<>]*>[^<]*<\/label>\s*<input [^<>]*>\s*/g, "")
    .replace(/<span class=["'](?:side|margin)note["']>([^]{0,4000}?)<\/span>/g, (_, note: string) =>
      note.includes("<img") ? `<br><small>${note.trim()}</small><br>` : `^[${note.replace(/\s+/g, " ")} ]`,
    );
