import { command, noMore, onCourse } from "../command.ts";
import { portOption, readPort } from "../site/port.ts";

export const dev = command({
  name: "dev",
  usage: { dev: "shows the course while you write it" },
  options: { port: portOption },
  choosesCourse: true,
  read({ positionals, values }) {
    noMore(positionals);
    return { port: readPort(values.port) };
  },
  run: (request, call) =>
    onCourse(
      call,
      {
        onSite: async (site, contextOf) =>
          (await import("../dev/dev-courses.ts")).devCourses(request, site, contextOf),
      },
      async (context) => (await import("../dev/dev.ts")).dev(request, context),
    ),
});
