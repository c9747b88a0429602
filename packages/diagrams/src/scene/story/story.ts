/** The steps of a scene: the moments at which it stops, each with a caption. */
import { inOneLanguage } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { noExceptions } from "@lightcone/simulation/parts";
import { type Instant, instantAt, spanOf } from "../../cluster/clock.ts";
import { nodeName } from "../../words/message.ts";
import { captionWords } from "../../words/phrases.ts";
import { brief, readable } from "../../words/visible.ts";
import { MOST_FAULTS, wordsIn } from "../focus.ts";
import type { Focus, Staging } from "../staging.ts";
import { type Change, firstChange } from "./change.ts";
import {
  closingStep,
  exceptionStep,
  exceptionWords,
  horizonWords,
  verdictStress,
  withVerdict,
} from "./ending.ts";
import {
  completed,
  crashLossSteps,
  despairSteps,
  generatedStep,
  moveSteps,
  networkSteps,
  outageSteps,
  type Step,
  visibleSteps,
  writtenStep,
} from "./steps.ts";
import { checkWords } from "./verdict.ts";
import { isTranslated, namesOrCount } from "../../words/wording.ts";

export type Story = {
  /** At least one. */
  readonly steps: readonly Step[];
  /** The step at which the scene opens if it must not give away an author's ending, as on a slide. */
  readonly opening: number;
  /** The step at which an untouched scene rests, and that a still picture shows. */
  readonly decisive: number;
  readonly isWon: boolean;
};

export type StoryOptions = {
  /** The author's sentence about the whole run. */
  readonly title?: string | null | undefined;
  /** With the focus of a failure, the story has only the events that led to it. */
  readonly focus?: Focus | null | undefined;
  /** For a run that the reader has changed. */
  readonly change?: Change | null | undefined;
};

export function storyOf(staging: Staging, options: StoryOptions = {}): Story {
  const story = plainStory(staging, options);
  const steps = completed(staging, story.steps);
  return { ...story, steps: isTranslated(staging.t) ? steps.map(withOneLanguage) : steps };
}

const withOneLanguage = (step: Step): Step => ({ ...step, words: () => inOneLanguage(step.words) });

function plainStory(staging: Staging, { title = null, focus = null, change = null }: StoryOptions): Story {
  const { appearance = {}, captions = [] } = staging.execution;
  const isTold =
    appearance.opening !== undefined ||
    appearance.narration !== undefined ||
    appearance.goal !== undefined ||
    appearance.moves !== undefined ||
    appearance.checks !== undefined ||
    captions.some(({ event }) => event !== null);
  const opensAtStart = focus === null && (isTold || appearance.plays === true);
  const first = firstStep(staging, opensAtStart && change === null ? title : null);
  const middle = focus !== null && change === null ? causeSteps(staging, focus) : toldSteps(staging, change);
  const steps = withVerdicts(
    staging,
    inOrder(staging, [first, ...middle]),
    focus === null || change !== null,
  );

  const reached = appearance.goal?.reached;
  const isWon = reached !== undefined && focus === null && !change?.isOutsideRules;
  const ending = isWon
    ? winningStep(staging, steps, reached, change)
    : change && exceptionStep(staging, change);
  if (ending) {
    const isAtEnd = ending.subject === null;
    const before = steps.filter(
      (step, place) => place === 0 || isAtEnd || compare(staging, step, ending) < 0,
    );
    return { steps: [...before, ending], opening: 0, decisive: before.length, isWon };
  }
  if (change !== null) steps.push(closingStep(staging, steps, change));
  else if (focus === null) return settled(staging, steps, { title, opensAtStart, isTold });
  const last = steps.length - 1;
  return { steps, opening: last, decisive: last, isWon: false };
}

type Settling = { readonly title: string | null; readonly opensAtStart: boolean; readonly isTold: boolean };

