/** The files of an exam: a sheet for each variant, and one key. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { escapeHtml, examMessages } from "@lightcone/base";
import type { Course } from "@lightcone/mdx";
import { sumPoints } from "@lightcone/cells/exercises";
import { builtFile } from "../built/built.ts";
import type { ExamCommand } from "../command/arguments.ts";
import { blankHtml, type Printed } from "./answer-space.ts";
import { answerTable } from "./answer-table.ts";
import { codeOf, codesToKeep, withIdentity } from "./codes.ts";
import { contentOf } from "./content.ts";
import { cssString, rightToLeftStyles, styleSheet } from "./style-sheet.ts";
import type { Drawn } from "./fill-sheets.ts";
import { languageAttributes, type Wording, wordingOf } from "./wording.ts";

type Variants = readonly (readonly Printed[])[];

const letterOf = (index: number) => String.fromCharCode("A".charCodeAt(0) + index);
const sheetFile = (index: number) => `sheet-${letterOf(index)}.html`;

/** The HTML by the name of its file. A variant that is already in the folder keeps its code. */
export function examPages(
  command: ExamCommand,
  course: Course,
  drawn: readonly (readonly Drawn[])[],
  folder: { readonly seed: string; readonly earlier: ReadonlyMap<string, string> },
): Map<string, string> {
  const variantsIn = (form: keyof Drawn) => drawn.map((sheet) => sheet.map((question) => question[form]));
  const inEnglish = (codes: readonly string[]) =>
    pagesWith(codes, command, { ...course, translation: undefined }, variantsIn("english"));
  const computed = variantsIn("english").map((printed) => codeOf(printed, folder.seed));
  const drafts = inEnglish(computed);
  const keptIn = (file: string) => codesToKeep(folder.earlier.get(file), drafts.get(file)!);
  const inKey = keptIn("key.html");
  const codes = computed.map((code, index) => keptIn(sheetFile(index))[0] ?? inKey[index] ?? code);
  const english = inEnglish(codes);
  const pages = pagesWith(codes, command, course, variantsIn("translated"));
  return new Map([...pages].map(([file, html]) => [file, withIdentity(html, english.get(file)!)]));
}

function pagesWith(
  codes: readonly string[],
  command: ExamCommand,
  course: Course,
  variants: Variants,
): Map<string, string> {
  const { instructions = "", questions } = command;
  const t = wordingOf(course.translation);
  const title = command.title === examMessages.english.title ? t("title") : command.title;
  const all = variants.map((printed, index) => {
    const letter = letterOf(index);
    const code = codes[index]!;
    const variant = t.html("variant", { letter });
    const head = (heading: string) =>
      `<h1><span>${heading}</span> <span>${variant}</span></h1>
<p>${escapeHtml(course.title)} · ${sizeOf(command, t)} · ${t.html("code", { code })}</p>`;
    const sections = (side: "sheet" | "key") =>
      questions
        .map(({ name, points }, place) => {
          const source = side === "key" ? ` <small>${variant} · ${escapeHtml(name)}</small>` : "";
          const { translation, [side]: body } = printed[place]!;
          const heading = `<h2${languageAttributes(course.translation, translation)}><span>${t.html("question", { number: place + 1 })}${source}</span> <small>${t.html("points", { count: points })}</small></h2>`;
          return `\n<section${languageAttributes(translation, course.translation)}>${heading}${body}</section>`;
        })
        .join("");
    const student = `<div class="student">${blankHtml(t.html("name"))}${blankHtml(t.html("studentId"))}</div>`;
    const sheet = `${head(escapeHtml(title))}${student}<p>${escapeHtml(instructions)}</p>${sections("sheet")}`;
    const footer = `${t("variant", { letter })} · ${t("code", { code })} · ${t("name")} ${"_".repeat(30)}`;
    return {
      printed,
      heading: `${variant} · ${t.html("code", { code })}`,
      file: sheetFile(index),
      html: page(t("sheetTitle", { title, letter }), footer, sheet, course),
      key: `<article>${head(t.html("keyTitle", { title }))}${sections("key")}</article>`,
    };
  });
  const answers = `<header class="answers"><h1>${t.html("answersTitle", { title })}</h1>
<p>${escapeHtml(course.title)} · ${sizeOf(command, t)}</p>${answerTable(t, all, questions)}</header>`;
  const key = page(
    t("keyTitle", { title }),
    t("keyFooter"),
    [answers, ...all.map((each) => each.key)].join("\n"),
    course,
  );
  return new Map(all.map(({ file, html }) => [file, html])).set("key.html", key);
}

export const sizeOf = ({ questions }: ExamCommand, t: Wording = wordingOf(undefined)): string =>
  `${t.html("questions", { count: questions.length })}, ${t.html("points", { count: sumPoints(questions.map(({ points }) => points)) })}`;

function page(title: string, footer: string, body: string, { language = "en", translation }: Course): string {
  const pageNumber = wordingOf(translation)
    .parts<{ counter: string }>("page", { page: { counter: "page" }, pages: { counter: "pages" } })
    .map((part) => (typeof part === "string" ? cssString(part) : `counter(${part.counter})`));
  const isRightToLeft = translation?.dir === "rtl";
  const styles =
    styleSheet(pageNumber.join(" ")) +
    (isRightToLeft || body.includes(' dir="rtl"') ? rightToLeftStyles : "");
  const formulas = body.includes('class="katex')
    ? readFileSync(join(builtFile("library"), "../KaTeX_styles.css"), "utf8")
    : "";
  return `<!doctype html>
<html lang="${escapeHtml(language)}" data-theme="light">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:">
<title>${escapeHtml(title)}</title>
<style>${formulas}${styles}@page { @bottom-left { content: ${cssString(footer)}; } }</style>
<main dir="${isRightToLeft ? "rtl" : "auto"}">${body}</main>
</html>
`;
}

/** The questions that differ from those on the earlier sheets, named as for `--redraw`. */
export function changedQuestions(
  files: readonly string[],
  earlier: ReadonlyMap<string, string>,
  pages: ReadonlyMap<string, string>,
): string[] {
  const questionsIn = (html = "") =>
    html
      .split(/(?=<section[^>]*><h2[^>]*><span>)/)
      .slice(1)
      .map(contentOf);
  return files.flatMap((file) => {
    const letter = /^sheet-(.)/.exec(file)?.[1];
    if (letter === undefined) return [];
    const before = questionsIn(earlier.get(file));
    return questionsIn(pages.get(file)).flatMap((content, place) =>
      content === before[place] ? [] : `${letter}${place + 1}`,
    );
  });
}
