import { resolve } from "node:path";
import { command, noMore, onCourse } from "../command.ts";
import { portOption, readPort } from "../site/port.ts";

export const show = command({
  name: "",
  usage: { "": "shows the course on distributed systems that comes with Lightcone" },
  options: { port: portOption },
  read({ positionals, values }) {
    noMore(positionals);
    return { port: readPort(values.port) };
  },
  run(request, call) {
    const chosen = process.env["LIGHTCONE_COURSE"];
    const course = chosen ? resolve(call.cwd, chosen) : call.installation.course;
    return onCourse({ ...call, course }, {}, async (context) =>
      (await import("../site/show.ts")).show(request, context),
    );
  },
});
