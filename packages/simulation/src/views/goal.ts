/** The goal of a game: what an author writes, and the plain data that an execution keeps of it. */
import type { Tagged } from "../protocol/protocol.ts";
import { Mistake } from "../values/mistake.ts";
import {
  aFunction,
  check,
  count,
  dictionaryOf,
  flag,
  listOf,
  orAbsent,
  record,
  refuse,
  type Shape,
  text,
} from "../values/shape.ts";
import type { Fields } from "./caption-event.ts";
import { checkBetween, checkMove, type Move } from "./moves.ts";
import type { Told } from "./narration.ts";
import type { SceneEvent } from "./scene-event.ts";

/** For each kind of fault, `true` for all targets, or a list of nodes or of types of messages. `cut` includes repairs. */
export type GoalFaults = Readonly<
  Partial<Record<"crash" | "restart" | "cut" | "lose" | "delay", boolean | readonly string[]>>
>;

type Faults = GoalFaults & {
  /** Limits `lose` and `delay` to the messages between these two nodes, in either direction. */
  readonly between?: readonly [string, string];
  /**
   * How late a message can be: ten minutes by default, unless the model allows less (an hour for services). Against the answer to an
   * exercise, the opponent tries delays of 10 seconds and of this length, and also ends them just before and after each event that
   * they span. They count only against the checks that the solution keeps under them, up to the longest delay under which it could be
   * judged. An edited cell has no such baseline: it faces long delays only if this option is given, and only against the first check,
   * or against the goal in a game without checks. A button and a listed attack keep their own length.
   */
  readonly longestDelayMs?: number;
};

/**
 * One thing that a reader does: the text of a button, such as "Next", "Back" or a move; an item of a menu, such as "Crash A" or
 * "Lose Copy from A to B"; or new values for inputs. A move may end with its moment: "@sent Copy", "@received Copy" or "@40ms".
 * After that, "@nth 2" chooses the second message with its name.
 */
export type PlayStep = string | { readonly set: Readonly<Record<string, string | number | boolean>> };

/** The second round of a game, which follows a win. */
export type SecondRound = {
  /** The task, such as "Can you repair the register?" */
  readonly text: string;
  /** In a round with a `proof`, the cell to edit, if it is not the game's own. */
  readonly cell?: string;
  /** The exercise that is the repair, in place of an edit. */
  readonly exercise?: string;
  /** If no repair can exist, the id of the heading above the proof. */
  readonly proof?: string;
};

/** A second round, and how its repairs are judged. */
type Repair = SecondRound & {
  /** Moves that only the opponent has. In a pause or a delay, `forMs` is the longest time. */
  readonly moves?: Readonly<Record<string, Move | readonly Move[]>>;
  /** Sequences of moves, by name, that a repair must survive with any timing. A list in place of a name is a choice. */
  readonly attacks?: readonly (readonly (string | readonly string[])[])[];
};

/** The parts of a goal that are plain data. */
type GoalRules = {
  readonly text: string;
  /** The largest number of moves, including the faults from the menus. */
  readonly moves?: number;
  /** The faults that menus offer: `{}` for none. By default, they offer all that the model allows, or none in a scene with `checks` and buttons. Buttons always count. */
  readonly faults?: Faults;
  /** The names of the lesson's inputs with which this game is played. */
  readonly inputs?: readonly string[];
  /** How long the run goes on after each move. Give it with `atEnd` if timers never stop. */
  readonly horizonMs?: number;
  /** Help for a reader who is stuck. By default, it names the first move of a solution. */
  readonly hint?: string;
  /** A winning play, which `lightcone check` replays. */
  readonly solution?: readonly PlayStep[];
  /** False if a win shows no flaw in the code, as in "Survive a crash". The page then offers no attack on edited code. */
  readonly attack?: boolean;
};

/**
 * A task for the reader of a scene. Usually the reader wins by breaking the first of the scene's `checks`.
 *
 * In **a game without checks**, the functions below decide. Use them if a win is not a flaw in the code, as in "Survive a crash",
 * or if it happens in the middle of a run. If both `when` and `atEnd` are given, either one wins. With neither, a violated property
 * or a wrong result wins. An exception never wins. In such a game, `true` in `faults` includes the messages of clients, and
 * `faults: {}` leaves only the buttons. If the scene also has `checks`, the functions take precedence, and for a repair their win
 * counts against the first check.
 *
 * Without `checks` and `attacks`, **Attack my code** plays the `solution`, and then tries the buttons and menus at every step. It stays
 * within `moves`. Without that limit, it makes up to three moves, or as many as the solution has.
 */
