import type { Position, ProseNumber } from "../model/ir.ts";
import { startOf } from "../diagnostics/problem.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { untranslatedText } from "./own-words.ts";

/**
 * The numbers in a lesson's prose that need a source. Not included are numbers in code and formulas, parts of names (2PC,
 * 64-bit), 0 and 1, years, and numbers that only refer to a place: section 3, figure 8, RFC 6298.
 */
export function proseNumbers(tree: Tree): ProseNumber[] {
  return blocksOf(tree).flatMap(numbersIn);
}

/** A continuous piece of prose: a paragraph, a heading, a table, or an attribute that the page shows. */
type Block = Piece[];

/** A text with its position in the file, or a citation, which is the source for its whole sentence. */
type Piece = {
  readonly text: string;
  readonly start: Position;
  readonly claim: string | null;
};

/** Marks a citation in the text of a block. Authors never write this character. */
const citation = "\uE000";

/** The attributes whose text the page shows. */
const shown = ["ask", "wrong", "caption"];

function blocksOf(tree: Tree): Block[] {
  const blocks: Block[] = [];
  const open = () => {
    const block: Block = [];
    blocks.push(block);
    return block;
  };
  const walk = (node: TreeNode, block: Block, claim: string | null): void => {
    const start = startOf(node);
    const add = (text: string) => void block.push({ text, start, claim });
    switch (node.type) {
      case "text":
        return add(untranslatedText(node));
      case "break":
        return add(" ");
      case "inlineCode":
      case "inlineMath":
        return add("`");
      case "mdxJsxTextElement":
      case "mdxJsxFlowElement": {
        if (node.name === "Cite") return add(citation);
        for (const attribute of node.attributes) {
          const { type, value } = attribute;
          if (type === "mdxJsxAttribute" && typeof value === "string" && shown.includes(attribute.name))
            open().push({ text: value, start, claim: null });
        }
        const own = node.name === "Claim" ? (attributeOf(node, "id") ?? null) : claim;
        // The text of a side note or a box is separate from the sentence around it.
        const inner = node.name === "Sidenote" || node.type === "mdxJsxFlowElement" ? open() : block;
        for (const child of node.children) walk(child, inner, own);
        return;
      }
      default: {
        const isBlock = ["paragraph", "heading", "table"].includes(node.type);
        const inner = isBlock ? open() : block;
        if (node.type === "tableCell") block.push({ text: " ", start, claim });
        if ("children" in node) for (const child of node.children) walk(child, inner, claim);
      }
    }
  };
  walk(tree, open(), null);
  return blocks;
}

type Jsx = Extract<TreeNode, { type: "mdxJsxTextElement" | "mdxJsxFlowElement" }>;

function attributeOf(node: Jsx, name: string): string | undefined {
  const found = node.attributes.find(
    (attribute) => attribute.type === "mdxJsxAttribute" && attribute.name === name,
  );
  return typeof found?.value === "string" ? found.value : undefined;
}

/** Digits with commas between thousands, and decimals, but not as a part of a name or of another number. */
const number = /(?<![\p{L}\p{N}_.\-–])\d+(?:,\d{3})*(?:\.\d+)?(?![\p{L}\p{N}_]|[-–]\p{L})/gu;
const place =
  /(?:§|\b(?:sections?|chapters?|figures?|tables?|parts?|lessons?|steps?|theorems?|lemmas?|definitions?|propositions?|corollary|lines?|versions?|RFC))\s*$/i;
const sentenceEnd = /[.!?]["”’)]*\s+(?=["“‘(]*\p{Lu})/gu;

function numbersIn(block: Block): ProseNumber[] {
  const text = block.map((piece) => piece.text).join("");
  const ends = [0, ...[...text.matchAll(sentenceEnd)].map((match) => match.index + 1), text.length];
  const cited = ends.map((from, sentence) => text.slice(from, ends[sentence + 1]).includes(citation));
  const lines = linesOf(block);
  let sentence = 0;
  let at = 0; // they only move forward, because one table may have thousands of numbers
  return [...text.matchAll(number)].flatMap(({ 0: written, index }) => {
    if (isExempt(written, text.slice(Math.max(0, index - 80), index))) return [];
    while (ends[sentence + 1]! <= index) sentence++;
    while ((lines[at + 1]?.begin ?? Infinity) <= index) at++;
    const { start, begin, claim } = lines[at]!;
    return [
      {
        written,
        isCited: cited[sentence]!,
        claim,
        position: { ...start, column: start.column + index - begin },
      },
    ];
  });
}

const isExempt = (written: string, before: string): boolean =>
  ["0", "1"].includes(written) || /^(?:1[89]|20)\d\d$/.test(written) || place.test(before);

/** The lines of all pieces, each with the index at which it begins in the block's text. */
function linesOf(block: Block) {
  let end = 0;
  return block.flatMap(({ text, start, claim }) =>
    text.split(/(?<=\n)/).map(({ length }, down) => {
      end += length;
      const own = down === 0 ? start : { ...start, line: start.line + down, column: 1 };
      return { begin: end - length, start: own, claim };
    }),
  );
}
