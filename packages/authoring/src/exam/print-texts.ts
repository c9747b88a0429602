/** Quizzes and written problems on paper. */
import { readFile } from "node:fs/promises";
import { extname, resolve } from "node:path";
import { escapeHtml } from "@lightcone/base";
import { mentionsAsText } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { markdownHtml } from "@lightcone/mdx/markdown-html";
import { Refusal } from "../command/refusal.ts";
import { loaded } from "../command/command.ts";
import { blankHtml, linesHtml, markedHtml, optionsHtml, type Printed } from "./answer-space.ts";
import type { Entry } from "./catalog.ts";
import { paragraphsHtml } from "./print-drill.ts";
import type { Wording } from "./wording.ts";

export async function printQuiz(
  t: Wording,
  { name, lesson, question }: Extract<Entry, { kind: "quiz" }>,
  order: readonly number[],
  reader: CourseReader,
): Promise<Printed> {
  const { kind, context = "", ask, options, why, range } = question;
  const { works, collection, definitions } = loaded(await reader.references());
  const exported = lesson.mentions.flatMap(({ id }) => collection?.find(id)?.work ?? []);
  const mentioned = {
    works: new Map([...exported, ...works].map((work) => [work.id, work])),
    definitions: new Map(definitions.map((definition) => [definition.id, definition])),
  };
  const { translation } = t;
  const html = (text: string) =>
    markdownHtml(mentionsAsText(text, mentioned, translation), { ...lesson, translation });
  const shown = order.map((index) => options[index]!);
  const right = options.filter(({ isRight }) => isRight || kind === "order");
  const labels = shown.map(({ label }) => html(label));
  const tolerance = range?.tolerance ? ` ± ${range.tolerance}` : "";
  const unit = escapeHtml(range?.unit ?? "");
  const numberHtml = (marked: readonly number[]) =>
    marked.map((index) => escapeHtml(shown[index]!.label) + tolerance).join();
  const task = (marked: readonly number[]) =>
    html(context) +
    html(ask) +
    (kind === "number"
      ? blankHtml(t.html("answer"), numberHtml(marked), unit)
      : optionsHtml(t, kind, "", labels, marked));
  const reasons = [...right.map((option) => option.why), why].map(html).join("");
  const places = right.map((option) => shown.indexOf(option));
  const printed = {
    sheet: task([]),
    key: `${task(places)}<div class="why">${reasons}</div>`,
    answers: [
      kind === "number" ? `<b>${numberHtml(places)}</b> ${unit}` : markedHtml(t, kind, labels, places),
    ],
  };
  return selfContained(name, printed, async (source) => {
    const file = lesson.published?.find(({ address }) => address === source);
    return file ? reader.bytes(file.path) : null;
  });
}

export function printProblem(
  t: Wording,
  { name, task, answer, folder }: Extract<Entry, { kind: "problem" }>,
  points: number,
): Promise<Printed> {
  const html = (text: string) =>
    folder === undefined ? paragraphsHtml(text) : markdownHtml(text, { translation: t.translation });
  const notes = answer.trim() === "" ? `<p>${t.html("noNotes")}</p>` : html(answer.trim());
  const printed = {
    sheet: html(task) + linesHtml(points),
    key: `${html(task)}<div class="why">${notes}</div>`,
    answers: [],
    remark: t.html("writtenAnswer"),
  };
  return selfContained(name, printed, async (source) =>
    readFile(resolve(folder!, decodeURIComponent(source))),
  );
}

/**
 * Puts the files of pictures into the HTML.
 * @throws {Refusal} if a picture or a formula would be broken.
 */
async function selfContained(
  name: string,
  { sheet, key, answers, remark }: Printed,
  read: (source: string) => Promise<Uint8Array | null>,
): Promise<Printed> {
  const [, formula] =
    /class="katex-error"[^>]*>([^<]*)/.exec(key) ??
    /<mstyle mathcolor="#cc0000"><mtext>([^<]*)/.exec(key) ??
    [];
  if (formula !== undefined)
    throw new Refusal(
      `${name}: KaTeX cannot typeset ${formula}. Correct it, or write \\$ for a dollar sign.`,
    );
  const sources = /(?<=<img src=")(?!data:)[^"]+/g;
  const inlined = new Map<string, string>();
  for (const [source] of key.matchAll(sources)) {
    const bytes = await read(source).catch(() => null);
    if (bytes === null)
      throw new Refusal(
        `${name}: the picture ${source} is not a file here. Save it beside the text, and give its path.`,
      );
    // Browsers recognize the other formats by their content.
    const type = extname(source).toLowerCase() === ".svg" ? "svg+xml" : "png";
    inlined.set(source, `data:image/${type};base64,${Buffer.from(bytes).toString("base64")}`);
  }
  const inline = (html: string) => html.replace(sources, (source) => inlined.get(source)!);
  return { sheet: inline(sheet), key: inline(key), answers: answers.map(inline), remark };
}
