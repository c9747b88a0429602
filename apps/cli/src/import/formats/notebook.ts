/** Turns a Jupyter notebook into Markdown: its text, its code, and the outputs and pictures that it has stored. */
import { posix } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { counted } from "@lightcone/base";
import { z } from "zod";
import { encodeAddress } from "../convert/links.ts";
import { box, codeBlock } from "../convert/markdown.ts";
import { splitFrontMatter } from "../source/page.ts";
import { asData, asText } from "../source/yaml.ts";
import type { Converted } from "./converted.ts";
import {
  type CellRules,
  cellSchema,
  joined,
  type Output,
  type Shown,
  visibleCells,
} from "./notebook-cells.ts";

const notebookSchema = z.object({ cells: z.array(cellSchema), metadata: z.unknown().optional() });
const pictureTypes = { "image/png": "png", "image/jpeg": "jpg", "image/gif": "gif", "image/svg+xml": "svg" };
const mostOutputLines = 200;

/** @throws if the text is not a notebook. */
export function convertNotebook(file: string, json: string, rules: CellRules): Converted {
  const { cells, metadata } = readNotebook(json);
  const { language_info: info, kernelspec } = asData(metadata);
  const language = (
    asText(asData(info)["name"]) ||
    asText(asData(kernelspec)["language"]) ||
    "python"
  ).toLowerCase();
  const [first] = cells;
  const { data, body } = splitFrontMatter(first && first.cell_type !== "code" ? first.source : "");
  const head = first?.source.slice(0, first.source.length - body.length) ?? "";
  const hasHead = Object.keys(data).length > 0;
  const own = hasHead ? [{ ...first!, source: body }, ...cells.slice(1)] : cells;
  const options = {
    ...rules.options,
    ...asData(asData(metadata)["mystnb"]),
    ...data,
    ...asData(data["execute"]),
  };
  const { shown, hasRemoved, doubts } = visibleCells(own, { ...rules, options });
  const pictures = new Map<string, Buffer>();
  const remarks = new Set<string>();

  /** The address of the first picture in a bundle of formats; null if it has none. */
  function addPicture(bundle: Readonly<Record<string, unknown>>): string | null {
    const [type, ending] =
      Object.entries(pictureTypes).find(([each]) => joined.safeParse(bundle[each]).success) ?? [];
    if (type === undefined) return null;
    const content = joined.parse(bundle[type]);
    const name = `${posix.parse(file).name}-pictures/${pictures.size + 1}.${ending}`;
    pictures.set(
      posix.join(posix.dirname(file), name),
      Buffer.from(content, /^\s*</.test(content) ? "utf8" : "base64"),
    );
    return encodeAddress(name);
  }

  const withPictures = (text: string, attachments: Shown["attachments"] = {}) =>
    text
      .replace(
        /(?<=\(|src=["'])attachment:([^)"']+?)(?=\)|["']| ")/g,
        (source, name: string) =>
          addPicture(attachments[name] ?? attachments[name.replaceAll("%20", " ")] ?? {}) ?? source,
      )
      .replace(
        /(?<=\(|src=["'])data:(image\/[\w+]+);base64,([\w+/=\s]+)/g,
        (source, type: string, content: string) => addPicture({ [type]: content }) ?? source,
      );

  function outputLines(output: Output): string[] {
    const { output_type: type, text = "", data: bundle = {} } = output;
    if (type === "stream") return printed(text);
    if (type === "error") return printed(`${output.ename}: ${output.evalue}`);
    const picture = addPicture(bundle);
    if (picture !== null) return [`![A figure that the notebook's code has drawn](${picture})`];
    const as = (format: string) => joined.safeParse(bundle[format]).data;
    const html = as("text/html")?.replace(/<style\b[^]*?<\/style>/gi, "");
    const isStatic =
      html !== undefined && !/<(?:script|svg|canvas)\b|about:blank|srcdoc=|data:(?:video|audio)/i.test(html);
    const formula = as("text/latex")?.trim().startsWith("$") ? as("text/latex") : undefined;
    const rich =
      as("text/markdown") ?? formula ?? (isStatic ? html.replace(/\s*\n\s*/g, " ").trim() : undefined);
    if (rich !== undefined) return [withPictures(rich)];
    const isInteractive =
      html !== undefined || Object.keys(bundle).some((format) => format.startsWith("application/"));
    if (isInteractive)
      remarks.add("an output needs scripts, so only its plain text is shown. Paste a picture of it.");
    const plain = as("text/plain") ?? "";
    return /^\[?<[\w.]+ [^\n]*>\]?$/.test(plain) ? [] : printed(plain); // such as <Figure size 640x480 with 1 Axes>
  }

  function cellLines(cell: Shown): string[] {
    const { cell_type: type, source, outputs, attachments } = cell;
    const isCode = type === "code";
    const text = isCode
      ? codeBlock(language, source.trimEnd().split("\n"))
      : [withPictures(source, attachments)];
    const results = joinStreams(outputs).flatMap((output) => ["", ...outputLines(output), ""]);
    return [
      ...(source.trim() === "" ? [] : folded(cell.foldsSource, isCode ? "code" : "details", text)),
      ...(results.some(Boolean) ? folded(cell.foldsOutputs, "output", results) : []),
    ];
  }

  const isRaw = ({ cell_type: type }: Shown) => type === "raw";
  if (shown.some((cell) => isRaw(cell) && cell.source.trim() !== ""))
    remarks.add("raw cells were left out. Make them Markdown cells if readers need them.");
  const parts = shown.filter((cell) => !isRaw(cell)).map((cell) => cellLines(cell).join("\n").trim());
  const text = [...(hasHead ? [head.trim()] : []), ...parts.filter(Boolean)].join("\n\n");
  return {
    text: `${text}\n`,
    pictures,
    doubts,
    remarks: [...remarks],
    ...(hasRemoved && { leftOut: "removed cells or marked solutions" }),
  };
}

/** Whether a text has most lines of a notebook, as it does if Jupytext or nbconvert wrote it. */
export function isCopyOf(json: string, text: string): boolean {
  const linesOf = (source: string) => source.match(/\S.*\S/g) ?? [];
  const written = new Set<string>(linesOf(text));
  try {
    const lines = readNotebook(json).cells.flatMap(({ source }) => linesOf(source));
    return lines.filter((line) => written.has(line)).length > lines.length / 2;
  } catch {
    return false;
  }
}

function readNotebook(json: string) {
  try {
    return notebookSchema.parse(JSON.parse(json));
  } catch {
    throw new Error(
      "this notebook is damaged, or older than format 4. Open it in Jupyter, and save it again.",
    );
  }
}

const folded = (isFolded: boolean, kind: string, lines: readonly string[]) =>
  isFolded ? box({ kind, fold: "closed" }, lines) : lines;

/** Jupyter stores what a cell prints in many pieces. */
function joinStreams(outputs: readonly Output[]): Output[] {
  const result: Output[] = [];
  for (const output of outputs) {
    const last = result.at(-1);
    if (output.output_type !== "stream" || last?.name !== output.name) result.push(output);
    else result[result.length - 1] = { ...output, text: `${last!.text ?? ""}${output.text ?? ""}` };
  }
  return result;
}

/** A progress bar returns to the start of its line, so only its last state counts. */
function printed(text: string): string[] {
  const lines = stripVTControlCharacters(text)
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.split("\r").at(-1)!);
  if (lines.join("") === "") return [];
  const more = lines.length - mostOutputLines;
  return codeBlock(
    "text",
    more > 0 ? [...lines.slice(0, mostOutputLines), `… and ${counted(more, "more line")}`] : lines,
  );
}
