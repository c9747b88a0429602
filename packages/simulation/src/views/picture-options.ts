import type { Tagged } from "../protocol/protocol.ts";
import type { Value } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import {
  aFunction,
  check,
  dictionaryOf,
  flag,
  listOf,
  oneOf,
  orAbsent,
  orNull,
  record,
  text,
} from "../values/shape.ts";
import type { Fields } from "./caption-event.ts";
import { readCases, type SceneCases } from "./cases.ts";
import { readChecks, type SceneChecks } from "./checks.ts";
import { checkGoal, type Goal } from "./goal.ts";
import { checkMove, type Move } from "./moves.ts";
import { readScenarios, type Scenarios } from "./scenarios.ts";
import type { SceneEvent } from "./scene-event.ts";

/** A message as `PictureOptions` see it: any record with a type, also a client's request or its reply. */
export type DrawnMessage = { readonly type: string; readonly [field: string]: Value };

/** Selects messages for a label. `timeMs` is the time of sending. */
export type MessageTest = (sent: {
  readonly message: DrawnMessage;
  readonly from: string;
  readonly to: string;
  readonly timeMs: number;
}) => boolean;

/** The ways in which a scene can draw a run. */
export type MainView = "cards" | "logs" | "ring" | "tree" | "clock" | "space-time" | "sequence";

export const readMainView = oneOf<MainView>(
  "cards",
  "logs",
  "ring",
  "tree",
  "clock",
  "space-time",
  "sequence",
);

/** The part of a checker's verdict that names the wrong answer. */
export type AnswerVerdict = {
  readonly kind: string;
  readonly evidence?: { readonly blocking?: { readonly client: string; readonly id: string } };
};