export type Goal<State, Message = Tagged, Operation = Fields> = GoalRules & {
  /** Whether an event reaches the goal. Without `when` and `atEnd`, breaking the first of the scene's `checks` does, or else a violation or a wrong answer. */
  when?(event: SceneEvent<State, Message, Operation>): boolean | undefined;
  /**
   * Whether the outcome reaches the goal; use it if the task says "gone", "never" or "stuck". It sees the last event, once no message or
   * timer is pending, or else at the horizon. Set `horizonMs` for a protocol with heartbeats, because the default is only derived from
   * the length and the delays of the run.
   */
  atEnd?(end: SceneEvent<State, Message, Operation>): boolean | undefined;
  /** The caption of the winning event. An empty one is replaced by a generated caption. */
  won?(event: SceneEvent<State, Message, Operation>): string;
  /** The last caption of a play that has not won: what has happened, and why that is not enough. By default it is generated. */
  missed?(end: SceneEvent<State, Message, Operation>): string | undefined | false;
  /** Whether no further move can win this play. The scene then does not ask for one. */
  isDeadEnd?(end: SceneEvent<State, Message, Operation>): boolean | undefined;
  /**
   * The second round. It needs an `exercise` or a `proof`, unless an exercise names the scene. If the `exercise` has the same code as
   * the game, set `attack: false` and fold the game's cell, so that readers repair the code in one place.
   *
   * **`attacks`** give only the order of the moves, as in `[["Lose", "Lose", "Crash A"]]` with
   * `moves: { Lose: { lose: "*" }, "Crash A": { crash: "A" } }`. The opponent chooses each moment and each message, and the goal's
   * `moves` and `faults` do not limit it. **Check** tries only the `solution` and these attacks, so the captions must fit them. List
   * only moves that the model allows, and three or four in an attack. In a game with `inputs`, the attacks apply to the initial values,
   * and other values get the ordinary search. The opponent's crashes lose all unsynced writes, so give the model's `storage` a time for
   * writes to catch a response that leaves before its `sync()`. The search does not try every timing; an `exercise` can be stricter.
   *
   * In **a round with a `proof`**, no repair can exist, and readers try before they read why. After a win, the `cell` gets the frame
   * of an exercise, with `text` as its task, and **Check** attacks the edit. Keep that cell short, so that it fits on a phone with the
   * verdict. After a first try, **Stuck?** links to the proof. No edit earns points, and no exercise can name the scene.
   *
   * The optional folder `repairs/ID/` beside the lesson belongs to the cell ID that shows the game, or to its first game with a second
   * round. Its `hints.md` has hints, separated by lines of `---`, and is the only file that the site contains. Each `wrong-NAME.ts` has
   * a doc comment that says why the attempt is wrong, and then the whole edited cell. `lightcone check` requires that it loses, or
   * fails the duty or a check, without throwing. With `--quick`, it tests only the first attempt.
   */
  readonly repair?: Repair;
  /**
   * Only in a second round with a `proof`: what an attempt must still achieve, because code that does nothing breaks no rule. The
   * opponent runs the reader's code, and shows the `text` if `atEnd` returns false. The author's own code must meet the duty.
   */
  readonly duty?: {
    /** A sentence, such as "Without faults, the phone must hear that its photo is saved." */
    readonly text: string;
    /** The moves after which `atEnd` must hold. Default: none. */
    readonly play?: readonly string[];
    atEnd(end: SceneEvent<State, Message, Operation>): boolean | undefined;
  };
};

/** A goal in an execution, with the verdict on that run. */
export type StoredGoal = GoalRules & {
  readonly repair?: SecondRound;
  /** The first event that reaches the goal, with its caption, which may be empty. */
  readonly reached?: Told;
  /** Whether the end of the run has decided, for or against the goal. */
  readonly isJudgedAtEnd?: boolean;
  /** Whether the scene has `checks`. @internal */
  readonly hasChecks?: boolean;
  /** Whether the second round lists its `attacks`. @internal */
  readonly listsAttacks?: boolean;
  readonly missed?: string;
  readonly isDeadEnd?: boolean;
};

