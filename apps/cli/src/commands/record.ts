import { checkOrRecord, type LessonCommand } from "@lightcone/authoring/commands";
import { command, noMore, onCourse } from "../command.ts";
import { flag, texts } from "../parse-options.ts";

const options = {
  lesson: texts("SLUG", "only this lesson; repeat it for more"),
  lessons: flag("only the lessons and labs"),
  claims: flag("only the claims"),
  claim: texts("MODEL", "only the claims of this model, or one claim by its id; repeat it for more"),
  again: flag("computes everything, even if nothing has changed since it was recorded"),
};

export const record = command({
  name: "record",
  usage: { record: "runs all lessons, and records the outputs of their cells" },
  options,
  choosesCourse: true,
  read({ positionals, values }): LessonCommand {
    noMore(positionals, ". To choose a lesson, write --lesson SLUG.");
    const { lesson: slugs = [], lessons, claims, claim: models = [], again = false } = values;
    if ([slugs.length > 0, lessons, claims, models.length > 0].filter(Boolean).length > 1)
      throw new Error("Use only one of --lesson, --lessons, --claims and --claim.");
    const only = lessons ? "lessons" : claims || models.length > 0 ? "claims" : null;
    return { name: "record", slugs, only, models, again, quick: false };
  },
  run: (request, call) =>
    onCourse(
      call,
      { slugs: request.slugs, worksOnEach: true, refreshesEditor: true },
      async (context, slugs) => (await checkOrRecord({ ...request, slugs }, context)).status,
    ),
});