/** What one scene shows and offers. Pass it to `run.drawn`, or set it as the `picture` of a protocol. */
export type PictureOptions<State = Fields, Message = Tagged, Operation = Fields> = {
  /**
   * The main view. By default it follows from the protocol's `view`, and services and failed checks get "sequence" in place
   * of cards. A run that does not fit into a sequence diagram gets the layout that its `view` suggests. With many nodes,
   * cards lose their fields and then become discs. A story leaves out nodes that have no part in it and no state to show.
   * A cluster of more than seven servers leaves out all idle ones, unless a game's move can affect them.
   *
   * A sequence diagram folds four or more equal exchanges, except for faults and the targets of a game. An arrow is thicker from 2 kB on,
   * and a dashed line shows GST. Stepping dims the future, or hides it on a slide and after an early `stateAtMs`. A slide shows about 13 rows
   * at a time. If the steps of a failed check do not fit, the diagram shows only the messages that caused the failure.
   */
  readonly as?: MainView;
  /**
   * Words the label of any message. Undefined keeps the protocol's label. The label of a `Request` or `Reply` is what
   * its client says, and `operation` is what the client asked.
   */
  readonly label?: (
    message: DrawnMessage,
    about: { readonly operation: Fields | null },
  ) => string | undefined;
  /**
   * The messages whose labels are placed before all others: names of types, or tests. A type selects all its messages, and
   * each type gets one label anyway, so prefer a test in a crowded picture. A label without room is cut before its first
   * parenthesis or number.
   */
  readonly mustLabel?: readonly (string | MessageTest)[];
  /**
   * The decisive moment, at which an untouched scene rests. 0 hides the ending, and null shows no states. Default: the first
   * violation, or the end.
   */
  readonly stateAtMs?: number | null;
  /** Nodes that stand for users. They are drawn as clients, and readers cannot crash them. */
  readonly clients?: readonly string[];
  /** The caption of the first step. */
  readonly opening?: string;
  /**
   * The caption of an event, or undefined if it is not a step. It also tells the runs that a reader has disturbed. Crashes,
   * cuts and lost messages get generated captions beside it.
   */
  narrate?(event: SceneEvent<State, Message, Operation>): string | undefined | false;
  /** Checks the history, as `checkLinearizability` does. The scene marks the answer that the verdict rejects. */
  readonly check?: (history: readonly HistoryEvent[]) => AnswerVerdict;
  /** Buttons by their texts. A list is several actions in one move. */
  readonly moves?: Readonly<Record<string, Move | readonly Move[]>>;
  /** A task for the reader. A text alone asks to break the first of the `checks`, or else for a violation or a wrong answer. */
  readonly goal?: string | Goal<State, Message, Operation>;
  /**
   * Conditions that must hold at the end of the run. A check gets the last states of the nodes, the answers to the clients' requests and
   * the last event. It returns true, or a sentence that says what is wrong. Breaking the first check wins a game, and a repair
   * must keep all of them. The opponent follows these rules:
   *
   * - It first judges the run without a move. If a check fails there, and the run never ends or leaves a request without a result
   *   although nothing crashed, it stops, and the other checks are untested. So a scene needs no guard against an endless loop.
   * - If a client of a service gets no result in a run without faults, and no check notices, the last check fails.
   * - If only a service's endless timer is left and the checks hold, a run ends after three simulated minutes or 300 events without
   *   a change of state.
   * - It lets each run settle for up to about 3,000 events.
   * - In a run that is too large, it injects faults only into the first of similar events, and treats all clients as one. A crash
   *   then singles out only the latest call with each receiver and method. It loses all calls only in a play with up to about 80 faults.
   * - Outside of generated scenarios, a crash never loses a response, a handler's message, or anything in a model with reliable links.
   * - Other random numbers change only the draws of the nodes, not those of the network or the clients. A scene with `scenarios` needs no such
   *   searches. Like those with long delays, they can only refute a repair, so they need not finish.
   * - After a first failure, it searches only a little longer, so other checks may stay untested.
   * - The `reason` of a failure is the check's id, unless `fails` gives another. Of the other details of `fails`, only `advice` counts.
   * - If the answer throws before `drawn`, its run is shown only if the protocol has a `picture`.
   */
  readonly checks?: SceneChecks<State, Message, Operation>;
  /**
   * Further runs in which a repair must keep the checks. A key, such as "On another day", begins the verdict on its runs. Each is drawn
   * with its own options, and cannot have cases itself. From the scene's goal, it takes `text`, `moves`, `faults`, `horizonMs`, and the
   * `moves` and `attacks` of `repair`. If a scene has no goal and its own run passes, it shows the shortest case that breaks the earliest check.
   */
  readonly cases?: SceneCases;
  /** For a case: false leaves it unattacked, so the opponent only judges its own run. */
  readonly attack?: boolean;
  /**
   * For the scene of an exercise with services: the requests and the limits from which the opponent generates further runs.
   * Most scenarios are small and random, and others push the limits to their maximum, alone and together.
   * The opponent also aims at likely bugs:
   *
   * - Crowds, gaps and faults just exceed a number or a timer in the answer's code, and so does the result of `any.upTo`.
   * - A fault holds up one customer while others race past.
   * - Ids are long, out of order, or differ only in case or punctuation. Some scenarios cross midnight, or have extreme random numbers.
   * - Customers come after the last fault, to test recovery.
   * - Further faults and customers follow a restart or a timeout, and customers come just before a timer fires.
   * - One request meets each short list of faults, at once and after a long rest. A crash loses any part of what its node is sending.
   * - If three or more services get the same call, each request reaches only a bare majority of them, or fewer.
   *
   * A scenario is judged once every customer has a result and the last fault is over. A failure counts only if it lasts until nothing more
   * happens, or until the pending timers have fired and for 3,000 further events plus 60 per customer. If faults still last or customers are
   * still to come after 6,000 events plus 60 per customer, the faults end there, and those customers stay away.
   */
  readonly scenarios?: Scenarios;
  /** Whether the scene plays by itself when it comes into view. */
  readonly plays?: boolean;
};

export const readPictureOptions = record<PictureOptions>({
  as: orAbsent(readMainView),
  label: orAbsent(aFunction),
  mustLabel: orAbsent(
    listOf(
      check((value) => ["string", "function"].includes(typeof value), "the type of a message, or a function"),
    ),
  ),
  stateAtMs: orAbsent(orNull(check((value) => typeof value === "number" && value >= 0, "a time, or null"))),
  clients: orAbsent(listOf(text)),
  opening: orAbsent(text),
  narrate: orAbsent(aFunction),
  check: orAbsent(aFunction),
  moves: orAbsent(dictionaryOf(checkMove)),
  goal: orAbsent(checkGoal),
  checks: orAbsent(readChecks),
  cases: orAbsent(readCases),
  attack: orAbsent(flag),
  scenarios: orAbsent(readScenarios),
  plays: orAbsent(flag),
});