const targets = orAbsent(
  check<boolean | readonly string[]>(
    (value) =>
      typeof value === "boolean" || (Array.isArray(value) && value.every((one) => typeof one === "string")),
    'true, or a list such as ["A"]',
  ),
);

const LONGEST_DELAY_MS = 86_400_000;

const faultFields = record<Faults>({
  crash: targets,
  restart: targets,
  cut: targets,
  lose: targets,
  delay: targets,
  between: checkBetween,
  longestDelayMs: orAbsent(
    check<number>(
      (value) => typeof value === "number" && value > 0 && value <= LONGEST_DELAY_MS,
      "a time above 0 and up to a day, such as 10_000",
    ),
  ),
});

const readFaults: Shape<Faults> = (value, where) => {
  const faults = faultFields(value, where);
  if (faults.between !== undefined && (faults.lose ?? faults.delay) === undefined)
    throw new Mistake(`${where} has between, which limits only lose and delay: add one, such as lose: true.`);
  if (faults.longestDelayMs !== undefined && !faults.delay)
    throw new Mistake(`${where} has longestDelayMs, but allows no delays: add delay: true.`);
  return faults;
};

const inputValue = check<string | number | boolean>(
  (value) => ["string", "number", "boolean"].includes(typeof value),
  "a text, a number, true or false",
);
const setting = record<Exclude<PlayStep, string>>({ set: dictionaryOf(inputValue) });
const playStep: Shape<PlayStep> = (value, where) =>
  typeof value === "string" ? value : setting(value, where);

const rules = {
  text,
  moves: orAbsent(
    check<number>((value) => Number.isInteger(value) && (value as number) > 0, "a number from 1"),
  ),
  faults: orAbsent(readFaults),
  inputs: orAbsent(listOf(text)),
  horizonMs: orAbsent(
    check<number>((value) => Number.isFinite(value) && (value as number) > 0, "a time above 0"),
  ),
  attack: orAbsent(flag),
  hint: orAbsent(text),
  solution: orAbsent(listOf(playStep)),
};

const secondRound = { text, cell: orAbsent(text), exercise: orAbsent(text), proof: orAbsent(text) };

const oneOrMore =
  <Item>(shape: Shape<Item>): Shape<readonly Item[]> =>
  (value, where) => {
    const items = listOf(shape)(value, where);
    return items.length > 0 ? items : refuse(value, where, "a list with at least one entry");
  };

const choice: Shape<string | readonly string[]> = (value, where) =>
  typeof value === "string" ? value : oneOrMore(text)(value, where);

const repairFields = record<Repair>({
  ...secondRound,
  moves: orAbsent(dictionaryOf(checkMove)),
  attacks: orAbsent(oneOrMore(oneOrMore(choice))),
});

const readRepair: Shape<Repair> = (value, where) => {
  const repair = repairFields(value, where);
  if (repair.attacks === undefined && repair.moves !== undefined)
    throw new Mistake(`${where} has moves, which only attacks use: add attacks, such as [["Crash A"]].`);
  return repair;
};

/** The part of a second round that a page needs. */
export function storedRound(repair: Repair): SecondRound {
  const { moves: _moves, attacks: _attacks, ...round } = repair;
  return round;
}

const readGoal = record<Goal<Fields>>({
  ...rules,
  repair: orAbsent(readRepair),
  when: orAbsent(aFunction),
  atEnd: orAbsent(aFunction),
  won: orAbsent(aFunction),
  missed: orAbsent(aFunction),
  isDeadEnd: orAbsent(aFunction),
  duty: orAbsent(
    record<NonNullable<Goal<Fields>["duty"]>>({ text, play: orAbsent(listOf(text)), atEnd: aFunction }),
  ),
});

export const checkGoal: Shape<string | Goal<Fields>> = (value, where) =>
  typeof value === "string" ? value : readGoal(value, where);

export const readStoredGoal = record<StoredGoal>({
  ...rules,
  repair: orAbsent(record<SecondRound>(secondRound)),
  reached: orAbsent(record<Omit<Told, "phrases">>({ event: count, text })),
  isJudgedAtEnd: orAbsent(flag),
  hasChecks: orAbsent(flag),
  listsAttacks: orAbsent(flag),
  missed: orAbsent(text),
  isDeadEnd: orAbsent(flag),
});
