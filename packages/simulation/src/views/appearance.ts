/** The stored results of a protocol's `view`, `label` and `picture`. Equal parts of views are stored once. */
import type { Phrased } from "@lightcone/base";
import { count, flag, listOf, orAbsent, orNull, record, refuse, type Shape, text } from "../values/shape.ts";
import { type Allowed, readAllowed } from "./allowed.ts";
import { type CheckResult, readCheckResult } from "./checks.ts";
import { readStoredGoal, type StoredGoal } from "./goal.ts";
import { readStoredMove, type StoredMove } from "./moves.ts";
import type { Told } from "./narration.ts";
import { readPhrased, uncheckedPhrases } from "./phrased.ts";
import { type MainView, readMainView } from "./picture-options.ts";
import { readPart } from "./read-view.ts";
import type { ViewPart } from "./state-view.ts";

type NamedPart = readonly [name: string, part: ViewPart];

/** How the states and messages of an execution look. */
export type Appearance = {
  readonly views?: {
    readonly parts: readonly NamedPart[];
    /** For each event that changes its node's view: the event, followed by the view's indices in `parts`. */
    readonly changes: readonly (readonly number[])[];
    /** For each event that changes the view of another node: the event, that node, and the indices. */
    readonly elsewhere?: readonly (readonly number[])[];
  };
  /** The label of each of the execution's `messages`; null for the usual one. */
  readonly labels?: readonly (string | null)[];
  /** The labels that contain words of ours, which a page translates. @internal */
  readonly phrasedLabels?: readonly Phrased[];
  /** The envelopes whose labels are placed first. */
  readonly mustLabel?: readonly number[];
  /** The event whose state appears until the reader selects one; null for none. */
  readonly stateAt?: number | null;
  readonly as?: MainView;
  /** The nodes that are drawn as clients. */
  readonly clients?: readonly string[];
  /** The caption of the first step. */
  readonly opening?: string;
  /** The captions of the narrator, in the order of time. */
  readonly narration?: readonly Told[];
  /** What the events of services have finished, such as "saved “orders”". */
  readonly deeds?: readonly Told[];
  /** The event at which a client receives an answer that the picture's `check` rejects. */
  readonly wrongAnswer?: number;
  readonly moves?: readonly StoredMove[];
  readonly goal?: StoredGoal;
  /** The results of the picture's `checks`. A run that has thrown, or whose end is not in the execution, has none. @internal */
  readonly checks?: readonly CheckResult[];
  /** Whether the picture has `scenarios`. @internal */
  readonly hasScenarios?: boolean;
  /** The faults that the model allows. Only a scene with a goal has it, and keeps to it. */
  readonly allowed?: Allowed;
  readonly plays?: boolean;
  /** Why some of this is missing, in sentences. */
  readonly mistakes?: readonly string[];
  /** For each of the mistakes, the option that has failed, such as "view". Older recordings lack this. */
  readonly failedOptions?: readonly string[];
  /** @internal */
  readonly warnings?: readonly RunWarning[];
};

/** Code that runs, but hardly does what its author meant. */
export type RunWarning = {
  readonly message: string;
  readonly hint: string;
  /** The name in the code that it is about. */
  readonly key?: string;
  /** The kind of request, such as "POST /pay", for which a service has thrown a Response. */
  readonly operation?: string;
};

const namedPart: Shape<NamedPart> = (value, where) =>
  Array.isArray(value) && typeof value[0] === "string"
    ? [value[0], readPart(value[0], value[1], where)]
    : refuse(value, where, "a name and a part of a view");

const told = record<Told>({ event: count, text, phrases: orAbsent(uncheckedPhrases) });

export const readAppearance = record<Appearance>({
  views: orAbsent(
    record<NonNullable<Appearance["views"]>>({
      parts: listOf(namedPart),
      changes: listOf(listOf(count)),
      elsewhere: orAbsent(listOf(listOf(count))),
    }),
  ),
  labels: orAbsent(listOf(orNull(text))),
  phrasedLabels: orAbsent(readPhrased),
  mustLabel: orAbsent(listOf(count)),
  stateAt: orAbsent(orNull(count)),
  as: orAbsent(readMainView),
  clients: orAbsent(listOf(text)),
  opening: orAbsent(text),
  narration: orAbsent(listOf(told)),
  deeds: orAbsent(listOf(told)),
  wrongAnswer: orAbsent(count),
  moves: orAbsent(listOf(readStoredMove)),
  goal: orAbsent(readStoredGoal),
  checks: orAbsent(listOf(readCheckResult)),
  hasScenarios: orAbsent(flag),
  allowed: orAbsent(readAllowed),
  plays: orAbsent(flag),
  mistakes: orAbsent(listOf(text)),
  failedOptions: orAbsent(listOf(text)),
  warnings: orAbsent(
    listOf(record<RunWarning>({ message: text, hint: text, key: orAbsent(text), operation: orAbsent(text) })),
  ),
});

/** Whether data is an appearance that refers only to its own parts and to this number of events. */
export function isAppearance(data: unknown, events: number): boolean {
  try {
    const { views, stateAt, wrongAnswer, goal, narration = [] } = readAppearance(data, "appearance");
    const { parts = [], changes = [], elsewhere = [] } = views ?? {};
    const all = [...changes, ...elsewhere.map(([event = events, , ...own]) => [event, ...own])];
    const named = [stateAt, wrongAnswer, goal?.reached?.event, ...narration.map(({ event }) => event)];
    return (
      named.every((event) => (event ?? -1) < events) &&
      all.every(([event = events, ...own]) => event < events && own.every((part) => part < parts.length))
    );
  } catch {
    return false;
  }
}
