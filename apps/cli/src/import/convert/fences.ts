/** Converts the first line of a fence, and the cells of Quarto. The code itself stays as it is. */
import { readFenceWords } from "@lightcone/mdx";
import { isOn, namesSolution } from "../privacy/words.ts";
import type { Context } from "./context.ts";
import { cellsDoNotRun, convertDirective } from "./directives.ts";
import { endOf, trimLines } from "./lines.ts";
import { readLinked } from "./links.ts";
import { anchor, attribute, box, codeBlock } from "./markdown.ts";
import type { Fence } from "./placeholders.ts";
import { snippetOf } from "./snippets.ts";
import { dependsOnSetting, doubtIfHiding, isHidden } from "./visibility.ts";

export function convertFence(fence: Fence, context: Context): string[] {
  const lines = fenceLines(fence, context);
  if (lines.every((line) => line === "" || line.startsWith("<a id=")))
    context.leaveOut(fence.body.join("\n"));
  return lines;
}

function fenceLines({ marker, info, body }: Fence, context: Context): string[] {
  if (info === "mdx-code-block" || info === "{=html}") return context.convert(body.join("\n"));
  if (info.startsWith("{=")) return []; // for another format, or a comment
  const [, name, rest = ""] = /^\{(\w[\w:-]*)(.*)$/.exec(info) ?? [];
  if (name !== undefined) {
    const isCell = context.page.tool === "quarto" || /^(?:r|python|julia|bash|sql)$/.test(name);
    return isCell ? quartoCell(name, info, body, context) : convertDirective(name, rest, body, context);
  }
  if (info.startsWith("{") && isHidden(info, context)) return [];
  if (info.startsWith("ad-")) return obsidianAdmonition(info.slice(3), body, context);
  if (/^(?:dataview(?:js)?|query|tasks|tikz|plantuml|puml)$/.test(info))
    context.report(
      marker + info,
      `a plugin drew this ${info} block, which is now shown as code. Replace it with its result.`,
    );
  const raw = context.page.tool === "jekyll" && body.find((line) => /\{% *raw *%\}/.test(line));
  if (raw) context.report(raw, "code is never changed, so this tag is visible. Remove it and its end.");

  const code =
    context.page.tool === "mkdocs" && !/^(?:md|markdown)\b/.test(info) ? withSnippets(body, context) : null;
  const hasOptions = !/^[\w+#-]*\s*$/.test(info) && !/^\w+\s+cell\b/.test(info);
  if (marker !== "" && !hasOptions && !code) return [marker + info, ...body, marker];
  const [, language = ""] = /^(?:\{ *\.)?([\w+#-]+)(?![\w=])/.exec(info) ?? [];
  const lines = code ?? body;
  if (attribute(info, "(?:file|src|include)") && lines.join("").trim() === "")
    context.report(marker + info, "a plugin loaded a file into this block. Paste its code.");
  return codeBlock(withMarks(language, info, lines), lines, attribute(info, "(?:title|filename)"));
}

/** The language, followed by the lines that the fence marks, also with the `hl_lines` of MkDocs. */
function withMarks(language: string, info: string, lines: readonly string[]): string {
  const { marks } = readFenceWords(`${info} {${attribute(info, "hl_lines") ?? ""}}`, lines.join("\n"));
  const isDrawn = language === "mermaid" || language === "math";
  return marks.length === 0 || isDrawn ? language : `${language || "text"} {${marks.join(",")}}`;
}

/** Replaces the lines `--8<-- "file"`. Null if the code has none. */
function withSnippets(body: readonly string[], context: Context): string[] | null {
  const snippet = /^(\s*)-+8<-+ +"(.+)"\s*$/;
  if (!body.some((line) => snippet.test(line))) return null;
  return body.flatMap((line) => {
    const [, indent, address] = snippet.exec(line) ?? [];
    if (address === undefined) return [line];
    const { path, select } = snippetOf(address);
    const found = readLinked(path, path, context, select);
    return found ? trimLines(found.text.split("\n")).map((each) => indent + each) : [line];
  });
}

function quartoCell(language: string, info: string, body: readonly string[], context: Context): string[] {
  if (language === "comment" || (context.page.hidesSolutions && namesSolution(language))) return [];
  doubtIfHiding(language, info, context);
  const start = endOf(body, 0, (line) => /^\s*(?:#|\/\/|%%|--) ?\|/.test(line));
  const option = (name: string) =>
    new RegExp(`\\| *${name}: *["']?(.*?)["']?(?: +#.*| *)$`, "m").exec(
      body.slice(0, start).join("\n"),
    )?.[1] ??
    attribute(info, name) ??
    String(context.page.cellOptions[name] ?? "");
  const isOff = (name: string) => !/^(?:|t|true|yes|fenced)$/i.test(option(name));
  if (["echo", "include"].some((name) => isOff(name) && !/^(?:f|false|no)$/i.test(option(name))))
    context.report(info, dependsOnSetting);
  const label = option("label") ? [anchor(option("label")), ""] : [];
  const code = codeBlock(language, trimLines(body.slice(start)), option("filename"));
  if (isOff("include") || (context.page.hidesSolutions && isOn(option("solution")))) return [];
  if (language === "mermaid") return [...label, ...code];
  if (!isOff("eval")) context.report(info, cellsDoNotRun);
  if (isOff("echo")) return label;
  const isFolded = /^true$/i.test(option("code-fold"));
  return [
    ...label,
    ...(isFolded ? box({ kind: "code", title: option("code-summary"), fold: "closed" }, code) : code),
  ];
}

function obsidianAdmonition(kind: string, body: readonly string[], { convert }: Context): string[] {
  const start = endOf(body, 0, (line) => /^(?:title|collapse|icon|color):/.test(line));
  const option = (name: string) =>
    body
      .slice(0, start)
      .find((line) => line.startsWith(name))
      ?.slice(name.length + 1)
      .trim();
  const collapse = option("collapse") ?? "none";
  const fold = collapse === "none" ? undefined : collapse === "open" ? "open" : "closed";
  return box(
    { kind, title: convert(option("title") ?? "").join(" "), fold },
    convert(body.slice(start).join("\n")),
  );
}
