import { command, noMore, onCourse, useQuotes } from "../command.ts";
import { flag, parseOptions, refuseForeign, text, type Parsed } from "../parse-options.ts";

export type LabCommand = {
  readonly lab: string;
  /** The number or the id of a stage. */
  readonly stage: string | null;
} & (NewAnswer | ShowTask | CheckAnswer | VerifyLab);

export type NewAnswer = { readonly action: "new"; readonly file: string };

export type ShowTask = {
  readonly action: "task";
  /** The number of hints to show in place of the task. */
  readonly hints: number;
};

export type CheckAnswer = {
  readonly action: "check";
  readonly file: string;
  readonly seed: number | undefined;
  readonly isWatch: boolean;
  readonly isJson: boolean;
  readonly html: string | null;
  /** The number of hints to show for the stage that fails. */
  readonly hints: number;
};

export type VerifyLab = {
  readonly action: "verify";
  /** The names of solutions, reference versions and bugs, or of their groups; empty for all. */
  readonly only: readonly string[];
  readonly seedFactor: number | undefined;
};

const options = {
  stage: text(
    "NUMBER",
    "a stage, by its number or id: checks it, and then the earlier ones (check); begins there, with the reference version of the one before (new); shows it (task); only this stage (verify)",
  ),
  hint: text(
    "[NUMBER]",
    "prints the first hint, or this many: of the stage (task), or of the one that fails (check)",
  ),
  seed: text("NUMBER", "tries only the runs with this seed (check)"),
  watch: flag("checks again whenever the file, or one that it imports, changes (check)"),
  json: flag(
    "prints only one line of JSON: passes and stages, each with number, id, passes, skipped, error, checks, and any notes and hints; or error for bad input (check)",
  ),
  html: text("OUT", "writes a self-contained page with the verdicts and the failing run (check)"),
  only: text("NAMES", "solutions, stages, bugs, or the names of some of them, with commas (verify)"),
  "seed-factor": text("NUMBER", "multiplies the number of seeds (verify)"),
};

const optionsOf: Readonly<Record<LabCommand["action"], readonly (keyof typeof options)[]>> = {
  new: ["stage"],
  task: ["stage", "hint"],
  check: ["stage", "seed", "watch", "json", "html", "hint"],
  verify: ["stage", "only", "seed-factor"],
};

/** The output of `lab check --json`. It takes one line, so that `--watch` prints JSON Lines. */
export const labJson = (fields: object): string =>
  `${JSON.stringify({ format: "lightcone-lab-check", version: 1, passes: false, ...fields })}\n`;

export const lab = command({
  name: "lab",
  about:
    "Labs. NAME is a lab of the course in this folder, or one that comes with Lightcone: shop, store, broadcast, primary-backup, raft or shards.",
  usage: {
    "lab new NAME FILE": "writes the starter into a new file",
    "lab task NAME": "prints the overview or, with --stage, the task of a stage",
    "lab check NAME FILE": "checks the stages in order, up to the first that fails",
    "lab verify NAME": "for authors: judges the lab's solutions and planted bugs",
  },
  options,
  choosesCourse: true,
  notes:
    "To hand in, open the lab on your course's site, or on the one that npx --no lightcone serves. Choose File → Open a file…, press Check, and choose File → Hand in…. The exit status is 0 if the stages pass, 1 if one fails or the file has a syntax error, and 2 if the arguments are wrong or the file is unreadable. The file runs without a sandbox, so use grade for other people's code.",
  parse: (args) => parseOptions(withHintCount(args), options),
  read: readLab,
  refuseAsJson: (error) => labJson({ error }),
  run: (request, call) =>
    onCourse(call, { lab: request.lab, worksAnywhere: true }, async (context) =>
      (await import("../lab/run-lab.ts")).runLab(request, context),
    ),
});

function readLab({ positionals, values }: Parsed<typeof options>): LabCommand {
  const [action, lab, file] = positionals;
  if (action !== "new" && action !== "task" && action !== "check" && action !== "verify")
    throw new Error("Write lab new NAME FILE, lab task NAME, lab check NAME FILE or lab verify NAME.");
  refuseForeign(values, optionsOf[action], `lab ${action}`);
  const hasFile = action === "new" || action === "check";
  noMore(positionals.slice(hasFile ? 3 : 2), useQuotes);
  const usage = `write lab ${action} NAME${hasFile ? " FILE" : ""}.`;
  const isFileOnly = hasFile && !file && /[./\\]/.test(lab ?? "");
  if (!lab || isFileOnly) throw new Error(`The name of the lab is missing: ${usage}`);

  const {
    stage = null,
    seed,
    watch = false,
    json = false,
    html = null,
    hint,
    only,
    "seed-factor": factor,
  } = values;
  const common = { lab, stage };
  if (action === "verify") {
    if (factor !== undefined && !(Number(factor) > 0 && Number(factor) < Infinity))
      throw new Error(`--seed-factor must be a positive number, but it is "${factor}".`);
    return { ...common, action, only: only?.split(",") ?? [], seedFactor: numberIn(factor) };
  }
  if (hint !== undefined && !/^[1-9]\d{0,8}$/.test(hint))
    throw new Error(
      `--hint takes the number of a hint, such as 2, or nothing for the first one, but it is "${hint}".`,
    );
  const hints = Number(hint ?? 0);
  if (action === "task") return { ...common, action, hints };
  if (!file) throw new Error(`The file is missing: ${usage}`);
  if (action === "new") return { ...common, action, file };
  if (seed !== undefined && !/^\d{1,9}$/.test(seed))
    throw new Error(`--seed must be a whole number from 0 to 999999999, but it is "${seed}".`);
  return { ...common, action, file, seed: numberIn(seed), isWatch: watch, isJson: json, html, hints };
}

/** Node's parser has no optional values, so `--hint` without a number becomes `--hint=1`. */
const withHintCount = (args: readonly string[]) =>
  args.map((arg, place) => (arg === "--hint" && !/^[\d.]+$/.test(args[place + 1] ?? "") ? "--hint=1" : arg));

const numberIn = (given: string | undefined) => (given === undefined ? undefined : Number(given));
