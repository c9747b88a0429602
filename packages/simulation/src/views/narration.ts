/** Calls the narrator and the goal of a scene for each event. They belong to the protocol, so changed runs have them too. */
import type { Phrase } from "@lightcone/base";
import { noExceptions } from "../engine/exception.ts";
import type { Execution } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { Mistake } from "../values/mistake.ts";
import { text } from "../values/shape.ts";
import type { Fields } from "./caption-event.ts";
import { type Goal, type StoredGoal, storedRound } from "./goal.ts";
import { writerOf } from "./phrased.ts";
import type { AnswerVerdict } from "./picture-options.ts";
import { eventFinder } from "./scene-calls.ts";
import { asEnd, type SceneEvent, type SceneEvents } from "./scene-event.ts";

/** A caption and its event. */
export type Told = {
  readonly event: number;
  readonly text: string;
  /** The sentences of a default caption, which a page translates. @internal */
  readonly phrases?: readonly Phrase[];
};

/** The event at which a client receives the answer that a verdict rejects. */
export function wrongAnswerIn(
  execution: Execution,
  history: readonly HistoryEvent[],
  verdict: AnswerVerdict,
): number | undefined {
  if (typeof verdict?.kind !== "string")
    throw new Mistake("Return a verdict, as in check: (history) => checkLinearizability(register, history).");
  const { client, id } = verdict.evidence?.blocking ?? {};
  const end = history.find((event) => event.kind !== "invoke" && event.client === client && event.id === id);
  return end && eventFinder(execution)(end);
}

const MOST = { captions: 2_000, characters: 400 };

/** The handler of such an event has not done what a caption or a goal would expect. */
const throws = ({ violates }: SceneEvent<Fields>) => violates.includes(noExceptions);

export function narrationOf(seen: SceneEvents, narrate: (event: SceneEvent<Fields>) => unknown): Told[] {
  const told: Told[] = [];
  const write = writerOf<SceneEvent<Fields>>(narrate) ?? ((event) => ({ text: narrate(event) }));
  for (const [event, described] of seen) {
    // The last caption is often the verdict, so it always has room.
    if (told.length >= MOST.captions - 1 && !described.isLast) continue;
    if (throws(described)) continue;
    const caption = write(described);
    if (!caption?.text) continue;
    const shortened = text(caption.text, "The caption").slice(0, MOST.characters);
    told.push({ event, ...caption, text: shortened });
  }
  return told;
}

const isFailure = ({ violates, isWrongAnswer }: SceneEvent<Fields>) => violates.length > 0 || isWrongAnswer;

/** The outcome of a run; undefined if it has thrown, or if the execution ends before it. */
export function endOfRun(execution: Execution, seen: SceneEvents): SceneEvent<Fields> | undefined {
  const { events, skipped = 0, total } = execution;
  const last = seen.at(-1)?.[1];
  if (last === undefined || throws(last) || skipped + events.length < total) return undefined;
  return asEnd(last);
}

/** Calls one of the author's functions, and notes its mistake if it throws. */
export type Tried = <Result>(name: string, compute: () => Result) => Result | undefined;

/** Judges a run. A caption that throws is left out, and changes no verdict. */
export function goalIn(
  execution: Execution,
  seen: SceneEvents,
  given: string | Goal<Fields>,
  tried: Tried,
): StoredGoal {
  const goal: Goal<Fields> = typeof given === "string" ? { text: given } : given;
  const { atEnd, when = atEnd ? undefined : isFailure, won, missed, isDeadEnd, duty: _duty, ...rest } = goal;
  const rules = {
    ...rest,
    ...(rest.repair && { repair: storedRound(rest.repair) }),
    ...(rest.repair?.attacks && { listsAttacks: true }),
  };
  const caption = (name: string, write: () => unknown) =>
    tried(name, () => text(write() || "", `The result of ${name}`)) ?? "";
  const reachedAt = (event: number, described: SceneEvent<Fields>) => ({
    reached: { event, text: caption("won", () => won?.(described)) },
  });
  const { events, skipped = 0, total } = execution;
  for (const [event, described] of seen) {
    if (throws(described)) break;
    if (when?.(described)) return { ...rules, ...reachedAt(event, described) };
    if (!described.isLast || skipped + events.length < total) continue;
    const end = asEnd(described);
    if (atEnd?.(end)) return { ...rules, isJudgedAtEnd: true, ...reachedAt(event, end) };
    const reason = caption("missed", () => missed?.(end));
    return {
      ...rules,
      ...(atEnd && { isJudgedAtEnd: true }),
      ...(reason !== "" && { missed: reason }),
      ...(tried("isDeadEnd", () => isDeadEnd?.(end)) && { isDeadEnd: true }),
    };
  }
  return rules;
}