/** Finds the decisive step of a run that nobody has changed, and lets the story reach the end of the run. */
function settled(staging: Staging, given: readonly Step[], { title, opensAtStart, isTold }: Settling): Story {
  const { execution, layout } = staging;
  const { stateAt, goal, plays, checks } = execution.appearance ?? {};
  const end = instantAt(layout, Infinity);
  const steps = [...given];
  const goesOn = !isTold || plays === true || goal !== undefined;
  // A game that is played with inputs has no moves, so each of its runs is a play that needs an ending.
  // So does a game whose last step is only an aside about the network.
  const endsOnAside = steps.at(-1)!.subject === null && !steps.at(-1)!.isWritten;
  const missed = goal && withVerdict(goal, staging).missed;
  // Checks say nothing yet about a run that waits for the reader's first move.
  const hasEnding = checks === undefined ? endsOnAside : steps.length > 1;
  const verdict = goal === undefined ? verdictStress(staging, null) : undefined;
  if (verdict !== undefined) {
    const isAboutEnd = steps.length > 1 && steps.at(-1)!.subject === end.event;
    const words = isAboutEnd ? steps.pop()! : { subject: null, words: () => "" };
    steps.push({ ...words, ...end, isWritten: true, stress: verdict });
  } else if (missed !== undefined && (goal!.inputs !== undefined || hasEnding))
    steps.push({
      ...end,
      subject: null,
      isWritten: true,
      words: () => readable(missed, 400) + (checks ? horizonWords(staging, null) : ""),
    });
  else if (goesOn && compare(staging, steps.at(-1)!, end) < 0)
    steps.push({
      ...steps.at(-1)!,
      ...end,
      subject: null,
      ...(isTold ? { isRepeat: true } : { words: () => staging.t("ends") }),
    });
  if (goal !== undefined && steps.at(-1)!.stress === undefined)
    steps.push({ ...steps.pop()!, stress: { text: brief(goal.text, 200), tone: "plain" } });
  const failure = steps.findIndex(({ stress }) => stress?.tone === "bad");
  const chosen =
    stateAt == null ? -1 : steps.findLastIndex(({ micros }) => micros <= execution.events[stateAt]!.at);
  const isWhole = staging.view === "space-time" && !isTold;
  // The last visible change has the same states as the end, and says more.
  const last = isTold || given.length === 1 ? steps.length - 1 : given.length - 1;
  const point = isWhole ? steps.length - 1 : chosen >= 0 ? chosen : failure >= 0 ? failure : last;
  const decisive = hidesEnding(staging) ? 0 : point;
  if (title !== null && !opensAtStart)
    steps[decisive] = { ...steps[decisive]!, isWritten: true, words: () => sentence(title) };
  else if (!isTold && decisive === given.length) {
    // A resting scene shows this caption alone, and the end of the run is not news.
    const words = () => `${given.at(-1)!.words()} ${staging.t("ends")}`;
    steps[decisive] = { ...steps[decisive]!, words };
  }
  return { steps, opening: opensAtStart ? 0 : decisive, decisive, isWon: false };
}

/** Whether the author's decisive moment is the start. It then means the first step, although others may have the same time. */
export function hidesEnding({ execution, layout }: Staging): boolean {
  const { stateAt } = execution.appearance ?? {};
  return stateAt != null && execution.events[stateAt]!.at <= spanOf(layout).start;
}

function firstStep(staging: Staging, title: string | null): Step {
  const { execution, layout, servers } = staging;
  const { order } = layout.timetable;
  const { start } = spanOf(layout);
  const later = order.findIndex(
    (event) => execution.events[event]!.kind !== "start" || execution.events[event]!.at > start,
  );
  const event = order[Math.max(later === -1 ? order.length : later, execution.carried ?? 0, 1) - 1]!;
  const names = servers.map((node) => nodeName(execution, node));
  const begins = () =>
    execution.skipped
      ? staging.t("beginsLate")
      : staging.t("begins", { nodes: namesOrCount(names, 5, staging.t) });
  const goal = execution.appearance?.goal?.text;
  const { opening, narration } = execution.appearance ?? {};
  const told = opening === undefined ? narration?.findLast((one) => one.event <= event) : { text: opening };
  const titled = title === null ? null : sentence(title);
  const text = told ? captionWords(told, staging.t) : titled;
  return {
    micros: start,
    event,
    subject: null,
    isWritten: text !== null || goal !== undefined,
    words: () => text ?? (goal ? "" : begins()),
    ...(goal !== undefined && { stress: { text: brief(goal, 200), tone: "plain" } }),
  };
}

/** The author's captions where there are any, and generated ones elsewhere. */
function toldSteps(staging: Staging, change: Change | null): Step[] {
  const { appearance, captions, events, skipped } = staging.execution;
  const original = change?.original.execution;
  const first = change === null ? Infinity : firstChange(change);
  const guide = (original?.captions ?? captions ?? []).flatMap(({ text, event }) => {
    const isShared = change === null || (original!.skipped === skipped && (event ?? 0) < change.common);
    const isThere = event !== null && isShared && event < events.length;
    return isThere && events[event]!.at < first ? [writtenStep(staging, { event, text })] : [];
  });
  const isGuided = (original?.captions ?? captions ?? []).some(({ event }) => event !== null);
  if (isGuided && change === null) return guide;
  const narrated = appearance?.narration?.filter(
    ({ event }) => events[event]!.kind !== "start" || events[event]!.at > 0,
  );
  const steps = [
    ...(narrated ? outageSteps(staging) : visibleSteps(staging)),
    ...(narrated && change ? despairSteps(staging, first) : []),
    ...(narrated ?? []).map((caption) => writtenStep(staging, caption)),
    ...networkSteps(staging),
    ...crashLossSteps(staging),
  ];
  steps.push(...moveSteps(staging, change?.turns ?? [], steps));
  return isGuided ? [...guide, ...steps.filter(({ micros }) => micros >= first)] : steps;
}

