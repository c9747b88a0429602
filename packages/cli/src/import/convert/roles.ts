/** Converts the roles of MyST, such as {ref}`text <label>`. */
import type { Context } from "./context.ts";
import { labelLink, link } from "./links.ts";
import { escapeText } from "./markdown.ts";

export const citationsStay = "this citation stays a key. Write the reference, for example as a footnote.";

export function convertRole(source: string, context: Context): string | null {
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
    report(source, citationsStay);
    return placeholders.inline(escapeText(`[${content}]`));
  }
  if (page.tool !== "myst") return null;
  if (!/^(?:py:.*|code|file|samp|command|func|class|meth|mod)$/.test(name))
    report(source, `the role {${name}} is unknown, so its text is shown as code. Write it in Markdown.`);
  return placeholders.inline(`\`${text || content}\``);
}
