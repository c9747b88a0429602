/** Finds the names in a game that lead nowhere, and the buttons that never work. */
import { counted, listed } from "@lightcone/base";
import { didYouMean, type LessonInput, type LessonIR } from "@lightcone/mdx";
import type { InputValue } from "@lightcone/cells";
import type { Finding } from "../cells/finding.ts";
import type { Game, Trial } from "./game.ts";

/** The names of one kind. */
type Known = { readonly noun: string; readonly names: readonly string[]; readonly note?: string };

function unknown(
  option: string,
  used: readonly (string | undefined)[],
  { noun, names, note = "" }: Known,
): Finding[] {
  const known = [...new Set(names)];
  const remedy =
    known.length === 0 ? "There is none: add it, or remove this name." : `Choose from ${listed(known)}.`;
  return used.flatMap((name) => {
    if (name === undefined || known.includes(name)) return [];
    const message = `\`${option}\` names the unknown ${noun} ${JSON.stringify(name)}`;
    return { at: [option, name], message, hint: didYouMean(name, known) + remedy + note, stage: "targets" };
  });
}

/** The inputs, cells, exercises and headings that a goal names. */
export function lessonNameFindings({ goals, inputs }: Game, lesson: LessonIR): Finding[] {
  const ids = (noun: string, all: readonly { id: string }[]) => ({ noun, names: all.map(({ id }) => id) });
  const ofCell = { noun: "input", names: inputs.map(({ name }) => name) };
  return goals.flatMap((goal) => {
    const { repair, solution = [], inputs: declared = [] } = goal ?? {};
    const set = solution.flatMap((step) => (typeof step === "string" ? [] : Object.entries(step.set)));
    return [
      ...unknown("inputs", declared, ofCell),
      ...set.flatMap(([name, value]) => {
        const input = inputs.find((one) => one.name === name);
        return input ? settingFindings(input, value, declared) : unknown("solution", [name], ofCell);
      }),
      ...unknown("repair", [repair?.cell], ids("cell", lesson.cells)),
      ...unknown("repair", [repair?.exercise], ids("exercise", lesson.exercises)),
      ...unknown("repair", [repair?.proof], ids("heading", lesson.headings)),
    ];
  });
}

/** Only an exercise judges a repair, so a round that is played in a cell needs a proof that none exists. */
export function roundFindings({ goals }: Game, scene: string, { exercises }: LessonIR): Finding[] {
  const isNamed = exercises.some((exercise) => exercise.scene === scene);
  return goals.flatMap((goal): Finding[] => {
    const repair = goal?.repair;
    if (repair === undefined || repair.proof !== undefined) return [];
    if (isNamed || repair.exercise !== undefined) return repair.cell === undefined ? [] : [strayCell];
    const tag = `<Exercise id="${repair.cell ?? "ID"}" scene="${scene}">`;
    return [
      {
        at: ["repair"],
        message: "nothing judges this `repair`, because only an exercise says that a repair is right",
        hint: `Make the code to repair the start.ts of ${tag}, and give the scene \`checks\`. If no repair can exist, add a \`proof\`. Otherwise remove \`repair\`.`,
      },
    ];
  });
}

const strayCell: Finding = {
  at: ["repair", "cell"],
  message: "`cell` counts only in a second round with a `proof`",
  hint: "Remove it, because readers write their repair in the exercise.",
  stage: "targets",
};

function settingFindings(input: LessonInput, value: InputValue, declared: readonly string[]): Finding[] {
  const sets = `the solution sets \`${input.name}\``;
  if (!declared.includes(input.name)) {
    const hint = `Add "${input.name}" to \`inputs\`.`;
    return [{ at: ["solution"], message: `${sets}, which is not among the goal's inputs`, hint }];
  }
  const hint = adviceOnValue(input, value);
  const message = `${sets} to ${JSON.stringify(value)}, which a reader cannot choose`;
  return hint === null ? [] : [{ at: ["solution"], message, hint }];
}

/** Null if the input offers the value. */
function adviceOnValue(input: LessonInput, value: InputValue): string | null {
  if (typeof value !== typeof input.value) return `Give a ${typeof input.value}.`;
  if (input.kind === "choice")
    return input.options.includes(String(value)) ? null : `Choose from ${listed(input.options)}.`;
  if (input.kind !== "slider") return null;
  const { min, max, step } = input;
  const steps = (Number(value) - min) / step;
  const isOffered = steps >= 0 && Number(value) <= max && Math.abs(steps - Math.round(steps)) < 1e-9;
  return isOffered ? null : `Choose a number from ${min} to ${max}, in steps of ${step}.`;
}

const surveysOf = (trials: readonly Trial[]) => trials.flatMap(({ surveyed }) => surveyed ?? []);

const isOnMessages = (kind: string) => kind === "lose" || kind === "delay";

/** The possible targets of a kind of fault. Only buttons can name a node by its role. */
function targetsOf(kind: string, trials: readonly Trial[], option: "moves" | "faults"): Known {
  const all = (field: "nodes" | "roles" | "messages") => surveysOf(trials).flatMap((one) => one[field]);
  if (isOnMessages(kind))
    return {
      noun: "message",
      names: all("messages"),
      note: " These are types. To pick a link, use `between`.",
    };
  if (option === "faults") return { noun: "node", names: all("nodes") };
  const note = ' "crashed" means a node that is down.';
  return { noun: "node or role", names: [...all("nodes"), ...all("roles"), "crashed"], note };
}

export const faultFindings = ({ goals }: Game, trials: readonly Trial[]): Finding[] =>
  goals
    .flatMap((goal) => Object.entries(goal?.faults ?? {}))
    .filter(([kind]) => kind !== "between") // The review of a run checks these nodes.
    .flatMap(([kind, used]) =>
      typeof used === "object" ? unknown("faults", used, targetsOf(kind, trials, "faults")) : [],
    );

/** A button must work for some values of the inputs. An unknown name is the best explanation if it does not. */
export function buttonFindings({ moves }: Game, trials: readonly Trial[]): Finding[] {
  const surveys = surveysOf(trials);
  const plays = surveys.reduce((sum, one) => sum + one.plays, 0);
  const extent = surveys.every(({ isFinished }) => isFinished) ? "finished" : "did not finish, and stopped";
  return moves.flatMap(({ name, actions }) => {
    const tried = surveys.flatMap(({ buttons }) => buttons.filter((button) => button.name === name));
    if (tried.length === 0 || tried.some(({ reason }) => reason === null)) return [];
    const misnamed = actions
      .filter(({ kind, targets }) => kind !== "repair" && !(isOnMessages(kind) && targets[0] === "*"))
      .flatMap(({ kind, targets }) => unknown("moves", targets, targetsOf(kind, trials, "moves")));
    if (misnamed.length > 0) return misnamed;
    return {
      at: ["moves", name],
      message: `the button ${JSON.stringify(name)} has worked in no play`,
      details: [tried[0]!.reason!, `The search ${extent} after ${counted(plays, "play")}.`],
      hint: "Correct the move, allow it in the model or with more `moves` in the goal, or remove it.",
      // The button may work in a play that the search has not reached, and it changes no verdict.
      severity: "warning",
    };
  });
}