function causeSteps(staging: Staging, { event: failing, headline, steps, messages }: Focus): Step[] {
  const { execution } = staging;
  const { at } = execution.events[failing]!;
  const narration = new Map(execution.appearance?.narration?.map((caption) => [caption.event, caption]));
  if (repeats(narration.get(failing)?.text ?? "", headline)) narration.delete(failing);
  // If nothing ever happens, the node that starts last is like all others.
  const starts = [...execution.events.keys()];
  const isStill = failing === starts.at(-1) && onlyStarts(execution);
  const faults = inOrder(staging, networkSteps(staging, messages)).filter(({ micros }) => micros < at);
  return [
    ...steps.map((event) =>
      narration.has(event)
        ? writtenStep(staging, narration.get(event)!)
        : generatedStep(staging, isStill ? starts : [event]),
    ),
    ...faults.slice(-MOST_FAULTS),
    ...crashLossSteps(staging).filter(({ event }) => event <= failing),
  ];
}

const onlyStarts = ({ events, envelopes, violations }: Execution): boolean =>
  envelopes.length === 0 && violations.length === 0 && events.every(({ kind }) => kind === "start");

/** Two sentences say the same if they share this much of their words. */
const SAME = 0.7;

function repeats(caption: string, headline: string): boolean {
  const own = new Set(wordsIn(caption.toLowerCase()));
  const told = new Set(wordsIn(headline.toLowerCase()));
  const shared = [...own].filter((word) => told.has(word));
  return shared.length > SAME * Math.max(own.size, told.size);
}

const compare = ({ layout: { timetable } }: Staging, a: Instant, b: Instant): number =>
  a.micros - b.micros || timetable.ranks[a.event]! - timetable.ranks[b.event]!;

/** Sorts steps, and keeps the last one about each event. The sort is stable, so the first step stays first. */
function inOrder(staging: Staging, steps: readonly Step[]): Step[] {
  const last = new Map(steps.map((step) => [step.subject, step]));
  return steps
    .filter((step) => step.subject === null || last.get(step.subject) === step)
    .sort((a, b) => compare(staging, a, b));
}

/** Adds the first violation and the wrong answer. Later captions recall them, unless an author wrote those. */
function withVerdicts(staging: Staging, given: readonly Step[], isWanted: boolean): Step[] {
  const { violations, appearance } = staging.execution;
  const failures = [
    ...violations.map(({ event, property }) => ({ event, property })),
    ...(appearance?.wrongAnswer === undefined ? [] : [{ event: appearance.wrongAnswer, property: null }]),
  ].sort((a, b) => a.event - b.event);
  const [failure] = failures;
  if (failure === undefined || !isWanted) return [...given];
  const own = generatedStep(staging, [failure.event]);
  const isTold = given.some(
    (step) => step.subject === failure.event || (step.isWritten && compare(staging, step, own) > 0),
  );
  const steps = isTold ? given : inOrder(staging, [...given, own]);
  const first = steps.findIndex((step, place) => place > 0 && compare(staging, step, own) >= 0);
  const wordsFor = (step: Step) =>
    failure.property === noExceptions
      ? exceptionWords(staging, failure.event)
      : verdictWords(staging, failure.property, step);
  // The caption of a win includes the verdict, so its language is still open.
  const stressOf = (step: Step): NonNullable<Step["stress"]> => ({
    get text() {
      return wordsFor(step);
    },
    tone: "bad",
  });
  return steps.map((step, place) =>
    first !== -1 && (place === first || (place > first && !step.isWritten))
      ? { ...step, stress: stressOf(step) }
      : step,
  );
}

/** A written caption explains the violation itself, so it needs only the name before a colon, such as "Election Safety". */
function verdictWords({ t }: Staging, property: string | null, { isWritten }: Step): string {
  if (property === null) return t("wrongAnswer");
  return t("violated", { property: brief((isWritten && property.split(": ")[0]) || property, 120) });
}

function winningStep(
  staging: Staging,
  steps: readonly Step[],
  { event, text }: { event: number; text: string },
  change: Change | null,
): Step {
  const stress = { text: staging.t("youWin"), tone: "good" } as const;
  if (staging.execution.appearance?.goal?.isJudgedAtEnd) {
    const words = () =>
      `${checkWords(staging, text) || staging.t("goalReached")}${horizonWords(staging, change)}`;
    return { ...instantAt(staging.layout, Infinity), subject: null, words, isWritten: true, stress };
  }
  const told = steps.find(({ subject }) => subject === event) ?? generatedStep(staging, [event]);
  const words =
    text === "" ? () => `${told.words()} ${told.stress?.text ?? ""}`.trim() : () => readable(text, 400);
  return { ...told, words, isWritten: true, stress };
}

const sentence = (title: string) => `${brief(title, 400)}${/[\p{STerm}:]["”]?$/u.test(title) ? "" : "."}`;
