import { visit } from "unist-util-visit";
import type { Element, LessonIR, LessonProblem, Mention } from "../model/ir.ts";
import { didYouMean } from "../diagnostics/nearest.ts";
import { startOf } from "../diagnostics/problem.ts";
import type { Tree } from "../model/tree.ts";
import { isElement } from "./elements.ts";

const elements: readonly Element[] = ["Cite", "Term", "Claim"];

/** The elements of a lesson that refer to something by its id. An element without an id is a problem. */
export function readMentions(
  tree: Tree,
  file: string,
): { readonly mentions: readonly Mention[]; readonly problems: readonly LessonProblem[] } {
  const mentions: Mention[] = [];
  const problems: LessonProblem[] = [];
  visit(tree, (node) => {
    if (!isElement(node)) return;
    const element = elements.find((name) => name === node.name);
    if (element === undefined) return;
    const position = startOf(node);
    const id = node.attributes.find(
      (attribute) => attribute.type === "mdxJsxAttribute" && attribute.name === "id",
    );
    if (typeof id?.value === "string") mentions.push({ element, id: id.value, position });
    else {
      const hint = `Write \`<${element} id="..."\`, with the id in double quotes.`;
      problems.push({ file, ...position, message: `this ${element} has no id`, hint });
    }
  });
  return { mentions, problems };
}

/** The ids that exist, for each element. */
export type Known = Readonly<Record<Element, readonly string[]>>;

const places: Readonly<Record<Element, string>> = {
  Cite: "The works are in bibliography.json, bibliography.bib or bibliography.csl.json.",
  Term: "The terms are in glossary.json.",
  Claim: "If the claim is new, record it: `npx --no lightcone record --claims`.",
};

/** The mentions of things that do not exist. */
export function unknownMentions({ file, mentions }: LessonIR, known: Known): LessonProblem[] {
  return mentions
    .filter(({ element, id }) => !known[element].includes(id))
    .map(({ element, id, position }) => {
      const hint = `${didYouMean(id, known[element])}${places[element]}`;
      return { file, ...position, message: `there is no ${nouns[element]} \`${id}\``, hint };
    });
}

const nouns: Readonly<Record<Element, string>> = { Cite: "work", Term: "term", Claim: "claim" };
