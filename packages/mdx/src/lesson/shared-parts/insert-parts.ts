/**
 * Puts the text of each shared part in the place of its element. The lesson then has one tree, so its headings, citations, search
 * and reading time include the parts. Their nodes have their own file in their positions.
 */
import { visit } from "unist-util-visit";
import { readImports } from "../../components/read-imports.ts";
import type { Words } from "../../text/markdown-marks.ts";
import { startOf } from "../../diagnostics/problem.ts";
import { publicMdx, rangeOf, type Replacement } from "../../markdown/private-text.ts";
import type { MdxElement } from "../../text/elements.ts";
import type { LessonProblem } from "../../model/ir.ts";
import type { Tree, TreeNode } from "../../model/tree.ts";
import { parsePart, type PartSettings } from "./parse-part.ts";
import { importKey, isSharedPart, mostUses, type SharedPart, type SharedParts } from "./types.ts";

const mostCharacters = 2_000_000;

type Source = PartSettings & { readonly file: string; readonly sharedParts?: SharedParts | undefined };

/** The result has the lesson's text with those of its parts and without comments, and the files of the parts. */
export function insertSharedParts(lesson: Tree, lessonText: string, source: Source) {
  const problems: LessonProblem[] = [];
  const files = new Set<string>();
  let uses = 0;
  let characters = 0;

  /** `chain` has the files from the lesson to the one of this tree. */
  function insert(tree: Tree, text: string, chain: readonly string[]): string {
    const file = chain.at(-1)!;
    const { parts, removed } = takeImports(tree, file, source.sharedParts ?? {}, problems);
    if (removed.length === 0) return publicMdx(tree, text);
    const contents = new Map<TreeNode, Tree["children"]>();
    const replacements = [...removed];
    for (const { element, isInQuestion } of usesIn(tree, parts)) {
      const part = parts.get(element.name!);
      const mistake = useMistake(element, isInQuestion) ?? (part && excess(part, chain));
      if (mistake) problems.push({ file, ...startOf(element), ...mistake });
      const read = part && !mistake && isWithinLimits() ? expand(part, chain) : null;
      contents.set(element, read?.nodes ?? []);
      const lineStart = text.lastIndexOf("\n", rangeOf(element).start) + 1;
      const margin = text.slice(lineStart, rangeOf(element).start).replace(/[^>]/g, " ");
      const body = `${read?.body.trim() ?? ""}\n`.replaceAll("\n", `\n${margin}`);
      replacements.push({ ...rangeOf(element), text: body });
    }
    const body = publicMdx(tree, text, replacements);
    visit(tree, (node) => {
      if ("children" in node && node.children.some((child) => contents.has(child)))
        Object.assign(node, { children: node.children.flatMap((child) => contents.get(child) ?? child) });
    });
    return body;
  }

  const isWithinLimits = () => uses <= mostUses && characters <= mostCharacters;

  /** Counts a use. Only the first one beyond a limit gets a message. */
  function excess(part: SharedPart, chain: readonly string[]): Words | null {
    if (chain.includes(part.file))
      return {
        message: `this part would contain itself: ${[...chain.slice(chain.indexOf(part.file)), part.file].join(" → ")}`,
        hint: "Remove one of these imports.",
      };
    if (!isWithinLimits()) return null;
    uses += 1;
    characters += part.text.length;
    if (isWithinLimits()) return null;
    return {
      message: `a lesson can use parts ${mostUses} times, with ${mostCharacters.toLocaleString("en-US")} characters in all`,
      hint: "Split the lesson.",
    };
  }

  function expand(part: SharedPart, chain: readonly string[]) {
    files.add(part.file);
    const parsed = parsePart(part, `part-${uses}-`, source, problems);
    if (parsed === null) return null;
    const { tree, text } = parsed;
    adopt(tree, part.file);
    const body = parsed.body ?? insert(tree, text, [...chain, part.file]);
    return { nodes: tree.children, body };
  }

  const body = insert(lesson, lessonText, [source.file]);
  const distinct = new Map(problems.map((problem) => [JSON.stringify(problem), problem]));
  return { body, files: [...files], problems: [...distinct.values()] };
}

