import { checkOrRecord, type LessonCommand } from "@lightcone/authoring/commands";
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
  run(request, call) {
    const needs = { slugs: request.slugs, worksOnEach: true, worksAnywhere: request.only === "claims" };
    return onCourse(call, { ...needs, refreshesEditor: true }, (context, slugs) =>
      checkOrRecord({ ...request, slugs }, context),
    );
  },
});
