import rehypeKatex from "rehype-katex";
import { visit } from "unist-util-visit";
import type { LessonIR } from "../model/ir.ts";
import { optionsWith } from "./notation.ts";

export type Typesetting = {
  readonly notation?: LessonIR["notation"] | undefined;
  readonly format?: LessonIR["format"] | undefined;
  readonly translation?: LessonIR["translation"];
};

type Transformer = ReturnType<typeof rehypeKatex>;

/**
 * A rehype plugin that sets the formulas of a lesson, or of a piece of it such as a hint. The definitions that the text lacks
 * come first. Its own take effect at their places, because a lesson may define a macro again.
 */
export const typeset =
  ({ notation, format }: Typesetting): Transformer =>
  (tree, file) => {
    const texts = new Set<string>();
    visit(tree, "text", ({ value }) => void texts.add(value));
    const missing = notation?.macros.filter((definition) => !texts.has(definition));
    rehypeKatex(optionsWith(missing, format))(tree, file);
  };
