/** Finds the elements that a browser does not show. */
import { attribute } from "../convert/markdown.ts";
import type { Cut } from "./mask.ts";

const invisible =
  /display\s*:\s*["']?none|visibility\s*:\s*["']?(?:hidden|collapse)|(?:opacity|font-size)\s*:\s*0(?![.\d])/i;
const hidingClasses = ["hidden", "hide", "d-none", "is-hidden", "invisible", "speaker-notes", "instructor"];
const isVoid = (name: string) => /^(?:img|br|hr|input|source|embed)$/i.test(name);

/** The selectors of all rules that hide something on every screen. */
function hidingSelectors(css: string): string[] {
  const rules = css.replace(/\/\*[^]*?\*\/|@media[^{]*\{(?:[^{}]*\{[^{}]*\})*/g, "").split("}");
  return rules.flatMap((rule) => {
    const [before = "", declarations = ""] = rule.split("{").slice(-2);
    return invisible.test(declarations)
      ? before
          .split(/;|^---$/m)
          .at(-1)!
          .split(",")
      : [];
  });
}

/** The simple selectors, such as `.answer` and `#key`, that a style sheet hides. */
export const hiddenSelectors = (css: string): string[] =>
  hidingSelectors(css).flatMap((selector) => /^\s*[a-z]*([.#][\w-]+)\s*$/.exec(selector)?.[1] ?? []);

/** The last class, or the kind of Obsidian's box, in each selector that hides something. */
export const hiddenNames = (css: string): string[] =>
  hidingSelectors(css).flatMap(
    (selector) => /(?:\.|data-callout=["']?)([\w-]+)["'\]]*\s*$/.exec(selector)?.[1] ?? [],
  );

/** The classes of CSS frameworks that hide an element. Bootstrap's `d-md-block` shows it again on wide screens. */
export const hasHidingClass = (classes: readonly string[]): boolean =>
  classes.some((each) => hidingClasses.includes(each)) &&
  !classes.some((each) => /^(?:d-)?(?:sm|md|lg|xl)[-:](?!none|hidden)/.test(each));

function isHiddenTag(name: string, attributes: string, selectors: readonly string[]): boolean {
  const classes = attribute(attributes, "class(?:Name)?")?.split(/\s+/) ?? [];
  const [style = ""] = /\bstyle\s*=\s*(?:"[^"]*"|'[^']*'|\{\{[^{}]*|\S+)/i.exec(attributes) ?? [];
  return (
    /(?:^|\s)hidden(?!=\{false|=["']?until-found)(?:[\s=/]|$)/i.test(
      attributes.replace(/(?<!hidden=)(["']).*?\1/gs, ""),
    ) ||
    invisible.test(style) ||
    attribute(attributes, "data-visibility") === "hidden" ||
    (name === "template" && attributes.trim() === "") ||
    (classes.includes("notes") && (name === "aside" || classes.length === 1)) ||
    hasHidingClass(classes) ||
    classes.some((each) => selectors.includes(`.${each}`)) ||
    selectors.includes(`#${attribute(attributes, "id")}`)
  );
}

/** `text` has no code and no comments. `siteSelectors` are those that the site's style sheets hide. */
export function hiddenElements(text: string, siteSelectors: readonly string[]): Cut[] {
  const styles = text.match(/<style\b[^]{0,100000}?<\/style>/gi) ?? [];
  const selectors = [
    ...siteSelectors,
    ...styles.flatMap((style) => hiddenSelectors(style.replace(/^<[^>]*>/, ""))),
  ];
  const tags = /<([a-zA-Z][\w-]*)((?:\s(?:"[^"]*"|'[^']*'|[^"'<>]){0,4000})?)>/g;
  const cuts: Cut[] = [];
  for (let tag; (tag = tags.exec(text));) {
    const [source, name = "", attributes = ""] = tag;
    if (!isHiddenTag(name, attributes, selectors)) continue;
    if (!isVoid(name) && !source.endsWith("/>")) tags.lastIndex = endOfElement(text, tags.lastIndex, name);
    cuts.push({ start: tag.index, end: tags.lastIndex, kind: "hidden HTML" });
  }
  return cuts;
}

/** Without its end tag, a paragraph ends at an empty line, and any other element takes the rest of the text. */
function endOfElement(text: string, from: number, name: string): number {
  const tags = new RegExp(`<(/?)${name}(?=[\\s>])[^<>]*>`, "gi");
  tags.lastIndex = from;
  let depth = 1;
  for (let tag; (tag = tags.exec(text));) {
    if (name === "p" && !tag[1]) break;
    depth += tag[1] ? -1 : 1;
    if (depth === 0) return tags.lastIndex;
  }
  const blankLine = name === "p" ? text.indexOf("\n\n", from) : -1;
  return blankLine < 0 ? text.length : blankLine;
}
