import { type GradescopeCommand, writeAutograder } from "@lightcone/authoring/commands";
import { command, noMore, onCourse } from "../command.ts";
import { text } from "../parse-options.ts";
import { grade, refuseEmpty } from "./grade.ts";

export const gradescope = command({
  name: "gradescope",
  usage: { "gradescope ASSIGNMENT": "writes an autograder for Gradescope" },
  options: {
    out: text("FILE", "the file for the zip (default autograder.zip)"),
    seeds: grade.options.seeds,
    minutes: text("NUMBER", "the time limit that you set in Gradescope (default 10)"),
  },
  choosesCourse: true,
  read({ positionals: [assignment, ...more], values }): GradescopeCommand {
    const { out = "autograder.zip", seeds } = values;
    const minutes = Number(values.minutes ?? 10);
    if (assignment === undefined)
      throw new Error("The assignment is missing: write gradescope ASSIGNMENT, with its id in course.json.");
    noMore(more, ": an autograder grades one assignment.");
    if (!Number.isInteger(minutes) || minutes < 1)
      throw new Error(`--minutes must be a positive whole number, but it is "${values.minutes}".`);
    refuseEmpty(values);
    return { name: "gradescope", assignment, out, seeds, minutes };
  },
  run: (request, call) =>
    onCourse(call, { worksAnywhere: true }, (context) => writeAutograder(request, context)),
});
