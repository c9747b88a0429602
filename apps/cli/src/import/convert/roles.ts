/** Converts the roles of MyST, such as {ref}`text <label>`. */
import { citationAdvice, citationOfRole } from "./citations.ts";
import type { Context } from "./context.ts";
import { labelLink, link } from "./links.ts";
import { escapeText } from "./markdown.ts";
import type { Span } from "./spans.ts";

export function convertRole(span: Span, context: Context): string | null {
  const source = span.source.replace(/\s+/g, " ");
  const { placeholders, report, page } = context;
  const [, name = "", content = ""] = /^\{(.*?)\}`(.*)`$/.exec(source)!;
  const [, text = "", target = content] = /^(.*?) ?<([^<>]+)>$/.exec(content) ?? [];
  if (name === "math") return placeholders.inline(`$${content}$`);
  if (/^(?:sub|sup|kbd|del)$/.test(name)) return `<${name}>${escapeText(content)}</${name}>`;
  if (/^(?:index|term|abbr|guilabel|menuselection)$/.test(name)) return text || content;
  if (/^(?:doc|download|ref|numref|eq|any|prf:ref)$/.test(name)) {
    const labeled = name === "doc" || name === "download" ? null : labelLink(text, target, context);
    // A link would take the text before the colon for a protocol.
    if (labeled === null && name.endsWith("ref") && target.includes(":")) {
      report(source, `no label is named "${target}", so the reference is only text. Write it as a link.`);
      return text || target;
    }
    return labeled ?? link(text, target, context);
  }
  if (name.startsWith("cite")) {
    report(source, citationAdvice);
    return placeholders.inline(citationOfRole(content, span));
  }
  if (page.tool !== "myst") return null;
  if (!/^(?:py:.*|code|file|samp|command|func|class|meth|mod)$/.test(name))
    report(source, `the role {${name}} is unknown, so its text is shown as code. Write it in Markdown.`);
  return placeholders.inline(`\`${text || content}\``);
}
