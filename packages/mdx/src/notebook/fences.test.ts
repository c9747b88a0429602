/** The scanner of fences is in `base`, which has no parser to compare it with. */
import { findFencedBlocks } from "@lightcone/base";
import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import remarkGfm from "remark-gfm";
import remarkMdx from "remark-mdx";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import { expect, test } from "vitest";

const parsers = {
  mdx: unified().use(remarkParse).use(remarkMdx).use(remarkGfm),
  markdown: unified().use(remarkParse).use(remarkGfm),
};

const prefixes = fc
  .array(fc.constantFrom(" ", "  ", "    ", "\t", ">", "> ", "- ", "*  ", "1. ", "12) "), { maxLength: 2 })
  .map((parts) => parts.join(""));
const contents = fc.oneof(
  fc.constantFrom("```", "````", "~~~", "~~~~", "``` ", "```js", "~~~ a`b", "```a```", "``"),
  fc.constantFrom("word", "# word", "", "---"),
);
/** Some lines in the same containers. */
const passages = fc
  .tuple(prefixes, fc.array(contents, { minLength: 1, maxLength: 4 }))
  .map(([prefix, lines]) =>
    lines.map((line, at) => (at === 0 ? prefix : prefix.replace(/[^>\t]/g, " ")) + line),
  );
const texts = fc
  .tuple(fc.array(passages, { minLength: 1, maxLength: 5 }), fc.constantFrom("\n", "\r\n", "\r"))
  .map(([parts, ending]) => [...parts.flat(), "end"].join(ending));

const visible = (code: string) => code.replace(/[\s>]/g, "");

function parsedBlocks(text: string, dialect: keyof typeof parsers) {
  const blocks = [];
  visit(parsers[dialect].parse(text), "code", ({ position: { start }, value }) => {
    if (/^(?:```|~~~)/.test(text.slice(start.offset)))
      blocks.push({ line: start.line, code: visible(value) });
    // Unlike CommonMark, this parser begins no list with an empty item or a number above 1 after indented code.
    else fc.pre(!/12\)|[-*.][ \t]+$/m.test(text));
  });
  return blocks;
}

test.each(["mdx", "markdown"] as const)(
  "the scanner finds the same blocks as the parser of %s",
  async (dialect) => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(texts, (text) => {
        const blocks = findFencedBlocks(text, { dialect });
        // In plain Markdown, the scanner is deliberately more lenient about indented fences.
        fc.pre(
          dialect === "mdx" ||
            blocks.every(({ prefix }) => !/(?:^|[> ]) $|\t ?$/.test(prefix.replace(/> $/, ">"))),
        );
        expect(
          blocks.map(({ firstLine, code }) => ({ line: firstLine + 1, code: visible(code.join("")) })),
        ).toEqual(parsedBlocks(text, dialect));
        for (const { prefix, isClosed } of blocks)
          seen.add(`${isClosed ? "closed" : "open"} ${prefix.trim().slice(-1)}`.trim());
      }),
      { numRuns: deep(400, 10_000) },
    );
    expect([...seen]).toEqual(
      expect.arrayContaining(["closed", "open", "closed >", "open >", "closed -", "open -"]),
    );
  },
);
