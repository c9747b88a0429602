import { command, onCourse } from "../command.ts";
import type { CopyCommand } from "../new/copy.ts";

export const copy = command({
  name: "copy",
  usage: {
    "copy SLUG": "makes an editable copy of a lesson that comes with Lightcone",
    "copy lab NAME": "does the same for a lab",
  },
  options: {},
  choosesCourse: true,
  read({ positionals: words }): CopyCommand {
    const kind = words[0] === "lab" || words[0] === "lesson" ? words[0] : null;
    const [original, ...more] = words.slice(kind === null ? 0 : 1);
    if (original === undefined || more.length > 0)
      throw new Error("Name one lesson or lab: write copy SLUG or copy lab NAME.");
    return { original, kind };
  },
  run: (request, call) =>
    onCourse(call, { refreshesEditor: true }, async (context) =>
      (await import("../new/copy.ts")).copy(request, context),
    ),
});
