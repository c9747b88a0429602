import type { Markup } from "../markup/markup.ts";

/** The end of a figure's caption: a verdict in a few words, and the sentence that explains it. */
export type Finding = {
  /** "good" needs evidence that something was achieved. The mere absence of a violation is "neutral". */
  readonly tone: "good" | "neutral" | "bad" | "open";
  readonly verdict: string;
  readonly reason: string;
};

/** A figure that needs no script, divided into the parts of its frame. */
export type MarkupFigure = { readonly finding: Finding; readonly picture: Markup; readonly details: Markup };
