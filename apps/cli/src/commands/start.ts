import { command, noMore, onCourse } from "../command.ts";
import { text } from "../parse-options.ts";
import { portOption, readPort } from "../site/port.ts";

export const start = command({
  name: "start",
  usage: { start: "shows the site that build has written" },
  options: { out: text("FOLDER", 'another folder than "out"'), port: portOption },
  read({ positionals, values }) {
    noMore(positionals);
    return { out: values.out ?? "out", port: readPort(values.port) };
  },
  run: (request, call) =>
    onCourse(call, { worksAtTop: true }, async (context) =>
      (await import("../site/start.ts")).start(request, context),
    ),
});
