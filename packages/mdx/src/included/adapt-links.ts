/** Adapts the links of a reused text before it is parsed, so that pages, questions, notebooks and the search all agree. */
import { findLesson } from "../model/contents.ts";
import { labNames } from "../labs/names.ts";
import type { Reuse } from "../model/reuse.ts";
import type { Selection } from "./selection.ts";

type Kind = "lessons" | "labs";

const isListed = ({ course }: Selection, kind: Kind, name: string) =>
  kind === "labs" ? labNames(course).includes(name) : findLesson(course, name) !== null;

/**
 * The lesson or lab of this course that a reused text means by a name; null if it is absent. An instructor's own lesson may have
 * the slug of a built-in one. Only a copy can mean that lesson.
 */
export function targetOf(selection: Selection, reuse: Reuse, kind: Kind, name: string): string | null {
  const taken = selection[kind].get(name);
  return taken === undefined || (reuse === "copied" && isListed(selection, kind, name)) ? name : taken;
}

const replaceLinks = (text: string, target: (kind: Kind, name: string) => string | null) =>
  text.replace(
    /(?<!!)\[([^[\]]*)\]\(\/(lessons|labs)\/([\w-]+)([/#][^()\s]*)?\)/g,
    (_, label: string, kind: Kind, name: string, rest: string = "") => {
      const found = target(kind, name);
      return found === null ? label : `[${label}](/${kind}/${found}${rest})`;
    },
  );

/** Links to absent lessons and labs become text. */
export const adaptLinks = (text: string, selection: Selection, reuse: Reuse): string =>
  replaceLinks(text, (kind, name) => targetOf(selection, reuse, kind, name));

/** A new copy keeps its links to absent lessons, which the course may take later. It loses those that would change their meaning. */
export const linksForCopy = (text: string, selection: Selection): string =>
  replaceLinks(text, (kind, name) =>
    isListed(selection, kind, name) ? targetOf(selection, "included", kind, name) : name,
  );
