// @ts-check
/** Reads the tutorial, so that the proof runs the commands that readers see. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../src/places.mjs";

const file = "docs/your-own-course.md";
const sections = readFileSync(join(root, file), "utf8").split(/^#+ /m);

/** @param {string} text */
const blocksIn = (text) =>
  [...text.matchAll(/^```(?:console|nginx)\n(.*?)\n```$/gms)].map(([, block = ""]) => block);

/** The blocks of commands and settings that the proof has not asked for yet. */
export const unusedBlocks = new Set(sections.flatMap(blocksIn));

/** @param {string} heading */
export function section(heading) {
  const text = sections.find((each) => each.startsWith(`${heading}\n`));
  assert(text !== undefined, `${file} has no heading "${heading}".`);
  const block = (index = 0) => {
    const found = blocksIn(text)[index];
    assert(found !== undefined, `${file} has no block ${index + 1} under "${heading}".`);
    unusedBlocks.delete(found);
    return found;
  };
  return {
    block,
    commands: (index = 0) => block(index).match(/(?<=^\$ ).*/gm) ?? [],
    /** The code that follows these words in a sentence. @param {string} words */
    codeAfter(words) {
      const code = text.replaceAll("\n", " ").split(`${words} \``)[1]?.split("`")[0];
      assert(code !== undefined, `${file} has no code after "${words}" under "${heading}".`);
      return code;
    },
  };
}
