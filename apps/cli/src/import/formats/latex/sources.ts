/** Gathers the files of a document, without comments. Verbatim text is set aside, so that no rule takes it for LaTeX. */
import { posix } from "node:path";
import type { Reader } from "../converted.ts";
import { commandsIn, rewrite } from "./syntax.ts";

const verbatim = [
  String.raw`\\begin\{(?<name>[vV]erbatim\*?|lstlisting|minted)\}[^]*?\\end\{\k<name>\}`,
  String.raw`\\(?:verb\*?|lstinline)(?<mark>[^a-zA-Z[{}\s]).*?\k<mark>`,
  String.raw`\\lstinline(?:\[[^\]]*\])?\{[^{}]*\}|\\(?:url|href)\{(?![^{}]*(?:#\d|\\[a-z]))[^{}]*\}`,
].join("|");
const token = new RegExp(
  String.raw`(${verbatim})|\\[a-zA-Z]+(?=%)|\\[^]|^[ \t]*%.*\n?|(?<=\S)%.*\n[ \t]*(?=\S)|%.*`,
  "gm",
);

export function readSources(file: string, read: Reader) {
  const pieces: string[] = [];
  const setAside = (source: string) => `\uFDD0${pieces.push(source) - 1}\uFDD2`;
  const restore = (text: string) =>
    text.replace(/\uFDD0(\d+)\uFDD2/g, (_, at: string) => pieces[Number(at)] ?? "");
  const listing = (code: string) =>
    setAside(`\\begin{verbatim}\n${restore(code).trimEnd()}\n\\end{verbatim}`);
  const beside = (name = "") => read(posix.join(posix.dirname(file), name.trim()));

  function withIncludes(written: string): string {
    const text = written.replace(token, (source, code?: string) => {
      if (code) return setAside(source);
      return source.startsWith("\\") ? source.replace(/^\\[a-zA-Z]{2,}$/, "$& ") : "";
    });
    // An \endinput before the end of a condition may be only a guard against loading the file twice.
    return rewrite(text.replace(/^[ \t]*\\endinput\b(?!\s*\\(?:fi|else)\b|\s*\})[^]*/m, ""), [
      "input|include|lstinputlisting|verbatiminput",
      "og",
      ([options = "", name], source) => {
        // The rest of a file whose lines are chosen may be a solution.
        const part = /(?:first|last)line|range/.test(options)
          ? null
          : (beside(`${name}.tex`) ?? beside(name));
        if (part === null) return source;
        return source.startsWith("\\in") ? withIncludes(part) : listing(part);
      },
    ]);
  }

  const loaded = new Set<string>();
  /** The author's own style files that cannot be read. Installed packages have no folder in their names. */
  const missingStyles: string[] = [];
  const stylesOf = (text: string): string[] =>
    commandsIn(text, "usepackage|RequirePackage|documentclass|LoadClass", "om")
      .flatMap(({ name, values: [, list = ""] }) =>
        list.split(",").map((each) => each.trim() + (/class/i.test(name) ? ".cls" : ".sty")),
      )
      .flatMap((name) => {
        if (loaded.has(name)) return [];
        loaded.add(name);
        const written = beside(name);
        if (written === null && name.includes("/")) missingStyles.push(name);
        const style = withIncludes(written ?? "");
        return [...stylesOf(style), style];
      });
  const document = withIncludes(read(file)!);
  return { document, styles: stylesOf(document).join("\n"), missingStyles, listing, restore };
}