/** Gives the nodes of a part its file. If it has a title, its headings move one level down, below the lesson's title. */
function adopt(tree: Tree, file: string): void {
  const hasTitle = tree.children.some((node) => node.type === "heading" && node.depth === 1);
  visit(tree, (node) => {
    if (node.type === "heading" && hasTitle && node.depth < 6) node.depth++;
    for (const { position } of [node, ...("attributes" in node ? node.attributes : [])])
      if (position) Object.assign(position.start, { file });
  });
}

/** Removes the imports of parts from a tree, and returns the parts by the names of their elements; null for a wrong import. */
function takeImports(tree: Tree, file: string, known: SharedParts, problems: LessonProblem[]) {
  const parts = new Map<string, SharedPart | null>();
  const removed: Replacement[] = [];
  visit(tree, "mdxjsEsm", (node) => {
    const module = node.data!.estree!;
    module.body = module.body.filter((statement) => {
      if (statement.type !== "ImportDeclaration" || !isSharedPart(String(statement.source.value)))
        return true;
      const alone = { ...node, data: { estree: { ...module, body: [statement] } } };
      const { imports, problems: inNames } = readImports({ type: "root", children: [alone] }, file);
      const { source, names, position } = imports[0]!;
      const found = known[importKey(file, source)] ?? unread(source);
      const isDefault = names.length === 1 && names[0]!.exported === "default";
      const isTaken = isDefault && parts.has(names[0]!.local);
      const mistake = !isDefault
        ? wrongForm(source)
        : isTaken
          ? taken(names[0]!.local)
          : "message" in found
            ? found
            : null;
      if (mistake)
        problems.push(isDefault || inNames.length === 0 ? { file, ...position, ...mistake } : inNames[0]!);
      for (const { local } of statement.specifiers)
        parts.set(local.name, !mistake && "text" in found ? found : null);
      removed.push({ start: statement.range![0], end: statement.range![1], text: "" });
      return false;
    });
    if (module.body.length === 0) removed.push({ ...rangeOf(node), text: "" }); // with its comments
  });
  return { parts, removed };
}

const unread = (source: string): Words => ({
  message: `the part \`${source}\` was not read`,
  hint: `Write its path without backslashes, and import at most ${mostUses} parts.`,
});

const wrongForm = (source: string): Words => ({
  message: "a shared part is imported as a whole, under one name",
  hint: `Write \`import Name from "${source}"\`, and then \`<Name />\`.`,
});

const taken = (name: string): Words => ({
  message: `another part already has the name \`${name}\``,
  hint: "Import this one under another name.",
});

function usesIn(tree: Tree, parts: ReadonlyMap<string, unknown>) {
  const found: { element: MdxElement; isInQuestion: boolean }[] = [];
  const inQuestions = new Set<TreeNode | undefined>();
  visit(tree, (node, _, parent) => {
    const name = "attributes" in node ? (node.name ?? "") : "";
    if (inQuestions.has(parent) || name === "Quiz" || name === "Predict") inQuestions.add(node);
    if (!parts.has(name)) return;
    found.push({ element: node as MdxElement, isInQuestion: inQuestions.has(node) });
    return "skip";
  });
  return found;
}

function useMistake({ type, name, attributes, children }: MdxElement, isInQuestion: boolean): Words | null {
  if (attributes.length > 0 || children.length > 0)
    return {
      message: `the part \`${name}\` takes no attributes and no content`,
      hint: `Write \`<${name} />\`.`,
    };
  if (type === "mdxJsxTextElement")
    return {
      message: `\`${name}\` cannot be inside a line of text`,
      hint: `Write \`<${name} />\` on a line of its own.`,
    };
  return isInQuestion
    ? { message: `\`${name}\` cannot be inside a question`, hint: "Move it before the question." }
    : null;
}
