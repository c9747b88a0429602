import { command, noMore, onCourse } from "../command.ts";

export const editor = command({
  name: "editor",
  usage: { editor: "sets up your editor, and writes the messages to translate" },
  options: {},
  choosesCourse: true,
  read: ({ positionals }) => noMore(positionals),
  run: (_, call) =>
    onCourse(call, { worksOnEach: true }, async (context) =>
      (await import("../editor/set-up-editor.ts")).editor(context),
    ),
});
