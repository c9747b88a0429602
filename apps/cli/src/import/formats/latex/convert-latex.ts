/** Converts LaTeX, and finds the words and figures that its page must have. */
import { posix } from "node:path";
import { endOfGroup, hiddenInLatex } from "../../privacy/hidden-latex.ts";
import { applyCuts } from "../../privacy/hidden-parts.ts";
import type { Converted, Reader } from "../converted.ts";
import { pandoc } from "../pandoc.ts";
import { disguisesIn } from "./disguises.ts";
import { judgeEnvironments } from "./environments.ts";
import { macroExpander } from "./macros.ts";
import { algorithmsAsCode, plainLatex } from "./plain-latex.ts";
import { proseOf } from "./prose.ts";
import { readSources } from "./sources.ts";
import { commandsIn, environments, type Rewrite, rewrite } from "./syntax.ts";
import { algorithms, drawings, layoutCommand } from "./vocabulary.ts";

const argumentsOf = (text: string, names: string) =>
  commandsIn(text, names, "om").map(({ values }) => values[1] ?? "");
const sourcesOf = (text: string, names: string, shape: string) =>
  commandsIn(text, names, shape).map(({ start, end }) => text.slice(start, end));
const unreadable = (name: string) => `${name} cannot be read, and its definitions may hide a part of it`;

/** A formula keeps the text of a phantom in the page's source. Signs and zeros only align, so they may stay. */
const blankPhantoms: Rewrite = [
  "[vh]?phantom",
  "m",
  ([text = ""], source) => (/^[-+=0.,{}\s]*$/.test(text) ? source : `${/^\\[a-z]+/.exec(source)![0]}{0}`),
];

const withoutBookmarks: Rewrite = ["texorpdfstring", "mm", ([printed]) => `{${printed}}`];

export function convertLatex(file: string, read: Reader, paths: ReadonlySet<string>): Converted {
  const { document, styles, missingStyles, listing, restore } = readSources(file, read);
  const { preamble, body: visible, doubts, hasRemoved } = visiblePart(document, styles, restore);
  const drawn = [...visible.matchAll(environments(drawings))].map(([, name]) => `\\begin{${name}}`);
  const folders = [
    "",
    ...argumentsOf(preamble + visible, "graphicspath").flatMap((list) => list.split(/[{}]+/)),
  ];
  const exists = (path: string) => paths.has(posix.join(posix.dirname(file), path));
  const body = rewrite(algorithmsAsCode(visible.replace(environments(drawings), ""), listing), [
    "includegraphics(?:<[^<>]*>)?",
    "om",
    ([options = "", name = ""]) =>
      `\\includegraphics[${options}]{${pictureFiles(name, folders).find(exists) ?? name}}`,
  ]);
  const input = restore(`${preamble}\n\\begin{document}\n${plainLatex(body)}\n\\end{document}`);
  const { text, remarks, skipped } = pandoc("latex", input, argumentsOf(body, "label"));
  const unknown = skipped.filter(
    (name) => !layoutCommand.test(name) && commandsIn(body, name, "").length > 0,
  );
  const figures = argumentsOf(body, "includegraphics");
  if (unknown.length > 0)
    remarks.push(`Pandoc left out \\${unknown.join(", \\")}. Compare the page with the printed document.`);
  if (figures.some((name) => /\.pdf$/i.test(name)))
    remarks.push("figures in PDF are only links. Put an SVG or PNG file with the same name beside each.");
  return {
    text,
    remarks,
    doubts: [...doubts, ...missingStyles.map(unreadable)],
    pictures: new Map(),
    ...(hasRemoved && { leftOut: "parts that LaTeX skips" }),
    original: { prose: proseOf(body), figures: [...figures, ...drawn] },
  };
}

/** The files that may have a picture, with those first that a page can show. */
function pictureFiles(name: string, folders: readonly string[]): string[] {
  const stem = name.trim().replace(/\.(?:pdf|eps)$/i, "");
  return [".svg", ".png", ".jpg", ".jpeg", ".pdf", ".eps", ""].flatMap((ending) =>
    folders.map((folder) => posix.join(folder, stem + ending)),
  );
}

