/** Evaluates Jekyll's templates, in a text whose code is protected. */
import { posix } from "node:path";
import { type FS, Liquid } from "liquidjs";
import type { Context } from "./context.ts";
import { protect } from "./protect.ts";

const knownTag =
  /^\{%-?\s*(?:#|(?:end)?(?:if|elsif|else|unless|case|when|for|break|continue|assign|capture|cycle|comment)\b|include\s+[^\s"'])/;

export function renderLiquid(text: string, context: Context): string {
  if (!/\{[{%]/.test(text)) return text;
  const { site, page, placeholders } = context;
  const scope = {
    site: site.liquidVariables(),
    page: Object.assign({}, ...site.project.defaultsOf(page.file), page.data),
    jekyll: { environment: "production" },
  };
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
  doubtConditions(text, (name) => hasValue(`{{ ${name}`), context);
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
    const rendered = String(liquid.parseAndRenderSync(escaped, scope));
    for (const [branch] of text.matchAll(/\{%-?\s*(?:if|unless|case|for|capture)\b[^]*\{%-?\s*end\w+/g))
      context.leaveOut(branch);
    return withoutMargins(rendered);
  } catch (error) {
    const { message, token } = error as Error & { token?: { getText(): string } };
    context.doubt(
      token?.getText() ?? "{%",
      `the template fails (${message.replace(/, (?:file|line):[^]*/, "")})`,
    );
    return template;
  }
}

/** A tag, or a capture with its first output. */
const tags = /\{%[^]{0,4000}?%\}(?:(?<=capture \w+ *-?%\})\s*\{\{[^{}]*)?/g;

function doubtTime(text: string, { doubt }: Context): void {
  const tag = text.match(tags)?.find((each) => /\bsite\.time\b|["'](?:now|today)["']/.test(each));
  if (tag !== undefined) doubt(tag, "this template depends on today's date");
}

/** An unknown value is harmless only in a plain `{% if value %}`, which then shows nothing. */
function doubtConditions(text: string, isKnown: (name: string) => boolean, context: Context): void {
  doubtTime(text, context);
  const open: { readonly source: string; readonly unknown: string | undefined }[] = [];
  const doubt = ({ source, unknown }: (typeof open)[number]) => {
    if (unknown !== undefined) context.doubt(source, `this condition needs the value of ${unknown}`);
  };
  for (const [source, tag, condition = ""] of text.matchAll(
    /\{%-?\s*(if|unless|case|for|elsif|else|end(?:if|unless|case|for))\b([^]{0,4000}?)%\}/g,
  )) {
    const names =
      tag === "for"
        ? []
        : (condition
            .replace(/(["']).*?\1|\.(?:size|first|last)\b/g, "")
            .match(/(?<![\w.])[a-z_][\w.-]*\w/gi) ?? []);
    const unknown = names.find(
      (name) =>
        !/^(?:and|or|not|contains|true|false|nil|null|empty|blank|forloop\..*)$/.test(name) && !isKnown(name),
    );
    const hasOtherBranch = tag === "else" || tag === "elsif";
    if (hasOtherBranch && open.length > 0) doubt(open.at(-1)!);
    if (tag!.startsWith("end")) open.pop();
    else if (!hasOtherBranch) open.push({ source, unknown });
    if (tag !== "if" || /[<>]|!=|== *(?:nil|null|false|blank|empty)|\bnot\b/.test(condition))
      doubt({ source, unknown });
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
    doubtTime(text ?? "", context);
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
