/** Plays a scene for `lightcone check`. It only collects facts, because a verdict needs all runs and all values of inputs. */
import { goalOf, type Outcome, outcomeOf } from "@lightcone/diagrams/game";
import { type Execution, executionOf, type Meter, type Run } from "@lightcone/simulation";
import { casesOf, writtenCases } from "@lightcone/simulation/parts";
import { dutyOf, neglectOf } from "./duty.ts";
import { type Survey, survey, SURVEY_EFFORT } from "./endings.ts";
import { type Inventory, openInventory } from "./inventory.ts";
import { checkLinkNames } from "./link-names.ts";
import { type OtherRules, roundRulesOf, withRules } from "./round-rules.ts";
import { follow, type Play } from "./script.ts";
import { freeOfCharge, type Table, tableFor } from "./table.ts";

export type ReviewQuestion = {
  readonly kind: "review";
  readonly checksDuty: boolean;
  /** The share of a survey's usual effort; 0 for no survey. */
  readonly share: number;
  readonly listsEndings: boolean;
  /** Replaces these options of the goal. */
  readonly rules?: OtherRules | undefined;
};

/** An exception in a play. `option` names the option of the picture that has failed, and is null for the protocol. */
export type Failure = {
  readonly option: string | null;
  readonly message: string;
  readonly script: readonly string[];
};

type Warnings = NonNullable<NonNullable<Execution["appearance"]>["warnings"]>;

/** A client's request that reaches a crashed node in the case with this name. */
type Unheard = {
  readonly name: string;
  readonly client: string;
  readonly node: string;
  readonly operation: unknown;
};

export type Review = {
  /** Those of the cases and of all plays, each once. */
  readonly warnings: Warnings;
  readonly unheard: readonly Unheard[];
  /** The shortest winning play among those that were tried. */
  readonly win: readonly string[] | null;
  /** Null without a solution. `reason` is the impossible step, or else the last caption. */
  readonly solved: { readonly outcome: Outcome; readonly reason: string } | null;
  /** The text of a neglected duty, and the impossible step of its play, if it has one. */
  readonly neglect: readonly string[] | null;
  /** The shortest one for each option. */
  readonly failures: readonly Failure[];
  readonly surveyed: (Inventory & Pick<Survey, "plays" | "isFinished" | "endings">) | null;
};

/** One review for each run. */
export const answerReview = (runs: readonly Run[], question: ReviewQuestion, meter: Meter): Review[] =>
  runs.map((run) => review(withRules(run, question.rules), question, freeOfCharge(meter)));

function review(run: Run, { checksDuty, share, listsEndings }: ReviewQuestion, meter: Meter): Review {
  roundRulesOf(run); // throws if the second round names an unknown move
  const table = tableFor(run, meter);
  const { nodes } = table.start.execution;
  const cases = casesOf(run);
  checkLinkNames(run, nodes);
  // A case takes the scene's links, even if it lacks their nodes.
  for (const one of cases) checkLinkNames(one, [...nodes, ...one.names]);
  const failures = new Map<string | null, Failure>();
  let win: Review["win"] = null;
  const warnings = new Map<string, Warnings[number]>();
  const noteWarnings = ({ appearance }: Execution) => {
    for (const warning of appearance?.warnings ?? []) warnings.set(warning.message, warning);
  };
  const inCases = cases.map((one) => executionOf(one));
  inCases.forEach(noteWarnings);
  const note = (play: Play) => {
    noteWarnings(play.position.execution);
    const isShorter = (other?: readonly string[] | null) => play.script.length < (other?.length ?? Infinity);
    if (outcomeOf(play.position) === "won" && isShorter(win)) win = play.script;
    for (const failure of failuresIn(play))
      if (isShorter(failures.get(failure.option)?.script))
        failures.set(failure.option, { ...failure, script: play.script });
  };
  note({ position: table.start, script: [] });
  const solved = solve(table, note);
  const hasPlays = goalOf(table.start) !== undefined || table.start.execution.appearance?.moves !== undefined;
  let surveyed: Review["surveyed"] = null;
  if (share > 0 && hasPlays) {
    const inventory = openInventory(run, table);
    const onPlay = (play: Play) => {
      note(play);
      inventory.add(play.position);
    };
    const { plays, isFinished, endings } = survey(run, { meter, effort: share * SURVEY_EFFORT, onPlay });
    surveyed = { ...inventory.close(), plays, isFinished, endings: listsEndings ? endings : [] };
  }
  const neglect = checksDuty ? neglectIn(run, table, meter) : null;
  const unheard = unheardIn(run, inCases);
  return {
    win,
    solved,
    neglect,
    failures: [...failures.values()],
    surveyed,
    warnings: [...warnings.values()],
    unheard,
  };
}

function unheardIn(run: Run, cases: readonly Execution[]): Unheard[] {
  const names = writtenCases(run.protocol.picture).map(({ name }) => name);
  return cases.flatMap(({ envelopes, messages, nodes, clients }, place) =>
    envelopes
      .filter(({ from, fate }) => fate === "to-crashed" && from >= nodes.length - clients)
      .map(({ from, to, message }) => ({
        name: names[place]!,
        client: nodes[from]!,
        node: nodes[to]!,
        operation: Object(messages[message]).operation ?? null,
      })),
  );
}

/** `note` sees the position after each move, as a reader does. */
function solve(table: Table, note: (play: Play) => void): Review["solved"] {
  const solution = goalOf(table.start)?.solution;
  if (solution === undefined) return null;
  const { position, problem } = follow(table, solution, note);
  const reason = problem ?? `It ends with: ${position.story.steps.at(-1)!.words()}`;
  return { outcome: outcomeOf(position), reason };
}

function neglectIn(run: Run, table: Table, meter: Meter): Review["neglect"] {
  const neglect = neglectOf(run, meter);
  if (neglect === null) return null;
  const { problem } = follow(table, dutyOf(run)?.play ?? []);
  return problem === null ? [neglect.duty] : [neglect.duty, problem];
}

function failuresIn({ position: { execution, thrown } }: Play): Omit<Failure, "script">[] {
  const { mistakes = [], failedOptions = [] } = execution.appearance ?? {};
  const inPicture = failedOptions.map((option, place) => ({ option, message: mistakes[place]! }));
  return thrown === undefined ? inPicture : [{ option: null, message: thrown }, ...inPicture];
}
