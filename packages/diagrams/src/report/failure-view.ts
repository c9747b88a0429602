/** A failure in a page without scripts: one sentence, the advice, and the events that led to it as a scene. */
import type { Execution } from "@lightcone/simulation";
import { html, type Markup } from "../markup/markup.ts";
import { type StillOptions, stillScene, stillSteps } from "../scene/picture.ts";
import { sceneStyleSheet } from "../scene/style-sheet.ts";
import { brief } from "../words/visible.ts";

export const failureStyleSheet = `${sceneStyleSheet}
.lc-failure { max-width: 52rem; margin-block: 0.75rem; border: 1px solid var(--rule); border-top: 3px solid var(--danger); border-radius: 8px; overflow: clip; break-inside: avoid; }
.lc-failure > p { margin: 0.6rem 1rem; color: var(--ink-soft); }
.lc-failure > p:first-child { color: var(--ink); font-size: 1.125rem; }
/* The page loads no font, and a scene leaves room for a narrow one. */
.lc-failure svg text { font-size-adjust: ch-width 0.52; }
.lc-failure .lc-sc-captions { margin: 0.75rem 1rem; padding-inline-start: 1.5rem; }
.lc-steps { display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.25rem; padding: 0 1rem 0.6rem; color: var(--ink-soft); }
.lc-steps > input { width: 1.5rem; height: 1.5rem; margin: 0; accent-color: var(--accent); cursor: pointer; }
.lc-steps > span { margin-inline-end: 0.5rem; }
.lc-steps > .lc-sc-still { display: none; order: -1; flex: 0 0 calc(100% + 2rem); flex-direction: column-reverse; min-width: 0; margin-inline: -1rem; color: var(--ink); }
.lc-steps > :checked + .lc-sc-still { display: flex; }
.lc-steps .lc-sc-caption { min-height: 2.9em; margin: 0.6rem 1rem 0.3rem; }
@media print { .lc-steps > .lc-sc-still { display: flex; } .lc-steps > :is(input, span) { display: none; } }
`;

export type FailureView = Pick<StillOptions, "isChosen" | "culprit" | "historyVerdict"> & {
  readonly headline: string;
  readonly advice: readonly string[];
  readonly execution: Execution;
  /** The index of the event that shows the failure. */
  readonly failing: number;
  /** With a name that is unique in the page, the reader steps through the scene. Otherwise it is one still picture. */
  readonly steps: string | null;
};

const longest = 1_000;

export const failureView = ({ headline, advice, execution, steps, ...place }: FailureView): Markup =>
  html(
    "div",
    "lc-failure",
    ...[headline, ...advice].map((text) => html("p", {}, brief(text, longest))),
    steps === null
      ? stillScene(execution, { ...place, headline })
      : stepper(stillSteps(execution, { ...place, headline }), steps),
  );

/** Radio buttons choose the step, so the arrow keys work too. The scene opens at the failure. */
const stepper = (stills: readonly Markup[], name: string): Markup =>
  html(
    "div",
    { class: "lc-steps", role: "group", "aria-label": "The steps that led to the failure" },
    html("span", {}, "Step"),
    ...stills.flatMap((still, place) => [
      html("input", {
        type: "radio",
        name,
        "aria-label": `Step ${place + 1} of ${stills.length}`,
        ...(place === stills.length - 1 && { checked: "checked" }),
      }),
      still,
    ]),
  );
