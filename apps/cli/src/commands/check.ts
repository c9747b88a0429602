import {
  checkOrRecord,
  concludeCheck,
  type LessonCommand,
  type RunSummary,
} from "@lightcone/authoring/commands";
import { command, onCourse } from "../command.ts";
import { flag } from "../parse-options.ts";
import { record } from "./record.ts";

export const check = command({
  name: "check",
  usage: { check: "checks all lessons and labs" },
  options: {
    ...record.options,
    quick: flag(
      "judges only the solution and one wrong answer of each exercise and lab, and replays the solutions of games without a search",
    ),
    endings: flag("lists each distinct ending of each game, with its shortest play and its final state"),
    mutants: flag(
      "makes small changes to the solution of each exercise, and warns about those that still pass",
    ),
  },
  choosesCourse: true,
  read(parsed): LessonCommand {
    const chosen = record.read(parsed);
    const { quick = false, mutants, endings } = parsed.values;
    if (chosen.again && quick) throw new Error("Use only one of --again and --quick.");
    if (mutants && chosen.only === "claims")
      throw new Error("--mutants tests exercises, so it does not apply to claims.");
    if (endings && quick) throw new Error("Use only one of --endings and --quick.");
    if (endings && chosen.only === "claims")
      throw new Error("--endings plays games, so it does not apply to claims.");
    return { ...chosen, name: "check", quick, mutants, endings };
  },
  async run(request, call) {
    const needs = {
      slugs: request.slugs,
      worksOnEach: true,
      worksAnywhere: request.only === "claims",
      refreshesEditor: true,
      acceptsMistakes: true,
    };
    const summaries: RunSummary[] = [];
    const status = await onCourse(call, needs, async (context, slugs) => {
      const summary = await checkOrRecord({ ...request, slugs }, context);
      summaries.push(summary);
      return summary.status;
    });
    const unrecorded = summaries.flatMap((summary) => summary.unrecorded);
    const endsWell = summaries.at(-1)?.endsWell;
    const isEmpty = summaries.every((summary) => summary.isEmpty);
    const scope = scopeOptions(request, call.chosen);
    return concludeCheck({ status, unrecorded, endsWell, isEmpty }, scope, call.print);
  },
});

/** The options that chose what to check. With others, `record` might accept changed results that nobody has seen. */
const scopeOptions = ({ slugs, only, models }: LessonCommand, course: string | null) => [
  ...(course === null ? [] : [`--course ${course}`]),
  ...slugs.map((slug) => `--lesson ${slug}`),
  ...models.map((model) => `--claim ${model}`),
  ...(only === null || models.length > 0 ? [] : [`--${only}`]),
];
