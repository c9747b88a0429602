import { readdir } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import { didYouMean, targetKey, type LessonIR } from "@lightcone/mdx";
import type { References } from "@lightcone/mdx/load";
import { removedGuides } from "@lightcone/mdx/moved-guides";
import { builtFile } from "../built/built.ts";
import { guides } from "../course/folders.ts";
import type { Problem } from "../course/problem.ts";

const advice = {
  docs: "Write `/docs/NAME/`, with the name of a guide or module of Lightcone.",
  glossary: "Write `/glossary/ID/`, with the id of a term in glossary.json.",
};

/** Warnings about links to pages that the manual or the glossary lacks. */
export async function deadLinks(
  { addresses, targets }: LessonIR,
  { definitions, unread }: References,
): Promise<Problem[]> {
  const terms = definitions.map(({ id }) => id);
  const problems: Problem[] = [];
  for (const address of addresses) {
    const { url } = targets?.[targetKey(address)] ?? address;
    const [, section, name = ""] = /^\/(docs|glossary)(?:\/([^#?]*?))?\/?(?:[#?]|$)/.exec(url ?? "") ?? [];
    if ((section !== "docs" && section !== "glossary") || address.isMdxTag) continue;
    if (section === "glossary" && unread?.includes("Term")) continue;
    const names = section === "docs" ? await (docsPages ??= readDocsPages()) : terms;
    if (section === "docs" && removedGuides.includes(name)) continue; // its address leads to its successor
    if (name === "" ? names.length > 0 : names.includes(name)) continue;
    problems.push({
      file: address.file,
      ...address.position,
      severity: "warning",
      message: `the site has no page \`${url}\``,
      hint: didYouMean(name, names) + advice[section],
    });
  }
  return problems;
}

let docsPages: Promise<string[]> | undefined;

/** The guides, and the reference of everything that cells can use. */
async function readDocsPages(): Promise<string[]> {
  const { names } = (await import(pathToFileURL(builtFile("library")).href)) as { names: readonly string[] };
  return [
    ...(await readdir(guides)).flatMap((file) => /^(.*)\.md$/.exec(file)?.[1] ?? []),
    ...names.map((name) => name.slice("lightcone/".length)),
    "changelog",
    "globals",
  ];
}