/** The document with its macros expanded and its hidden parts removed, and the reasons to think that more is hidden. */
function visiblePart(document: string, styles: string, restore: (text: string) => string) {
  let hasCuts = false;
  let cutLeavesGroup = false;
  let isCutShort = false;
  function withoutHidden(text: string): string {
    const { cuts } = hiddenInLatex(`${text}\n`);
    hasCuts ||= cuts.some(({ kind }) => kind !== "");
    isCutShort ||= cuts.some(({ end }) => end > text.length);
    cutLeavesGroup ||= cuts.some(({ start, end }) => endOfGroup(`{${text.slice(start, end)}`, 0, -1) >= 0);
    return applyCuts(text, cuts).text;
  }
  const [, head = "", rest = ""] = /^(?:([^]*?)\\begin\s*\{document\})?([^]*)$/.exec(
    withoutHidden(document),
  )!;
  const macros = macroExpander();
  // An environment may use a macro that is defined after it, so this takes two passes.
  const definitions = macros.expand(macros.expand(`${styles}\n${head}`));
  macros.undecided.clear(); // the preamble prints nothing
  const expanded = withoutHidden(macros.expand(rest.replace(/\\end\s*\{document\}[^]*/, "")));
  const { excluded, unknownIn } = judgeEnvironments(definitions + expanded, macros.has);
  const body = expanded.replace(environments(excluded.join("|")), "");
  // The keywords of pseudocode, such as \If and \Comment, hide nothing. Neither do a formula's or a drawing's own conditions.
  const judged = body
    .replace(environments(drawings), "")
    .replace(environments(algorithms), (code) => code.replace(/\\\w*(?:If|IF|Comment|COMMENT|When)\b/g, ""))
    .replace(/\\ifmmode\b/g, "");
  const doubts = [
    ...(isCutShort ? ["a hidden part never ends, so the rest was left out"] : []),
    ...hiddenInLatex(sourcesOf(head, "documentclass", "om").join("") + judged).doubts,
    ...[...macros.undecided].map((name) => `the definition of \\${name} may hide a part of it`),
    ...sourcesOf(head, String.raw`input(?=\{(?!glyphtounicode|xy|epsf))`, "g").map(unreadable),
    ...(cutLeavesGroup ? ["a condition that begins in a macro may hide a part of it"] : []),
    ...disguisesIn(judged, definitions, restore).map((name) => `${name} may hide a part of it`),
    ...unknownIn(judged).map((name) => `\\begin{${name}} may hide a part of it`),
  ];
  // Pandoc fails on much of the code in style files, and needs only these commands.
  const preamble = [
    ...sourcesOf(definitions, "title", "og").slice(0, 1), // Pandoc makes a list of the titles in a condition
    ...sourcesOf(definitions, "subtitle|graphicspath", "og"),
    ...sourcesOf(definitions, "DeclareMathOperator", "mm"),
    ...sourcesOf(definitions, "newtheorem|theoremstyle", "gogo"),
    // Pandoc drops a group at the start of an environment, such as its heading, unless a known command comes first.
    ...sourcesOf(definitions, "(?:re)?newenvironment", "moomm").map((source) =>
      source
        .replace(/^[^{]*\{[^}]*\}[^{]*\{(?=\s*(?:\\[a-z]+\s*)*\{\\)/, "$&\\emph{}")
        .replace(/\\(?:noindent|(?:small|med|big)skip)\b/g, ""),
    ),
    ...sourcesOf(definitions, String.raw`newif\s*\\if\w+|(?!if)\w+(?:true|false)|newtoggle`, "g"),
  ].filter((source) => !/\\\w*@/.test(source));
  return {
    preamble: preamble.join("\n"),
    body: [blankPhantoms, withoutBookmarks].reduce(rewrite, body),
    doubts: [...new Set(doubts)],
    hasRemoved: hasCuts || body !== expanded,
  };
}
