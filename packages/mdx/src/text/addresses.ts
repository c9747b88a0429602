/** The addresses of links in a lesson. */
import { SKIP, visit } from "unist-util-visit";
import { slugOf } from "./headings.ts";
import type { LessonProblem } from "../model/ir.ts";
import { didYouMean } from "../diagnostics/nearest.ts";
import { startOf } from "../diagnostics/problem.ts";
import { idOf, textOf } from "./tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";

/** The pages of the site besides those of lessons and terms. A test of the site compares them with its folders. */
export const sitePages: readonly string[] = [
  "/",
  "/claims/",
  "/glossary/",
  "/map/",
  "/labs/",
  "/syllabus/",
  "/assignments/",
  "/textbooks/",
  "/does-not-reproduce/",
  "/licenses/",
  "/notebook/",
  "/check/",
  "/review/",
  "/review/key-points/",
  "/docs/",
];

type Words = { readonly message: string; readonly hint: string };

/** The links that lead nowhere. `anchors` are those of the lesson's page. Other checks know which lessons and files exist. */
export function addressProblems(tree: Tree, anchors: readonly string[], file: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  const own = new Set([...anchors, ...ownAnchors(tree), "references"]);
  visit(tree, (node) => {
    if ((node.type !== "link" && node.type !== "definition") || node.position === undefined) return;
    const isNamed =
      node.type === "definition" || textOf(node) !== "" || node.children.some(({ type }) => type !== "text");
    if (isNamed && /^(?![a-z][a-z\d+.-]*:)[^/#]/i.test(node.url)) return;
    const found = isNamed ? addressMistake(node.url, own) : withoutText(node.url, own);
    if (found === null) return;
    problems.push({ file, ...startOf(node), ...found });
  });
  return problems;
}

/** A link to a theorem has its text by now. */
function withoutText(url: string, anchors: ReadonlySet<string>): Words {
  const anchor = decoded(url.slice(1));
  if (!/^#./.test(url) || anchors.has(anchor))
    return { message: "this link has no text", hint: "Write `[text](address)`." };
  return {
    message: `no theorem or definition has the anchor \`${anchor}\``,
    hint: `${didYouMean(anchor, [...anchors])}An anchor is in the brackets of its box: \`> [!THEOREM #name]\`.`,
  };
}

/** The anchors that the elements of a text define. */
export function ownAnchors(tree: Tree): string[] {
  const anchors: string[] = [];
  visit(tree, (node) => {
    // Another check asks for `##` here, and then the anchor exists.
    if (node.type === "heading" && node.depth === 1) anchors.push(slugOf(textOf(node)));
    anchors.push(...anchorsOfNode(node));
  });
  return anchors;
}

/** The anchors in MDX to which other lessons can link, besides those of sections: theorems, deeper headings and HTML. */
export function innerAnchors(tree: Tree): string[] {
  const anchors: string[] = [];
  visit(tree, (node) => {
    if ("name" in node && node.name === "svg") return SKIP;
    const isHtml = "name" in node && /^[a-z]/.test(node.name ?? "");
    if (isHtml || node.type === "blockquote" || node.type === "emphasis")
      anchors.push(...anchorsOfNode(node));
    return;
  });
  return anchors;
}

function anchorsOfNode(node: TreeNode): string[] {
  if (!("attributes" in node)) return node.type === "code" || idOf(node) === undefined ? [] : [idOf(node)!];
  return node.attributes.flatMap((one) => {
    if (one.type !== "mdxJsxAttribute" || typeof one.value !== "string") return [];
    return one.name === "id" || (one.name === "name" && node.name === "a") ? one.value : [];
  });
}

export function decoded(url: string): string {
  try {
    return decodeURIComponent(url).replaceAll("\0", "%00");
  } catch {
    return url; // a name with a percent sign
  }
}

export function addressMistake(url: string, anchors: ReadonlySet<string>): Words | null {
  if (url === "") return { message: "this link has no address", hint: "Write `[text](address)`." };
  if (url.startsWith("#")) {
    const anchor = decoded(url.slice(1));
    if (anchor === "" || anchors.has(anchor) || anchor.startsWith("reference-")) return null;
    const hint = `${didYouMean(anchor, [...anchors])}The anchor of a heading is its text in lower case, with hyphens for spaces.`;
    return { message: `this lesson has no anchor \`${anchor}\``, hint };
  }
  const path = /^https?:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?(\/.*)?$/.exec(url);
  if (path !== null)
    return { message: "this address exists only on your machine", hint: `Write \`${path[1] ?? "/"}\`.` };
  if (/^(?:https?:\/\/[^\s/]|mailto:.+@|tel:)/i.test(url)) return null;
  if (/^\/\//.test(url)) return { message: "this address has no `https:`", hint: `Write \`https:${url}\`.` };
  if (/^(?:https?|htt|htp|htps|hhttps?|ttps?)[:;]?\/+/i.test(url) || /^https?:/i.test(url))
    return {
      message: `the address \`${url}\` does not begin with \`https://\``,
      hint: `Write \`https://${url.replace(/^[a-z]+[:;]?\/*/i, "")}\`.`,
    };
  if (/^[a-z][a-z\d+.-]*:/i.test(url))
    return {
      message: `browsers do not follow \`${url.split(":")[0]}:\` from a page`,
      hint: "Write an address with `https://`.",
    };
  if (url.startsWith("/")) return siteMistake(url);
  const incomplete = missingScheme(url);
  if (incomplete !== null) return incomplete;
  const slug = url
    .replace(/[#?].*$/, "")
    .replace(/(?:\/lesson)?\.mdx?$|\/$/, "")
    .split("/")
    .at(-1)!
    .replace(/^\d+-/, "");
  const meant = /^[a-z][a-z0-9-]*$/.test(slug) ? slug : "SLUG";
  return {
    message: `\`${url}\` is not the address of a page`,
    hint: `For a lesson, write \`/lessons/${meant}/\`, with its slug in course.json. For another site, write \`https://...\`.`,
  };
}

/** The mistake in an address that looks like a path, but means a mailbox or another site. */
export function missingScheme(url: string): Words | null {
  if (/^[^/\s@]+@[^/\s@]+\.\w+$/.test(url))
    return { message: "this address has no `mailto:`", hint: `Write \`mailto:${url}\`.` };
  if (/^(?:www\.|[\w-]+(?:\.[\w-]+)*\.(?:com|org|net|edu|io|dev|gov|info|eu|de|uk|fr|ch)(?=\/|$))/i.test(url))
    return { message: "this address has no `https://`", hint: `Write \`https://${url}\`.` };
  return null;
}

/**
 * Mistakes in an address of this site. A name with an ending may be any file that the site serves, and other checks know the
 * pages below `/docs/` and `/glossary/`.
 */
function siteMistake(url: string): Words | null {
  const path = url.replace(/[#?].*$/, "").replace(/\/?$/, "/");
  if (/^\/(?:lessons|labs|assignments|glossary)\/[^/]+\/$/.test(path)) return null;
  if (sitePages.includes(path) || path.startsWith("/docs/") || /\.\w+\/$/.test(path)) return null;
  const slug = path.split("/").findLast((part) => part !== "") ?? "SLUG";
  const hint = `For a lesson, write \`/lessons/${/^lessons?$/.test(slug) ? "SLUG" : slug}/\`. The other pages are ${sitePages.slice(1).join(", ")}.`;
  return { message: `the site has no page \`${path}\``, hint };
}
