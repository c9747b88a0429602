/** The pictures of a scene that need no script: one moment of each run, and the captions. */
import { isolated, languageMarkOf } from "@lightcone/base";
import type { Verdict } from "@lightcone/histories";
import type { Execution } from "@lightcone/simulation";
import { html, type Markup } from "../markup/markup.ts";
import { element, type SvgElement } from "../svg/element.ts";
import type { Floor } from "./floor/floor.ts";
import { floorOf, sizeOf, stillWidths } from "./floor/floors.ts";
import { rectangle } from "./floor/marks.ts";
import { focusedOn } from "./focus.ts";
import { type Moment, momentAt, momentWords } from "./moment.ts";
import { futureAt } from "./sequence/future.ts";
import { stagedFor, type Staging, stagingOf, wordedIn } from "./staging.ts";
import { type Panel, panelAt, type SharedStep, type SharedStory, sharedStory } from "./story/shared-story.ts";
import type { Step } from "./story/steps.ts";
import { storyOf } from "./story/story.ts";
import { english, type Wording } from "../words/wording.ts";

/** The attributes of a floor's `svg` element. */
export const floorAttributes = ({ width, height }: Floor) => ({
  class: "lc-diagram lc-floor",
  viewBox: `0 0 ${width} ${height}`,
  width,
  height,
});

/** The attributes that describe a moment's drawing to a screen reader. */
export function pictureLabel(staging: Staging, moment: Moment, floor: Floor) {
  const words = floor.words?.(moment) ?? momentWords(staging, moment);
  const { lang } = languageMarkOf(staging.t, words);
  return { role: "img", "aria-label": words, ...(lang !== undefined && { lang }) };
}

type Shown = {
  readonly step: number;
  /** False for one step in a series of pictures. */
  readonly isResting?: boolean;
  /** Whether a game offers a move on a message. A sequence diagram shades it, as the live scene will. */
  readonly isInPlay?: (panel: number, envelope: number) => boolean;
};

/** The drawings of one step, for wide and for narrow frames. The style sheet shows the one that fits. */
export function stepPicture(
  panels: readonly Panel[],
  story: SharedStory,
  step: number,
  options: Omit<Shown, "step"> = {},
): Markup {
  const kinds = ["wide", "narrow"] as const;
  return html(
    "div",
    "lc-sc-picture",
    ...kinds.map((kind) => stepPanels(panels, story, { ...options, step }, kind)),
  );
}

export function stepPanels(
  panels: readonly Panel[],
  story: SharedStory,
  { step, isResting = true, isInPlay }: Shown,
  kind: keyof typeof stillWidths,
): Markup {
  const size = sizeOf(
    panels.map(({ staging }) => staging),
    stillWidths[kind],
  );
  const all = panels.map(({ name, staging }, panel) => {
    const { now, emphasis } = panelAt(story, { step, micros: story.steps[step]!.micros }, staging, panel);
    const moment = momentAt(staging, now, emphasis, futureAt(story, { step, isResting }, staging));
    const floor = floorOf(staging, size);
    const label = pictureLabel(staging, moment, floor);
    const { marks, targets } = floor.front(moment);
    const shaded = targets.filter(
      ({ thing }) => floor.isSequence && thing.kind === "message" && isInPlay?.(panel, thing.envelope),
    );
    const svg: SvgElement = element("svg", { ...floorAttributes(floor), ...label }, [
      ...shaded.map(({ box }) => rectangle(box, "lc-sq-shade", 6)),
      floor.back(moment),
      marks,
    ]);
    return html(
      "div",
      "lc-sc-panel",
      name !== "" && html("p", moment.hasFailed ? "lc-sc-broken" : {}, isolated(name)),
      svg,
    );
  });
  return html("div", { class: `lc-sc-panels lc-sc-${kind}`, "data-columns": size.columns }, ...all);
}

/** A caption and the space after it. It is marked if its language may differ from that of the scene. */
function markedCaption(text: string, t: Wording): (Markup | string)[] {
  const mark = languageMarkOf(t, text);
  return mark.lang === undefined ? [`${isolated(text)} `] : [html("span", mark, isolated(text)), " "];
}

