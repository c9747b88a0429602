import { command, noMore, onCourse, useQuotes } from "../command.ts";
import { texts } from "../parse-options.ts";

export const importNotes = command({
  name: "import",
  usage: { "import FOLDER": "copies a folder of notes and notebooks into the course, as lessons" },
  options: {
    publish: texts(
      "PATH",
      "publishes the notes there that were held back in doubt. PATH begins at FOLDER; a dot means all",
    ),
  },
  choosesCourse: true,
  notes:
    "The exit status is 1 if the course or a note cannot be read, and 2 if the folder cannot be imported.",
  read({ positionals: [path, ...more], values: { publish } }) {
    if (!path) throw new Error("The folder is missing: write import FOLDER.");
    noMore(more, `: the command imports one folder${useQuotes}`);
    if (publish?.includes("")) throw new Error("The value of --publish is empty.");
    return { path, publish };
  },
  run: (request, call) =>
    onCourse(call, {}, async (context) =>
      (await import("../import/import-notes.ts")).importNotes(request, context),
    ),
});
