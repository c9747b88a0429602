import { command, noMore, onCourse } from "../command.ts";

export const editor = command({
  name: "editor",
  usage: { editor: "adds types, schemas and snippets for your editor" },
  options: {},
  choosesCourse: true,
  read: ({ positionals }) => noMore(positionals),
  run: (_, call) =>
    onCourse(call, { worksOnEach: true }, async (context) =>
      (await import("../editor/set-up-editor.ts")).editor(context),
    ),
});