/** The caption of a step, with its emphasized sentence. */
export const captionOf = ({ words, stress }: Step, t = english): (Markup | string)[] => [
  ...markedCaption(words(), t),
  ...(stress
    ? [
        html(
          "b",
          {
            class: `lc-sc-${stress.tone}-news`,
            ...languageMarkOf(t, stress.text),
            ...(stress.isUntranslated && { lang: "en" }),
          },
          isolated(stress.text),
        ),
      ]
    : []),
];

const MOST_CAPTIONS = 20;

export type ListedStep = SharedStep & { readonly number: number };

/** The steps up to the decisive one, and a few after it, with their numbers in the list of captions. */
export function listedSteps({ steps, decisive }: SharedStory): ListedStep[] {
  const from = Math.max(0, Math.min(decisive + 3, steps.length) - MOST_CAPTIONS);
  const told = steps.slice(from, from + MOST_CAPTIONS).flatMap((step, place, listed) => {
    const previous = listed[place - 1];
    const { stress, ...plain } = step;
    const isRecalled = stress?.text === previous?.stress?.text;
    if (isRecalled && step.words() === previous?.words()) return [];
    return [isRecalled ? plain : step];
  });
  return told.map((step, place) => ({ ...step, number: from + place + 1 }));
}

/** A game's task appears once, with a label. After a caption, it would seem to describe that step. */
export function captionList(story: SharedStory, t = english): Markup {
  const steps = listedSteps(story);
  const opening = story.steps[0]!.stress;
  const task = opening?.tone === "plain" ? opening.text : null;
  const items = steps.map((step, place) => {
    const label = place === 0 && task !== null && taskLabel(task, t);
    const caption = step.stress?.text === task ? markedCaption(step.words(), t) : captionOf(step, t);
    return html("li", {}, label, ...caption);
  });
  return html("ol", { class: "lc-sc-captions", start: steps[0]!.number }, ...items);
}

function taskLabel(task: string, t: Wording): Markup {
  const text = t("yourTask", { task });
  return html("b", { class: "lc-sc-task", ...languageMarkOf(t, text) }, `${text} `);
}

export type StillOptions = {
  /** The index of the event at which a check fails. The captions then tell only what led to it. */
  readonly failing?: number | null;
  /** True if the check blames that event, and false if the run only stalls there. */
  readonly isChosen?: boolean | undefined;
  /** The sentence about the failure. The scene draws the fields that it names. */
  readonly headline?: string;
  /** The name of the node that did wrong. */
  readonly culprit?: string | undefined;
  /** The verdict on the run's history, whose conflict is among the causes. */
  readonly historyVerdict?: Verdict | undefined;
  readonly t?: Wording;
};

/** A run as a still scene: its decisive moment, and its captions as a list. */
export function stillScene(execution: Execution, options: StillOptions = {}): Markup {
  const { panels, story } = soleStory(execution, options);
  const { t } = panels[0]!.staging;
  return html("div", "lc-sc-still", stepPicture(panels, story, story.decisive), captionList(story, t));
}

/** Each step of a run's story as a still picture with its caption, for pages that step without scripts. */
export function stillSteps(execution: Execution, options: StillOptions = {}): Markup[] {
  const { panels, story } = soleStory(execution, options);
  return [...story.steps.entries()]
    .slice(-MOST_CAPTIONS)
    .map(([place, step]) =>
      html(
        "div",
        "lc-sc-still",
        html("p", "lc-sc-caption", ...captionOf(step, options.t)),
        stepPicture(panels, story, place, { isResting: false }),
      ),
    );
}

function soleStory(execution: Execution, { failing = null, t = english, ...failure }: StillOptions) {
  const whole = wordedIn(t, stagingOf(execution));
  const staging =
    failing === null
      ? stagedFor(failure.headline ?? "", whole)
      : focusedOn({ ...failure, event: failing }, whole);
  const panels = [{ name: "", staging, story: storyOf(staging, { focus: staging.focus }) }];
  return { panels, story: sharedStory(panels, null) };
}
