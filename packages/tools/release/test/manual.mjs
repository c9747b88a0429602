// @ts-check
/** Reads the guides on making and running a course, so that the proof runs the commands that readers see. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../src/places.mjs";

const tutorial = "docs/your-own-course.md";
const files = [tutorial, "docs/managing-a-course.md"];

/** @typedef {{ introduction: string, language: string, code: string }} Block A code block, with the paragraph before it. */

const read = (/** @type {string} */ file) => readFileSync(join(root, file), "utf8");

const sections = files.flatMap((file) => read(file).split(/^#+ /m));

/** @param {string} text @returns {Block[]} */
const blocksIn = (text) =>
  [...text.matchAll(/^(`{3,})(\w+)[^\n]*\n(.*?)\n\1$/gms)].map((match) => {
    const [, , language = "", code = ""] = match;
    const paragraph = text.slice(0, match.index).trimEnd().split("\n\n").at(-1) ?? "";
    return { introduction: paragraph.replaceAll("\n", " "), language, code };
  });

/** The commands, settings of servers and files of the tutorial that the proof has not asked for yet. */
export const unusedBlocks = new Set(
  files.flatMap((file) =>
    blocksIn(read(file))
      .filter(({ language }) => file === tutorial || ["console", "nginx"].includes(language))
      .map(({ code }) => code),
  ),
);

/** @param {string} heading */
export function section(heading) {
  const [text, ...others] = sections.filter((each) => each.startsWith(`${heading}\n`));
  assert(
    text !== undefined && others.length === 0,
    `The heading "${heading}" must occur once in ${files.join(", ")}.`,
  );
  const block = (index = 0) => {
    const found = blocksIn(text)[index]?.code;
    assert(found !== undefined, `The manual has no block ${index + 1} under "${heading}".`);
    unusedBlocks.delete(found);
    return found;
  };
  return {
    block,
    blocks() {
      const blocks = blocksIn(text);
      for (const { code } of blocks) unusedBlocks.delete(code);
      return blocks;
    },
    commands: (index = 0) => block(index).match(/(?<=^\$ ).*/gm) ?? [],
    /** The code that follows these words in a sentence. @param {string} words */
    codeAfter(words) {
      const code = text.replaceAll(/\s+/g, " ").split(`${words} \``)[1]?.split("`")[0];
      assert(code !== undefined, `The manual has no code after "${words}" under "${heading}".`);
      return code;
    },
  };
}
