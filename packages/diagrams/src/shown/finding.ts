import type { Markup } from "../markup/markup.ts";

/** The end of a figure's caption: a verdict in a few words, and the sentence that explains it. */
export type Finding = {
  readonly tone: "good" | "bad" | "open";
  readonly verdict: string;
  readonly reason: string;
};

/** A figure that needs no script, divided into the parts of its frame. */
export type MarkupFigure = { readonly finding: Finding; readonly picture: Markup; readonly details: Markup };
