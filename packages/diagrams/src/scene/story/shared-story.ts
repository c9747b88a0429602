/** One story for runs that share a frame and a clock. */
import { inOneLanguage } from "@lightcone/base";
import { type Instant, instantAt } from "../../cluster/clock.ts";
import type { Emphasis } from "../moment.ts";
import type { Staging } from "../staging.ts";
import type { Step } from "./steps.ts";
import { hidesEnding, type Story } from "./story.ts";

/** One run of a scene. Its name is empty if it is the only one. */
export type Panel = { readonly name: string; readonly staging: Staging; readonly story: Story };

export type SharedStep = Step & { readonly panel: number };

export type SharedStory = Omit<Story, "steps"> & { readonly steps: readonly SharedStep[] };

export function sharedStory(panels: readonly Panel[], title: string | null): SharedStory {
  const stepsOf = ({ story }: Panel, panel: number) => story.steps.map((step) => ({ ...step, panel }));
  if (panels.length === 1) return { ...panels[0]!.story, steps: stepsOf(panels[0]!, 0) };
  const goal = panels.map(({ story }) => story.steps[0]!.stress).find((stress) => stress !== undefined);
  const first = {
    ...stepsOf(panels[0]!, 0)[0]!,
    ...(title !== null && { words: () => title }),
    ...(goal && { stress: goal }),
  };
  const named = panels.flatMap((panel, place) =>
    stepsOf(panel, place)
      .slice(1)
      .map((step) => ({ ...step, words: () => inOneLanguage(() => `${panel.name}: ${step.words()}`) })),
  );
  named.sort((a, b) => a.micros - b.micros);
  // The outcome of a change is the last caption, also if another run takes longer.
  const closing = named
    .filter(({ isClosing }) => isClosing)
    .map((step) => ({ ...step, micros: named.at(-1)!.micros }));
  // After the captions of other runs, a repeated one would read as news.
  const told = [first, ...named.filter(({ isClosing, isRepeat }) => !isClosing && !isRepeat)];
  const all = [...told, ...(closing.length > 0 ? closing : leadToEnd(told.at(-1)!, named.at(-1)))];
  const won = all.findIndex(({ panel, stress }) => panels[panel]!.story.isWon && stress?.tone === "good");
  const steps = (won === -1 ? all : all.slice(0, won + 1)).map((step, place, { length }) =>
    place === 0 || place === length - 1 ? step : withoutReminder(step),
  );
  const isChanged = closing.length > 0 || won !== -1;
  const opensAtStart = panels.some(({ story }) => story.opening === 0);
  const point = opensAtStart || isChanged ? steps.length - 1 : lastDecisive(steps, panels);
  if (!opensAtStart && !isChanged && title !== null) steps[point] = { ...steps[point]!, words: () => title };
  const isHidden = !isChanged && panels.some(({ staging }) => hidesEnding(staging));
  return { steps, opening: opensAtStart ? 0 : point, decisive: isHidden ? 0 : point, isWon: won !== -1 };
}

/** The step by which each run has reached its own decisive one. */
function lastDecisive(steps: readonly SharedStep[], panels: readonly Panel[]): number {
  const passed = panels.map(() => 0);
  return steps.findIndex(({ panel }, place) => {
    if (place > 0) passed[panel]!++;
    return panels.every(({ story }, run) => passed[run]! >= story.decisive);
  });
}

/** The step that leads on to the end of the longest run, if no caption does. */
function leadToEnd({ words, stress }: SharedStep, end: SharedStep | undefined): SharedStep[] {
  if (!end?.isRepeat) return [];
  const { stress: own, ...place } = end;
  const kept = own?.tone === "plain" ? own : stress;
  return [{ ...place, words, ...(kept && { stress: kept }) }];
}

/** Each run ends by repeating the goal, but their story needs that only once. */
const withoutReminder = ({ stress, ...step }: SharedStory["steps"][number]) =>
  stress === undefined || stress.tone === "plain" ? step : { ...step, stress };

/** A place in a story: a step, and a time from that step's up to the next one's. */
export type Place = { readonly step: number; readonly micros: number };

/** What one panel draws at a place. */
export function panelAt(
  { steps }: SharedStory,
  { step, micros }: Place,
  { layout }: Staging,
  panel: number,
): { readonly now: Instant; readonly emphasis: Emphasis } {
  const instantOf = (place: number): Instant => {
    const one = steps[place]!;
    if (one.panel === panel) return one;
    // What happens here at the same time waits for its own caption.
    const own = steps.find((later, at) => at > place && later.panel === panel);
    const isUntold = place > 0 && own?.micros === one.micros && own.subject !== null;
    const earlier = steps.findLast((told, at) => at < place && told.panel === panel);
    if (isUntold && earlier?.micros === one.micros) return earlier;
    return instantAt(layout, isUntold ? one.micros - 1 : one.micros);
  };
  const current = steps[step]!;
  const isAtStep = micros <= current.micros;
  const { event, micros: time } = isAtStep ? instantOf(step) : instantAt(layout, micros);
  const previous = isAtStep ? step - 1 : step;
  return {
    now: { event, micros: time },
    emphasis: {
      since: previous < 0 ? null : instantOf(previous).event,
      subject: isAtStep && current.panel === panel ? current.subject : null,
    },
  };
}
